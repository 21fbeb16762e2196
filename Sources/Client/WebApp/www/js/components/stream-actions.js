// What a stream's manager or recipient can do with it. Each action opens the review.

import { parsePositiveAmount } from '../client/index.js';
import { chainNow } from '../model/clock.js';
import { findPending, pendingMilestone } from '../model/governance/roles.js';
import { canActAs, chain, me, membershipIn } from '../model/session.js';
import { asTyped, date, inUnits } from '../model/text/format.js';
import { labelOf } from '../model/text/labels.js';
import { budgetShortfall, milestonesOf, streamKind } from '../model/treasury/streams.js';
import { costNotice } from './costs.js';
import { Mistake, handOver, parseField, readScalar, reading, withFullSymbol } from './forms.js';
import {
  button,
  field,
  folded,
  form,
  link,
  paragraph,
  quoted,
  section,
  select,
  soft,
  userText,
  validatorChoice,
  who,
} from './parts.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/treasury/streams.js').Stream} Stream */
/** @typedef {import('../client/index.js').Unit} Unit */
/** @typedef {import('../model/accounts/staking.js').Validator} Validator */

/** @type {(stream: Stream, draft: Fields, action: Fields) => void} */
const review = (stream, draft, action) => {
  const { id, managed } = stream;
  const noun = managed ? streamKind(stream).toLowerCase() : 'stream';
  handOver('actions', {
    back: [`streams/${id}`, `Back to the ${noun}`],
    next: [`streams/${id}`, `See the ${noun}`],
    actions: [{ ...action, stream: id }],
    ...draft,
  });
};

/**
 * Folds away the controls of an action that a committee is already deciding.
 * @type {(action: Fields | undefined, purpose: string, controls: unknown) => unknown}
 */
const unlessPending = (action, purpose, controls) =>
  action
    ? [
        paragraph(`A motion to ${purpose} is open.`),
        paragraph(link(`motions/${action.motion}`, `See motion ${action.motion}`, 'button')),
        controls && folded('Open another motion', controls),
      ]
    : controls;

/** @type {(stream: Stream, unit: Unit, page: Fields) => unknown} */
function paymentForm(stream, unit, page) {
  const { id, asset, managed, claimed, recipient } = stream;
  const isGrant = streamKind(stream) === 'Grant';
  /** @param {FormData} typed */
  const submit = (typed) => {
    const to = isGrant ? recipient : readScalar({ type: 'account', required: true }, typed, 'to');
    typed.set('amount', withFullSymbol(String(typed.get('amount')), unit));
    const amount = parseField(typed, 'amount', parsePositiveAmount, unit);
    const delay = membershipIn(managed?.manager)?.delay;
    const shortfall = !isGrant && budgetShortfall(stream, BigInt(amount), unit, delay);
    if (shortfall) throw new Mistake('amount', shortfall);
    const memo = String(typed.get('memo')).trim();
    const command = `stream pay ${id} ${to} ${asTyped(amount, unit)}`;
    review(
      stream,
      {
        title: `Pay ${inUnits(amount, unit)}`,
        sender: managed?.manager,
        memo,
        command: memo ? `${command} --memo ${quoted(memo)}` : command,
        done: 'Payment complete',
      },
      { type: 'payFromStream', to, asset, amount, paidBefore: isGrant ? claimed : null },
    );
  };
  return form(
    reading(submit),
    'Review payment',
    [
      costNotice(page, { payer: managed?.manager }),
      !isGrant &&
        field({
          name: 'to',
          label: 'To',
          required: true,
          isAccount: true,
        }),
      field({
        name: 'amount',
        label: 'Amount',
        required: true,
        mode: 'decimal',
        unit: unit.symbol.toUpperCase(),
      }),
      field({
        name: 'memo',
        label: 'Public note',
        max: 200,
        isProse: true,
        hint: 'Optional. Anyone can read it.',
      }),
    ],
    '',
    !isGrant && link(`payroll?stream=${id}`, 'Pay a CSV list', 'button plain'),
  );
}

