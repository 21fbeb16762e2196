// Compares who signs for an account, and what is about to change, with the records that prove it.

import { addressBytes, addressOfKey } from '../address.js';
import { digest, fromHex, toHex } from '../bytes.js';
import { bytes, decoded, encoded, list, oneOf, optional, struct, u16, u64 } from '../codec.js';
import { chain, whoText } from '../session.js';
import { idOf, signersOf } from '../signers.js';
import { authority, session, signers } from '../wire.js';
import { Lie, account as balances } from './answers.js';
import { agreed, change, rights, votes } from './rights-record.js';

const account = struct({ sequence: u64, authority: oneOf({
  key: [[0], { publicKey: bytes }], module: [[2], { id: u16 }], rights: [[3], {}],
}) });
const granted = struct(session);
const used = struct({ ...session, day: u64, spent: session.daily });

/** What a guardian's vote names. */
export const hashOf = async (set) => toHex(await digest('alt.signers.v1', encoded(signers, set)));

export async function checkAccount(answer, state, { time }) {
  await balances(answer, state);
  const owner = toHex(addressBytes(answer.address));
  const read = async (key, type) => {
    const record = await state.bytes(key);
    return record && decoded(type, toHex(record), chain.prefix);
  };
  const same = (what, type, said, signed) => {
    if (`${encoded(type, said)}` === `${encoded(type, signed)}`) return;
    throw new Lie(`${whoText(answer.address)} has`, `the ${what} shown here`, 'a different value');
  };
  const own = (await read(`010000${owner}`, account))?.authority;
  const record = own?.type === 'rights' ? await read(`010003${owner}`, rights) : {};
  const { publicKey = '' } = answer.authority;
  // Without a record the account belongs to the key that it is the hash of.
  const first = toHex(await addressOfKey(fromHex(publicKey))) === owner ? { publicKey } : {};
  same('keys', signers, signersOf(answer.authority), record.signers ?? signersOf(own ?? first));
  same('guardians', authority.guardians, answer.guardians, record.guardians);
  same('rights version', u64, answer.rightsVersion ?? 0, record.suffix?.version ?? 0);

  const { recovery, sessions = [] } = answer;
  // The chain's clock stands still while the chain does.
  const stood = Number(await state.amount('000003'));
  const due = (each) => each?.authority
    && { ...each, signers: signersOf(each.authority), at: each.atMs - stood };
  same('change', change, due(answer.change), record.change);
  same('recovery', agreed, due(recovery), record.agreed);
  same('votes', votes,
    recovery?.votes.map((each) => ({ ...each, until: each.untilMs - stood })) ?? [],
    record.votes?.filter(({ until }) => until > time - stood) ?? []);
  for (const each of sessions) {
    const key = { kind: each.kind, publicKey: each.key };
    const signed = await read(`010004${owner}${idOf(key)}`, used);
    same('session key', optional(granted), { ...each, key }, signed);
    const spent = signed.day === Math.floor(time / 86_400_000) ? signed.spent : [];
    for (const { asset, amount, left } of each.daily) {
      const rest = BigInt(amount) - BigInt(spent.find((sum) => sum.asset === asset)?.amount ?? 0);
      same('remaining daily limit', u64, left, rest > 0n ? rest : 0);
    }
  }
}
