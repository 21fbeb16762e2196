// The public interface. `pack` generates api.d.ts from the node's OpenAPI description.

import type { ProposalActionType, WalletActionType } from './Generated/action-types.js';
import type * as API from './api.js';

export type { API };

/** An unsigned 64-bit integer: a bigint, a safe integer or decimal digits. */
export type Integer = bigint | number | string;

/** Connects to a node and verifies its latest block. Clients share no state. */
export function connect(url: string | URL, options: ConnectOptions): Promise<Client>;

/** Generates a 24-word recovery phrase, which the CLI and the web wallet also accept. */
export function newRecoveryPhrase(): Promise<string>;

export interface ConnectOptions {
  /** The root of trust. Get it from a trusted source, not from the node. */
  genesisHash: string;
  /** `EPOCH:HASH`. Required once the genesis is older than the trusting period. */
  checkpoint?: string | undefined;
  /** The maximum age of a verified block. Default: 10 minutes; unlimited on dev chains. */
  maxAgeMs?: number;
  /** A saved response of `/v1/genesis`, which replaces the download. Must match `genesisHash`. */
  genesis?: Uint8Array | undefined;
  /** Reports the genesis download, in uncompressed bytes. */
  onProgress?: (progress: { loadedBytes: number; totalBytes: number | undefined }) => void;
}

export interface Unit {
  readonly symbol: string;
  readonly decimals: number;
}

export interface ChainInfo {
  readonly chainID: string;
  readonly genesisHash: string;
  readonly kind: 'main' | 'test' | 'dev';
  /** The address prefix. */
  readonly prefix: string;
  /** The native token. */
  readonly asset: Unit;
}

export type Verified<T> = T & { verifiedAt: { height: number; timeMs: number } };

/** Proven fields are at the top level, and all others are in `unverified`. */
export type VerifiedAccount = Verified<API.VerifiedAccount>;
/** Proven fields are at the top level, and all others are in `unverified`. */
export type VerifiedProposal = Verified<
  Omit<API.VerifiedProposal, 'actions' | 'body'> & {
    body: string;
    actions: Extract<API.Action, { type: ProposalAction['type'] }>[];
  }
>;

export type VerifiedMotion = Verified<
  Omit<API.Motion, 'actions' | 'duplicates' | 'unverified'> & {
    /** Undefined for an ended motion whose actions the node's archive lacks. */
    actions: Extract<API.Action, { type: Action['type'] }>[] | undefined;
    /** Other open or recently executed motions with the same payments, even intended ones. */
    unverified: { duplicates: number[] };
  }
>;

export type MotionWait = NonNullable<API.Motion['wait']>;

/** An elected committee's approved motion, whose wait has begun. */
export type WaitingMotion = VerifiedMotion & {
  wait: MotionWait;
  /** Everything that its actions pay, mint, burn, stake or deposit, by asset. */
  totals: { asset: number; amount: string }[];
  /** Largest payment first. */
  payees: string[];
  /** The node's summary. `unusual` says why the motion deserves a closer look. */
  unverified: Pick<RouteItem<'/v1/motions'>, 'totals' | 'payees' | 'unusual'>;
};

export interface Election {
  /** Null if the proposal is pruned and the node has no archive of it. */
  committee: string | null;
  /** In the order of nomination. */
  candidates: {
    account: string;
    profile: { name: string; statement: string; link: string };
    deposit: string;
    /** Null once the proposal is pruned. */
    votes: string | null;
    seated: boolean;
  }[];
  candidatesHash: string;
  /**
   * Whether it changes the seats or the threshold, or replaces appointed members in mid-term. Null
   * once the proposal is pruned, and under the rules of protocol version 4. False from version 6.
   */
  restructures: boolean | null;
  /** Null unless the vote opened under protocol version 6. */
  ratification: {
    /** Whether the winners need a Yes/No vote even if nobody demands it. */
    required: boolean;
    /** The power with which the petition to reopen demands that vote. */
    needed: string;
    /** That vote, once it has opened. */
    proposal: number | null;
  } | null;
  /** Null once the proposal is pruned. */
  count: {
    /** The votes that a leader needs. */
    minimum: bigint;
    leaders: string[];
    /** The leaders who are seated if the vote meets its track's thresholds. */
    winners: string[];
    /** Candidates who are tied for the last seat. The earlier nomination wins. */
    tied: string[];
    /**
     * The votes of the weakest winners who could approve a motion, or the best achievable. Null in
     * an approval vote.
     */
    mandate: bigint | null;
  } | null;
}

