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
INSERT INTO consumer_checkpoints VALUES
	('01a2dc01-5564-7c2f-8610-8ea4e989a199', 'event-capture', 0, 24, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8610-8ea4e989a199', 'event-capture', 1, 24, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8852-c032703af0f0', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8852-c032703af0f0', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-874f-85ddf8b954f8', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-874f-85ddf8b954f8', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8947-46d449e7b75b', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8947-46d449e7b75b', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8b76-278e618ca11a', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8b76-278e618ca11a', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8ea3-6090d7962a78', 'event-store', 0, 64, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8df3-467b49478d01', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8ea3-6090d7962a78', 'event-store', 1, 72, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8df3-467b49478d01', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8f01-21663fc8f853', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8f01-21663fc8f853', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-90ad-d11da54f97c5', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-90ad-d11da54f97c5', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-9184-0118bd240fa4', 'event-store', 0, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-9184-0118bd240fa4', 'event-store', 1, 102, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8a12-45291b589687', 'event-store', 0, 64, NULL, NULL, NULL),
	('01a2dc01-5564-7c2f-8a12-45291b589687', 'event-store', 1, 64, NULL, NULL, NULL),
	('016f60f5-a094-7c2e-8222-3b489f156c63', 'event-store', 0, 72, NULL, NULL, NULL),
	('016f60f5-a094-7c2e-8222-3b489f156c63', 'event-store', 1, 72, NULL, NULL, NULL);
INSERT INTO consumer_skipped_messages VALUES
	('5c32eacd-7402-8415-9e5e-9aa8668eb69d', '01a2dc01-5564-7c2f-8ea3-6090d7962a78', 'event-store', 0, 67, '', true);
