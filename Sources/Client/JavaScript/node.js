// The node that this page came from: questions, answers, and its stream of events.

/** The page works behind any path; the API stands beside it. */
let base = new URL('../../v1/', import.meta.url);

/** @param {string} url the node to query when no node served this module, as in Node.js */
export function useNode(url) {
  base = new URL('v1/', url);
}

/** An answer that is no success (RFC 9457), or none at all: then the code is `node.unreachable`. */
export class Problem extends Error {
  constructor({ code, detail, title, hint, facts, details }, status = 0) {
    super(detail || title || 'The node is not responding. Check your connection.');
    Object.assign(this, { code: code ?? 'node.unreachable', hint, facts, details, status });
  }
}

export const pageProblem = (code, detail, hint) =>
  new Problem({ code: `page.${code}`, detail, hint });

export const sleep = (milliseconds) => new Promise((done) => { setTimeout(done, milliseconds); });

/** When the node last answered; the page tells how old it is from that. */
export const contact = { at: Date.now(), isLost: false, rateLimitedAt: -Infinity };

/** The total time that a request waits for the rate limit before it fails. */
const RATE_LIMIT_WAIT_MAX_MS = 60_000;
/** POST routes that change nothing. */
const READ_ONLY_POSTS = /^(txs\/(simulate|status)|contracts\/\w+\/query|motions\/dry-run)$/;

/**
 * Keeps clients that were refused together from retrying together.
 * @param {number} milliseconds
 */
const withJitter = (milliseconds) => milliseconds + Math.random() * Math.min(milliseconds, 5_000);

/** @param {Response} response with status 429; a proxy's has an HTML body */
async function rateLimitProblem(response) {
  Object.assign(contact, { at: Date.now(), isLost: false, rateLimitedAt: Date.now() });
  const header = response.headers.get('Retry-After');
  const waitMs = /^[\d.]+$/.test(header) ? header * 1_000 : Date.parse(header) - Date.now();
  const problem = new Problem({ code: 'request.rate_limited', detail: 'Rate limit exceeded.',
    ...await response.json().catch(() => null), hint: 'Wait a minute, then try again.' }, 429);
  return Object.assign(problem, { retryInMs: withJitter(Math.max(waitMs || 0, 1_000)) });
}

/**
 * Sends a request, and waits out the rate limit if the request is safe to repeat. With the option
 * `isOptional`, a failure does not count as a lost connection, which would disable signing.
 */
export async function get(path, query = {}, options, patience = 15_000, read = 'json') {
  const isRepeatable = options?.method !== 'POST' || READ_ONLY_POSTS.test(path);
  for (let waitedMs = 0; ;) {
    try {
      return await request(path, query, options, patience, read);
    } catch (problem) {
      if (problem.status !== 429 || !isRepeatable) throw problem;
      waitedMs += problem.retryInMs;
      if (waitedMs > RATE_LIMIT_WAIT_MAX_MS) throw problem;
      await sleep(problem.retryInMs);
    }
  }
}

/**
 * @type {(path: string, query: object, options: RequestInit | undefined, patience: number,
 *   read: string) => Promise<any>}
 */
async function request(path, query, options, patience, read) {
  const url = new URL(path, base);
  url.search = new URLSearchParams(Object.entries(query).filter(([, value]) => value != null));
  const health = options?.isOptional ? {} : contact;
  let response;
  let answer;
  try {
    response = await fetch(url, { ...options, signal: AbortSignal.timeout(patience) });
    if (response.status !== 429) answer = await response[response.ok ? read : 'json']();
  } catch {
    // A proxy refuses private routes with an HTML page, which says nothing about the node.
    if (![403, 404].includes(response?.status)) health.isLost = true;
    throw new Problem({});
  }
  if (response.status === 429) throw await rateLimitProblem(response);
  // A proxy answers for a node that is gone.
  health.isLost = response.status === 502 || (response.status >= 500 && !answer.code);
  if (!health.isLost) health.at = Date.now();
  if (!response.ok) throw new Problem(answer, response.status);
  return answer;
}

export const getBytes = async (path, query) =>
  new Uint8Array(await get(path, query, {}, 60_000, 'arrayBuffer'));

/** Waits for several answers, and keeps their names. */
export const gather = async (asked) => Object.fromEntries(await Promise.all(
  Object.entries(asked).map(async ([name, answer]) => [name, await answer])));

/** A node can name another page forever, also after empty ones. */
const PAGES_MAX = 1_000;

/** @param {number} count the pages read so far; call this before requesting another */
export function limitPages(count) {
  if (count < PAGES_MAX) return;
  throw pageProblem('too_long', `This node’s response has more than ${PAGES_MAX} pages.`,
    'Choose a shorter period, or use another node.');
}

/** All items of a list, at most `limit`. */
export async function list(path, query, limit = 500, question = get) {
  const items = [];
  let [cursor, pageCount] = [undefined, 0];
  do {
    limitPages(pageCount++);
    const size = Math.min(100, limit - items.length);
    const page = await question(path, { limit: size, ...query, cursor });
    items.push(...page.items);
    cursor = page.next;
  } while (cursor && items.length < limit);
  return items;
}

export const post = (path, body, query, type = 'octet-stream') => get(path, query, {
  method: 'POST', headers: { 'Content-Type': `application/${type}` }, body,
}, 75_000);

/** @type {(path: string, body: Uint8Array) => Promise<unknown>} */
export const put = (path, body) => get(path, {}, {
  method: 'PUT', headers: { 'Content-Type': 'application/octet-stream' }, body,
}, 75_000);

/**
 * Calls `tell(event, data)` for each event while `isWanted()`, and with `gap` after reconnecting.
 * @returns {() => void} call this when `isWanted()` changes
 */
export function follow(topics, tell, isWanted) {
  let source;
  const open = () => {
    source = new EventSource(new URL(`stream?topics=${topics.join()}`, base));
    for (const event of [...topics, 'gap']) {
      source.addEventListener(event, ({ data }) => tell(event, JSON.parse(data)));
    }
    source.onopen = () => tell('gap', {});
    source.onerror = () => {
      // A browser does not come back by itself to a node that refused it.
      if (source.readyState === EventSource.CLOSED) setTimeout(look, withJitter(5_000));
    };
  };
  const look = () => {
    source?.close();
    if (isWanted()) open();
  };
  look();
  return look;
}
