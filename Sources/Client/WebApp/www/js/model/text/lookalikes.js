// Finds names that are easily mistaken for each other. The chain only requires distinct bytes.

import { MODULE_IDS, STREAM_KINDS } from './labels.js';

/** Common Cyrillic, Greek and small-capital homoglyphs; not all of Unicode's confusables. */
const HOMOGLYPHS = {
  a: 'аАΑαɑ',
  b: 'ВΒЬ',
  c: 'ᴄсС',
  d: 'ԁ',
  e: 'еЕΕ',
  g: 'ɡ',
  h: 'һНΗ',
  i: 'іІΙιıӏӀ',
  j: 'јЈϳ',
  k: 'кКΚκ',
  m: 'МΜ',
  n: 'Ν',
  o: 'ᴏоОΟο',
  p: 'рРΡρ',
  q: 'ԛԚ',
  s: 'ꜱѕЅ',
  t: 'ТΤ',
  u: 'ᴜυ',
  v: 'ᴠνѵѴ',
  w: 'ᴡԝԜ',
  x: 'хХΧχ',
  y: 'уУүҮΥγ',
  z: 'ᴢΖ',
};
const LATIN = new Map(
  Object.entries(HOMOGLYPHS).flatMap(([latin, all]) => [...all].map((each) => [each, latin])),
);

/** @param {string} name */
const skeleton = (name) =>
  name
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]|[\p{Default_Ignorable_Code_Point}\p{Cc}\p{Cf}\p{Z}\u2800]/gu, '')
    .replace(/./gu, (character) => LATIN.get(character) ?? character)
    .toLowerCase()
    .replace(/(\w)\p{M}+/gu, '$1')
    .replace(/\p{Dash}/gu, '-')
    .replace(/[i1|]/g, 'l')
    .replaceAll('0', 'o')
    .replaceAll('rn', 'm');

/**
 * @param {Map<string, string>} names by address
 * @returns {Set<string>} the addresses whose name resembles another
 */
export function findLookalikes(names) {
  const owners = new Map();
  const found = new Set();
  for (const [address, name] of names) {
    const key = skeleton(name);
    if (owners.has(key)) found.add(owners.get(key)).add(address);
    else owners.set(key, address);
  }
  return found;
}

/**
 * Equal for names that a reader would take for the same account, such as `Bob` and `B0b ✓`.
 * Empty for an invisible name.
 * @param {string} name
 */
export function nameKey(name) {
  const key = skeleton(name);
  return key.replace(/[\p{P}\p{S}\p{Lm}]/gu, '') || key;
}

const NUMBERED_KINDS = [...STREAM_KINDS, 'invitation', 'committee'].map(nameKey);
const RESERVED = [...MODULE_IDS.keys(), ...STREAM_KINDS.map((kind) => `This proposal’s ${kind}`)]
  .flatMap((name) => [name, `The ${name}`])
  .map(nameKey);

/** @param {string} name matches `Grant 4` and `Grant: Roof`, but not `Grant Lee` */
export function resemblesInternal(name) {
  const [, kind = ''] =
    /^(.+?)(?:[:꞉∶ː։]|\p{Dash} |\d+(?!\p{L}))/u.exec(name.normalize('NFKC')) ?? [];
  return RESERVED.includes(nameKey(name)) || NUMBERED_KINDS.includes(nameKey(kind));
}

/**
 * Matches full and shortened addresses.
 * @type {(name: string, prefix: string) => boolean}
 */
export const resemblesAddress = (name, prefix) =>
  name.split(' ').some((word) => {
    const [, ...rest] = skeleton(word).split(skeleton(`${prefix}1`));
    return /^(\w{12}|\w{3,}(\.\.|⋯))/.test(rest.join(''));
  });
