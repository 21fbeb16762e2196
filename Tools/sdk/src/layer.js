// The parts of the web app's client layer that the SDK uses.
//
// That layer keeps its node, chain and light client in module variables. `pack` therefore bundles
// this file and its imports inside the function `createLayer`: each call evaluates the modules
// again, with the argument as their `localStorage`. Only the packed SDK has this isolation.

import {
  argumentBytes,
  contentHash,
} from '../../../Sources/Client/PageFiles/www/js/client/transactions/actions.js';
import {
  addressBytes,
  addressOfKey,
  addressText,
} from '../../../Sources/Client/PageFiles/www/js/client/address.js';
import {
  keyOf,
  keysOf,
} from '../../../Sources/Client/PageFiles/www/js/client/accounts/authority.js';
import {
  Reader,
  digest,
  fromHex,
  hasCrypto,
  integer,
  toHex,
  utf8,
} from '../../../Sources/Client/PageFiles/www/js/client/bytes.js';
import { decoded, encoded } from '../../../Sources/Client/PageFiles/www/js/client/codec.js';
import {
  allocationProblem,
  sharesFrom,
} from '../../../Sources/Client/PageFiles/www/js/client/governance/election.js';
import { inUnits } from '../../../Sources/Client/PageFiles/www/js/client/text/format.js';
import { countElection } from '../../../Sources/Client/PageFiles/www/js/client/governance/governance.js';
import { keyFrom, sign } from '../../../Sources/Client/PageFiles/www/js/client/keys.js';
import { checkAccount } from '../../../Sources/Client/PageFiles/www/js/client/light/account.js';
import { proposal as checkProposal } from '../../../Sources/Client/PageFiles/www/js/client/light/proposals.js';
import {
  hasCreated,
  provenOutcome,
  sequenceAtRestart,
} from '../../../Sources/Client/PageFiles/www/js/client/light/receipts.js';
import {
  Lie,
  RENAMED,
  apiForm,
  resultOf,
} from '../../../Sources/Client/PageFiles/www/js/client/light/result.js';
import {
  contract as checkContract,
  stake as checkStake,
} from '../../../Sources/Client/PageFiles/www/js/client/light/answers.js';
import {
  ProvenState,
  Refusal,
  decode,
  readHeader,
} from '../../../Sources/Client/PageFiles/www/js/client/light/blocks.js';
import {
  fromGenesis,
  persistable,
} from '../../../Sources/Client/PageFiles/www/js/client/light/chain.js';
import {
  checkCommittee,
  motionWithActions,
} from '../../../Sources/Client/PageFiles/www/js/client/light/committees.js';
import {
  describeRestart,
  readAncestry,
  readIdentity,
  readParameters,
} from '../../../Sources/Client/PageFiles/www/js/client/light/genesis.js';
import {
  blockOf,
  finalBlock,
  known,
  startFrom,
  trust,
} from '../../../Sources/Client/PageFiles/www/js/client/light/seal.js';
import {
  complaint,
  newWords,
  seedOf,
  wordsIn,
} from '../../../Sources/Client/PageFiles/www/js/client/mnemonic.js';
import {
  Problem,
  get,
  getBytes,
  list,
  post,
  sleep,
  useNode,
} from '../../../Sources/Client/PageFiles/www/js/client/node.js';
import { parseAmount } from '../../../Sources/Client/PageFiles/www/js/client/text/numbers.js';
import {
  compacted,
  isRanked,
  rankingProblem,
} from '../../../Sources/Client/PageFiles/www/js/client/governance/ranking.js';
import { useChain } from '../../../Sources/Client/PageFiles/www/js/client/session.js';
import {
  among,
  choose,
  isGenuine,
  signersOf,
  withLowS,
  withSignatures,
} from '../../../Sources/Client/PageFiles/www/js/client/accounts/signers.js';
import {
  bytesOf,
  defaultExpiry,
  estimate,
  messageOf,
  sessionFor,
  simulate,
} from '../../../Sources/Client/PageFiles/www/js/client/transactions/transaction.js';
import * as wire from '../../../Sources/Client/PageFiles/www/js/client/wire.js';

/** @param {Pick<Storage, 'getItem' | 'setItem'>} [_storage] */
export const createLayer = (_storage) => ({
  argumentBytes,
  contentHash,
  addressBytes,
  addressOfKey,
  addressText,
  keyOf,
  keysOf,
  Reader,
  digest,
  fromHex,
  hasCrypto,
  integer,
  toHex,
  utf8,
  decoded,
  encoded,
  allocationProblem,
  sharesFrom,
  inUnits,
  countElection,
  keyFrom,
  sign,
  Lie,
  resultOf,
  RENAMED,
  apiForm,
  checkContract,
  checkProposal,
  checkStake,
  Refusal,
  decode,
  readHeader,
  fromGenesis,
  persistable,
  checkCommittee,
  motionWithActions,
  describeRestart,
  readAncestry,
  readIdentity,
  readParameters,
  checkAccount,
  blockOf,
  finalBlock,
  hasCreated,
  provenOutcome,
  sequenceAtRestart,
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
  list,
  post,
  sleep,
  useNode,
  parseAmount,
  compacted,
  isRanked,
  rankingProblem,
  useChain,
  among,
  choose,
  isGenuine,
  signersOf,
  withLowS,
  withSignatures,
  bytesOf,
  defaultExpiry,
  estimate,
  messageOf,
  sessionFor,
  simulate,
  wire,
});

/** @typedef {ReturnType<typeof createLayer>} Layer */
