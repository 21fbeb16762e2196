// A form to publish, change or remove the user's public profile.

import { profileOf, verified } from '../model/light/seal.js';
import { me } from '../model/session.js';
import { costNotice, storageCost } from '../components/costs.js';
import { handOver, inputs, read, reading } from '../components/forms.js';
import { asking, quoted, small } from '../components/parts.js';
import { needsWallet, requireCommunity } from '../components/unavailable.js';

/** @typedef {Record<string, any>} Fields */

/** The size that the ledger charges for a profile, without its text. */
const PROFILE_BYTES = 131;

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
  const published = await verified(profileOf(me.address));
  const isPublished = Boolean(published.name || published.statement || published.link);
  return { ...published, isPublished };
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
export function view(page) {
  const { data } = page;
  if (!me) return needsWallet();
  const typed = Object.fromEntries(FIELDS.map(({ name }) => [`profile.${name}`, data[name]]));
  return asking(
    'Your public profile',
    'A profile shows your name to other members, and lists you in the delegate directory.',
    reading(review),
    [
      costNotice(
        page,
        data.isPublished
          ? { text: 'a storage deposit for any added text' }
          : storageCost(PROFILE_BYTES),
      ),
      inputs(FIELDS, 'profile', { typed }),
      small('Clear every field to remove the profile and get the deposit back.'),
    ],
  );
}
