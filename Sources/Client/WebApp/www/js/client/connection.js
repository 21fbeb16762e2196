// Requests to one node's HTTP API, and for modules that load on demand. Nothing here is verified.

import { joined } from './bytes.js';

/** @typedef {Record<string, unknown>} Query */
/** @typedef {RequestInit & {isOptional?: boolean}} Options */
/**
 * How to read a response. A function can restart the timeout.
 * @typedef {'json' | 'arrayBuffer' | ((response: Response, extend: () => void) => Promise<unknown>)
 *   } Format
 */

/** An error response (RFC 9457), a refusal by this library, or no response: `node.unreachable`. */
export class Problem extends Error {
  /** @type {number | undefined} when to repeat a request that was rate-limited */
  retryInMs;

  /**
   * @param {{code?: string, detail?: string, title?: string, hint?: string,
   *   facts?: Record<string, {value: string}>, details?: object, proof?: object}} fields
   * @param {number} [status] 0 unless it comes from the node
   */
  constructor({ code, detail, title, hint, facts, details, proof }, status = 0) {
    super(detail || title || 'The node is not responding. Check your connection.');
    this.code = code ?? 'node.unreachable';
    this.hint = hint;
    this.facts = facts;
    this.details = details;
    this.proof = proof;
    this.status = status;
  }

  /** Whether the request failed for a reason that says nothing about its subject. */
  get isTransient() {
    return !this.status || this.status === 429 || this.status >= 500;
  }
}

/** @type {(code: string, detail: string, hint?: string) => Problem} */
export const clientProblem = (code, detail, hint) =>
  new Problem({ code: `client.${code}`, detail, hint });

/** @type {(value: unknown) => string | undefined} */
export const textOf = (value) => (typeof value === 'string' ? value : undefined);

/**
 * A node must not speak with this library's own codes.
 * @type {(fields: Record<string, any>, status: number) => Problem}
 */
export function nodeProblem({ code, detail, title, hint, ...rest }, status) {
  const own = /^client\./.test(textOf(code) ?? '') ? 'node.bad_response' : textOf(code);
  const texts = { detail: textOf(detail), title: textOf(title), hint: textOf(hint) };
  return new Problem({ ...rest, ...texts, code: own }, status);
}

/** @type {(milliseconds: number) => Promise<void>} */
export const sleep = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

/**
 * Keeps clients that were refused together from retrying together.
 * @param {number} milliseconds
 */
export const withJitter = (milliseconds) =>
  milliseconds + Math.random() * Math.min(milliseconds, 5_000);

/**
 * A module's functions as asynchronous ones, without the leading parameters `Bound`.
 * @template Module
 * @template {unknown[]} Bound
 * @typedef {{[Name in keyof Module]: Module[Name] extends
 *   (...all: [...Bound, ...infer Rest]) => infer R ? (...rest: Rest) => Promise<Awaited<R>> : never
 *   }} Lazy
 */

/**
 * Loads a module at the first call of one of its functions, so that a visitor who only reads does
 * not download it.
 * @type {<Module, Bound extends unknown[]>(load: () => Promise<Module>, ...bound: Bound) =>
 *   Lazy<Module, Bound>}
 */
export function lazily(load, ...bound) {
  /** @type {(name: string | symbol, rest: unknown[]) => Promise<unknown>} */
  async function call(name, rest) {
    const module = await load().catch(() => {
      const hint = 'Check your connection, then reload.';
      throw clientProblem('load_failed', 'Part of the app did not load.', hint);
    });
    return Object(module)[name](...bound, ...rest);
  }
  /** @type {ProxyHandler<never>} */
  const handler = {
    get:
      (_, name) =>
      (/** @type {unknown[]} */ ...rest) =>
        call(name, rest),
  };
  return new Proxy(/** @type {never} */ ({}), handler);
}

/** The total time that a request waits for the rate limit before it fails. */
const RATE_LIMIT_WAIT_MAX_MS = 60_000;
/** POST routes that change nothing. */
const READ_ONLY_POSTS = /^(txs\/(simulate|status)|contracts\/\w+\/query|motions\/dry-run)$/;
/** A node can name another page forever, also after empty ones. */
const PAGES_MAX = 1_000;
/** A download may take any time, but fails after this long without data. */
const STALL_MS = 30_000;

/** @param {number} count the pages read so far; call this before requesting another */
export function limitPages(count) {
  if (count < PAGES_MAX) return;
  const detail = `This node’s response has more than ${PAGES_MAX} pages.`;
  throw clientProblem('too_long', detail, 'Choose a shorter period, or use another node.');
}

/** @param {Response} response with status 429; a proxy's has an HTML body */
async function rateLimitProblem(response) {
  const header = response.headers.get('Retry-After') ?? '';
  const waitMs = /^[\d.]+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - Date.now();
  const body = await response.json().catch(() => null);
  const hint = 'Wait a minute, then try again.';
  const fields = { code: 'request.rate_limited', detail: 'Rate limit exceeded.', ...body, hint };
  const retryInMs = withJitter(Math.max(waitMs || 0, 1_000));
  return Object.assign(nodeProblem(fields, 429), { retryInMs });
}

