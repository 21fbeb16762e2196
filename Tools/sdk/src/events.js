// Follows /v1/stream. Node.js 20 has no EventSource, and a browser's hides errors and cannot
// apply backpressure.

import { AlthingError, checkOptions, ensure, fromNode, isTransient, unsigned } from './errors.js';

/** @import {Verifier} from './verifier.js' */

/** Three of the node's keep-alive intervals. */
const SILENCE_MAX_MS = 45_000;
const RETRY_MIN_MS = 250;
const RETRY_MAX_MS = 10_000;
const MESSAGE_LENGTH_MAX = 1 << 22;
const CURSOR = /^\d{1,19}(\.\d{1,10})?$/;

/**
 * Orders cursors. A bare height precedes everything in its block.
 * @param {string} cursor
 */
function orderOf(cursor) {
  const [height, position = -1] = cursor.split('.');
  return (BigInt(height) << 32n) + BigInt(position);
}

/** @type {(milliseconds: number, signal?: AbortSignal) => Promise<void>} */
const pause = (milliseconds, signal) =>
  new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', finish);
      resolve();
    };
    const timer = setTimeout(finish, signal?.aborted ? 0 : milliseconds);
    signal?.addEventListener('abort', finish);
  });

/** @param {unknown} [cause] */
const interrupted = (cause) =>
  new AlthingError('node.unreachable', 'The event stream was interrupted.', { cause });

/**
 * The messages of one connection, which always ends in an error.
 * @param {Verifier} verifier
 * @param {URL} url
 * @param {AbortSignal} [signal]
 * @returns {AsyncGenerator<Record<string, string>>}
 */
async function* messages(verifier, url, signal) {
  const connection = new AbortController();
  const close = () => connection.abort();
  /** @type {<T>(step: Promise<T>) => Promise<T>} */
  const timed = (step) => {
    const timer = setTimeout(close, SILENCE_MAX_MS);
    return step
      .finally(() => clearTimeout(timer))
      .catch((cause) => Promise.reject(interrupted(cause)));
  };
  signal?.addEventListener('abort', close);
  try {
    const response = await timed(fetch(url, { signal: connection.signal }));
    const { ok, status, body, headers } = response;
    if (status === 429 || status >= 500) throw interrupted(`HTTP ${status}`);
    // After connecting, because the URL could change chains between a check and the connection.
    await verifier.identify().catch((error) => {
      throw isTransient(error) ? interrupted(error) : error;
    });
    if (!ok || !body || !headers.get('content-type')?.startsWith('text/event-stream')) {
      const problem = JSON.parse(await timed(response.text()));
      throw fromNode({ ...problem, message: problem.detail, status });
    }
    const [reader, decoder] = [body.getReader(), new TextDecoder()];
    for (let rest = ''; ; ) {
      const { value, done } = await timed(reader.read());
      if (done) throw interrupted();
      const parts = (rest + decoder.decode(value, { stream: true })).split(/\r?\n\r?\n/);
      rest = parts.pop() ?? '';
      ensure(rest.length <= MESSAGE_LENGTH_MAX, 'An event is too large.', 'node.bad_response');
      for (const part of parts) {
        // `.` and the `m` flag would treat U+2028 in user text as a line break.
        const fields = [...part.matchAll(/(?:^|\n)(id|event|data): ?([^\r\n]*)/g)];
        yield Object.fromEntries(fields.map(([, name, text]) => [name, text]));
      }
    }
  } finally {
    signal?.removeEventListener('abort', close);
    close();
  }
}

/**
 * The height after the node's current one. If the node does not respond, the stream starts after
 * the last verified block: an early event is better than a lost one.
 * @param {Verifier} verifier
 */
async function nextHeight(verifier) {
  const verified = verifier.height;
  const { height } = await verifier.identify().catch(() => ({ height: 0 }));
  return `${1 + Math.max(verified, Number.isSafeInteger(height) ? height : 0)}`;
}

/**
 * Fixes the start at once, but connects only at the first read.
 * @param {import('./index.js').Context} context
 * @param {import('./types.js').EventOptions<any>} options
 */
export function followEvents({ verifier, base, subscriptions }, options) {
  const start = options?.since == null ? nextHeight(verifier) : undefined;
  if (start) subscriptions.add(start);
  start?.then(() => subscriptions.delete(start));
  return stream(verifier, base, options, start);
}

/**
 * @param {Verifier} verifier
 * @param {URL} base
 * @param {import('./types.js').EventOptions<any>} options
 * @param {Promise<string>} [start]
 * @returns {AsyncGenerator<any, void>}
 */
async function* stream(verifier, base, options, start) {
  checkOptions(options, ['type', 'account', 'contract', 'since', 'signal', 'onRetry']);
  const { since, signal, onRetry, ...filters } = options;
  const url = new URL('v1/stream?topics=event', base);
  for (const [name, value] of Object.entries(filters)) {
    ensure(String(value), `The ${name} filter is empty.`);
    if (value !== undefined) url.searchParams.set(name, String(value));
  }
  let cursor = `${typeof since === 'number' ? unsigned('since', since) : (since ?? (await start))}`;
  ensure(CURSOR.test(cursor), 'since must be a height or an event cursor.');

  for (let delay = RETRY_MIN_MS; !signal?.aborted; delay = Math.min(2 * delay, RETRY_MAX_MS)) {
    url.searchParams.set('since', cursor);
    try {
      for await (const { id, event, data } of messages(verifier, url, signal)) {
        if (signal?.aborted) return;
        if (event === 'gap') {
          const message = `The node has pruned the events after ${cursor}. Use an archive node.`;
          ensure(JSON.parse(data).isKept, message, 'events.pruned');
          // The node skips ahead for a slow reader, but replays everything on a new connection.
          break;
        }
        // A node that lags behind the cursor starts at its own head.
        if (!id || orderOf(id) <= orderOf(cursor)) continue;
        cursor = id;
        delay = RETRY_MIN_MS;
        if (event === 'event') yield JSON.parse(data);
      }
    } catch (cause) {
      if (signal?.aborted) return;
      const error = fromNode(cause);
      if (error.code !== 'node.unreachable') throw error;
      onRetry?.(error);
    }
    await pause(delay, signal);
  }
}
