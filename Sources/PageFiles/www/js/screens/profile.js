// A form to publish, change or remove the user's public profile.

import { profileOf } from '../client/light/community.js';
import { me } from '../client/session.js';
import { handOver, inputs, read, reading } from '../components/forms.js';
import { asking, quoted, small } from '../components/parts.js';
import { needsWallet, requireCommunity } from '../components/unavailable.js';

/** @typedef {Record<string, any>} Fields */

const FIELDS = [
  {
    name: 'name',
    description: 'Display name',
    bytesMax: 64,
    hint: 'Always shown with your address.',
  },
  { name: 'statement', bytesMax: 1_024, hint: 'How you intend to vote, in up to 1,024 bytes.' },
  { name: 'link', bytesMax: 128, hint: 'Optional. Starts with https.' },
].map((each) => ({ ...each, type: 'text', fallback: '' }));

/** @param {Fields} page */
export async function load({ data }) {
  requireCommunity();
  if (data || !me) return data;
  // Returning from the review keeps what was typed.
  const draft = JSON.parse(sessionStorage.getItem('actions') ?? '{}');
  return draft.sender === me.address && draft.actions[0].type === 'setProfile'
    ? draft.actions[0]
    : profileOf(me.address);
}

/** @param {FormData} typed */
function review(typed) {
  const profile = read(FIELDS, typed, 'profile', []);
  const flags = Object.entries(profile).map(([name, value]) => `--${name} ${quoted(value)}`);
  handOver('actions', {
    title: 'Update your public profile',
    sender: me.address,
    actions: [{ type: 'setProfile', ...profile }],
    after: [
      ['Public', 'You can change or remove the profile, but earlier versions stay in blocks.'],
    ],
    back: ['profile', 'Back to the form'],
    next: ['delegates', 'See the delegate directory'],
    command: `account describe ${flags.join(' ')}`,
    done: 'Profile updated',
  });
}

/** @param {Fields} page */
export function view({ data }) {
  if (!me) return needsWallet();
  const typed = Object.fromEntries(FIELDS.map(({ name }) => [`profile.${name}`, data[name]]));
  return asking(
    'Your public profile',
    'A profile lists you in the delegate directory.',
    reading(review),
    [
      inputs(FIELDS, 'profile', { typed }),
      small(
        'A profile needs a small deposit. Clear every field to remove it and get the deposit back.',
      ),
    ],
  );
}
