// A form to choose who votes with one's stake on a topic.

import { about, inputText, parseBasisPoints, representativeTable } from '../client/index.js';
import { proven, verified } from '../model/light/seal.js';
import { pageProblem } from '../model/node.js';
import { lentFor, me } from '../model/session.js';
import { costNotice, recordCost } from '../components/costs.js';
import { html } from '../components/dom.js';
import { parseField, readScalar, reading } from '../components/forms.js';
import { asking, field, goTo, small, whoAt } from '../components/parts.js';
import { topics } from '../components/say.js';

export function load() {
  if (me?.elected) {
    throw pageProblem('elected', 'An elected committee cannot name representatives.',
      'Cast its ballots by motion, or switch to your own account.');
  }
  return me && verified(
    proven(`accounts/${me.address}/representatives`, {}, about(me.address, representativeTable)));
}

/** An account may name so many. */
const places = [0, 1, 2, 3];

export function view(page) {
  const { data, query } = page;
  const topic = query.get('topic') in topics ? query.get('topic') : 'treasury';
  const named = data ? lentFor(data, topic) : [];
  const review = reading((typed) => {
    const chosen = places.map((place) => {
      const who = readScalar({ type: 'account' }, typed, `who${place}`);
      const part = typed.get(`part${place}`).trim();
      return [who, who && part ? parseField(typed, `part${place}`, parseBasisPoints) : 0];
    }).filter(([, part]) => part > 0);
    goTo('do/represent', {
      topic, account: chosen.map(([who]) => who).join(),
      weight: chosen.map(([, part]) => part).join(),
    });
  });
  return asking('Choose representatives', `Topic: ${topics[topic]}.`, review, html`
    ${costNotice(page, recordCost(2n, 'as a deposit for each representative'))}
    <p>Representatives vote with your stake, and cannot delegate it further. Your own vote
      overrides theirs. Any undelegated share counts only when you vote.</p>
    ${places.map((place) => {
    const { account, weight } = named[place] ?? {};
    return html`<div class="thirds halves">${field({ name: `who${place}`,
      label: `Representative ${place + 1}`, value: account, isAccount: true,
      hint: account && ['Currently ', whoAt(account, null)] })}
      ${field({ name: `part${place}`, label: 'Share of your voting power', unit: '%',
      mode: 'decimal', value: weight ? inputText(weight, 2) : place ? '' : 100 })}</div>`;
  })}${small('Clear a field to remove that representative.')}`);
}
