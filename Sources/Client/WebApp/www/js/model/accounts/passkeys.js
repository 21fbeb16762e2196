// Passkeys: keys that a device keeps for this page's domain, and uses after a fingerprint or a PIN.

import { fromDER, isGenuine, opening, random, toHex } from '../../client/index.js';
import { renameKey } from '../keys.js';
import { pageProblem } from '../node.js';
import { openAccounts } from '../session.js';

const domain = globalThis.location?.hostname;
const isAddress = /^[\d.]+$|:/.test(domain);
export const reach = isAddress
  ? 'Passkeys do not work at an IP address. Use localhost or a domain name.'
  : `A passkey works only on ${domain}. If that domain goes away, so does the passkey.`;
const userVerification = 'required';

async function ask(use, publicKey) {
  try {
    return await navigator.credentials[use]({ publicKey });
  } catch {
    throw pageProblem('passkey', 'The passkey request was cancelled or failed.', reach);
  }
}

/** The browser keeps what is public of it, since a device tells that only once. */
export async function keepPasskey(hex, credential) {
  const name = `passkey-${hex.slice(-4)}`;
  await renameKey({ id: `passkey:${hex}`, credential }, name);
  await openAccounts();
  return name;
}

/** @returns the new passkey, which `confirmPasskey` tests and stores. */
export async function makePasskey(name) {
  const { rawId, response } = await ask('create', {
    rp: { name: 'Althing' }, user: { id: random(16), name, displayName: name },
    challenge: random(32), pubKeyCredParams: [{ type: 'public-key', alg: -7 }],
    authenticatorSelection: { userVerification, residentKey: 'preferred' },
  });
  const point = new Uint8Array(response.getPublicKey()).slice(-64);
  return { publicKey: toHex([2 + (point[63] & 1), ...point.slice(0, 32)]), credential: rawId };
}

/**
 * Some authenticators register a key and then sign in a format that the chain rejects. Call this
 * from a click of its own: Safari before iOS 17.4 and macOS 14.4 allows one prompt per click.
 */
export async function confirmPasskey({ publicKey, credential }) {
  await signWithPasskey([{ publicKey }], random(32), credential).catch(() => {
    throw pageProblem('passkey', 'The passkey was not added, because its test signature failed.',
      'Test it again, or use another device or password manager.');
  });
  return keepPasskey(publicKey, credential);
}

/** Lets the device sign with one of some passkeys; without a `credential` the person chooses. */
export async function signWithPasskey(keys, message, credential) {
  const { rawId, response } = await ask('get', { challenge: message, userVerification,
    allowCredentials: credential ? [{ type: 'public-key', id: credential }] : [] });
  const [der, data, client] = ['signature', 'authenticatorData', 'clientDataJSON'].map((name) =>
    new Uint8Array(response[name]));
  for (const { publicKey } of keys) {
    const made = { kind: 'passkey', publicKey, signature: fromDER(der), data: toHex(data),
      rest: toHex(client.slice(opening(message).length)), credential: rawId };
    if (await isGenuine(made, message)) return made;
  }
  throw pageProblem('passkey', 'This passkey is not a signer of the account.', 'Choose another.');
}
