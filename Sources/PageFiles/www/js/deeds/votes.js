// What a holder does about proposals: making one, voting, deposits, petitions, representatives.

import { contentBytes } from '../actions.js';
import { answers, ballot, bdi, becomesFree, bold, chain, changes, digest, draftOf, duration,
  effects, get, html, inFull, me, pageProblem, paragraphs, plan, ratioPercent, refund, series, time,
  titleOf, toHex, topics, who, whoText, written } from '../kit.js';

const aboutProposal = (proposal) => ({
  back: [`proposals/${proposal.id}`, 'Back to the proposal'],
  next: [`proposals/${proposal.id}`, 'See the proposal'],
  lead: html`on proposal ${proposal.id}, “${bdi(titleOf(proposal))}”.`,
});
const costRemark = 'Your stake stays where it is and goes on earning.';
const sentences = (proposal) => paragraphs(effects(proposal));

const followers = ({ lent }) => lent.length > 0 && html`The part of
  ${series(lent.map(({ representative }) => who(representative)))} follows your answer now, in this
  proposal only: ${series(lent.map((part) => chain.exact(part.power)))}.`;

export async function vote({ id, answer }) {
  const [proposal, weight] = await Promise.all([get(`gov/proposals/${id}`),
    get(`gov/proposals/${id}/votes/${me.address}`)]);
  if (!answers.includes(answer)) throw pageProblem('no_answer',
    'No answer was chosen.');
  // The ballot names what was read: if the node shows another text than the chain has, it ends.
  const hash = toHex(await digest('alt.proposal.v1', contentBytes(proposal)));
  if (hash !== proposal.contentHash) {
    throw pageProblem('other_content',
      'This node shows another text than the one that is voted on.',
      'Open the page of another node.');
  }
  return {
    ...aboutProposal(proposal), title: html`You vote <span class="${answer}">${answer}</span>`,
    terms: [
      ['If it passes', sentences(proposal)],
      ['Your vote weighs', bold(chain.exact(weight.power)),
        !weight.ballot && followers(weight)],
    ],
    costRemark,
    after: [
      ['You can change it', html`until <b>${time(proposal.endsAtMs)}</b>`,
        'The latest answer counts.'],
      ['You cannot hide it', `Everybody can see how ${whoText(me.address)} voted, for good.`],
    ],
    reason: 280,
    action: { type: 'castBallot', proposal: id, contentHash: hash, weights: ballot(answer) },
    command: `gov vote ${id} ${answer}`, done: 'Your vote counts',
  };
}

/** What needs no more than the proposal. */
const simple = (type, make) => async (query) => {
  const proposal = await get(`gov/proposals/${query.id}`);
  const { fields, ...deed } = make(proposal, query);
  return { ...aboutProposal(proposal), ...deed,
    action: { type, proposal: query.id, ...fields } };
};

export const deposit = simple('addDeposit', ({ id, deposit: { missing } }) => ({
  title: `You deposit ${chain.exact(missing)}`, fields: { amount: missing },
  terms: [['It opens the vote', 'as soon as there is a free place']],
  after: [['It comes back', `if enough people vote and do not refuse the proposal by far, or if it
    never comes to a vote`]],
  command: `gov deposit ${id} ${chain.typed(missing)}`, done: 'Your deposit is there',
}));

export const claimDeposit = simple('claimDeposit', ({ id }) => ({
  title: 'You take your deposit back', ...becomesFree, command: `gov claim ${id}`,
}));

export const cancel = simple('cancelProposal', ({ id }) => ({
  title: 'You withdraw your proposal', terms: [['Nobody can vote', 'on it any more']],
  after: [['You lose', `your own deposit to the treasury, unless the proposal only waits for a
    place`]],
  command: `gov cancel ${id}`, done: 'It is withdrawn',
}));

export const execute = simple('executeProposal', (proposal) => ({
  title: 'You try it again', terms: [['If it works now', sentences(proposal)]],
  command: `gov execute ${proposal.id}`, done: 'It was tried',
}));

export const petition = simple('signPetition', ({ id, petitions }, { kind }) => ({
  title: kind === 'cancel' ? 'You ask to stop it' : 'You ask to reopen the vote', fields: { kind },
  terms: [['It needs', chain.exact(petitions[kind].needed),
    `${chain.exact(petitions[kind].power)} have asked so far. Only your own stake counts.`]],
  after: [['You cannot take it back', 'Everybody can see that you asked, for good.']],
  command: `gov petition ${kind} ${id}`, done: 'You have asked',
}));

export async function represent({ topic, account = '', weight = '' }) {
  const { topics: present } = await get(`accounts/${me.address}/representatives`);
  const hasSome = present.some((part) => part.topic === topic && part.representatives.length);
  const chosen = account.split(',').filter(Boolean).map((each, index) =>
    ({ account: each, weight: Number(weight.split(',')[index]) }));
  const names = chosen.map((each) => `${each.account}=${each.weight / 100}%`).join(' ');
  return {
    title: chosen.length ? 'You choose who votes for you' : 'Nobody votes for you any more',
    lead: html`on: ${topics[topic]}.`,
    terms: chosen.map((each) => [`${each.weight / 100}%`, inFull(each.account)]),
    costRemark,
    after: [['You can change it',
      'any day. It counts in votes that open later, and your own vote always wins.']],
    action: { type: 'setRepresentatives', topic, representatives: chosen },
    command: [...(hasSome ? [`gov represent remove all --topic ${topic}`] : []),
      ...(names ? [`gov represent add ${names} --topic ${topic}`] : [])],
    done: 'It is settled',
  };
}

const submission = (draft, deposit) => ({ ...draft, type: 'submitProposal', deposit });

/** What the chain asks for to open the vote at once: only the chain knows it, so it is asked. */
async function tried(draft) {
  const trial = (deposit) => plan(me, [submission(draft, deposit)]);
  const { simulation } = await trial('1').catch((problem) => {
    if (problem.code !== 'gov.deposit_too_low') throw problem;
    return trial(problem.facts.minimum.value);
  });
  return simulation.proposals[0];
}

export async function propose() {
  const draft = draftOf('propose');
  const proposal = await tried(draft);
  const { rules, deposit, track, dryRun } = proposal;
  const { title, body, actions, conditions } = draft;
  return {
    back: [`propose/${draft.kind}`, 'Back to the form'], next: ['proposals', 'See all proposals'],
    title: 'You propose', lead: html`“${bdi(title)}”.`,
    terms: [
      ['If it passes', [paragraphs(effects(proposal)), changes(dryRun)]],
      body && ['You say', written(body)],
      ['The vote', html`lasts <b>${duration(rules.period)}</b>, then holders can object for
        ${duration(rules.delay)}.`,
        `${ratioPercent(rules.quorum)} of all stake must take part, and more
          than ${ratioPercent(rules.approve)} of the answers must be yes. These are the rules of
          “${track}”${/^by|own/.test(draft.rule) ? `: ${draft.rule}` : ''}.`],
      ['You deposit', bold(chain.exact(deposit.required)),
        refund],
    ],
    after: [['You cannot change it',
      'Everybody votes on exactly this text. You can withdraw it, and lose the deposit.']],
    action: submission(draft, deposit.required),
    // Files can say all that a form can.
    command: 'gov propose custom --file proposal.json',
    file: JSON.stringify({ title, body, actions, conditions }), done: 'Your proposal is there',
  };
}
