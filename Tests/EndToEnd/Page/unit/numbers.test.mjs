// Numeric input: the parsers, and the forms and links that use them.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';

import {
  inputText,
  NumberError,
  parseAmount,
  parseBasisPoints,
  parseDuration,
  parseInteger,
  parseRatio,
} from '../../../../Sources/Client/WebApp/www/js/client/text/numbers.js';

const alt = { asset: 0, symbol: 'alt', decimals: 6 };
const gold = { asset: 1, symbol: 'gold-1', decimals: 2 };
const responses = {
  '/v1/chain': { asset: alt, parameters: [{ name: 'fee', unit: 'baseUnits' }] },
  '/v1/treasury': { address: 'alth1treasury' },
  '/v1/validators': { items: [] },
};
Object.defineProperty(globalThis, 'navigator', { value: {} });
Object.defineProperty(globalThis, 'localStorage', {
  value: {
    getItem: (key) => (key === 'genesis' ? JSON.stringify({ asset: alt, lineage: [] }) : null),
  },
});
globalThis.location = new URL('http://node.test/');
(await import('../../../../Sources/Client/WebApp/www/js/model/node.js')).client.node.url =
  'http://node.test/';
globalThis.fetch = async ({ pathname }) => Response.json(responses[pathname]);

const { begin } = await import('../../../../Sources/Client/WebApp/www/js/model/session.js');
const { read } = await import('../../../../Sources/Client/WebApp/www/js/components/forms.js');
const deeds = await import('../../../../Sources/Client/WebApp/www/js/screens/deeds.js');
await begin();

beforeEach(() => {
  navigator.languages = ['en-US'];
});

test('unambiguous amounts parse identically in every locale', () => {
  const cases = {
    0: ['0', '0,0', '0.000'],
    500000: ['0,50', '0,500', '0.500', ',5', '.5', '0.500000000'],
    12500000: ['12,5', ' 12.5 ', '12,5alt', '12.5 ALT'],
    1000000000: ['1000', '1000.', '1 000', '1\u00a0000', '1\u202f000', '1000,000', '1,000.000'],
    1234500000: ['1,234.50', '1.234,50', '1 234,5', "1'234.50", '1’234.500'],
    1000000000000: ['1,000,000', '1.000.000'],
    [2n ** 64n - 1n]: ['18446744073709.551615'],
  };
  for (const language of ['en-US', 'de-DE']) {
    navigator.languages = [language];
    for (const [units, texts] of Object.entries(cases)) {
      for (const text of texts) assert.equal(parseAmount(text, alt), units, text);
    }
  }
});

test('malformed numbers are rejected by every parser', () => {
  const malformed = [
    ...['', '.', '-1', '+1', '1e3', '1e-3', '0x10', 'Infinity', '5k', '5 gold', '1_000'],
    ...['1,2,3', '1,,0', '1 5', '0 500', '1,000,5', '1.234.50', '1,23.4', '1 000,000.5', '1\t000'],
  ];
  for (const text of malformed) {
    for (const parse of [parseAmount, parseInteger, parseBasisPoints]) {
      assert.throws(() => parse(text, alt), NumberError, `${parse.name}: ${text}`);
    }
    assert.throws(() => parseRatio(`${text}%`), NumberError, text);
  }
});

test('the error for an ambiguous number shows each meaning', () => {
  assert.throws(() => parseAmount('1,000', alt), /Write 1000 if .*, or 1 if/);
  assert.throws(() => parseAmount('1,250 ALT', alt), /Write 1250 if .*, or 1\.25 if/);
  assert.throws(() => parseAmount('1,234', alt), /Write 1234 if .*, or 1\.2340 if/);
  assert.throws(() => parseInteger('1,234'), /Write 1234 if .* whole number/);
});

test('1.000 is one unless the locale or the precision suggests a thousand', () => {
  navigator.languages = ['en-US@posix', 'en'];
  assert.equal(parseAmount('1.000', alt), '1000000');
  assert.throws(() => parseAmount('1.000', gold), /ambiguous/);
  assert.throws(() => parseInteger('1.000'), /ambiguous/);
  navigator.languages = ['en-US', 'de'];
  assert.throws(() => parseAmount('1.000', alt), /Write 1000 if .*, or 1 if/);
});

test('values are never rounded or truncated', () => {
  assert.throws(() => parseAmount('0,0000001', alt), /at most 6 decimal places/);
  assert.throws(() => parseAmount('18446744073709.551616', alt), /too large/);
  assert.throws(() => parseInteger('1,5'), /whole number/);
  assert.throws(() => parseBasisPoints('100,01'), /maximum is 100\./);
  assert.throws(() => parseRatio('1/4294967296'), /too large/);
  assert.throws(() => parseDuration('999999999999d'), /too long/);
});

test('prefilled values round-trip in a decimal comma locale', () => {
  navigator.languages = ['de'];
  for (let decimals = 0; decimals <= 9; decimals += 1) {
    for (const value of ['0', '1', '1000', '1234', '1234000', '999999', '1000000000']) {
      assert.equal(parseAmount(inputText(value, decimals), { ...alt, decimals }), value);
    }
  }
});