export interface Stake {
  bonded: bigint;
  unbonding: bigint;
  claimable: bigint;
}

export interface ReadOptions {
  /** Reads the state after this block. A node keeps the last 1,000. Default: the latest. */
  at?: Integer | undefined;
}

export type Route = keyof API.Routes;
export type RouteResponse<R extends Route> = API.Routes[R]['response'];
export type RouteParameters<R extends Route> = R extends `${string}{${string}`
  ? [parameters: API.Routes[R]['parameters']]
  : [parameters?: API.Routes[R]['parameters']];
export type ListRoute = {
  [R in Route]: RouteResponse<R> extends { items: unknown[] } ? R : never;
}[Route];
export type RouteItem<R extends Route> =
  RouteResponse<R> extends { items: (infer T)[] } ? T : never;

export interface Client {
  readonly chain: ChainInfo;
  /** The latest verified checkpoint, for your next `connect`. Undefined in the first epoch. */
  readonly checkpoint: string | undefined;

  /** The verified native balance, in base units. */
  balance(address: string, options?: ReadOptions): Promise<bigint>;
  balance(address: string): Promise<bigint>;
  /** Verifies the listed balances, keys and guardians. A node can omit a token or a session key. */
  account(address: string, options?: ReadOptions): Promise<VerifiedAccount>;
  account(address: string): Promise<VerifiedAccount>;
  /** Verified stake totals, in base units. */
  stake(address: string, options?: ReadOptions): Promise<Stake>;
  stake(address: string): Promise<Stake>;
  /** Verifies the text, actions, status, vote totals and winners. */
  proposal(id: Integer, options?: ReadOptions): Promise<VerifiedProposal>;
  proposal(id: Integer): Promise<VerifiedProposal>;
  /** All proposals of a status, newest first. Proven complete from protocol version 7. */
  proposals(status: 'voting' | 'queued'): Promise<Omit<VerifiedProposal, 'body'>[]>;
  /** Verifies a proposal's candidates, and counts their votes. */
  election(proposal: Integer, options?: ReadOptions): Promise<Verified<Election>>;
  election(proposal: Integer): Promise<Verified<Election>>;
  /** Verifies the members, seats, threshold, term, delay, suspension and the complete queue. */
  committee(address: string, options?: ReadOptions): Promise<Verified<API.Committee>>;
  committee(address: string): Promise<Verified<API.Committee>>;
  /** Verifies the actions, status, valid votes and wait. Fails for an old motion without a proof. */
  motion(id: Integer, options?: ReadOptions): Promise<VerifiedMotion>;
  motion(id: Integer): Promise<VerifiedMotion>;
  /** All waiting motions, newest first. Proven complete from protocol version 7. */
  waitingMotions(): Promise<WaitingMotion[]>;
  /** Verifies a contract's code hash and admin, and loads its method descriptions. */
  contract(address: string, options?: ContractOptions): Promise<Contract>;

