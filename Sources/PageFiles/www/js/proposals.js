// Proposals in a list: what they do, where they stand, and what is one's own part in them.

import { answerText, bdi, chain, effects, html, icon, left, link, me, place, quiet, soft, svg,
  verdict, whoText } from './kit.js';

/** What each phase is called, how it looks, and how its beginning stands in a time line. */
export const phases = {
  deposit: { name: 'Before the vote', icon: 'ring', past: 'Proposed',
    remark: 'It needs a deposit before anybody can vote.' },
  voting: { name: 'Vote open', past: 'Vote opened',
    remark: 'Stake from before that counts. What anybody buys later does not.' },
  queued: { name: 'Passed, waiting', icon: 'clock', past: 'It passed' },
  executed: { name: 'Done', icon: 'check', tone: 'good', past: 'It happened' },
  failed: { name: 'Could not be done', icon: 'alert', tone: 'bad', past: 'Given up' },
  rejected: { name: 'Refused', icon: 'cross' },
  vetoed: { name: 'Stopped by veto', icon: 'cross' },
  cancelled: { name: 'Dropped', icon: 'cross' },
  expired: { name: 'Ended without effect', icon: 'clock' },
};

export const titleOf = ({ title, id }) => title?.trim() || `Proposal ${id}`;

export const titled = (proposal) => quiet(`proposals/${proposal.id}`, bdi(titleOf(proposal)));

const glyph = (lines) => html`<svg class="glyph" aria-hidden="true">${lines.map(
  ({ parts, needed, isMet }, index) => {
    const sum = parts.reduce((total, [, value]) => total + value, 0);
    return svg`<rect class="bed" y="${1 + 9 * index}" height="6"/>
      <rect class="${isMet ? '' : 'short'}" y="${1 + 9 * index}" height="6"
        width="${place(Math.min(1, sum), needed)}%"/>`;
  })}<rect class="gap"/><rect class="mark"/></svg>`;

/** What the reader's own stake does in a vote. */
function mine({ mine: weight }) {
  if (!weight || !me) return '';
  if (weight.ballot) return `You voted ${answerText(weight.ballot.weights)}`;
  if (weight.power === '0') return 'You have no stake in it';
  const cast = weight.lent.filter(({ votes }) => votes);
  return cast.length ? `${cast.map(({ representative, votes }) =>
    `${whoText(representative)} voted ${answerText(votes)}`).join(', ')} for you`
    : 'You have not voted';
}

function remark({ status, etaMs, failure, deposit }) {
  if (status === 'queued') return failure ? 'Is tried again'
    : `Happens in ${left(etaMs).replace(' left', '')}`;
  if (status !== 'deposit') return '';
  return deposit.missing === '0' ? 'Waits for a free place'
    : `${chain.lacks(deposit.missing)} of the deposit missing`;
}

function standing(proposal) {
  const { status, endsAtMs } = proposal;
  if (status !== 'voting') {
    const { name, icon: symbol, tone } = phases[status];
    return html`<span></span><div class="verdict small ${tone}">${icon(symbol)} ${name}</div>
      <div class="mine small soft">${remark(proposal)}</div>`;
  }
  const { lines, passes, brief, failing } = verdict(proposal);
  return html`${glyph(lines)}<div class="verdict small"><b>${brief}</b>
      ${soft(passes ? 'All four reached' : failing.state)}</div>
    <div class="mine small"><b>${left(endsAtMs)}</b>${soft(mine(proposal))}</div>`;
}

export const proposalList = (proposals) => html`<ul class="list">${proposals.map((proposal) =>
  html`<li><div><h3>${link(`proposals/${proposal.id}`, bdi(titleOf(proposal)))}</h3>
    ${soft(effects(proposal)[0])}</div>${standing(proposal)}</li>`)}</ul>`;