/** @type {(stream: Stream, unit: Unit, page: Fields) => unknown} */
function managerSection(stream, unit, page) {
  const { id, asset, managed, claimed, recipient } = stream;
  const milestones = milestonesOf(stream);
  const next = milestones.find(({ unpaid }) => unpaid > 0n);
  if (!next) return section('pay', 'Pay from this budget', paymentForm(stream, unit, page));
  // With `paidBefore`, a duplicate approval fails instead of paying the following milestone.
  const approve = () =>
    review(
      stream,
      {
        title: `Approve milestone ${milestones.indexOf(next) + 1} of grant ${id}`,
        subject: next.label,
        sender: managed?.manager,
        command: `stream approve ${id} ${quoted(next.label)}`,
        done: 'Milestone approved',
      },
      {
        type: 'payFromStream',
        to: recipient,
        asset,
        amount: String(next.unpaid),
        paidBefore: claimed,
      },
    );
  return section(
    'approve',
    'Next milestone',
    next.unpaid > BigInt(managed?.available)
      ? soft(`You can approve it from ${date(next.fromMs)}.`)
      : unlessPending(pendingMilestone(page.data.pending, stream), 'pay this milestone', [
          paragraph(button('Approve milestone', approve, '')),
          folded('Pay a different amount', paymentForm(stream, unit, page)),
        ]),
    paragraph([userText(next.label), `: ${inUnits(next.unpaid, unit)}`]),
  );
}

/** @type {(stream: Stream, validators: Validator[], page: Fields) => unknown} */
function stakeSection(stream, validators, page) {
  /** @param {FormData} typed */
  const submit = (typed) => {
    const [validator, amount] = [
      typed.get('validator'),
      parseField(typed, 'amount', parsePositiveAmount, chain),
    ];
    review(
      stream,
      {
        title: `Stake ${chain.exact(amount)}`,
        sender: stream.recipient,
        command: `stake delegate ${validator} ${chain.typed(amount)} --stream ${stream.id}`,
        done: 'Stake delegated',
      },
      { type: 'delegateFromStream', validator, amount },
    );
  };
  const fields = [
    costNotice(page, { payer: stream.recipient }),
    select('validator', 'Validator', validators.map(validatorChoice)),
    field({
      name: 'amount',
      label: 'Amount',
      required: true,
      mode: 'decimal',
      unit: chain.symbol,
      hint: `Up to ${chain.exact(stream.vesting.stakeable)}`,
    }),
  ];
  return section(
    'stake',
    'Stake from this stream',
    validators.length
      ? form(reading(submit), 'Review stake', fields)
      : soft('No validator has capacity right now.'),
    soft('Staked tokens earn rewards and vote. When you unbond them, they return to the stream.'),
  );
}

/** @type {(stream: Stream, sender: string) => unknown} */
function closeSection(stream, sender) {
  const title = `Close this ${streamKind(stream).toLowerCase()}`;
  const close = () =>
    review(
      stream,
      {
        title,
        sender,
        after: [['Irreversible', 'Only a new proposal can fund it again.']],
        command: `stream close ${stream.id}`,
        done: 'Stream closed',
      },
      { type: 'closeStream' },
    );
  return paragraph(button(title, close, 'plain slim'));
}

/** @param {{data: {stream: Stream, unit: Unit, validators: Validator[], pending: Fields[]}}} page */
export function streamActions(page) {
  const { stream, unit, validators, pending } = page.data;
  /** @type {(type: string, committee: string) => Fields | undefined} */
  const pendingOf = (type, committee) =>
    findPending(pending, { type, committee, stream: stream.id });
  const { id, managed, vesting, recipient, claimable, schedule } = stream;
  if (managed) {
    const closer = [managed.manager, recipient].find(canActAs);
    return [
      canActAs(managed.manager)
        ? managerSection(stream, unit, page)
        : me &&
          !/committee/i.test(labelOf(managed.manager)?.kind ?? '') &&
          soft([
            'If you sign for ',
            who(managed.manager),
            ', ',
            link(`keys/use?account=${managed.manager}`, 'add that account'),
            ' to make payments.',
          ]),
      closer &&
        unlessPending(pendingOf('closeStream', closer), 'close it', closeSection(stream, closer)),
    ];
  }
  // The last claim removes a vesting stream, even if it pays nothing.
  const canClaim = claimable !== '0' || (vesting && schedule.endMs <= chainNow());
  return (
    canActAs(recipient) && [
      unlessPending(
        pendingOf('claimStream', recipient),
        'claim it',
        canClaim && paragraph(link(`do/claim-stream?id=${id}`, 'Claim', 'button')),
      ),
      vesting && vesting.stakeable !== '0' && stakeSection(stream, validators, page),
    ]
  );
}
