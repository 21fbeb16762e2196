-- The part of ingest.sql for committees, motions and candidates. Motions come from blocks, because
-- the chain's state drops their actions when they end.

-- The events of one transaction, or those that precede a block's transactions.
CREATE FUNCTION pg_temp.add_committee_events(at_height bigint, tx text, actions jsonb, events jsonb)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    event jsonb;
    -- Each of these emits one motionOpened, in order.
    openings jsonb := jsonb_path_query_array(actions, '$[*] ? (@.type == "openMotion").actions');
BEGIN
    FOR event IN SELECT jsonb_path_query(events, '$[*] ? (exists(@.committee))') LOOP
        CASE event ->> 'type'
        WHEN 'membersChanged' THEN
            PERFORM pg_temp.put_committee(event ->> 'committee', event, event -> 'members');
        WHEN 'committeeDissolved' THEN
            UPDATE committees SET dissolved_height = at_height
            WHERE address = event ->> 'committee';
            DELETE FROM committee_members WHERE committee = event ->> 'committee';
        WHEN 'motionOpened' THEN
            PERFORM pg_temp.put_motion(event || jsonb_build_object(
                'id', event -> 'motion', 'openedHeight', at_height, 'actions', openings -> 0));
            openings := openings - 0;
            PERFORM pg_temp.put_motion_vote(event || jsonb_build_object(
                'member', event -> 'author', 'approves', true), at_height);
        WHEN 'motionVoted' THEN
            PERFORM pg_temp.put_motion_vote(event, at_height);
        WHEN 'motionWaiting' THEN
            -- The new expiry depends on the chain's rules, so it is read from the node.
            UPDATE motions SET expires_at = NULL WHERE id = (event ->> 'motion')::bigint;
        WHEN 'motionEnded' THEN
            PERFORM pg_temp.end_motion(event, at_height, tx);
        ELSE
            NULL;
        END CASE;
        -- A change of members and a suspension both void the open motions.
        PERFORM pg_temp.end_motion(
            event || jsonb_build_object('motion', id, 'status', 'voided'), at_height, tx)
        FROM jsonb_array_elements(event -> 'voided') AS id;
    END LOOP;
END $$;

CREATE FUNCTION pg_temp.put_committee(account text, c jsonb, members jsonb) RETURNS void
LANGUAGE sql AS $$
    INSERT INTO committees
    VALUES (account, c ->> 'name', (c -> 'elected')::boolean, (c -> 'threshold')::integer,
        pg_temp.to_time(c ->> 'termEndMs'))
    ON CONFLICT (address) DO UPDATE
    SET threshold = excluded.threshold, term_ends_at = excluded.term_ends_at;

    DELETE FROM committee_members WHERE committee = account;
    INSERT INTO committee_members SELECT account, jsonb_array_elements_text(members);
$$;

-- Leaves the status and any known vote to the events.
CREATE FUNCTION pg_temp.put_motion(m jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO motions
        (id, committee, author, title, content_hash, actions, opened_height, expires_at)
    VALUES ((m ->> 'id')::bigint, m ->> 'committee', m ->> 'author', m ->> 'title',
        m ->> 'contentHash', m -> 'actions', (m ->> 'openedHeight')::bigint,
        pg_temp.to_time(m ->> 'expiresMs'))
    ON CONFLICT (id) DO UPDATE SET actions = excluded.actions, expires_at = excluded.expires_at;

    INSERT INTO motion_votes
    SELECT (m ->> 'id')::bigint, jsonb_array_elements_text(m -> list), list = 'approvals'
    FROM unnest(ARRAY['approvals', 'rejections']) AS list
    ON CONFLICT DO NOTHING;
$$;

CREATE FUNCTION pg_temp.put_motion_vote(event jsonb, at_height bigint) RETURNS void
LANGUAGE sql AS $$
    INSERT INTO motion_votes
    VALUES ((event ->> 'motion')::bigint, event ->> 'member', (event -> 'approves')::boolean,
        at_height)
    ON CONFLICT (motion, member) DO UPDATE SET approves = excluded.approves, height = at_height;
$$;

-- A voided motion ends with the event that voids it, not with the later refund of its deposit.
CREATE FUNCTION pg_temp.end_motion(event jsonb, at_height bigint, tx text) RETURNS void
LANGUAGE sql AS $$
    INSERT INTO motions (id, committee, status, ended_height, ended_tx)
    VALUES ((event ->> 'motion')::bigint, event ->> 'committee', event ->> 'status', at_height, tx)
    ON CONFLICT (id) DO UPDATE SET status = excluded.status, ended_height = at_height, ended_tx = tx
    WHERE motions.status = 'open';
$$;

-- Adds the listed committees that no event has announced, and returns their unknown open motions.
CREATE FUNCTION pg_temp.sweep_committees(page jsonb) RETURNS SETOF bigint LANGUAGE sql AS $$
    SELECT pg_temp.put_committee(
        c ->> 'address', c, jsonb_path_query_array(c, '$.members[*].account'))
    FROM jsonb_array_elements(page -> 'items') AS c
    WHERE NOT EXISTS (SELECT FROM committees WHERE address = c ->> 'address');

    SELECT queued::bigint FROM jsonb_path_query(page, '$.items[*].queue[*]') AS queued
    WHERE NOT EXISTS (SELECT FROM motions WHERE id = queued::bigint);
$$;

-- A hold moves an expiry without an event, so a sweep also reads the motions that can be held.
CREATE FUNCTION pg_temp.stale_expiries(is_sweep boolean) RETURNS SETOF bigint LANGUAGE sql AS $$
    SELECT id FROM motions WHERE status = 'open' AND expires_at IS NULL
    UNION
    SELECT id FROM motions JOIN committees ON address = committee
    WHERE is_sweep AND elected AND opened_height IS NOT NULL
        AND (status = 'open' OR expires_at IS NULL);
$$;

CREATE FUNCTION pg_temp.put_expiry(m jsonb) RETURNS void LANGUAGE sql AS $$
    UPDATE motions SET expires_at = pg_temp.to_time(m ->> 'expiresMs')
    WHERE id = (m ->> 'id')::bigint;
$$;

-- Keeps the votes that the node no longer has.
CREATE FUNCTION pg_temp.put_candidates(id bigint, election jsonb) RETURNS void LANGUAGE sql AS $$
    DELETE FROM candidates
    WHERE proposal = id
        AND NOT jsonb_path_query_array(election, '$.candidates[*].account') ? candidate;

    INSERT INTO candidates
    SELECT id, account, ordinality, deposit, CASE WHEN election ? 'minimumVotes' THEN votes END,
        seated
    FROM ROWS FROM (jsonb_to_recordset(election -> 'candidates')
        AS (account text, deposit numeric, votes numeric, seated boolean)) WITH ORDINALITY
    ON CONFLICT (proposal, candidate) DO UPDATE
    SET number = excluded.number, deposit = excluded.deposit, seated = excluded.seated,
        votes = coalesce(excluded.votes, candidates.votes);
$$;
