// Every field that is signed or voted on. The list is derived from the encoding, so it cannot omit
// a field that a summary leaves out.

import {
  Reader,
  content,
  documents,
  encoded,
  hasPart,
  optionList,
  struct,
} from '../client/index.js';
import { chain } from '../model/session.js';
import { html } from './dom.js';
import { caution, folded, mono, small } from './parts.js';

/**
 * A JSON literal in which invisible characters are escaped.
 * @param {unknown} value
 */
const literal = (value) =>
  JSON.stringify(value).replace(
    /[\p{C}\p{Zl}\p{Zp}]/gu,
    (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`,
  );

/**
 * @param {unknown} value
 * @param {string[]} path
 * @returns {[path: string, literal: string][]}
 */
export function flatten(value, path = []) {
  const entries = value && typeof value === 'object' ? Object.entries(value) : [];
  if (!entries.length) return [[path.join('.'), literal(value ?? null)]];
  return entries.flatMap(([name, part]) => flatten(part, [...path, name]));
}

/**
 * @param {{read: (reader: Reader) => unknown}} type the codec of `value`
 * @param {unknown} value
 */
export function allFields(type, value, summary = 'All fields') {
  const fields = flatten(type.read(new Reader(encoded(type, value), chain.prefix)));
  return folded(
    summary,
    small('Amounts are in base units. Times and durations are in milliseconds.'),
    fields.map(([path, text]) => html`<p class="raw">${path}: <bdi>${mono(text)}</bdi></p>`),
  );
}

/** @param {Record<string, any>} proposal */
export function proposalDetails(proposal) {
  if (!hasPart(proposal, 'text')) return '';
  try {
    const fields = {
      ...content,
      ...(proposal.documents && { documents }),
      ...(proposal.options && { options: optionList }),
    };
    return allFields(struct(fields), proposal);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return caution('care', 'The web app cannot decode this proposal.', 'Try a newer node.');
  }
}
