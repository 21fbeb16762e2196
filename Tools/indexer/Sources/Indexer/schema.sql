-- Documented in Sources/Manual/Developers/Indexer.md. Unsigned 64-bit values overflow bigint, so
-- they are numeric. Hashes and addresses use the "C" collation, which makes their indexes cheaper.
-- This is version 1, which schema2.sql and schema3.sql extend.

CREATE TABLE indexer (
    schema_version integer PRIMARY KEY DEFAULT 1,
    chain_id text NOT NULL,
    genesis_hash text NOT NULL,
    opening_height bigint NOT NULL,
    height bigint NOT NULL,
    hash text
);

-- Proposals and ballots to read from the node. An empty voter means the proposal alone.
CREATE TABLE indexer_queue (
    proposal bigint,
    voter text DEFAULT '',
    PRIMARY KEY (proposal, voter)
);

CREATE TABLE blocks (
    height bigint PRIMARY KEY,
    hash text COLLATE "C" NOT NULL UNIQUE,
    parent_hash text COLLATE "C" NOT NULL,
    time timestamptz NOT NULL,
    epoch bigint NOT NULL,
    proposer integer NOT NULL,
    transaction_count integer NOT NULL,
    gas_used numeric NOT NULL,
    state_root text NOT NULL,
    events jsonb NOT NULL
);
CREATE INDEX ON blocks (time);

CREATE TABLE transactions (
    height bigint,
    index integer,
    hash text COLLATE "C" NOT NULL,
    sender text COLLATE "C" NOT NULL,
    fee_payer text COLLATE "C",
    lane integer NOT NULL,
    sequence numeric NOT NULL,
    code text NOT NULL,
    error text,
    fee numeric NOT NULL,
    gas_used numeric NOT NULL,
    memo text,
    memo_bytes bytea NOT NULL,
    actions jsonb NOT NULL,
    events jsonb NOT NULL,
    PRIMARY KEY (height, index)
);
CREATE INDEX ON transactions (hash);
CREATE INDEX ON transactions (sender);

CREATE TABLE movements (
    height bigint,
    index integer,
    tx text COLLATE "C",
    kind text NOT NULL,
    sender text COLLATE "C",
    recipient text COLLATE "C",
    asset bigint NOT NULL,
    amount numeric NOT NULL,
    proposal bigint,
    PRIMARY KEY (height, index)
);
CREATE INDEX ON movements (sender);
CREATE INDEX ON movements (recipient);

CREATE VIEW balances AS
SELECT account, asset, sum(amount) AS amount
FROM (
    SELECT recipient AS account, asset, amount FROM movements
    UNION ALL
    SELECT sender, asset, -amount FROM movements
) AS changes
WHERE account IS NOT NULL
GROUP BY account, asset
HAVING sum(amount) <> 0;

CREATE TABLE proposals (
    id bigint PRIMARY KEY,
    proposer text COLLATE "C" NOT NULL,
    status text,
    track text,
    content_hash text,
    title text,
    body text,
    actions jsonb,
    options jsonb,
    documents jsonb,
    submitted_at timestamptz,
    opens_at timestamptz,
    ends_at timestamptz,
    total_power numeric,
    yes numeric,
    no numeric,
    abstain numeric,
    veto numeric,
    winner integer,
    archive jsonb
);

CREATE TABLE ballots (
    proposal bigint,
    voter text COLLATE "C",
    height bigint,
    yes numeric NOT NULL,
    no numeric NOT NULL,
    abstain numeric NOT NULL,
    veto numeric NOT NULL,
    power numeric GENERATED ALWAYS AS (yes + no + abstain + veto) STORED,
    own_power numeric,
    ranks integer[],
    reason text,
    PRIMARY KEY (proposal, voter)
);
CREATE INDEX ON ballots (voter);
