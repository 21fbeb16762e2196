// The members of room.py: `room.mjs stake|replay NODE`, with a JSON argument on standard input.
// Members send the recorded requests, but retry and refresh with the app's own modules, because
// both depend on what the rest of the room does.

import assert from 'node:assert/strict';
import { Agent, request } from 'node:http';
import { Readable } from 'node:stream';
import { buffer, json } from 'node:stream/consumers';
import {
  addressOfKey,
  addressText,
} from '../../../../Sources/Client/WebApp/www/js/client/address.js';
import {
  Reader,
  concat,
  fromHex,
  toHex,
} from '../../../../Sources/Client/WebApp/www/js/client/bytes.js';
import { keyFrom } from '../../../../Sources/Client/WebApp/www/js/client/accounts/signers.js';
import { Client } from '../../../../Sources/Client/WebApp/www/js/client/client.js';
import { Connection, sleep } from '../../../../Sources/Client/WebApp/www/js/client/connection.js';
import {
  CACHE_MS,
  REFRESH_INTERVAL_MS,
  RefreshSchedule,
  ballotCacheMs,
} from '../../../../Sources/Client/WebApp/www/js/model/refresh.js';
import { signerOf } from '../../../../Sources/Client/WebApp/www/js/model/transactions/transaction.js';
import * as wire from '../../../../Sources/Client/WebApp/www/js/client/wire.js';

/** @typedef {{path: string, body: string}} Request */
/** @typedef {Record<string, Request[][]>} Screen */
/** @typedef {{address: string, screens: Screen[]}} Recording */
/** @typedef {{address: string, key: object}} Account */

const MEMBERS = 100;
const DEADLINE_SECONDS = 60;
/** The defaults of api.burst and api.rate. */
const UNITS_MAX = 15_000 + 500 * DEADLINE_SECONDS;
/** A documentation address (RFC 5737). It only appears in a header. */
const ROOM_ADDRESS = '192.0.2.1';
const TRANSFERS_PER_TRANSACTION = 10;
const BALLOTS = 'gov/proposals/1/votes';

const [command, node] = process.argv.slice(2);
// The app's own client keeps verified blocks in `localStorage`, which Node.js lacks.
const app = new Client({ url: `${node}/` });
const { get, list } = app.node;
const chain = app.useChain({ ...(await get('chain')), prefix: 'alth' });
const exemptFetch = fetch;
const agent = new Agent({ keepAlive: true, maxFreeSockets: 6 * MEMBERS });
const counts = { files: 0, requests: 0, refused: 0 };

/**
 * `fetch` from the room's address. It has no timeouts, which a slow machine would exceed.
 * @type {(url: URL, options?: RequestInit) => Promise<Response>}
 */
async function roomFetch(url, options = {}) {
  const isFile = !url.pathname.startsWith('/v1/');
  const headers = {
    ...options.headers,
    'X-Forwarded-For': ROOM_ADDRESS,
    'Accept-Encoding': isFile ? 'gzip' : 'identity',
  };
  const outgoing = request(url, { agent, headers, method: options.method });
  try {
    const incoming = await new Promise((resolve, reject) => {
      outgoing.on('response', resolve).on('error', reject).end(options.body);
    });
    const { statusCode: status } = incoming;
    if (status === 429) counts.refused += 1;
    else counts[isFile ? 'files' : 'requests'] += 1;
    const body = url.pathname === '/v1/stream' ? Readable.toWeb(incoming) : await buffer(incoming);
    return new Response(body, { status, headers: incoming.headers });
  } catch (error) {
    // Like a browser, repeats a request that raced with the close of an idle connection.
    if (outgoing.reusedSocket) return roomFetch(url, options);
    console.error(url.href, error);
    throw error;
  }
}

/** @type {(seed: Uint8Array) => Promise<Account>} */
async function accountOf(seed) {
  const { publicKey, privateKey } = await keyFrom(seed);
  return {
    address: addressText(await addressOfKey(publicKey), chain.prefix),
    key: signerOf({ kind: 'ed25519', publicKey: toHex(publicKey), privateKey }),
  };
}

