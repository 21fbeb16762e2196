-- Unpacks API responses into the tables of schema.sql. Runs on every connection: the functions
-- are temporary, so they always match the binary.

-- The tables may not exist yet.
SET check_function_bodies = off;
-- Compiling these statements takes longer than running them.
SET jit = off;
-- Release the lock soon after the indexer or its host dies.
SET client_connection_check_interval = '500ms';
SET tcp_keepalives_idle = 30;
SET tcp_keepalives_interval = 10;
SET tcp_keepalives_count = 3;

-- One lock per schema. Waits briefly, because a killed indexer's session may still be ending.
CREATE FUNCTION pg_temp.take_lock() RETURNS boolean LANGUAGE plpgsql SET lock_timeout = '5s' AS $$
BEGIN
    PERFORM pg_advisory_lock(hashtext('althing-indexer'), hashtext(current_schema()));
    RETURN true;
EXCEPTION WHEN lock_not_available THEN
    RETURN false;
END $$;

-- 0 without tables.
CREATE FUNCTION pg_temp.schema_version() RETURNS integer LANGUAGE plpgsql AS $$
BEGIN
    IF getdatabaseencoding() <> 'UTF8' THEN
        RAISE 'The database cannot store all text. Create it with ENCODING ''UTF8''.';
    END IF;
    IF to_regclass(quote_ident(current_schema()) || '.indexer') IS NULL THEN
        RETURN 0;
    END IF;
    IF EXISTS (SELECT FROM indexer WHERE schema_version > 3) THEN
        RAISE 'The database has a newer schema. Upgrade althing-indexer.';
    END IF;
    -- The table has no row before the first block.
    RETURN (SELECT column_default::integer FROM information_schema.columns
        WHERE (table_schema, table_name, column_name)
            = (current_schema(), 'indexer', 'schema_version'));
END $$;

