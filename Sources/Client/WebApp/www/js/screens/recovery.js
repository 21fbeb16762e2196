// Social recovery by link. Owner and guardians open the same link, and each sees its progress and
// their own next step. Anybody can write such a link, so it leads no further than a review.

import { Problem, addressBytes, alone, among, toHex } from '../client/index.js';
import {
  checkCode,
  isUsedKey,
  recoveryProgress,
  requestRecovery,
  requestedRecovery,
  rightsOf,
} from '../model/accounts/authority.js';
import { verified } from '../model/light/seal.js';
import { get, pageProblem } from '../model/node.js';
import {
  accounts,
  chain,
  isMine,
  keyring,
  me,
  openAccounts,
  personalAddress,
} from '../model/session.js';
import { Mistake, inputs, read, reading } from '../components/forms.js';
import {
  asked,
  asking,
  bold,
  button,
  caution,
  column,
  copy,
  goTo,
  heading,
  inFull,
  link,
  mono,
  paragraph,
  paragraphs,
  terms,
} from '../components/parts.js';
import { alerts, guardiansShown, recoveryText } from '../components/rights.js';
import { forms, reviewDeed } from './keys.js';

/** @typedef {Record<string, any>} Fields */

/** @type {(message: string, hint: string) => Error} */
const problem = (message, hint) => pageProblem('recovery', message, hint);

/** @type {(address: string) => Fields[]} the wallets that have asked to recover an account */
const requestsFor = (address) =>
  accounts.filter((each) => requestedRecovery(each.address) === address);

/** @param {string} address */
async function removeRequests(address) {
  for (const wallet of requestsFor(address)) await requestRecovery(wallet.address);
}

/**
 * The wallet that asked for this recovery. Having the key is not enough: a thief can send a link
 * with a stolen key that is still in this browser.
 * @type {(account: Fields, key: string, stage: string, recall: Function) =>
 *   Promise<Fields | undefined>}
 */
export async function requesterOf(account, key, stage, recall) {
  const wallet = requestsFor(account.address).find((each) => toHex(each.publicKey ?? []) === key);
  if (!wallet || stage === 'done') return wallet;
  // The request may have succeeded earlier, and its key been replaced since. The history is
  // unverified, so only the user removes the request.
  return (await recall('isUsed', () => isUsedKey(account, key))) ? undefined : wallet;
}

/**
 * Whether this browser has asked for another key for the account. Its user is then the owner, even
 * if it has a guardian's wallet too, and must not see the code of this key.
 * @type {(address: string, key: string) => boolean}
 */
export const hasOtherRequest = (address, key) =>
  requestsFor(address).some((each) => toHex(each.publicKey ?? []) !== key);

/** @param {Fields} page */
export async function load({ query, recall }) {
  if (!query.has('key')) return null;
  // Another tab may have created a wallet and made a request since this one was opened.
  await openAccounts(me?.id);
  const [address, key] = ['account', 'key'].map((name) => query.get(name)?.toLowerCase() ?? '');
  if (!addressBytes(address, chain.prefix) || !/^[\da-f]{64}$/.test(key))
    throw problem('This recovery link is invalid.', 'Ask the owner to send it again.');
  const account = await verified(rightsOf(address));
  const newKey = { kind: 'ed25519', publicKey: key };
  const guardian = [personalAddress(), ...accounts.map((each) => each.address)].find((each) =>
    account.guardians?.accounts.includes(each),
  );
  const progress = await recoveryProgress(account, key);
  // A guardian may lend the owner a browser, which then has both wallets.
  const hasKey = among(keyring, newKey) && guardian !== personalAddress();
  const requester = hasKey && (await requesterOf(account, key, progress.stage, recall));
  if (!requester && progress.stage !== 'done') {
    const isRefused = hasKey ? requestsFor(address).length : hasOtherRequest(address, key);
    if (isRefused) return { account, role: 'refused' };
  }
  if (hasKey && !requester) return null;
  return {
    account,
    key,
    role: requester ? 'owner' : guardian ? 'guardian' : 'other',
    guardian,
    code: await checkCode(address, alone(newKey)),
    progress,
    staking: isMine(address) && (await get('staking')),
  };
}

/**
 * Records the active wallet's request.
 * @param {Fields} account
 */
export async function askGuardians(account) {
  if (!account.guardians)
    throw new Mistake('0.account', 'This account has no guardians. Check its address.');
  await openAccounts(me.id);
  if (![undefined, account.address].includes(requestedRecovery(me.address))) {
    throw new Mistake(
      '0.account',
      'Your active wallet has already asked for another account. Ask from a new wallet.',
    );
  }
  if (await isUsedKey(account, toHex(me.publicKey))) {
    throw new Mistake(
      '0.account',
      'This account has used your active wallet’s key, so a thief may have it. Ask from a new wallet.',
    );
  }
  // The key of an earlier request may be the stolen one.
  await removeRequests(account.address);
  await requestRecovery(me.address, account.address);
}