/** @type {(account: Account, actions: object[]) => Promise<void>} */
async function submit({ address, key }, actions) {
  const { result } = await app.transactions.submit({ sender: address, actions }, { keys: [key] });
  assert.equal(result.code, 'ok');
}

/** @type {(accounts: Account[], funderSeed: string) => Promise<void>} */
async function stake(accounts, funderSeed) {
  const funder = await accountOf(fromHex(funderSeed));
  const [{ operator }] = await list('validators');
  const delegation = { type: 'delegate', validator: operator, amount: 2_000_000 };
  for (let start = 0; start < accounts.length; start += TRANSFERS_PER_TRANSACTION) {
    const group = accounts.slice(start, start + TRANSFERS_PER_TRANSACTION);
    await submit(
      funder,
      group.map(({ address }) => ({ type: 'transfer', to: address, asset: 0, amount: 3_000_000 })),
    );
    await Promise.all(group.map((account) => submit(account, [delegation])));
  }
}

class Member {
  schedule = new RefreshSchedule();
  /** @type {Screen | null} null while a screen loads */
  screen = null;
  loadedAt = 0;
  ballotsExpireAt = 0;
  hasBlockEvent = false;
  isPresent = true;
  voted = new Promise((resolve) => {
    this.onVote = resolve;
  });

  /**
   * @param {Account} account
   * @param {Recording} recording
   * @param {Connection} client this member's own
   */
  constructor(account, recording, client) {
    Object.assign(this, account, { recording, client });
  }

  /** @param {number} readingMs the time spent on each screen */
  async visit(readingMs) {
    for (const screen of this.recording.screens) {
      if (this.screen) await sleep(readingMs);
      Object.assign(this, { screen: null, loadedAt: Date.now(), ballotsExpireAt: 0 });
      this.schedule.reset();
      await this.play(screen.load);
      this.screen = screen;
      this.refreshing ??= this.keepFresh();
    }
  }

  /** @param {Request[][]} waves */
  async play(waves = []) {
    for (const wave of waves) await Promise.all(wave.map((request) => this.request(request)));
  }

  /** @param {Request} request */
  async request({ path, body }) {
    const url = new URL(node + path.replaceAll(this.recording.address, this.address));
    const route = url.pathname.slice('/v1/'.length);
    const query = Object.fromEntries(url.searchParams);
    if (!path.startsWith('/v1/')) {
      // Browsers never retry a file.
      const response = await fetch(url);
      assert.equal(response.status, 200, path);
    } else if (route === 'stream') {
      // Continues in the background. A rejection ends the process.
      this.follow(url);
    } else if (body) {
      await this.post(route, body);
    } else if (route !== BALLOTS) {
      await this.client.getBytes(route, query);
    } else if (Date.now() >= this.ballotsExpireAt) {
      const { items } = await this.client.get(route, query);
      this.ballotsExpireAt = Date.now() + ballotCacheMs(items.length);
    }
  }

  /** @type {(route: string, body: string) => Promise<void>} */
  async post(route, body) {
    const recorded = wire.transaction.read(new Reader(fromHex(body), chain.prefix));
    // The member's delegation had sequence 0.
    const transaction = { ...recorded, sender: this.address, sequence: 1 };
    const bytes = wire.bytesOf(transaction);
    const result =
      route === 'txs'
        ? await app.transactions.broadcast(
            (await app.transactions.sign(transaction, [this.key])).bytes,
          )
        : await this.client.post(route, concat(bytes, [0]));
    assert.equal(result.code, 'ok', result.error);
    if (route === 'txs') this.onVote();
  }