CREATE FUNCTION pg_temp.refuse_fork(height bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    RAISE 'The node''s chain does not continue from indexed block %: the hashes differ. '
        'Use another node, or an empty database.', height;
END $$;

CREATE FUNCTION pg_temp.check_chain(status jsonb) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    tip record;
BEGIN
    SELECT * INTO tip FROM indexer;
    IF tip.genesis_hash <> status ->> 'genesisHash' THEN
        RAISE 'The node is on another chain: % (genesis %). The database holds % (genesis %). '
            'Check --node and --database.',
            status ->> 'chainID', status ->> 'genesisHash', tip.chain_id, tip.genesis_hash;
    END IF;
    IF tip.height = (status -> 'height')::bigint AND tip.hash <> status ->> 'hash' THEN
        PERFORM pg_temp.refuse_fork(tip.height);
    END IF;
END $$;

CREATE FUNCTION pg_temp.start(status jsonb, opening bigint) RETURNS void LANGUAGE sql AS $$
    INSERT INTO indexer (chain_id, genesis_hash, opening_height, height, hash)
    VALUES (status ->> 'chainID', status ->> 'genesisHash', opening, opening,
        CASE WHEN opening = (status -> 'height')::bigint THEN status ->> 'hash' END);
$$;

CREATE FUNCTION pg_temp.add_opening_balances(page jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO movements (height, index, kind, recipient, asset, amount)
    SELECT opening_height,
        coalesce((SELECT index FROM movements ORDER BY height DESC, index DESC LIMIT 1), -1)
            + row_number() OVER (),
        'opening', account, asset, amount
    FROM indexer,
        jsonb_to_recordset(page -> 'items') AS (account text, asset bigint, amount numeric);
$$;

CREATE FUNCTION pg_temp.to_time(milliseconds text) RETURNS timestamptz LANGUAGE sql AS $$
    SELECT to_timestamp(milliseconds::numeric / 1000);
$$;

-- One statement, so the cursor commits with the rows.
CREATE FUNCTION pg_temp.add_blocks(page jsonb) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    tip record;
    item jsonb;
BEGIN
    SELECT height, hash INTO STRICT tip FROM indexer FOR UPDATE;
    FOR i IN 0 .. jsonb_array_length(page -> 'items') - 1 LOOP
        item := page #> ARRAY['items', i::text];
        IF (item #> '{block,height}')::bigint <> tip.height + 1 THEN
            RAISE 'The node sent block % after block %, which would leave a gap. Use another node.',
                item #> '{block,height}', tip.height;
        END IF;
        IF item ->> 'parentHash' <> tip.hash THEN
            PERFORM pg_temp.refuse_fork(tip.height);
        END IF;
        IF jsonb_typeof(item -> 'movements') IS DISTINCT FROM 'array' THEN
            RAISE 'The node has no movements for block %, which would leave a gap in the balances. '
                'Use another node, or index into an empty database.', tip.height + 1;
        END IF;
        tip.height := tip.height + 1;
        tip.hash := item #>> '{block,hash}';
        PERFORM pg_temp.add_block(tip.height, item);
    END LOOP;
    UPDATE indexer SET height = tip.height, hash = tip.hash;
END $$;

CREATE FUNCTION pg_temp.add_block(at_height bigint, item jsonb) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO blocks
    SELECT at_height, hash, item ->> 'parentHash', pg_temp.to_time("timeMs"), epoch, proposer,
        transactions, "gasUsed", "stateRoot", item -> 'events'
    FROM jsonb_to_record(item -> 'block') AS (hash text, "timeMs" text, epoch bigint,
        proposer integer, transactions integer, "gasUsed" numeric, "stateRoot" text);

    INSERT INTO transactions
    SELECT at_height, index, hash, sender, "feePayer", lane, sequence, code, error, fee, "gasUsed",
        "memoText", decode(memo, 'hex'), actions, events
    FROM jsonb_to_recordset(item -> 'transactions') AS (index integer, hash text, sender text,
        "feePayer" text, lane integer, sequence numeric, code text, error text, fee numeric,
        "gasUsed" numeric, "memoText" text, memo text, actions jsonb, events jsonb);

    INSERT INTO movements
    SELECT at_height, ordinality - 1, tx, kind, "from", "to", asset, amount, proposal
    FROM ROWS FROM (jsonb_to_recordset(item -> 'movements') AS (tx text, kind text, "from" text,
        "to" text, asset bigint, amount numeric, proposal bigint)) WITH ORDINALITY;

    -- Ballots newest first, so that a voter's last one in the block stays; then take-backs.
    PERFORM pg_temp.add_governance_event(at_height, event)
    FROM jsonb_array_elements(
        jsonb_path_query_array(item, '$.events[*] ? (@.proposal > 0)')
            || jsonb_path_query_array(item, '$.transactions[*].events[*] ? (@.proposal > 0)')
    ) WITH ORDINALITY AS events (event, n)
    ORDER BY event ->> 'type' = 'powerTakenBack', n DESC;

    PERFORM pg_temp.add_committee_events(at_height, tx ->> 'hash', tx -> 'actions', tx -> 'events')
    FROM jsonb_array_elements(jsonb_build_object('events', item -> 'events')
        || jsonb_path_query_array(item, '$.transactions[*] ? (exists(@.events[*].committee))')
    ) AS tx;

    -- No event names the election when a candidate reclaims a deposit.
    INSERT INTO indexer_queue (proposal)
    SELECT proposal FROM movements WHERE height = at_height AND kind = 'refund' AND proposal > 0
    ON CONFLICT DO NOTHING;
END $$;

-- Events carry each ballot's power, so that survives even if the node has dropped the ballot.
-- A row read from the node may already be newer than the event: a ballot's height only rises,
-- and its power only falls.
CREATE FUNCTION pg_temp.add_governance_event(at_height bigint, event jsonb) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
    id bigint := event ->> 'proposal';
    account text := '';
BEGIN
    IF event ->> 'type' = 'ballotCast' THEN
        account := event ->> 'voter';
        INSERT INTO ballots (proposal, voter, height, yes, no, abstain, veto)
        SELECT id, account, at_height, yes, no, abstain, veto
        FROM jsonb_populate_record(NULL::ballots, event -> 'power')
        ON CONFLICT (proposal, voter) DO UPDATE
        SET height = at_height, yes = excluded.yes, no = excluded.no, abstain = excluded.abstain,
            veto = excluded.veto, ranks = NULL, allocation = NULL, approved = NULL, reason = NULL
        WHERE at_height > coalesce(ballots.height, 0);
    ELSIF event ->> 'type' = 'powerTakenBack' THEN
        INSERT INTO ballots (proposal, voter, yes, no, abstain, veto)
        SELECT id, event ->> 'representative', yes, no, abstain, veto
        FROM jsonb_populate_record(NULL::ballots, event -> 'power')
        ON CONFLICT (proposal, voter) DO UPDATE
        SET yes = excluded.yes, no = excluded.no, abstain = excluded.abstain, veto = excluded.veto
        WHERE excluded.power < ballots.power;
    END IF;
    INSERT INTO indexer_queue VALUES (id, account) ON CONFLICT DO NOTHING;
END $$;

-- Queues the listed proposals that are new, still open, or archived differently than before.
CREATE FUNCTION pg_temp.sweep(page jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO indexer_queue (proposal)
    SELECT id
    FROM jsonb_to_recordset(page -> 'items') AS listed (id bigint, archive jsonb)
    LEFT JOIN proposals AS stored USING (id)
    WHERE stored.id IS NULL OR stored.status IN ('draft', 'deposit', 'voting', 'queued')
        OR stored.archive IS DISTINCT FROM listed.archive
    ON CONFLICT DO NOTHING;
$$;

-- Keeps the text and dates that the node no longer has. Returns whether to list all ballots,
-- rather than request the queued ones individually.
CREATE FUNCTION pg_temp.put_proposal(p jsonb) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    number bigint := p ->> 'id';
    is_new boolean;
    has_text boolean := NOT coalesce(p #> '{archive,missing}' ? 'text', false);
    content jsonb := CASE WHEN has_text THEN p END;
BEGIN
    INSERT INTO proposals (id, proposer) VALUES (number, p ->> 'proposer') ON CONFLICT DO NOTHING;
    is_new := FOUND;

    UPDATE proposals
    SET content_hash = p ->> 'contentHash', title = content ->> 'title', body = content ->> 'body',
        actions = content -> 'actions', options = content -> 'options',
        documents = content -> 'documents'
    WHERE id = number AND (content_hash <> p ->> 'contentHash' OR title IS NULL);

    UPDATE proposals
    SET submitted_at = pg_temp.to_time(p ->> 'submittedAtMs'),
        opens_at = pg_temp.to_time(p ->> 'opensAtMs'), ends_at = pg_temp.to_time(p ->> 'endsAtMs')
    WHERE id = number AND NOT coalesce(p #> '{archive,missing}' ? 'timeline', false);

    -- A count that the node no longer has is kept only if it was final.
    UPDATE proposals
    SET winners = (SELECT winners FROM jsonb_to_record(p) AS won (winners integer[])),
        approval = coalesce(
            p #> '{tally,approval}', CASE WHEN status = p ->> 'status' THEN approval END)
    WHERE id = number;

    UPDATE proposals
    SET status = p ->> 'status', track = p ->> 'track', winner = (p ->> 'winner')::integer,
        total_power = (p ->> 'totalPower')::numeric, archive = p -> 'archive',
        (yes, no, abstain, veto) = (
            SELECT yes, no, abstain, veto FROM jsonb_populate_record(NULL::ballots, p -> 'tally'))
    WHERE id = number;

    PERFORM pg_temp.put_candidates(number, p -> 'election');

    -- A page holds 100 ballots.
    RETURN is_new OR p ? 'archive' OR ceil((p #>> '{tally,ballots}')::numeric / 100)
        < (SELECT count(*) FROM indexer_queue WHERE proposal = number AND voter <> '');
END $$;

CREATE FUNCTION pg_temp.put_ballots(id bigint, items jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO ballots (proposal, voter, height, yes, no, abstain, veto, own_power, ranks, reason,
        allocation, approved)
    SELECT id, voter, height, yes, no, abstain, veto, own, ranks, reason, allocation, approved
    FROM jsonb_to_recordset(nullif(items, '[null]'))
            AS b (voter text, height bigint, amounts jsonb, own numeric, ranks int[], reason text,
                allocation jsonb, approved int[]),
        jsonb_to_record(amounts) AS a (yes numeric, no numeric, abstain numeric, veto numeric)
    ON CONFLICT (proposal, voter) DO UPDATE
    SET height = excluded.height, yes = excluded.yes, no = excluded.no, abstain = excluded.abstain,
        veto = excluded.veto, own_power = excluded.own_power, ranks = excluded.ranks,
        reason = excluded.reason, allocation = excluded.allocation, approved = excluded.approved
    WHERE excluded.height >= coalesce(ballots.height, 0) AND excluded.power <= ballots.power;
$$;