/** @param {Fields} page */
function chooseAccount({ query, reload }) {
  const title = 'Ask your guardians';
  if (!me?.publicKey) {
    const path = asked('wallet', { new: '', recover: query.get('account') ?? '' });
    return heading(title, ['First ', link(path, 'create a wallet'), ' for your new key.']);
  }
  const fields = [
    { name: 'account', type: 'account', description: 'lost account', required: true },
  ];
  /** @param {FormData} typed */
  const create = async (typed) => {
    const account = /** @type {Fields} */ (read(fields, typed, '0', [])).account.toLowerCase();
    try {
      await askGuardians(await verified(rightsOf(account)));
    } catch (error) {
      throw error instanceof Problem ? new Mistake('0.account', error.message) : error;
    }
    goTo('recovery', { account, key: toHex(me.publicKey) });
    // The form may already be at the link's address.
    await reload();
  };
  return asking(
    title,
    'Your guardians can give this wallet’s key control of an account that you lost. Use a new wallet.',
    reading(create),
    inputs(fields, '0', { typed: { '0.account': query.get('account') } }),
    'Create link',
  );
}

/** @type {(data: Fields, ...rows: unknown[]) => unknown} */
const facts = ({ account, progress }, ...rows) =>
  terms([
    ['Account', inFull(account.address)],
    ...rows,
    ['Status', [paragraph(recoveryText(progress)), paragraphs(progress.approvals.map(inFull))]],
  ]);

/** @param {string} address */
function removeButton(address) {
  const remove = () => removeRequests(address).then(() => goTo('', {}));
  return paragraph(button('Remove my request', remove, 'plain slim'));
}

/** @param {Fields} data */
function ownerView(data) {
  const { account, key, code, progress, staking } = data;
  const { address, guardians } = account;
  const remove = removeButton(address);
  if (progress.stage === 'done') {
    return column(
      heading('Account recovered'),
      facts(data),
      !isMine(address) && paragraph(link(`keys/use?account=${address}`, 'Add to wallet', 'button')),
      remove,
    );
  }
  if (!guardians) return column(heading('This account cannot be recovered'), facts(data), remove);
  if (progress.stage === 'agreed') {
    return column(
      heading('Your guardians have approved', 'Home tells you when the account is yours again.'),
      facts(data),
      staking && alerts(account, staking),
    );
  }
  const url = `${location.href.split('#')[0]}#/${asked('recovery', { account: address, key })}`;
  return column(
    heading('Send this link to your guardians', 'Then meet or call each, and read out the code.'),
    paragraph([mono(url), copy(url, 'Copy link', '')], 'row'),
    facts(data, ['Check code', bold(mono(code))]),
    terms([['Guardians', guardiansShown(guardians)]]),
    remove,
  );
}

/** @param {Fields} page */
function refusal({ data: { account } }) {
  return column(
    heading('Do not approve this link', 'A thief may have its key.'),
    paragraph(`This browser has asked to recover the account, and the link has a different key or
      one that the account has used before. Remove your request only if you no longer need it.`),
    terms([['Account', inFull(account.address)]]),
    removeButton(account.address),
  );
}

/** @param {Fields} data */
function decide(data) {
  const { account, key, code, guardian } = data;
  const review = async () =>
    reviewDeed({
      ...(await forms.recover.deed({ account: account.address, keys: [{ key }] })),
      sender: guardian,
      next: [location.hash.slice(2), 'See the recovery'],
    });
  return asking(
    'Give this account a new key?',
    'You are one of its guardians.',
    review,
    [
      facts(
        data,
        ['New key', mono(key), 'Gets full control of the account and its funds.'],
        ['Check code', bold(mono(code))],
      ),
      caution(
        'care',
        'Confirm with the owner in person.',
        `Anybody can send this link. Meet the owner, or call a number that you already know.
      Continue only if they read you the same code from their new wallet. If this is your own
      account, do not read out this code.`,
      ),
    ],
    'The code matches',
  );
}

/** @param {Fields} page */
export function view(page) {
  const { data } = page;
  if (!data) return chooseAccount(page);
  const { account, role, guardian, progress, staking } = data;
  if (role === 'owner') return ownerView(data);
  if (role === 'refused') return refusal(page);
  const isOpen = account.guardians && ['asking', 'stopped'].includes(progress.stage);
  if (role === 'guardian' && isOpen && !progress.approvals.includes(guardian)) return decide(data);
  if (progress.stage === 'done') {
    // A thief can write such a link for the stolen key, so it must not read as a success.
    return column(
      heading('Nothing to approve', 'The key in this link already controls the account.'),
      paragraph('If this is your account, this is not your request. Follow yours on Home.'),
      terms([['Account', inFull(account.address)]]),
    );
  }
  // No check code: an owner who read out the code of a thief's link would confirm the thief's key.
  const lead =
    role === 'guardian'
      ? 'You have nothing more to do.'
      : isOpen &&
        !isMine(account.address) &&
        `This browser has neither the new key nor a guardian’s wallet. To approve the recovery,
        open the link where you have that wallet.`;
  return column(
    heading('Account recovery', lead),
    facts(data),
    staking && alerts(account, staking),
  );
}