  /** @param {URL} url */
  async follow(url) {
    let response = await fetch(url);
    while (response.status === 429) {
      assert.equal((await response.json()).code, 'request.rate_limited');
      await sleep(5_000);
      response = await fetch(url);
    }
    assert.equal(response.status, 200);
    if (this.screen) this.schedule.record('gap', {});
    let partial = '';
    for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
      const messages = (partial + text).split('\n\n');
      partial = messages.pop();
      for (const message of messages) {
        const event = message.match(/^event: (block|gap)$/m)?.[1];
        if (event) this.schedule.record(event, JSON.parse(message.match(/^data: (.*)/m)[1]));
        this.hasBlockEvent ||= event === 'block';
      }
    }
    assert.fail('The node closed an event stream.');
  }

  /** Mirrors `keepFresh` in app.js. */
  async keepFresh() {
    for (let turn = 1; this.isPresent; turn += 1) {
      await sleep(REFRESH_INTERVAL_MS);
      if (turn % 5 === 0) await this.client.get('status');
      if (!this.screen) continue;
      const topics = this.schedule.takeDue(this.client.contact.rateLimitedAt);
      if (!topics.size) continue;
      const isExpired = Date.now() - this.loadedAt >= CACHE_MS;
      if (isExpired) this.loadedAt = Date.now();
      const cause = topics.has('gov') ? 'gov' : 'block';
      await this.play(this.screen[isExpired ? 'expired' : cause]);
    }
  }
}

/** @returns {Promise<number>} */
async function chargedUnits() {
  const metrics = await (await exemptFetch(`${node}/metrics`)).text();
  return Number(metrics.match(/^althing_api_work_units_total (\S+)/m)?.[1]);
}

/** @type {(accounts: Account[], recording: Recording) => Promise<void>} */
async function replay(accounts, recording) {
  const members = accounts.map((each) => new Member(each, recording, new Connection(`${node}/`)));
  globalThis.fetch = roomFetch;
  const [unitsBefore, start] = [await chargedUnits(), Date.now()];
  // Everyone arrives at once, and reads each screen for one to five seconds.
  const visits = members.map((member, index) => member.visit(1_000 + 40 * index));
  await Promise.all(members.map(({ voted }) => voted));
  const seconds = (Date.now() - start) / 1_000;
  const units = (await chargedUnits()) - unitsBefore;
  const wasLimited = counts.refused > 0;
  await Promise.all(visits);
  const unitsPerVisit = ((await chargedUnits()) - unitsBefore) / MEMBERS;
  for (const member of members) member.isPresent = false;
  globalThis.fetch = exemptFetch;
  console.log(
    `${MEMBERS} members voted in ${seconds} s, for ${units} work units.`,
    `Per visit: ${unitsPerVisit} work units,`,
    `${counts.files / MEMBERS} files, ${counts.requests / MEMBERS} API requests,`,
    `${counts.refused / MEMBERS} retries.`,
  );

  const ballots = await list(BALLOTS);
  for (const { address, hasBlockEvent } of members) {
    assert.ok(
      ballots.some(({ voter, power }) => voter === address && power > 0),
      address,
    );
    assert.ok(hasBlockEvent, `${address} received no block event.`);
  }
  const yes = ballots
    .filter(({ weights }) => weights.yes)
    .reduce((sum, { power }) => sum + BigInt(power), 0n);
  assert.equal(BigInt((await get('gov/proposals/1')).tally.yes), yes);
  assert.ok(units > 0, 'The node reports no work units.');
  // A slow machine may miss the deadline, but the rate limit must not be the reason.
  assert.ok(
    seconds <= DEADLINE_SECONDS || units <= UNITS_MAX || !wasLimited,
    `The room needs ${units} work units, but a minute allows ${UNITS_MAX}.`,
  );
  if (seconds > DEADLINE_SECONDS) console.log('SKIPPED: the deadline; this machine is too slow');
}

const accounts = await Promise.all(
  Array.from({ length: MEMBERS }, (_, index) => accountOf(new Uint8Array(32).fill(index + 1))),
);
await { stake, replay }[command](accounts, await json(process.stdin));
// The event streams are still open.
process.exit();
