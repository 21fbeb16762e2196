// The public interface. `pack` generates api.d.ts from the node's OpenAPI description.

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
  balance(address: string): Promise<bigint>;
  /** Verifies the listed balances, keys and guardians. A node can omit a token or a session key. */
  account(address: string): Promise<Verified<API.Account>>;
  /** Verified stake totals, in base units. */
  stake(address: string): Promise<{ bonded: bigint; unbonding: bigint; claimable: bigint }>;
  /** Verifies the text, actions, status and vote totals. */
  proposal(id: Integer): Promise<Verified<API.Proposal>>;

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

  /** Opens a wallet from a recovery phrase or a hexadecimal seed. The key stays in memory. */
  wallet(secret: string, options?: WalletOptions): Promise<Wallet>;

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
  /** A height (inclusive) or an event's `cursor` (exclusive). Default: when the stream opens. */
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

export interface SubmitOptions {
  memo?: string;
  /** Refuses to sign a higher maximum fee. Default: 100,000 base units. */
  maxFee?: Integer;
  /** When to stop resubmitting; a request in flight is completed. Default: 2 minutes. */
  timeoutMs?: number;
}

export interface VoteOptions extends SubmitOptions {
  reason?: string;
  /** The hash of the content that you reviewed. Default: the current, verified content. */
  contentHash?: string;
}

export type VoteOption = 'yes' | 'no' | 'abstain' | 'veto';
/** One option, or weights that add up to 10,000. */
export type Choice = VoteOption | Partial<Record<VoteOption, number>>;

/** An action in the API's JSON form. Key management is not supported. */
export type Action = Exclude<
  API.WrittenAction,
  { type: 'setAuthority' | 'createAccount' | 'recoverAccount' | 'grantSession' | 'revokeSession' }
>;

/** Each method resolves when the node reports that the transaction is final and succeeded. */
export interface Wallet {
  readonly address: string;
  readonly publicKey: string;

  /** Sends base units of the native token, or of the asset with the ID `asset`. */
  transfer(
    to: string,
    amount: Integer,
    options?: SubmitOptions & { asset?: Integer },
  ): Promise<API.Transaction>;
  vote(proposal: Integer, choice: Choice, options?: VoteOptions): Promise<API.Transaction>;
  /** Casts a ranked ballot: one rank for each option, then one for None. 1 is best. */
  rank(proposal: Integer, ranks: number[], options?: VoteOptions): Promise<API.Transaction>;
  /** Executes actions atomically. */
  submit(actions: Action[], options?: SubmitOptions): Promise<API.Transaction>;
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
  /** Set if a transaction was signed and sent. Check its status before you send again. */
  hash?: string;
  /** Set if the transaction is final but failed. */
  receipt?: API.Transaction;
}
