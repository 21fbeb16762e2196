// A wallet: an account with a key, and the steps from actions to a receipt.

import { checkedActions } from './actions.js';
import { checkedTimeout, identified, receiptOf, rethrowFromBroadcast } from './broadcast.js';
import {
  addressOfKey,
  addressText,
  contentHash,
  fromHex,
  hasWaited,
  isObjectionable,
  mainSuspension,
  needsSuspension,
  sleep,
  suspensionDraft,
  suspensionsToSupport,
  wire,
} from './client/index.js';
import { checkOptions, ensure, fromNode, rethrow, unsigned } from './errors.js';
import {
  approvalBallot,
  electionBallot,
  proposalAction,
  rankedBallot,
  reviewedProposal,
  weightedBallot,
} from './governance.js';
import { derivedProposal, readMotion, readWeight } from './reads.js';
import { openKey } from './signers.js';
import {
  build,
  ensureFee,
  intentOf,
  planOptions,
  rethrowFromPlan,
  sign,
  sponsor,
  sponsorOf,
} from './transactions.js';

/** @import * as SDK from './types.js' */
/** @import {Context} from './index.js' */
/** @import {Account} from './transactions.js' */

const BUILD_OPTIONS = ['memo', 'feePayer', 'sequence', 'validUntil'];
const SUBMIT_OPTIONS = [...BUILD_OPTIONS, 'maxFee', 'timeoutMs', 'onSigned'];
const NO_POWER = 'gov.no_power';
const MOTION_LIFETIME_MS = 14 * 86_400_000;
/** Under protocol version 6, a suspension opens in the block after its submission. */
const OPENING_POLL = { intervalMs: 200, countMax: 150 };

/**
 * @type {(context: Context, account: Account, actions: unknown, options?: SDK.SubmitOptions) =>
 *   Promise<{receipt: any, proven: import('./client/index.js').Receipt}>}
 */
async function signAndSend({ verifier, queues, subscriptions }, account, actions, options = {}) {
  checkOptions(options, SUBMIT_OPTIONS);
  const { onSigned, maxFee } = options;
  ensure(!onSigned || typeof onSigned === 'function', 'onSigned must be a function.');
  const timeoutMs = checkedTimeout(options.timeoutMs);
  // A copy, because the caller may reuse the objects while this transaction waits for its turn.
  const intent = intentOf(account, actions, options);
  const sponsor = sponsorOf(verifier, options.feePayer);
  async function run() {
    /** @type {(error: unknown) => Promise<never>} */
    let fail = rethrowFromPlan;
    const { bytes, result } = await verifier.client.transactions
      .submit(intent, {
        ...(await planOptions(account)),
        sponsor,
        timeoutMs,
        // Whoever has stored the bytes may have sent them.
        isFirst: !onSigned,
        confirm: (plan) => ensureFee(plan.transaction, maxFee),
        async journal(signed) {
          const sent = await identified(signed.bytes);
          // The program's own errors pass unchanged.
          fail = (error) => Promise.reject(error);
          await onSigned?.(sent.signed);
          fail = (error) => rethrowFromBroadcast(verifier, error, sent);
          // A stream that was opened earlier must not start after this transaction's block.
          await Promise.all(subscriptions);
        },
      })
      .catch((error) => fail(error));
    const receipt = await receiptOf(verifier, Object(result), await identified(bytes));
    return { receipt, proven: Object(result).receipt };
  }
  // Concurrent transactions of one account would get the same sequence.
  const result = Promise.resolve(queues.get(account.address)).then(run, run);
  queues.set(account.address, result);
  return result.finally(() => {
    if (queues.get(account.address) === result) queues.delete(account.address);
  });
}

/** @param {Parameters<typeof signAndSend>} request */
const submit = async (...request) => (await signAndSend(...request)).receipt;

/**
 * Adds the guards that the chain sets when it stores a proposal.
 * @type {(signed: any, stored: any) => object}
 */
