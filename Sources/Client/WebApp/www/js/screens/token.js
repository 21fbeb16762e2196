// A form for a new token.

import { costNotice, storageCost } from '../components/costs.js';
import { handOver, inputs, read, reading } from '../components/forms.js';
import { asking } from '../components/parts.js';

/** The size that the ledger charges for. */
const TOKEN_BYTES = 256;

const fields = [
  { name: 'name', type: 'text', bytesMax: 64 }, { name: 'symbol', type: 'symbol' },
  { name: 'decimals', type: 'integer', min: 0, max: 9 }, { name: 'supply', type: 'amount' },
  { name: 'minter', type: 'account', description: 'mint authority',
    hint: 'The account that can mint more. Leave empty for a fixed supply.' },
].map((each) => ({ ...each, required: each.name !== 'minter' }));

export const view = (page) => asking('Create a token',
  'The chain appends a unique number to the symbol.',
  reading((typed) => handOver('token', read(fields, typed, '0', []))),
  [costNotice(page, storageCost(TOKEN_BYTES)),
    inputs(fields, '0', { typed: { '0.decimals': 6 } })]);
