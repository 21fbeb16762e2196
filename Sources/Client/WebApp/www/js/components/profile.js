// Self-declared profiles. A name never appears without its address.

import { short } from '../client/index.js';
import { declaredIdentity, identityOf } from '../model/session.js';
import { rememberProfileName } from '../model/text/labels.js';
import { html } from './dom.js';
import { accountTag, profileStatement } from './parts.js';
import { sure } from './verification.js';

/** @typedef {import('../model/light/seal.js').Profile} Profile */
/** @typedef {import('../model/governance/delegates.js').Delegate} Delegate */

/**
 * Prefers the profile's name to a contact name, because the profile is the subject.
 * @param {string} address
 * @param {Profile} profile
 */
function profileIdentity(address, { name }) {
  rememberProfileName(address, name);
  return name ? declaredIdentity(address, name) : identityOf(address);
}

/** @type {(address: string, profile: Profile) => unknown} */
export const declaredName = (address, profile) =>
  accountTag(profileIdentity(address, profile), null);

/**
 * For menus, which cut off long text: the address comes first.
 * @param {Delegate} delegate
 */
export function delegateOption({ address, profile }) {
  const { name = '', isDeclared, warning } = profileIdentity(address, profile);
  const flag = warning ? ' (similar name)' : '';
  return [address, `${short(address)}${flag} ${isDeclared ? `“${name}”` : name}`];
}

/** @type {(address: string, profile: Profile) => unknown} */
export const profileCard = (address, profile) =>
  (profile.name || profile.statement || profile.link) &&
  html`<figure class="said narrow"><figcaption>${sure(profile, 'Self-declared profile')}:
    ${declaredName(address, profile)}</figcaption>${profileStatement(profile)}</figure>`;
