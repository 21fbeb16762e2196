-- The part of ingest.sql that follows a chain restart. The three steps share one transaction.

-- Removes the blocks that the restart dropped, and returns the height of the restart itself.
CREATE FUNCTION pg_temp.begin_restart(restarts jsonb, confirmed text, genesis text) RETURNS bigint
LANGUAGE plpgsql AS $$
DECLARE
    tip record;
    kept bigint := restarts #>> '{ancestors,-1,height}';
BEGIN
    SELECT * INTO STRICT tip FROM indexer FOR UPDATE;
    -- Anyone can derive a restart, so the hash must not come from the node.
    IF confirmed <> genesis THEN
        RAISE 'The node says that the chain was restarted after block %, which drops % indexed '
            'blocks. To follow, review it with `althing genesis follow`, and pass the new hash '
            'from an independent source as --genesis-hash.', kept, greatest(tip.height - kept, 0);
    END IF;
    IF kept NOT BETWEEN tip.opening_height AND tip.height THEN
        RAISE 'The chain was restarted after block %, which is not in the index. Catch up from a '
            'node of the old chain first, or index into an empty database.', kept;
    END IF;
    DELETE FROM blocks WHERE height > kept;
    DELETE FROM transactions WHERE height > kept;
    DELETE FROM movements WHERE height > kept;

    -- The next sweep reads these again, because the node's state still has them in full.
    DELETE FROM proposals WHERE archive IS NULL;
    DELETE FROM ballots WHERE height > kept OR proposal NOT IN (SELECT id FROM proposals);
    DELETE FROM candidates WHERE proposal NOT IN (SELECT id FROM proposals);
    DELETE FROM indexer_queue;

    DELETE FROM motions WHERE opened_height > kept;
    UPDATE motions SET status = 'open', ended_height = NULL, ended_tx = NULL
    WHERE ended_height > kept;
    DELETE FROM motion_votes WHERE height > kept OR motion NOT IN (SELECT id FROM motions);
    DELETE FROM committee_members;
    DELETE FROM committees;
    PERFORM pg_temp.add_committee_events(height, hash, actions, events)
    FROM (
        SELECT height, -1 AS index, NULL AS hash, NULL AS actions, events FROM blocks
        UNION ALL
        SELECT height, index, hash, actions, events FROM transactions
        ORDER BY height, index
    ) AS stored
    WHERE events @? '$[*].committee';

    -- The restart takes the next height, and its genesis is the next block's parent.
    UPDATE indexer SET genesis_hash = genesis, height = kept + 1, hash = genesis;
    CREATE TEMPORARY TABLE restart_changes ON COMMIT DROP AS
    SELECT account, asset, -amount AS amount FROM balances;
    RETURN kept + 1;
END $$;

CREATE FUNCTION pg_temp.add_restart_balances(page jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO restart_changes
    SELECT * FROM jsonb_to_recordset(page -> 'items') AS (account text, asset bigint, amount numeric);
$$;

-- A restart ends an epoch, which pays rewards, but it has no block that lists movements.
CREATE FUNCTION pg_temp.end_restart(upgrade jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO movements (height, index, kind, sender, recipient, asset, amount)
    SELECT (SELECT height FROM indexer), row_number() OVER (ORDER BY account, asset) - 1,
        'unrecorded', CASE WHEN sum(amount) < 0 THEN account END,
        CASE WHEN sum(amount) > 0 THEN account END, asset, abs(sum(amount))
    FROM restart_changes GROUP BY account, asset HAVING sum(amount) <> 0;

    -- From protocol version 7, it also voids the open motions without an event. The node has no
    -- state from before the restart, but knows the epoch in which its version began.
    UPDATE motions SET status = 'voided', ended_height = indexer.height
    FROM indexer, jsonb_to_record(upgrade) AS version (number integer, since bigint)
    WHERE status = 'open' AND (number > 7 OR number = 7
        AND NOT EXISTS (SELECT FROM blocks WHERE height = indexer.height - 1 AND epoch < since));
$$;
