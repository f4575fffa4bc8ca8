--
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE event_store (
    id uuid NOT NULL,
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    sequence_no bigint NOT NULL,
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_revision integer DEFAULT 0 NOT NULL,
    payload json NOT NULL,
    metadata json,
    occurred_at timestamp with time zone DEFAULT now() NOT NULL,
    partition_key smallint NOT NULL,
    global_position bigint NOT NULL
);
CREATE FUNCTION moontide_append(store event_store, aggregate_type text, aggregate_id text, expected text, types text[], payloads json[], metadata json[] DEFAULT NULL::json[], ids uuid[] DEFAULT NULL::uuid[], revisions integer[] DEFAULT NULL::integer[], times timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(id uuid, sequence_no bigint, global_position bigint, repeated boolean)
    LANGUAGE plpgsql
    SET search_path TO '@schema@'
    SET standard_conforming_strings TO 'on'
    AS $_$
#variable_conflict use_column
DECLARE
    of_type     CONSTANT text := $2;
    of_id       CONSTANT text := $3;
    now_is      CONSTANT timestamptz := clock_timestamp();
    count_is    CONSTANT integer := coalesce(cardinality(types), 0);
    event_id    uuid;
    event_type  text;
    revision    integer;
    payload     json;
    about       json;
    document    text;
    happened_at timestamptz;
    stored      EVENT_STORE%ROWTYPE;
    differs     text;
    rewritten   text;
    last_no     bigint;
    partition   bigint := 2166136261;
    position    bigint;
    judged      boolean := false;
    octet       integer;
    random      bytea;
    missing_key text;
    tag_guard   regproc;
    checked     CONSTANT text := 'moontide.keys_checked_'
                                 || 'EVENT_STORE'::regclass::oid;
BEGIN
    IF of_type IS NULL OR length(of_type) NOT BETWEEN 1 AND 255 THEN
        RAISE EXCEPTION 'aggregate_type must have 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF of_id IS NULL OR length(of_id) NOT BETWEEN 1 AND 255 THEN
        RAISE EXCEPTION 'aggregate_id must have 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF expected IS NULL OR expected !~ '^(any|none|[0-9]{1,18})$' THEN
        RAISE EXCEPTION 'expected is invalid; use "any", "none" or the '
            'sequence number of the last event' USING ERRCODE = '22023';
    END IF;
    IF coalesce(cardinality(payloads), 0) <> count_is
       OR coalesce(cardinality(metadata), count_is) <> count_is
       OR coalesce(cardinality(ids), count_is) <> count_is
       OR coalesce(cardinality(revisions), count_is) <> count_is
       OR coalesce(cardinality(times), count_is) <> count_is
    THEN
        RAISE EXCEPTION 'the arrays have different lengths; each needs one '
            'element per event' USING ERRCODE = '22023';
    END IF;
    IF greatest(array_ndims(types), array_ndims(payloads), array_ndims(ids),
                array_ndims(metadata), array_ndims(revisions),
                array_ndims(times)) > 1 THEN
        RAISE EXCEPTION 'the arrays must have one dimension'
            USING ERRCODE = '22023';
    END IF;
    -- Some drivers send arrays that start at 0. A slice starts at 1.
    types := types[:];
    payloads := payloads[:];
    metadata := metadata[:];
    ids := ids[:];
    revisions := revisions[:];
    times := times[:];
    -- FNV-1a of 32 bits over the bytes of the id, as every host computes it
    FOR i IN 0 .. octet_length(convert_to(of_id, 'UTF8')) - 1 LOOP
        octet := get_byte(convert_to(of_id, 'UTF8'), i);
        partition := ((partition # octet) * 16777619) & 4294967295;
    END LOOP;
    SELECT partition % m.partitions INTO STRICT partition
      FROM PARTITION_METADATA AS m WHERE m.id = 1;
    -- Only the unique keys detect concurrent writers. A key on some of the
    -- columns is stricter, and the keys behind a view cannot be checked. The
    -- query is slow, so a session remembers its success.
    IF current_setting(checked, true) IS DISTINCT FROM 'on' THEN
        SELECT array_to_string(k.names, ', ') INTO missing_key
          FROM (VALUES ('{aggregate_type,aggregate_id,sequence_no}'::name[]),
                       ('{id}')) AS k (names)
          JOIN pg_catalog.pg_class AS c
            ON c.oid = 'EVENT_STORE'::regclass
           AND c.relkind IN ('r', 'p')
         WHERE NOT EXISTS (
               SELECT FROM pg_catalog.pg_index AS x
                WHERE x.indrelid = c.oid AND x.indisunique AND x.indisvalid
                  AND x.indpred IS NULL
                  AND x.indkey[0:x.indnkeyatts - 1] <@ ARRAY(
                          SELECT a.attnum FROM pg_catalog.pg_attribute AS a
                           WHERE a.attrelid = c.oid
                             AND a.attname = ANY (k.names)));
        IF missing_key IS NOT NULL THEN
            RAISE EXCEPTION 'table EVENT_STORE has no unique key on '
                '(%); add the key as `moontide schema print` shows it',
                missing_key USING ERRCODE = 'MT004';
        END IF;
        PERFORM set_config(checked, 'on', false);
    END IF;
    -- The transaction has its id before it draws a position: the high-water
    -- mark waits for ids.
    PERFORM pg_current_xact_id();
    IF (SELECT m.high_water_mark FROM HIGH_WATER_MARK_STORE AS m
         WHERE m.topic_name = 'event-store')
       > (SELECT s.last_value FROM EVENT_STORE_GLOBAL_POSITION AS s)
    THEN
        RAISE EXCEPTION 'the event store ends below its high-water mark: this '
            'is an older copy of the database' USING ERRCODE = 'MT003';
    END IF;
    -- With tags, their locks come before the positions; see the script "tags".
    SELECT t.tgfoid INTO tag_guard FROM pg_catalog.pg_trigger AS t
     WHERE t.tgrelid = 'EVENT_STORE'::regclass
       AND t.tgname = 'moontide_tags';
    IF FOUND THEN
        EXECUTE format('SELECT %s($1, $2, $3)', tag_guard)
          USING types, revisions::bigint[], payloads;
    END IF;
    SELECT coalesce(max(e.sequence_no), -1) INTO last_no
      FROM EVENT_STORE AS e
     WHERE e.aggregate_type = of_type AND e.aggregate_id = of_id;
    FOR number IN 1 .. count_is LOOP
        event_type := types[number];
        IF event_type IS NULL OR length(event_type) NOT BETWEEN 1 AND 255 THEN
            RAISE EXCEPTION 'event %: type must have 1 to 255 characters',
                number USING ERRCODE = '22023';
        END IF;
        payload := payloads[number];
        IF payload IS NULL THEN
            RAISE EXCEPTION 'event %: payload is missing', number
                USING ERRCODE = '22023';
        END IF;
        about := metadata[number];
        IF json_typeof(about) <> 'object' THEN
            RAISE EXCEPTION 'event %: metadata is not a JSON object', number
                USING ERRCODE = '22023';
        END IF;
        -- What the server's own check lets through and no host reads.
        FOREACH document IN ARRAY ARRAY[payload::text, about::text] LOOP
            IF document ~* '\\ud[89a-f]' AND document !~*
               '^([^\\]|\\[^u]|\\u(?!d[89a-f])|\\ud[89ab]..\\ud[c-f]..)*$'
            THEN
                RAISE EXCEPTION 'event %: not valid JSON: a string has an '
                    'unpaired surrogate', number USING ERRCODE = '22023';
            END IF;
            IF length(translate(document, '[{', '')) < length(document) - 512
               AND (SELECT max(d.depth) FROM (
                        SELECT sum(CASE WHEN b.sign IN ('[', '{') THEN 1
                                        ELSE -1 END) OVER (ORDER BY b.n)
                          FROM string_to_table(regexp_replace(document,
                                   '"(\\.|[^"\\])*"|[^][{}"]+', '', 'g'), NULL)
                               WITH ORDINALITY AS b (sign, n)) AS d (depth))
                   > 512
            THEN
                RAISE EXCEPTION 'event %: JSON nests deeper than 512 levels',
                    number USING ERRCODE = '22023';
            END IF;
        END LOOP;
        revision := coalesce(revisions[number], 0);
        IF revision < 0 THEN
            RAISE EXCEPTION 'event %: revision must not be negative', number
                USING ERRCODE = '22023';
        END IF;
        happened_at := coalesce(times[number], now_is);
        IF happened_at NOT BETWEEN '0001-01-01 00:00:00+00 BC'
                               AND '9999-12-31 23:59:59.999999+00' THEN
            RAISE EXCEPTION 'event %: the time must be in the years 0 to '
                '9999', number USING ERRCODE = '22023';
        END IF;
        event_id := ids[number];
        IF event_id IS NOT NULL THEN
            SELECT * INTO stored FROM EVENT_STORE AS e
             WHERE e.id = event_id;
            -- A writer may have privileges on its own event table only.
            /* for each other event table:
            IF NOT FOUND AND has_table_privilege(
                   to_regclass('OTHER_TABLE'), 'SELECT') THEN
                SELECT * INTO stored FROM OTHER_TABLE AS e
                 WHERE e.id = event_id;
            END IF;
            */
            IF FOUND THEN
                rewritten := CASE
                    WHEN stored.payload::text <> payload::text THEN 'payload'
                    WHEN stored.metadata::text IS DISTINCT FROM about::text
                    THEN 'metadata'
                END;
                -- The original of an erased event is a repeat. The table of
                -- erased events is optional.
                IF rewritten IS NOT NULL AND has_table_privilege(
                       to_regclass('MOONTIDE_ERASED_EVENTS'), 'SELECT') THEN
                    IF EXISTS (SELECT FROM MOONTIDE_ERASED_EVENTS AS x
                                WHERE x.event_id = stored.id) THEN
                        rewritten := NULL;
                    END IF;
                END IF;
                differs := CASE
                    WHEN stored.aggregate_type <> of_type THEN 'aggregate_type'
                    WHEN stored.aggregate_id <> of_id THEN 'aggregate_id'
                    WHEN stored.event_type <> event_type THEN 'type'
                    WHEN stored.event_revision <> revision THEN 'revision'
                    WHEN rewritten IS NOT NULL THEN rewritten
                    WHEN times[number] IS NOT NULL
                         AND stored.occurred_at <> happened_at
                    THEN 'occurred_at'
                END;
                IF differs IS NOT NULL THEN
                    RAISE EXCEPTION 'event %: id % is stored at position % with '
                        'another %; use a new id', number, event_id,
                        stored.global_position, differs USING ERRCODE = 'MT002';
                END IF;
                id := event_id;
                sequence_no := stored.sequence_no;
                global_position := stored.global_position;
                repeated := true;
                RETURN NEXT;
                CONTINUE;
            END IF;
        ELSE
            -- version 7: milliseconds, the place in this call, chance
            random := overlay(uuid_send(gen_random_uuid()) PLACING substring(
                int8send(floor(extract(epoch FROM now_is) * 1000)::bigint)
                FROM 3) FROM 1 FOR 6);
            random := set_byte(random, 6, 112 | (number >> 8 & 15));
            random := set_byte(random, 7, number & 255);
            event_id := encode(random, 'hex')::uuid;
        END IF;
        IF NOT judged AND expected <> 'any'
           AND last_no <> (CASE expected WHEN 'none' THEN -1
                           ELSE expected::bigint END)
        THEN
            RAISE EXCEPTION 'stream % "%": expected %, but %', of_type, of_id,
                CASE expected WHEN 'none' THEN 'no event'
                ELSE 'sequence number ' || expected END,
                CASE last_no WHEN -1 THEN 'it has no event yet'
                ELSE 'its last event has sequence number ' || last_no END
                USING ERRCODE = 'MT001';
        END IF;
        judged := true;
        last_no := last_no + 1;
        position := nextval('EVENT_STORE_GLOBAL_POSITION');
        BEGIN
            INSERT INTO EVENT_STORE
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (event_id, of_id, of_type, last_no, event_type, revision,
                    payload, about, happened_at, partition, position);
        EXCEPTION WHEN unique_violation THEN
            RAISE EXCEPTION 'another writer appended to the same stream at the '
                'same time (%); retry the transaction', SQLERRM
                USING ERRCODE = '40001';
        END;
        id := event_id;
        sequence_no := last_no;
        global_position := position;
        repeated := false;
        RETURN NEXT;
    END LOOP;
    -- A server whose queue of notifications is full refuses to commit: well
    -- before that nothing is sent, and hosts find out by polling.
    IF current_setting('moontide.notify', true) IN ('on', 'true', 'yes', '1')
       AND pg_notification_queue_usage() < 0.5
    THEN
        PERFORM pg_notify(
            'moontide_' || 'HIGH_WATER_MARK_STORE'::regclass::oid, '');
    END IF;
END
$_$;
CREATE FUNCTION moontide_emit(type text, payload json, key text DEFAULT NULL::text, metadata json DEFAULT NULL::json, event_id uuid DEFAULT NULL::uuid, revision integer DEFAULT NULL::integer, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone) RETURNS TABLE(id uuid, global_position bigint, repeated boolean)
    LANGUAGE plpgsql
    SET search_path TO '@schema@'
    SET standard_conforming_strings TO 'on'
    AS $_$
#variable_conflict use_variable
DECLARE
    now_is    CONSTANT timestamptz := clock_timestamp();
    fault     text;
    document  text;
    stored    record;
    hashed    bytea;
    partition bigint := 2166136261;
BEGIN
    revision := coalesce(revision, 0);
    fault := CASE
        WHEN type IS NULL OR length(type) NOT BETWEEN 1 AND 255 THEN
            'type must have 1 to 255 characters'
        WHEN length(key) NOT BETWEEN 1 AND 255 THEN
            'key must be NULL or have 1 to 255 characters'
        WHEN payload IS NULL THEN 'payload is missing'
        WHEN json_typeof(metadata) <> 'object' THEN
            'metadata is not a JSON object'
        WHEN revision < 0 THEN 'revision must not be negative'
        WHEN occurred_at NOT BETWEEN '0001-01-01 00:00:00+00 BC'
                                 AND '9999-12-31 23:59:59.999999+00' THEN
            'occurred_at must be in the years 0 to 9999'
        END;
    -- The server accepts some JSON that a host cannot read.
    FOREACH document IN ARRAY ARRAY[payload::text, metadata::text] LOOP
        IF document ~* '\\ud[89a-f]' AND document !~*
           '^([^\\]|\\[^u]|\\u(?!d[89a-f])|\\ud[89ab]..\\ud[c-f]..)*$'
        THEN
            fault := 'not valid JSON: a string has an unpaired surrogate';
        ELSIF length(translate(document, '[{', '')) < length(document) - 512
           AND (SELECT max(d.depth) FROM (
                    SELECT sum(CASE WHEN b.sign IN ('[', '{') THEN 1
                                    ELSE -1 END) OVER (ORDER BY b.n)
                      FROM string_to_table(regexp_replace(document,
                               '"(\\.|[^"\\])*"|[^][{}"]+', '', 'g'), NULL)
                           WITH ORDINALITY AS b (sign, n)) AS d (depth)) > 512
        THEN
            fault := 'JSON nests deeper than 512 levels';
        END IF;
    END LOOP;
    -- The listeners of a typed event would never see a captured one.
    IF has_table_privilege(to_regclass('MOONTIDE_TYPED_TYPES'), 'SELECT') THEN
        IF EXISTS (SELECT FROM MOONTIDE_TYPED_TYPES AS t
                    WHERE t.event_type = type) THEN
            fault := type || ' is a typed event; use moontide_enqueue';
        END IF;
    END IF;
    IF fault IS NOT NULL THEN
        RAISE EXCEPTION '%', fault USING ERRCODE = '22023';
    END IF;
    IF event_id IS NOT NULL THEN
        -- Only the unique key detects a concurrent writer of the same id. The
        -- keys behind a view cannot be checked.
        IF EXISTS (
            SELECT FROM pg_catalog.pg_class AS c
             WHERE c.oid = 'EVENT_CAPTURE_RECORDS'::regclass
               AND c.relkind IN ('r', 'p') AND NOT EXISTS (
                   SELECT FROM pg_catalog.pg_index AS x
                     JOIN pg_catalog.pg_attribute AS a
                       ON a.attrelid = c.oid AND a.attnum = x.indkey[0]
                    WHERE x.indrelid = c.oid AND x.indisunique AND x.indisvalid
                      AND x.indpred IS NULL AND x.indnkeyatts = 1
                      AND a.attname = 'id'))
        THEN
            RAISE EXCEPTION 'table EVENT_CAPTURE_RECORDS has no unique '
                'key on (id); add the key as `moontide schema print` shows it'
                USING ERRCODE = 'MT004';
        END IF;
        SELECT * INTO stored FROM EVENT_CAPTURE_RECORDS AS e
         WHERE e.id = event_id;
        IF FOUND THEN
            fault := CASE
                WHEN stored.event_type <> type THEN 'type'
                WHEN stored.message_key IS DISTINCT FROM key THEN 'key'
                WHEN stored.event_revision <> revision THEN 'revision'
                WHEN stored.payload::text <> payload::text THEN 'payload'
                WHEN stored.metadata::text IS DISTINCT FROM metadata::text THEN
                    'metadata'
                WHEN stored.occurred_at <> occurred_at THEN 'occurred_at'
                END;
            IF fault IS NOT NULL THEN
                RAISE EXCEPTION 'id % is stored at position % with another %; '
                    'use a new id', event_id, stored.global_position, fault
                    USING ERRCODE = 'MT002';
            END IF;
            RETURN QUERY SELECT event_id, stored.global_position::bigint, true;
            RETURN;
        END IF;
    END IF;
    -- UUID version 7: milliseconds, then the random bits of a version 4.
    id := coalesce(event_id, overlay(gen_random_uuid()::text PLACING
        regexp_replace(lpad(to_hex(floor(extract(epoch FROM now_is) * 1000)::bigint),
                            12, '0'), '^(.{8})(.{4})$', '\1-\2-7') FROM 1)::uuid);
    -- 32-bit FNV-1a, as in every host. An event without a key uses its id.
    hashed := convert_to(coalesce(key, id::text), 'UTF8');
    FOR i IN 0 .. octet_length(hashed) - 1 LOOP
        partition := ((partition # get_byte(hashed, i)) * 16777619) & 4294967295;
    END LOOP;
    SELECT partition % m.partitions INTO STRICT partition
      FROM PARTITION_METADATA AS m WHERE m.id = 1;
    -- The high-water mark waits for transaction ids, so the transaction must
    -- have its id before it draws a position.
    PERFORM pg_current_xact_id();
    IF (SELECT m.high_water_mark FROM HIGH_WATER_MARK_STORE AS m
         WHERE m.topic_name = 'event-capture')
       > (SELECT s.last_value FROM EVENT_CAPTURE_GLOBAL_POSITION AS s)
    THEN
        RAISE EXCEPTION 'the capture topic ends below its high-water mark: this '
            'is an older copy of the database' USING ERRCODE = 'MT003';
    END IF;
    global_position := nextval('EVENT_CAPTURE_GLOBAL_POSITION');
    -- An exception handler would start a subtransaction for each event.
    INSERT INTO EVENT_CAPTURE_RECORDS
           (id, global_position, partition_key, event_type, event_revision,
            payload, metadata, occurred_at, message_key)
    VALUES (id, global_position, partition, type, revision, payload, metadata,
            coalesce(occurred_at, now_is), key)
    ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'another writer stored the id % at the same time; retry '
            'the transaction', id USING ERRCODE = '40001';
    END IF;
    repeated := false;
    RETURN NEXT;
    -- A full notification queue would fail the commit. Hosts also poll.
    IF current_setting('moontide.notify', true) IN ('on', 'true', 'yes', '1')
       AND pg_notification_queue_usage() < 0.5
    THEN
        PERFORM pg_notify(
            'moontide_' || 'HIGH_WATER_MARK_STORE'::regclass::oid, '');
    END IF;
END
$_$;
CREATE FUNCTION moontide_enqueue(type text, payload json, options json DEFAULT NULL::json) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO '@schema@'
    AS $_$
BEGIN
    IF type IS NULL OR length(type) NOT BETWEEN 1 AND 255 THEN
        RAISE EXCEPTION 'type must have 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF payload IS NULL THEN
        RAISE EXCEPTION 'payload is missing' USING ERRCODE = '22023';
    END IF;
    INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload, options)
    VALUES ($1, $2, $3);
    -- A full notification queue would fail the commit. Hosts also poll.
    IF current_setting('moontide.notify', true) IN ('on', 'true', 'yes', '1')
       AND pg_notification_queue_usage() < 0.5
    THEN
        PERFORM pg_notify(
            'moontide_' || 'HIGH_WATER_MARK_STORE'::regclass::oid, '');
    END IF;
END
$_$;
CREATE FUNCTION moontide_event_tags_add(types text[], revisions bigint[], payloads json[], positions bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $_$
DECLARE
    locks   CONSTANT integer := 'MOONTIDE_TAG_RULES'::regclass::oid::integer;
    secret  text;
    tags    text[];
    places  bigint[];
    lowest  bigint;
    pending boolean;
BEGIN
    PERFORM pg_advisory_xact_lock_shared(locks, 1);
    -- This fails if the rules have changed since the caller's snapshot.
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        PERFORM FROM MOONTIDE_TAG_HEADS AS h WHERE h.tag = '' FOR SHARE;
        IF NOT FOUND THEN
            RAISE EXCEPTION 'tags were declared after this transaction began; '
                'retry the transaction' USING ERRCODE = '40001';
        END IF;
    END IF;
    SELECT r.paths INTO secret FROM MOONTIDE_TAG_RULES AS r
     WHERE r.event_type = '';
    -- Strings, booleans and plain integers are hashed here. Any other value,
    -- and JSON that the server cannot take apart, is left to the scripts.
    -- A rule is parsed once per revision, and has no `name` if it lacks that
    -- revision. OFFSET 0 keeps the planner from computing a value once per use.
    WITH members AS MATERIALIZED (
        SELECT k.type, k.revision, r.tag_name, r.pending_tag, m.name
          FROM (SELECT DISTINCT type, coalesce(revision, 0) AS revision
                  FROM unnest(types, revisions) AS e (type, revision)) AS k
          JOIN MOONTIDE_TAG_RULES AS r ON r.event_type = k.type COLLATE "C",
               LATERAL (SELECT r.paths::json -> k.revision::text) AS p (list),
               json_array_elements_text(CASE WHEN json_typeof(p.list) = 'array'
                   THEN p.list ELSE '[null]' END) AS m (name))
    SELECT array_agg(t.tag), array_agg(t.place), min(t.place),
           bool_or(starts_with(t.tag, '?'))
      INTO tags, places, lowest, pending
      FROM (SELECT positions[e.n] AS place,
                   CASE WHEN json_typeof(v.value) IN ('string', 'boolean')
                          OR v.value::text ~ '^(0|-?[1-9][0-9]{0,17})$'
                        THEN left(encode(sha256(convert_to(secret || m.tag_name
                             || '=' || (v.value #>> '{}'), 'UTF8')), 'hex'), 32)
                        ELSE m.pending_tag END COLLATE "C" AS tag
              FROM unnest(types, revisions, payloads)
                   WITH ORDINALITY AS e (type, revision, payload, n)
              JOIN members AS m
                ON m.type = e.type AND m.revision = coalesce(e.revision, 0)
             CROSS JOIN LATERAL (
                   SELECT CASE WHEN m.name IS NULL
                            OR strpos(e.payload::text, chr(92) || 'u0000') > 0
                          THEN '{}' ELSE e.payload -> m.name END
                   OFFSET 0) AS f (value)
             CROSS JOIN LATERAL (
                   SELECT f.value WHERE json_typeof(f.value) <> 'array'
                    UNION ALL
                   SELECT json_array_elements(f.value)
                    WHERE json_typeof(f.value) = 'array') AS v (value)
             WHERE json_typeof(v.value) <> 'null' OFFSET 0) AS t;
    IF tags IS NULL THEN
        RETURN;
    END IF;
    IF pending THEN
        PERFORM pg_advisory_xact_lock(locks, 2);
    END IF;
    -- This locks every head. FOUND stays false if they all exist and no decision
    -- lies after an event, which spares most appends the check below.
    INSERT INTO MOONTIDE_TAG_HEADS AS h (tag, decided)
    SELECT DISTINCT t COLLATE "C", 0 FROM unnest(tags) AS t
     WHERE left(t, 1) <> '?' ORDER BY 1
        ON CONFLICT (tag) DO UPDATE SET decided = h.decided
     WHERE h.decided > lowest;
    IF positions IS NULL THEN
        RETURN;
    END IF;
    -- A writer that drew its positions before it had the locks must not put an
    -- event before a decision that has not seen the event.
    IF FOUND OR pending THEN
        PERFORM FROM unnest(tags, places) AS t (tag, place)
          WHERE t.place < CASE WHEN left(t.tag, 1) = '?'
                THEN (SELECT max(h.decided) FROM MOONTIDE_TAG_HEADS AS h
                       WHERE h.decided > 0)
                ELSE (SELECT h.decided FROM MOONTIDE_TAG_HEADS AS h
                       WHERE h.tag = t.tag COLLATE "C") END;
        IF FOUND THEN
            RAISE EXCEPTION 'a decision on the same tag was faster; retry the '
                'transaction' USING ERRCODE = '40001';
        END IF;
    END IF;
    INSERT INTO MOONTIDE_EVENT_TAGS (tag, global_position)
    SELECT * FROM unnest(tags, places) ON CONFLICT DO NOTHING;
END
$_$;
CREATE FUNCTION moontide_event_tags_guard() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO '@schema@', 'pg_temp'
    AS $$
BEGIN
    PERFORM MOONTIDE_EVENT_TAGS_add(
                array_agg(e.event_type::text),
                array_agg(e.event_revision::bigint),
                array_agg(e.payload::json), array_agg(e.global_position::bigint))
       FROM new_events AS e;
    RETURN NULL;
END
$$;
CREATE FUNCTION moontide_event_tags_guard(types text[], revisions bigint[], payloads json[]) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO '@schema@', 'pg_temp'
    AS $$
BEGIN
    PERFORM MOONTIDE_EVENT_TAGS_add(types, revisions, payloads, NULL);
END
$$;
CREATE FUNCTION moontide_event_tags_watch(store regclass, wanted boolean) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO '@schema@', 'pg_temp'
    AS $$
DECLARE
    caller CONSTANT name := coalesce(nullif(current_setting('role'), 'none'),
                                     session_user);
BEGIN
    IF NOT has_table_privilege(caller, 'MOONTIDE_TAG_RULES', 'INSERT')
       OR NOT has_column_privilege(caller, store, 'global_position', 'SELECT')
    THEN
        RAISE EXCEPTION 'permission denied to change the tags of %', store
            USING ERRCODE = '42501';
    END IF;
    IF wanted THEN
        EXECUTE format('CREATE TRIGGER moontide_tags AFTER INSERT ON %s '
            'REFERENCING NEW TABLE AS new_events FOR EACH STATEMENT '
            'EXECUTE FUNCTION MOONTIDE_EVENT_TAGS_guard()', store);
    ELSE
        EXECUTE format('DROP TRIGGER moontide_tags ON %s', store);
    END IF;
END
$$;
CREATE FUNCTION moontide_time(given text) RETURNS timestamp with time zone
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $_$
DECLARE
    part CONSTANT text[] := regexp_match(given,
        '^([0-9]{4})-(0[1-9]|1[0-2])-([0-9]{2})[Tt ]'
        '((?:[01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](?:[.][0-9]{1,9}0*)?)'
        '(?:[Zz]|([+-](?:[01][0-9]|2[0-3]))(?::?([0-5][0-9]))?)$');
    -- The year 0000 is 1 BC.
    on_day CONSTANT date := make_date(coalesce(nullif(part[1]::int, 0), -1),
                                      part[2]::int, 1) + (part[3]::int - 1);
    utc CONSTANT timestamp := on_day + left(part[4], 15)::time
        - (coalesce(part[5], '0') || ':' || coalesce(part[6], '00'))::interval;
BEGIN
    IF part IS NULL OR extract(month FROM on_day) <> part[2]::int
       OR utc < '0001-01-01 BC' OR utc >= '10000-01-01'
    THEN
        RAISE EXCEPTION '% is not a valid time like 2026-01-31T08:15:00Z',
            left(given, 64) USING ERRCODE = '22023';
    END IF;
    RETURN utc AT TIME ZONE 'UTC';
END
$_$;
CREATE TABLE aggregate_snapshots (
    id uuid NOT NULL,
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    sequence_no bigint NOT NULL,
    snapshot_version integer DEFAULT 1 NOT NULL,
    payload json NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE command_results (
    id uuid NOT NULL,
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    outcome json NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE consumer_checkpoints (
    consumer_id uuid NOT NULL,
    source_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    partition_no integer NOT NULL,
    "position" bigint,
    incomplete_through bigint,
    replay_through bigint,
    epoch bigint
)
WITH (fillfactor='50');
CREATE TABLE consumer_skipped_messages (
    id uuid NOT NULL,
    consumer_id uuid NOT NULL,
    source_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    partition_no integer NOT NULL,
    message_position bigint NOT NULL,
    resolved_key character varying(255) NOT NULL COLLATE pg_catalog."C",
    every_key boolean NOT NULL
);
CREATE TABLE consumer_undelivered_messages (
    id uuid NOT NULL,
    consumer_id uuid NOT NULL,
    source_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    resolved_key character varying(255) NOT NULL COLLATE pg_catalog."C",
    key_hash bigint NOT NULL,
    message_position bigint NOT NULL,
    partition_no integer NOT NULL,
    status character varying(16) NOT NULL COLLATE pg_catalog."C",
    failure_count integer NOT NULL,
    next_retry_at timestamp with time zone,
    failure_reason character varying(1000),
    recorded_at timestamp with time zone NOT NULL,
    unresolved boolean NOT NULL,
    message_copy text
);
CREATE TABLE consumers (
    id uuid NOT NULL,
    consumer_type character varying(32) NOT NULL COLLATE pg_catalog."C",
    consumer_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    state character varying(16) COLLATE pg_catalog."C",
    halt_reason character varying(32) COLLATE pg_catalog."C",
    epoch bigint,
    declaration_fingerprint character varying(255) COLLATE pg_catalog."C",
    state_since timestamp with time zone NOT NULL
);
CREATE SEQUENCE event_capture_global_position
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE event_capture_records (
    id uuid NOT NULL,
    global_position bigint NOT NULL,
    partition_key smallint NOT NULL,
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_revision integer DEFAULT 0 NOT NULL,
    payload json NOT NULL,
    metadata json,
    occurred_at timestamp with time zone NOT NULL,
    message_key character varying(255) COLLATE pg_catalog."C"
);
CREATE SEQUENCE event_store_global_position
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE first_agents (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE high_water_mark_store (
    topic_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    high_water_mark bigint NOT NULL,
    pending_end bigint,
    pending_horizon bigint,
    topic_start bigint DEFAULT 0 NOT NULL,
    lease_owner character varying(255) COLLATE pg_catalog."C",
    lease_expires_at timestamp with time zone
);
CREATE TABLE moontide_erased_events (
    event_id uuid NOT NULL,
    erasure_id uuid NOT NULL
);
CREATE TABLE moontide_erasures (
    id uuid NOT NULL,
    subject_tag character varying(255) NOT NULL COLLATE pg_catalog."C",
    subject_value character varying(255) NOT NULL COLLATE pg_catalog."C",
    state character varying(16) NOT NULL COLLATE pg_catalog."C",
    requested_at timestamp with time zone NOT NULL,
    erased_at timestamp with time zone,
    copies text
);
CREATE TABLE moontide_event_contracts (
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    fields text NOT NULL
);
CREATE TABLE moontide_event_tags (
    tag character varying(255) NOT NULL COLLATE pg_catalog."C",
    global_position bigint NOT NULL
);
CREATE TABLE moontide_failure_traces (
    message_position bigint NOT NULL,
    consumer_id uuid NOT NULL,
    source_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    partition_no integer NOT NULL,
    key_hash bigint NOT NULL,
    reason_hash bigint NOT NULL,
    stack_trace text NOT NULL
);
CREATE TABLE moontide_hlc_checkpoint (
    node_key character varying(255) NOT NULL COLLATE pg_catalog."C",
    hlc bigint NOT NULL
);
CREATE TABLE moontide_inbox (
    id uuid NOT NULL,
    inbox_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_source text,
    message_id text NOT NULL,
    resend bigint NOT NULL,
    received_at timestamp with time zone NOT NULL
);
CREATE TABLE moontide_inbox_letters (
    id uuid NOT NULL,
    arrival uuid NOT NULL,
    inbox_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    body_size bigint NOT NULL,
    received_at timestamp with time zone NOT NULL
);
CREATE TABLE moontide_inbox_marks (
    inbox_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    partition_no bigint NOT NULL,
    address text NOT NULL,
    epoch bigint NOT NULL,
    next_offset bigint NOT NULL,
    proof bigint NOT NULL,
    entry_id text NOT NULL
);
CREATE TABLE moontide_inbox_parts (
    letter_id uuid NOT NULL,
    part_no bigint NOT NULL,
    kind character varying(255) NOT NULL COLLATE pg_catalog."C",
    name bytea NOT NULL,
    content bytea NOT NULL
);
CREATE TABLE moontide_inbox_sources (
    inbox_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    paused_at timestamp with time zone,
    lag_count bigint,
    measured_at timestamp with time zone
);
CREATE TABLE moontide_inbox_state (
    inbox_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    received_at timestamp with time zone,
    last_error text,
    stored_count bigint DEFAULT 0 NOT NULL,
    duplicate_count bigint DEFAULT 0 NOT NULL,
    expired_count bigint DEFAULT 0 NOT NULL,
    ignored_count bigint DEFAULT 0 NOT NULL,
    refused_count bigint DEFAULT 0 NOT NULL
);
CREATE TABLE moontide_job_details (
    job_id uuid NOT NULL,
    priority integer,
    unique_text character varying(255) COLLATE pg_catalog."C",
    gave_up character varying(1000),
    hook_tries integer,
    errors text
);
CREATE TABLE moontide_job_listeners (
    listener character varying(255) NOT NULL COLLATE pg_catalog."C",
    rate_at timestamp with time zone,
    paused_at timestamp with time zone
);
CREATE TABLE moontide_job_requests (
    arrival bigint NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    payload json NOT NULL,
    options json,
    requested_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    status character varying(16) DEFAULT 'pending'::character varying NOT NULL COLLATE pg_catalog."C",
    attempts integer DEFAULT 0 NOT NULL,
    claimed_at timestamp with time zone,
    last_error character varying(1000)
);
ALTER TABLE moontide_job_requests ALTER COLUMN arrival ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME moontide_job_requests_arrival_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE moontide_job_uniques (
    unique_text character varying(255) NOT NULL COLLATE pg_catalog."C",
    used_at timestamp with time zone,
    job_ids text
);
CREATE TABLE moontide_jobs (
    id uuid NOT NULL,
    listener character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_id uuid NOT NULL,
    event_size bigint NOT NULL,
    ordering_key character varying(255) COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    status character varying(16) NOT NULL COLLATE pg_catalog."C",
    due_at timestamp with time zone NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    claim_token uuid,
    last_error character varying(1000),
    last_attempt_at timestamp with time zone,
    retried_at timestamp with time zone
);
CREATE TABLE moontide_outbox_claims (
    outbox_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    row_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    publisher_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    status character varying(16) DEFAULT 'pending'::character varying NOT NULL COLLATE pg_catalog."C",
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone,
    claim_token uuid,
    last_error character varying(1000)
);
CREATE TABLE moontide_outbox_delays (
    id uuid NOT NULL,
    outbox_route character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_id uuid NOT NULL,
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    tenant_id uuid,
    execution_id uuid,
    correlation_id uuid,
    causation_id uuid,
    occurred_at timestamp with time zone NOT NULL,
    payload text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    ordering_key character varying(255) COLLATE pg_catalog."C",
    traceparent character varying(255) COLLATE pg_catalog."C",
    metadata text
);
CREATE TABLE moontide_outbox_publishers (
    publisher_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    paused boolean DEFAULT false NOT NULL,
    pause_reason character varying(1000),
    outage character varying(1000),
    retry_at timestamp with time zone
);
CREATE TABLE moontide_rebuilds (
    projection character varying(255) NOT NULL COLLATE pg_catalog."C",
    phase character varying(63) NOT NULL,
    live_table character varying(63) NOT NULL,
    shadow_table character varying(63) NOT NULL,
    incoming_table character varying(63),
    is_rollback boolean NOT NULL,
    keep_us bigint NOT NULL,
    phase_since timestamp with time zone NOT NULL,
    synced_through character varying(255) COLLATE pg_catalog."C",
    last_error text,
    old_snapshots text
);
CREATE TABLE moontide_saga_associations (
    saga_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    name character varying(40) NOT NULL COLLATE pg_catalog."C",
    value character varying(200) NOT NULL COLLATE pg_catalog."C",
    saga_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    instance_id uuid NOT NULL,
    released integer DEFAULT 0 NOT NULL,
    since_source character varying(255) COLLATE pg_catalog."C",
    since_position bigint DEFAULT 0 NOT NULL
);
CREATE TABLE moontide_schedules (
    schedule_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    definition character varying(255) NOT NULL COLLATE pg_catalog."C",
    former character varying(1000) NOT NULL,
    wanted character varying(255) COLLATE pg_catalog."C",
    timing character varying(1000) NOT NULL,
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    next_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone,
    seen_at timestamp with time zone NOT NULL,
    paused_at timestamp with time zone,
    former_name character varying(255) COLLATE pg_catalog."C",
    attempts integer DEFAULT 0 NOT NULL,
    last_error character varying(1000)
);
CREATE TABLE moontide_schema (
    id smallint NOT NULL,
    version integer NOT NULL,
    installed_at timestamp with time zone NOT NULL,
    upgraded_at timestamp with time zone,
    CONSTRAINT moontide_schema_id_check CHECK ((id = 1))
);
CREATE TABLE moontide_source_gaps (
    consumer_id uuid NOT NULL,
    source_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    first_position bigint NOT NULL,
    partition_no bigint NOT NULL,
    last_position bigint NOT NULL,
    partition_set text NOT NULL,
    passed_at timestamp with time zone NOT NULL
);
CREATE TABLE moontide_sources (
    source_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    high_water_mark bigint NOT NULL,
    topic_start bigint NOT NULL,
    first_position bigint NOT NULL,
    anchor_position bigint NOT NULL,
    anchor_rows text NOT NULL,
    anchor_columns bigint NOT NULL
);
CREATE TABLE moontide_tag_heads (
    tag character varying(255) NOT NULL COLLATE pg_catalog."C",
    decided bigint NOT NULL
);
CREATE TABLE moontide_tag_rules (
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    tag_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    paths text NOT NULL,
    pending_tag character varying(255) NOT NULL COLLATE pg_catalog."C",
    indexed_to bigint NOT NULL,
    backfill_to bigint NOT NULL
);
CREATE TABLE moontide_typed_types (
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    digest character varying(255) NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE outbox (
    id uuid NOT NULL,
    outbox_route character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_id uuid NOT NULL,
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    tenant_id uuid,
    execution_id uuid,
    correlation_id uuid,
    causation_id uuid,
    occurred_at timestamp with time zone NOT NULL,
    payload json NOT NULL,
    status character varying(16) DEFAULT 'pending'::character varying NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    published_at timestamp with time zone,
    processing_at timestamp with time zone,
    last_error character varying(1000),
    attempts integer DEFAULT 0 NOT NULL,
    available_at timestamp with time zone NOT NULL,
    ordering_key character varying(255) COLLATE pg_catalog."C",
    claim_token uuid,
    claim_expires_at timestamp with time zone,
    hlc bigint,
    traceparent character varying(255) COLLATE pg_catalog."C",
    metadata json
);
CREATE TABLE partition_instances (
    instance_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    host_name character varying(255),
    started_at timestamp with time zone NOT NULL,
    last_heartbeat timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL
);
CREATE TABLE partition_members (
    consumer_type character varying(32) NOT NULL COLLATE pg_catalog."C",
    consumer_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    instance_id character varying(255) NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE partition_metadata (
    id smallint NOT NULL,
    partitions integer NOT NULL,
    CONSTRAINT partition_metadata_id_check CHECK ((id = 1)),
    CONSTRAINT partition_metadata_partitions_check CHECK ((partitions > 0))
);
CREATE TABLE partition_ownership (
    consumer_type character varying(32) NOT NULL COLLATE pg_catalog."C",
    consumer_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    partition_no integer NOT NULL,
    instance_id character varying(255) COLLATE pg_catalog."C",
    generation bigint DEFAULT 0 NOT NULL
);
CREATE SEQUENCE read_model_capture_positions
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE read_model_capture_records (
    id uuid NOT NULL,
    topic character varying(255) NOT NULL COLLATE pg_catalog."C",
    topic_position bigint NOT NULL,
    partition_key smallint NOT NULL,
    read_model_key character varying(255) NOT NULL COLLATE pg_catalog."C",
    read_model_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    read_model_revision integer DEFAULT 0 NOT NULL,
    payload text NOT NULL,
    metadata text,
    cascade_depth integer NOT NULL,
    deleted boolean NOT NULL,
    occurred_at timestamp with time zone NOT NULL
);
CREATE TABLE read_model_epochs (
    projection character varying(255) NOT NULL COLLATE pg_catalog."C",
    read_model_key character varying(255) NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL
);
CREATE TABLE read_model_topics (
    topic character varying(255) NOT NULL COLLATE pg_catalog."C",
    switched_on_at timestamp with time zone NOT NULL,
    filled_through character varying(255) COLLATE pg_catalog."C",
    filled_at timestamp with time zone,
    switched_off_at timestamp with time zone
);
CREATE TABLE reminded (
    name character varying(20) NOT NULL,
    digits bigint
);
CREATE TABLE rosters (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE saga_deadlines (
    id uuid NOT NULL,
    saga_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    saga_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    instance_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    payload_json text,
    metadata_json text,
    partition_no integer NOT NULL,
    status character varying(16) DEFAULT 'PENDING'::character varying NOT NULL COLLATE pg_catalog."C",
    attempts integer DEFAULT 0 NOT NULL,
    next_retry_at timestamp with time zone,
    failure_reason character varying(1000)
);
CREATE TABLE saga_instances (
    id uuid NOT NULL,
    saga_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    saga_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    state_json text NOT NULL,
    version bigint NOT NULL,
    completed_at timestamp with time zone
);
CREATE TABLE saga_steps (
    id uuid NOT NULL,
    instance_id uuid NOT NULL,
    saga_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    saga_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    step_no integer NOT NULL,
    step_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    round integer DEFAULT 1 NOT NULL,
    state character varying(32) NOT NULL COLLATE pg_catalog."C",
    command_id uuid NOT NULL,
    compensation_id uuid,
    sends integer DEFAULT 1 NOT NULL,
    compensation_sends integer DEFAULT 0 NOT NULL,
    message_json text,
    deadline_at timestamp with time zone,
    failure_reason character varying(1000),
    sent_at timestamp with time zone NOT NULL,
    answered_at timestamp with time zone,
    compensation_sent_at timestamp with time zone,
    compensated_at timestamp with time zone,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE sales (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE script_versions (
    id uuid NOT NULL,
    host_id uuid NOT NULL,
    host_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    version character varying(32) NOT NULL COLLATE pg_catalog."C",
    outcome character varying(16) NOT NULL COLLATE pg_catalog."C",
    loaded_at timestamp with time zone NOT NULL,
    seen_at timestamp with time zone,
    changes character varying(4000) NOT NULL,
    error character varying(4000)
);
CREATE TABLE shop_events (
    seq bigint NOT NULL,
    stream character varying(20),
    kind character varying(20),
    body character varying(100)
);
CREATE TABLE strikes (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE students (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    email character varying(255) COLLATE pg_catalog."C",
    name character varying(255) COLLATE pg_catalog."C"
);
CREATE TABLE tickets (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE topic_compaction (
    topic_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    compacted_through bigint NOT NULL
);
CREATE TABLE typed_reminder_due (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n bigint
);
CREATE TABLE workload (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
INSERT INTO command_results VALUES
	('016f60fa-1900-7622-a40a-003a0007bd1a', 'register', '-', 'decide', '{"version":-1,"events":{"0":{"aggregate_type":"student","aggregate_id":"S-1","sequence":0}}}', '2020-01-01 12:00:00.788816+00'),
	('016f60fa-19ce-7263-8c8e-b1a6e5ecd121', 'join', '-', 'decide', '{"version":-1,"events":{"0":{"aggregate_type":"course","aggregate_id":"C-1","sequence":0}}}', '2020-01-01 12:00:00.991914+00'),
	('016f60fa-1a2f-771f-9462-1211cb02a7fd', 'join', '-', 'decide', '{"version":-1,"events":{"0":{"aggregate_type":"course","aggregate_id":"C-1","sequence":1}}}', '2020-01-01 12:00:01.087994+00');
INSERT INTO consumer_checkpoints VALUES
	('01a2b44d-ae75-768f-b3fd-f0306f7492f4', 'event-capture', 0, 4, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b3fd-f0306f7492f4', 'event-capture', 1, 4, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b5ac-02959bfb93ef', 'table:shop', 0, 3, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b5ac-02959bfb93ef', 'table:shop', 1, 3, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b779-cf7f035c81cc', 'read-model:tickets', 0, 2, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b779-cf7f035c81cc', 'read-model:tickets', 1, 2, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b281-7dee6febf81e', 'event-capture', 0, 4, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b281-7dee6febf81e', 'event-capture', 1, 4, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b180-ff740d10d77d', 'event-store', 0, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b180-ff740d10d77d', 'event-store', 1, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b000-c2792b48a2d0', 'event-store', 0, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b000-c2792b48a2d0', 'event-store', 1, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b469-a36b9319d678', 'event-store', 0, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b469-a36b9319d678', 'event-store', 1, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b61a-015d8eccb8be', 'event-store', 0, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b61a-015d8eccb8be', 'event-store', 1, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b8de-1ea454324801', 'event-store', 0, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b8de-1ea454324801', 'event-store', 1, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b9cb-40c85a997771', 'event-store', 0, 15, NULL, NULL, NULL),
	('01a2b44d-ae75-768f-b9cb-40c85a997771', 'event-store', 1, 15, NULL, NULL, NULL);
INSERT INTO consumer_undelivered_messages VALUES
	('01a2b44d-b43c-72e9-8687-17a361510f57', '01a2b44d-ae75-768f-b469-a36b9319d678', 'event-store', 'association:parcel=P-2', 8794233443579812361, 11, 1, 'DEAD_LETTER_KEY', 1, NULL, 'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is', '2020-01-01 12:00:02.145327+00', false, '{"position":11,"id":"016f60fa-1cfe-7288-9fb8-62098b8bc210","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":2,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T12:00:01.790482Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":0}'),
	('01a2b44d-b43c-72e9-87c2-bc658761afb3', '01a2b44d-ae75-768f-b469-a36b9319d678', 'event-store', 'association:parcel=P-2', 8794233443579812361, 12, 1, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 12:00:02.145327+00', false, '{"position":12,"id":"016f60fa-1cfe-7288-a0a9-cb3ea59826fd","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":3,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T12:00:01.790482Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":1}'),
	('01a2b44d-b43c-72e9-90d6-152fa8051663', '01a2b44d-ae75-768f-b5ac-02959bfb93ef', 'table:shop', 'C-1', 931798831395837748, 2, 0, 'DEAD_LETTER', 1, NULL, 'row: the row''s payload is not JSON (expected a value at byte 0)', '2020-01-01 12:00:02.255828+00', false, '{"position":2,"id":"d321eb48-196d-544f-baca-a242c7d009ea","key":"C-1","partition":0,"type":"Sold","revision":0,"payload":"\"no JSON\"","occurred_at":"1970-01-01T00:00:00.000000Z","sequence":-1,"flaw":"the row''s payload is not JSON (expected a value at byte 0)"}');
INSERT INTO consumers VALUES
	('01a2b44d-ae75-768f-b000-c2792b48a2d0', 'projection', 'rosters', NULL, NULL, NULL, '0pqxj6svk1IFVy3A1xfOY8cI,RkZ_hHpburSH3H2JsAQfv1G9,7UOilZsLj5D7DRZfnK-bDOkK,1.on2n2U8fzSYZXqSwOX-UWdr7', '2020-01-01 09:30:00.545953+00'),
	('01a2b44d-ae75-768f-b180-ff740d10d77d', 'listener', 'subscriptions', NULL, NULL, NULL, NULL, '2020-01-01 09:30:00.549329+00'),
	('01a2b44d-ae75-768f-b281-7dee6febf81e', 'listener', 'desk', NULL, NULL, NULL, NULL, '2020-01-01 09:30:00.551057+00'),
	('01a2b44d-ae75-768f-b3fd-f0306f7492f4', 'projection', 'strikes', NULL, NULL, NULL, 'jsti64hpaWnirdljst7TjdM2,RkZ_hHpburSH3H2JsAQfv1G9,9kgPkSNUOaq-jBBkJxU190-8,1.vGdY5LciPxCfxkmQfYJIJsyr', '2020-01-01 09:30:00.552587+00'),
	('01a2b44d-ae75-768f-b469-a36b9319d678', 'saga', 'shipping', NULL, NULL, NULL, NULL, '2020-01-01 09:30:00.554502+00'),
	('01a2b44d-ae75-768f-b5ac-02959bfb93ef', 'projection', 'sales', NULL, NULL, NULL, 'iXbWTTmE-neK9x0d6UrDSt1u,RkZ_hHpburSH3H2JsAQfv1G9,ej2oLCvOZ5dJeK3-wnsfdZRl,1.vqw-uf3RHtyDfqBqDWMNYiIk', '2020-01-01 09:30:00.567503+00'),
	('01a2b44d-ae75-768f-b61a-015d8eccb8be', 'projection', 'tickets', NULL, NULL, NULL, 'bnTu5Y9TZGJbELTkSQLNVl-P,RkZ_hHpburSH3H2JsAQfv1G9,3MBKC6qqVEV2zJDon0uAXTnE,1.vqw-uf3RHtyDfqBqDWMNYiIk', '2020-01-01 09:30:00.569522+00'),
	('01a2b44d-ae75-768f-b779-cf7f035c81cc', 'projection', 'workload', NULL, NULL, NULL, 'MD2Gghy3FehBaNrf2xWqVqwB.r,Yw31NrB1oRJ8Y5Il3PViftDG,PlTTHykCjRz-biUMirnBU7j-,1.vqw-uf3RHtyDfqBqDWMNYiIk', '2020-01-01 09:30:00.574204+00'),
	('01a2b44d-ae75-768f-b8de-1ea454324801', 'projection', 'first-agents', NULL, NULL, NULL, 'CHyDA5ycZQpgWOJrr4GE0vIq,2L1bAkn2iUOfSe2z2I7Fg5V6,RGOPJHFnG7MT4yohpuLZIles,1.CF9H4vmj3CZis21JJybvE3w1', '2020-01-01 09:30:00.576574+00'),
	('01a2b44d-ae75-768f-b9cb-40c85a997771', 'projection', 'students', NULL, NULL, NULL, 'gj2MUc11NbxWNWoodVaIxXsQ,RkZ_hHpburSH3H2JsAQfv1G9,cDnyVEhR898OUoWyfKQLyCZK,1.EwWzZGdL0Tdq0Z9gp3qSbVdT', '2020-01-01 09:30:00.577698+00');
INSERT INTO event_capture_records VALUES
	('016f60fa-1cb4-70a1-8e68-5bed2add5a77', 1, 0, 'desk.Survey', 0, '{"n":1}', NULL, '2020-01-01 12:00:01.716473+00', NULL),
	('5e09aa12-5107-51a8-b553-cbaa755fef5d', 2, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 10:00:00+00', 'hourly'),
	('e760b635-1587-553b-94d5-386a018526e3', 3, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 11:00:00+00', 'hourly'),
	('ab92fea2-36d8-56f0-a56a-4f78c8f9df6e', 4, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 12:00:00+00', 'hourly');
INSERT INTO event_store VALUES
	('016f60fa-1900-7622-a5cd-50759da9c947', 'S-1', 'student', 0, 'student.Registered', 0, '{"email":"ada@example.com","name":"Ada Lovelace","student":"S-1"}', '{"causation_id":"016f60fa-1900-7622-a40a-003a0007bd1a","correlation_id":"016f60fa-1900-7622-a40a-003a0007bd1a"}', '2020-01-01 12:00:00.768726+00', 0, 1),
	('016f60fa-19ce-7263-8df9-1eb77fe808e8', 'C-1', 'course', 0, 'course.Joined', 0, '{"course":"C-1","name":"Ada Lovelace","student":"S-1"}', '{"causation_id":"016f60fa-19ce-7263-8c8e-b1a6e5ecd121","correlation_id":"016f60fa-19ce-7263-8c8e-b1a6e5ecd121"}', '2020-01-01 12:00:00.974578+00', 0, 3),
	('016f60fa-1cfe-7288-9932-11adaca8f0dc', 'O-1', 'order', 0, 'order.Placed', 0, '{"order":"O-1"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 5),
	('016f60fa-1cfe-7288-9a10-8311e024ac03', 'O-2', 'order', 0, 'order.Placed', 0, '{"order":"O-2"}', NULL, '2020-01-01 12:00:01.790482+00', 1, 6),
	('016f60fa-1cfe-7288-9b4a-2b6638b4e34c', 'O-1', 'order', 1, 'order.Packed', 0, '{"order":"O-1","parcel":"P-1"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 7),
	('016f60fa-1cfe-7288-9c84-56917c099d92', 'O-1', 'order', 2, 'order.Packed', 0, '{"order":"O-1","parcel":"P-3"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 8),
	('016f60fa-1cfe-7288-9d25-37ed13b444a5', 'O-1', 'order', 3, 'order.Unpacked', 0, '{"order":"O-1","parcel":"P-3"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 9),
	('016f60fa-1cfe-7288-9e1d-fa04d564a0d9', 'P-1', 'parcel', 0, 'parcel.Scanned', 0, '{"n":1,"parcel":"P-1"}', NULL, '2020-01-01 12:00:01.790482+00', 1, 10),
	('016f60fa-1cfe-7288-9fb8-62098b8bc210', 'P-2', 'parcel', 0, 'parcel.Scanned', 0, '{"n":2,"parcel":"P-2"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 11),
	('016f60fa-1cfe-7288-a0a9-cb3ea59826fd', 'P-2', 'parcel', 1, 'parcel.Scanned', 0, '{"n":3,"parcel":"P-2"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 12),
	('016f60fa-1cfe-7288-a1d0-9d69a2fd4ea2', 'T-1', 'ticket', 0, 'ticket.Assigned', 0, '{"agent":"ann"}', NULL, '2020-01-01 12:00:01.790482+00', 1, 13),
	('016f60fa-1cfe-7288-a263-c915b3aaf7ef', 'T-2', 'ticket', 0, 'ticket.Assigned', 0, '{"agent":"ann"}', NULL, '2020-01-01 12:00:01.790482+00', 0, 14),
	('00000000-0000-4000-8000-0000000000e1', 'S-2', 'student', 0, 'student.Registered', 0, '{"student":"S-2","name":"(erased)","email":"a3caf3e7249fa6bb@erased.invalid"}', NULL, '2020-01-01 12:00:00.843917+00', 1, 2),
	('016f60fa-1a2f-771f-95f1-d736a9397172', 'C-1', 'course', 1, 'course.Joined', 0, '{"course":"C-1","name":"(erased)","student":"S-2"}', '{"causation_id":"016f60fa-1a2f-771f-9462-1211cb02a7fd","correlation_id":"016f60fa-1a2f-771f-9462-1211cb02a7fd"}', '2020-01-01 12:00:01.07185+00', 0, 4),
	('016f60fa-1f76-7586-84c8-2373109b21fe', 'S-2', 'moontide.subject', 0, 'subject.Forgotten', 0, '{"subject":"S-2","tag":"student","student":"S-2"}', NULL, '2020-01-01 12:00:02.422191+00', 1, 15),
	('016f60fa-218e-70a8-a1ca-1729261b18b6', 'S-3', 'student', 0, 'student.Registered', 0, '{"email":"alan@example.com","name":"Alan","student":"S-3"}', NULL, '2020-01-01 12:00:02.958978+00', 0, 16);
INSERT INTO first_agents VALUES
	('ann', '01a2b44d-b43c-72e9-8ac0-c8675458dc08', '{"moves":2}');
INSERT INTO high_water_mark_store VALUES
	('event-capture', 4, NULL, NULL, 0, NULL, NULL),
	('read-model-topics', 2, NULL, NULL, 0, NULL, NULL),
	('event-store', 15, NULL, NULL, 0, NULL, NULL);
INSERT INTO moontide_erased_events VALUES
	('00000000-0000-4000-8000-0000000000e1', 'f2e9d0a5-dcdd-5397-a3ca-f3e7249fa6bb'),
	('016f60fa-1a2f-771f-95f1-d736a9397172', 'f2e9d0a5-dcdd-5397-a3ca-f3e7249fa6bb');
INSERT INTO moontide_erasures VALUES
	('f2e9d0a5-dcdd-5397-a3ca-f3e7249fa6bb', 'student', 'S-2', 'partial', '2020-01-01 12:00:02.36694+00', '2020-01-01 12:00:02.36694+00', 'outbox 01a2b44d-b43c-72e9-8180-90c9e0d0e2f8 17 RHLgjG
');
INSERT INTO moontide_event_contracts VALUES
	('course.Joined', 0, '{"type":"record","fields":{"course":{"type":"text","max":64},"name":{"type":"text","max":200},"student":{"type":"text","max":64}}}'),
	('student.Registered', 0, '{"type":"record","fields":{"email":{"type":"text","max":200},"name":{"type":"text","max":200},"student":{"type":"text","max":64}}}');
INSERT INTO moontide_event_tags VALUES
	('463f3555284ebd8df4648d44d0a87808', 1),
	('1fb1033fb5f4f4e8bdfbd70404811430', 1),
	('d1975e92471afaade5b5f57f57e61ee0', 3),
	('1fb1033fb5f4f4e8bdfbd70404811430', 3),
	('8e530e338fa60c72fce815920571b60c', 2),
	('f577d67809daca221a46ed6bf4f637bf', 2),
	('d1975e92471afaade5b5f57f57e61ee0', 4),
	('f577d67809daca221a46ed6bf4f637bf', 4),
	('0b6c8ebda14dbd30025cde3685e19308', 16),
	('9b359d965bf0a5bb92f5c82b4330a1ed', 16);
INSERT INTO moontide_failure_traces VALUES
	(-1, '016f60fa-1c78-7630-90f8-eebe3f71c657', '', 0, 0, -4508037402660440858, 'handlers/reminders.lua:11');
INSERT INTO moontide_job_details VALUES
	('016f60fa-1a95-74d5-a4f4-bd5fab200ace', 0, 'kept', NULL, NULL, NULL),
	('016f60fa-1af8-73b9-8e9a-4e6671210df3', 0, 'replaced', NULL, NULL, NULL),
	('016f60fa-1b5a-7499-a3e4-b677754d8a72', 0, 'cancelled', NULL, NULL, NULL),
	('016f60fa-1bb6-72ac-884e-1d8b8415c9c2', 5, NULL, NULL, NULL, NULL),
	('016f60fa-1c10-722e-b2ac-1a9da43a5df1', -5, NULL, NULL, NULL, NULL),
	('016f60fa-1c78-7630-90f8-eebe3f71c657', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:02.201745Z","error":"error: handlers/reminders.lua:11: unlucky 016f60fa-1c78-7630-90f8-eebe3f71c657"}
');
INSERT INTO moontide_job_listeners VALUES
	('reminders', NULL, NULL);
INSERT INTO moontide_job_requests OVERRIDING SYSTEM VALUE VALUES
	(1, '53852051-24f3-4113-8ab1-77aa79263145', 'reminder.Unknown', '{"n":0}', '{"priority":-1}', '2026-12-26 21:42:00.73075+00', 'blocked', 0, NULL, 'the scripts do not declare this type with store = "typed"'),
	(2, '5ef88a7e-5e71-4636-91ca-087d4c4c1809', 'reminder.Due', '{"n":6}', '{"priority":-1}', '2026-12-26 21:42:01.986894+00', 'pending', 0, NULL, NULL);
INSERT INTO moontide_job_uniques VALUES
	('kept', '2020-01-01 12:00:01.17344+00', '016f60fa-1a95-74d5-a4f4-bd5fab200acebbd6fc33-05fa-5006-93ac-62198659f411'),
	('replaced', '2020-01-01 12:00:01.27229+00', '016f60fa-1af8-73b9-8e9a-4e6671210df3bbd6fc33-05fa-5006-93ac-62198659f411'),
	('cancelled', '2020-01-01 12:00:01.370739+00', '016f60fa-1b5a-7499-a3e4-b677754d8a72bbd6fc33-05fa-5006-93ac-62198659f411');
INSERT INTO moontide_jobs VALUES
	('016f60fa-1a95-74d5-a4f4-bd5fab200ace', 'reminders', 'reminder.Due', '016f60fa-1a95-74d5-a39b-1c65d006c781', 7, NULL, '2020-01-01 14:00:01.173425+00', 'scheduled', '2020-01-01 14:00:01.173425+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1af8-73b9-8e9a-4e6671210df3', 'reminders', 'reminder.Due', '016f60fa-1af8-73b9-8dfd-cc040f13d56f', 7, NULL, '2020-01-01 14:00:01.272253+00', 'scheduled', '2020-01-01 14:00:01.272253+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1b5a-7499-a3e4-b677754d8a72', 'reminders', 'reminder.Due', '016f60fa-1b5a-7499-a226-418dbd09b4ed', 7, NULL, '2020-01-01 14:00:01.370576+00', 'scheduled', '2020-01-01 14:00:01.370576+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1bb6-72ac-884e-1d8b8415c9c2', 'reminders', 'reminder.Due', '016f60fa-1bb6-72ac-87f3-6dacf3428b68', 7, NULL, '2020-01-01 17:00:00+00', 'scheduled', '2020-01-01 17:00:00+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1c10-722e-b2ac-1a9da43a5df1', 'reminders', 'reminder.Due', '016f60fa-1c10-722e-b165-6af3b008ff02', 7, NULL, '2020-01-01 17:00:00+00', 'scheduled', '2020-01-01 17:00:00+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1c78-7630-90f8-eebe3f71c657', 'reminders', 'reminder.Due', '016f60fa-1c77-7080-b44d-3768a6e8e976', 7, 'failing', '2020-01-01 12:00:01.656007+00', 'failed', '2020-01-01 12:00:02.198754+00', 1, NULL, 'error: handlers/reminders.lua:11: unlucky 016f60fa-1c78-7630-90f8-eebe3f71c657', '2020-01-01 12:00:02.192166+00', NULL);
INSERT INTO moontide_outbox_delays VALUES
	('01a2b44d-b43c-72e9-8329-6c4525a6d8e9', 'newsletter', '01a2b44d-b43c-72e9-8242-2c7fdfdb55d2', 'Survey', NULL, NULL, '016f60fa-1cb4-70a1-8e68-5bed2add5a77', '016f60fa-1cb4-70a1-8e68-5bed2add5a77', '2020-01-01 12:00:02.128592+00', '{"n":1}', '2020-01-01 12:00:02.128561+00', '2020-01-01 15:00:02.128561+00', NULL, NULL, NULL);
INSERT INTO moontide_saga_associations VALUES
	('shipping', 'parcel', 'P-1', 'O-1', '01a2b44d-b43c-72e9-8475-ddf04c362ac7', 0, 'event-store', 0),
	('shipping', 'parcel', 'P-3', 'O-1', '01a2b44d-b43c-72e9-8475-ddf04c362ac7', 1, 'event-store', 0);
INSERT INTO moontide_schedules VALUES
	('hourly', 'va5WPlf3jpAXb8_Wu4DowQgN', '', NULL, 'every 1h', 'clock.Struck', '2020-01-01 13:00:00+00', '2020-01-01 12:00:00+00', '2026-12-26 21:42:01.205825+00', NULL, NULL, 0, NULL),
	('nightly', '47A1mV9lq0ggIN145Pjxrt-B', '', NULL, '0 3 * * * Europe/Oslo', 'clock.Struck', '2020-01-02 02:00:00+00', NULL, '2026-12-26 21:41:59.581836+00', '2020-01-01 09:30:00.688463+00', NULL, 0, NULL);
INSERT INTO moontide_schema VALUES
	(1, 1, '2026-12-26 21:41:59.381736+00', NULL);
INSERT INTO moontide_sources VALUES
	('table:shop', 3, 0, 1, 3, '2d84aa08000000002d8489190000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000', 5377184036784421658);
INSERT INTO moontide_tag_heads VALUES
	('', 0),
	('463f3555284ebd8df4648d44d0a87808', 1),
	('e43c30397301397e27f9188576d53785', 0),
	('1fb1033fb5f4f4e8bdfbd70404811430', 3),
	('d1975e92471afaade5b5f57f57e61ee0', 4),
	('f577d67809daca221a46ed6bf4f637bf', 4),
	('0b6c8ebda14dbd30025cde3685e19308', 0),
	('9b359d965bf0a5bb92f5c82b4330a1ed', 0);
INSERT INTO moontide_tag_rules VALUES
	('', '', 0, 'bc557e18892682adf57a7720dd7cec86', '', 0, 0),
	('course.Joined', 'course', 0, '{"0":["course"]}', '?8546f3d5c0ae51f44fcf8051ed4fd57', 0, 0),
	('course.Joined', 'student', 0, '{"0":["student"]}', '?cc79b6d47992bb67bea68403ca53094', 0, 0),
	('student.Registered', 'email', 0, '{"0":["email"]}', '?988919fc99c7b9e3d3d5122f5c0079c', 0, 0),
	('student.Registered', 'student', 0, '{"0":["student"]}', '?10b663e2384f6ce7d2e405941f719e6', 0, 0);
INSERT INTO moontide_typed_types VALUES
	('reminder.Due', 'NQ3XQApqWx0IQHCiQPSxgZnH');
INSERT INTO outbox VALUES
	('01a2b44d-b43c-72e9-80e2-ffb75210c645', 'newsletter', '01a2b44d-b43c-72e8-be70-a941eb6294b4', 'Subscribe', NULL, NULL, '016f60fa-1900-7622-a40a-003a0007bd1a', '016f60fa-1900-7622-a5cd-50759da9c947', '2020-01-01 12:00:02.122259+00', '{"email":"ada@example.com","student":"S-1"}', 'pending', '2020-01-01 12:00:02.122234+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:02.122234+00', 'S-1', NULL, NULL, NULL, NULL, NULL),
	('01a2b44d-b43c-72e9-8180-90c9e0d0e2f8', 'newsletter', '01a2b44d-b43c-72e8-bfe5-26a0e1b14e1c', 'Subscribe', NULL, NULL, '00000000-0000-4000-8000-0000000000e1', '00000000-0000-4000-8000-0000000000e1', '2020-01-01 12:00:02.122277+00', '{"email":"grace@example.com","student":"S-2"}', 'pending', '2020-01-01 12:00:02.122234+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:02.122234+00', 'S-2', NULL, NULL, NULL, NULL, NULL),
	('01a2b44d-b6ed-70be-abbb-f455cb56fa66', 'newsletter', '01a2b44d-b6ed-70be-aa3a-74bf9d31fdda', 'Unsubscribe', NULL, NULL, '016f60fa-1f76-7586-84c8-2373109b21fe', '016f60fa-1f76-7586-84c8-2373109b21fe', '2020-01-01 12:00:02.815435+00', '{"student":"S-2"}', 'pending', '2020-01-01 12:00:02.815155+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:02.815155+00', 'S-2', NULL, NULL, NULL, NULL, NULL);
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('projection', 'rosters', 0, NULL, 4),
	('projection', 'rosters', 1, NULL, 4),
	('listener', 'subscriptions', 0, NULL, 4),
	('listener', 'subscriptions', 1, NULL, 4),
	('listener', 'desk', 0, NULL, 4),
	('listener', 'desk', 1, NULL, 4),
	('projection', 'strikes', 0, NULL, 4),
	('projection', 'strikes', 1, NULL, 4),
	('saga', 'shipping', 0, NULL, 4),
	('saga', 'shipping', 1, NULL, 4),
	('projection', 'sales', 0, NULL, 4),
	('projection', 'sales', 1, NULL, 4),
	('projection', 'tickets', 0, NULL, 4),
	('projection', 'tickets', 1, NULL, 4),
	('projection', 'workload', 0, NULL, 4),
	('projection', 'workload', 1, NULL, 4),
	('projection', 'first-agents', 0, NULL, 4),
	('projection', 'first-agents', 1, NULL, 4),
	('projection', 'students', 0, NULL, 4),
	('projection', 'students', 1, NULL, 4);
INSERT INTO read_model_capture_records VALUES
	('01a2b44d-b43c-72e9-8898-bda4efdab501', 'tickets', 1, 1, 'T-1', 'tickets', 0, '{"agent":"ann","weight":1}', NULL, 1, false, '2020-01-01 12:00:02.16308+00'),
	('01a2b44d-b43c-72e9-8947-54f9f22af214', 'tickets', 2, 0, 'T-2', 'tickets', 0, '{"agent":"ann","weight":1}', NULL, 1, false, '2020-01-01 12:00:02.16308+00');
INSERT INTO read_model_epochs VALUES
	('rosters', 'C-1', 0),
	('tickets', 'T-1', 0),
	('tickets', 'T-2', 0),
	('first-agents', 'ann', 0),
	('students', 'S-1', 0),
	('students', 'S-2', 0),
	('strikes', 'hourly', 0),
	('sales', 'C-1', 0),
	('workload', 'ann', 0);
INSERT INTO read_model_topics VALUES
	('tickets', '2020-01-01 09:30:00.572313+00', NULL, '2020-01-01 09:30:00.593313+00', NULL);
INSERT INTO rosters VALUES
	('C-1', '016f60fa-1f50-7071-8069-c662c26391f9', '{"S-1":"Ada Lovelace","S-2":"(erased)"}');
INSERT INTO saga_instances VALUES
	('01a2b44d-b43c-72e9-8475-ddf04c362ac7', 'shipping', 'O-1', '{"scans":"1"}', 321406972567366343, NULL),
	('01a2b44d-b43c-72e9-852d-c3e1efac2873', 'shipping', 'O-2', '{"scans":""}', 373169719297714291, NULL);
INSERT INTO sales VALUES
	('C-1', '01a2b44d-b43c-72e9-8fa4-7df4bda7235a', '{"digits":13}');
INSERT INTO script_versions VALUES
	('01a2b44d-ae75-768f-b000-c2792b48a2d0', '01a2b44d-ae75-768f-b000-c2792b48a2d0', '', 'RkZ_hnmvctDL6t-P_uX-ALzV', 'OWNER', '2026-12-26 21:41:59.547968+00', NULL, '', NULL),
	('01a2b44d-ae75-768f-b180-ff740d10d77d', '01a2b44d-ae75-768f-b180-ff740d10d77d', '', 'RkZ_hHcBn-p6RGxxZgmSkrNr', 'OWNER', '2026-12-26 21:41:59.549913+00', NULL, 'subscriptions', NULL),
	('01a2b44d-ae75-768f-b281-7dee6febf81e', '01a2b44d-ae75-768f-b281-7dee6febf81e', '', 'RkZ_hcA7ZywuFLAtD1-DE0r3', 'OWNER', '2026-12-26 21:41:59.55159+00', NULL, 'desk', NULL),
	('01a2b44d-ae75-768f-b3fd-f0306f7492f4', '01a2b44d-ae75-768f-b3fd-f0306f7492f4', '', 'RkZ_h6rl6TYbFLAtD1-DE0r3', 'OWNER', '2026-12-26 21:41:59.553337+00', NULL, '', NULL),
	('01a2b44d-ae75-768f-b469-a36b9319d678', '01a2b44d-ae75-768f-b469-a36b9319d678', '', 'C8SjIlaicQdN494IwL47E8ui', 'OWNER', '2026-12-26 21:41:59.554882+00', NULL, 'shipping', NULL),
	('01a2b44d-ae75-768f-b5ac-02959bfb93ef', '01a2b44d-ae75-768f-b5ac-02959bfb93ef', '', 'RkZ_hw_-6eQ2urZXhY4mEq3i', 'OWNER', '2026-12-26 21:41:59.568823+00', NULL, '', NULL),
	('01a2b44d-ae75-768f-b61a-015d8eccb8be', '01a2b44d-ae75-768f-b61a-015d8eccb8be', '', 'RkZ_hXWR5pcDurZXhY4mEq3i', 'OWNER', '2026-12-26 21:41:59.570422+00', NULL, '', NULL),
	('01a2b44d-ae75-768f-b779-cf7f035c81cc', '01a2b44d-ae75-768f-b779-cf7f035c81cc', '', 'Yw31NfCIwAOnurZXhY4mEq3i', 'OWNER', '2026-12-26 21:41:59.575543+00', NULL, '', NULL),
	('01a2b44d-ae75-768f-b8de-1ea454324801', '01a2b44d-ae75-768f-b8de-1ea454324801', '', '2L1bAdQ4kckpKaCWB6EXTA1y', 'OWNER', '2026-12-26 21:41:59.577401+00', NULL, '', NULL),
	('01a2b44d-ae75-768f-b9cb-40c85a997771', '01a2b44d-ae75-768f-b9cb-40c85a997771', '', 'RkZ_hl5hWcFu4pF8x0bMw4UU', 'OWNER', '2026-12-26 21:41:59.578353+00', NULL, '', NULL);
INSERT INTO shop_events VALUES
	(1, 'C-1', 'Sold', '{"n":1}'),
	(2, 'C-1', 'Sold', 'no JSON'),
	(3, 'C-1', 'Sold', '{"n":3}'),
	(4, 'C-1', 'Sold', '{"n":4}');
INSERT INTO strikes VALUES
	('hourly', '01a2b44d-b43c-72e9-8ed1-5d37af9ac803', '{"count":3,"last":"2020-01-01T12:00:00.000000Z"}');
INSERT INTO students VALUES
	('S-1', '01a2b44d-b43c-72e9-8b6b-e37c6fb64b41', '{"email":"ada@example.com","name":"Ada Lovelace"}', 'ada@example.com', 'Ada Lovelace'),
	('S-2', '016f60fa-1f55-7553-94ca-50bdddeb1f91', '{"email":"a3caf3e7249fa6bb@erased.invalid","name":"(erased)"}', 'a3caf3e7249fa6bb@erased.invalid', '(erased)');
INSERT INTO tickets VALUES
	('T-1', '01a2b44d-b43c-72e9-8898-bda4efdab501', '{"agent":"ann","weight":1}'),
	('T-2', '01a2b44d-b43c-72e9-8947-54f9f22af214', '{"agent":"ann","weight":1}');
INSERT INTO topic_compaction VALUES
	('read-model:tickets', 0),
	('reader:01a2b44d-ae75-768f-b779-cf7f035c81cc', 0);
INSERT INTO typed_reminder_due VALUES
	('016f60fa-1a95-74d5-a39b-1c65d006c781', '2020-01-01 12:00:01.173425', NULL, 7, NULL, '2020-01-01 12:00:01.173329', 0, 1),
	('016f60fa-1af8-73b9-8dfd-cc040f13d56f', '2020-01-01 12:00:01.272253', NULL, 7, NULL, '2020-01-01 12:00:01.272086', 0, 2),
	('016f60fa-1b5a-7499-a226-418dbd09b4ed', '2020-01-01 12:00:01.370576', NULL, 7, NULL, '2020-01-01 12:00:01.370264', 0, 3),
	('016f60fa-1bb6-72ac-87f3-6dacf3428b68', '2020-01-01 12:00:01.462499', NULL, 7, NULL, '2020-01-01 12:00:01.462309', 0, 4),
	('016f60fa-1c10-722e-b165-6af3b008ff02', '2020-01-01 12:00:01.552381', NULL, 7, NULL, '2020-01-01 12:00:01.552221', 0, 5),
	('016f60fa-1c77-7080-b44d-3768a6e8e976', '2020-01-01 12:00:01.656007', 'failing', 7, NULL, '2020-01-01 12:00:01.655843', 0, 9);
INSERT INTO workload VALUES
	('ann', '01a2b44d-b43c-72e9-9109-f5d4a156d426', '{"tickets":2}');
SELECT pg_catalog.setval('event_capture_global_position', 4, true);
SELECT pg_catalog.setval('event_store_global_position', 16, true);
SELECT pg_catalog.setval('moontide_job_requests_arrival_seq', 2, true);
SELECT pg_catalog.setval('read_model_capture_positions', 2, true);
ALTER TABLE ONLY aggregate_snapshots
    ADD CONSTRAINT aggregate_snapshots_pkey PRIMARY KEY (id);
ALTER TABLE ONLY command_results
    ADD CONSTRAINT command_results_pkey PRIMARY KEY (id);
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT consumer_checkpoints_pkey PRIMARY KEY (consumer_id, source_name, partition_no);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT consumer_skipped_messages_pkey PRIMARY KEY (id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT consumer_undelivered_messages_pkey PRIMARY KEY (id);
ALTER TABLE ONLY consumers
    ADD CONSTRAINT consumers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY event_capture_records
    ADD CONSTRAINT event_capture_records_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY event_store
    ADD CONSTRAINT event_store_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY first_agents
    ADD CONSTRAINT first_agents_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY high_water_mark_store
    ADD CONSTRAINT high_water_mark_store_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY moontide_erased_events
    ADD CONSTRAINT moontide_erased_events_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY moontide_erasures
    ADD CONSTRAINT moontide_erasures_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_event_contracts
    ADD CONSTRAINT moontide_event_contracts_pkey PRIMARY KEY (event_type);
ALTER TABLE ONLY moontide_event_tags
    ADD CONSTRAINT moontide_event_tags_pkey PRIMARY KEY (tag, global_position);
ALTER TABLE ONLY moontide_failure_traces
    ADD CONSTRAINT moontide_failure_traces_pkey PRIMARY KEY (message_position, consumer_id, source_name, partition_no, key_hash);
ALTER TABLE ONLY moontide_hlc_checkpoint
    ADD CONSTRAINT moontide_hlc_checkpoint_pkey PRIMARY KEY (node_key);
ALTER TABLE ONLY moontide_inbox_letters
    ADD CONSTRAINT moontide_inbox_letters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_inbox_marks
    ADD CONSTRAINT moontide_inbox_marks_pkey PRIMARY KEY (inbox_name, partition_no);
ALTER TABLE ONLY moontide_inbox_parts
    ADD CONSTRAINT moontide_inbox_parts_pkey PRIMARY KEY (letter_id, part_no);
ALTER TABLE ONLY moontide_inbox
    ADD CONSTRAINT moontide_inbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_inbox_sources
    ADD CONSTRAINT moontide_inbox_sources_pkey PRIMARY KEY (inbox_name);
ALTER TABLE ONLY moontide_inbox_state
    ADD CONSTRAINT moontide_inbox_state_pkey PRIMARY KEY (inbox_name);
ALTER TABLE ONLY moontide_job_details
    ADD CONSTRAINT moontide_job_details_pkey PRIMARY KEY (job_id);
ALTER TABLE ONLY moontide_job_listeners
    ADD CONSTRAINT moontide_job_listeners_pkey PRIMARY KEY (listener);
ALTER TABLE ONLY moontide_job_requests
    ADD CONSTRAINT moontide_job_requests_pkey PRIMARY KEY (arrival);
ALTER TABLE ONLY moontide_job_uniques
    ADD CONSTRAINT moontide_job_uniques_pkey PRIMARY KEY (unique_text);
ALTER TABLE ONLY moontide_jobs
    ADD CONSTRAINT moontide_jobs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_outbox_claims
    ADD CONSTRAINT moontide_outbox_claims_pkey PRIMARY KEY (outbox_name, row_id);
ALTER TABLE ONLY moontide_outbox_delays
    ADD CONSTRAINT moontide_outbox_delays_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_outbox_publishers
    ADD CONSTRAINT moontide_outbox_publishers_pkey PRIMARY KEY (publisher_name);
ALTER TABLE ONLY moontide_rebuilds
    ADD CONSTRAINT moontide_rebuilds_pkey PRIMARY KEY (projection);
ALTER TABLE ONLY moontide_saga_associations
    ADD CONSTRAINT moontide_saga_associations_pkey PRIMARY KEY (saga_type, name, value);
ALTER TABLE ONLY moontide_schedules
    ADD CONSTRAINT moontide_schedules_pkey PRIMARY KEY (schedule_name);
ALTER TABLE ONLY moontide_schema
    ADD CONSTRAINT moontide_schema_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_source_gaps
    ADD CONSTRAINT moontide_source_gaps_pkey PRIMARY KEY (consumer_id, source_name, first_position, partition_no);
ALTER TABLE ONLY moontide_sources
    ADD CONSTRAINT moontide_sources_pkey PRIMARY KEY (source_name);
ALTER TABLE ONLY moontide_tag_heads
    ADD CONSTRAINT moontide_tag_heads_pkey PRIMARY KEY (tag);
ALTER TABLE ONLY moontide_tag_rules
    ADD CONSTRAINT moontide_tag_rules_pkey PRIMARY KEY (event_type, tag_name);
ALTER TABLE ONLY moontide_typed_types
    ADD CONSTRAINT moontide_typed_types_pkey PRIMARY KEY (event_type);
ALTER TABLE ONLY outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY partition_instances
    ADD CONSTRAINT partition_instances_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY partition_members
    ADD CONSTRAINT partition_members_pkey PRIMARY KEY (consumer_type, consumer_name, instance_id);
ALTER TABLE ONLY partition_metadata
    ADD CONSTRAINT partition_metadata_pkey PRIMARY KEY (id);
ALTER TABLE ONLY partition_ownership
    ADD CONSTRAINT partition_ownership_pkey PRIMARY KEY (consumer_type, consumer_name, partition_no);
ALTER TABLE ONLY read_model_capture_records
    ADD CONSTRAINT read_model_capture_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY read_model_epochs
    ADD CONSTRAINT read_model_epochs_pkey PRIMARY KEY (projection, read_model_key);
ALTER TABLE ONLY read_model_topics
    ADD CONSTRAINT read_model_topics_pkey PRIMARY KEY (topic);
ALTER TABLE ONLY reminded
    ADD CONSTRAINT reminded_pkey PRIMARY KEY (name);
ALTER TABLE ONLY rosters
    ADD CONSTRAINT rosters_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY saga_deadlines
    ADD CONSTRAINT saga_deadlines_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_instances
    ADD CONSTRAINT saga_instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_steps
    ADD CONSTRAINT saga_steps_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sales
    ADD CONSTRAINT sales_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY script_versions
    ADD CONSTRAINT script_versions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY shop_events
    ADD CONSTRAINT shop_events_pkey PRIMARY KEY (seq);
ALTER TABLE ONLY strikes
    ADD CONSTRAINT strikes_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY students
    ADD CONSTRAINT students_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY tickets
    ADD CONSTRAINT tickets_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY topic_compaction
    ADD CONSTRAINT topic_compaction_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY typed_reminder_due
    ADD CONSTRAINT typed_reminder_due_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY aggregate_snapshots
    ADD CONSTRAINT uq_aggregate_snapshots_sequence UNIQUE (aggregate_type, aggregate_id, snapshot_version, sequence_no);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT uq_consumer_undelivered_messages UNIQUE (consumer_id, source_name, message_position, partition_no, key_hash);
ALTER TABLE ONLY consumers
    ADD CONSTRAINT uq_consumers UNIQUE (consumer_type, consumer_name);
ALTER TABLE ONLY event_capture_records
    ADD CONSTRAINT uq_event_capture_records_id UNIQUE (id);
ALTER TABLE ONLY event_store
    ADD CONSTRAINT uq_event_store_id UNIQUE (id);
ALTER TABLE ONLY event_store
    ADD CONSTRAINT uq_event_store_sequence UNIQUE (aggregate_type, aggregate_id, sequence_no);
ALTER TABLE ONLY moontide_outbox_delays
    ADD CONSTRAINT uq_moontide_outbox_delays UNIQUE (event_id, outbox_route);
ALTER TABLE ONLY outbox
    ADD CONSTRAINT uq_outbox UNIQUE (event_id, outbox_route);
ALTER TABLE ONLY read_model_capture_records
    ADD CONSTRAINT uq_read_model_capture_records_position UNIQUE (topic, topic_position);
ALTER TABLE ONLY saga_deadlines
    ADD CONSTRAINT uq_saga_deadlines UNIQUE (saga_type, saga_id, name);
ALTER TABLE ONLY saga_instances
    ADD CONSTRAINT uq_saga_instances UNIQUE (saga_type, saga_id);
ALTER TABLE ONLY saga_steps
    ADD CONSTRAINT uq_saga_steps UNIQUE (instance_id, step_name, round);
ALTER TABLE ONLY workload
    ADD CONSTRAINT workload_pkey PRIMARY KEY (read_model_id);
CREATE INDEX idx_command_results_created_at ON command_results USING btree (created_at);
CREATE INDEX idx_consumer_skipped_messages_position ON consumer_skipped_messages USING btree (consumer_id, source_name, message_position);
CREATE INDEX idx_consumer_undelivered_messages_failed ON consumer_undelivered_messages USING btree (consumer_id, source_name) WHERE (failure_reason IS NOT NULL);
CREATE INDEX idx_event_capture_records_key ON event_capture_records USING btree (message_key, global_position);
CREATE INDEX idx_event_capture_records_partition ON event_capture_records USING btree (partition_key, global_position);
CREATE INDEX idx_event_capture_records_type ON event_capture_records USING btree (event_type);
CREATE INDEX idx_event_store_partition ON event_store USING btree (partition_key, global_position);
CREATE INDEX idx_moontide_event_tags_pos ON moontide_event_tags USING hash (global_position);
CREATE INDEX idx_moontide_inbox_age ON moontide_inbox USING btree (received_at);
CREATE INDEX idx_moontide_inbox_letters_age ON moontide_inbox_letters USING btree (arrival);
CREATE INDEX idx_moontide_job_requests_next ON moontide_job_requests USING btree (status, arrival);
CREATE INDEX idx_moontide_job_requests_type ON moontide_job_requests USING btree (status, event_type, arrival);
CREATE INDEX idx_moontide_jobs_due ON moontide_jobs USING btree (listener, status, due_at, id);
CREATE INDEX idx_moontide_jobs_event ON moontide_jobs USING btree (event_id);
CREATE INDEX idx_moontide_jobs_key ON moontide_jobs USING btree (ordering_key, (((listener)::text || ''::text)), status, created_at, id) WHERE ((ordering_key IS NOT NULL) AND ((status)::text <> 'done'::text));
CREATE INDEX idx_moontide_outbox_delays_due ON moontide_outbox_delays USING btree (due_at, id);
CREATE INDEX idx_moontide_outbox_delays_route ON moontide_outbox_delays USING btree (outbox_route);
CREATE INDEX idx_moontide_saga_associations_instance ON moontide_saga_associations USING btree (instance_id);
CREATE INDEX idx_moontide_tag_heads_decided ON moontide_tag_heads USING btree (decided) WHERE (decided > 0);
CREATE INDEX idx_outbox_claim ON outbox USING btree (outbox_route, status, hlc, created_at, id);
CREATE INDEX idx_partition_members_instance_id ON partition_members USING btree (instance_id);
CREATE INDEX idx_partition_ownership_instance_id ON partition_ownership USING btree (instance_id);
CREATE INDEX idx_read_model_capture_records_key ON read_model_capture_records USING btree (topic, read_model_key, topic_position);
CREATE INDEX idx_read_model_capture_records_partition ON read_model_capture_records USING btree (topic, partition_key, topic_position);
CREATE INDEX idx_saga_deadlines_due_at ON saga_deadlines USING btree (due_at);
CREATE INDEX idx_saga_deadlines_next ON saga_deadlines USING btree (saga_type, next_retry_at, id, partition_no);
CREATE INDEX idx_saga_instances_completed_at ON saga_instances USING btree (completed_at) WHERE (completed_at IS NOT NULL);
CREATE INDEX idx_saga_steps_alarm ON saga_steps USING btree (saga_type, state) WHERE ((state)::text = ANY ((ARRAY['OVERDUE'::character varying, 'STUCK'::character varying])::text[]));
CREATE INDEX idx_saga_steps_saga ON saga_steps USING btree (saga_type, saga_id, step_no, round);
CREATE INDEX idx_script_versions_host_name ON script_versions USING btree (host_name, loaded_at);
CREATE UNIQUE INDEX idx_students_email ON students USING btree (email);
CREATE INDEX idx_students_name ON students USING btree (name);
CREATE INDEX idx_typed_reminder_due_event_stored ON typed_reminder_due USING btree (event_stored);
CREATE TRIGGER moontide_tags AFTER INSERT ON event_store REFERENCING NEW TABLE AS new_events FOR EACH STATEMENT EXECUTE FUNCTION moontide_event_tags_guard();
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT fk_consumer_checkpoints_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT fk_consumer_skipped_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT fk_consumer_undelivered_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