const completed = (signed, stored) => ({
  ...signed,
  actions: [...signed.actions].map((each, index) => ({
    ...each,
    expected: stored.actions[index]?.expected,
    code: each.type === 'callContract' ? stored.actions[index]?.code : each.code,
  })),
});

/**
 * Submits a proposal or a motion. Others will vote on the returned ID, so its record must prove to
 * have this author and content. Only the receipt's proof rules out an older, identical one.
 * @type {(context: Context, account: Account, action: object, options?: SDK.SubmitOptions) =>
 *   Promise<number>}
 */
async function create(context, account, given, options) {
  const { verifier } = context;
  const [action] = checkedActions(verifier, [given]);
  const { receipt, proven } = await signAndSend(context, account, [given], options);
  const isMotion = action.type === 'openMotion';
  const noun = isMotion ? 'motion' : 'proposal';
  const event = isMotion ? 'motionOpened' : 'proposalSubmitted';
  try {
    const id = [...receipt.unverified.events].find(({ type }) => type === event)?.[noun];
    ensure(Number.isSafeInteger(id), `The receipt names no ${noun}.`, 'node.bad_response');
    const found = await (isMotion ? readMotion : derivedProposal)(verifier, id);
    const isOwn = isMotion
      ? found.author === account.address && found.contentHash === (await wire.motionHash(action))
      : found.contentHash ===
        (await contentHash({ ...completed(action, found), id, proposer: account.address }));
    ensure(isOwn, `The receipt names another ${noun}.`, 'proof.invalid');
    const isNew = proven[noun] === id;
    ensure(isNew, `No proof shows that the transaction created ${noun} ${id}.`, 'proof.invalid');
    return id;
  } catch (error) {
    throw Object.assign(fromNode(error), { hash: receipt.hash, receipt });
  }
}

/** @type {(context: Context, account: Account) => SDK.MotionMethods} */
function motionMethods(context, account) {
  /** @type {(types: string[], motion: any, options: SDK.SubmitOptions) => Promise<any>} */
  function act(types, { id, contentHash, title }, options) {
    const actions = types.map((type) => ({ type, motion: id, contentHash }));
    // Statements show the memo beside the motion's payments.
    const memo = types.includes('executeMotion') ? title : '';
    return submit(context, account, actions, { memo, ...options });
  }

  /** @type {(id: SDK.Integer, options: object, more?: string[]) => Promise<any>} */
  function load(id, options, more = []) {
    checkOptions(options, [...more, ...SUBMIT_OPTIONS]);
    return readMotion(context.verifier, id);
  }

  return {
    async openMotion(draft, options) {
      checkOptions(draft, ['committee', 'title', 'actions', 'expires']);
      const action = { ...draft, type: 'openMotion', expires: draft.expires ?? MOTION_LIFETIME_MS };
      return create(context, account, action, options);
    },
    async approveMotion(id, options = {}) {
      const motion = await load(id, options, ['execute']);
      const { execute = true, ...rest } = options;
      const isLast = new Set([...motion.approvals, account.address]).size >= motion.threshold;
      const executes =
        execute && isLast && hasWaited(motion) && (await wouldSucceed(account, motion));
      if (executes) return act(['approveMotion', 'executeMotion'], motion, rest);
      const receipt = await act(['approveMotion'], motion, rest);
      if (!motion.delay && !motion.wait) return receipt;
      const { wait } = await readMotion(context.verifier, id).catch((error) => {
        throw Object.assign(error, { hash: receipt.hash, receipt });
      });
      return wait ? { ...receipt, wait } : receipt;
    },
    rejectMotion: async (id, options = {}) =>
      act(['rejectMotion'], await load(id, options), options),
    executeMotion: async (id, options = {}) =>
      act(['executeMotion'], await load(id, options), options),
  };
}

/** @type {(account: Account, motion: {id: number, status: string}) => Promise<boolean>} */
async function wouldSucceed({ verifier, address }, { id, status }) {
  if (status !== 'open') return false;
  const dryRun = await verifier.client.node
    .get(`motions/${id}/dry-run`, { executor: address })
    .catch(rethrow);
  return Object(dryRun).code === 'ok';
}

