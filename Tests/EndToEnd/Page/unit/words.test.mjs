// What a signer reads of the recorded actions of the Swift tests.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { mainText, markup, module } from '../support/app.mjs';

const [{ decoded }, { actions }, { intents }] =
  await Promise.all(['client/codec', 'client/wire', 'components/intents'].map(module));

const recorded = new Map();
for (const file of ['GoldenVectors', 'GoldenActionVectors']) {
  const text = readFileSync(new URL(`../../../ChainTests/${file}.swift`, import.meta.url), 'utf8');
  for (const [, name, lines] of text.matchAll(/"action\.(\w+)",\s*\[([^\]]*)\]/g)) {
    recorded.set(name, lines.replace(/[^0-9a-f]/g, ''));
  }
}

const said = (hex) => intents(decoded(actions, `01${hex}`, 'alth')).filter(Boolean)
  .map(([name, ...rest]) => `${name} ${markup(rest)}`).join(' ').replace(/<[^>]*>/g, '')
  .replace(/alth1\w{58}/g, 'ADDRESS').replace(/\s+/g, ' ').trim();

/** A decision stands in a proposal without title, text, conditions and deposit. */
const proposed = (hex) => (hex >= '20' ? `01000001${hex}00${'00'.repeat(8)}` : hex);

for (const [name, hex] of recorded) {
  test(`${name} has words`, () => {
    assert.doesNotMatch(said(proposed(hex)), /undefined|NaN|\[object|Unsupported/);
  });
}

test('the words have the numbers of the bytes, and addresses in full', () => {
  const words = (name) => said(proposed(recorded.get(name)));
  assert.equal(words('transfer'), 'Sends 1 ALT to ADDRESS');
  assert.equal(words('castBallot'), 'Votes 60% Yes, 40% No on proposal 7“fair”');
  assert.equal(words('redelegate'), 'Redelegates all from ADDRESS to ADDRESS');
  assert.match(words('callContract'), /“swap” of ADDRESS with the bytes 0102, and pays 9 units/);
  assert.match(words('streamTranches'), /The treasury sets 11 units of asset 3 aside/);
});

test('an error keeps its advice, without CLI commands', async () => {
  const { trouble } = await module('components/parts');
  for (const [hint, expected] of [
    ['`gov show` lists the candidates.', ''],
    ['Use a smaller amount. `stream show` shows the schedule.', 'Use a smaller amount.'],
    ['Unbond them with `stake undelegate`, and claim.', 'Unbond them, and claim.'],
    ['Open its link, or use `althing invite accept`.', 'Open its link.'],
    ['Check `committee motion`, or you may pay twice.', 'Check its page, or you may pay twice.'],
    ['Use no `,`, `=` or `none` as a label.', 'Use no `,`, `=` or `none` as a label.'],
  ]) assert.equal(mainText(trouble({ hint })), expected);
});

test('months stay months, and activity names actions in words', async () => {
  const [{ exactDuration }, { parsePeriod }, { happened }] =
    await Promise.all(['model/text/format', 'client/text/numbers', 'components/say'].map(module));
  for (const text of ['13 months', '1 month', '365 days', '395 days 9 hours']) {
    assert.equal(exactDuration(parsePeriod(text)), text);
  }
  assert.equal(mainText(happened({ code: 'ok', actions: ['executeMotion'] })), 'Execute motion');
});