test('percentages, ratios and durations follow the same rules', () => {
  assert.equal(parseBasisPoints('12,5 %'), 1250);
  assert.deepEqual(parseRatio('10%'), { numerator: 10, denominator: 100 });
  assert.deepEqual(parseRatio('12,5 %'), { numerator: 125, denominator: 1000 });
  assert.deepEqual(parseRatio('1 / 1 000'), { numerator: 1, denominator: 1000 });
  for (const text of ['12', '1/0', '1/2/3']) assert.equal(parseRatio(text), null);
  for (const text of ['1,5h', '1h 30m', '5 400 000 ms']) assert.equal(parseDuration(text), 5400000);
  for (const text of ['', '5', '1h2h', '1e3s']) assert.equal(parseDuration(text), null);
  assert.throws(() => parseDuration('1,000s'), /ambiguous/);
});

const field = (name, type = name, fields = []) => ({ name, type, fields, required: true });

function submit(fields, values) {
  const typed = new Map(Object.entries(values).map(([name, text]) => [`0.${name}`, text]));
  return read(fields, typed, '0', [alt, gold]);
}

test('forms report an invalid number at its input', () => {
  const cases = { amount: '1,000', integer: '1,000', duration: '1,000s', ratio: '1,000%' };
  for (const [type, text] of Object.entries(cases)) {
    const mistake = { name: `0.${type}`, message: /ambiguous/ };
    assert.throws(() => submit([field(type)], { [type]: text }), mistake);
  }
});

test('a parameter value accepts a decimal comma', () => {
  const { value } = submit([field('name', 'parameter')], { name: 'fee', value: '0,50' });
  assert.equal(value, '500000');
});

test('a stream schedule uses the decimals of the selected asset', () => {
  const tranches = field('tranches', 'list', [field('amount')]);
  const fields = [field('asset'), field('schedule', 'object', [field('amount'), tranches])];
  const values = { asset: '1', 'schedule.amount': '5', 'schedule.tranches.0.amount': '2' };
  const { schedule } = submit(fields, values);
  assert.deepEqual(schedule, { amount: '500', tranches: [{ amount: '200' }] });
});

test('the supply of a new token uses its own decimals', () => {
  const fields = [field('symbol'), field('decimals', 'integer'), field('supply', 'amount')];
  const { supply } = submit(fields, { symbol: 'tin', decimals: '1', supply: '1 000,5 TIN' });
  assert.equal(supply, '10005');
});

test('numbers in links are validated', async () => {
  const to = 'alth1gtuh27y9rgapqd6lv9kljnl74386hv3mncpnqpr7f9fewwf0r7vslzd05j';
  for (const deed of [deeds.send, deeds.delegate, deeds.leave, deeds.move]) {
    for (const amount of ['1,000', '0', '']) {
      await assert.rejects(deed({ to, amount }), { code: /amount/ });
    }
  }
  await assert.rejects(deeds.send({ to, amount: '1', asset: '0x10' }), { code: /asset/ });
});

test('duration fields take months and words, as the CLI does', () => {
  const days = (text, isLongTerm) =>
    submit([{ ...field('duration'), isLongTerm }], { duration: text }).duration / 864e5;
  const cases = {
    '1mo': 365 / 12,
    '12 months': 365,
    '1y 6mo': 547.5,
    '2 weeks': 14,
    '1 day 12 hours': 1.5,
    '720 minutes': 0.5,
  };
  for (const [text, expected] of Object.entries(cases)) assert.equal(days(text, true), expected);
  assert.equal(days('720m'), 0.5);
  assert.throws(() => days('12m', true), /Write 12 months or 12 minutes/);
  for (const text of ['month', '1mo 1y', '1 moon'])
    assert.throws(() => days(text), /Enter a duration/);
  assert.equal(parseDuration('5mo'), null);
});

test('dates follow the browser’s first valid locale', async () => {
  for (const [locale, expected] of Object.entries({
    'en-GB': /^8 January 2020, 03:00$/,
    'en-US': /^January 8, 2020, 3:00\sAM$/,
    de: /^8\. Januar 2020.* 03:00$/,
    he: /^\u200f8 .*03:00\u200e$/,
  })) {
    navigator.languages = ['en-US@posix', locale];
    const { date } = await import(
      `../../../../Sources/Client/WebApp/www/js/model/text/format.js?${locale}`
    );
    assert.match(date(new Date(2020, 0, 8, 3).getTime()), expected);
  }
});

test('a German reader sees amounts that parse back, and machine formats stay', async () => {
  const text = '../../../../Sources/Client/WebApp/www/js/model/text';
  const format = await import(`${text}/format.js`);
  const { amountCell } = await import(`${text}/export.js`);
  const { parameterWithText } = await import(`${text}/../../client/light/result.js`);
  assert.equal(format.localeNeutral('Call “1,125 EUR”'), 'Call “1,125 EUR”');
  const amounts = ['1250000000', '1125000', '125000', '1250125000', '1000000000000'];
  const shown = () => amounts.map((each) => format.inUnits(each, alt));
  const machine = () => [
    shown().map(format.localeNeutral),
    parameterWithText('gov.depositBase', 1_250_000_000, { asset: alt }),
    amounts.map((each) => [format.asTyped(each, alt), amountCell(each, 6, '.')]),
  ];
  const [english, before] = [shown(), machine()];
  navigator.languages = ['de-DE'];
  assert.deepEqual(shown(), english, 'the SDK ignores the locale');
  format.useReaderLocale();
  assert.deepEqual(shown().slice(0, 2), ['1\u202f250 ALT', '1.1250 ALT']);
  assert.deepEqual(
    shown().map((each) => parseAmount(each, alt)),
    amounts,
  );
  assert.deepEqual(english.map(format.localized), shown());
  assert.deepEqual(machine(), before);
  assert.equal(format.localeNeutral('Pay 1,125 EUR'), 'Pay 1,125 EUR');
});