/**
 * An objector's vote would otherwise fail after the deposit has been paid.
 * @type {(verifier: Context['verifier'], address: string) => Promise<void>}
 */
async function requirePower(verifier, address) {
  const request = verifier.client.node.get(`accounts/${address}/representatives`);
  const { topics } = Object(await verifier.fromThisChain(request));
  const hasPower = [...topics].some(({ own, received }) => own !== '0' || received !== '0');
  ensure(hasPower, `${address} has no voting power, so it cannot object.`, NO_POWER);
}

/**
 * Waits for a new suspension to open, and reads the motion again: another objector may have been
 * first.
 * @type {(verifier: Context['verifier'], id: SDK.Integer, proposal: number) => Promise<any>}
 */
async function motionOnceOpen(verifier, id, proposal) {
  for (let count = 0; count < OPENING_POLL.countMax; count += 1) {
    if ((await derivedProposal(verifier, proposal)).status !== 'deposit') break;
    await sleep(OPENING_POLL.intervalMs);
  }
  const motion = await readMotion(verifier, id);
  ensure(
    motion.wait?.suspension != null,
    `Proposal ${proposal} did not open while motion ${id} was waiting, so it cannot hold the ` +
      'motion. You can still vote on it to suspend the committee.',
    'motion.not_waiting',
  );
  return motion;
}

/**
 * Votes Yes on the committee's open suspensions, and then opens one if the account could not join
 * the motion's. The ballots come first and alone, so that a refused proposal cannot undo them.
 * @type {(context: Context, wallet: SDK.Wallet, id: SDK.Integer, options: SDK.ObjectionOptions) =>
 *   Promise<SDK.Objection>}
 */
async function object({ verifier }, wallet, id, options) {
  // There can be several transactions, so none can have a fixed sequence.
  checkOptions(options, [
    'reason',
    'deposit',
    ...SUBMIT_OPTIONS.filter((name) => name !== 'sequence'),
  ]);
  const { reason = '', deposit, ...rest } = options;
  const motion = await readMotion(verifier, id);
  ensure(
    isObjectionable(motion),
    `Motion ${id} is not waiting for objections. You can still propose suspendCommittee.`,
    'motion.not_waiting',
  );
  /** @type {number[]} */
  const proposals = [];
  /** @type {any} */
  let receipt;
  /** @type {(current: any, own?: number) => Promise<void>} */
  async function support(current, own) {
    const ids = [...(current.wait?.suspensions ?? []), ...(own ? [own] : [])];
    const open = await suspensionsToSupport(
      current,
      (each) => derivedProposal(verifier, each),
      (each) => readWeight(verifier, each, wallet.address),
      ids.filter((each) => !proposals.includes(each)),
    );
    if (!open.length) return;
    /** @type {any[]} */
    const ballots = open.map(({ id: proposal, contentHash }) => ({
      ...weightedBallot('yes'),
      proposal,
      contentHash,
      reason,
    }));
    receipt = await wallet.submit(ballots, rest);
    proposals.unshift(...open.map((each) => each.id));
  }

  /** @type {number | undefined} */
  let own;
  async function openAnother() {
    if (!proposals.length) await requirePower(verifier, wallet.address);
    try {
      own = await wallet.propose({ ...suspensionDraft(motion, reason), deposit }, rest);
    } catch (error) {
      if (Object(error).code !== 'suspension.too_soon') throw error;
      // Another objector may have been first.
      const current = await readMotion(verifier, id);
      if (current.wait) await support(current);
      if (!proposals.length) throw error;
      return;
    }
    await support(await motionOnceOpen(verifier, id, own), own);
    ensure(
      proposals.includes(own),
      `You cannot vote on your suspension, proposal ${own}.`,
      NO_POWER,
    );
  }

  try {
    await support(motion);
    if (needsSuspension(motion.wait, proposals)) await openAnother();
    const closed = 'No suspension in which you have voting power is open for votes.';
    ensure(proposals.length > 0, closed, NO_POWER);
    return { ...receipt, proposal: proposals[0], proposals };
  } catch (error) {
    const proposal = own ?? proposals[0] ?? mainSuspension(motion.wait) ?? undefined;
    throw Object.assign(Object(error), { proposal, proposals });
  }
}