  /** Queries any JSON route, **unverified**: `get('/v1/assets/{asset}', { asset: 0 })`. */
  get<R extends Route>(route: R, ...parameters: RouteParameters<R>): Promise<RouteResponse<R>>;
  /** Iterates over every page of a list, **unverified**. */
  list<R extends ListRoute>(
    route: R,
    ...parameters: RouteParameters<R>
  ): AsyncGenerator<RouteItem<R>, void>;
  /** Yields matching events once each and in order, across reconnections. **Unverified.** */
  events<T extends EventType = EventType>(
    options?: EventOptions<T>,
  ): AsyncGenerator<ChainEvent<T>, void>;

  /** Opens a wallet from a recovery phrase, a hexadecimal seed or an external signer. */
  wallet(signer: string | Signer, options?: WalletOptions): Promise<Wallet>;

  /** Performs a dry run, and throws the error that the transaction would meet. **Unverified.** */
  simulate(transaction: UnsignedTransaction): Promise<API.Simulation>;
  /**
   * Submits a signed transaction until it is final, and proves its outcome. Safe to
   * repeat, with any client of the chain: a transaction executes at most once.
   */
  broadcast(signed: string | Uint8Array, options?: BroadcastOptions): Promise<Receipt>;
  /** What became of a signed transaction. Submits nothing. */
  transactionStatus(signed: string | Uint8Array): Promise<TransactionStatus>;
  /**
   * Lets this client repeat a transaction whose outcome no node can prove. Cancels nothing, so call
   * it only if you know that the transaction was not executed and has expired.
   */
  abandon(signed: string | Uint8Array): Promise<void>;

  /** Formats base units exactly, like `1250.5 ALT`. The default unit is the native token. */
  format(amount: Integer, unit?: Unit): string;
  /** Converts user input such as `12.5` to base units. Rejects ambiguous input such as `1,000`. */
  parse(text: string, unit?: Unit): bigint;
}

export type EventType = API.EventPlaceEvent['type'];
export type ChainEvent<T extends EventType = EventType> = Extract<API.EventPlaceEvent, { type: T }>;

/** An event must match every filter. */
export interface EventOptions<T extends EventType = EventType> {
  type?: T | readonly T[];
  account?: string;
  contract?: string;
  /** A height (inclusive) or an event's `cursor` (exclusive). Default: the time of the call. */
  since?: Integer | null | undefined;
  /** Ends the iteration without an error. */
  signal?: AbortSignal;
  /** Called after each connection failure. Throw to stop retrying. */
  onRetry?: (error: AlthingError) => void;
}

export interface WalletOptions {
  /** The account index in a recovery phrase's derivation path. Default: 0. */
  index?: number;
  /** The account to sign for, with a rotated key or a session key. Default: the key's own. */
  account?: string;
}

/** A key that the SDK never sees, such as one in a hardware security module. */
export interface Signer {
  /** Default: `ed25519`. A P-256 key has no address of its own, so it needs `account`. */
  readonly kind?: 'ed25519' | 'p256';
  /** Bytes or hexadecimal digits: 32 bytes for Ed25519, or a compressed P-256 point. */
  readonly publicKey: string | Uint8Array;
  /** Signs 32 bytes with Ed25519, or with ECDSA over their SHA-256. Returns 64 raw bytes. */
  sign(message: Uint8Array & { buffer: ArrayBuffer }): RawSignature | Promise<RawSignature>;
}

export type RawSignature = Uint8Array | ArrayBuffer | string;

/** In hexadecimal digits. */
export interface Signature {
  kind: 'ed25519' | 'p256';
  publicKey: string;
  signature: string;
}

/** A `Wallet`, or an object that passes the transaction to a remote wallet's `sponsor`. */
export interface FeePayer {
  readonly address: string;
  sponsor(transaction: UnsignedTransaction): Promise<Signature>;
}

/** Plain JSON. Signing encodes these fields, so you can inspect and change them. */
export interface UnsignedTransaction {
  genesisHash: string;
  sender: string;
  feePayer: string | null;
  lane: number;
  sequence: string;
  /** The last height at which a block may contain it. */
  validUntil: number;
  gasLimit: string;
  /** The fee if all gas is used, in base units. */
  maxFee: string;
  memo: string;
  actions: Extract<API.Action, { type: Action['type'] }>[];
}

