// Points from a new list to the earlier ones that it overlaps.

import { Problem } from '../client/index.js';
import { nodeText } from '../model/light/seal.js';
import { html } from './dom.js';
import {
  bdi,
  caution,
  folded,
  link,
  paragraph,
  refusalTrouble,
  small,
  withoutCommands,
} from './parts.js';

/** @typedef {Record<string, any>} Fields */

const NAMES_SHOWN_MAX = 5;

/** @param {string[]} names */
export function nameList(names) {
  /** @param {string[]} part */
  const lines = (part) =>
    paragraph(
      part.map((name) => html`${bdi(name)}<br>`),
      'small',
    );
  const rest = names.slice(NAMES_SHOWN_MAX);
  return [
    lines(names.slice(0, NAMES_SHOWN_MAX)),
    rest.length > 0 && folded(`And ${rest.length} more`, lines(rest)),
  ];
}

/** @param {string[]} ids */
export const runLinks = (ids) =>
  paragraph(
    ids.map((id, at) =>
      link(`bulk/${id}`, ids.length > 1 ? `Open earlier list ${at + 1}` : 'Open the earlier list'),
    ),
    'row',
  );

/**
 * Submits the form again, with the invitations whose unproven refund the user accepts.
 * @param {string[]} keys
 */
const refundChoice = (keys) => html`<p class="row">
  <button class="button plain" name="trusted" value="">Skip these people</button>
  <button class="button plain" name="trusted" value="${keys.join()}">Invite them again</button>
  </p>`;

/**
 * Like `trouble`, with the rows and runs that an overlap names.
 * @param {Fields} problem
 */
export const listTrouble = ({ message, hint, facts, code, hash, rows, runs, keys }) =>
  refusalTrouble({ message, code, hash }) ||
  caution('bad', nodeText(message, facts), nodeText(withoutCommands(hint), facts), [
    rows && nameList(rows),
    runs && runLinks(runs),
    keys && refundChoice(keys),
    small(code),
  ]);

/**
 * Runs `task`, and puts an overlap into the page's `listProblem`.
 * @type {(page: Fields, task: () => Promise<void>) => Promise<void>}
 */
export const reportingOverlap = (page, task) =>
  task().catch((problem) => {
    if (!(problem instanceof Problem && 'runs' in problem)) throw problem;
    page.set({ listProblem: html`<div role="alert">${listTrouble(problem)}</div>` });
  });