/**
 * @type {(context: Context, source: string | SDK.Signer, options: SDK.WalletOptions) =>
 *   Promise<Account>}
 */
async function openAccount({ verifier }, source, options) {
  const { chain } = verifier;
  checkOptions(options, ['index', 'account']);
  const key = await openKey(source, Number(unsigned('index', options.index ?? 0, 31)));
  ensure(options.account || key.kind === 'ed25519', 'A P-256 key has no address. Pass account.');
  const own = addressText(await addressOfKey(fromHex(key.publicKey)), chain.prefix);
  return { verifier, key, address: verifier.address(options.account ?? own) };
}

/**
 * @type {(context: Context, source: string | SDK.Signer, options: SDK.WalletOptions) =>
 *   Promise<SDK.Wallet>}
 */
export async function openWallet(context, source, walletOptions) {
  const { verifier } = context;
  const account = await openAccount(context, source, walletOptions);

  /**
   * @type {(id: SDK.Integer, options: SDK.VoteOptions, ballotFor: (proposal: any) => object) =>
   *   Promise<any>}
   */
  async function cast(id, options, ballotFor) {
    checkOptions(options, ['reason', 'contentHash', ...SUBMIT_OPTIONS]);
    const { reason = '', contentHash: reviewed, ...rest } = options;
    const proposal = await reviewedProposal(verifier, id, reviewed);
    const { contentHash } = proposal;
    const ballot = { ...ballotFor(proposal), proposal: id, contentHash, reason };
    return submit(context, account, [ballot], rest);
  }

  /** @type {SDK.Wallet} */
  const wallet = {
    address: account.address,
    publicKey: account.key.publicKey,
    async build(actions, options = {}) {
      checkOptions(options, BUILD_OPTIONS);
      return (await build(account, actions, options).catch(rethrow)).transaction;
    },
    async sign(transaction, options = {}) {
      checkOptions(options, ['maxFee', 'feePayer']);
      return sign(account, transaction, options);
    },
    async sponsor(transaction, options = {}) {
      checkOptions(options, ['maxFee']);
      return sponsor(account, transaction, options.maxFee);
    },
    submit: (actions, options) => submit(context, account, actions, options),
    async transfer(to, amount, options = {}) {
      checkOptions(options, ['asset', ...SUBMIT_OPTIONS]);
      const { asset, ...rest } = options;
      const payment = { to: verifier.address(to), amount: unsigned('The amount', amount), asset };
      return submit(context, account, [{ type: 'transfer', ...payment }], rest);
    },
    vote: (id, choice, options = {}) => cast(id, options, () => weightedBallot(choice)),
    rank: (id, ranks, options = {}) =>
      cast(id, options, (proposal) => rankedBallot(proposal, ranks)),
    approve: (id, ticks, options = {}) =>
      cast(id, options, (proposal) => approvalBallot(verifier, proposal, ticks)),
    elect: (id, choice, options = {}) =>
      cast(id, options, (proposal) => electionBallot(verifier, proposal, choice)),
    async propose(draft, options = {}) {
      checkOptions(options, SUBMIT_OPTIONS);
      const action = await proposalAction(account, draft, options).catch(rethrow);
      return create(context, account, action, options);
    },
    ...motionMethods(context, account),
    objectToMotion: (id, options = {}) => object(context, wallet, id, options),
    async call(contract, method, values = [], options = {}) {
      checkOptions(options, ['payments', 'depositMax', ...SUBMIT_OPTIONS]);
      ensure(typeof contract?.action === 'function', 'Pass a contract from client.contract.');
      const { payments, depositMax, ...rest } = options;
      const action = contract.action(method, values, { payments, depositMax });
      return submit(context, account, [action], rest);
    },
  };
  return wallet;
}