INSERT INTO consumer_undelivered_messages VALUES
	('01a2dc01-93a5-7c1d-9d65-34f35da6de34', '01a2dc01-5564-7c2f-8947-46d449e7b75b', 'event-store', 'p61', 8703537341732427518, 61, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order', '2020-01-01 11:55:13.95473+00', false, '{"position":61,"id":"016f60f5-aef4-7c2e-a3f3-aaf9ad241d65","key":"order2","partition":1,"type":"order.Refunded","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:11.476824Z","aggregate_type":"order","aggregate_id":"order2","sequence":1}'),
	('01a2dc01-93a5-7c1d-9ee6-e80850273b92', '01a2dc01-5564-7c2f-8b76-278e618ca11a', 'event-store', 'invoice2', 7084048663668551078, 63, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order', '2020-01-01 11:55:13.972211+00', false, '{"position":63,"id":"016f60f5-aef4-7c2e-a5cd-e553f00c8cc1","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:11.476824Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}'),
	('01a2dc01-93a5-7c1d-9f8a-1b7126e43f17', '01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', 'event-store', 'invoice2', 7084048663668551078, 63, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order', '2020-01-01 11:55:13.987909+00', false, '{"position":63,"id":"016f60f5-aef4-7c2e-a5cd-e553f00c8cc1","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:11.476824Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}'),
	('01a2dc01-93a5-7c1d-a0bd-1b7976c8f22b', '01a2dc01-5564-7c2f-8df3-467b49478d01', 'event-store', 'cart2', -5776872321677172441, 64, 1, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order', '2020-01-01 11:55:13.993226+00', false, '{"position":64,"id":"016f60f5-aef4-7c2e-a681-657cc75b180d","key":"cart2","partition":1,"type":"cart.Emptied","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:11.476824Z","aggregate_type":"cart","aggregate_id":"cart2","sequence":0}'),
	('016f60f8-4a68-7c21-9d70-42df6c7aec64', '01a2dc01-5564-7c2f-8610-8ea4e989a199', 'event-capture', '016f60f8-4a37-7c39-8c5c-130829a85c63', -82586864535433233, 23, 1, 'DEAD_LETTER', 1, NULL, 'error: handlers/bills.lua:5: unpaid 59b9c4ee-76f8-8b43-bded-b18adc29d35c', '2020-01-01 11:58:02.344784+00', false, '{"position":23,"id":"016f60f8-4a37-7c39-8c5c-130829a85c63","partition":1,"type":"bill.Sent","revision":0,"payload":"{\"held\":true}","metadata":"{\"causation_id\":\"016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6\",\"correlation_id\":\"016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6\"}","occurred_at":"2020-01-01T11:58:02.295397Z","sequence":-1}'),
	('016f60f8-4a68-7c21-9e03-4f29b9b64d97', '01a2dc01-5564-7c2f-8610-8ea4e989a199', 'event-capture', '016f60f8-4a37-7c39-8d88-d1679193a7c1', 1466634617390142401, 24, 1, 'DEAD_LETTER', 1, NULL, 'error: handlers/bills.lua:5: unpaid b54fbdda-3557-8f2f-89df-360533a10ef5', '2020-01-01 11:58:02.344784+00', false, '{"position":24,"id":"016f60f8-4a37-7c39-8d88-d1679193a7c1","partition":1,"type":"bill.Sent","revision":0,"payload":"{}","metadata":"{\"causation_id\":\"016f60f8-4924-7c0e-b3b8-30371d7a13bd\",\"correlation_id\":\"016f60f8-4924-7c0e-b3b8-30371d7a13bd\"}","occurred_at":"2020-01-01T11:58:02.295397Z","sequence":-1}'),
	('01a2dc01-a888-7c11-beaf-cb3b581bafb9', '01a2dc01-5564-7c2f-90ad-d11da54f97c5', 'event-store', 'T-1', 7795635408622770401, 79, 1, 'FAILED', 0, '2020-01-01 11:58:08.343755+00', 'held: the saga would skip the step ''fly'', which was moved before ''stay''; restore the order of these steps, or cancel the saga', '2020-01-01 11:55:19.40834+00', false, '{"position":79,"id":"016f60f5-c961-7c3b-a138-7bcdf0a52ba0","key":"T-1","partition":1,"type":"stay.Done","revision":0,"payload":"{\"tour\":\"T-1\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T11:55:18.241133Z","aggregate_type":"tour","aggregate_id":"T-1","sequence":1}');
INSERT INTO consumers VALUES
	('01a2dc01-5564-7c2f-8610-8ea4e989a199', 'listener', 'charges', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.66286+00'),
	('01a2dc01-5564-7c2f-874f-85ddf8b954f8', 'listener', 'bills', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.687587+00'),
	('01a2dc01-5564-7c2f-8852-c032703af0f0', 'listener', 'reminders', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.706443+00'),
	('01a2dc01-5564-7c2f-8947-46d449e7b75b', 'listener', 'mails', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.726431+00'),
	('01a2dc01-5564-7c2f-8b76-278e618ca11a', 'listener', 'ledger', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.764714+00'),
	('01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', 'listener', 'books', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.783765+00'),
	('01a2dc01-5564-7c2f-8df3-467b49478d01', 'listener', 'archive', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.795358+00'),
	('01a2dc01-5564-7c2f-8f01-21663fc8f853', 'saga', 'visit', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.828683+00'),
	('01a2dc01-5564-7c2f-90ad-d11da54f97c5', 'saga', 'tour', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.8427+00'),
	('01a2dc01-5564-7c2f-9184-0118bd240fa4', 'saga', 'trip', NULL, NULL, NULL, NULL, '2020-01-01 09:00:01.855627+00'),
	('016f60f5-a094-7c2e-8222-3b489f156c63', 'listener', 'files', NULL, NULL, NULL, NULL, '2020-01-01 11:55:08.294233+00'),
	('01a2dc01-5564-7c2f-8a12-45291b589687', 'listener', 'audit', 'PAUSED', NULL, NULL, NULL, '2020-01-01 11:55:13.110876+00'),
	('01a2dc01-5564-7c2f-8ea3-6090d7962a78', 'listener', 'office', 'PAUSED', NULL, NULL, NULL, '2020-01-01 11:55:14.345404+00');
INSERT INTO event_capture_records VALUES
	('01a2dc01-642b-7c3a-81a7-ae92f6e86490', 1, 1, 'trip.Ended', 0, '{"value":"rejected Cancelled"}', '{"causation_id":"016f60f5-8635-7c3e-846a-b7652f1bba92","correlation_id":"016f60f5-8635-7c3e-846a-b7652f1bba92","saga_id":"rejected","saga_type":"trip"}', '2020-01-01 11:55:01.772916+00', NULL),
	('01a2dc01-77a8-7c20-b96b-f161373d40cb', 2, 1, 'trip.Ended', 0, '{"value":"stopped Cancelled"}', '{"causation_id":"016f60f5-970f-7c0e-bdc3-c22688d75471","correlation_id":"016f60f5-8635-7c3e-887a-18fe8cd8e096","saga_id":"stopped","saga_type":"trip"}', '2020-01-01 11:55:07.029455+00', NULL),
	('01a2dc01-837f-7c36-8feb-d99647091781', 3, 0, 'mails.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60f5-a4d0-7c33-93b4-6a7d903f5c45","correlation_id":"016f60f5-a4d0-7c33-93b4-6a7d903f5c45"}', '2020-01-01 11:55:09.77338+00', NULL),
	('01a2dc01-837f-7c36-901e-d79d562b0b05', 4, 1, 'mails.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60f5-a4d0-7c33-94b1-860643a41c99","correlation_id":"016f60f5-a4d0-7c33-94b1-860643a41c99"}', '2020-01-01 11:55:09.77338+00', NULL),
	('01a2dc01-837f-7c36-9162-639a6dd240d5', 5, 0, 'audit.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60f5-a4d0-7c33-93b4-6a7d903f5c45","correlation_id":"016f60f5-a4d0-7c33-93b4-6a7d903f5c45"}', '2020-01-01 11:55:09.801367+00', NULL),
	('01a2dc01-837f-7c36-92b4-c37789cfe13b', 6, 0, 'audit.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60f5-a4d0-7c33-94b1-860643a41c99","correlation_id":"016f60f5-a4d0-7c33-94b1-860643a41c99"}', '2020-01-01 11:55:09.801367+00', NULL),
	('01a2dc01-837f-7c36-93a6-ae872fc46068', 7, 1, 'ledger.Handled', 0, '{"value":"invoice1"}', '{"causation_id":"016f60f5-a4d0-7c33-9659-bb0ccb5757a2","correlation_id":"016f60f5-a4d0-7c33-9659-bb0ccb5757a2"}', '2020-01-01 11:55:09.814747+00', NULL),
	('01a2dc01-837f-7c36-9415-8b649119a5a4', 8, 0, 'books.Handled', 0, '{"value":"invoice1"}', '{"causation_id":"016f60f5-a4d0-7c33-9659-bb0ccb5757a2","correlation_id":"016f60f5-a4d0-7c33-9659-bb0ccb5757a2"}', '2020-01-01 11:55:09.822786+00', NULL),
	('01a2dc01-837f-7c36-9560-5e1bc08305a0', 9, 1, 'archive.Handled', 0, '{"value":"cart1"}', '{"causation_id":"016f60f5-a4d0-7c33-9728-bb05d6e8a0e1","correlation_id":"016f60f5-a4d0-7c33-9728-bb05d6e8a0e1"}', '2020-01-01 11:55:09.838125+00', NULL),
	('01a2dc01-837f-7c36-9614-1e08f3e09b07', 10, 0, 'office.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60f5-a4d0-7c33-93b4-6a7d903f5c45","correlation_id":"016f60f5-a4d0-7c33-93b4-6a7d903f5c45"}', '2020-01-01 11:55:09.84583+00', NULL),
	('01a2dc01-837f-7c36-9758-d6de685d1a29', 11, 0, 'files.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60f5-a4d0-7c33-955e-a24e584a1720","correlation_id":"016f60f5-a4d0-7c33-955e-a24e584a1720"}', '2020-01-01 11:55:09.856667+00', NULL),
	('01a2dc01-8e3f-7c2a-88f1-fdbe3a08bcb6', 12, 1, 'mails.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60f5-aef4-7c2e-a248-333f88a27fd5","correlation_id":"016f60f5-aef4-7c2e-a248-333f88a27fd5"}', '2020-01-01 11:55:12.573592+00', NULL),
	('01a2dc01-8e3f-7c2a-89f4-2946db8b98e9', 13, 1, 'audit.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60f5-aef4-7c2e-a248-333f88a27fd5","correlation_id":"016f60f5-aef4-7c2e-a248-333f88a27fd5"}', '2020-01-01 11:55:12.610828+00', NULL),
	('01a2dc01-8e3f-7c2a-8a15-6619010ed7f2', 14, 0, 'office.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60f5-aef4-7c2e-a248-333f88a27fd5","correlation_id":"016f60f5-aef4-7c2e-a248-333f88a27fd5"}', '2020-01-01 11:55:12.674957+00', NULL),
	('01a2dc01-8e3f-7c2a-8b72-e96db04b1fb8', 15, 0, 'office.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60f5-aef4-7c2e-a489-67b53ebb00bb","correlation_id":"016f60f5-aef4-7c2e-a489-67b53ebb00bb"}', '2020-01-01 11:55:12.674957+00', NULL),
	('01a2dc01-9be0-7c3e-85a8-30c71f61928d', 16, 1, 'mails.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60f5-bb05-7c1b-a0c8-759a1e061668","correlation_id":"016f60f5-bb05-7c1b-a0c8-759a1e061668"}', '2020-01-01 11:55:16.026455+00', NULL),
	('01a2dc01-9be0-7c3e-860b-318e444a8b59', 17, 1, 'mails.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60f5-bb05-7c1b-a109-82102de7ed3b","correlation_id":"016f60f5-bb05-7c1b-a109-82102de7ed3b"}', '2020-01-01 11:55:16.026455+00', NULL),
	('01a2dc01-9be0-7c3e-8781-c0e851ce1e6c', 18, 0, 'ledger.Handled', 0, '{"value":"invoice3"}', '{"causation_id":"016f60f5-bb05-7c1b-a344-6c27d6822fe4","correlation_id":"016f60f5-bb05-7c1b-a344-6c27d6822fe4"}', '2020-01-01 11:55:16.091882+00', NULL),
	('01a2dc01-9be0-7c3e-885e-5ab0839473ae', 19, 1, 'books.Handled', 0, '{"value":"invoice3"}', '{"causation_id":"016f60f5-bb05-7c1b-a344-6c27d6822fe4","correlation_id":"016f60f5-bb05-7c1b-a344-6c27d6822fe4"}', '2020-01-01 11:55:16.1186+00', NULL),
	('01a2dc01-9be0-7c3e-8981-987a42fc03f9', 20, 1, 'archive.Handled', 0, '{"value":"cart3"}', '{"causation_id":"016f60f5-bb05-7c1b-a4c2-beac2b50bd02","correlation_id":"016f60f5-bb05-7c1b-a4c2-beac2b50bd02"}', '2020-01-01 11:55:16.137983+00', NULL),
	('01a2dc01-9be0-7c3e-8a18-0f56da11ada2', 21, 1, 'files.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60f5-bb05-7c1b-a2c4-b934b5408729","correlation_id":"016f60f5-bb05-7c1b-a2c4-b934b5408729"}', '2020-01-01 11:55:16.160166+00', NULL),
	('01a2dc01-a888-7c11-bd32-09d07977f755', 22, 1, 'mails.Handled', 0, '{"value":"order4"}', '{"causation_id":"016f60f5-c709-7c1a-822d-7018568c1e06","correlation_id":"016f60f5-c709-7c1a-822d-7018568c1e06"}', '2020-01-01 11:55:19.312453+00', NULL),
	('016f60f8-4a37-7c39-8c5c-130829a85c63', 23, 1, 'bill.Sent', 0, '{"held":true}', '{"causation_id":"016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6","correlation_id":"016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6"}', '2020-01-01 11:58:02.295397+00', NULL),
	('016f60f8-4a37-7c39-8d88-d1679193a7c1', 24, 1, 'bill.Sent', 0, '{}', '{"causation_id":"016f60f8-4924-7c0e-b3b8-30371d7a13bd","correlation_id":"016f60f8-4924-7c0e-b3b8-30371d7a13bd"}', '2020-01-01 11:58:02.295397+00', NULL);
INSERT INTO event_store VALUES
	('016f6055-53b0-7c28-9dc5-3281bcdf5b1d', 'declined-late', 'trip', 0, 'trip.Booked', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 09:00:02.352078+00', 0, 1),
	('016f6055-53b0-7c28-9e56-de484712eb94', 'overdue', 'trip', 0, 'trip.Booked', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:02.352078+00', 1, 2),
	('016f6055-53b0-7c28-9f31-2ac23055a80e', 'timed-out', 'trip', 0, 'trip.Booked', 0, '{"trip":"timed-out","receipt":"R-1"}', NULL, '2020-01-01 09:00:02.352078+00', 1, 3),
	('01a2dc01-5a20-7c01-96ee-201a0e0d1ea1', 'declined-late', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-53b0-7c28-9dc5-3281bcdf5b1d","correlation_id":"016f6055-53b0-7c28-9dc5-3281bcdf5b1d","kind":"command","round":1,"saga_id":"declined-late","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:03.331528+00', 0, 4),
	('01a2dc01-5a20-7c01-9a7f-3083c2325696', 'overdue', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-53b0-7c28-9e56-de484712eb94","correlation_id":"016f6055-53b0-7c28-9e56-de484712eb94","kind":"command","round":1,"saga_id":"overdue","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:03.332041+00', 1, 5),
	('01a2dc01-5a20-7c01-9ee0-0081b55a068a', 'timed-out', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-53b0-7c28-9f31-2ac23055a80e","correlation_id":"016f6055-53b0-7c28-9f31-2ac23055a80e","kind":"command","round":1,"saga_id":"timed-out","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:03.332265+00', 1, 6),
	('016f6055-5b7d-7c01-8e0e-821813a83573', 'declined-late', 'trip', 1, 'pay.Done', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 09:00:04.349801+00', 0, 7),
	('016f6055-5b7d-7c01-8f7c-137b193a3a03', 'overdue', 'trip', 1, 'pay.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:04.349801+00', 1, 8),
	('016f6055-5b7d-7c01-9076-7c147d560aca', 'overdue', 'trip', 2, 'pack.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:04.349801+00', 1, 9),
	('016f60f5-8635-7c3d-bf4d-384830e7a875', 'bounced', 'trip', 0, 'trip.Booked', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 10),
	('016f60f5-8635-7c3e-8042-e85ebe8221c1', 'cancelled', 'trip', 0, 'trip.Booked', 0, '{"trip":"cancelled","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 11),
	('016f60f5-8635-7c3e-817e-91c3b832e552', 'confirmed', 'trip', 0, 'trip.Booked', 0, '{"trip":"confirmed","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 12),
	('016f60f5-8635-7c3e-823a-0b3359a770dd', 'cut', 'trip', 0, 'trip.Booked', 0, '{"trip":"cut","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 13),
	('016f60f5-8635-7c3e-8371-039261baedb9', 'doubled', 'trip', 0, 'trip.Booked', 0, '{"trip":"doubled","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 14),
	('016f60f5-8635-7c3e-846a-b7652f1bba92', 'rejected', 'trip', 0, 'trip.Booked', 0, '{"trip":"rejected","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 15),
	('016f60f5-8635-7c3e-854c-53b0b2f9c0fc', 'replaced', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 16),
	('016f60f5-8635-7c3e-8653-472a2a6aa65d', 'replaced-declined', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced-declined","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 17),
	('016f60f5-8635-7c3e-878e-6bd1703d0765', 'replaced-undo', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 18),
	('016f60f5-8635-7c3e-887a-18fe8cd8e096', 'stopped', 'trip', 0, 'trip.Booked', 0, '{"trip":"stopped","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 19),
	('016f60f5-8635-7c3e-89c8-a509b83f464e', 'to-cancel', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-cancel","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 20),
	('016f60f5-8635-7c3e-8a79-b47a699f1cda', 'to-confirm', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-confirm","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 21),
	('016f60f5-8635-7c3e-8b5f-f5303e1ef36d', 'to-replace', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-replace","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 22),
	('016f60f5-8635-7c3e-8c1d-b567a651d3c0', 'to-retry', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-retry","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 1, 23),
	('016f60f5-8635-7c3e-8db7-0e3f5f69cc87', 'to-supply', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-supply","receipt":"R-1"}', NULL, '2020-01-01 11:55:01.045381+00', 0, 24),
	('01a2dc01-642b-7c38-ac1b-8452bcc2dab0', 'bounced', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3d-bf4d-384830e7a875","correlation_id":"016f60f5-8635-7c3d-bf4d-384830e7a875","kind":"command","round":1,"saga_id":"bounced","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.747878+00', 1, 25),
	('01a2dc01-642b-7c38-b066-bed90fd52012', 'cancelled', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8042-e85ebe8221c1","correlation_id":"016f60f5-8635-7c3e-8042-e85ebe8221c1","kind":"command","round":1,"saga_id":"cancelled","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.748158+00', 0, 26),
	('01a2dc01-642b-7c38-b495-4857b6d88eea', 'confirmed', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-817e-91c3b832e552","correlation_id":"016f60f5-8635-7c3e-817e-91c3b832e552","kind":"command","round":1,"saga_id":"confirmed","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.748259+00', 0, 27),
	('01a2dc01-642b-7c38-b8d6-08a58ed116d3', 'cut', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-823a-0b3359a770dd","correlation_id":"016f60f5-8635-7c3e-823a-0b3359a770dd","kind":"command","round":1,"saga_id":"cut","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.748363+00', 1, 28),
	('01a2dc01-642b-7c38-bcb5-a8610e86240b', 'doubled', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8371-039261baedb9","correlation_id":"016f60f5-8635-7c3e-8371-039261baedb9","kind":"command","round":1,"saga_id":"doubled","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.748463+00', 0, 29),
	('01a2dc01-642b-7c39-8202-5e813a5509f9', 'replaced', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-854c-53b0b2f9c0fc","correlation_id":"016f60f5-8635-7c3e-854c-53b0b2f9c0fc","kind":"command","round":1,"saga_id":"replaced","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.748696+00', 1, 30),
	('01a2dc01-642b-7c39-8637-130eb75319a9', 'replaced-declined', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8653-472a2a6aa65d","correlation_id":"016f60f5-8635-7c3e-8653-472a2a6aa65d","kind":"command","round":1,"saga_id":"replaced-declined","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.74879+00', 0, 31),
	('01a2dc01-642b-7c39-8aa8-305fc162828d', 'replaced-undo', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-878e-6bd1703d0765","correlation_id":"016f60f5-8635-7c3e-878e-6bd1703d0765","kind":"command","round":1,"saga_id":"replaced-undo","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.748908+00', 0, 32),
	('01a2dc01-642b-7c39-8ebb-0085a9a5f213', 'stopped', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-887a-18fe8cd8e096","correlation_id":"016f60f5-8635-7c3e-887a-18fe8cd8e096","kind":"command","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.749935+00', 0, 33),
	('01a2dc01-642b-7c39-929f-caf46b55596c', 'to-cancel', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-89c8-a509b83f464e","correlation_id":"016f60f5-8635-7c3e-89c8-a509b83f464e","kind":"command","round":1,"saga_id":"to-cancel","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.750014+00', 1, 34),
	('01a2dc01-642b-7c39-960b-8389e45b8351', 'to-confirm', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8a79-b47a699f1cda","correlation_id":"016f60f5-8635-7c3e-8a79-b47a699f1cda","kind":"command","round":1,"saga_id":"to-confirm","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.750078+00', 1, 35),
	('01a2dc01-642b-7c39-9a99-d2710c54c990', 'to-replace', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8b5f-f5303e1ef36d","correlation_id":"016f60f5-8635-7c3e-8b5f-f5303e1ef36d","kind":"command","round":1,"saga_id":"to-replace","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.750142+00', 1, 36),
	('01a2dc01-642b-7c39-9ecb-4f4adf748c47', 'to-retry', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8c1d-b567a651d3c0","correlation_id":"016f60f5-8635-7c3e-8c1d-b567a651d3c0","kind":"command","round":1,"saga_id":"to-retry","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.750205+00', 1, 37),
	('01a2dc01-642b-7c39-a29f-71cc4a34d699', 'to-supply', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f5-8635-7c3e-8db7-0e3f5f69cc87","correlation_id":"016f60f5-8635-7c3e-8db7-0e3f5f69cc87","kind":"command","round":1,"saga_id":"to-supply","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:01.750277+00', 0, 38),
	('016f60f5-8a42-7c21-9c34-50c7c10fe433', 'bounced', 'trip', 1, 'pay.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 39),
	('016f60f5-8a42-7c21-9d05-71fa9ed1c1ec', 'bounced', 'trip', 2, 'pack.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 40),
	('016f60f5-8a42-7c21-9eb4-3770cb3434a3', 'bounced', 'trip', 3, 'ship.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 41),
	('016f60f5-8a42-7c21-9ffe-a83be2cd4239', 'bounced', 'trip', 4, 'mail.Refused', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 42),
	('016f60f5-8a42-7c21-a04f-de19d6c1bcdf', 'cancelled', 'trip', 1, 'trip.Cancelled', 0, '{"trip":"cancelled","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 0, 43),
	('016f60f5-8a42-7c21-a1de-43471ff3906b', 'cut', 'trip', 1, 'pay.Refused', 0, '{"trip":"cut","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 44),
	('016f60f5-8a42-7c21-a213-535abf95b9f9', 'declined-late', 'trip', 2, 'pack.Refused', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 0, 45),
	('016f60f5-8a42-7c21-a3c4-e017b47f9de5', 'overdue', 'trip', 3, 'trip.Cancelled', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 46),
	('016f60f5-8a42-7c21-a4f4-ba1b21c93ed3', 'overdue', 'trip', 4, 'trip.Booked', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 47),
	('016f60f5-8a42-7c21-a5e4-4249c77e8215', 'overdue', 'trip', 5, 'mail.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 1, 48),
	('016f60f5-8a42-7c21-a6d4-67da6fb4ec04', 'replaced-undo', 'trip', 1, 'pay.Done', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 0, 49),
	('016f60f5-8a42-7c21-a7a9-c874074bcaea', 'replaced-undo', 'trip', 2, 'pack.Refused', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:55:02.082787+00', 0, 50),
	('016f60f5-9821-7c3d-93c1-141f7f748563', 'doubled', 'trip', 1, 'pay.Done', 0, '{"trip":"doubled","receipt":"R-1"}', '{"command_id":"78472d9f-93a3-5a7e-ba78-472d9fb5486f"}', '2020-01-01 11:55:05.633932+00', 0, 51),
	('016f60f5-9821-7c3d-94c3-222714a408c7', 'doubled', 'trip', 2, 'pay.Done', 0, '{"trip":"doubled","receipt":"R-1"}', '{"command_id":"e90f7bbf-981b-5508-98e9-0f7bbf4eb0ff"}', '2020-01-01 11:55:05.633932+00', 0, 52),
	('016f60f5-9821-7c3d-9546-9a30fc8d97d9', 'replaced-declined', 'trip', 1, 'pay.Refused', 0, '{"trip":"replaced-declined","receipt":"R-1"}', '{"command_id":"d8e1c9c7-e7cd-5edf-8bd8-e1c9c790312c"}', '2020-01-01 11:55:05.633932+00', 0, 53),
	('01a2dc01-77a8-7c20-b654-a76302a52567', 'stopped', 'seat', 1, 'seat.Released', 0, '{}', '{"causation_id":"016f60f5-970f-7c0e-bdc3-c22688d75471","correlation_id":"016f60f5-8635-7c3e-887a-18fe8cd8e096","kind":"compensation","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}', '2020-01-01 11:55:07.009737+00', 0, 54),
	('016f60f5-a4d0-7c33-93b4-6a7d903f5c45', 'order1', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:55:08.880874+00', 0, 55),
	('016f60f5-a4d0-7c33-94b1-860643a41c99', 'order1', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:55:08.880874+00', 0, 56),
	('016f60f5-a4d0-7c33-955e-a24e584a1720', 'order1', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:55:08.880874+00', 0, 57),
	('016f60f5-a4d0-7c33-9659-bb0ccb5757a2', 'invoice1', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:55:08.880874+00', 1, 58),
	('016f60f5-a4d0-7c33-9728-bb05d6e8a0e1', 'cart1', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:55:08.880874+00', 0, 59),
	('016f60f5-aef4-7c2e-a248-333f88a27fd5', 'order2', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:55:11.476824+00', 1, 60),
	('016f60f5-aef4-7c2e-a3f3-aaf9ad241d65', 'order2', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:55:11.476824+00', 1, 61),
	('016f60f5-aef4-7c2e-a489-67b53ebb00bb', 'order2', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:55:11.476824+00', 1, 62),
	('016f60f5-aef4-7c2e-a5cd-e553f00c8cc1', 'invoice2', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:55:11.476824+00', 0, 63),
	('016f60f5-aef4-7c2e-a681-657cc75b180d', 'cart2', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:55:11.476824+00', 1, 64),
	('016f60f5-bb05-7c1b-a0c8-759a1e061668', 'order3', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:55:14.565504+00', 0, 65),
	('016f60f5-bb05-7c1b-a109-82102de7ed3b', 'order3', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:55:14.565504+00', 0, 66),
	('016f60f5-bb05-7c1b-a2c4-b934b5408729', 'order3', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:55:14.565504+00', 0, 67),
	('016f60f5-bb05-7c1b-a344-6c27d6822fe4', 'invoice3', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:55:14.565504+00', 1, 68),
	('016f60f5-bb05-7c1b-a4c2-beac2b50bd02', 'cart3', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:55:14.565504+00', 0, 69),
	('016f60f5-bbb5-7c03-881d-70367a170dbe', 'K-1', 'card', 0, 'card.Frozen', 0, '{}', NULL, '2020-01-01 11:55:14.741873+00', 0, 70),
	('016f60f5-bca7-7c31-8556-c7c84e649929', 'V-1', 'visit', 0, 'visit.Begun', 0, '{"visit":"V-1","receipt":"R-1"}', NULL, '2020-01-01 11:55:14.983099+00', 1, 71),
	('016f60f5-bd7f-7c30-bd9d-4e1e7d77cce7', 'T-1', 'tour', 0, 'tour.Begun', 0, '{"tour":"T-1","receipt":"R-1"}', NULL, '2020-01-01 11:55:15.199739+00', 1, 72),
	('016f60f5-c709-7c1a-822d-7018568c1e06', 'order4', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:55:17.641721+00', 1, 73),
	('016f60f5-c709-7c1a-832c-6cabf4650912', 'order4', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:55:17.641721+00', 1, 74),
	('016f60f5-c709-7c1a-840f-f4d4d4e0562f', 'order4', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:55:17.641721+00', 1, 75),
	('016f60f5-c709-7c1a-8541-a6dc41f07e9e', 'invoice4', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:55:17.641721+00', 0, 76),
	('016f60f5-c709-7c1a-86a4-4b9f365e0a15', 'cart4', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:55:17.641721+00', 1, 77),
	('016f60f5-c83c-7c3f-b4a9-b09048bc7758', 'V-1', 'visit', 1, 'greet.Done', 0, '{"visit":"V-1","receipt":"R-1"}', NULL, '2020-01-01 11:55:17.948813+00', 1, 78),
	('016f60f5-c961-7c3b-a138-7bcdf0a52ba0', 'T-1', 'tour', 1, 'stay.Done', 0, '{"tour":"T-1","receipt":"R-1"}', NULL, '2020-01-01 11:55:18.241133+00', 1, 79),
	('016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6', 'B-1', 'bill', 0, 'bill.Due', 0, '{}', NULL, '2020-01-01 11:58:02.020901+00', 1, 80),
	('016f60f8-4924-7c0e-b3b8-30371d7a13bd', 'rejected', 'bill', 0, 'bill.Due', 0, '{}', NULL, '2020-01-01 11:58:02.020901+00', 1, 81),
	('016f60f8-4a23-7c1f-a40a-bdf0c9c13908', 'B-1', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6","correlation_id":"016f60f8-4924-7c0e-b2f6-f0fe5ba1d8c6"}', '2020-01-01 11:58:02.275255+00', 1, 82),
	('016f60f8-4a85-7c27-b541-158a1f591717', 'B-1', 'bill', 1, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 83),
	('016f60f8-4a85-7c27-b6a2-a449f9edab80', 'B-1', 'bill', 2, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 84),
	('016f60f8-4a85-7c27-b76b-6b75720f1acd', 'B-1', 'bill', 3, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 85),
	('016f60f8-4a85-7c27-b826-abf6055f50f2', 'B-1', 'bill', 4, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 86),
	('016f60f8-4a85-7c27-b9a4-2da11440dbb9', 'B-1', 'bill', 5, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 87),
	('016f60f8-4a85-7c27-ba01-8ef11692537f', 'B-1', 'bill', 6, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 88),
	('016f60f8-4a85-7c27-bb3a-e61594cb2372', 'B-1', 'bill', 7, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 89),
	('016f60f8-4a85-7c27-bc7b-2b4134b0d3f0', 'B-1', 'bill', 8, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 90),
	('016f60f8-4a85-7c27-bdee-e57cd0b36b95', 'B-1', 'bill', 9, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 91),
	('016f60f8-4a85-7c27-be97-8652063bbd51', 'B-1', 'bill', 10, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 92),
	('016f60f8-4a85-7c27-bf36-7b3fef2657c6', 'B-1', 'bill', 11, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 93),
	('016f60f8-4a85-7c28-801c-fbed92e3373a', 'B-1', 'bill', 12, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 94),
	('016f60f8-4a85-7c28-8119-e43e1121b966', 'B-1', 'bill', 13, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 95),
	('016f60f8-4a85-7c28-82af-1e925ea6294a', 'B-1', 'bill', 14, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 96),
	('016f60f8-4a85-7c28-830d-5de0635f09ea', 'B-1', 'bill', 15, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 97),
	('016f60f8-4a85-7c28-8492-7a0dbdeec6be', 'B-1', 'bill', 16, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 98),
	('016f60f8-4a85-7c28-8506-9dc97dd94b3f', 'B-1', 'bill', 17, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 99),
	('016f60f8-4a85-7c28-860c-de539a269937', 'B-1', 'bill', 18, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 100);
INSERT INTO event_store VALUES
	('016f60f8-4a85-7c28-8778-4ea02df251a4', 'B-1', 'bill', 19, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 101),
	('016f60f8-4a85-7c28-887e-43ebcf22a3e2', 'B-1', 'bill', 20, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:58:02.373019+00', 1, 102);
INSERT INTO high_water_mark_store VALUES
	('read-model-topics', 0, NULL, NULL, 0, NULL, NULL),
	('event-capture', 24, NULL, NULL, 0, NULL, NULL),
	('event-store', 102, NULL, NULL, 0, NULL, NULL);
INSERT INTO moontide_failure_traces VALUES
	(23, '01a2dc01-5564-7c2f-8610-8ea4e989a199', 'event-capture', 1, -82586864535433233, -4619838219381920570, 'handlers/bills.lua:5'),
	(24, '01a2dc01-5564-7c2f-8610-8ea4e989a199', 'event-capture', 1, 1466634617390142401, -4619838219381920570, 'handlers/bills.lua:5'),
	(-1, '016f60f8-4c79-7c02-9bb2-4dd50cbbbf60', '', 0, 0, -4619838219381920570, 'handlers/bills.lua:5');
INSERT INTO moontide_job_details VALUES
	('016f60f8-4c79-7c02-9bb2-4dd50cbbbf60', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:58:02.913059Z","error":"error: handlers/bills.lua:5: unpaid 3b51ff30-97f6-5dc8-9c40-41695e73f8db"}
');
INSERT INTO moontide_job_listeners VALUES
	('fees', NULL, NULL);
INSERT INTO moontide_jobs VALUES
	('016f60f8-4c79-7c02-9bb2-4dd50cbbbf60', 'fees', 'fee.Due', '00000000-0000-4000-8000-0000000000c1', 7, NULL, '2020-01-01 11:58:02.87387+00', 'failed', '2020-01-01 11:58:02.910092+00', 1, NULL, 'error: handlers/bills.lua:5: unpaid 3b51ff30-97f6-5dc8-9c40-41695e73f8db', '2020-01-01 11:58:02.888409+00', NULL);
INSERT INTO moontide_schema VALUES
	(1, 1, '2027-01-03 14:43:24.138729+00', NULL);
INSERT INTO moontide_state VALUES
	('installation', 'moontide:causes', '00000000', '0 '),
	('delivery-generation', 'charges', 'listener', '0 01a2dc01-5564-7c2f-8610-8ea4e989a199'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8610-8ea4e989a199', '', 'false'),
	('delivery-generation', 'bills', 'listener', '0 01a2dc01-5564-7c2f-874f-85ddf8b954f8'),
	('delivery-keyed', '01a2dc01-5564-7c2f-874f-85ddf8b954f8', '', 'false'),
	('delivery-generation', 'reminders', 'listener', '0 01a2dc01-5564-7c2f-8852-c032703af0f0'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8852-c032703af0f0', '', 'false'),
	('delivery-generation', 'mails', 'listener', '0 01a2dc01-5564-7c2f-8947-46d449e7b75b'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8947-46d449e7b75b', '', 'true'),
	('delivery-generation', 'audit', 'listener', '0 01a2dc01-5564-7c2f-8a12-45291b589687'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8a12-45291b589687', '', 'false'),
	('delivery-generation', 'ledger', 'listener', '0 01a2dc01-5564-7c2f-8b76-278e618ca11a'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8b76-278e618ca11a', '', 'false'),
	('delivery-generation', 'books', 'listener', '0 01a2dc01-5564-7c2f-8c93-1acb7bd2ec47'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', '', 'false'),
	('delivery-generation', 'archive', 'listener', '0 01a2dc01-5564-7c2f-8df3-467b49478d01'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8df3-467b49478d01', '', 'false'),
	('delivery-generation', 'office', 'listener', '0 01a2dc01-5564-7c2f-8ea3-6090d7962a78'),
	('delivery-keyed', '01a2dc01-5564-7c2f-8ea3-6090d7962a78', '', 'false'),
	('delivery-generation', 'visit', 'saga', '0 01a2dc01-5564-7c2f-8f01-21663fc8f853'),
	('delivery-generation', 'tour', 'saga', '0 01a2dc01-5564-7c2f-90ad-d11da54f97c5'),
	('delivery-generation', 'trip', 'saga', '0 01a2dc01-5564-7c2f-9184-0118bd240fa4'),
	('release', 'YEYL4xFzQ_st1G_9Vm6K_Qzq', '', '1 1'),
	('manifest', 'charges', 'release', '3'),
	('manifest', 'visit', 'step -KZiHfXfNL0cVVtg7HINFdx6', 'suspended step["greet.Done"]'),
	('missed-events', '01a2dc01-5564-7c2f-8a12-45291b589687 0 event-store', '01a2dc01-93a5-7c1d-98c7-f81462e53057', '59 64 0 2 59 59 0 2 64 64 14:order.Refunded'),
	('manifest', 'trip', 'step-order', '["seat","pay","seat","pack","seat","ship","seat","mail","pay","pack","pay","ship","pay","mail","pack","ship","pack","mail","ship","mail"]'),
	('manifest', 'charges', 'version', 'RkZ_hk53CgNsTK61-3J0qGDd'),
	('manifest', 'charges', 'key', ''),
	('manifest', 'charges', 'strict', 'false'),
	('manifest', 'charges', 'script', 'handlers/bills.lua'),
	('manifest', 'charges', 'scope', '["RkZ_hk53CgNsTK61-3J0qGDd","false","event-capture",""]'),
	('manifest', 'charges', 'start', 'beginning'),
	('manifest', 'bills', 'version', 'RkZ_hGlagEGFTK61-3J0qGDd'),
	('manifest', 'bills', 'key', ''),
	('manifest', 'bills', 'strict', 'false'),
	('manifest', 'bills', 'script', 'handlers/bills.lua'),
	('manifest', 'bills', 'scope', '["RkZ_hGlagEGFTK61-3J0qGDd","false","event-store",""]'),
	('manifest', 'bills', 'start', 'beginning'),
	('manifest', 'reminders', 'version', 'RkZ_hDBlma7fTK61-3J0qGDd'),
	('manifest', 'reminders', 'key', ''),
	('manifest', 'reminders', 'strict', 'false'),
	('manifest', 'reminders', 'script', 'handlers/bills.lua'),
	('manifest', 'reminders', 'scope', '["RkZ_hDBlma7fTK61-3J0qGDd","false","event-store",""]'),
	('manifest', 'reminders', 'start', 'beginning'),
	('manifest', 'mails', 'key', '4f850edc7bd3cb5a89d587c206397e85'),
	('manifest', 'office', 'scope', '["RkZ_hUuBavkPGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'mails', 'strict', 'false'),
	('manifest', 'mails', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'visit', 'key-core', '["zl0IYXmbFwFaGJK1prZ8KDcs","",""]'),
	('manifest', 'mails', 'start', 'now'),
	('manifest', 'visit', 'scope', '["zl0IYXmbFwFaGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'audit', 'key', ''),
	('manifest', 'audit', 'strict', 'false'),
	('manifest', 'audit', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'visit', 'deadlines', '[]'),
	('manifest', 'audit', 'start', 'now'),
	('manifest', 'visit', 'replies', '["book","book.Done"]'),
	('manifest', 'ledger', 'key', ''),
	('manifest', 'ledger', 'strict', 'false'),
	('manifest', 'ledger', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'tour', 'version', 'iOjvJ6oMEOECGJK1prZ8KDcs'),
	('manifest', 'tour', 'key-core', '["iOjvJ6oMEOECGJK1prZ8KDcs","",""]'),
	('manifest', 'tour', 'scope', '["iOjvJ6oMEOECGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'tour', 'replies', '["fly","fly.Done","stay","stay.Done"]'),
	('manifest', 'mails', 'read revisions', '["order.Placed","0"]'),
	('manifest', 'audit', 'read revisions', '["order.Placed","0"]'),
	('manifest', 'archive', 'read revisions', '["Counted","0"]'),
	('manifest', 'office', 'read revisions', '["order.Closed","0","order.Placed","0"]'),
	('manifest', 'visit', 'steps', '["book","book.Do"]'),
	('manifest', 'ledger', 'start', 'now'),
	('release', 'OsdsLfk5bTxtKGPJP0wST-Ji', '', '3 2'),
	('manifest', 'books', 'key', ''),
	('manifest', 'books', 'strict', 'false'),
	('manifest', 'books', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'bills', 'release', '3'),
	('manifest', 'books', 'start', 'now'),
	('manifest', 'archive', 'key', ''),
	('manifest', 'archive', 'strict', 'false'),
	('manifest', 'archive', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'archive', 'start', 'now'),
	('manifest', 'office', 'key', ''),
	('manifest', 'office', 'strict', 'false'),
	('manifest', 'office', 'script', 'handlers/lib/desk.lua'),
	('job-route', 'fee.Due', 'fees', 'YEYL4xFzQ_st1G_9Vm6K_Qzq
+'),
	('manifest', 'office', 'start', 'now'),
	('figures', 'notes', 'lock', ''),
	('manifest', 'visit', 'key', ''),
	('figures', 'notes', '', '[["bills","dispatch_rejected","seat.hold",1,1577879882339184],["trip","cancel_refused","trip.Cancelled",1,1577879702872338],["trip","reply_ignored","mail.Done",1,1577879702872338],["trip","start_ignored","trip.Booked",1,1577879702872338],["trip","step_timed_out","pack",1,1577879701922863],["trip","step_timed_out","pay",1,1577879701922863],["trip","step_timed_out","ship",1,1577879701922863]]'),
	('manifest', 'visit', 'strict', 'false'),
	('manifest', 'visit', 'script', 'handlers/lib/desk.lua'),
	('figures', 'activity', 'lock', ''),
	('manifest', 'visit', 'start', 'now'),
	('manifest', 'visit', 'step BiSx-ag1V1FbpPmfTtSTR8Lq', 'removable step["book.Done"]'),
	('manifest', 'tour', 'key', ''),
	('manifest', 'tour', 'strict', 'false'),
	('manifest', 'tour', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'tour', 'start', 'now'),
	('manifest', 'tour', 'deadlines', '[]'),
	('manifest', 'tour', 'step tGHHorfLNsFL056i7FHi42rr', 'removable step["fly.Done"]');
INSERT INTO moontide_state VALUES
	('manifest', 'tour', 'step RsdeqQliazEYLb4aplvO--E_', 'removable step["stay.Done"]'),
	('manifest', 'trip', 'version', 'fMFTiUeDFHwF0tzpzptaDHJa'),
	('manifest', 'trip', 'key', ''),
	('manifest', 'trip', 'key-core', '["fMFTiUeDFHwF0tzpzptaDHJa","",""]'),
	('manifest', 'trip', 'strict', 'false'),
	('manifest', 'trip', 'script', 'handlers/trips.lua'),
	('manifest', 'trip', 'scope', '["fMFTiUeDFHwF0tzpzptaDHJa","false","event-store",""]'),
	('manifest', 'trip', 'start', 'beginning'),
	('manifest', 'trip', 'deadlines', '[]'),
	('manifest', 'trip', 'step qOcopJctc21ubhSiYT0D6G0I', 'required step[]'),
	('manifest', 'trip', 'step BrZE2Nk1iQmG6w_NXL7tV04C', 'required step["pay.Done","pay.Refused"]'),
	('manifest', 'trip', 'step nC9GiZLZCBkJ24cVDALo_vId', 'required step["pack.Done","pack.Refused"]'),
	('manifest', 'trip', 'step tfRAAgAsSZyK9Z63CFi7dxBx', 'required step["ship.Done","ship.Refused"]'),
	('manifest', 'trip', 'step PhW90BWece2w_4xMBg6LOWVS', 'removable step["mail.Done","mail.Refused"]'),
	('manifest', 'trip', 'replies', '["pay","pay.Done","pay","pay.Refused","pay","pay.Undone","pack","pack.Done","pack","pack.Refused","pack","pack.Undone","ship","ship.Done","ship","ship.Refused","mail","mail.Done","mail","mail.Refused"]'),
	('manifest', 'charges', 'read revisions', '["bill.Sent","0"]'),
	('manifest', 'bills', 'read revisions', '["bill.Due","0"]'),
	('manifest', 'reminders', 'read revisions', '["bill.Late","0"]'),
	('manifest', 'ledger', 'read revisions', '["Counted","0"]'),
	('manifest', 'books', 'read revisions', '["Counted","0"]'),
	('manifest', 'visit', 'state', '["state","0"]'),
	('manifest', 'visit', 'confirmations', '[]'),
	('manifest', 'tour', 'read revisions', '["fly.Done","0","stay.Done","0","tour.Begun","0"]'),
	('manifest', 'tour', 'state', '["state","0"]'),
	('manifest', 'tour', 'confirmations', '[]'),
	('manifest', 'trip', 'read revisions', '["mail.Done","0","mail.Refused","0","pack.Done","0","pack.Refused","0","pack.Undone","0","pay.Done","0","pay.Refused","0","pay.Undone","0","ship.Done","0","ship.Refused","0","trip.Booked","0","trip.Cancelled","0"]'),
	('manifest', 'trip', 'state', '["state","0"]'),
	('manifest', 'trip', 'steps', '["seat","hold","pay","pay.Do","pack","pack.Do","ship","ship.Do","mail","mail.Do"]'),
	('manifest', 'trip', 'confirmations', '["pay.Undone","pay","pack.Undone","pack"]'),
	('manifest', 'trip', 'id members', '["hold","trip","release","trip","pay.Undo","trip","pack.Undo","trip","ship.Do","trip","mail.Do","trip"]'),
	('manifest', 'seat', 'applied revisions', '["seat.Held","0","seat.Released","0"]'),
	('applied-type', 'card', 'card.Used', ''),
	('applied-type', 'seat', 'seat.Held', ''),
	('applied-type', 'seat', 'seat.Released', ''),
	('job-route', '', '', 'marks'),
	('job-listener', 'fees', 'YEYL4xFzQ_st1G_9Vm6K_Qzq', '20821'),
	('delivery-generation', 'files', 'listener', '0 016f60f5-a094-7c2e-8222-3b489f156c63'),
	('delivery-keyed', '016f60f5-a094-7c2e-8222-3b489f156c63', '', 'false'),
	('manifest', 'reminders', 'release', '3'),
	('manifest', 'mails', 'release', '3'),
	('manifest', 'audit', 'release', '3'),
	('manifest', 'ledger', 'release', '3'),
	('manifest', 'books', 'release', '3'),
	('manifest', 'archive', 'release', '3'),
	('manifest', 'visit', 'step-order', '["greet","book"]'),
	('manifest', 'office', 'release', '3'),
	('manifest', 'files', 'release', '3'),
	('manifest', 'visit', 'release', '3'),
	('manifest', 'tour', 'release', '3'),
	('manifest', 'trip', 'release', '3'),
	('manifest', 'card', 'release', '3'),
	('manifest', 'seat', 'release', '3'),
	('manifest', 'charges', 'facts', '["RkZ_hk53CgNsTK61-3J0qGDd","3","false","","acG_LuvvkRzt79R5j-mZUFbq","","bill.Sent"]'),
	('manifest', 'bills', 'facts', '["RkZ_hGlagEGFTK61-3J0qGDd","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Due"]'),
	('manifest', 'reminders', 'facts', '["RkZ_hDBlma7fTK61-3J0qGDd","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Late"]'),
	('manifest', 'files', 'facts', '["RkZ_hfoLHg6gmJ4GhGql9nB-","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]'),
	('manifest', 'trip', 'facts', '["fMFTiUeDFHwF0tzpzptaDHJa","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","mail.Done","mail.Refused","pack.Done","pack.Refused","pack.Undone","pay.Done","pay.Refused","pay.Undone","ship.Done","ship.Refused","trip.Booked","trip.Cancelled"]'),
	('manifest', 'files', 'version', 'RkZ_hfoLHg6gmJ4GhGql9nB-'),
	('manifest', 'files', 'key', ''),
	('manifest', 'files', 'strict', 'false'),
	('manifest', 'files', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'files', 'scope', '["RkZ_hfoLHg6gmJ4GhGql9nB-","false","event-store",""]'),
	('manifest', 'files', 'start', 'now'),
	('manifest', 'tour', 'step-order', '["stay","fly","fly","stay"]'),
	('lost-type', 'card', 'card.Frozen', '69'),
	('manifest', 'fees', 'release', '3+'),
	('manifest', 'files', 'read revisions', '["order.Closed","0"]'),
	('job-listener', 'fees', 'OsdsLfk5bTxtKGPJP0wST-Ji', '20821'),
	('rollback', '3', 'begun', ''),
	('rollback', '3', '', '1'),
	('figures', 'activity', '', '[["bills","database","",59074,1577879887347512],["bills","host","",384,1577879887347512],["bills","lua","",29270,1577879887347512],["bills","messages","",2,1577879887347512],["bills","trips","",11,1577879887347512],["charges","database","",14331,1577879887347512],["charges","host","",226,1577879887347512],["charges","lua","",249,1577879887347512],["charges","messages","",2,1577879887347512],["charges","trips","",9,1577879887347512],["fees","database","",28551,1577879887347512],["fees","host","",210,1577879887347512],["fees","lua","",95,1577879887347512],["fees","trips","",7,1577879887347512],["reminders","database","",6953,1577879887347512],["reminders","host","",75,1577879887347512],["reminders","key","1 104 102 event-store",20,1577879887347512],["reminders","lua","",67,1577879887347512],["reminders","messages","",20,1577879887347512],["reminders","trips","",2,1577879887347512],["tour","database","",162194,1577879887347512],["tour","host","",1918,1577879887347512],["tour","lua","",451,1577879887347512],["tour","trips","",82,1577879887347512],["trip","database","",98456,1577879887347512],["trip","host","",621,1577879887347512],["trip","lua","",5568,1577879887347512],["trip","messages","",1,1577879887347512],["trip","trips","",23,1577879887347512],["visit","database","",107373,1577879887347512],["visit","host","",866,1577879887347512],["visit","lua","",93,1577879887347512],["visit","trips","",37,1577879887347512]]'),
	('passed-type', '01a2dc01-5564-7c2f-8df3-467b49478d01 0 event-store', '*', '72 9223372036854775807 0 2 72 72 0 0 1:* 7:Counted 12:order.Closed'),
	('passed-type', '01a2dc01-5564-7c2f-8a12-45291b589687 0 event-store', 'order.Refunded', '64 9223372036854775807 0 2 64 64 0 0 14:order.Refunded'),
	('passed-type', '01a2dc01-5564-7c2f-8c93-1acb7bd2ec47 0 event-store', '01a2dc01-a0b7-7c32-bc14-a8a6ca15fdc8', '72 9223372036854775807 0 2 72 72 0 0 7:Counted= 7:invoice'),
	('passed-type', '01a2dc01-5564-7c2f-8b76-278e618ca11a 0 event-store', '01a2dc01-a0b7-7c32-bd7e-12fb45cccfbe', '72 9223372036854775807 0 2 72 72 0 0 7:Counted^ 5:order'),
	('passed-type', '01a2dc01-5564-7c2f-8947-46d449e7b75b 0 event-store', 'order.Refunded', '72 9223372036854775807 737710529943895637 2 72 72 0 0 14:order.Refunded'),
	('passed-type', '01a2dc01-5564-7c2f-8f01-21663fc8f853 0 event-store', 'greet.Done', '72 9223372036854775807 3908611040562091079 2 72 72 0 0 10:greet.Done'),
	('manifest', 'mails', 'facts', '["YD3-xpzfYcYXGJK1prZ8KDcs","1","true","4bc402dca60318b609e1e5fab4c90843","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'audit', 'facts', '["RkZ_h9ZSAColGJK1prZ8KDcs","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'ledger', 'facts', '["RkZ_h52Zqg-TGJK1prZ8KDcs","1","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]'),
	('manifest', 'books', 'facts', '["RkZ_h52Zqg-TGJK1prZ8KDcs","1","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]'),
	('manifest', 'archive', 'facts', '["RkZ_h3Wj2CtLGJK1prZ8KDcs","1","false","","6ZA84hZH10_5xMJRL9h2kqK3","","Counted"]'),
	('manifest', 'office', 'facts', '["RkZ_hUuBavkPGJK1prZ8KDcs","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]'),
	('manifest', 'visit', 'suspended-deadlines', '["remind"]'),
	('manifest', 'visit', 'facts', '["zl0IYXmbFwFaGJK1prZ8KDcs","1","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","book.Done","visit.Begun"]'),
	('manifest', 'tour', 'facts', '["iOjvJ6oMEOECGJK1prZ8KDcs","1","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fly.Done","stay.Done","tour.Begun"]'),
	('manifest', 'mails', 'version', 'YD3-xpzfYcYXGJK1prZ8KDcs'),
	('manifest', 'mails', 'key-core', '["YD3-xpzfYcYXGJK1prZ8KDcs","4f850edc7bd3cb5a89d587c206397e85","4bc402dca60318b609e1e5fab4c90843"]'),
	('manifest', 'mails', 'scope', '["YD3-xpzfYcYXGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'audit', 'version', 'RkZ_h9ZSAColGJK1prZ8KDcs'),
	('manifest', 'audit', 'scope', '["RkZ_h9ZSAColGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'ledger', 'version', 'RkZ_h52Zqg-TGJK1prZ8KDcs'),
	('manifest', 'ledger', 'scope', '["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]'),
	('manifest', 'books', 'version', 'RkZ_h52Zqg-TGJK1prZ8KDcs'),
	('manifest', 'books', 'scope', '["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]'),
	('manifest', 'archive', 'version', 'RkZ_h3Wj2CtLGJK1prZ8KDcs'),
	('manifest', 'archive', 'scope', '["RkZ_h3Wj2CtLGJK1prZ8KDcs","false","event-store","","cart"]'),
	('manifest', 'office', 'version', 'RkZ_hUuBavkPGJK1prZ8KDcs'),
	('manifest', 'visit', 'version', 'zl0IYXmbFwFaGJK1prZ8KDcs'),
	('manifest', 'visit', 'read revisions', '["book.Done","0","visit.Begun","0"]');
INSERT INTO moontide_state VALUES
	('manifest', 'visit', 'id members', '["book.Do","visit"]'),
	('manifest', 'tour', 'steps', '["fly","fly.Do","stay","stay.Do"]'),
	('manifest', 'tour', 'id members', '["fly.Do","tour","stay.Do","tour"]'),
	('manifest', 'card', 'applied revisions', '["card.Used","0"]'),
	('left-type', '01a2dc01-5564-7c2f-8df3-467b49478d01', '*', '["","event-store","72 72 72","aggregate","cart","heir",""]'),
	('left-type', '01a2dc01-5564-7c2f-8a12-45291b589687', 'order.Refunded', '["","event-store","64 64 64","heir",""]'),
	('left-type', '01a2dc01-5564-7c2f-8947-46d449e7b75b', 'order.Refunded', '["","event-store","72 72 72","heir",""]'),
	('left-type', '01a2dc01-5564-7c2f-8f01-21663fc8f853', 'greet.Done', '["","event-store","72 72 72","heir",""]'),
	('left-type', '01a2dc01-5564-7c2f-8df3-467b49478d01', 'order.Closed', '["office","event-store","72 72 72","aggregate","cart","heir","office"]'),
	('left-type', '016f60f5-a094-7c2e-8222-3b489f156c63', 'order.Closed', '["office","heir","office"]');
INSERT INTO moontide_typed_types VALUES
	('fee.Due', 'MeJ5zJlkYFm0xMXyb2aYzHm8');
INSERT INTO outbox VALUES
	('01a2dc01-5a20-7c01-a6f5-43c120feeae2', 'partner', '8786b0ac-18ee-545c-ac87-86b0ac40b87e', 'pay.Do', NULL, NULL, '016f6055-53b0-7c28-9dc5-3281bcdf5b1d', '016f6055-53b0-7c28-9dc5-3281bcdf5b1d', '2020-01-01 09:00:03.33182+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:03.357726+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:03.357726+00', 'declined-late', NULL, NULL, NULL, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-5a20-7c01-a7f0-e1aaa62d799e', 'partner', '6b27dc77-204a-5eb8-9a6b-27dc77156a09', 'pay.Do', NULL, NULL, '016f6055-53b0-7c28-9e56-de484712eb94', '016f6055-53b0-7c28-9e56-de484712eb94', '2020-01-01 09:00:03.332168+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:03.357726+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:03.357726+00', 'overdue', NULL, NULL, NULL, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-5a20-7c01-a881-4023b4c4326f', 'partner', '9e1ec6aa-d70b-5560-b19e-1ec6aa65eb49', 'pay.Do', NULL, NULL, '016f6055-53b0-7c28-9f31-2ac23055a80e', '016f6055-53b0-7c28-9f31-2ac23055a80e', '2020-01-01 09:00:03.332362+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:03.357726+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:03.357726+00', 'timed-out', NULL, NULL, NULL, NULL, '{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-60e3-7c18-bf1a-ab26d7ebb668', 'partner', '13c0d83c-6478-58bb-9b13-c0d83c69b639', 'pack.Do', NULL, NULL, '016f6055-53b0-7c28-9dc5-3281bcdf5b1d', '016f6055-5b7d-7c01-8e0e-821813a83573', '2020-01-01 09:00:04.78238+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 09:00:04.794207+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:04.794207+00', 'declined-late', NULL, NULL, NULL, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2dc01-60e3-7c19-80b7-4c8094a258e0', 'partner', 'ae3a3fe4-7fbb-5bfd-88ae-3a3fe40c51bd', 'pack.Do', NULL, NULL, '016f6055-53b0-7c28-9e56-de484712eb94', '016f6055-5b7d-7c01-8f7c-137b193a3a03', '2020-01-01 09:00:04.782611+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 09:00:04.794207+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:04.794207+00', 'overdue', NULL, NULL, NULL, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2dc01-60e3-7c19-817c-d41c2da4f556', 'partner', '0a4dc025-74dd-5f0f-b70a-4dc02539bb72', 'ship.Do', NULL, NULL, '016f6055-53b0-7c28-9e56-de484712eb94', '016f6055-5b7d-7c01-9076-7c147d560aca', '2020-01-01 09:00:04.782716+00', '{"trip":"overdue"}', 'pending', '2020-01-01 09:00:04.794207+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:04.794207+00', 'overdue', NULL, NULL, NULL, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"ship","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-820a-8c0ae35b30bb', 'partner', '8db155bc-195f-5538-9b8d-b155bcfc1f4b', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3d-bf4d-384830e7a875', '016f60f5-8635-7c3d-bf4d-384830e7a875', '2020-01-01 11:55:01.748061+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'bounced', NULL, NULL, NULL, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8366-c839c301a49f', 'partner', 'fac5f633-6cd0-518a-bdfa-c5f6338fe553', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8042-e85ebe8221c1', '016f60f5-8635-7c3e-8042-e85ebe8221c1', '2020-01-01 11:55:01.748209+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'cancelled', NULL, NULL, NULL, NULL, '{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-84c7-fa8f83e3c9cf', 'partner', '26e41576-0f0c-5120-9426-e415765e4c06', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-817e-91c3b832e552', '016f60f5-8635-7c3e-817e-91c3b832e552', '2020-01-01 11:55:01.748314+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'confirmed', NULL, NULL, NULL, NULL, '{"saga_id":"confirmed","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-852b-7eff4c45a7fd', 'partner', 'a5a60db6-4592-5542-9fa5-a60db6cb2481', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-823a-0b3359a770dd', '016f60f5-8635-7c3e-823a-0b3359a770dd', '2020-01-01 11:55:01.748416+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'cut', NULL, NULL, NULL, NULL, '{"saga_id":"cut","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8959-11df6a09a2e7', 'partner', '02319384-2ded-567a-a902-31938418519d', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-878e-6bd1703d0765', '016f60f5-8635-7c3e-878e-6bd1703d0765', '2020-01-01 11:55:01.74988+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'replaced-undo', NULL, NULL, NULL, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8a05-6714eb60fd42', 'partner', 'cc44c74f-0838-5d4e-80cc-44c74f0a1137', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-887a-18fe8cd8e096', '016f60f5-8635-7c3e-887a-18fe8cd8e096', '2020-01-01 11:55:01.74997+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'stopped', NULL, NULL, NULL, NULL, '{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8bb6-1892e17cc9a6', 'partner', 'f6fcb56a-0889-5736-95f6-fcb56a0bd28b', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-89c8-a509b83f464e', '016f60f5-8635-7c3e-89c8-a509b83f464e', '2020-01-01 11:55:01.750043+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'to-cancel', NULL, NULL, NULL, NULL, '{"saga_id":"to-cancel","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8c03-a1ee184ab800', 'partner', '8d2a1599-6e10-5f8a-bf8d-2a159982e2e9', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8a79-b47a699f1cda', '016f60f5-8635-7c3e-8a79-b47a699f1cda', '2020-01-01 11:55:01.750109+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'to-confirm', NULL, NULL, NULL, NULL, '{"saga_id":"to-confirm","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8d72-052394fb7eb3', 'partner', '545a97bc-ccc3-5fb9-9b54-5a97bcc1287d', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8b5f-f5303e1ef36d', '016f60f5-8635-7c3e-8b5f-f5303e1ef36d', '2020-01-01 11:55:01.750172+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'to-replace', NULL, NULL, NULL, NULL, '{"saga_id":"to-replace","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8e79-5c01d91216b1', 'partner', '63d2fc4b-4730-52d4-b463-d2fc4bcf064e', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8c1d-b567a651d3c0', '016f60f5-8635-7c3e-8c1d-b567a651d3c0', '2020-01-01 11:55:01.750236+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'to-retry', NULL, NULL, NULL, NULL, '{"saga_id":"to-retry","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8f8f-c6edecbaab94', 'partner', '5771dfa3-96f8-52b4-ae57-71dfa37efcfc', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8db7-0e3f5f69cc87', '016f60f5-8635-7c3e-8db7-0e3f5f69cc87', '2020-01-01 11:55:01.750306+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'to-supply', NULL, NULL, NULL, NULL, '{"saga_id":"to-supply","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-93b4-d1ed8b0a0e63', 'partner', 'f0383acc-9d9e-55d6-9bf0-383acc56bfe1', 'pay.Undo', NULL, NULL, '016f6055-53b0-7c28-9f31-2ac23055a80e', '01a2dc01-5ec8-7c3e-8b5a-477b09df80e5', '2020-01-01 11:55:01.908964+00', '{"trip":"timed-out"}', 'pending', '2020-01-01 11:55:01.912794+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.912794+00', 'timed-out', NULL, NULL, NULL, NULL, '{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2dc01-642b-7c3a-94c1-fb1fb6dd3af6', 'partner', '5fe0593b-1e7e-5d7b-8b5f-e0593b9051d5', 'pack.Undo', NULL, NULL, '016f6055-53b0-7c28-9dc5-3281bcdf5b1d', '01a2dc01-60e3-7c18-b9ed-dfad3ae0e6b7', '2020-01-01 11:55:01.909055+00', '{"trip":"declined-late"}', 'pending', '2020-01-01 11:55:01.912794+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.912794+00', 'declined-late', NULL, NULL, NULL, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"compensation","round":1}'),
	('01a2dc01-684d-7c21-a3b6-2e7b22de1d58', 'partner', 'edb32749-59a7-5d8a-a9ed-b327497e492c', 'pack.Do', NULL, NULL, '016f60f5-8635-7c3d-bf4d-384830e7a875', '016f60f5-8a42-7c21-9c34-50c7c10fe433', '2020-01-01 11:55:02.776412+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:55:02.816355+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:02.816355+00', 'bounced', NULL, NULL, NULL, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2dc01-684d-7c21-a491-c56b63dbb4f4', 'partner', '4210e4f8-5b70-5d9d-8342-10e4f8267df0', 'ship.Do', NULL, NULL, '016f60f5-8635-7c3d-bf4d-384830e7a875', '016f60f5-8a42-7c21-9d05-71fa9ed1c1ec', '2020-01-01 11:55:02.776476+00', '{"trip":"bounced"}', 'pending', '2020-01-01 11:55:02.816355+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:02.816355+00', 'bounced', NULL, NULL, NULL, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"ship","kind":"command","round":1}'),
	('01a2dc01-684d-7c21-a57f-9b72020260e2', 'partner', 'fdecd3ea-443a-5c47-adfd-ecd3ea927938', 'mail.Do', NULL, NULL, '016f60f5-8635-7c3d-bf4d-384830e7a875', '016f60f5-8a42-7c21-9eb4-3770cb3434a3', '2020-01-01 11:55:02.776512+00', '{"trip":"bounced"}', 'pending', '2020-01-01 11:55:02.816355+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:02.816355+00', 'bounced', NULL, NULL, NULL, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"mail","kind":"command","round":1}'),
	('01a2dc01-684d-7c21-a654-8d491a54d23d', 'partner', '08534861-a453-53ea-8508-5348616d7e65', 'pay.Undo', NULL, NULL, '016f60f5-8a42-7c21-a04f-de19d6c1bcdf', '016f60f5-8a42-7c21-a04f-de19d6c1bcdf', '2020-01-01 11:55:02.776614+00', '{"trip":"cancelled"}', 'pending', '2020-01-01 11:55:02.816355+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:02.816355+00', 'cancelled', NULL, NULL, NULL, NULL, '{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2dc01-684d-7c21-a7a8-0c464127ec54', 'partner', '02f882a8-f95b-53e5-b702-f882a8d216ef', 'pack.Do', NULL, NULL, '016f60f5-8635-7c3e-878e-6bd1703d0765', '016f60f5-8a42-7c21-a6d4-67da6fb4ec04', '2020-01-01 11:55:02.797071+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:55:02.816355+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:02.816355+00', 'replaced-undo', NULL, NULL, NULL, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-8747-7633d8bc8c6b', 'partner', 'a9d0dcb8-0356-5137-a5a9-d0dcb89e48a7', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-854c-53b0b2f9c0fc', '016f60f5-8635-7c3e-854c-53b0b2f9c0fc', '2020-01-01 11:55:01.748743+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'replaced', NULL, NULL, NULL, NULL, '{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-684d-7c21-a8f6-7e1624d2f02f', 'partner', 'a191669f-67e5-5579-9ea1-91669fe1f5a5', 'pay.Undo', NULL, NULL, '016f60f5-8635-7c3e-878e-6bd1703d0765', '016f60f5-8a42-7c21-a7a9-c874074bcaea', '2020-01-01 11:55:02.79712+00', '{"trip":"replaced-undo"}', 'cancelled', '2020-01-01 11:55:02.816355+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:02.816355+00', 'replaced-undo', NULL, NULL, NULL, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2dc01-642b-7c3a-86bd-b712ac493481', 'partner', 'e90f7bbf-981b-5508-98e9-0f7bbf4eb0ff', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8371-039261baedb9', '016f60f5-8635-7c3e-8371-039261baedb9', '2020-01-01 11:55:01.748511+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'doubled', NULL, NULL, NULL, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-7127-7c23-9dc5-216bd701618a', 'partner', 'bf444f94-8bf5-59c3-afbf-444f9401cd62', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-854c-53b0b2f9c0fc', '016f60f5-8635-7c3e-854c-53b0b2f9c0fc', '2020-01-01 11:55:05.011336+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:05.029754+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:05.029754+00', 'replaced', NULL, NULL, NULL, NULL, '{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2dc01-7127-7c23-9e25-016993432601', 'partner', '9bdce052-eb5b-590b-8e9b-dce0520977f4', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8653-472a2a6aa65d', '016f60f5-8635-7c3e-8653-472a2a6aa65d', '2020-01-01 11:55:05.01224+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:05.029754+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:05.029754+00', 'replaced-declined', NULL, NULL, NULL, NULL, '{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2dc01-7127-7c23-9f45-a046f56fc7c0', 'partner', '5e9e7a5f-7119-5eb9-be5e-9e7a5fe66cb8', 'pay.Undo', NULL, NULL, '016f60f5-8635-7c3e-878e-6bd1703d0765', '016f60f5-8a42-7c21-a7a9-c874074bcaea', '2020-01-01 11:55:05.013045+00', '{"trip":"replaced-undo"}', 'pending', '2020-01-01 11:55:05.029754+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:05.029754+00', 'replaced-undo', NULL, NULL, NULL, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":2}'),
	('01a2dc01-7127-7c23-a0b7-fdfc7ab9a1dc', 'partner', '78472d9f-93a3-5a7e-ba78-472d9fb5486f', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8371-039261baedb9', '016f60f5-8635-7c3e-8371-039261baedb9', '2020-01-01 11:55:05.013787+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:55:05.029754+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:05.029754+00', 'doubled', NULL, NULL, NULL, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2dc01-7127-7c23-a113-1a9444649591', 'partner', 'c72c3a87-00fa-5fe9-bac7-2c3a8721de94', 'pay.Undo', NULL, NULL, '016f60f5-8635-7c3e-887a-18fe8cd8e096', '016f60f5-920b-7c3a-9502-b5cedebcd7a8', '2020-01-01 11:55:05.013838+00', '{"trip":"stopped"}', 'pending', '2020-01-01 11:55:05.029754+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:05.029754+00', 'stopped', NULL, NULL, NULL, NULL, '{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2dc01-7127-7c23-a23a-21e710b003bf', 'partner', 'a6ff3521-7eb5-524a-a4a6-ff35217f978c', 'pack.Do', NULL, NULL, '016f60f5-8635-7c3e-817e-91c3b832e552', '016f60f5-92ef-7c26-9565-f2c0516870c0', '2020-01-01 11:55:05.013877+00', '{"receipt":"R-2"}', 'pending', '2020-01-01 11:55:05.029754+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:05.029754+00', 'confirmed', NULL, NULL, NULL, NULL, '{"saga_id":"confirmed","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2dc01-642b-7c3a-888f-c9006b2db037', 'partner', 'd8e1c9c7-e7cd-5edf-8bd8-e1c9c790312c', 'pay.Do', NULL, NULL, '016f60f5-8635-7c3e-8653-472a2a6aa65d', '016f60f5-8635-7c3e-8653-472a2a6aa65d', '2020-01-01 11:55:01.748837+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:55:01.793316+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:01.793316+00', 'replaced-declined', NULL, NULL, NULL, NULL, '{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2dc01-77a8-7c20-b4eb-6b6101df3d02', 'partner', '548a8a75-dc4c-5c32-8d54-8a8a75ff3d9a', 'pack.Do', NULL, NULL, '016f60f5-8635-7c3e-8371-039261baedb9', '016f60f5-9821-7c3d-93c1-141f7f748563', '2020-01-01 11:55:06.875895+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:55:06.889313+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:06.889313+00', 'doubled', NULL, NULL, NULL, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2dc01-9be0-7c3e-8f9f-af43bcab3877', 'partner', '9ba9424e-3484-574f-ad28-e5fc0fafc662', 'greet.Do', NULL, NULL, '016f60f5-bca7-7c31-8556-c7c84e649929', '016f60f5-bca7-7c31-8556-c7c84e649929', '2020-01-01 11:55:16.179207+00', '{"visit":"V-1"}', 'pending', '2020-01-01 11:55:16.194035+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:16.194035+00', 'V-1', NULL, NULL, NULL, NULL, '{"saga_id":"V-1","saga_type":"visit","step":"greet","kind":"command","round":1}'),
	('01a2dc01-9be0-7c3e-9392-d4097006491f', 'partner', '4143704a-28c8-55b5-a94e-8ea42fed8210', 'stay.Do', NULL, NULL, '016f60f5-bd7f-7c30-bd9d-4e1e7d77cce7', '016f60f5-bd7f-7c30-bd9d-4e1e7d77cce7', '2020-01-01 11:55:16.21783+00', '{"tour":"T-1"}', 'pending', '2020-01-01 11:55:16.220087+00', NULL, NULL, NULL, 0, '2020-01-01 11:55:16.220087+00', 'T-1', NULL, NULL, NULL, NULL, '{"saga_id":"T-1","saga_type":"tour","step":"stay","kind":"command","round":1}');
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('listener', 'charges', 0, NULL, 17),
	('listener', 'charges', 1, NULL, 17),
	('listener', 'bills', 0, NULL, 17),
	('listener', 'bills', 1, NULL, 17),
	('listener', 'mails', 0, NULL, 24),
	('listener', 'mails', 1, NULL, 24),
	('listener', 'audit', 0, NULL, 24),
	('listener', 'audit', 1, NULL, 24),
	('listener', 'ledger', 0, NULL, 24),
	('listener', 'ledger', 1, NULL, 24),
	('listener', 'books', 0, NULL, 24),
	('listener', 'books', 1, NULL, 24),
	('listener', 'archive', 0, NULL, 28),
	('listener', 'archive', 1, NULL, 28),
	('listener', 'files', 0, NULL, 9),
	('listener', 'files', 1, NULL, 9),
	('listener', 'reminders', 0, NULL, 17),
	('listener', 'reminders', 1, NULL, 17),
	('listener', 'office', 0, NULL, 27),
	('listener', 'office', 1, NULL, 27),
	('saga', 'visit', 0, NULL, 24),
	('saga', 'visit', 1, NULL, 24),
	('saga', 'tour', 0, NULL, 21),
	('saga', 'tour', 1, NULL, 21),
	('saga', 'trip', 0, NULL, 17),
	('saga', 'trip', 1, NULL, 17);
INSERT INTO saga_deadlines VALUES
	('01a2dc01-642b-7c39-9bfd-eb4d5e7d67dd', 'trip', 'to-replace', 'moontide:step', '01a2dc01-642b-7c39-9841-55c12a8a3181', '2020-01-01 13:55:01.750149+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-8b5f-f5303e1ef36d","causation_id":"016f60f5-8635-7c3e-8b5f-f5303e1ef36d","saga_id":"to-replace","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:55:01.750149+00', NULL),
	('01a2dc01-642b-7c39-a37d-9f1561ad4610', 'trip', 'to-supply', 'moontide:step', '01a2dc01-642b-7c39-a093-a5b2c297ccf9', '2020-01-01 13:55:01.750284+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-8db7-0e3f5f69cc87","causation_id":"016f60f5-8635-7c3e-8db7-0e3f5f69cc87","saga_id":"to-supply","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:55:01.750284+00', NULL),
	('01a2dc01-642b-7c3a-9135-b4ba008187ca', 'trip', 'overdue', 'moontide:step', '01a2dc01-5a20-7c01-98f7-edeaa951a7d4', '2020-01-01 13:55:01.908995+00', '{"step":"ship","round":1,"state":"OVERDUE"}', '{"correlation_id":"016f6055-53b0-7c28-9e56-de484712eb94","causation_id":"01a2dc01-60e3-7c18-bb2d-650040607593","saga_id":"overdue","saga_type":"trip","built_from":"016f6055-5b7d-7c01-9076-7c147d560aca"}', 1, 'PENDING', 0, '2020-01-01 13:55:01.908995+00', NULL),
	('01a2dc01-642b-7c3a-92e6-9c0c2d7a5a9c', 'trip', 'declined-late', 'moontide:step', '01a2dc01-5a20-7c01-94d2-96de8e0cc88a', '2020-01-01 13:55:31.909041+00', '{"step":"pack","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-53b0-7c28-9dc5-3281bcdf5b1d","causation_id":"01a2dc01-60e3-7c18-b9ed-dfad3ae0e6b7","saga_id":"declined-late","saga_type":"trip","built_from":""}', 0, 'PENDING', 0, '2020-01-01 13:55:31.909041+00', NULL),
	('01a2dc01-684d-7c21-997c-e90029603426', 'trip', 'bounced', 'moontide:step', '01a2dc01-642b-7c38-aa34-99c06ab1900e', '2020-01-01 13:55:02.776491+00', '{"step":"mail","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3d-bf4d-384830e7a875","causation_id":"016f60f5-8a42-7c21-9eb4-3770cb3434a3","saga_id":"bounced","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:55:02.776491+00', NULL),
	('01a2dc01-684d-7c21-9af0-7a1c7d5df249', 'trip', 'cancelled', 'moontide:step', '01a2dc01-642b-7c38-aeca-fd9e77365695', '2020-01-01 13:55:02.77659+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60f5-8a42-7c21-a04f-de19d6c1bcdf","causation_id":"016f60f5-8a42-7c21-a04f-de19d6c1bcdf","saga_id":"cancelled","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:55:02.77659+00', NULL),
	('01a2dc01-7127-7c23-9231-2138448de65b', 'trip', 'replaced', 'moontide:step', '01a2dc01-642b-7c39-80a4-4380d78f7366', '2020-01-01 13:55:05.011328+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-854c-53b0b2f9c0fc","causation_id":"016f60f5-8635-7c3e-854c-53b0b2f9c0fc","saga_id":"replaced","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:55:05.011328+00', NULL),
	('016f60f8-605f-7c10-acef-7a0be5585611', 'trip', 'to-retry', 'moontide:step', '01a2dc01-642b-7c39-9ccc-93ea27b126ff', '2020-01-01 11:58:07.96752+00', '{"operator":"retry","step":"pay"}', '{"correlation_id":"016f60f5-8635-7c3e-8c1d-b567a651d3c0","causation_id":"016f60f5-8635-7c3e-8c1d-b567a651d3c0","saga_id":"to-retry","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 11:58:07.96752+00', NULL),
	('016f60f8-6131-7c06-b715-8562d2f053fa', 'trip', 'to-confirm', 'moontide:step', '01a2dc01-642b-7c39-94fa-ac63c9fe0205', '2020-01-01 11:58:08.177716+00', '{"operator":"confirm","step":"pay"}', '{"correlation_id":"016f60f5-8635-7c3e-8a79-b47a699f1cda","causation_id":"016f60f5-8635-7c3e-8a79-b47a699f1cda","saga_id":"to-confirm","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 11:58:08.177716+00', NULL),
	('01a2dc01-7127-7c23-8e2c-02685c820d88', 'trip', 'timed-out', 'moontide:step', '01a2dc01-5a20-7c01-9c6e-e2515916b3c6', '2020-01-01 13:55:04.986664+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-53b0-7c28-9f31-2ac23055a80e","causation_id":"016f60f5-8e42-7c01-a2ea-4fb7329ea531","saga_id":"timed-out","saga_type":"trip","built_from":""}', 1, 'PENDING', 0, '2020-01-01 13:55:04.986664+00', NULL),
	('01a2dc01-7127-7c23-9198-b1aaaab59f62', 'trip', 'to-cancel', 'moontide:step', '01a2dc01-642b-7c39-9000-25ca01feb0e3', '2020-01-01 13:55:05.009097+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-89c8-a509b83f464e","causation_id":"016f60f5-8f57-7c21-828e-277b79f46022","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60f5-8635-7c3e-89c8-a509b83f464e"}', 1, 'PENDING', 0, '2020-01-01 13:55:05.009097+00', NULL),
	('01a2dc01-7127-7c23-9373-88a604fdfaac', 'trip', 'replaced-declined', 'moontide:step', '01a2dc01-642b-7c39-841a-28c898fdcc05', '2020-01-01 13:55:05.012226+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-8653-472a2a6aa65d","causation_id":"016f60f5-8635-7c3e-8653-472a2a6aa65d","saga_id":"replaced-declined","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:55:05.012226+00', NULL),
	('01a2dc01-7127-7c23-940a-1be86bbb3470', 'trip', 'replaced-undo', 'moontide:step', '01a2dc01-642b-7c39-88f3-4d0562b3fa6c', '2020-01-01 13:55:05.01303+00', '{"step":"pay","round":2,"state":"COMPENSATING"}', '{"correlation_id":"016f60f5-8635-7c3e-878e-6bd1703d0765","causation_id":"016f60f5-8a42-7c21-a7a9-c874074bcaea","saga_id":"replaced-undo","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:55:05.01303+00', NULL),
	('01a2dc01-7127-7c23-97ca-7b2f2e45f247', 'trip', 'confirmed', 'moontide:step', '01a2dc01-642b-7c38-b2b0-fb901c241de9', '2020-01-01 13:55:35.013852+00', '{"step":"pack","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-817e-91c3b832e552","causation_id":"016f60f5-92ef-7c26-9565-f2c0516870c0","saga_id":"confirmed","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:55:35.013852+00', NULL),
	('01a2dc01-77a8-7c20-b1ae-a40cabac8eb5', 'trip', 'doubled', 'moontide:step', '01a2dc01-642b-7c38-ba20-1065505f6e84', '2020-01-01 13:55:36.875873+00', '{"step":"pack","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-8635-7c3e-8371-039261baedb9","causation_id":"016f60f5-9821-7c3d-93c1-141f7f748563","saga_id":"doubled","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:55:36.875873+00', NULL),
	('01a2dc01-9be0-7c3e-8df1-fbbebe5029dc', 'visit', 'V-1', 'moontide:step', '01a2dc01-9be0-7c3e-8bf8-7adefe5da3ef', '2020-01-31 11:55:16.179193+00', '{"step":"greet","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-bca7-7c31-8556-c7c84e649929","causation_id":"016f60f5-bca7-7c31-8556-c7c84e649929","saga_id":"V-1","saga_type":"visit"}', 1, 'PENDING', 0, '2020-01-31 11:55:16.179193+00', NULL),
	('01a2dc01-9be0-7c3e-91b5-09e8619d7145', 'tour', 'T-1', 'moontide:step', '01a2dc01-9be0-7c3e-9010-5c6b642d6c74', '2020-01-31 11:55:16.217812+00', '{"step":"stay","round":1,"state":"SENT"}', '{"correlation_id":"016f60f5-bd7f-7c30-bd9d-4e1e7d77cce7","causation_id":"016f60f5-bd7f-7c30-bd9d-4e1e7d77cce7","saga_id":"T-1","saga_type":"tour"}', 1, 'PENDING', 0, '2020-01-31 11:55:16.217812+00', NULL),
	('016f60f8-4984-7c10-9ed1-b20d54b5f73a', 'trip', 'cut', 'moontide:step', '01a2dc01-642b-7c38-b6da-dd3294e5cf27', '2020-01-01 11:58:17.216915+00', '{"step":"seat","round":1,"state":"STUCK"}', '{"correlation_id":"016f60f5-8635-7c3e-823a-0b3359a770dd","causation_id":"01a2dc01-93a5-7c1d-a29d-ad7f7ce13df4","saga_id":"cut","saga_type":"trip","built_from":"016f60f5-8a42-7c21-a1de-43471ff3906b"}', 1, 'PENDING', 0, '2020-01-01 11:58:17.216915+00', NULL),
	('01a2dc01-9be0-7c3e-8c1e-6c5073ddedea', 'visit', 'V-1', 'remind', '01a2dc01-9be0-7c3e-8bf8-7adefe5da3ef', '2020-01-01 11:56:16.179101+00', NULL, '{"causation_id":"016f60f5-bca7-7c31-8556-c7c84e649929","correlation_id":"016f60f5-bca7-7c31-8556-c7c84e649929","saga_id":"V-1","saga_type":"visit"}', 1, 'PENDING', 0, '2020-01-01 11:58:11.936471+00', 'rollback: only later scripts handle this deadline; deploy them again'),
	('016f60f8-5f27-7c28-b8da-a45bd01d27cc', 'trip', 'to-cancel', 'moontide:cancel', '01a2dc01-642b-7c39-9000-25ca01feb0e3', '2020-01-01 11:58:07.65544+00', '{"operator":"cancel","step":"pay","message_id":"f6fcb56a-0889-5736-95f6-fcb56a0bd28b"}', '{"correlation_id":"016f60f5-8635-7c3e-89c8-a509b83f464e","causation_id":"016f60f5-8f57-7c21-828e-277b79f46022","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60f5-8635-7c3e-89c8-a509b83f464e"}', 1, 'PENDING', 0, '2020-01-01 11:58:07.65544+00', NULL),
	('016f60f8-61db-7c08-9bdd-fa314936572c', 'trip', 'to-replace', 'moontide:repair', '01a2dc01-642b-7c39-9841-55c12a8a3181', '2020-01-01 11:58:08.347316+00', '{"operator":"retry","step":"pay","message_id":"545a97bc-ccc3-5fb9-9b54-5a97bcc1287d"}', '{"correlation_id":"016f60f5-8635-7c3e-8b5f-f5303e1ef36d","causation_id":"016f60f5-8635-7c3e-8b5f-f5303e1ef36d","saga_id":"to-replace","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 11:58:08.347316+00', NULL),
	('016f60f8-62c1-7c2e-8bda-944f9f1c1319', 'trip', 'to-supply', 'moontide:repair', '01a2dc01-642b-7c39-a093-a5b2c297ccf9', '2020-01-01 11:58:08.577144+00', '{"operator":"confirm","step":"pay","message_id":"5771dfa3-96f8-52b4-ae57-71dfa37efcfc","payload":{"receipt":"R-3"}}', '{"correlation_id":"016f60f5-8635-7c3e-8db7-0e3f5f69cc87","causation_id":"016f60f5-8635-7c3e-8db7-0e3f5f69cc87","saga_id":"to-supply","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 11:58:08.577144+00', NULL);
INSERT INTO saga_instances VALUES
	('01a2dc01-642b-7c38-be29-ebb796bb32c0', 'trip', 'rejected', '{}', 4479370478137062080, '2020-01-01 11:55:01.750286+00'),
	('01a2dc01-642b-7c39-94fa-ac63c9fe0205', 'trip', 'to-confirm', '{}', 1511710169526829573, NULL),
	('01a2dc01-642b-7c39-9ccc-93ea27b126ff', 'trip', 'to-retry', '{}', 2075196162208507647, NULL),
	('01a2dc01-642b-7c38-aa34-99c06ab1900e', 'trip', 'bounced', '{"receipt":"R-1"}', 3041224700084719631, NULL),
	('01a2dc01-642b-7c38-aeca-fd9e77365695', 'trip', 'cancelled', '{}', 3371786128086947478, NULL),
	('01a2dc01-5a20-7c01-94d2-96de8e0cc88a', 'trip', 'declined-late', '{"receipt":"R-1"}', 1500427508477905037, NULL),
	('01a2dc01-5a20-7c01-98f7-edeaa951a7d4', 'trip', 'overdue', '{"receipt":"R-1"}', 1799168168276633559, NULL),
	('01a2dc01-5a20-7c01-9c6e-e2515916b3c6', 'trip', 'timed-out', '{}', 2048823719515042761, NULL),
	('01a2dc01-642b-7c39-80a4-4380d78f7366', 'trip', 'replaced', '{}', 46236116831925096, NULL),
	('01a2dc01-642b-7c39-88f3-4d0562b3fa6c', 'trip', 'replaced-undo', '{"receipt":"R-1"}', 644943857170250351, NULL),
	('01a2dc01-642b-7c38-b2b0-fb901c241de9', 'trip', 'confirmed', '{"receipt":"R-2"}', 3652695894163463659, NULL),
	('01a2dc01-642b-7c38-ba20-1065505f6e84', 'trip', 'doubled', '{"receipt":"R-1"}', 4188365680780734087, NULL),
	('01a2dc01-642b-7c39-841a-28c898fdcc05', 'trip', 'replaced-declined', '{}', 295593567571528712, NULL),
	('01a2dc01-642b-7c39-8c6f-62b36a3d519f', 'trip', 'stopped', '{}', 896043373591089570, '2020-01-01 11:55:07.010064+00'),
	('01a2dc01-9be0-7c3e-8bf8-7adefe5da3ef', 'visit', 'V-1', '{}', 862574426810328047, NULL),
	('01a2dc01-9be0-7c3e-9010-5c6b642d6c74', 'tour', 'T-1', '{}', 1157526720546172020, NULL),
	('01a2dc01-642b-7c38-b6da-dd3294e5cf27', 'trip', 'cut', '{}', 3952714832287223597, NULL),
	('01a2dc01-642b-7c39-9000-25ca01feb0e3', 'trip', 'to-cancel', '{}', 1152963054153937125, NULL),
	('01a2dc01-642b-7c39-9841-55c12a8a3181', 'trip', 'to-replace', '{}', 1747772418527211906, NULL),
	('01a2dc01-642b-7c39-a093-a5b2c297ccf9', 'trip', 'to-supply', '{}', 2347402017977650426, NULL);
INSERT INTO saga_steps VALUES
	('01a2dc01-5a20-7c01-a0e9-6f7263f3d0fb', '01a2dc01-5a20-7c01-94d2-96de8e0cc88a', 'trip', 'declined-late', 1, 'seat', 1, 'SUCCEEDED', '512f7681-cb9c-5ec6-8a51-2f7681cf81f8', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T09:00:03.299505Z]', '2020-01-01 09:00:03.299505+00', '2020-01-01 09:00:03.299505+00', NULL, NULL, '2020-01-01 09:00:03.33244+00'),
	('01a2dc01-5a20-7c01-a2b5-187791f31fde', '01a2dc01-5a20-7c01-98f7-edeaa951a7d4', 'trip', 'overdue', 1, 'seat', 1, 'SUCCEEDED', '100dad28-ff71-5de9-a610-0dad28420e44', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T09:00:03.331944Z]', '2020-01-01 09:00:03.331944+00', '2020-01-01 09:00:03.331944+00', NULL, NULL, '2020-01-01 09:00:03.33244+00'),
	('01a2dc01-5a20-7c01-a439-c8bf56bc730b', '01a2dc01-5a20-7c01-9c6e-e2515916b3c6', 'trip', 'timed-out', 1, 'seat', 1, 'SUCCEEDED', '1b43dae9-a855-5046-941b-43dae9a13e0f', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T09:00:03.332202Z]', '2020-01-01 09:00:03.332202+00', '2020-01-01 09:00:03.332202+00', NULL, NULL, '2020-01-01 09:00:03.33244+00'),
	('01a2dc01-684d-7c21-9f6e-d915b540d139', '01a2dc01-642b-7c38-aa34-99c06ab1900e', 'trip', 'bounced', 3, 'pack', 1, 'SUCCEEDED', 'edb32749-59a7-5d8a-a9ed-b327497e492c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:55:02.776356+00', '2020-01-01 11:55:02.776462+00', NULL, NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-60e3-7c18-bd20-1116b7e1058d', '01a2dc01-5a20-7c01-98f7-edeaa951a7d4', 'trip', 'overdue', 3, 'pack', 1, 'SUCCEEDED', 'ae3a3fe4-7fbb-5bfd-88ae-3a3fe40c51bd', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:04.782561+00', '2020-01-01 09:00:04.782671+00', NULL, NULL, '2020-01-01 09:00:04.782734+00'),
	('01a2dc01-5a20-7c01-a14a-90791c464ba2', '01a2dc01-5a20-7c01-94d2-96de8e0cc88a', 'trip', 'declined-late', 2, 'pay', 1, 'SUCCEEDED', '8786b0ac-18ee-545c-ac87-86b0ac40b87e', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:03.299505+00', '2020-01-01 09:00:04.782259+00', NULL, NULL, '2020-01-01 09:00:04.782734+00'),
	('01a2dc01-5a20-7c01-a371-219b58f67b6f', '01a2dc01-5a20-7c01-98f7-edeaa951a7d4', 'trip', 'overdue', 2, 'pay', 1, 'SUCCEEDED', '6b27dc77-204a-5eb8-9a6b-27dc77156a09', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:03.331944+00', '2020-01-01 09:00:04.782561+00', NULL, NULL, '2020-01-01 09:00:04.782734+00'),
	('01a2dc01-642b-7c39-a4cb-a5d1e9fbebc8', '01a2dc01-642b-7c38-aa34-99c06ab1900e', 'trip', 'bounced', 1, 'seat', 1, 'SUCCEEDED', '83782239-0d64-5bb1-8f83-782239f207ba', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.728307Z]', '2020-01-01 11:55:01.728307+00', '2020-01-01 11:55:01.728307+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-a6b8-f91cf6ae11c3', '01a2dc01-642b-7c38-aeca-fd9e77365695', 'trip', 'cancelled', 1, 'seat', 1, 'SUCCEEDED', 'f2bb1d17-1e55-57fa-b4f2-bb1d17f60034', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.748114Z]', '2020-01-01 11:55:01.748114+00', '2020-01-01 11:55:01.748114+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-a8e8-9ecc47955665', '01a2dc01-642b-7c38-b2b0-fb901c241de9', 'trip', 'confirmed', 1, 'seat', 1, 'SUCCEEDED', '0b346c9c-73b4-5f0b-8d0b-346c9c494a45', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.748226Z]', '2020-01-01 11:55:01.748226+00', '2020-01-01 11:55:01.748226+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-ac5e-409391bef87c', '01a2dc01-642b-7c38-ba20-1065505f6e84', 'trip', 'doubled', 1, 'seat', 1, 'SUCCEEDED', '8878566b-55de-51c5-8c88-78566baf101f', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.748432Z]', '2020-01-01 11:55:01.748432+00', '2020-01-01 11:55:01.748432+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-aeef-878d674c2840', '01a2dc01-642b-7c38-be29-ebb796bb32c0', 'trip', 'rejected', 1, 'seat', 1, 'FAILED', 'e53d3b2b-39fc-56ef-a6e5-3d3b2b55f18d', NULL, 1, 0, NULL, NULL, '[full] no seat for "Zoë", \ 茶; sorry', '2020-01-01 11:55:01.748526+00', '2020-01-01 11:55:01.748526+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-af5c-bccfc9fe19e9', '01a2dc01-642b-7c39-80a4-4380d78f7366', 'trip', 'replaced', 1, 'seat', 1, 'SUCCEEDED', '546f3173-54b0-5f4c-8754-6f3173c95eeb', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.748665Z]', '2020-01-01 11:55:01.748665+00', '2020-01-01 11:55:01.748665+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-b1f3-35aa829fbb39', '01a2dc01-642b-7c39-841a-28c898fdcc05', 'trip', 'replaced-declined', 1, 'seat', 1, 'SUCCEEDED', '673ea963-1c6d-569a-8a67-3ea963086bed', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.748759Z]', '2020-01-01 11:55:01.748759+00', '2020-01-01 11:55:01.748759+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-b385-5eeefcb44025', '01a2dc01-642b-7c39-88f3-4d0562b3fa6c', 'trip', 'replaced-undo', 1, 'seat', 1, 'SUCCEEDED', 'a81b0b9b-7316-5404-b3a8-1b0b9b68e50c', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.748859Z]', '2020-01-01 11:55:01.748859+00', '2020-01-01 11:55:01.748859+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-b76c-992776525dfc', '01a2dc01-642b-7c39-9000-25ca01feb0e3', 'trip', 'to-cancel', 1, 'seat', 1, 'SUCCEEDED', 'e0c723c8-a006-5aeb-91e0-c723c8822ba7', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.749987Z]', '2020-01-01 11:55:01.749987+00', '2020-01-01 11:55:01.749987+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-b9c8-839661242c9b', '01a2dc01-642b-7c39-94fa-ac63c9fe0205', 'trip', 'to-confirm', 1, 'seat', 1, 'SUCCEEDED', '1f0cd930-0d8c-5c88-ab1f-0cd93027a316', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.750056Z]', '2020-01-01 11:55:01.750056+00', '2020-01-01 11:55:01.750056+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-ba1b-b6c07ade28c9', '01a2dc01-642b-7c39-94fa-ac63c9fe0205', 'trip', 'to-confirm', 2, 'pay', 1, 'SENT', '8d2a1599-6e10-5f8a-bf8d-2a159982e2e9', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:01.750086+00', NULL, '2020-01-01 11:55:01.750056+00', NULL, NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-bb34-71fc5cac0fa0', '01a2dc01-642b-7c39-9841-55c12a8a3181', 'trip', 'to-replace', 1, 'seat', 1, 'SUCCEEDED', '4e7686c5-50be-51b7-944e-7686c53202d6', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.750120Z]', '2020-01-01 11:55:01.75012+00', '2020-01-01 11:55:01.75012+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-bc71-621d5932e959', '01a2dc01-642b-7c39-9841-55c12a8a3181', 'trip', 'to-replace', 2, 'pay', 1, 'SENT', '545a97bc-ccc3-5fb9-9b54-5a97bcc1287d', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:01.750149+00', NULL, '2020-01-01 11:55:01.75012+00', NULL, NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-bd80-011be0d55a88', '01a2dc01-642b-7c39-9ccc-93ea27b126ff', 'trip', 'to-retry', 1, 'seat', 1, 'SUCCEEDED', 'd1d29132-334b-570e-a8d1-d2913266fb4c', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.750184Z]', '2020-01-01 11:55:01.750184+00', '2020-01-01 11:55:01.750184+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-be19-debb7709bbe9', '01a2dc01-642b-7c39-9ccc-93ea27b126ff', 'trip', 'to-retry', 2, 'pay', 1, 'SENT', '63d2fc4b-4730-52d4-b463-d2fc4bcf064e', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:01.750217+00', NULL, '2020-01-01 11:55:01.750184+00', NULL, NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c39-bf08-33f08cddb47b', '01a2dc01-642b-7c39-a093-a5b2c297ccf9', 'trip', 'to-supply', 1, 'seat', 1, 'SUCCEEDED', '846ff058-b531-5c7d-b584-6ff05830dd0e', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.750252Z]', '2020-01-01 11:55:01.750252+00', '2020-01-01 11:55:01.750252+00', NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-642b-7c3a-8030-721144b8b641', '01a2dc01-642b-7c39-a093-a5b2c297ccf9', 'trip', 'to-supply', 2, 'pay', 1, 'SENT', '5771dfa3-96f8-52b4-ae57-71dfa37efcfc', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:01.750284+00', NULL, '2020-01-01 11:55:01.750252+00', NULL, NULL, NULL, '2020-01-01 11:55:01.750381+00'),
	('01a2dc01-60e3-7c18-bef9-e33350df6b20', '01a2dc01-5a20-7c01-98f7-edeaa951a7d4', 'trip', 'overdue', 4, 'ship', 1, 'OVERDUE', '0a4dc025-74dd-5f0f-b70a-4dc02539bb72', NULL, 2, 0, '{"trip":"overdue"}', '2020-01-01 13:55:01.908995+00', NULL, '2020-01-01 09:00:04.782671+00', NULL, NULL, NULL, '2020-01-01 11:55:01.909076+00'),
	('01a2dc01-684d-7c21-a098-d7c9c2d39987', '01a2dc01-642b-7c38-aa34-99c06ab1900e', 'trip', 'bounced', 4, 'ship', 1, 'SUCCEEDED', '4210e4f8-5b70-5d9d-8342-10e4f8267df0', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:55:02.776462+00', '2020-01-01 11:55:02.77649+00', NULL, NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-684d-7c21-a15c-784600442de3', '01a2dc01-642b-7c38-aa34-99c06ab1900e', 'trip', 'bounced', 5, 'mail', 1, 'OVERDUE', 'fdecd3ea-443a-5c47-adfd-ecd3ea927938', NULL, 1, 0, '{"trip":"bounced"}', '2020-01-01 13:55:02.776491+00', 'mail.Refused', '2020-01-01 11:55:02.77649+00', NULL, NULL, NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-642b-7c39-b290-29aaebea337f', '01a2dc01-642b-7c39-841a-28c898fdcc05', 'trip', 'replaced-declined', 2, 'pay', 1, 'SKIPPED', 'd8e1c9c7-e7cd-5edf-8bd8-e1c9c790312c', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:55:05.011382Z] replaced by round 2; declined later', '2020-01-01 11:55:01.748759+00', NULL, NULL, NULL, '2020-01-01 11:55:06.876041+00'),
	('01a2dc01-5a20-7c01-a5f2-78303261819f', '01a2dc01-5a20-7c01-9c6e-e2515916b3c6', 'trip', 'timed-out', 2, 'pay', 1, 'COMPENSATING', '9e1ec6aa-d70b-5560-b19e-1ec6aa65eb49', 'f0383acc-9d9e-55d6-9bf0-383acc56bfe1', 2, 2, '{"trip":"timed-out"}', '2020-01-01 13:55:04.986664+00', '[operator: retry 2020-01-01T09:00:04.181536Z, retry compensation 2020-01-01T11:55:04.986659Z] no answer within 120 min', '2020-01-01 09:00:03.332202+00', NULL, '2020-01-01 11:55:01.908868+00', NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-642b-7c39-b086-4633d3c19b8c', '01a2dc01-642b-7c39-80a4-4380d78f7366', 'trip', 'replaced', 2, 'pay', 1, 'SKIPPED', 'a9d0dcb8-0356-5137-a5a9-d0dcb89e48a7', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:55:05.009141Z] replaced by round 2', '2020-01-01 11:55:01.748665+00', NULL, NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-642b-7c39-ada4-5adef28eb7cb', '01a2dc01-642b-7c38-ba20-1065505f6e84', 'trip', 'doubled', 2, 'pay', 1, 'SKIPPED', 'e90f7bbf-981b-5508-98e9-0f7bbf4eb0ff', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:55:05.013083Z] replaced by round 2', '2020-01-01 11:55:01.748432+00', NULL, NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-642b-7c39-b562-6a90ca90f4a8', '01a2dc01-642b-7c39-8c6f-62b36a3d519f', 'trip', 'stopped', 1, 'seat', 1, 'COMPENSATED', '48c79842-32c0-5e99-a648-c79842cbc4e3', '771a303c-4fcc-5028-9f77-1a303caca318', 1, 1, NULL, NULL, '[operator: confirm 2020-01-01T11:55:01.749899Z, confirm compensation 2020-01-01T11:55:06.992816Z]', '2020-01-01 11:55:01.749899+00', '2020-01-01 11:55:01.749899+00', '2020-01-01 11:55:06.992816+00', '2020-01-01 11:55:06.992816+00', '2020-01-01 11:55:07.010224+00'),
	('01a2dc01-642b-7c39-b8bc-a2875a02e4da', '01a2dc01-642b-7c39-9000-25ca01feb0e3', 'trip', 'to-cancel', 2, 'pay', 1, 'SENT', 'f6fcb56a-0889-5736-95f6-fcb56a0bd28b', NULL, 2, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:05.009097+00', '[operator: retry 2020-01-01T11:55:05.009104Z] cancellation requested', '2020-01-01 11:55:01.749987+00', NULL, NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-684d-7c21-a283-1c5641269fda', '01a2dc01-642b-7c39-88f3-4d0562b3fa6c', 'trip', 'replaced-undo', 3, 'pack', 1, 'FAILED', '02f882a8-f95b-53e5-b702-f882a8d216ef', NULL, 1, 0, NULL, NULL, 'pack.Refused', '2020-01-01 11:55:02.797033+00', '2020-01-01 11:55:02.797094+00', NULL, NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-642b-7c39-a5e3-e12423bd12b6', '01a2dc01-642b-7c38-aa34-99c06ab1900e', 'trip', 'bounced', 2, 'pay', 1, 'SUCCEEDED', '8db155bc-195f-5538-9b8d-b155bcfc1f4b', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:55:01.728307+00', '2020-01-01 11:55:02.776356+00', NULL, NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-642b-7c39-a71c-90cbc3a4f1c0', '01a2dc01-642b-7c38-aeca-fd9e77365695', 'trip', 'cancelled', 2, 'pay', 1, 'COMPENSATING', 'fac5f633-6cd0-518a-bdfa-c5f6338fe553', '08534861-a453-53ea-8508-5348616d7e65', 1, 1, '{"trip":"cancelled"}', '2020-01-01 13:55:02.77659+00', 'cancelled by trip.Cancelled', '2020-01-01 11:55:01.748114+00', NULL, '2020-01-01 11:55:02.776553+00', NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-642b-7c39-ab02-42256a8f2c63', '01a2dc01-642b-7c38-b6da-dd3294e5cf27', 'trip', 'cut', 2, 'pay', 1, 'FAILED', 'a5a60db6-4592-5542-9fa5-a60db6cb2481', NULL, 1, 0, NULL, NULL, 'pay.Refused', '2020-01-01 11:55:01.748331+00', '2020-01-01 11:55:02.776625+00', NULL, NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-60e3-7c18-bc36-1c411bad34bc', '01a2dc01-5a20-7c01-94d2-96de8e0cc88a', 'trip', 'declined-late', 3, 'pack', 1, 'COMPENSATING', '13c0d83c-6478-58bb-9b13-c0d83c69b639', '5fe0593b-1e7e-5d7b-8b5f-e0593b9051d5', 1, 1, '{"trip":"declined-late"}', '2020-01-01 13:55:31.909041+00', 'no answer within 7230 s; declined later', '2020-01-01 09:00:04.782259+00', NULL, '2020-01-01 11:55:01.909033+00', NULL, '2020-01-01 11:55:02.797208+00'),
	('01a2dc01-7127-7c23-9802-569a6235ec49', '01a2dc01-642b-7c39-80a4-4380d78f7366', 'trip', 'replaced', 2, 'pay', 2, 'SENT', 'bf444f94-8bf5-59c3-afbf-444f9401cd62', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:05.011328+00', NULL, '2020-01-01 11:55:05.009141+00', NULL, NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-7127-7c23-99a0-d9a61e25f88d', '01a2dc01-642b-7c39-841a-28c898fdcc05', 'trip', 'replaced-declined', 2, 'pay', 2, 'SENT', '9bdce052-eb5b-590b-8e9b-dce0520977f4', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:55:05.012226+00', NULL, '2020-01-01 11:55:05.011382+00', NULL, NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-7127-7c23-9ab6-e9b2fde63a04', '01a2dc01-642b-7c39-88f3-4d0562b3fa6c', 'trip', 'replaced-undo', 2, 'pay', 2, 'COMPENSATING', '02319384-2ded-567a-a902-31938418519d', '5e9e7a5f-7119-5eb9-be5e-9e7a5fe66cb8', 1, 1, '{"trip":"replaced-undo"}', '2020-01-01 13:55:05.01303+00', NULL, '2020-01-01 11:55:01.748859+00', '2020-01-01 11:55:02.797033+00', '2020-01-01 11:55:05.012277+00', NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-7127-7c23-9c72-86fa8582b76b', '01a2dc01-642b-7c38-b2b0-fb901c241de9', 'trip', 'confirmed', 3, 'pack', 1, 'SENT', 'a6ff3521-7eb5-524a-a4a6-ff35217f978c', NULL, 1, 0, '{"receipt":"R-2"}', '2020-01-01 13:55:35.013852+00', NULL, '2020-01-01 11:55:05.013854+00', NULL, NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-642b-7c39-b45f-1285aaa25fc3', '01a2dc01-642b-7c39-88f3-4d0562b3fa6c', 'trip', 'replaced-undo', 2, 'pay', 1, 'SKIPPED', '02319384-2ded-567a-a902-31938418519d', 'a191669f-67e5-5579-9ea1-91669fe1f5a5', 1, 1, NULL, NULL, '[operator: fresh compensation 2020-01-01T11:55:05.012277Z] replaced by round 2', '2020-01-01 11:55:01.748859+00', '2020-01-01 11:55:02.797033+00', '2020-01-01 11:55:02.797094+00', NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-642b-7c39-a971-b187b1da8ba9', '01a2dc01-642b-7c38-b2b0-fb901c241de9', 'trip', 'confirmed', 2, 'pay', 1, 'SUCCEEDED', '26e41576-0f0c-5120-9426-e415765e4c06', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:55:05.013854Z]', '2020-01-01 11:55:01.748226+00', '2020-01-01 11:55:05.013854+00', NULL, NULL, '2020-01-01 11:55:05.013962+00'),
	('01a2dc01-77a8-7c20-b2e8-65f22952a59c', '01a2dc01-642b-7c38-ba20-1065505f6e84', 'trip', 'doubled', 3, 'pack', 1, 'SENT', '548a8a75-dc4c-5c32-8d54-8a8a75ff3d9a', NULL, 1, 0, '{"receipt":"R-1"}', '2020-01-01 13:55:36.875873+00', NULL, '2020-01-01 11:55:06.875821+00', NULL, NULL, NULL, '2020-01-01 11:55:06.876041+00'),
	('01a2dc01-77a8-7c20-b3c7-f87ec07f28c4', '01a2dc01-642b-7c38-ba20-1065505f6e84', 'trip', 'doubled', 2, 'pay', 3, 'SUCCEEDED', 'e90f7bbf-981b-5508-98e9-0f7bbf4eb0ff', NULL, 0, 0, NULL, NULL, NULL, '2020-01-01 11:55:01.748432+00', '2020-01-01 11:55:06.875977+00', NULL, NULL, '2020-01-01 11:55:06.876041+00'),
	('01a2dc01-7127-7c23-9bd4-cc3d8a72f081', '01a2dc01-642b-7c38-ba20-1065505f6e84', 'trip', 'doubled', 2, 'pay', 2, 'SUCCEEDED', '78472d9f-93a3-5a7e-ba78-472d9fb5486f', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:55:05.013083+00', '2020-01-01 11:55:06.875821+00', NULL, NULL, '2020-01-01 11:55:06.876041+00'),
	('01a2dc01-642b-7c39-b60f-e911c7a370a2', '01a2dc01-642b-7c39-8c6f-62b36a3d519f', 'trip', 'stopped', 2, 'pay', 1, 'COMPENSATED', 'cc44c74f-0838-5d4e-80cc-44c74f0a1137', 'c72c3a87-00fa-5fe9-bac7-2c3a8721de94', 1, 1, NULL, NULL, '[operator: cancel 2020-01-01T11:55:05.013809Z, confirm compensation 2020-01-01T11:55:06.992816Z] cancelled by an operator', '2020-01-01 11:55:01.749899+00', NULL, '2020-01-01 11:55:05.013809+00', '2020-01-01 11:55:06.992816+00', '2020-01-01 11:55:07.010224+00'),
	('01a2dc01-9be0-7c3e-8e52-25dd5482d629', '01a2dc01-9be0-7c3e-8bf8-7adefe5da3ef', 'visit', 'V-1', 1, 'greet', 1, 'SENT', '9ba9424e-3484-574f-ad28-e5fc0fafc662', NULL, 1, 0, '{"visit":"V-1"}', '2020-01-31 11:55:16.179193+00', NULL, '2020-01-01 11:55:16.179043+00', NULL, NULL, NULL, '2020-01-01 11:55:16.179246+00'),
	('01a2dc01-9be0-7c3e-922a-21cd7bdfe117', '01a2dc01-9be0-7c3e-9010-5c6b642d6c74', 'tour', 'T-1', 1, 'stay', 1, 'SENT', '4143704a-28c8-55b5-a94e-8ea42fed8210', NULL, 1, 0, '{"tour":"T-1"}', '2020-01-31 11:55:16.217812+00', NULL, '2020-01-01 11:55:16.217741+00', NULL, NULL, NULL, '2020-01-01 11:55:16.21787+00'),
	('01a2dc01-642b-7c39-aa22-693d71b200d3', '01a2dc01-642b-7c38-b6da-dd3294e5cf27', 'trip', 'cut', 1, 'seat', 1, 'STUCK', 'a5d16e65-c672-5d08-aba5-d16e65520a20', '58d2157b-acc9-5c6e-bb58-d2157bdf39f9', 1, 6, '{"args":{"trip":"cut"},"id":"cut"}', '2020-01-01 11:58:17.216915+00', '[operator: confirm 2020-01-01T11:55:01.748331Z, retry compensation 2020-01-01T11:55:04.986709Z] éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé...', '2020-01-01 11:55:01.748331+00', '2020-01-01 11:55:01.748331+00', '2020-01-01 11:55:02.776625+00', NULL, '2020-01-01 11:58:02.116671+00');
INSERT INTO script_versions VALUES
	('01a2dc01-5564-7c2f-8610-8ea4e989a199', '01a2dc01-5564-7c2f-8610-8ea4e989a199', '', 'RkZ_hk53CgNsTK61-3J0qGDd', 'OWNER', '2027-01-03 14:43:24.671824+00', NULL, 'charges', NULL),
	('01a2dc01-5564-7c2f-874f-85ddf8b954f8', '01a2dc01-5564-7c2f-874f-85ddf8b954f8', '', 'RkZ_hGlagEGFTK61-3J0qGDd', 'OWNER', '2027-01-03 14:43:24.692899+00', NULL, 'bills', NULL),
	('01a2dc01-5564-7c2f-8852-c032703af0f0', '01a2dc01-5564-7c2f-8852-c032703af0f0', '', 'RkZ_hDBlma7fTK61-3J0qGDd', 'OWNER', '2027-01-03 14:43:24.71151+00', NULL, 'reminders', NULL),
	('01a2dc01-5564-7c2f-90ad-d11da54f97c5', '01a2dc01-5564-7c2f-90ad-d11da54f97c5', '', 'iOjvJ6oMEOECGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.197848+00', NULL, 'tour', NULL),
	('01a2dc01-5564-7c2f-8ea3-6090d7962a78', '01a2dc01-5564-7c2f-8ea3-6090d7962a78', '', 'RkZ_hUuBavkPGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.251473+00', NULL, 'office', NULL),
	('016f60f5-a094-7c2e-8222-3b489f156c63', '016f60f5-a094-7c2e-8222-3b489f156c63', '', 'RkZ_hfoLHg6gmJ4GhGql9nB~', 'OWNER', '2027-01-03 14:43:44.252547+00', NULL, 'files', NULL),
	('016f60f8-484b-7c10-89f2-e0e8bdbea809', '01a2dc01-af05-7c1e-9833-357283e2ebb1', 'old-host', 'YEYL4xFzQ_st1G_9Vm6K_Qzq', 'LIVE', '2027-01-03 14:43:47.796135+00', NULL, 'handlers/bills.lua added, handlers/desk.lua added, handlers/lib/desk.lua added, handlers/trips.lua added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, saga ''trip'' added', NULL),
	('01a2dc01-5564-7c2f-9184-0118bd240fa4', '01a2dc01-5564-7c2f-9184-0118bd240fa4', '', 'fMFTiUeDFHwF0tzpzptaDHJa', 'OWNER', '2027-01-03 14:43:24.856926+00', NULL, 'trip', NULL),
	('01a2dc01-5564-7c2f-8947-46d449e7b75b', '01a2dc01-5564-7c2f-8947-46d449e7b75b', '', 'YD3-xpzfYcYXGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.180716+00', NULL, 'mails', NULL),
	('01a2dc01-5564-7c2f-8a12-45291b589687', '01a2dc01-5564-7c2f-8a12-45291b589687', '', 'RkZ_h9ZSAColGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.182961+00', NULL, 'audit', NULL),
	('01a2dc01-5564-7c2f-8b76-278e618ca11a', '01a2dc01-5564-7c2f-8b76-278e618ca11a', '', 'RkZ_h52Zqg-TGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.184841+00', NULL, 'ledger', NULL),
	('01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', '01a2dc01-5564-7c2f-8c93-1acb7bd2ec47', '', 'RkZ_h52Zqg-TGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.187465+00', NULL, 'books', NULL),
	('01a2dc01-5564-7c2f-8df3-467b49478d01', '01a2dc01-5564-7c2f-8df3-467b49478d01', '', 'RkZ_h3Wj2CtLGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.19188+00', NULL, 'archive', NULL),
	('01a2dc01-5564-7c2f-8f01-21663fc8f853', '01a2dc01-5564-7c2f-8f01-21663fc8f853', '', 'zl0IYXmbFwFaGJK1prZ8KDcs', 'OWNER', '2027-01-03 14:43:44.193957+00', NULL, 'visit', NULL);
INSERT INTO typed_fee_due VALUES
	('00000000-0000-4000-8000-0000000000c1', '2020-01-01 11:58:02.87387', NULL, 7, NULL, '2020-01-01 11:58:02.871767', 0, 1);
SELECT pg_catalog.setval('event_capture_global_position', 24, true);
SELECT pg_catalog.setval('event_store_global_position', 102, true);
SELECT pg_catalog.setval('moontide_job_requests_arrival_seq', 1, false);
SELECT pg_catalog.setval('read_model_capture_positions', 1, false);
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
CREATE INDEX idx_command_results_created_at ON command_results USING btree (created_at);
CREATE INDEX idx_consumer_skipped_messages_position ON consumer_skipped_messages USING btree (consumer_id, source_name, message_position);
CREATE INDEX idx_consumer_undelivered_messages_failed ON consumer_undelivered_messages USING btree (consumer_id, source_name) WHERE (failure_reason IS NOT NULL);
CREATE INDEX idx_event_capture_records_key ON event_capture_records USING btree (message_key, global_position);
CREATE INDEX idx_event_capture_records_partition ON event_capture_records USING btree (partition_key, global_position);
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
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT fk_consumer_checkpoints_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT fk_consumer_skipped_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT fk_consumer_undelivered_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
