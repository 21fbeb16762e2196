// A form for a new token.

import { handOver, inputs, read, reading } from '../components/forms.js';
import { asking } from '../components/parts.js';

const fields = [
  { name: 'name', type: 'text', bytesMax: 64 }, { name: 'symbol', type: 'symbol' },
  { name: 'decimals', type: 'integer', min: 0, max: 9 }, { name: 'supply', type: 'amount' },
  { name: 'minter', type: 'account', description: 'who can make more, if anybody' },
].map((each) => ({ ...each, required: each.name !== 'minter' }));

export const view = () => asking('Make a token', 'The chain adds a number to its symbol.',
  reading((typed) => handOver('token', read(fields, typed, '0', []))),
  inputs(fields, '0', { typed: { '0.decimals': 6 } }));