type ReportedEffects = 'index' | 'gasUsed' | 'events';
type ReportedFailure = 'error' | 'hint' | 'facts';

/** A successful transaction. A proof covers every field outside `unverified`. */
export type Receipt = Omit<API.Transaction, ReportedEffects | ReportedFailure> & {
  /** The committees, contracts and multisigs created, derived from the signed bytes. */
  created: string[];
  unverified: Pick<API.Transaction, ReportedEffects>;
};

/** A proof covers the failure, but not its `code`, which is the error's. */
export type FailedReceipt = Omit<Receipt, 'created' | 'fee' | 'unverified'> & {
  unverified: Pick<API.Transaction, ReportedEffects | ReportedFailure | 'fee'>;
};

export interface TransactionStatus {
  /**
   * - `pending`: it may still execute. Broadcast it again.
   * - `succeeded`, `failed`: it is final, as `hash`.
   * - `expired`, `replaced`: it never executed, and cannot execute any more.
   * - `unknown`: this node proves no outcome. Ask another node, such as an archive node.
   */
  status: 'pending' | 'succeeded' | 'failed' | 'expired' | 'replaced' | 'unknown';
  /** The transaction that was executed: this one, a copy, or its replacement. */
  hash: string | null;
  detail: string;
  /** Whether a proof confirms `status`. */
  verified: boolean;
}

export interface BuildOptions {
  memo?: string;
  feePayer?: Pick<FeePayer, 'address'>;
  /**
   * Default: the proven one, or the next after this client's pending transactions. Setting it skips
   * the check for an unsettled identical transaction.
   */
  sequence?: Integer;
  /** The last height at which a block may contain it. Default: 1,000 to 10,000 blocks ahead. */
  validUntil?: Integer;
}

export interface SignOptions {
  /** Refuses to sign a higher maximum fee. Default: 100,000 base units. */
  maxFee?: Integer;
  feePayer?: FeePayer;
}

export interface BroadcastOptions {
  /** When to stop resubmitting; a request in flight is completed. Default: 2 minutes. */
  timeoutMs?: number;
}

export interface SubmitOptions
  extends Omit<BuildOptions, 'feePayer'>,
    SignOptions,
    BroadcastOptions {
  /** Awaited before the first submission, so that you can store the bytes. Throw to cancel. */
  onSigned?: (signed: string) => unknown;
}

export interface VoteOptions extends SubmitOptions {
  reason?: string;
  /** The hash of the content that you reviewed. Default: the current, verified content. */
  contentHash?: string;
}

export type VoteOption = 'yes' | 'no' | 'abstain' | 'veto';
/** One option, or weights that add up to 10,000. */
export type Choice = VoteOption | Partial<Record<VoteOption, number>>;
/** An index, counted from 0, the label of an option or a bid, or a candidate's address. */
export type Tick = number | string;
/** Candidates' addresses for an even split, or weights by address that add up to 10,000. */
export type Allocation = readonly string[] | Record<string, number>;

/** An account's action in the API's JSON form. Key management is not supported. */
export type Action = Extract<API.WrittenAction, { type: WalletActionType }>;
/** An action that a proposal executes, in the API's JSON form. */
export type ProposalAction = Extract<API.WrittenAction, { type: ProposalActionType }>;

export interface ProposalDraft {
  title: string;
  /** Markdown. */
  body?: string;
  actions?: readonly ProposalAction[];
  conditions?: readonly API.WrittenCondition[];
  /** Makes the vote ranked. Each option owns the next `actionCount` actions. */
  options?: readonly API.WrittenOption[] | undefined;
  /** A draft's discussion period or an election's nomination period, in milliseconds. */
  discuss?: Integer;
  /** In base units. Default: the full deposit that the proposal's track requires. */
  deposit?: Integer;
}

