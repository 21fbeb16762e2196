// The JavaScript client's only entry point. See README.md.

import { lazily } from './connection.js';

export {
  alone,
  among,
  choose,
  fileText,
  fromDER,
  idOf,
  isGenuine,
  isSameSet,
  keyFrom,
  keyOf,
  keyText,
  keysOf,
  opening,
  readFile,
  readJournalFile,
  signWithKey,
  signersOf,
  useful,
  weightOf,
  withLowS,
  withSignatures,
} from './accounts/signers.js';
export {
  addressBytes,
  addressOfKey,
  addressText,
  electedAddress,
  numberedAccount,
  short,
} from './address.js';
export {
  Reader,
  Writer,
  concat,
  digest,
  fromBase64,
  fromHex,
  fromUTF8,
  hasCrypto,
  integer,
  isEqual,
  keyFor,
  random,
  sha256,
  toBase64,
  toHex,
  utf8,
} from './bytes.js';
export { Client } from './client.js';
export { decoded, encoded, struct } from './codec.js';
export { Problem, limitPages, sleep, withJitter } from './connection.js';
export { RULES, SignerSet as signers } from './Generated/actions.js';
export {
  allocationProblem,
  answers,
  answersWait,
  approvalLabels,
  byAnswer,
  countElection,
  countVote,
  hasPart,
  hasWaited,
  isObjectionable,
  isReady,
  mainSuspension,
  needsSuspension,
  sharesFrom,
  splitByWeight,
  suspensionDraft,
  suspensionsToSupport,
} from './governance/counting.js';
export {
  OPTIONS_MAX,
  OPTIONS_MIN,
  compacted,
  isRanked,
  labelProblem,
  optionsOf,
  rankArgument,
  rankGroups,
  rankedResult,
  rankedTie,
  rankingProblem,
  rejectingRest,
  slatesIn,
  winnerOf,
} from './governance/ranking.js';
export {
  INVITATION_MODULE,
  checkAccount,
  checkInvitation,
  checkStream,
  vestedAt,
} from './light/account.js';
export { about, asset, checkProfile, representativeTable, stake } from './light/answers.js';
export { Refusal, readHeader, refuseUnless } from './light/blocks.js';
export { isTrusted, persistable } from './light/chain.js';
export { WrongGenesis } from './light/genesis-loader.js';
export {
  Lie,
  apiForm,
  numbered,
  pageOf,
  recordsOversight,
  resultOf,
  same,
} from './light/result.js';
export {
  FILE_LIFETIME_MS,
  hasAction,
  hasCommittees,
  hasCommunity,
  hasOversight,
  hasRule,
  isExpired,
  pace,
  provenParameters,
} from './protocol.js';
export {
  NumberError,
  browserLocales,
  decimal,
  inputText,
  padded,
  parseAmount,
  parseBasisPoints,
  parseDuration,
  parseInteger,
  parsePeriod,
  parsePositiveAmount,
  parseRatio,
  splitAmount,
  usesDecimalComma,
} from './text/numbers.js';
export {
  UNLISTED_MOTION,
  argumentBytes,
  argumentsIn,
  candidatesHash,
  content,
  contentHash,
  contractText,
  documentTree,
  documents,
  optionList,
  outflowsIn,
  outlineOf,
  parameterUnit,
  rootOf,
  topicNames,
  writeContent,
} from './transactions/actions.js';
export {
  FOLLOW_UP_FEE_MULTIPLE,
  atPrice,
  feeCeiling,
  followUpCeiling,
} from './transactions/fees.js';
export {
  bytesOf,
  createdAccounts,
  messageOf,
  motionContent,
  motionHash,
  traitsOf,
} from './wire.js';
export * as check from './light/answers.js';
export {
  ofStatus,
  proposal as checkProposal,
  proposals as checkProposals,
  votes as checkVotes,
} from './light/proposals.js';
export * as wire from './wire.js';

export const committees = lazily(() => import('./light/committees.js'));
export const votingPower = lazily(() => import('./light/voting-power.js'));
export const phrases = lazily(() => import('./mnemonic.js'));

/** @typedef {import('./types.js').Intent} Intent */
/** @typedef {import('./types.js').Outcome} Outcome */
/** @typedef {import('./types.js').Plan} Plan */
/** @typedef {import('./types.js').Receipt} Receipt */
/** @typedef {import('./types.js').Rejection} Rejection */
/** @typedef {import('./types.js').Result} Result */
/** @typedef {import('./types.js').Rules} Rules */
/** @typedef {import('./types.js').Share} Share */
/** @typedef {import('./types.js').SubmitOptions} SubmitOptions */
/** @typedef {import('./types.js').Transaction} Transaction */
/** @typedef {import('./light/result.js').Fields} Fields */
/** @typedef {import('./light/result.js').Read} Read */
/** @typedef {import('./light/archive.js').Archive} Archive */
/** @typedef {import('./governance/ranking.js').Option} Option */
/** @typedef {import('./text/numbers.js').Unit} Unit */
