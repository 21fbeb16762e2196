-- Upgrades version 2 to version 3, which adds approval votes, in one transaction.

ALTER TABLE proposals ADD COLUMN winners integer[], ADD COLUMN approval jsonb;
ALTER TABLE ballots ADD COLUMN approved integer[];

-- An election is listed once it is known to be an approval vote, which its opening decides.
CREATE VIEW approval_options AS
SELECT id AS proposal, option, label, account, (actions #>> '{0,asset}')::bigint AS asset, amount,
    "over" * interval '1 millisecond' AS streamed_over,
    (approval -> 'votes' ->> option)::numeric AS votes,
    approval -> 'qualified' @> to_jsonb(option) AS qualified,
    coalesce(option = ANY (winners), false) AS won
FROM proposals, LATERAL (
    SELECT ordinality::integer - 1 AS option, label, recipient COLLATE "C" AS account, amount,
        "over"
    FROM ROWS FROM (jsonb_to_recordset(CASE actions #>> '{0,type}'
        WHEN 'fundingRound' THEN actions #> '{0,bids}'
        WHEN 'approvalPoll' THEN actions #> '{0,options}'
    END) AS (label text, recipient text, amount numeric, "over" numeric)) WITH ORDINALITY
    UNION ALL
    SELECT number - 1, NULL, candidate, NULL, NULL FROM candidates
    WHERE proposal = id AND (approval IS NOT NULL OR winners IS NOT NULL)
) AS listed;

CREATE VIEW approvals AS
SELECT proposal, voter, option, power AS votes FROM ballots, unnest(approved) AS option;

-- The indexer polls for these.
CREATE INDEX ON motions (id) WHERE expires_at IS NULL;

CREATE INDEX ON movements (proposal) WHERE tx IS NULL AND kind IN ('spend', 'stream');

-- Bids may share a recipient and an amount, but the winners are paid in the order of the list.
CREATE VIEW bid_payments AS
SELECT id AS proposal, winners[position] AS option, height, index,
    actions #>> ARRAY['0', 'bids', winners[position]::text, 'recipient'] COLLATE "C" AS recipient,
    asset, amount, stream
FROM proposals, LATERAL (
    SELECT height, index, asset, amount, row_number() OVER (ORDER BY index) AS position,
        CASE WHEN kind = 'stream' THEN (jsonb_path_query_array(
            events, '$[*] ? (@.type == "streamCreated" && @.proposal == $id).stream',
            jsonb_build_object('id', id)
        ) ->> (row_number() OVER (PARTITION BY kind ORDER BY index))::integer - 1)::bigint
        END AS stream
    FROM movements JOIN blocks USING (height)
    WHERE proposal = id AND tx IS NULL AND kind IN ('spend', 'stream')
        AND events @> jsonb_build_array(jsonb_build_object('proposal', id, 'status', 'executed'))
) AS paid
WHERE position <= cardinality(winners);

-- Queries that sum a candidate's votes keep working for approval elections.
CREATE OR REPLACE VIEW allocations AS
SELECT proposal, voter, candidate, weight,
    part + CASE WHEN row_number() OVER (ballot ORDER BY weight DESC, ordinality) = 1
        THEN power - sum(part) OVER ballot ELSE 0 END AS votes
FROM ballots,
    ROWS FROM (jsonb_to_recordset(allocation) AS (candidate text, weight integer)) WITH ORDINALITY,
    div(power * weight, 10000) AS part
WINDOW ballot AS (PARTITION BY proposal, voter)
UNION ALL
SELECT proposal, voter, candidate COLLATE "default", 10000, approvals.votes
FROM approvals JOIN candidates USING (proposal) WHERE number = option + 1;

-- An older indexer may have stored approval votes without their counts and ticks.
INSERT INTO indexer_queue
SELECT id, coalesce(voter, '') FROM proposals LEFT JOIN ballots ON proposal = id
WHERE actions IS NULL
    OR actions #>> '{0,type}' IN ('electCommittee', 'fundingRound', 'approvalPoll')
ON CONFLICT DO NOTHING;

ALTER TABLE indexer ALTER schema_version SET DEFAULT 3;
UPDATE indexer SET schema_version = 3;
