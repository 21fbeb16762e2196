// The types that the library's modules share. Browsers never load this file.

import type { Problem } from './connection.js';

/** An unsigned 64-bit integer. The API writes amounts, and numbers above 2^53, as digits. */
export type Integer = bigint | number | string;
export type Ratio = { numerator: Integer; denominator: Integer };

// MARK: Chain and storage

/** A chain that was restarted, with its last kept block and the state root after that block. */
export type Ancestor = { genesisHash: string; height: number; stateRoot: string };

/** `/v1/chain`, with what only the genesis proves. */
export interface ChainDescription {
  chainID: string;
  genesisHash: string;
  kind: string;
  prefix: string;
  asset: { symbol: string; decimals: number };
  parameters?: { name: string; value: unknown }[];
  protocolVersion?: number;
  /** Oldest first. */
  lineage?: Ancestor[];
  firstEpoch?: number;
  /** The description is the node's own, so the client must not sign. */
  isPreview?: boolean;
}

/** All that a client keeps of a genesis. Its size does not depend on the number of holders. */
export interface GenesisFacts extends ChainDescription {
  kind: 'main' | 'test' | 'dev';
  lineage: Ancestor[];
  firstEpoch: number;
  /** A devnet's public accounts. */
  names: [addressHex: string, name: string][];
  start: Trust;
}

/** Uncompressed sizes. */
export type Progress = { loadedBytes: number; totalBytes: number | undefined };

export interface Chain extends ChainDescription {
  lineage: Ancestor[];
  firstEpoch: number;
  protocolVersion: number;
  parameter(name: string): unknown;
}

export interface ClientStorage {
  /** The root of trust and the genesis facts, as in `localStorage`. A crash may lose the latest write. */
  getItem(key: string): string | null;
  setItem(key: string, text: string): void;
  /** Reserved lanes and refused transactions. An update must be atomic and durable. */
  readRecord(key: string): unknown;
  updateRecord<T>(key: string, change: (value?: T) => T): Promise<void>;
}

// MARK: Light client

export interface Trust {
  chainID: string;
  /** Release 0.2 stored none. */
  kind?: string;
  genesisHash: string;
  /** The checkpoint, or null for the genesis. */
  origin: string | null;
  height: number;
  time: number;
  isForgeable: boolean;
  unbonding: number;
  epochs: unknown[];
  next: { epoch: number; base: string; setHash: string };
}

export interface Proof {
  header: string;
  descendants: string[];
  finalization: string;
  records: { key: string; value: string | null; proof: string }[];
}

export interface Header {
  bytes: Uint8Array;
  genesisHash: string;
  epoch: number;
  height: number;
  time: number;
  stateRoot: string;
  receiptsRoot: string;
}

/** A finalized block, its signers, and what the light client knows after verifying it. */
export type Block = { header: Header; known: Trust; signed: object };

// MARK: Transactions

export type Key = { kind: string; publicKey: string };
export type Signature = Key & { signature: string };
export type Signer = Key & { sign(message: Uint8Array): Promise<Signature> };
export type SignerSet = { keys: (Key & { weight: number })[]; threshold: number; role?: string };

/** In the form of `Generated/actions.js`. */
export type Action = { type: string; signers?: SignerSet; [field: string]: unknown };

export type Session = { kind: string; key: string; lane: number; may: string[] };

export interface Account {
  address: string;
  authority: { type?: string; publicKey?: string } & Partial<SignerSet>;
  sequence: number | string;
  pendingSequence: number | string;
  sessions?: Session[];
}

export type Head = { height: number; timeMs: number };

export interface Intent {
  sender: string;
  actions: Action[];
  memo?: string;
  feePayer?: string | null;
  /** Of the account data that the user reviewed, so that a stale form undoes no newer change. */
  rightsVersion?: Integer;
  sequence?: Integer;
  validUntil?: number;
}

export interface Transaction {
  chainID: string;
  sender: string;
  lane: number;
  sequence: Integer;
  validUntil: number;
  maxFee: Integer;
  gasLimit: Integer;
  feePayer?: string | null;
  expiresAtMs?: number;
  rightsVersion?: Integer;
  actions: Action[];
  /** In hexadecimal. */
  memo: string;
}

export interface Simulation {
  code: string;
  error?: string;
  gasUsed: Integer;
  /** Why the mempool would refuse the minimum fee. */
  pool?: { code: string; error: string; leastFee?: Integer } | null;
  congestion?: Ratio;
}

