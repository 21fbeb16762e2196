import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, markup, module, responses } from '../support/app.mjs';

const { searchProposals } = await module('model/governance/proposals');
const { verdict } = await module('model/governance/tally');
const { proposalTypes } = await module('components/proposal-types');
const { results } = await module('components/results');
const { view } = await module('screens/proposals');

const all = Array.from({ length: 2_100 }, (_, index) => ({
  id: index + 1,
  title: index % 50 ? 'Other' : 'Café roof',
  status: index % 100 ? 'executed' : 'rejected',
  proposer: `alth1p${index}`,
})).reverse();
responses['gov/proposals'] = ({ status, cursor = Infinity, limit, proof }) => {
  const rest = all.filter((each) => each.id < cursor && (!status || each.status === status));
  const items = rest.slice(0, limit).map((each) => ({ ...each, hasProof: Boolean(proof) }));
  return { items, next: rest.length > limit ? `${items.at(-1).id}` : undefined };
};

async function found(text, status, cursor) {
  const { items, next } = await searchProposals(text, { status, cursor });
  assert.ok(items.length <= 20 && items.every(({ hasProof }) => hasProof));
  return [...items.map(({ id }) => id), ...(next ? await found(text, status, next) : [])];
}

test('a search returns every match once, across pages', async () => {
  const every = (step) => all.map(({ id }) => id).filter((id) => id % step === 1);
  assert.deepEqual(await found(' ROOF cafe'), every(50));
  assert.deepEqual(await found('roof', 'rejected'), every(100));
  assert.deepEqual(await found('', 'rejected'), every(100));
  assert.deepEqual(await found('#7'), [7]);
  assert.deepEqual(await found('alth1p6'), [7]);
  assert.deepEqual(await found('roof other'), []);
});

test('an unfinished search says so, and its link keeps the filter', async () => {
  const data = await searchProposals('7', {});
  const page = markup(view({ data, query: new URLSearchParams('q=7&status=executed') }));
  assert.match(page, /No matches so far.*q=7&status=executed&cursor=101/s);
});

test('results have one bar and the quorum, with the other thresholds folded', () => {
  const [quorum, approve, minYes] = [4, 2, 10].map((denominator) => ({
    numerator: 1,
    denominator,
  }));
  const proposal = {
    totalPower: 100e6,
    rules: { quorum, approve, minYes },
    tally: { yes: 6e6, no: 3e6, veto: 1e6, abstain: 10e6 },
  };
  const shown = results(proposal, verdict(proposal));
  assert.match(markup(shown), /"yes" x="0%" width="60%".*"no" x="60%".*"mark" x="50%"/);
  assert.match(mainText(shown), /Yes 60%.*No 30%.*Quorum: 20%.*25% required 5 ALT short$/);
  assert.match(fullText(shown), /Approval: 60%.*Minimum support: 6%.*4 ALT short.*Veto limit: 10%/);
  const receipt = { ...proposal, isReceipt: true };
  assert.doesNotMatch(markup(results(receipt, verdict(receipt))), /Quorum|"mark"/);
});

test('the poll comes first, and a type from a newer node last', () => {
  const types = proposalTypes(['novel', 'param', 'spend'].map((kind) => ({ kind, fields: [] })));
  assert.deepEqual(
    types.map(({ kind, group }) => `${group}/${kind}`),
    ['Community/text', 'Treasury/spend', 'Rules and assets/param', 'Other/novel'],
  );
});
