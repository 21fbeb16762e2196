// Social recovery by link: the owner's request, and the guardian's decision on it.
// Anybody can write such a link, so it leads no further than a review.

import { checkCode, rightsOf } from '../client/accounts/authority.js';
import { alone } from '../client/accounts/signers.js';
import { addressBytes } from '../client/address.js';
import { toHex } from '../client/bytes.js';
import { verified } from '../client/light/seal.js';
import { pageProblem } from '../client/node.js';
import { chain, me } from '../client/session.js';
import { inputs, read, reading } from '../components/forms.js';
import {
  asked,
  asking,
  bold,
  caution,
  column,
  copy,
  goTo,
  heading,
  inFull,
  link,
  mono,
  paragraph,
  soft,
  terms,
} from '../components/parts.js';
import { guardiansShown } from '../components/rights.js';
import { forms, reviewDeed } from './keys.js';

/** @typedef {{account: string, key: string, code: string, guardians: any}} Request */

/** @type {(message: string, hint: string) => Error} */
const problem = (message, hint) => pageProblem('recovery', message, hint);

/** @param {{query: URLSearchParams}} page */
export async function load({ query }) {
  const account = query.get('account')?.toLowerCase() ?? '';
  const isGuardian = query.has('key');
  const key = query.get('key') ?? (me?.publicKey && toHex(me.publicKey));
  if (!isGuardian && !(key && account)) return {};
  if (!addressBytes(account, chain.prefix) || !/^[\da-f]{64}$/.test(key)) {
    throw problem('This recovery link is invalid.', 'Ask the owner to send it again.');
  }
  if (!isGuardian && account === me.address) {
    throw problem('This is your active account.', 'Create a new wallet, and ask from there.');
  }
  const { guardians } = await verified(rightsOf(account));
  if (!guardians) throw problem('This account has no guardians.', 'Check its address.');
  if (isGuardian && (me?.member || !guardians.accounts.includes(me?.address))) {
    throw problem(
      'Only a guardian of this account can approve its recovery.',
      'Open the link in the browser that has your wallet, and switch to your guardian account.',
    );
  }
  const code = await checkCode(alone({ kind: 'ed25519', publicKey: key }));
  return { request: { account, key, code, guardians } };
}

function chooseAccount() {
  const title = 'Ask your guardians';
  if (!me?.publicKey) {
    return heading(title, ['First ', link('wallet?new', 'create a wallet'), ' for your new key.']);
  }
  const fields = [
    { name: 'account', type: 'account', description: 'lost account', required: true },
  ];
  return asking(
    title,
    'Your guardians can give this wallet’s key control of an account that you lost.',
    reading((/** @type {FormData} */ typed) => goTo('recovery', read(fields, typed, '0', []))),
    inputs(fields, '0', { typed: {} }),
    'Create link',
  );
}

/** @param {Request} request */
function share({ account, key, code, guardians }) {
  const url = `${location.href.split('#')[0]}#/${asked('recovery', { account, key })}`;
  return column(
    heading('Send this link to your guardians', 'Then meet or call each, and read out the code.'),
    paragraph([mono(url), copy(url, 'Copy link', '')], 'row'),
    terms([
      ['Check code', bold(mono(code))],
      ['Account', inFull(account)],
      ['Guardians', guardiansShown(guardians)],
    ]),
    soft('After the delay, open “Find your account” on Home.'),
  );
}

/** @param {Request} request */
function decide({ account, key, code }) {
  const review = async () => reviewDeed(await forms.recover.deed({ account, keys: [{ key }] }));
  return asking(
    'Give this account a new key?',
    'You are one of its guardians.',
    review,
    [
      terms([
        ['Account', inFull(account)],
        ['New key', mono(key), 'Gets full control of the account and its funds.'],
        ['Check code', bold(mono(code))],
      ]),
      caution(
        'care',
        'Confirm with the owner in person.',
        `Anybody can send this link. Meet the owner, or call a number that you already know.
      Continue only if they read you the same code from their new wallet.`,
      ),
    ],
    'The code matches',
  );
}

/** @param {{data: {request?: Request}, query: URLSearchParams}} page */
export function view({ data: { request }, query }) {
  if (!request) return chooseAccount();
  return query.has('key') ? decide(request) : share(request);
}
