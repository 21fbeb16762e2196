// A community's accent and emblem, against the colours that style.css really has.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { mainText, markup, module } from '../support/app.mjs';

const { accentOf, chainBadge, emblem } = await module('components/parts');

const sheet = readFileSync(
  new URL('../../../../Sources/Client/WebApp/www/style.css', import.meta.url),
  'utf8',
);
const [light, dark] = [...sheet.matchAll(/:root \{([^}]*)\}/g)].map(([, block]) =>
  Object.fromEntries([...block.matchAll(/--([\w-]+): ([^;]+);/g)].map((each) => each.slice(1))),
);
const THEMES = { light, dark: { ...light, ...dark } };

const hex = (byte) => byte.toString(16).padStart(2, '0');
/** The first two bytes choose the accent, so these are all that any chain can get. */
const accents = new Map(
  Array.from({ length: 65_536 }, (_, index) => accentOf(hex(index >> 8) + hex(index & 255))).map(
    (accent) => [accent.hue, accent],
  ),
);

const times = (matrix, vector) =>
  matrix.map((row) => row.reduce((sum, each, index) => sum + each * vector[index], 0));

// The matrices are from CSS Color 4.
const LAB_TO_LMS = [
  [1, 0.3963377774, 0.2158037573],
  [1, -0.1055613458, -0.0638541728],
  [1, -0.0894841775, -1.291485548],
];
const LMS_TO_RGB = [
  [4.0767416621, -3.3077115913, 0.2309699292],
  [-1.2684380046, 2.6097574011, -0.3413193965],
  [-0.0041960863, -0.7034186147, 1.707614701],
];
const RGB_TO_LMS = [
  [0.4122214708, 0.5363325363, 0.0514459929],
  [0.2119034982, 0.6806995451, 0.1073969566],
  [0.0883024619, 0.2817188376, 0.6299787005],
];
const LMS_TO_AB = [
  [1.9779984951, -2.428592205, 0.4505937099],
  [0.0259040371, 0.7827717662, -0.808675766],
];

/** A token in linear sRGB, clipped to the gamut as browsers do. */
function colour(token, { hue, chroma }) {
  if (token.startsWith('#')) {
    const channels = token.match(/\w\w/g).map((pair) => parseInt(pair, 16) / 255);
    return channels.map((each) =>
      each > 0.04045 ? ((each + 0.055) / 1.055) ** 2.4 : each / 12.92,
    );
  }
  const [, lightness, sum] = token.match(/^oklch\((\S+) (.+) var\(--hue\)\)$/);
  const terms = sum
    .replace('var(--chroma)', chroma)
    .replace(/calc|[()]/g, '')
    .split('+');
  const radius = terms.reduce((all, term) => all + term.split('*').reduce((a, b) => a * b, 1), 0);
  const angle = (hue * Math.PI) / 180;
  const lms = times(LAB_TO_LMS, [lightness, radius * Math.cos(angle), radius * Math.sin(angle)]);
  const cubed = lms.map((each) => each ** 3);
  return times(LMS_TO_RGB, cubed).map((each) => Math.min(1, Math.max(0, each)));
}

function contrast(...colours) {
  const [one, other] = times(colours, [0.2126, 0.7152, 0.0722]).map((each) => each + 0.05);
  return Math.max(one / other, other / one);
}

function hueOf(rgb) {
  const [a, b] = times(LMS_TO_AB, times(RGB_TO_LMS, rgb).map(Math.cbrt));
  return (Math.atan2(b, a) * 180) / Math.PI;
}

const MEANINGS = ['yes', 'no', 'veto', 'good', 'care', 'bad'];
const SURFACES = ['page', 'ground', 'sunk', 'accent-ground'];

for (const [name, theme] of Object.entries(THEMES)) {
  test(`every accent meets WCAG AA in the ${name} theme`, () => {
    assert.ok(accents.size > 60);
    for (const accent of accents.values()) {
      const expect = (front, back, least) => {
        const ratio = contrast(...[front, back].map((each) => colour(theme[each] ?? each, accent)));
        assert.ok(ratio >= least, `${front} on ${back} at hue ${accent.hue}: ${ratio}`);
      };
      for (const surface of SURFACES) {
        for (const text of ['accent', 'ink', 'soft', 'abstain', ...MEANINGS])
          expect(text, surface, 4.5);
        expect('edge', surface, 3);
      }
      for (const end of ['banner', 'banner-end']) expect('#ffffff', end, 4.5);
    }
  });

  test(`no accent has the hue of a vote option or a state in the ${name} theme`, () => {
    for (const accent of accents.values()) {
      for (const meaning of MEANINGS) {
        const [own, other] = ['accent', meaning].map((each) => hueOf(colour(theme[each], accent)));
        const distance = 180 - Math.abs(Math.abs(own - other) - 180);
        assert.ok(distance >= 25, `hue ${accent.hue} is ${distance}° from ${meaning}`);
      }
    }
  });
}

test('chains rarely look alike, and a chain always looks the same', () => {
  const look = (seed) => {
    const hash = createHash('sha256').update(`${seed}`).digest('hex');
    return markup(emblem(hash)) + accentOf(hash).chroma;
  };
  assert.equal(look(1), look(1));
  assert.ok(new Set(Array.from({ length: 100 }, (_, seed) => look(seed))).size >= 90);
});

test('only a dev chain can call itself a test network or sample data', () => {
  const label = (kind, chainID) => mainText(chainBadge({ kind, chainID }));
  assert.equal(label('dev', 'demo-1a2b'), 'Sample data');
  assert.equal(label('dev', 'devnet-1a2b'), 'Test network');
  assert.equal(label('main', 'demo-1a2b'), '');
});
