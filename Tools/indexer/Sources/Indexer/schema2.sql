-- Upgrades schema.sql to version 2 in one transaction. It only adds, so users' views keep working.

CREATE TABLE committees (
    address text COLLATE "C" PRIMARY KEY,
    name text NOT NULL,
    elected boolean NOT NULL,
    threshold integer NOT NULL,
    term_ends_at timestamptz,
    dissolved_height bigint
);

CREATE TABLE committee_members (
    committee text COLLATE "C",
    member text COLLATE "C",
    PRIMARY KEY (committee, member)
);
CREATE INDEX ON committee_members (member);

CREATE TABLE motions (
    id bigint PRIMARY KEY,
    committee text COLLATE "C" NOT NULL,
    status text NOT NULL DEFAULT 'open',
    author text COLLATE "C",
    title text,
    content_hash text,
    actions jsonb,
    opened_height bigint,
    expires_at timestamptz,
    ended_height bigint,
    ended_tx text COLLATE "C"
);
CREATE INDEX ON motions (committee);

CREATE TABLE motion_votes (
    motion bigint,
    member text COLLATE "C",
    approves boolean NOT NULL,
    height bigint,
    PRIMARY KEY (motion, member)
);

CREATE TABLE candidates (
    proposal bigint,
    candidate text COLLATE "C",
    number integer NOT NULL,
    deposit numeric NOT NULL,
    votes numeric,
    seated boolean NOT NULL,
    PRIMARY KEY (proposal, candidate)
);

ALTER TABLE ballots ADD COLUMN allocation jsonb;

-- As in the ledger, shares are rounded down and the first of the largest gets the remainder.
CREATE VIEW allocations AS
SELECT proposal, voter, candidate, weight,
    part + CASE WHEN row_number() OVER (ballot ORDER BY weight DESC, ordinality) = 1
        THEN power - sum(part) OVER ballot ELSE 0 END AS votes
FROM ballots,
    ROWS FROM (jsonb_to_recordset(allocation) AS (candidate text, weight integer)) WITH ORDINALITY,
    div(power * weight, 10000) AS part
WINDOW ballot AS (PARTITION BY proposal, voter);

-- An older indexer may have stored committee events and elections without unpacking them.
SELECT pg_temp.add_committee_events(height, hash, actions, events)
FROM (
    SELECT height, -1 AS index, NULL AS hash, NULL AS actions, events FROM blocks
    UNION ALL
    SELECT height, index, hash, actions, events FROM transactions
) AS stored
WHERE events @? '$[*].committee'
ORDER BY height, index;

INSERT INTO indexer_queue
SELECT id, coalesce(voter, '') FROM proposals LEFT JOIN ballots ON proposal = id
WHERE actions IS NULL OR actions @> '[{"type": "electCommittee"}]'
ON CONFLICT DO NOTHING;

ALTER TABLE indexer ALTER schema_version SET DEFAULT 2;
UPDATE indexer SET schema_version = 2;
