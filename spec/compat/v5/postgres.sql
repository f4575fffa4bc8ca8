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
-- moontide routine version 8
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
    inserted    boolean;
    closed      boolean;
    closable    boolean;
    archived    boolean;
    digest      text;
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
    IF current_setting(checked, true) IS NULL
       OR current_setting(checked) NOT IN ('plain', 'other') THEN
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
        -- ON CONFLICT does not work with rules, deferrable keys and some views.
        PERFORM set_config(checked, CASE
                   WHEN c.relkind IN ('r', 'p') AND NOT c.relhasrules
                    AND NOT EXISTS (SELECT FROM pg_catalog.pg_index AS x
                                     WHERE x.indrelid = c.oid
                                       AND NOT x.indimmediate)
                    AND NOT (c.relkind = 'r' AND c.relhassubclass)
                   THEN 'plain' ELSE 'other' END, false)
           FROM pg_catalog.pg_class AS c
          WHERE c.oid = 'EVENT_STORE'::regclass;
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
    SELECT e.sequence_no, e.event_type = 'stream.Closed' INTO last_no, closed
      FROM EVENT_STORE AS e
     WHERE e.aggregate_type = of_type AND e.aggregate_id = of_id
     ORDER BY e.sequence_no DESC LIMIT 1;
    last_no := coalesce(last_no, -1);
    IF (closed OR 'stream.Closed' = ANY (types))
       AND to_regclass('MOONTIDE_STATE') IS NOT NULL THEN
        IF has_table_privilege('MOONTIDE_STATE', 'SELECT') THEN
            closable := EXISTS (SELECT FROM MOONTIDE_STATE AS s
                                 WHERE s.kind = 'closable' AND s.name = of_type);
        ELSE
            closable := moontide_is_closable(store, of_type);
        END IF;
    END IF;
    archived := ids IS NOT NULL AND EXISTS (
        SELECT FROM HIGH_WATER_MARK_STORE AS m
         WHERE m.topic_name = 'event-store:archive' AND m.topic_start > 0);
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
            digest := NULL;
            IF NOT FOUND AND archived THEN
                SELECT x.event_id, x.global_position, x.sequence_no,
                       x.occurred_at, x.digest
                  INTO stored.id, stored.global_position, stored.sequence_no,
                       stored.occurred_at, digest
                  FROM MOONTIDE_ARCHIVED_EVENTS AS x WHERE x.event_id = ids[number];
            END IF;
            IF FOUND THEN
                rewritten := CASE
                    WHEN stored.payload::text <> payload::text THEN 'payload'
                    WHEN digest IS NULL
                     AND stored.metadata::text IS DISTINCT FROM about::text
                    THEN 'metadata'
                    WHEN substr(digest, 17, 16) <> left(encode(sha256(
                         convert_to(payload::text, 'UTF8')), 'hex'), 16)
                    THEN 'payload'
                    WHEN substr(digest, 33, 16) <> left(encode(sha256(convert_to(
                         coalesce(about::text, ''), 'UTF8')), 'hex'), 16)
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
                    WHEN left(digest, 16) <> left(encode(sha256(convert_to(
                         concat_ws(chr(10), of_type, of_id, event_type, revision),
                         'UTF8')), 'hex'), 16)
                    THEN 'stream, type or revision'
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
                -- A commit waits for a synchronous replica only if it has written to the log.
                IF current_setting('synchronous_standby_names') <> '' THEN
                    PERFORM pg_logical_emit_message(true, 'moontide', '');
                END IF;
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
        IF closed AND closable THEN
            RAISE EXCEPTION 'stream % "%" is closed and cannot be reopened; '
                'use a new id', of_type, of_id USING ERRCODE = 'MT005';
        END IF;
        closed := event_type = 'stream.Closed';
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
        -- A block with EXCEPTION is a subtransaction, and more than 64 of them
        -- in a transaction slow down every session of the server.
        inserted := false;
        IF current_setting(checked) = 'plain' THEN
            INSERT INTO EVENT_STORE
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (event_id, of_id, of_type, last_no, event_type, revision,
                    payload, about, happened_at, partition, position)
                ON CONFLICT DO NOTHING;
            inserted := FOUND;
        END IF;
        IF NOT inserted THEN
            BEGIN
                INSERT INTO EVENT_STORE
                       (id, aggregate_id, aggregate_type, sequence_no, event_type,
                        event_revision, payload, metadata, occurred_at,
                        partition_key, global_position)
                VALUES (event_id, of_id, of_type, last_no, event_type, revision,
                        payload, about, happened_at, partition, position);
            EXCEPTION WHEN unique_violation THEN
                RAISE EXCEPTION 'another writer appended to the same stream at '
                    'the same time (%); retry the transaction', SQLERRM
                    USING ERRCODE = '40001';
            END;
        END IF;
        IF closed AND closable THEN
            INSERT INTO MOONTIDE_CLOSED_STREAMS
                   (global_position, aggregate_type, aggregate_id, closed_at)
            VALUES (position, of_type, of_id, happened_at);
        END IF;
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
-- moontide routine version 2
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
            -- A commit waits for a synchronous replica only if it has written to the log.
            IF current_setting('synchronous_standby_names') <> '' THEN
                PERFORM pg_logical_emit_message(true, 'moontide', '');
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
-- moontide routine version 1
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
-- moontide routine version 2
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
    -- Strings, booleans and integers are hashed here. Any other value, and JSON
    -- that the server cannot take apart, is left to the scripts. The forms of
    -- rules are those of host/model/event_types.h.
    -- A rule is parsed once per revision, and has no `name` if it lacks that
    -- revision. OFFSET 0 keeps the planner from computing a value once per use.
    WITH members AS MATERIALIZED (
        SELECT k.type, k.revision, r.pending_tag, m.name, p.implicit,
               CASE WHEN p.implicit THEN r.tag_name
                    ELSE split_part(r.tag_name, ':', 1) END AS tag_name,
               CASE WHEN p.implicit THEN ''
                    ELSE split_part(r.tag_name, ':', 2) END AS form
          FROM (SELECT DISTINCT type, coalesce(revision, 0) AS revision
                  FROM unnest(types, revisions) AS e (type, revision)) AS k
          JOIN MOONTIDE_TAG_RULES AS r ON r.event_type = k.type COLLATE "C",
               LATERAL (SELECT coalesce(d.paths -> 'members', d.paths),
                               starts_with(r.tag_name, '$')
                          FROM (SELECT r.paths::json -> k.revision::text
                                OFFSET 0) AS d (paths)) AS p (list, implicit),
               json_array_elements_text(CASE
                   WHEN json_typeof(p.list) IS DISTINCT FROM 'array' THEN '[null]'
                   WHEN r.tag_name = '$' || k.type COLLATE "C" THEN '[""]'
                   ELSE p.list END) AS m (name))
    SELECT array_agg(t.tag), array_agg(t.place), min(t.place),
           bool_or(starts_with(t.tag, '?'))
      INTO tags, places, lowest, pending
      FROM (SELECT positions[e.n] AS place,
                   CASE WHEN json_typeof(v.value) IN ('string', 'boolean')
                          OR v.value::text ~ '^(0|-?[1-9][0-9]*)$'
                        THEN left(encode(sha256(convert_to(secret || m.tag_name
                             || '=' || CASE WHEN m.form IN ('', 'nested')
                                 THEN v.value #>> '{}'
                                 ELSE MOONTIDE_EVENT_TAGS_canonical(
                                          m.form, v.value #>> '{}') END,
                             'UTF8')), 'hex'), 32)
                        ELSE m.pending_tag END COLLATE "C" AS tag
              FROM unnest(types, revisions, payloads)
                   WITH ORDINALITY AS e (type, revision, payload, n)
              JOIN members AS m
                ON m.type = e.type AND m.revision = coalesce(e.revision, 0)
             CROSS JOIN LATERAL (
                   SELECT m.name IS NOT NULL AND (m.implicit
                          OR strpos(e.payload::text, chr(92) || 'u0000') = 0)
                   OFFSET 0) AS r (readable)
             CROSS JOIN LATERAL (
                   SELECT CASE WHEN NOT r.readable THEN '{}'
                               WHEN m.implicit THEN '""'
                               ELSE e.payload -> m.name END
                    UNION ALL
                   SELECT MOONTIDE_EVENT_TAGS_nested(e.payload, m.name)
                    WHERE r.readable AND m.form <> '' AND strpos(m.name, '.') > 0
                   OFFSET 0) AS f (value)
             CROSS JOIN LATERAL (
                   SELECT f.value WHERE json_typeof(f.value) <> 'array'
                    UNION ALL
                   SELECT json_array_elements(f.value)
                    WHERE json_typeof(f.value) = 'array') AS v (value)
             WHERE json_typeof(v.value) <> 'null' OFFSET 0) AS t
     WHERE t.tag IS NOT NULL;
    IF tags IS NULL THEN
        RETURN;
    END IF;
    -- A decision holds lock 2 in shared mode, so two that waited would deadlock.
    IF pending AND current_setting('moontide.deciding', true) = 'on' THEN
        IF NOT pg_try_advisory_xact_lock(locks, 2) THEN
            RAISE EXCEPTION 'the decision must be repeated alone' USING ERRCODE = '40001';
        END IF;
    ELSIF pending THEN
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
CREATE FUNCTION moontide_event_tags_always(store regclass) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF (SELECT pg_has_role(relowner, 'USAGE') FROM pg_catalog.pg_class WHERE oid = store) THEN
        EXECUTE format('ALTER TABLE %s ENABLE ALWAYS TRIGGER moontide_tags', store);
        EXECUTE format('COMMENT ON TRIGGER moontide_tags ON %s IS %L', store, 'always enabled');
    END IF;
END
$$;
CREATE FUNCTION moontide_event_tags_canonical(kind text, value text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $_$
DECLARE
    clock CONSTANT text := '(?:[01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]';
    part  text[];
    day   date;
    utc   timestamp;
BEGIN
    IF kind = 'uuid' THEN
        RETURN CASE WHEN value ~ '^[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}$'
                    THEN lower(value COLLATE "C") END;
    ELSIF kind = 'time' THEN
        RETURN CASE WHEN value ~ ('^' || clock || '(?:[.][0-9]{1,9})?$')
                    THEN left(value, 8) || rtrim(rtrim(substr(value, 9, 7), '0'), '.') END;
    ELSIF kind = 'decimal' AND value ~ '^[+-]?[0-9]+(?:[.][0-9]+)?$' THEN
        part := ARRAY[ltrim(split_part(value, '.', 1), '+-0'),
                      rtrim(split_part(value, '.', 2), '0')];
        RETURN CASE WHEN part[1] || part[2] = '' THEN '0'
                    WHEN length(part[1] || part[2]) <= 65
                    THEN CASE WHEN left(value, 1) = '-' THEN '-' ELSE '' END
                         || coalesce(nullif(part[1], ''), '0')
                         || rtrim('.' || part[2], '.') END;
    ELSIF kind <> 'timestamp' OR value !~ (
              '^[0-9]{4}-(?:0[1-9]|1[0-2])-[0-3][0-9][Tt ]' || clock
              || '(?:[.][0-9]{1,9}0*)?(?:[Zz]|[+-](?:[01][0-9]|2[0-3])(?::?[0-5][0-9])?)$')
    THEN
        RETURN NULL;
    END IF;
    -- The server has no year 0, and the calendar repeats after 400 years.
    day := make_date(left(value, 4)::integer + 400, substr(value, 6, 2)::integer, 1)
           + (substr(value, 9, 2)::integer - 1);
    part[1] := ltrim(substr(value, 20), '.0123456789'); -- the offset
    part[2] := substr(left(value, -length(part[1])), 21); -- the fraction
    part[3] := rpad(replace(substr(part[1], 2), ':', ''), 4, '0');
    utc := day + substr(value, 12, 8)::time
           + make_interval(0, 0, 0, 0, left(part[3], 2)::integer, right(part[3], 2)::integer)
             * CASE WHEN left(part[1], 1) = '-' THEN 1 ELSE -1 END;
    RETURN CASE WHEN extract(day FROM day) = substr(value, 9, 2)::integer
                 AND extract(year FROM utc) BETWEEN 400 AND 10399
                THEN lpad((extract(year FROM utc)::integer - 400)::text, 4, '0')
                     || to_char(utc, '-MM-DD"T"HH24:MI:SS.') || rpad(part[2], 6, '0') || 'Z'
           END;
END
$_$;
CREATE FUNCTION moontide_event_tags_guard() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO '@schema@', 'pg_temp'
    AS $$
BEGIN
    -- `moontide archive --restore` indexes its events itself.
    IF current_setting('moontide.restoring', true) = 'on' THEN
        RETURN NULL;
    END IF;
    -- A subscription or a restored dump brings its own copy of the index.
    IF current_setting('session_replication_role') = 'replica' THEN
        IF EXISTS (SELECT FROM pg_catalog.pg_stat_subscription WHERE pid = pg_backend_pid())
           OR EXISTS (SELECT FROM new_events JOIN MOONTIDE_EVENT_TAGS USING (global_position))
           OR NOT EXISTS (SELECT FROM MOONTIDE_TAG_RULES)
        THEN
            RETURN NULL;
        END IF;
    END IF;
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
CREATE FUNCTION moontide_event_tags_nested(payload json, path text) RETURNS SETOF json
    LANGUAGE plpgsql IMMUTABLE STRICT ROWS 1
    AS $$
DECLARE
    places json[] := ARRAY[payload];
    rests  text[] := ARRAY[path];
    names  text[];
    inner_value json;
    n      integer := 0;
BEGIN
    WHILE n < cardinality(places) LOOP
        n := n + 1;
        IF json_typeof(places[n]) = 'array' AND n > 1 THEN
            FOR inner_value IN SELECT json_array_elements(places[n]) LOOP
                places := array_append(places, inner_value);
                rests := array_append(rests, rests[n]);
            END LOOP;
        ELSIF json_typeof(places[n]) = 'object' THEN
            IF n > 1 THEN
                RETURN NEXT places[n] -> rests[n];
            END IF;
            names := string_to_array(rests[n], '.');
            FOR dot IN 1 .. cardinality(names) - 1 LOOP
                places := array_append(places,
                                       places[n] -> array_to_string(names[:dot], '.'));
                rests := array_append(rests, array_to_string(names[dot + 1:], '.'));
            END LOOP;
        END IF;
    END LOOP;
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
        PERFORM MOONTIDE_EVENT_TAGS_always(store);
    ELSE
        EXECUTE format('DROP TRIGGER moontide_tags ON %s', store);
    END IF;
END
$$;
CREATE FUNCTION moontide_is_closable(store event_store, aggregate_type text) RETURNS boolean
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO '@schema@', 'pg_temp'
    AS $$
BEGIN
    RETURN EXISTS (SELECT FROM MOONTIDE_STATE AS s
                    WHERE s.kind = 'closable' AND s.name = aggregate_type);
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
CREATE TABLE bands (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE cards (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    cents bigint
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
CREATE TABLE days (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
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
CREATE TABLE high_water_mark_store (
    topic_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    high_water_mark bigint NOT NULL,
    pending_end bigint,
    pending_horizon bigint,
    topic_start bigint DEFAULT 0 NOT NULL,
    lease_owner character varying(255) COLLATE pg_catalog."C",
    lease_expires_at timestamp with time zone
);
CREATE TABLE moontide_archived_events (
    event_id uuid NOT NULL,
    global_position bigint NOT NULL,
    sequence_no bigint NOT NULL,
    occurred_at timestamp with time zone NOT NULL,
    digest character varying(64) NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE moontide_archived_types (
    archive_id uuid NOT NULL,
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    events bigint NOT NULL,
    deleted bigint NOT NULL,
    tag_rules character varying(64) NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE moontide_archives (
    id uuid NOT NULL,
    file text NOT NULL,
    state character varying(64) NOT NULL COLLATE pg_catalog."C",
    digest character varying(64) NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    events bigint NOT NULL,
    progress bigint NOT NULL,
    first_position bigint NOT NULL,
    last_position bigint NOT NULL
);
CREATE TABLE moontide_call_keys (
    delivery_id uuid NOT NULL,
    calls text NOT NULL,
    saved_at timestamp with time zone NOT NULL
);
CREATE TABLE moontide_closed_streams (
    global_position bigint NOT NULL,
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    closed_at timestamp with time zone NOT NULL,
    archive_id uuid
);
CREATE TABLE moontide_command_digests (
    id uuid NOT NULL,
    digest character varying(64) NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL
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
CREATE TABLE moontide_saga_revisions (
    instance_id uuid NOT NULL,
    revision bigint NOT NULL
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
CREATE TABLE moontide_state (
    kind character varying(40) NOT NULL COLLATE pg_catalog."C",
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    state_key character varying(255) NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL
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
CREATE TABLE topic_compaction (
    topic_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    compacted_through bigint NOT NULL
);
CREATE TABLE typed_fee_due (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n bigint
);
CREATE TABLE typed_welcome_due (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    recipient text
);
INSERT INTO aggregate_snapshots VALUES
	('e9415140-20b9-8059-9dc4-28bf23584a5f', 'K-1', 'card', 1, 1, '{"points":4}', '2020-01-01 12:00:02.745267+00');
INSERT INTO bands VALUES
	('band-1', '01a2cf23-5542-7182-9681-1e7ff004851e', '{"n":2}');
INSERT INTO cards VALUES
	('K-1', '01a2cf23-5542-7182-959c-2aeac8713710', '{"at":"2020-01-01T12:00:01.827469Z","cents":120}', 120);
INSERT INTO command_results VALUES
	('016f60fa-1cd3-714f-9faf-d927f6d71996', 'card', 'K-1', 'use', '{"version":0,"events":{"0":{"aggregate_type":"card","aggregate_id":"K-1","sequence":0}}}', '2020-01-01 12:00:01.765689+00'),
	('016f60fa-1d23-7573-8c28-2e1a1bfa4088', 'card', 'K-1', 'use', '{"version":1,"events":{"0":{"aggregate_type":"card","aggregate_id":"K-1","sequence":1}}}', '2020-01-01 12:00:01.842643+00'),
	('016f60fa-20b9-7059-ab03-5d682ecc96b0', 'card', 'K-1', 'use', '{"version":2,"events":{"0":{"aggregate_type":"card","aggregate_id":"K-1","sequence":2}}}', '2020-01-01 12:00:02.760869+00');
INSERT INTO consumer_checkpoints VALUES
	('01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', 'event-store', 1, 12, NULL, NULL, NULL),
	('016f60fa-1abc-7264-852c-cda9465faf50', 'event-store', 0, 12, NULL, NULL, NULL),
	('016f60fa-1abc-7264-852c-cda9465faf50', 'event-store', 1, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8de5-72cd243efa78', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8de5-72cd243efa78', 'event-store', 1, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8e3b-53ba49288e56', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8e3b-53ba49288e56', 'event-store', 1, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-897d-efe6b8a0e578', 'read-model:cards', 0, 1, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-897d-efe6b8a0e578', 'read-model:cards', 1, 1, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-87d1-20c6bea93009', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-87d1-20c6bea93009', 'event-store', 1, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-881d-eedbd193ff16', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-881d-eedbd193ff16', 'event-store', 1, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8a8d-4a571c427b3f', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8a8d-4a571c427b3f', 'event-store', 1, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8bae-eddc81351eb4', 'event-store', 0, 12, NULL, NULL, NULL),
	('01a2cf23-4f2a-72c7-8bae-eddc81351eb4', 'event-store', 1, 12, NULL, NULL, NULL);
INSERT INTO consumers VALUES
	('01a2cf23-4f2a-72c7-87d1-20c6bea93009', 'projection', 'cards', NULL, NULL, NULL, 'HJ-2EvlYH3lrQIFk9zI13F52,RkZ_hHpburSH3H2JsAQfv1G9,Zj6irwTBC7Kx6ormvosBndIC,1.TgU1G2OsDE7c6mCOS7BJPkJN', '2020-01-01 12:00:00.46754+00'),
	('01a2cf23-4f2a-72c7-881d-eedbd193ff16', 'projection', 'bands', NULL, NULL, NULL, 'HJ-2EvlYH3lrQIFk9zI13F52,ZD2G9-Vkd60PkZKZSp1W0nU2,La_aaQ7E5wS9qs19gjLNcVNO,1.TgU1G2OsDE7c6mCOS7BJPkJN', '2020-01-01 12:00:00.470772+00'),
	('01a2cf23-4f2a-72c7-897d-efe6b8a0e578', 'projection', 'days', NULL, NULL, NULL, 'Z9iFIW_Mj02uRmpi3drhYZYv.r,S-qVBNi15HM56Zh9lMb1LMiJ,68HKcG_oFB-izVEjMqQ0kGC0,1.TgU1G2OsDE7c6mCOS7BJPkJN', '2020-01-01 12:00:00.474305+00'),
	('01a2cf23-4f2a-72c7-8a8d-4a571c427b3f', 'listener', 'reception', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.477158+00'),
	('01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', 'listener', 'office', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.483026+00'),
	('01a2cf23-4f2a-72c7-8e3b-53ba49288e56', 'saga', 'purchase', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.488606+00'),
	('01a2cf23-4f2a-72c7-8bae-eddc81351eb4', 'listener', 'letters', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.480246+00'),
	('016f60fa-1abc-7264-852c-cda9465faf50', 'listener', 'files', NULL, NULL, NULL, NULL, '2020-01-01 12:00:01.281639+00'),
	('01a2cf23-4f2a-72c7-8de5-72cd243efa78', 'saga', 'invoice', NULL, NULL, 0, 'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)', '2020-01-01 12:00:00.48599+00');
INSERT INTO days VALUES
	('2020-01-01', '01a2cf23-5542-7182-a984-199c22326f7b', '{"n":1}');
INSERT INTO event_capture_records VALUES
	('01a2cf23-5092-71cc-a139-7098b272375d', 1, 1, 'order.Filed', 0, '{"value":"O-0"}', '{"causation_id":"016f60fa-188f-74bd-b44e-a2aefbc4053d","correlation_id":"016f60fa-188f-74bd-b44e-a2aefbc4053d"}', '2020-01-01 12:00:00.878413+00', NULL),
	('01a2cf23-5092-71cc-a22f-7e0a39fe8071', 2, 0, 'order.Filed', 0, '{"value":"O-2"}', '{"causation_id":"016f60fa-188f-74bd-b563-0b436644e7e9","correlation_id":"016f60fa-188f-74bd-b563-0b436644e7e9"}', '2020-01-01 12:00:00.878413+00', NULL);
INSERT INTO event_store VALUES
	('016f60fa-1852-7597-9e70-0e202e2b4a70', 'O-0', 'order', 0, 'order.Placed', 0, '{"euros":0,"order":"O-0"}', NULL, '2020-01-01 12:00:00.594741+00', 1, 1),
	('016f60fa-1852-7597-9f4b-dc585e1006d9', 'O-1', 'order', 0, 'order.Placed', 0, '{"euros":1,"order":"O-1"}', NULL, '2020-01-01 12:00:00.594741+00', 0, 2),
	('016f60fa-1852-7597-a045-c9c02aa88acb', 'O-2', 'order', 0, 'order.Placed', 0, '{"euros":2,"order":"O-2"}', NULL, '2020-01-01 12:00:00.594741+00', 1, 3),
	('016f60fa-188f-74bd-b44e-a2aefbc4053d', 'O-0', 'order', 1, 'order.Closed', 0, '{"euros":0,"order":"O-0"}', NULL, '2020-01-01 12:00:00.655527+00', 1, 4),
	('016f60fa-188f-74bd-b563-0b436644e7e9', 'O-2', 'order', 1, 'order.Closed', 0, '{"euros":2,"order":"O-2"}', NULL, '2020-01-01 12:00:00.655527+00', 1, 5),
	('016f60fa-1b92-727b-b006-4d832974eabe', 'O-2', 'order', 2, 'order.Placed', 0, '{"euros":2,"order":"O-2"}', NULL, '2020-01-01 12:00:01.426227+00', 1, 6),
	('016f60fa-1b92-727b-b1d9-4bb396e324f6', 'O-3', 'order', 0, 'order.Placed', 0, '{"euros":3,"order":"O-3"}', NULL, '2020-01-01 12:00:01.426227+00', 0, 7),
	('016f60fa-1c65-76f9-99ad-0fa3e04ad562', 'C-1', 'customer', 0, 'customer.Joined', 0, '{"customer":"C-1","email":"ada@example.com"}', NULL, '2020-01-01 12:00:01.637618+00', 0, 8),
	('016f60fa-1cd3-714f-a057-d06edf755dec', 'K-1', 'card', 0, 'card.Used', 0, '{"cents":110}', '{"causation_id":"016f60fa-1cd3-714f-9faf-d927f6d71996","correlation_id":"016f60fa-1cd3-714f-9faf-d927f6d71996"}', '2020-01-01 12:00:01.747069+00', 0, 10),
	('016f60fa-1d23-7573-8dcc-7552dcd8db54', 'K-1', 'card', 1, 'card.Used', 0, '{"before":2,"cents":120}', '{"causation_id":"016f60fa-1d23-7573-8c28-2e1a1bfa4088","correlation_id":"016f60fa-1d23-7573-8c28-2e1a1bfa4088"}', '2020-01-01 12:00:01.827469+00', 0, 11),
	('016f60fa-1c65-76f9-9a95-fc22d080c0f3', 'C-2', 'customer', 0, 'customer.Joined', 0, '{"customer":"C-2","email":null}', NULL, '2020-01-01 12:00:01.637618+00', 1, 9),
	('016f60fa-1f23-76db-92e1-e7b81d27c4ea', 'C-2', 'moontide.subject', 0, 'subject.Forgotten', 0, '{"subject":"C-2","tag":"customer","customer":"C-2"}', NULL, '2020-01-01 12:00:02.33954+00', 1, 12),
	('016f60fa-20b9-7059-ac37-b9a535edf6c3', 'K-1', 'card', 2, 'card.Used', 0, '{"before":4,"cents":130}', '{"causation_id":"016f60fa-20b9-7059-ab03-5d682ecc96b0","correlation_id":"016f60fa-20b9-7059-ab03-5d682ecc96b0"}', '2020-01-01 12:00:02.745267+00', 0, 13);
INSERT INTO high_water_mark_store VALUES
	('event-capture', 2, NULL, NULL, 0, NULL, NULL),
	('read-model-topics', 1, NULL, NULL, 0, NULL, NULL),
	('event-store', 12, NULL, NULL, 0, NULL, NULL);
INSERT INTO moontide_erased_events VALUES
	('016f60fa-1c65-76f9-9a95-fc22d080c0f3', '31bffc51-b75a-55d2-a859-faae67bf37be');
INSERT INTO moontide_erasures VALUES
	('31bffc51-b75a-55d2-a859-faae67bf37be', 'customer', 'C-2', 'partial', '2020-01-01 12:00:02.27737+00', '2020-01-01 12:00:02.27737+00', 'value 11 73f ae0bfe8cb74bb109 2
value 5 a0d df2e4be31fda6c7a 1
value 7 2fb 9b55499b9808f1af 1
value 3 7e2 a37537d2d0d01103 1
events 01a2cf23-5542-7182-9820-1989f4fcd611
');
INSERT INTO moontide_event_tags VALUES
	('77a31e8a8b67e9e873cc1a8ccf9c362c', 8),
	('01e4753d610d4361bda7b8594bbb5e1c', 9);
INSERT INTO moontide_failure_traces VALUES
	(-1, '01a2cf23-5092-71cc-a3a7-5122bea55b26', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10'),
	(-1, '01a2cf23-5092-71cc-a411-3bf358376121', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10'),
	(-1, '01a2cf23-5092-71cc-a542-b47ebc161985', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10'),
	(-1, '016f60fa-1c14-73df-b41a-980a83df9f1a', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10'),
	(-1, '01a2cf23-5542-7182-a81a-980a838063f4', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10'),
	(-1, '01a2cf23-5542-7182-9f04-6dd235e47da5', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10'),
	(-1, '01a2cf23-5542-7182-a021-78d2ddb2a37c', '', 0, 0, 4766600043706893355, 'handlers/payments.lua:10');
INSERT INTO moontide_job_details VALUES
	('01a2cf23-5092-71cc-a3a7-5122bea55b26', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:00.903571Z","error":"error: handlers/payments.lua:10: unpaid 9da0a3db-7b86-5529-8afd-fafa1a786ebe"}
'),
	('01a2cf23-5092-71cc-a411-3bf358376121', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:00.930647Z","error":"error: handlers/payments.lua:10: unpaid bb41e205-a424-5f53-9f0f-a80ddf5b066b"}
'),
	('01a2cf23-5092-71cc-a542-b47ebc161985', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:00.934976Z","error":"error: handlers/payments.lua:10: unpaid 44041188-c0ff-59ed-aee5-ab26d546690a"}
'),
	('016f60fa-1c14-73df-b41a-980a83df9f1a', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:02.119649Z","error":"error: handlers/payments.lua:10: unpaid 8a943801-31f9-5679-87f3-90ba86214489"}
'),
	('01a2cf23-5542-7182-a81a-980a838063f4', -1, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:02.154899Z","error":"error: handlers/payments.lua:10: unpaid ab934efd-5dff-5ca2-a23b-6cd7717551f9"}
'),
	('01a2cf23-5542-7182-9f04-6dd235e47da5', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:02.157617Z","error":"error: handlers/payments.lua:10: unpaid fe7e041a-db20-5116-a450-9c1084c56d96"}
'),
	('01a2cf23-5542-7182-a021-78d2ddb2a37c', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T12:00:02.159613Z","error":"error: handlers/payments.lua:10: unpaid 245b7f6c-2974-5a64-aa68-a6704f4ddadf"}
');
INSERT INTO moontide_job_listeners VALUES
	('welcome', NULL, NULL),
	('fees', NULL, NULL);
INSERT INTO moontide_jobs VALUES
	('01a2cf23-5092-71cc-a3a7-5122bea55b26', 'fees', 'fee.Due', '01a2cf23-5092-71cc-9e45-b4b2eb2f1fc6', 118, NULL, '2020-01-01 12:00:00.884389+00', 'failed', '2020-01-01 12:00:00.902521+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid 9da0a3db-7b86-5529-8afd-fafa1a786ebe', '2020-01-01 12:00:00.900439+00', NULL),
	('01a2cf23-5092-71cc-a411-3bf358376121', 'fees', 'fee.Due', '01a2cf23-5092-71cc-9fa8-405b02a9b91a', 118, NULL, '2020-01-01 12:00:00.884389+00', 'failed', '2020-01-01 12:00:00.930121+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid bb41e205-a424-5f53-9f0f-a80ddf5b066b', '2020-01-01 12:00:00.928755+00', NULL),
	('01a2cf23-5092-71cc-a542-b47ebc161985', 'fees', 'fee.Due', '01a2cf23-5092-71cc-a0b0-af6f8720c7c9', 118, NULL, '2020-01-01 12:00:00.884389+00', 'failed', '2020-01-01 12:00:00.934439+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid 44041188-c0ff-59ed-aee5-ab26d546690a', '2020-01-01 12:00:00.933147+00', NULL),
	('01a2cf23-5542-7182-99f8-a2f739465165', 'welcome', 'welcome.Due', '01a2cf23-5542-7182-970a-52db4da86507', 142, 'C-1', '2020-01-01 14:00:02.092012+00', 'scheduled', '2020-01-01 14:00:02.092012+00', 0, NULL, NULL, NULL, NULL),
	('01a2cf23-5542-7182-9a2f-582782a663e1', 'welcome', 'welcome.Due', '01a2cf23-5542-7182-9820-1989f4fcd611', 144, 'C-2', '2020-01-01 14:00:02.092012+00', 'scheduled', '2020-01-01 14:00:02.092012+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1c14-73df-b41a-980a83df9f1a', 'fees', 'fee.Due', '00000000-0000-4000-8000-0000000000c1', 7, NULL, '2020-01-01 12:00:01.556789+00', 'failed', '2020-01-01 12:00:02.118468+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid 8a943801-31f9-5679-87f3-90ba86214489', '2020-01-01 12:00:02.115767+00', NULL),
	('01a2cf23-5542-7182-a81a-980a838063f4', 'fees', 'fee.Due', '0664d16a-9986-4a7f-bce9-7b24871cae99', 7, NULL, '2020-01-01 12:00:01.56896+00', 'failed', '2020-01-01 12:00:02.154381+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid ab934efd-5dff-5ca2-a23b-6cd7717551f9', '2020-01-01 12:00:02.153104+00', NULL),
	('01a2cf23-5542-7182-9f04-6dd235e47da5', 'fees', 'fee.Due', '01a2cf23-5542-7182-9da4-289f8a0c120b', 118, NULL, '2020-01-01 12:00:02.09912+00', 'failed', '2020-01-01 12:00:02.157127+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid fe7e041a-db20-5116-a450-9c1084c56d96', '2020-01-01 12:00:02.155858+00', NULL),
	('01a2cf23-5542-7182-a021-78d2ddb2a37c', 'fees', 'fee.Due', '01a2cf23-5542-7182-9eb5-83117c6af724', 118, NULL, '2020-01-01 12:00:02.09912+00', 'failed', '2020-01-01 12:00:02.15933+00', 1, NULL, 'error: handlers/payments.lua:10: unpaid 245b7f6c-2974-5a64-aa68-a6704f4ddadf', '2020-01-01 12:00:02.158285+00', NULL);
INSERT INTO moontide_saga_revisions VALUES
	('01a2cf23-5542-7182-a1f2-0d8ffe73c473', 1),
	('01a2cf23-5542-7182-a202-9e542e5b8797', 1);
INSERT INTO moontide_schema VALUES
	(1, 1, '2027-01-01 02:45:27.323784+00', NULL);
INSERT INTO moontide_state VALUES
	('installation', '', '00000000', '1577880000353263 shop'),
	('delivery-generation', 'reception', 'listener', '0 01a2cf23-4f2a-72c7-8a8d-4a571c427b3f'),
	('delivery-keyed', '01a2cf23-4f2a-72c7-8a8d-4a571c427b3f', '', 'false'),
	('delivery-generation', 'mails', 'listener', '0 01a2cf23-4f2a-72c7-8bae-eddc81351eb4'),
	('delivery-keyed', '01a2cf23-4f2a-72c7-8bae-eddc81351eb4', '', 'false'),
	('delivery-generation', 'office', 'listener', '0 01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef'),
	('delivery-keyed', '01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', '', 'false'),
	('delivery-generation', 'invoice', 'saga', '0 01a2cf23-4f2a-72c7-8de5-72cd243efa78'),
	('delivery-generation', 'purchase', 'saga', '0 01a2cf23-4f2a-72c7-8e3b-53ba49288e56'),
	('release', 'XnbawMaCOWwQiSVtfJBc5H1X', '', '1'),
	('manifest', 'mails', 'release', '1'),
	('manifest', 'mails', 'facts', '["RkZ_h9ZSAColDU6d3YeLyTsy","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'cards', 'version', 'RkZ_hahMkiYFnoUyJhc0ttIC'),
	('manifest', 'cards', 'key', ''),
	('manifest', 'cards', 'strict', 'false'),
	('manifest', 'cards', 'inputs', '5706ec2991fed516e4c714c4d46c142b'),
	('manifest', 'cards', 'types HJ-2EvlYH3lrQIFk9zI13F52', '["card.Used"]'),
	('manifest', 'cards', 'sources', '["event-store"]'),
	('manifest', 'bands', 'version', 'ZD2G9WkoB-WKnoUyJhc0ttIC'),
	('manifest', 'bands', 'key', 'e30e1c61f3128d1be2e9f2012a6ff92b'),
	('manifest', 'bands', 'strict', 'false'),
	('manifest', 'bands', 'inputs', 'b112a64d729ff333e01275c2419a0120'),
	('manifest', 'bands', 'types HJ-2EvlYH3lrQIFk9zI13F52', '["card.Used"]'),
	('manifest', 'bands', 'sources', '["event-store"]'),
	('manifest', 'days', 'version', 'S-qVBMKhtiSSnoUyJhc0ttIC'),
	('manifest', 'days', 'key', '432c1f6a288ff474df33da09fdd3a477'),
	('manifest', 'days', 'strict', 'false'),
	('manifest', 'days', 'inputs', '0bd17f1f900a87ce30a12339d61ffcb1'),
	('manifest', 'days', 'types Z9iFIW_Mj02uRmpi3drhYZYv.r', '["read-model.Changed","read-model.Retracted","read-model.Deleted"]'),
	('manifest', 'days', 'sources', '["read-model:cards"]'),
	('manifest', 'reception', 'version', 'RkZ_hLK1BISYhPqpkcrBxtS7'),
	('manifest', 'reception', 'key', ''),
	('manifest', 'reception', 'strict', 'false'),
	('manifest', 'reception', 'script', 'handlers/customers.lua'),
	('manifest', 'reception', 'start', 'beginning'),
	('manifest', 'mails', 'version', 'RkZ_h9ZSAColDU6d3YeLyTsy'),
	('manifest', 'mails', 'key', ''),
	('manifest', 'mails', 'strict', 'false'),
	('manifest', 'mails', 'script', 'handlers/orders.lua'),
	('manifest', 'mails', 'start', 'beginning'),
	('manifest', 'office', 'key', ''),
	('manifest', 'office', 'strict', 'false'),
	('manifest', 'office', 'script', 'handlers/orders.lua'),
	('manifest', 'office', 'start', 'beginning'),
	('manifest', 'invoice', 'key', ''),
	('manifest', 'invoice', 'strict', 'false'),
	('manifest', 'invoice', 'script', 'handlers/orders.lua'),
	('manifest', 'invoice', 'start', 'beginning'),
	('manifest', 'invoice', 'deadlines', '[]'),
	('manifest', 'invoice', 'replies', '[]'),
	('manifest', 'purchase', 'version', 'C8SjIgjkSCm-wAAR9RdIPQvt'),
	('manifest', 'purchase', 'key', ''),
	('manifest', 'purchase', 'strict', 'false'),
	('manifest', 'purchase', 'script', 'handlers/payments.lua'),
	('manifest', 'purchase', 'start', 'beginning'),
	('manifest', 'purchase', 'deadlines', '[]'),
	('manifest', 'purchase', 'replies', '["pay","payment.Taken","pay","payment.Refunded","ship","parcel.Sent","ship","parcel.Refused"]'),
	('manifest', 'subject.Forgotten', 'personal', '["customer","customer.Joined","email"]'),
	('applied-type', 'card', 'card.Used', ''),
	('job-route', '', '', 'marks'),
	('job-listener', 'welcome', 'XnbawMaCOWwQiSVtfJBc5H1X', '20819'),
	('job-listener', 'fees', 'XnbawMaCOWwQiSVtfJBc5H1X', '20819'),
	('manifest', 'letters', 'key', ''),
	('manifest', 'letters', 'script', 'handlers/orders.lua'),
	('manifest', 'letters', 'start', 'beginning'),
	('manifest', 'letters', 'strict', 'false'),
	('delivery-generation', 'files', 'listener', '0 016f60fa-1abc-7264-852c-cda9465faf50'),
	('delivery-keyed', '016f60fa-1abc-7264-852c-cda9465faf50', '', 'false'),
	('release', '0pIF7BVnEh5SAIrVU4ZcYglm', '', '2'),
	('manifest', 'cards', 'release', '2'),
	('manifest', 'bands', 'release', '2'),
	('manifest', 'days', 'release', '2'),
	('manifest', 'reception', 'release', '2'),
	('tag-trigger', 'EVENT_STORE', '', '17688 12'),
	('manifest', 'letters', 'release', '2'),
	('manifest', 'office', 'release', '2'),
	('manifest', 'files', 'release', '2'),
	('manifest', 'invoice', 'release', '2'),
	('manifest', 'purchase', 'release', '2'),
	('manifest', 'card', 'release', '2'),
	('manifest', 'welcome', 'release', '2'),
	('manifest', 'fees', 'release', '2'),
	('manifest', 'cards', 'facts', '["RkZ_hahMkiYFnoUyJhc0ttIC","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","Zj6irwTBC7Kx6ormvosBndIC","card.Used"]'),
	('manifest', 'bands', 'facts', '["ZD2G9WkoB-WKnoUyJhc0ttIC","2","true","cbf0016fec69a1265ce2baf3201b9e63","RWHO1OgQXwxyLTuk_dxIsxpQ","La_aaQ7E5wS9qs19gjLNcVNO","card.Used"]'),
	('manifest', 'days', 'facts', '["S-qVBMKhtiSSnoUyJhc0ttIC","2","true","c4a40ed987327ac1fc50ebd6dde0815e","OKxGiZcsTuSNZWay4Zw311aN","68HKcG_oFB-izVEjMqQ0kGC0","read-model.Changed","read-model.Retracted","read-model.Deleted"]'),
	('manifest', 'reception', 'facts', '["RkZ_hLK1BISYhPqpkcrBxtS7","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","customer.Joined"]'),
	('manifest', 'letters', 'facts', '["RkZ_h9ZSAColEUwRKFqHMWXh","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'office', 'facts', '["RkZ_h9ZSAColEUwRKFqHMWXh","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'files', 'facts', '["RkZ_hfoLHg6gEUwRKFqHMWXh","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]'),
	('manifest', 'invoice', 'facts', '["C8SjIJc3cmxHEUwRKFqHMWXh","2","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]'),
	('manifest', 'purchase', 'facts', '["C8SjIgjkSCm-wAAR9RdIPQvt","2","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed","parcel.Refused","parcel.Sent","payment.Refunded","payment.Taken"]'),
	('manifest', 'letters', 'version', 'RkZ_h9ZSAColEUwRKFqHMWXh'),
	('manifest', 'office', 'version', 'RkZ_h9ZSAColEUwRKFqHMWXh'),
	('manifest', 'files', 'version', 'RkZ_hfoLHg6gEUwRKFqHMWXh'),
	('manifest', 'files', 'key', ''),
	('manifest', 'files', 'strict', 'false'),
	('manifest', 'files', 'script', 'handlers/orders.lua'),
	('manifest', 'files', 'start', 'now'),
	('manifest', 'invoice', 'version', 'C8SjIJc3cmxHEUwRKFqHMWXh'),
	('left-type', '01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', 'order.Closed', '["files","event-store","5"]');
INSERT INTO moontide_state VALUES
	('job-listener', 'welcome', '0pIF7BVnEh5SAIrVU4ZcYglm', '20819'),
	('job-listener', 'fees', '0pIF7BVnEh5SAIrVU4ZcYglm', '20819'),
	('job-route', 'fee.Due', 'fees', '0pIF7BVnEh5SAIrVU4ZcYglm
'),
	('job-route', 'welcome.Due', 'welcome', '0pIF7BVnEh5SAIrVU4ZcYglm
');
INSERT INTO moontide_tag_heads VALUES
	('', 0),
	('01e4753d610d4361bda7b8594bbb5e1c', 0),
	('77a31e8a8b67e9e873cc1a8ccf9c362c', 0);
INSERT INTO moontide_tag_rules VALUES
	('', '', 0, 'bbcf46510958e571498de86fb18f6288', '', 0, 0),
	('customer.Joined', 'customer', 0, '{"0":["customer"]}', '?7b3f1af03c0630341af304f22ddffda', 0, 0);
INSERT INTO moontide_typed_types VALUES
	('fee.Due', 'MeJ5zJlkYFm0xMXyb2aYzHm8'),
	('welcome.Due', '1-7htnMaXLzYfPui9wbwqhPl');
INSERT INTO outbox VALUES
	('01a2cf23-5092-71cc-9bc0-93cc73315b89', 'partner', '6fef78ca-0b27-5eaa-a011-10b11181ea9f', 'mail.Send', NULL, NULL, '016f60fa-1852-7597-9e70-0e202e2b4a70', '016f60fa-1852-7597-9e70-0e202e2b4a70', '2020-01-01 12:00:00.874219+00', '{"euros":0,"order":"O-0"}', 'pending', '2020-01-01 12:00:00.874232+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.874232+00', 'O-0', NULL, NULL, NULL, NULL, NULL),
	('01a2cf23-5092-71cc-9c79-0274dcadc842', 'partner', 'b8ac763d-d83c-50c1-9ccb-ed49150c13bd', 'mail.Send', NULL, NULL, '016f60fa-1852-7597-9f4b-dc585e1006d9', '016f60fa-1852-7597-9f4b-dc585e1006d9', '2020-01-01 12:00:00.874247+00', '{"euros":1,"order":"O-1"}', 'pending', '2020-01-01 12:00:00.874232+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.874232+00', 'O-1', NULL, NULL, NULL, NULL, NULL),
	('01a2cf23-5092-71cc-9de5-74771e485da6', 'partner', '009e5718-6734-5a68-9054-8898da2a833b', 'mail.Send', NULL, NULL, '016f60fa-1852-7597-a045-c9c02aa88acb', '016f60fa-1852-7597-a045-c9c02aa88acb', '2020-01-01 12:00:00.874254+00', '{"euros":2,"order":"O-2"}', 'pending', '2020-01-01 12:00:00.874232+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.874232+00', 'O-2', NULL, NULL, NULL, NULL, NULL),
	('01a2cf23-5092-71cc-b3ea-7b2a253a1cce', 'partner', 'e42cc786-d1dd-5b7a-86eb-04621477ccec', 'parcel.Send', NULL, NULL, '016f60fa-1852-7597-9e70-0e202e2b4a70', '016f60fa-1852-7597-9e70-0e202e2b4a70', '2020-01-01 12:00:00.896225+00', '{"order":"O-0"}', 'pending', '2020-01-01 12:00:00.898225+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.898225+00', 'O-0', NULL, NULL, NULL, NULL, '{"saga_id":"O-0","saga_type":"purchase","step":"ship","kind":"command","round":1}'),
	('01a2cf23-5092-71cc-b4f5-6ecd117bd6d8', 'partner', 'b7d08495-de39-555e-ab3e-8e90a084c666', 'payment.Take', NULL, NULL, '016f60fa-1852-7597-9f4b-dc585e1006d9', '016f60fa-1852-7597-9f4b-dc585e1006d9', '2020-01-01 12:00:00.896268+00', '{"order":"O-1"}', 'pending', '2020-01-01 12:00:00.898225+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.898225+00', 'O-1', NULL, NULL, NULL, NULL, '{"saga_id":"O-1","saga_type":"purchase","step":"pay","kind":"command","round":1}'),
	('01a2cf23-5092-71cc-b555-8380cf54669b', 'partner', 'baf92980-97a9-5c44-8a5a-3c1a0ee4d1f9', 'payment.Take', NULL, NULL, '016f60fa-1852-7597-a045-c9c02aa88acb', '016f60fa-1852-7597-a045-c9c02aa88acb', '2020-01-01 12:00:00.896297+00', '{"order":"O-2"}', 'pending', '2020-01-01 12:00:00.898225+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.898225+00', 'O-2', NULL, NULL, NULL, NULL, '{"saga_id":"O-2","saga_type":"purchase","step":"pay","kind":"command","round":1}'),
	('01a2cf23-5542-7182-9b18-b9c9fa785da3', 'partner', '8eca8ee1-7548-57f9-a84c-305f0df79610', 'mail.Send', NULL, NULL, '016f60fa-1b92-727b-b006-4d832974eabe', '016f60fa-1b92-727b-b006-4d832974eabe', '2020-01-01 12:00:02.09578+00', '{"euros":2,"order":"O-2"}', 'pending', '2020-01-01 12:00:02.095783+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:02.095783+00', 'O-2', NULL, NULL, NULL, NULL, NULL),
	('01a2cf23-5542-7182-9c13-0eee63ebdd32', 'partner', '20f3a7f3-3e11-5bd5-b448-842d2ce216e5', 'mail.Send', NULL, NULL, '016f60fa-1b92-727b-b1d9-4bb396e324f6', '016f60fa-1b92-727b-b1d9-4bb396e324f6', '2020-01-01 12:00:02.095803+00', '{"euros":3,"order":"O-3"}', 'pending', '2020-01-01 12:00:02.095783+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:02.095783+00', 'O-3', NULL, NULL, NULL, NULL, NULL),
	('01a2cf23-5542-7182-a687-b3a0ae3fd66f', 'partner', '366fd0a9-533d-5860-b010-6ea5be31e069', 'payment.Take', NULL, NULL, '016f60fa-1b92-727b-b1d9-4bb396e324f6', '016f60fa-1b92-727b-b1d9-4bb396e324f6', '2020-01-01 12:00:02.112333+00', '{"order":"O-3"}', 'pending', '2020-01-01 12:00:02.113908+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:02.113908+00', 'O-3', NULL, NULL, NULL, NULL, '{"saga_id":"O-3","saga_type":"purchase","step":"pay","kind":"command","round":1}');
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('projection', 'cards', 0, NULL, 6),
	('projection', 'cards', 1, NULL, 6),
	('projection', 'bands', 0, NULL, 6),
	('projection', 'bands', 1, NULL, 6),
	('projection', 'days', 0, NULL, 6),
	('projection', 'days', 1, NULL, 6),
	('listener', 'reception', 0, NULL, 6),
	('listener', 'reception', 1, NULL, 6),
	('listener', 'letters', 0, NULL, 5),
	('listener', 'letters', 1, NULL, 5),
	('saga', 'purchase', 0, NULL, 6),
	('saga', 'purchase', 1, NULL, 6),
	('listener', 'files', 0, NULL, 5),
	('listener', 'files', 1, NULL, 5),
	('listener', 'office', 0, NULL, 8),
	('listener', 'office', 1, NULL, 8),
	('saga', 'invoice', 0, NULL, 7),
	('saga', 'invoice', 1, NULL, 7);
INSERT INTO read_model_capture_records VALUES
	('01a2cf23-5542-7182-959c-2aeac8713710', 'cards', 1, 0, 'K-1', 'cards', 0, '{"at":"2020-01-01T12:00:01.827469Z","cents":120}', '{"causation_id":"016f60fa-1d23-7573-8c28-2e1a1bfa4088","correlation_id":"016f60fa-1d23-7573-8c28-2e1a1bfa4088"}', 1, false, '2020-01-01 12:00:02.08121+00');
INSERT INTO read_model_epochs VALUES
	('@former:HB7dNgKqtX0RUfcXVwVlqTqM', 'letters', -1),
	('cards', 'K-1', 0),
	('bands', 'band-1', 0),
	('days', '2020-01-01', 0);
INSERT INTO read_model_topics VALUES
	('cards', '2020-01-01 12:00:00.473177+00', NULL, '2020-01-01 12:00:00.511271+00', NULL);
INSERT INTO saga_deadlines VALUES
	('01a2cf23-5092-71cc-aa35-a4b9da95f2a4', 'purchase', 'O-0', 'moontide:step', '01a2cf23-5092-71cc-a991-5956ca70fbed', '2020-01-02 12:00:00.896209+00', '{"step":"ship","round":1,"state":"SENT"}', '{"correlation_id":"016f60fa-1852-7597-9e70-0e202e2b4a70","causation_id":"016f60fa-1852-7597-9e70-0e202e2b4a70","saga_id":"O-0","saga_type":"purchase"}', 1, 'PENDING', 0, '2020-01-02 12:00:00.896209+00', NULL),
	('01a2cf23-5092-71cc-acc6-cd3bfab4b4ac', 'purchase', 'O-1', 'moontide:step', '01a2cf23-5092-71cc-aba0-e182192ef9d4', '2020-01-02 12:00:00.896241+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60fa-1852-7597-9f4b-dc585e1006d9","causation_id":"016f60fa-1852-7597-9f4b-dc585e1006d9","saga_id":"O-1","saga_type":"purchase"}', 0, 'PENDING', 0, '2020-01-02 12:00:00.896241+00', NULL),
	('01a2cf23-5092-71cc-ae49-f27587dbb715', 'purchase', 'O-2', 'moontide:step', '01a2cf23-5092-71cc-ad81-5c67727c5c0f', '2020-01-02 12:00:00.896269+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60fa-1852-7597-a045-c9c02aa88acb","causation_id":"016f60fa-1852-7597-a045-c9c02aa88acb","saga_id":"O-2","saga_type":"purchase"}', 1, 'PENDING', 0, '2020-01-02 12:00:00.896269+00', NULL),
	('01a2cf23-5542-7182-a45d-85f8356a4f06', 'purchase', 'O-3', 'moontide:step', '01a2cf23-5542-7182-a39d-d5f1dc7de67a', '2020-01-02 12:00:02.112324+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60fa-1b92-727b-b1d9-4bb396e324f6","causation_id":"016f60fa-1b92-727b-b1d9-4bb396e324f6","saga_id":"O-3","saga_type":"purchase"}', 0, 'PENDING', 0, '2020-01-02 12:00:02.112324+00', NULL);
INSERT INTO saga_instances VALUES
	('01a2cf23-5092-71cc-a60e-f9d1dc7f8b3a', 'invoice', 'O-0', '{"euros":0}', 2742403902858038074, '2020-01-01 12:00:00.892721+00'),
	('01a2cf23-5092-71cc-a71b-ae9eb58dada2', 'invoice', 'O-1', '{"euros":1}', 2818037988524404130, NULL),
	('01a2cf23-5092-71cc-a991-5956ca70fbed', 'purchase', 'O-0', '{}', 2995273456476552173, NULL),
	('01a2cf23-5092-71cc-aba0-e182192ef9d4', 'purchase', 'O-1', '{}', 3143760488789113300, NULL),
	('01a2cf23-5092-71cc-ad81-5c67727c5c0f', 'purchase', 'O-2', '{}', 3279003603074571279, NULL),
	('01a2cf23-5542-7182-a1f2-0d8ffe73c473', 'invoice', 'O-2', '{"cents":200}', 2446032459716084851, NULL),
	('01a2cf23-5542-7182-a202-9e542e5b8797', 'invoice', 'O-3', '{"cents":300}', 2450695231635163031, NULL),
	('01a2cf23-5542-7182-a39d-d5f1dc7de67a', 'purchase', 'O-3', '{}', 2566442597434123898, NULL);
INSERT INTO saga_steps VALUES
	('01a2cf23-5092-71cc-afa2-562946d46938', '01a2cf23-5092-71cc-a991-5956ca70fbed', 'purchase', 'O-0', 1, 'pay', 1, 'SKIPPED', 'd3552364-51c1-5209-93e0-dfc263eddee3', NULL, 0, 0, NULL, NULL, NULL, '2020-01-01 12:00:00.896155+00', '2020-01-01 12:00:00.896155+00', NULL, NULL, '2020-01-01 12:00:00.8963+00'),
	('01a2cf23-5092-71cc-b045-d223be964706', '01a2cf23-5092-71cc-a991-5956ca70fbed', 'purchase', 'O-0', 2, 'ship', 1, 'SENT', 'e42cc786-d1dd-5b7a-86eb-04621477ccec', NULL, 1, 0, '{"order":"O-0"}', '2020-01-02 12:00:00.896209+00', NULL, '2020-01-01 12:00:00.896155+00', NULL, NULL, NULL, '2020-01-01 12:00:00.8963+00'),
	('01a2cf23-5092-71cc-b159-6a60dbe51b0b', '01a2cf23-5092-71cc-aba0-e182192ef9d4', 'purchase', 'O-1', 1, 'pay', 1, 'SENT', 'b7d08495-de39-555e-ab3e-8e90a084c666', NULL, 1, 0, '{"order":"O-1"}', '2020-01-02 12:00:00.896241+00', NULL, '2020-01-01 12:00:00.89625+00', NULL, NULL, NULL, '2020-01-01 12:00:00.8963+00'),
	('01a2cf23-5092-71cc-b24b-d74702b85e10', '01a2cf23-5092-71cc-ad81-5c67727c5c0f', 'purchase', 'O-2', 1, 'pay', 1, 'SENT', 'baf92980-97a9-5c44-8a5a-3c1a0ee4d1f9', NULL, 1, 0, '{"order":"O-2"}', '2020-01-02 12:00:00.896269+00', NULL, '2020-01-01 12:00:00.896276+00', NULL, NULL, NULL, '2020-01-01 12:00:00.8963+00'),
	('01a2cf23-5542-7182-a5dc-9de621e57d78', '01a2cf23-5542-7182-a39d-d5f1dc7de67a', 'purchase', 'O-3', 1, 'pay', 1, 'SENT', '366fd0a9-533d-5860-b010-6ea5be31e069', NULL, 1, 0, '{"order":"O-3"}', '2020-01-02 12:00:02.112324+00', NULL, '2020-01-01 12:00:02.11226+00', NULL, NULL, NULL, '2020-01-01 12:00:02.112357+00');
INSERT INTO script_versions VALUES
	('01a2cf23-4f2a-72c7-87d1-20c6bea93009', '01a2cf23-4f2a-72c7-87d1-20c6bea93009', '', 'RkZ_hahMkiYFnoUyJhc0ttIC', 'OWNER', '2027-01-01 02:45:27.469595+00', NULL, '', NULL),
	('01a2cf23-4f2a-72c7-881d-eedbd193ff16', '01a2cf23-4f2a-72c7-881d-eedbd193ff16', '', 'ZD2G9WkoB-WKnoUyJhc0ttIC', 'OWNER', '2027-01-01 02:45:27.471634+00', NULL, '', NULL),
	('01a2cf23-4f2a-72c7-897d-efe6b8a0e578', '01a2cf23-4f2a-72c7-897d-efe6b8a0e578', '', 'S-qVBMKhtiSSnoUyJhc0ttIC', 'OWNER', '2027-01-01 02:45:27.475962+00', NULL, '', NULL),
	('01a2cf23-4f2a-72c7-8a8d-4a571c427b3f', '01a2cf23-4f2a-72c7-8a8d-4a571c427b3f', '', 'RkZ_hLK1BISYhPqpkcrBxtS7', 'OWNER', '2027-01-01 02:45:27.477746+00', NULL, 'reception', NULL),
	('01a2cf23-4f2a-72c7-8e3b-53ba49288e56', '01a2cf23-4f2a-72c7-8e3b-53ba49288e56', '', 'C8SjIgjkSCm-wAAR9RdIPQvt', 'OWNER', '2027-01-01 02:45:27.489064+00', NULL, 'purchase', NULL),
	('01a2cf23-4f2a-72c7-8bae-eddc81351eb4', '01a2cf23-4f2a-72c7-8bae-eddc81351eb4', '', 'RkZ_h9ZSAColEUwRKFqHMWXh', 'OWNER', '2027-01-01 02:45:28.275841+00', NULL, 'mails', NULL),
	('01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', '01a2cf23-4f2a-72c7-8c8d-5d218c57d1ef', '', 'RkZ_h9ZSAColEUwRKFqHMWXh', 'OWNER', '2027-01-01 02:45:28.276959+00', NULL, 'office', NULL),
	('01a2cf23-4f2a-72c7-8de5-72cd243efa78', '01a2cf23-4f2a-72c7-8de5-72cd243efa78', '', 'C8SjIJc3cmxHEUwRKFqHMWXh', 'OWNER', '2027-01-01 02:45:28.277912+00', NULL, 'invoice', NULL),
	('016f60fa-1abc-7264-852c-cda9465faf50', '016f60fa-1abc-7264-852c-cda9465faf50', '', 'RkZ_hfoLHg6gEUwRKFqHMWXh', 'OWNER', '2027-01-01 02:45:28.281587+00', NULL, 'files', NULL),
	('016f60fa-1b2d-7504-99c1-b821e3a09661', '01a2cf23-5263-7050-8434-95f514530f19', 'old-host', '0pIF7BVnEh5SAIrVU4ZcYglm', 'LIVE', '2027-01-01 02:45:28.323894+00', NULL, 'handlers/cards.lua added, handlers/customers.lua added, handlers/lib/rates.lua added, handlers/orders.lua added, handlers/payments.lua added; projection ''cards'' added, projection ''bands'' added, projection ''days'' added, listener ''reception'' added, listener ''letters'' added, listener ''office'' added, listener ''files'' added, saga ''invoice'' added, saga ''purchase'' added', NULL);
INSERT INTO topic_compaction VALUES
	('reader:01a2cf23-4f2a-72c7-897d-efe6b8a0e578', 0),
	('read-model:cards', 0);
INSERT INTO typed_fee_due VALUES
	('01a2cf23-5092-71cc-9e45-b4b2eb2f1fc6', '2020-01-01 12:00:00.884389', NULL, 118, '{"causation_id":"016f60fa-1852-7597-9e70-0e202e2b4a70","correlation_id":"016f60fa-1852-7597-9e70-0e202e2b4a70"}', '2020-01-01 12:00:00.878342', 0, 0),
	('01a2cf23-5092-71cc-9fa8-405b02a9b91a', '2020-01-01 12:00:00.88439', NULL, 118, '{"causation_id":"016f60fa-1852-7597-9f4b-dc585e1006d9","correlation_id":"016f60fa-1852-7597-9f4b-dc585e1006d9"}', '2020-01-01 12:00:00.878379', 0, 1),
	('01a2cf23-5092-71cc-a0b0-af6f8720c7c9', '2020-01-01 12:00:00.884391', NULL, 118, '{"causation_id":"016f60fa-1852-7597-a045-c9c02aa88acb","correlation_id":"016f60fa-1852-7597-a045-c9c02aa88acb"}', '2020-01-01 12:00:00.878389', 0, 2),
	('00000000-0000-4000-8000-0000000000c1', '2020-01-01 12:00:01.556789', NULL, 7, NULL, '2020-01-01 12:00:01.556049', 0, 8),
	('01a2cf23-5542-7182-9da4-289f8a0c120b', '2020-01-01 12:00:02.09912', NULL, 118, '{"causation_id":"016f60fa-1b92-727b-b006-4d832974eabe","correlation_id":"016f60fa-1b92-727b-b006-4d832974eabe"}', '2020-01-01 12:00:02.098938', 0, 2),
	('01a2cf23-5542-7182-9eb5-83117c6af724', '2020-01-01 12:00:02.099121', NULL, 118, '{"causation_id":"016f60fa-1b92-727b-b1d9-4bb396e324f6","correlation_id":"016f60fa-1b92-727b-b1d9-4bb396e324f6"}', '2020-01-01 12:00:02.098972', 0, 3),
	('0664d16a-9986-4a7f-bce9-7b24871cae99', '2020-01-01 12:00:02.136341', NULL, 7, NULL, '2020-01-01 12:00:01.56796', 0, 9);
INSERT INTO typed_welcome_due VALUES
	('01a2cf23-5542-7182-970a-52db4da86507', '2020-01-01 12:00:02.092012', 'C-1', 142, '{"causation_id":"016f60fa-1c65-76f9-99ad-0fa3e04ad562","correlation_id":"016f60fa-1c65-76f9-99ad-0fa3e04ad562"}', '2020-01-01 12:00:02.091716', 0, 'ada@example.com'),
	('01a2cf23-5542-7182-9820-1989f4fcd611', '2020-01-01 12:00:02.092013', 'C-2', 144, '{"causation_id":"016f60fa-1c65-76f9-9a95-fc22d080c0f3","correlation_id":"016f60fa-1c65-76f9-9a95-fc22d080c0f3"}', '2020-01-01 12:00:02.091749', 0, 'grace@example.com');
SELECT pg_catalog.setval('event_capture_global_position', 2, true);
SELECT pg_catalog.setval('event_store_global_position', 13, true);
SELECT pg_catalog.setval('moontide_job_requests_arrival_seq', 1, true);
SELECT pg_catalog.setval('read_model_capture_positions', 1, true);
ALTER TABLE ONLY aggregate_snapshots
    ADD CONSTRAINT aggregate_snapshots_pkey PRIMARY KEY (id);
ALTER TABLE ONLY bands
    ADD CONSTRAINT bands_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY cards
    ADD CONSTRAINT cards_pkey PRIMARY KEY (read_model_id);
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
ALTER TABLE ONLY days
    ADD CONSTRAINT days_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY event_capture_records
    ADD CONSTRAINT event_capture_records_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY event_store
    ADD CONSTRAINT event_store_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY high_water_mark_store
    ADD CONSTRAINT high_water_mark_store_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY moontide_archived_events
    ADD CONSTRAINT moontide_archived_events_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY moontide_archived_types
    ADD CONSTRAINT moontide_archived_types_pkey PRIMARY KEY (archive_id, aggregate_type, event_type);
ALTER TABLE ONLY moontide_archives
    ADD CONSTRAINT moontide_archives_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_call_keys
    ADD CONSTRAINT moontide_call_keys_pkey PRIMARY KEY (delivery_id);
ALTER TABLE ONLY moontide_closed_streams
    ADD CONSTRAINT moontide_closed_streams_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY moontide_command_digests
    ADD CONSTRAINT moontide_command_digests_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY moontide_saga_revisions
    ADD CONSTRAINT moontide_saga_revisions_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY moontide_schedules
    ADD CONSTRAINT moontide_schedules_pkey PRIMARY KEY (schedule_name);
ALTER TABLE ONLY moontide_schema
    ADD CONSTRAINT moontide_schema_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_source_gaps
    ADD CONSTRAINT moontide_source_gaps_pkey PRIMARY KEY (consumer_id, source_name, first_position, partition_no);
ALTER TABLE ONLY moontide_sources
    ADD CONSTRAINT moontide_sources_pkey PRIMARY KEY (source_name);
ALTER TABLE ONLY moontide_state
    ADD CONSTRAINT moontide_state_pkey PRIMARY KEY (kind, name, state_key);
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
ALTER TABLE ONLY saga_deadlines
    ADD CONSTRAINT saga_deadlines_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_instances
    ADD CONSTRAINT saga_instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_steps
    ADD CONSTRAINT saga_steps_pkey PRIMARY KEY (id);
ALTER TABLE ONLY script_versions
    ADD CONSTRAINT script_versions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY topic_compaction
    ADD CONSTRAINT topic_compaction_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY typed_fee_due
    ADD CONSTRAINT typed_fee_due_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_welcome_due
    ADD CONSTRAINT typed_welcome_due_pkey PRIMARY KEY (event_id);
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
ALTER TABLE ONLY moontide_closed_streams
    ADD CONSTRAINT uq_moontide_closed_streams_id UNIQUE (aggregate_type, aggregate_id);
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
CREATE INDEX idx_cards_cents ON cards USING btree (cents);
CREATE INDEX idx_command_results_created_at ON command_results USING btree (created_at);
CREATE INDEX idx_consumer_skipped_messages_position ON consumer_skipped_messages USING btree (consumer_id, source_name, message_position);
CREATE INDEX idx_consumer_undelivered_messages_failed ON consumer_undelivered_messages USING btree (consumer_id, source_name) WHERE (failure_reason IS NOT NULL);
CREATE INDEX idx_event_capture_records_key ON event_capture_records USING btree (message_key, global_position);
CREATE INDEX idx_event_capture_records_partition ON event_capture_records USING btree (partition_key, global_position);
CREATE INDEX idx_event_capture_records_type ON event_capture_records USING btree (event_type);
CREATE INDEX idx_event_store_partition ON event_store USING btree (partition_key, global_position);
CREATE INDEX idx_moontide_closed_streams_archive ON moontide_closed_streams USING btree (archive_id, aggregate_type);
CREATE INDEX idx_moontide_command_digests_at ON moontide_command_digests USING btree (created_at);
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
CREATE INDEX idx_typed_fee_due_event_stored ON typed_fee_due USING btree (event_stored);
CREATE INDEX idx_typed_welcome_due_event_stored ON typed_welcome_due USING btree (event_stored);
CREATE TRIGGER moontide_tags AFTER INSERT ON event_store REFERENCING NEW TABLE AS new_events FOR EACH STATEMENT EXECUTE FUNCTION moontide_event_tags_guard();
ALTER TABLE event_store ENABLE ALWAYS TRIGGER moontide_tags;
COMMENT ON TRIGGER moontide_tags ON event_store IS 'always enabled';
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT fk_consumer_checkpoints_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT fk_consumer_skipped_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT fk_consumer_undelivered_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
