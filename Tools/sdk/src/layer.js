// The parts of the web app's client layer that the SDK uses.
//
// That layer keeps its node, chain and light client in module variables. `pack` therefore bundles
// this file and its imports inside the function `createLayer`: each call evaluates the modules
// again, with the argument as their `localStorage`. Only the packed SDK has this isolation.

import {
  argumentBytes,
  contentHash,
} from '../../../Sources/Client/JavaScript/transactions/actions.js';
import {
  addressBytes,
  addressOfKey,
  addressText,
} from '../../../Sources/Client/JavaScript/address.js';
import {
  keyOf,
  keysOf,
} from '../../../Sources/Client/JavaScript/accounts/authority.js';
import {
  Reader,
  digest,
  fromHex,
  hasCrypto,
  integer,
  toHex,
  utf8,
} from '../../../Sources/Client/JavaScript/bytes.js';
import { decoded, encoded } from '../../../Sources/Client/JavaScript/codec.js';
import {
  allocationProblem,
  sharesFrom,
} from '../../../Sources/Client/JavaScript/governance/election.js';
import { inUnits } from '../../../Sources/Client/JavaScript/text/format.js';
import { countElection } from '../../../Sources/Client/JavaScript/governance/governance.js';
import { keyFrom, sign } from '../../../Sources/Client/JavaScript/keys.js';
import { checkAccount } from '../../../Sources/Client/JavaScript/light/account.js';
import { proposal as checkProposal } from '../../../Sources/Client/JavaScript/light/proposals.js';
import {
  hasCreated,
  provenOutcome,
  sequenceAtRestart,
} from '../../../Sources/Client/JavaScript/light/receipts.js';
import {
  Lie,
  RENAMED,
  apiForm,
  resultOf,
} from '../../../Sources/Client/JavaScript/light/result.js';
import {
  contract as checkContract,
  stake as checkStake,
} from '../../../Sources/Client/JavaScript/light/answers.js';
import {
  ProvenState,
  Refusal,
  decode,
  readHeader,
} from '../../../Sources/Client/JavaScript/light/blocks.js';
import {
  fromGenesis,
  persistable,
} from '../../../Sources/Client/JavaScript/light/chain.js';
import {
  checkCommittee,
  motionWithActions,
} from '../../../Sources/Client/JavaScript/light/committees.js';
import {
  describeRestart,
  readAncestry,
  readIdentity,
  readParameters,
} from '../../../Sources/Client/JavaScript/light/genesis.js';
import {
  blockOf,
  finalBlock,
  known,
  startFrom,
  trust,
} from '../../../Sources/Client/JavaScript/light/seal.js';
import {
  complaint,
  newWords,
  seedOf,
  wordsIn,
} from '../../../Sources/Client/JavaScript/mnemonic.js';
import {
  Problem,
  get,
  getBytes,
  list,
  post,
  sleep,
  useNode,
} from '../../../Sources/Client/JavaScript/node.js';
import { parseAmount } from '../../../Sources/Client/JavaScript/text/numbers.js';
import {
  compacted,
  isRanked,
  rankingProblem,
} from '../../../Sources/Client/JavaScript/governance/ranking.js';
import { useChain } from '../../../Sources/Client/JavaScript/session.js';
import {
  among,
  choose,
  isGenuine,
  signersOf,
  withLowS,
  withSignatures,
} from '../../../Sources/Client/JavaScript/accounts/signers.js';
import {
  bytesOf,
  defaultExpiry,
  estimate,
  messageOf,
  sessionFor,
  simulate,
} from '../../../Sources/Client/JavaScript/transactions/transaction.js';
import * as wire from '../../../Sources/Client/JavaScript/wire.js';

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
