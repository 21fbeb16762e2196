// What depends on the chain's protocol version.

/** @typedef {{parameter: (name: string) => unknown, protocolVersion?: number}} Chain */
/** @typedef {{name: string, fields?: Field[]} & Record<string, unknown>} Field */

export const FILE_LIFETIME_MS = 7 * 86_400_000;
/** The ledger's limit of 2,000,000, less a margin for nodes that lag. */
export const FILE_BLOCKS_MAX = 1_999_000;

/**
 * Nodes of release 0.3 and earlier do not report the version, but each of theirs added a parameter.
 * @param {Chain} chain
 */
export function protocolVersion(chain) {
  if (chain.protocolVersion) return chain.protocolVersion;
  if (chain.parameter('gov.secondCall') != null) return 3;
  return chain.parameter('contracts.byteDeposit') != null ? 2 : 1;
}

/**
 * Whether debate, ranked votes, budgets, grants, vesting, invitations and profiles exist.
 * @param {Chain} chain
 */
export const hasCommunity = (chain) => protocolVersion(chain) >= 3;

/**
 * Whether committees, motions and elections exist.
 * @param {Chain} chain
 */
export const hasCommittees = (chain) => protocolVersion(chain) >= 4;

/**
 * Whether a transaction must carry the rights version that its signers reviewed. Stopping a change
 * and revoking a key never do, so that a thief cannot invalidate them.
 * @param {Chain} chain
 * @param {{type: string}[]} actions
 */
export const needsRightsVersion = (chain, actions) =>
  protocolVersion(chain) >= 3 &&
  actions.some(({ type }) => type === 'setAuthority' || type === 'grantSession');

/**
 * The expiry of a version 3 transaction file. The height allows for blocks at the maximum rate.
 * @param {Chain} chain
 * @param {number} height
 * @param {number} nowMs
 */
export function fileExpiry(chain, height, nowMs) {
  const intervalMs = Math.max(1, Number(chain.parameter('consensus.blockInterval')));
  const blocks = Math.floor(FILE_LIFETIME_MS / intervalMs) + 1_000;
  return {
    expiresAtMs: nowMs + FILE_LIFETIME_MS,
    validUntil: height + Math.min(blocks, FILE_BLOCKS_MAX),
  };
}

const SCHEDULE_LABELS = {
  relativeLinear: 'Linear, starting at execution',
  relativeTranches: 'Tranches, counted from execution',
  linear: 'Linear, between fixed dates',
  tranches: 'Tranches, on fixed dates',
};
const AMOUNT = { name: 'amount', type: 'amount', required: true };
const RELATIVE_FIELDS = [
  { ...AMOUNT, onlyFor: 'relativeLinear', description: 'total amount' },
  {
    name: 'endAfterMs',
    type: 'duration',
    isLongTerm: true,
    onlyFor: 'relativeLinear',
    required: true,
    description: 'duration',
    hint: 'For example, 12 months. Nothing vests before the proposal executes.',
  },
  {
    name: 'cliffAfterMs',
    type: 'duration',
    isLongTerm: true,
    onlyFor: 'relativeLinear',
    fallback: 0,
    description: 'cliff',
    hint: 'Optional. Nothing can be claimed for this long after execution.',
  },
  {
    name: 'tranches',
    type: 'list',
    onlyFor: 'relativeTranches',
    min: '1',
    max: '16',
    description: 'tranches, earliest first',
    fields: [
      {
        name: 'afterMs',
        type: 'duration',
        isLongTerm: true,
        required: true,
        description: 'time after execution',
      },
      AMOUNT,
    ],
  },
];

/**
 * The form fields for a kind of proposal. From version 3, streams and upgrade windows count from
 * execution by default, which `/v1/gov/kinds` does not describe.
 * @param {Chain} chain
 * @param {Field[]} fields as the node lists them
 * @returns {Field[]}
 */
export function proposalFields(chain, fields) {
  const countsFromExecution = protocolVersion(chain) >= 3;
  return fields.map((field) => {
    if (field.name === 'schedule') {
      return { ...field, fields: scheduleFields(field.fields ?? [], countsFromExecution) };
    }
    if (!countsFromExecution || !['firstEpoch', 'lastEpoch'].includes(field.name)) return field;
    return {
      ...field,
      required: false,
      fallback: 0,
      description: field.name.replace('Epoch', ' epoch'),
      hint: 'Leave both epochs empty to open the activation window at execution.',
    };
  });
}

/**
 * @param {Field[]} fields
 * @param {boolean} allowsRelative
 * @returns {Field[]}
 */
function scheduleFields([kind, ...dated], allowsRelative) {
  const choices = allowsRelative ? Object.keys(SCHEDULE_LABELS) : kind.choices;
  return [
    { ...kind, description: 'schedule', choices, labels: SCHEDULE_LABELS },
    ...RELATIVE_FIELDS,
    ...dated.map((field) => ({ ...field, onlyFor: field.type === 'list' ? 'tranches' : 'linear' })),
  ];
}