export class Connection {
  /** When the node last responded, and whether it still does. */
  contact = { at: Date.now(), isLost: false, rateLimitedAt: -Infinity };

  /** @param {string | URL} url the directory that contains `v1/` */
  constructor(url) {
    this.url = url;
  }

  /**
   * Waits out the rate limit if the request is safe to repeat. With `isOptional`, a failure does
   * not count as a lost connection.
   * @type {<T>(path: string, query?: Query, options?: Options, timeoutMs?: number,
   *   format?: Format) => Promise<T>}
   */
  get = async (path, query = {}, options = {}, timeoutMs = 15_000, format = 'json') => {
    const url = new URL(`v1/${path}`, this.url);
    const given = Object.entries(query).filter(([, value]) => value != null);
    url.search = `${new URLSearchParams(given.map(([name, value]) => [name, `${value}`]))}`;
    const isRepeatable = options.method !== 'POST' || READ_ONLY_POSTS.test(path);
    for (let waitedMs = 0; ; ) {
      try {
        return await this.#request(url, options, timeoutMs, format);
      } catch (problem) {
        const { retryInMs } = /** @type {Problem} */ (problem);
        if (!retryInMs || !isRepeatable) throw problem;
        waitedMs += retryInMs;
        if (waitedMs > RATE_LIMIT_WAIT_MAX_MS) throw problem;
        await sleep(retryInMs);
      }
    }
  };

  /** @type {(path: string, query?: Query) => Promise<Uint8Array>} */
  getBytes = async (path, query) =>
    new Uint8Array(await this.get(path, query, {}, 60_000, 'arrayBuffer'));

  /**
   * Reads a large response. Sizes are uncompressed.
   * @type {(path: string, bytesMax: number, onProgress: (loadedBytes: number) => void) =>
   *   Promise<Uint8Array | null>} null if the response exceeds `bytesMax`
   */
  download = (path, bytesMax, onProgress) =>
    this.get(path, {}, {}, STALL_MS, async ({ body }, extend) => {
      const reader = /** @type {ReadableStream<Uint8Array>} */ (body).getReader();
      const chunks = [];
      for (let loadedBytes = 0; loadedBytes <= bytesMax; ) {
        extend();
        onProgress(loadedBytes);
        const { value } = await reader.read();
        if (!value) return joined(chunks);
        chunks.push(value);
        loadedBytes += value.length;
      }
      await reader.cancel();
      return null;
    });

  /**
   * @type {<T>(path: string, body: Uint8Array | string, query?: Query, type?: string,
   *   method?: string) => Promise<T>}
   */
  post = (path, body, query, type = 'octet-stream', method = 'POST') => {
    const headers = { 'Content-Type': `application/${type}` };
    return this.get(path, query, { method, headers, body: /** @type {BodyInit} */ (body) }, 75_000);
  };

  /**
   * Reads at most `limit` items of a list.
   * @type {<T>(path: string, query?: Query, limit?: number, getPage?:
   *   (path: string, query: Query) => Promise<{items: T[], next?: unknown}>) => Promise<T[]>}
   */
  list = async (path, query, limit = 500, getPage = this.get) => {
    const items = [];
    for (let count = 0, cursor; count === 0 || (cursor && items.length < limit); count += 1) {
      limitPages(count);
      const size = Math.min(100, limit - items.length);
      const page = await getPage(path, { limit: size, ...query, cursor });
      items.push(...page.items);
      cursor = page.next;
    }
    return items;
  };

  /**
   * @param {URL} url
   * @param {Options} options
   * @param {number} timeoutMs
   * @param {Format} format
   */
  async #request(url, options, timeoutMs, format) {
    const health = options.isOptional ? { ...this.contact } : this.contact;
    let [response, body] = /** @type {[Response?, unknown?]} */ ([]);
    const stall = new AbortController();
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    const extend = () => {
      clearTimeout(timer);
      timer = setTimeout(() => stall.abort(), timeoutMs);
    };
    try {
      const isStreamed = typeof format === 'function';
      if (isStreamed) extend();
      const signal = isStreamed ? stall.signal : AbortSignal.timeout(timeoutMs);
      response = await fetch(url, { ...options, signal });
      const read = response.ok ? format : 'json';
      if (response.status !== 429)
        body = await (typeof read === 'string' ? response[read]() : read(response, extend));
    } catch {
      // A proxy refuses private routes with an HTML page, which says nothing about the node.
      if (response?.status !== 403 && response?.status !== 404) health.isLost = true;
      throw new Problem({});
    } finally {
      clearTimeout(timer);
    }
    const { ok, status } = response;
    if (status === 429) {
      Object.assign(this.contact, { at: Date.now(), isLost: false, rateLimitedAt: Date.now() });
      throw await rateLimitProblem(response);
    }
    // A proxy responds for a node that is gone.
    health.isLost = status === 502 || (status >= 500 && !Object(body).code);
    if (!health.isLost) health.at = Date.now();
    if (!ok) throw nodeProblem(Object(body), status);
    return /** @type {never} */ (body);
  }
}