export interface ContractOptions {
  /** The hash of the code that you reviewed. Default: the current, verified code. */
  code?: string;
  /** Method descriptions from a source that you trust. Default: the node's, **unverified**. */
  methods?: readonly API.Method[];
}

/** `u64` and `asset` are bigints, `u8` is a number, and `bytes` are hexadecimal digits. */
export type ContractValue = bigint | number | boolean | string;
export type ContractArguments = readonly (ContractValue | Uint8Array)[];
export type ContractResult = ContractValue | Record<string, ContractValue> | undefined;

export interface Payment {
  /** Default: the native token. */
  asset?: Integer;
  amount: Integer;
}

export interface CallOptions {
  payments?: readonly Payment[] | undefined;
  /** The most that the call may take as a storage deposit. Default: 100,000 base units. */
  depositMax?: Integer | undefined;
}

export type Contract = Verified<{
  readonly address: string;
  /** The code hash. */
  readonly code: string;
  /** The admin, who can upgrade the code. */
  readonly keeper: string | null;
  readonly unverified: { methods: API.Method[] };
  /**
   * Runs a method on the node, without a transaction. **Unverified.** A result that does not match
   * the method's description is returned as hexadecimal digits.
   */
  query(
    method: string,
    values?: ContractArguments,
    options?: { caller?: string; payments?: readonly Payment[] },
  ): Promise<ContractResult>;
  /** Encodes a call for `build`, `submit` or a proposal. The call fails if `code` is upgraded. */
  action(
    method: string,
    values?: ContractArguments,
    options?: CallOptions,
  ): API.Action_CallContract;
}>;

export interface MotionDraft {
  committee: string;
  title: string;
  actions: readonly Action[];
  /** The lifetime in milliseconds. Default: 14 days. */
  expires?: Integer;
}

/** Votes and executions commit to the motion's verified content, which never changes. */
export interface MotionMethods {
  /** Opens and approves a motion, and returns its ID. Never executes it. */
  openMotion(draft: MotionDraft, options?: SubmitOptions): Promise<number>;
  /**
   * The last approval also executes if the dry run succeeds, unless `execute` is false. A motion
   * that must wait is only approved: the verified `wait` then says when it can execute.
   */
  approveMotion(
    id: Integer,
    options?: SubmitOptions & { execute?: boolean },
  ): Promise<Receipt & { wait?: MotionWait }>;
  rejectMotion(id: Integer, options?: SubmitOptions): Promise<Receipt>;
  executeMotion(id: Integer, options?: SubmitOptions): Promise<Receipt>;
}

export type ObjectionOptions = Omit<SubmitOptions, 'sequence'> & {
  /** Public, at most 280 characters. */
  reason?: string;
  /** For a new suspension. Default: the full deposit. */
  deposit?: Integer;
};

/** The receipt of the last Yes votes. */
export type Objection = Receipt & {
  /** The first of `proposals`: the suspension that you opened, or else the motion's own. */
  proposal: number;
  /** Each suspension that received a Yes vote. */
  proposals: number[];
};

export interface Wallet extends FeePayer, MotionMethods {
  readonly publicKey: string;

  /** Chooses the sequence and expiry, and estimates gas and fee with a dry run. Signs nothing. */
  build(actions: readonly Action[], options?: BuildOptions): Promise<UnsignedTransaction>;
  /** Returns the signed transaction in hexadecimal digits. Sends nothing to the node. */
  sign(transaction: UnsignedTransaction, options?: SignOptions): Promise<string>;
  /** Signs another account's transaction as its fee payer. */
  sponsor(
    transaction: UnsignedTransaction,
    options?: Pick<SignOptions, 'maxFee'>,
  ): Promise<Signature>;

  // Each method below builds, signs and broadcasts. It resolves when the node reports that the
  // transaction is final and succeeded.