export interface PlanOptions {
  /** The keys that can sign here, in the order of preference. */
  keys: Signer[];
  /** The key of a fee payer that has no account, such as an invitation. */
  payerKey?: string;
  /** Whether the fee payer signs elsewhere, with keys that are unknown here. */
  isSponsored?: boolean;
  /** Whether a plan may lack signers. It then gets its own lane and a long expiry, for a file. */
  mayShare?: boolean;
  /** Whether it may repeat an unsettled transaction, because the caller has its own safeguard. */
  mayRepeat?: boolean;
  /** Whether it may execute in addition to a transaction that a node has refused. */
  mayFollowRefusal?: boolean;
  /** Refuses an account's proof from an earlier block. */
  heightMin?: number;
}

export interface Plan {
  transaction: Transaction;
  simulation: Simulation;
  isFeeCapped: boolean;
  account: Account;
  head: Head;
  /** All who must sign. */
  sets: SignerSet[];
  session?: Session;
  /** The keys that sign here. */
  signers: Signer[];
  /** Whether those suffice. */
  isWhole: boolean;
  /** Whether a reused lane shortens a file's validity. */
  isShortened: boolean;
}

export type Signed = { transaction: Transaction; signatures: Signature[]; bytes: Uint8Array };

export interface BroadcastOptions {
  /** Whether the bytes have never left this process. */
  isFirst?: boolean;
  /** The chain that it was signed for, if that predates a restart. */
  genesisHash?: string;
  /** Without a limit, it resends to a silent node indefinitely, but never waits on its word. */
  timeoutMs?: number;
  /** Called whenever it is not known yet whether the transaction arrived. */
  onRetry?: () => void;
}

export interface SubmitOptions extends PlanOptions, BroadcastOptions {
  /** Approves the final plan, or throws. Nothing is signed before. */
  confirm?: (plan: Plan) => unknown;
  /** Stores the signed transaction, or throws. Nothing leaves the process before. */
  journal?: (signed: Plan & Signed) => unknown;
  /** Obtains the signature of a fee payer that signs elsewhere. */
  sponsor?: (message: Uint8Array, transaction: Transaction) => Promise<Signature>;
}

/** A proven receipt. */
export interface Receipt {
  transaction: Transaction;
  isOK: boolean;
  height: number;
  /** Of a successful transaction. */
  fee?: string;
  /** The ID that its only action created. */
  motion?: number;
  proposal?: number;
  /** Its canonical encoding, which includes its events. */
  hex: string;
}

/** Its status, height and fee are the `receipt`'s. */
export interface Result {
  hash: string;
  status: string;
  code: string;
  error?: string | null;
  height: number;
  fee: string;
  receipt: Receipt;
}

export type FinalState = 'succeeded' | 'failed' | 'replaced' | 'expired';

export interface Outcome {
  /** `unsent` and `queued`: the node has not seen it, and can accept it now or later. */
  state: FinalState | 'unsent' | 'queued' | 'pending' | 'unknown';
  /** Of the transaction that used the sequence: this one, a copy, or its replacement. */
  hash?: string | null;
  /** True for a final state that proofs confirm. Only `claimedOutcome` returns one without. */
  isVerified?: boolean;
  /** It is unknown because the trusting period has expired. */
  hasLapsed?: boolean;
  receipt?: Receipt;
  /** For a transaction that predates a restart: whether the kept blocks used its sequence. */
  isKept?: boolean;
}

/** `outcome` is absent if the node never accepted it. `isFirst`: it was submitted only once. */
export type Rejection = Problem & { outcome?: Outcome; isFirst?: boolean };

// MARK: Votes

export type Votes = Record<'yes' | 'no' | 'abstain' | 'veto', bigint>;
export type Rules = Record<
  'quorum' | 'approve' | 'minYes',
  { numerator: number; denominator: number }
>;

export interface Vote {
  tally: Votes;
  totalPower: bigint;
  rules: Rules;
  allowsSecondCall?: boolean;
  isSecondCall?: boolean;
  /** Once fixed, the indexes of the only options that can win. */
  finalists?: number[];
}

export interface Election {
  seats: number;
  threshold: number;
  candidates: { account: string; votes: Integer }[];
  restructures?: boolean | null;
  /** Present if the vote opened under protocol version 6. */
  ratification?: object;
}

/** In basis points. */
export type Share = { candidate: string; weight: number };
