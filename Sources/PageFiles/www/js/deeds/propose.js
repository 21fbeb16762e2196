// The moment before a proposal is made: what the chain says to what was written in the form.

import { bdi, bold, chain, changes, draftOf, duration, effects, html, me, paragraphs, plan,
  ratioPercent, refund, written } from '../kit.js';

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