  /** Sends base units of the native token, or of the asset with the ID `asset`. */
  transfer(
    to: string,
    amount: Integer,
    options?: SubmitOptions & { asset?: Integer },
  ): Promise<Receipt>;
  vote(proposal: Integer, choice: Choice, options?: VoteOptions): Promise<Receipt>;
  /** Casts a ranked ballot: one rank for each option, then one for None. 1 is best. */
  rank(proposal: Integer, ranks: number[], options?: VoteOptions): Promise<Receipt>;
  /**
   * Ticks everything that you accept in an election, a funding round or an approval poll. Each tick
   * gets your whole power, and the rest get a No. Use `vote` for No, Abstain and Veto.
   */
  approve(proposal: Integer, ticks: readonly Tick[], options?: VoteOptions): Promise<Receipt>;
  /**
   * Splits your power in an election that opened before protocol version 7. In a later one, it
   * ticks each named candidate, whatever the weight, as `approve` does.
   */
  elect(proposal: Integer, candidates: Allocation, options?: VoteOptions): Promise<Receipt>;
  /** Submits a proposal and returns its ID. */
  propose(draft: ProposalDraft, options?: SubmitOptions): Promise<number>;
  /**
   * Votes Yes on the committee's open suspensions, `wait.suspensions`, in one transaction. If a
   * waiting motion has no `wait.suspension`, this first proposes one, with a deposit.
   */
  objectToMotion(id: Integer, options?: ObjectionOptions): Promise<Objection>;
  /** Calls a contract's method. */
  call(
    contract: Contract,
    method: string,
    values?: ContractArguments,
    options?: SubmitOptions & CallOptions,
  ): Promise<Receipt>;
  /** Executes actions atomically. */
  submit(actions: readonly Action[], options?: SubmitOptions): Promise<Receipt>;
}

/** What a node claims about a restart of your chain. Anyone can derive a restart. */
export interface Restart {
  /** The last block that the latest restart keeps. */
  height: number;
  /** The new genesis time, just after that block. It is not when the chain resumed. */
  timeMs: number;
  /** How many restarts there were since your genesis. Only the latest is described. */
  count: number;
  /** The dropped blocks that this client has verified. Always 0 from `connect`. */
  droppedBlocksMin: number;
  /** The operators of the validators that it jails. */
  excluded: string[];
  /** The elected validators that it removes. Null for a restart by release 0.4 or earlier. */
  lostSeats: { moniker: string; power: bigint }[] | null;
  retainedPower: bigint;
  /** The voting power before the restart. Null whenever `lostSeats` is. */
  totalPower: bigint | null;
  amendments: (
    | { type: 'retire' | 'replaceKey'; operator: string }
    | { type: 'pause'; module: string; durationMs: number | string }
    | { type: 'cancel'; proposal: number | string }
  )[];
}

export class AlthingError extends Error {
  constructor(code: string, message: string, fields?: object);
  /** The SDK's code, such as `proof.invalid`, or the node's, such as `bank.insufficient_funds`. */
  code: string;
  hint?: string | null;
  /** The HTTP status. */
  status?: number;
  details?: API.Problem['details'];
  facts?: API.Problem['facts'];
  /** Set if the transaction was or may be executed. Do not create a new one. */
  hash?: string;
  /** That transaction, for `broadcast` and `transactionStatus`. */
  signed?: string;
  /** With `wallet.replaced`: the hash of the transaction that used the sequence. */
  replacedBy?: string;
  /** With `chain.mismatch`, if the node serves a restart of your chain. */
  restart?: Restart;
  /** From `objectToMotion`: the suspension, which exists even if the vote failed. */
  proposal?: number;
  /** From `objectToMotion`: the suspensions that had already received its Yes vote. */
  proposals?: number[];
  /** Set if the transaction is final: it failed, or the call failed afterwards. */
  receipt?: FailedReceipt | Receipt;
}
