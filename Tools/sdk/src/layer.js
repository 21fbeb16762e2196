// The parts of the web app's client layer that the SDK uses.
//
// That layer keeps its node, chain and light client in module variables. `pack` therefore bundles
// this file and its imports inside the function `createLayer`: each call evaluates the modules
// again, with the argument as their `localStorage`. Only the packed SDK has this isolation.

import {
  addressBytes,
  addressOfKey,
  addressText,
} from '../../../Sources/PageFiles/www/js/client/address.js';
import {
  digest,
  fromHex,
  hasCrypto,
  toHex,
} from '../../../Sources/PageFiles/www/js/client/bytes.js';
import { decoded, encoded } from '../../../Sources/PageFiles/www/js/client/codec.js';
import { inUnits } from '../../../Sources/PageFiles/www/js/client/format.js';
import { keyFrom } from '../../../Sources/PageFiles/www/js/client/keys.js';
import { Lie, proposal, stake } from '../../../Sources/PageFiles/www/js/client/light/answers.js';
import {
  Refusal,
  decode,
  readHeader,
} from '../../../Sources/PageFiles/www/js/client/light/blocks.js';
import { fromGenesis, persistable } from '../../../Sources/PageFiles/www/js/client/light/chain.js';
import { readIdentity } from '../../../Sources/PageFiles/www/js/client/light/genesis.js';
import { checkAccount } from '../../../Sources/PageFiles/www/js/client/light/rights.js';
import {
  blockOf,
  known,
  startFrom,
  trust,
} from '../../../Sources/PageFiles/www/js/client/light/seal.js';
import { ProvenState } from '../../../Sources/PageFiles/www/js/client/light/state.js';
import {
  complaint,
  newWords,
  seedOf,
  wordsIn,
} from '../../../Sources/PageFiles/www/js/client/mnemonic.js';
import {
  Problem,
  get,
  getBytes,
  sleep,
  useNode,
} from '../../../Sources/PageFiles/www/js/client/node.js';
import { parseAmount } from '../../../Sources/PageFiles/www/js/client/numbers.js';
import {
  compacted,
  isRanked,
  rankingProblem,
} from '../../../Sources/PageFiles/www/js/client/ranking.js';
import { useChain } from '../../../Sources/PageFiles/www/js/client/session.js';
import { plan, send, signed } from '../../../Sources/PageFiles/www/js/client/transaction.js';
import { actions } from '../../../Sources/PageFiles/www/js/client/wire.js';

/** @param {Pick<Storage, 'getItem' | 'setItem'>} [_storage] */
export const createLayer = (_storage) => ({
  addressBytes,
  addressOfKey,
  addressText,
  digest,
  fromHex,
  hasCrypto,
  toHex,
  decoded,
  encoded,
  inUnits,
  keyFrom,
  Lie,
  checkProposal: proposal,
  checkStake: stake,
  Refusal,
  decode,
  readHeader,
  fromGenesis,
  persistable,
  readIdentity,
  checkAccount,
  blockOf,
  known: () => known,
  startFrom,
  trust,
  ProvenState,
  complaint,
  newWords,
  seedOf,
  wordsIn,
  Problem,
  get,
  getBytes,
  sleep,
  useNode,
  parseAmount,
  compacted,
  isRanked,
  rankingProblem,
  useChain,
  plan,
  send,
  signed,
  actions,
});

/** @typedef {ReturnType<typeof createLayer>} Layer */
