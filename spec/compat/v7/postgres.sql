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
            IF NOT FOUND AND has_table_privilege(
                   to_regclass('kiosk_events'), 'SELECT') THEN
                SELECT * INTO stored FROM kiosk_events AS e
                 WHERE e.id = event_id;
            END IF;
            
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
CREATE TABLE kiosk_events (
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
CREATE FUNCTION moontide_append(store kiosk_events, aggregate_type text, aggregate_id text, expected text, types text[], payloads json[], metadata json[] DEFAULT NULL::json[], ids uuid[] DEFAULT NULL::uuid[], revisions integer[] DEFAULT NULL::integer[], times timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(id uuid, sequence_no bigint, global_position bigint, repeated boolean)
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
    stored      kiosk_events%ROWTYPE;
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
                                 || 'kiosk_events'::regclass::oid;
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
            ON c.oid = 'kiosk_events'::regclass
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
            RAISE EXCEPTION 'table kiosk_events has no unique key on '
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
          WHERE c.oid = 'kiosk_events'::regclass;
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
     WHERE t.tgrelid = 'kiosk_events'::regclass
       AND t.tgname = 'moontide_tags';
    IF FOUND THEN
        EXECUTE format('SELECT %s($1, $2, $3)', tag_guard)
          USING types, revisions::bigint[], payloads;
    END IF;
    SELECT e.sequence_no, e.event_type = 'stream.Closed' INTO last_no, closed
      FROM kiosk_events AS e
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
            SELECT * INTO stored FROM kiosk_events AS e
             WHERE e.id = event_id;
            -- A writer may have privileges on its own event table only.
            /* for each other event table:
            IF NOT FOUND AND has_table_privilege(
                   to_regclass('OTHER_TABLE'), 'SELECT') THEN
                SELECT * INTO stored FROM OTHER_TABLE AS e
                 WHERE e.id = event_id;
            END IF;
            */
            IF NOT FOUND AND has_table_privilege(
                   to_regclass('EVENT_STORE'), 'SELECT') THEN
                SELECT * INTO stored FROM EVENT_STORE AS e
                 WHERE e.id = event_id;
            END IF;
            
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
            INSERT INTO kiosk_events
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
                INSERT INTO kiosk_events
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
CREATE FUNCTION moontide_is_closable(store kiosk_events, aggregate_type text) RETURNS boolean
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
CREATE TABLE dropped (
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
CREATE TABLE kiosk_snapshots (
    id uuid NOT NULL,
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    sequence_no bigint NOT NULL,
    snapshot_version integer DEFAULT 1 NOT NULL,
    payload json NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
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
CREATE TABLE moontide_saga_rounds (
    message_id uuid NOT NULL,
    instance_id uuid NOT NULL,
    step_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    version bigint DEFAULT 0 NOT NULL,
    state character varying(16) DEFAULT 'closed'::character varying NOT NULL COLLATE pg_catalog."C",
    unanswered integer DEFAULT 0 NOT NULL,
    snoozed integer DEFAULT 0 NOT NULL,
    undoes uuid,
    message_json text,
    metadata_json text,
    outcome character varying(16) COLLATE pg_catalog."C",
    result_json text,
    problem character varying(32) COLLATE pg_catalog."C",
    raised_at timestamp with time zone,
    resolved_at timestamp with time zone,
    note character varying(1000)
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
CREATE TABLE new_name (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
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
CREATE TABLE rebuilt (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE rebuilt_recoded (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
);
CREATE TABLE recoded (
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
CREATE TABLE shapes (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    n bigint
);
CREATE TABLE shop_events (
    seq bigint NOT NULL,
    stream character varying(20),
    kind character varying(20),
    body character varying(100)
);
CREATE TABLE tallies (
    name character varying(20) NOT NULL,
    n bigint
);
CREATE TABLE toll_sagas (
    id uuid NOT NULL,
    saga_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    saga_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    state_json text NOT NULL,
    version bigint NOT NULL,
    completed_at timestamp with time zone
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
CREATE TABLE typed_task_due (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
);
CREATE TABLE typed_task_ordered (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
);
CREATE TABLE typed_task_orphaned (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
);
CREATE TABLE typed_task_paused (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
);
CREATE TABLE typed_task_retried (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
);
CREATE TABLE typed_task_urgent (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
);
CREATE TABLE typed_task_watched (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n text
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
	('c6324068-1369-8c31-9c4c-6fbc8270464e', 'T-2', 'till', 1, 1, '{"cents":3}', '2020-01-01 11:46:52.905039+00'),
	('c6324068-e4e5-8c12-9e2c-ec91bd70464e', 'T-1', 'till', 2, -1, '{"cents":6}', '2020-01-01 11:46:40.997525+00');
INSERT INTO command_results VALUES
	('016f60ee-0f1b-7c34-9e74-3a6437d6f572', 'till', 'T-1', 'sell', '{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":0}}}', '2020-01-01 11:46:51.83198+00'),
	('016f60ee-101c-7c30-803b-82bafd508bfd', 'till', 'T-1', 'sell', '{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":1}}}', '2020-01-01 11:46:52.098071+00'),
	('016f60ee-10be-7c06-bc21-113dd60d5ced', 'till', 'T-1', 'sell', '{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":2}}}', '2020-01-01 11:46:52.255722+00'),
	('016f60ee-117a-7c1e-9712-4f68fe828922', 'till', 'T-2', 'sell', '{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":0}}}', '2020-01-01 11:46:52.442078+00'),
	('016f60ee-125d-7c15-aed6-8aedb8b8a4b9', 'till', 'T-2', 'sell', '{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":1}}}', '2020-01-01 11:46:52.685633+00'),
	('016f60ee-1369-7c31-9a08-c4c23de84535', 'till', 'T-2', 'sell', '{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":2}}}', '2020-01-01 11:46:52.963693+00'),
	('016f60ee-1466-7c0a-b5bb-d84c7e818819', 'kiosk', 'K-1', 'sell', '{"version":0,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":0}}}', '2020-01-01 11:46:53.203365+00'),
	('016f60ee-1582-7c0e-862d-c30524c83427', 'kiosk', 'K-1', 'sell', '{"version":1,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":1}}}', '2020-01-01 11:46:53.484152+00'),
	('016f60ee-168c-7c0e-9501-ce265216f5e3', 'kiosk', 'K-1', 'sell', '{"version":2,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":2}}}', '2020-01-01 11:46:53.750057+00'),
	('00000000-0000-4000-8000-0000000000c1', 'till', 'T-1', 'sell', '{"version":3,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":3}}}', '2020-01-01 11:46:41.014292+00');
INSERT INTO consumer_checkpoints VALUES
	('01a2f869-8671-7c3b-9456-414a8f6243a9', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9cb3-e549e0dbe232', 'event-store', 0, 143, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9456-414a8f6243a9', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9bfe-14c16095c02f', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9cb3-e549e0dbe232', 'event-store', 1, 143, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8696-70ced1158d76', 'event-capture', 0, 38, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9bfe-14c16095c02f', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9e8b-028985c9bac5', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8696-70ced1158d76', 'event-capture', 1, 38, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-870a-ab71852204ec', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-870a-ab71852204ec', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8b80-ce487063bec7', 'event-store', 0, 144, NULL, NULL, 1),
	('01a2f869-8671-7c3b-8b80-ce487063bec7', 'event-store', 1, 144, NULL, NULL, 1),
	('01a2f869-8671-7c3b-9521-eef27544dd10', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9521-eef27544dd10', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8929-c5c666ca1506', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8929-c5c666ca1506', 'event-store', 1, 144, NULL, NULL, NULL),
	('016f6055-625b-7c1f-b279-1a740b6a51f9', 'event-store', 0, 144, NULL, NULL, NULL),
	('016f6055-625b-7c1f-b279-1a740b6a51f9', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8a10-62b8ad6aa3a9', 'event-store', 0, 144, NULL, NULL, 2),
	('01a2f869-8671-7c3b-9720-f1751f36128a', 'event-store', 0, 101, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-882e-0fbac2b5fff0', 'event-store', 0, 164, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-882e-0fbac2b5fff0', 'event-store', 1, 164, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8a10-62b8ad6aa3a9', 'event-store', 1, 144, NULL, NULL, 2),
	('01a2f869-8671-7c3b-9daf-c80ee30244f8', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9669-fb774a0a41b6', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9720-f1751f36128a', 'event-store', 1, 109, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8ebf-2643e6da7184', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8ebf-2643e6da7184', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8fa6-a077ec7d7b67', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9daf-c80ee30244f8', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-8fa6-a077ec7d7b67', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9319-477d46b5d1df', 'event-store', 0, 101, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9319-477d46b5d1df', 'event-store', 1, 101, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-90f1-0787d41336f9', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-90f1-0787d41336f9', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9669-fb774a0a41b6', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9266-a978f6be5047', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-980e-5bfa98732e16', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-980e-5bfa98732e16', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9266-a978f6be5047', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9910-6518089f8f9f', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9910-6518089f8f9f', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 1, 144, NULL, NULL, NULL),
	('016f60ee-1799-7c1b-9443-aa2ac34ca59c', 'event-store', 0, 109, NULL, NULL, NULL),
	('016f60ee-1799-7c1b-9443-aa2ac34ca59c', 'event-store', 1, 109, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9f84-73d74a81e315', 'table:shop', 0, 3, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9f84-73d74a81e315', 'table:shop', 1, 3, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-9e8b-028985c9bac5', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a0b9-a082a4bf3305', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a0b9-a082a4bf3305', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a104-d55c8a58a806', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a104-d55c8a58a806', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a327-5e35fbc0160c', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a327-5e35fbc0160c', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a403-f9c3b89c4965', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a403-f9c3b89c4965', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a50f-0a3e9b5acdd0', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f869-8671-7c3b-a50f-0a3e9b5acdd0', 'event-store', 1, 144, NULL, NULL, NULL);
INSERT INTO consumer_skipped_messages VALUES
	('8b1b9cc8-34d8-80f2-bd76-5d120cfcc2ac', '01a2f869-8671-7c3b-9720-f1751f36128a', 'event-store', 0, 104, '', true);
INSERT INTO consumer_undelivered_messages VALUES
	('01a2f869-c786-7c01-8a6e-0953da6d02a9', '01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'event-store', 'absent', -6642563417970592104, 20, 0, 'DEAD_LETTER', 1, NULL, 'unknown: handlers/sagas.lua:43: there is no saga ''absent'' for alarm.Touched, and this type does not start one (unknown = "dead_letter")', '2020-01-01 09:00:19.030603+00', false, '{"position":20,"id":"016f6055-9140-7c1d-909d-147766021a9b","key":"absent","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"absent\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:18.112562Z","aggregate_type":"alarm","aggregate_id":"absent","sequence":0}'),
	('01a2f869-c786-7c01-8b74-f2e40870f6a3', '01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'event-store', 'held', 763646887640320190, 21, 0, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/sagas.lua:46: too early', '2020-01-01 09:00:19.030603+00', false, '{"position":21,"id":"016f6055-9140-7c1d-9135-01f8b7fc39cf","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:18.112562Z","aggregate_type":"alarm","aggregate_id":"held","sequence":1}'),
	('01a2f869-c786-7c01-8c9a-85180ddd5702', '01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'event-store', 'held', 763646887640320190, 22, 0, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 09:00:19.030603+00', false, '{"position":22,"id":"016f6055-9140-7c1d-925b-34686a3fbf9a","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:18.112562Z","aggregate_type":"alarm","aggregate_id":"held","sequence":2}'),
	('01a2f86a-2fd4-7c17-bf5e-8e8310c640b7', '01a2f869-8671-7c3b-9266-a978f6be5047', 'event-store', 'p98', 8700712696360121134, 98, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:46:59.706462+00', false, '{"position":98,"id":"016f60ee-2513-7c22-bacf-e833fbca43b5","key":"order2","partition":1,"type":"order.Refunded","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.427413Z","aggregate_type":"order","aggregate_id":"order2","sequence":1}'),
	('01a2f86a-2fd4-7c18-801b-92ab32817eb1', '01a2f869-8671-7c3b-9456-414a8f6243a9', 'event-store', 'invoice2', 7084048663668551078, 100, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:46:59.713024+00', false, '{"position":100,"id":"016f60ee-2513-7c22-bc96-101432e940ea","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.427413Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}'),
	('01a2f86a-2fd4-7c18-8153-2acb7cc62abe', '01a2f869-8671-7c3b-9521-eef27544dd10', 'event-store', 'invoice2', 7084048663668551078, 100, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:46:59.725588+00', false, '{"position":100,"id":"016f60ee-2513-7c22-bc96-101432e940ea","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.427413Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}'),
	('01a2f86a-2fd4-7c18-8232-14169922f104', '01a2f869-8671-7c3b-9669-fb774a0a41b6', 'event-store', 'cart2', -5776872321677172441, 101, 1, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:46:59.730435+00', false, '{"position":101,"id":"016f60ee-2513-7c22-bd9d-e37bf99dd8cf","key":"cart2","partition":1,"type":"cart.Emptied","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.427413Z","aggregate_type":"cart","aggregate_id":"cart2","sequence":0}'),
	('01a2f86a-5c06-7c2b-8155-8d4d6cdd3aae', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'error', -6956844413262410447, 122, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: b690187c-f446-8d4e-9ce9-329da3a87fff', '2020-01-01 11:47:12.237258+00', false, '{"position":122,"id":"016f60ee-53a0-7c31-b757-1f4ed6dfacde","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:09.344169Z","aggregate_type":"fault","aggregate_id":"error","sequence":0}'),
	('01a2f86a-5c06-7c2b-823d-f2b59b38e62f', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'error', -6956844413262410447, 123, 1, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 11:47:12.237258+00', false, '{"position":123,"id":"016f60ee-5445-7c36-99a1-93fa8cbd5db4","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:09.509709Z","aggregate_type":"fault","aggregate_id":"error","sequence":1}'),
	('01a2f86a-5c06-7c2b-831d-0223909fdd3c', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'permanent', 1260639052295524485, 124, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:10: held: only resembles a class', '2020-01-01 11:47:12.237258+00', false, '{"position":124,"id":"016f60ee-54d5-7c18-8703-9472389f84e3","key":"permanent","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:09.653445Z","aggregate_type":"fault","aggregate_id":"permanent","sequence":0}'),
	('01a2f86a-5c06-7c2b-8402-3a5863a1a328', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'long', -3609413354578155725, 125, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:6: éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé', '2020-01-01 11:47:12.237258+00', false, '{"position":125,"id":"016f60ee-5552-7c33-9c71-18a0a64d5525","key":"long","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:09.778176Z","aggregate_type":"fault","aggregate_id":"long","sequence":0}'),
	('01a2f86a-5c06-7c2b-855a-a0100b55e818', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'sql', -9050969604196334177, 126, 1, 'DEAD_LETTER_KEY', 1, NULL, 'sql: handlers/faults.lua:12: relation "absent" does not exist (SQLSTATE 42P01)', '2020-01-01 11:47:12.237258+00', false, '{"position":126,"id":"016f60ee-55b0-7c02-ae0f-1fea0a51b8b2","key":"sql","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:09.872465Z","aggregate_type":"fault","aggregate_id":"sql","sequence":0}'),
	('01a2f86a-5c06-7c2b-8620-d36f13f15604', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'unique', -1964936607306054778, 127, 0, 'DEAD_LETTER_KEY', 1, NULL, 'unique: handlers/faults.lua:13: duplicate key value violates unique constraint "tallies_pkey"; Key (name)=(locked) already exists. (SQLSTATE 23505)', '2020-01-01 11:47:12.237258+00', false, '{"position":127,"id":"016f60ee-560c-7c05-b657-185fce2aad88","key":"unique","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:09.964911Z","aggregate_type":"fault","aggregate_id":"unique","sequence":0}'),
	('01a2f86a-43c8-7c25-b1ec-75855b477be1', '01a2f869-8671-7c3b-9910-6518089f8f9f', 'event-store', 'T-1', 7795635408622770401, 116, 1, 'FAILED', 0, '2020-01-01 11:56:53.887907+00', 'held: the saga would skip the step ''fly'', which was moved before ''stay''; restore the order of these steps, or cancel the saga', '2020-01-01 11:47:04.84553+00', false, '{"position":116,"id":"016f60ee-3e5c-7c15-b30f-d845a75a4bb8","key":"T-1","partition":1,"type":"stay.Done","revision":0,"payload":"{\"tour\":\"T-1\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T11:47:03.900287Z","aggregate_type":"tour","aggregate_id":"T-1","sequence":1}'),
	('01a2f86a-5c06-7c2b-8745-50bd856a9841', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'limit', 8506593440268130132, 128, 0, 'DEAD_LETTER_KEY', 1, NULL, 'memory: handlers/faults.lua:20: handler needed more than limits.memory = 256MiB', '2020-01-01 11:47:12.237258+00', false, '{"position":128,"id":"016f60ee-5673-7c19-aacc-50b007cc4e11","key":"limit","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:10.067431Z","aggregate_type":"fault","aggregate_id":"limit","sequence":0}'),
	('01a2f86a-5c06-7c2b-8899-72e09143cb0b', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'upcast', 4945551810424718543, 129, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:6: no upcast', '2020-01-01 11:47:12.237258+00', false, '{"position":129,"id":"016f60ee-56e5-7c25-92ab-4a8312df186d","key":"upcast","partition":1,"type":"fault.Typed","revision":0,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:47:10.181719Z","aggregate_type":"fault","aggregate_id":"upcast","sequence":0}'),
	('01a2f86a-5c06-7c2b-8afc-f6c258aef836', '01a2f869-8671-7c3b-9bfe-14c16095c02f', 'event-store', 'error', -6956844413262410447, 131, 1, 'FAILED', 1, '2020-01-01 12:42:46.799427+00', 'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: d18477e9-e73b-8809-89e2-3a1ee542d704', '2020-01-01 11:47:12.249115+00', false, '{"position":131,"id":"016f60ee-574f-7c12-a92f-a4a8ab22597e","key":"error","partition":1,"type":"fault.Passing","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"fault","aggregate_id":"error","sequence":2}'),
	('01a2f86a-5c06-7c2b-8c04-d30033a4865e', '01a2f869-8671-7c3b-9daf-c80ee30244f8', 'event-store', '', -3750763034362895579, 134, 0, 'DEAD_LETTER', 1, NULL, 'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer', '2020-01-01 11:47:12.255771+00', true, '{"position":134,"id":"016f60ee-574f-7c12-ac3c-5dde7d39239d","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}'),
	('01a2f86a-5c06-7c2b-8d37-a5713da52d42', '01a2f869-8671-7c3b-9daf-c80ee30244f8', 'event-store', '', -3750763034362895579, 134, 1, 'DEAD_LETTER', 1, NULL, 'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer', '2020-01-01 11:47:12.255771+00', true, '{"position":134,"id":"016f60ee-574f-7c12-ac3c-5dde7d39239d","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}'),
	('01a2f86a-5c06-7c2b-91e8-ab9d8b2a51e3', '01a2f869-8671-7c3b-a104-d55c8a58a806', 'event-store', 'association:parcel=P-2', 8794233443579812361, 140, 1, 'DEAD_LETTER_KEY', 1, NULL, 'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is', '2020-01-01 11:47:12.285574+00', false, '{"position":140,"id":"016f60ee-574f-7c12-b2f4-4e29ae4ca6f9","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":2,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":0}'),
	('01a2f86a-5c06-7c2b-9245-036b71fe4cbe', '01a2f869-8671-7c3b-a104-d55c8a58a806', 'event-store', 'association:parcel=P-2', 8794233443579812361, 141, 1, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 11:47:12.285574+00', false, '{"position":141,"id":"016f60ee-574f-7c12-b3a9-b1c27828ee74","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":3,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":1}'),
	('01a2f86a-5c06-7c2b-9388-6784ad168b1e', '01a2f869-8671-7c3b-8696-70ced1158d76', 'event-capture', '01a2f86a-5c06-7c2a-bf15-07a2ffd6f366', -921489088196968374, 34, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/bills.lua:5: unpaid ec1b1696-9e55-8b87-8ab4-530ac8fee287', '2020-01-01 11:47:12.377984+00', false, '{"position":34,"id":"01a2f86a-5c06-7c2a-bf15-07a2ffd6f366","partition":0,"type":"bill.Sent","revision":0,"payload":"{\"held\":true}","metadata":"{\"causation_id\":\"016f60ee-574f-7c12-b459-86a1d3687738\",\"correlation_id\":\"016f60ee-574f-7c12-b459-86a1d3687738\"}","occurred_at":"2020-01-01T11:47:10.878733Z","sequence":-1}'),
	('01a2f86a-5c06-7c2b-94ed-c9db5b2afba0', '01a2f869-8671-7c3b-8696-70ced1158d76', 'event-capture', '01a2f86a-5c06-7c2b-802a-ba03f5f265da', -2731034756654619542, 35, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/bills.lua:5: unpaid b5d95677-d775-83f6-ad30-043b929573be', '2020-01-01 11:47:12.377984+00', false, '{"position":35,"id":"01a2f86a-5c06-7c2b-802a-ba03f5f265da","partition":0,"type":"bill.Sent","revision":0,"payload":"{}","metadata":"{\"causation_id\":\"016f60ee-574f-7c12-b576-a793618eeb7e\",\"correlation_id\":\"016f60ee-574f-7c12-b576-a793618eeb7e\"}","occurred_at":"2020-01-01T11:47:10.878733Z","sequence":-1}'),
	('01a2f86a-5c06-7c2b-9519-bdd2157bbad5', '01a2f869-8671-7c3b-9daf-c80ee30244f8', 'event-store', 'state', -1268983008813010666, 135, 0, 'DEAD_LETTER', 1, NULL, 'state: handlers/faults.lua:35: field n: expected an integer, got "text" (a string)', '2020-01-01 11:47:12.396591+00', false, '{"position":135,"id":"016f60ee-574f-7c12-add7-d1c260b6c3c3","key":"state","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":\"state\",\"n\":\"text\"}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"fault","aggregate_id":"state","sequence":0}'),
	('01a2f86a-5c06-7c2b-98d3-754bc6ffdbac', '01a2f869-8671-7c3b-9f84-73d74a81e315', 'table:shop', 'C-1', 931798831395837748, 2, 0, 'DEAD_LETTER', 1, NULL, 'row: the row''s payload is not JSON (expected a value at byte 0)', '2020-01-01 11:47:12.401315+00', false, '{"position":2,"id":"d321eb48-196d-544f-baca-a242c7d009ea","key":"C-1","partition":0,"type":"Sold","revision":0,"payload":"\"no JSON\"","occurred_at":"1970-01-01T00:00:00.000000Z","sequence":-1,"flaw":"the row''s payload is not JSON (expected a value at byte 0)"}'),
	('01a2f86a-5c06-7c2b-9981-350c57db5296', '01a2f869-8671-7c3b-9e8b-028985c9bac5', 'event-store', 'C-1', 931798831395837748, 133, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/faults.lua:40: ctx:http: POST to service.invalid:80 returned status 503', '2020-01-01 11:47:12.422623+00', false, '{"position":133,"id":"016f60ee-574f-7c12-ab8c-f80866bc1f89","key":"C-1","partition":0,"type":"fault.Called","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"fault","aggregate_id":"C-1","sequence":0}'),
	('01a2f86a-5c06-7c2b-8b52-5a13df6bcffb', '01a2f869-8671-7c3b-9cb3-e549e0dbe232', 'event-store', 'error', -6956844413262410447, 132, 1, 'HALTED', 1, NULL, 'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: ce828771-0632-84ed-b489-b1877f5627c2', '2020-01-01 11:47:12.253122+00', false, '{"position":132,"id":"016f60ee-574f-7c12-aa31-203c646391da","key":"error","partition":1,"type":"fault.Fatal","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:10.287147Z","aggregate_type":"fault","aggregate_id":"error","sequence":3}'),
	('01a2f86a-5c06-7c2b-8914-1cbb8de29672', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 'revision', -2980015416731072936, 130, 0, 'FAILED', 0, '2020-01-01 11:56:53.974794+00', 'revision: newer revision: fault.Typed is stored with revision 2, and this script knows up to 1 (handlers/faults.lua:26); it waits for a script that knows it: update the scripts', '2020-01-01 11:47:12.237258+00', false, '{"position":130,"id":"016f60ee-56e5-7c25-93e3-1ec9d1c28340","key":"revision","partition":0,"type":"fault.Typed","revision":2,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:47:10.181719Z","aggregate_type":"fault","aggregate_id":"revision","sequence":0}');
INSERT INTO consumers VALUES
	('01a2f869-8671-7c3b-8696-70ced1158d76', 'listener', 'charges', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.000889+00'),
	('01a2f869-8671-7c3b-870a-ab71852204ec', 'listener', 'bills', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.013112+00'),
	('01a2f869-8671-7c3b-882e-0fbac2b5fff0', 'listener', 'reminders', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.024811+00'),
	('016f60ee-1799-7c1b-9443-aa2ac34ca59c', 'listener', 'files', NULL, NULL, NULL, NULL, '2020-01-01 11:46:54.49339+00'),
	('01a2f869-8671-7c3b-9319-477d46b5d1df', 'listener', 'audit', 'PAUSED', NULL, NULL, NULL, '2020-01-01 11:46:58.709531+00'),
	('01a2f869-8671-7c3b-9720-f1751f36128a', 'listener', 'office', 'PAUSED', NULL, NULL, NULL, '2020-01-01 11:47:00.006177+00'),
	('01a2f869-8671-7c3b-9266-a978f6be5047', 'listener', 'mails', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.090344+00'),
	('01a2f869-8671-7c3b-9456-414a8f6243a9', 'listener', 'ledger', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.104466+00'),
	('01a2f869-8671-7c3b-9521-eef27544dd10', 'listener', 'books', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.10909+00'),
	('01a2f869-8671-7c3b-9669-fb774a0a41b6', 'listener', 'archive', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.117101+00'),
	('01a2f869-8671-7c3b-980e-5bfa98732e16', 'saga', 'visit', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.128954+00'),
	('01a2f869-8671-7c3b-9910-6518089f8f9f', 'saga', 'tour', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.138982+00'),
	('01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'listener', 'faults', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.143833+00'),
	('01a2f869-8671-7c3b-9bfe-14c16095c02f', 'listener', 'patient', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.15285+00'),
	('01a2f869-8671-7c3b-9daf-c80ee30244f8', 'projection', 'shapes', NULL, NULL, NULL, '8RTbOm6Qb61gJRokuSg9Q0QD,gXGR-JL_aEl6jBFo7iN0lwct,2a4AYD_5HNF8FI9TRBE6cp1P,1.BqYCt7tCL-HKa3b6vGGBTqud', '2020-01-01 09:00:02.168706+00'),
	('01a2f869-8671-7c3b-9e8b-028985c9bac5', 'listener', 'callers', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.170575+00'),
	('01a2f869-8671-7c3b-9f84-73d74a81e315', 'listener', 'sales', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.227815+00'),
	('01a2f869-8671-7c3b-a0b9-a082a4bf3305', 'saga', 'sale', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.240753+00'),
	('01a2f869-8671-7c3b-a104-d55c8a58a806', 'saga', 'shipping', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.246165+00'),
	('01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'saga', 'alarm', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.256887+00'),
	('01a2f869-8671-7c3b-a327-5e35fbc0160c', 'listener', 'reception', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.264069+00'),
	('01a2f869-8671-7c3b-a403-f9c3b89c4965', 'listener', 'counter', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.273515+00'),
	('01a2f869-8671-7c3b-a50f-0a3e9b5acdd0', 'saga', 'trip', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.281434+00'),
	('01a2f869-8671-7c3b-9cb3-e549e0dbe232', 'listener', 'halting', 'HALTED', 'APPLY_ERROR', NULL, NULL, '2020-01-01 11:56:50.85608+00'),
	('01a2f869-8671-7c3b-90f1-0787d41336f9', 'listener', 'copyist', NULL, NULL, NULL, NULL, '2020-01-01 09:00:02.077573+00'),
	('01a2f869-8671-7c3b-8929-c5c666ca1506', 'projection', 'recoded', NULL, NULL, NULL, '6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,9RZkN2zUNroHhuNG-d7CLS91,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2', '2020-01-01 09:00:02.032764+00'),
	('016f6055-625b-7c1f-b279-1a740b6a51f9', 'projection', 'new-name', NULL, NULL, NULL, '6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,8GJpkf5S7pCCzESm9zuuqmZj,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2', '2020-01-01 09:00:02.052169+00'),
	('01a2f869-8671-7c3b-8ebf-2643e6da7184', 'saga', 'fine', NULL, NULL, 0, 'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)', '2020-01-01 09:00:02.06163+00'),
	('01a2f869-8671-7c3b-8fa6-a077ec7d7b67', 'saga', 'toll', NULL, NULL, 1, 'toll_sagas (its states have revisions, which need Moontide 0.5.0)', '2020-01-01 09:00:02.069402+00'),
	('01a2f869-8671-7c3b-8b80-ce487063bec7', 'projection', 'rebuilt-recoded', NULL, NULL, 1, '6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,n6qnRAfKywBFSz59IUxp1Fcu,1.HM_aihrh4u1yOYGsEBQbPiXx;6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,n6qnRAfKywBFSz59IUxp1Fcu,+4', '2020-01-01 09:00:05.441336+00'),
	('01a2f869-8671-7c3b-8a10-62b8ad6aa3a9', 'projection', 'rebuilt', NULL, NULL, 2, '6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.6eLR6cLIlLRL5x4YI9YJQ5sV;6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.HM_aihrh4u1yOYGsEBQbPiXx', '2020-01-01 09:00:08.840816+00');
INSERT INTO dropped VALUES
	('N-1', '01a2f869-8d80-7c0b-9403-995f7dab4c36', '{"n":1}');
INSERT INTO event_capture_records VALUES
	('01a2f869-8d80-7c0b-971d-6b0e166b8a57', 1, 0, 'note.Copied', 0, '{"value":"895649d0-6fef-82d2-be9a-4db56ae6bb19"}', '{"causation_id":"016f6055-5652-7c0c-bd77-fe4816f17878","correlation_id":"016f6055-5652-7c0c-bd77-fe4816f17878"}', '2020-01-01 09:00:04.310278+00', NULL),
	('01a2f869-9708-7c0a-9f46-fd1c8fb5126a', 2, 1, 'note.Copied', 0, '{"value":"e00ff915-2661-8fdf-8954-8676aec98e9b"}', '{"causation_id":"016f6055-6017-7c23-928c-d4c96a16ca16","correlation_id":"016f6055-6017-7c23-928c-d4c96a16ca16"}', '2020-01-01 09:00:06.784644+00', NULL),
	('01a2f869-9d6c-7c2f-85b0-e93b347d9555', 3, 0, 'note.Copied', 0, '{"value":"b51f8c43-9e29-8ec1-b5ea-785173ea79da"}', '{"causation_id":"016f6055-676d-7c16-8e2e-7e5666d41abc","correlation_id":"016f6055-676d-7c16-8e2e-7e5666d41abc"}', '2020-01-01 09:00:08.336383+00', NULL),
	('5e09aa12-5107-51a8-b553-cbaa755fef5d', 4, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 10:00:00+00', 'hourly'),
	('e760b635-1587-553b-94d5-386a018526e3', 5, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 11:00:00+00', 'hourly'),
	('01a2f869-dbb4-7c2f-bac8-6cbd40415fb0', 6, 1, 'trip.Ended', 0, '{"value":"rejected Cancelled"}', '{"causation_id":"016f60ed-e49a-7c17-976d-e0af93a94b4e","correlation_id":"016f60ed-e49a-7c17-976d-e0af93a94b4e","saga_id":"rejected","saga_type":"trip"}', '2020-01-01 11:46:42.482597+00', NULL),
	('01a2f869-f075-7c1e-9fd6-9df32556beae', 7, 0, 'trip.Ended', 0, '{"value":"stopped Cancelled"}', '{"causation_id":"016f60ed-fab4-7c0e-ae31-8c7c740e4e19","correlation_id":"016f60ed-e49a-7c17-9b4f-959616d6bd5a","saga_id":"stopped","saga_type":"trip"}', '2020-01-01 11:46:47.745648+00', NULL),
	('01a2f869-f4e4-7c01-90b8-7fc2731854ab', 8, 0, 'sale.Ended', 0, '{"value":"pay-declined Cancelled"}', '{"causation_id":"01a2f869-f4e4-7c01-893b-b0c8153159eb","correlation_id":"016f60ed-ffdf-7c18-bee5-7ed5e7e6e7c5","saga_id":"pay-declined","saga_type":"sale"}', '2020-01-01 11:46:49.157626+00', NULL),
	('01a2f869-f4e4-7c01-9abf-d87159d724a1', 9, 1, 'sale.Ended', 0, '{"value":"done Completed"}', '{"causation_id":"01a2f869-f4e4-7c01-99b4-30dcfcdb38af","correlation_id":"016f60ed-ffdf-7c18-bc9f-e085565ee758","saga_id":"done","saga_type":"sale"}', '2020-01-01 11:46:49.271282+00', NULL),
	('01a2f869-fd98-7c0f-b648-0885e2ba1130', 10, 1, 'sale.Ended', 0, '{"value":"pay-down.stopped Cancelled"}', '{"causation_id":"01a2f869-fd98-7c0f-b5d5-5d66b694e64c","correlation_id":"016f60ed-ffdf-7c19-81c1-aa3a63074370","saga_id":"pay-down.stopped","saga_type":"sale"}', '2020-01-01 11:46:51.480763+00', NULL),
	('01a2f86a-2103-7c1f-9f0b-52dcb7c6120c', 11, 0, 'mails.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1bca-7c00-bc69-80164e269ee4","correlation_id":"016f60ee-1bca-7c00-bc69-80164e269ee4"}', '2020-01-01 11:46:55.925554+00', NULL),
	('01a2f86a-2103-7c1f-a020-ae2bcbeee024', 12, 0, 'mails.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1bca-7c00-bd33-e9a6a7bc7828","correlation_id":"016f60ee-1bca-7c00-bd33-e9a6a7bc7828"}', '2020-01-01 11:46:55.925554+00', NULL),
	('01a2f86a-2103-7c1f-a192-93196d302d58', 13, 0, 'audit.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1bca-7c00-bc69-80164e269ee4","correlation_id":"016f60ee-1bca-7c00-bc69-80164e269ee4"}', '2020-01-01 11:46:55.942358+00', NULL),
	('01a2f86a-2103-7c1f-a2f9-85f6d07c33bd', 14, 0, 'audit.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1bca-7c00-bd33-e9a6a7bc7828","correlation_id":"016f60ee-1bca-7c00-bd33-e9a6a7bc7828"}', '2020-01-01 11:46:55.942358+00', NULL),
	('01a2f86a-2103-7c1f-a3fd-4ee27586010f', 15, 0, 'ledger.Handled', 0, '{"value":"invoice1"}', '{"causation_id":"016f60ee-1bca-7c00-bfa3-30cdf119c202","correlation_id":"016f60ee-1bca-7c00-bfa3-30cdf119c202"}', '2020-01-01 11:46:55.94536+00', NULL),
	('01a2f86a-2103-7c1f-a4c7-75fac8cf63fb', 16, 0, 'books.Handled', 0, '{"value":"invoice1"}', '{"causation_id":"016f60ee-1bca-7c00-bfa3-30cdf119c202","correlation_id":"016f60ee-1bca-7c00-bfa3-30cdf119c202"}', '2020-01-01 11:46:55.949559+00', NULL),
	('01a2f86a-2103-7c1f-a545-82a93d4742f8', 17, 0, 'archive.Handled', 0, '{"value":"cart1"}', '{"causation_id":"016f60ee-1bca-7c01-80de-4cd1fd8a1073","correlation_id":"016f60ee-1bca-7c01-80de-4cd1fd8a1073"}', '2020-01-01 11:46:55.956703+00', NULL),
	('01a2f86a-2103-7c1f-a65c-1e80dabd95c0', 18, 0, 'office.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1bca-7c00-bc69-80164e269ee4","correlation_id":"016f60ee-1bca-7c00-bc69-80164e269ee4"}', '2020-01-01 11:46:55.959669+00', NULL),
	('01a2f86a-2103-7c1f-a776-d071ed208c67', 19, 1, 'files.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1bca-7c00-beb5-f141f0f8e634","correlation_id":"016f60ee-1bca-7c00-beb5-f141f0f8e634"}', '2020-01-01 11:46:55.966432+00', NULL),
	('01a2f86a-2aa9-7c14-8d02-08197ea971aa', 20, 0, 'mails.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-2513-7c22-b9d5-12c4e1b3518f","correlation_id":"016f60ee-2513-7c22-b9d5-12c4e1b3518f"}', '2020-01-01 11:46:58.411785+00', NULL),
	('01a2f86a-2aa9-7c14-8ef7-301df214821c', 21, 1, 'audit.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-2513-7c22-b9d5-12c4e1b3518f","correlation_id":"016f60ee-2513-7c22-b9d5-12c4e1b3518f"}', '2020-01-01 11:46:58.422162+00', NULL),
	('01a2f86a-2aa9-7c14-8f39-54f4dd1d7cc6', 22, 1, 'office.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-2513-7c22-b9d5-12c4e1b3518f","correlation_id":"016f60ee-2513-7c22-b9d5-12c4e1b3518f"}', '2020-01-01 11:46:58.431946+00', NULL),
	('01a2f86a-2aa9-7c14-9069-fd6857ef986d', 23, 0, 'office.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-2513-7c22-bb0a-33cfc1fdc948","correlation_id":"016f60ee-2513-7c22-bb0a-33cfc1fdc948"}', '2020-01-01 11:46:58.431946+00', NULL),
	('01a2f86a-37ad-7c21-8b22-6a777c97151a', 24, 1, 'mails.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60ee-2fbb-7c2c-b424-b14079379b19","correlation_id":"016f60ee-2fbb-7c2c-b424-b14079379b19"}', '2020-01-01 11:47:01.731807+00', NULL),
	('01a2f86a-37ad-7c21-8c4f-0e53c95a4847', 25, 1, 'mails.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60ee-2fbb-7c2c-b57f-7757bc11e5db","correlation_id":"016f60ee-2fbb-7c2c-b57f-7757bc11e5db"}', '2020-01-01 11:47:01.731807+00', NULL),
	('01a2f86a-37ad-7c21-8d31-9f57fbac3b0e', 26, 1, 'ledger.Handled', 0, '{"value":"invoice3"}', '{"causation_id":"016f60ee-2fbb-7c2c-b7fc-2f1ef021bced","correlation_id":"016f60ee-2fbb-7c2c-b7fc-2f1ef021bced"}', '2020-01-01 11:47:01.761453+00', NULL),
	('01a2f86a-37ad-7c21-8eb4-ab9d733bbf4a', 27, 1, 'books.Handled', 0, '{"value":"invoice3"}', '{"causation_id":"016f60ee-2fbb-7c2c-b7fc-2f1ef021bced","correlation_id":"016f60ee-2fbb-7c2c-b7fc-2f1ef021bced"}', '2020-01-01 11:47:01.773097+00', NULL),
	('01a2f86a-37ad-7c21-8fe9-b153f6a78ddd', 28, 1, 'archive.Handled', 0, '{"value":"cart3"}', '{"causation_id":"016f60ee-2fbb-7c2c-b809-fdecd00d2235","correlation_id":"016f60ee-2fbb-7c2c-b809-fdecd00d2235"}', '2020-01-01 11:47:01.792164+00', NULL),
	('01a2f86a-37ad-7c21-9058-303a516c9997', 29, 0, 'files.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60ee-2fbb-7c2c-b6ed-72001dc751f0","correlation_id":"016f60ee-2fbb-7c2c-b6ed-72001dc751f0"}', '2020-01-01 11:47:01.797381+00', NULL),
	('01a2f86a-43c8-7c25-b011-96d36ab5acf7', 30, 0, 'mails.Handled', 0, '{"value":"order4"}', '{"causation_id":"016f60ee-3cb1-7c05-abf9-15952019a11b","correlation_id":"016f60ee-3cb1-7c05-abf9-15952019a11b"}', '2020-01-01 11:47:04.816293+00', NULL),
	('01a2f86a-547a-7c0f-912c-a0e08d26e23d', 31, 0, 'task.Done', 0, '{"value":"task.Due plain 73371934-ab71-54a1-b782-e74dabd25258"}', '{"causation_id":"016f60ee-44d0-7c02-b9d1-e4963eeec3e7","correlation_id":"016f60ee-44d0-7c02-b9d1-e4963eeec3e7"}', '2020-01-01 11:47:09.054974+00', NULL),
	('01a2f86a-547a-7c0f-9a82-2a85f7d0954d', 32, 0, 'task.Abandoned', 0, '{"value":"fail error"}', '{"causation_id":"016f60ee-48c1-7c0c-b6ea-8b38894559ed","correlation_id":"016f60ee-48c1-7c0c-b6ea-8b38894559ed"}', '2020-01-01 11:47:09.141838+00', NULL),
	('01a2f86a-547a-7c0f-9c87-138a539133be', 33, 0, 'task.Abandoned', 0, '{"value":"plain expired"}', '{"causation_id":"016f6055-977a-7c25-aa22-b61a87d3a0f3","correlation_id":"016f6055-977a-7c25-aa22-b61a87d3a0f3"}', '2020-01-01 11:47:09.146634+00', NULL),
	('01a2f86a-5c06-7c2a-bf15-07a2ffd6f366', 34, 0, 'bill.Sent', 0, '{"held":true}', '{"causation_id":"016f60ee-574f-7c12-b459-86a1d3687738","correlation_id":"016f60ee-574f-7c12-b459-86a1d3687738"}', '2020-01-01 11:47:10.878733+00', NULL),
	('01a2f86a-5c06-7c2b-802a-ba03f5f265da', 35, 0, 'bill.Sent', 0, '{}', '{"causation_id":"016f60ee-574f-7c12-b576-a793618eeb7e","correlation_id":"016f60ee-574f-7c12-b576-a793618eeb7e"}', '2020-01-01 11:47:10.878733+00', NULL),
	('01a2f86a-5c06-7c2b-9013-54f2b468033e', 36, 1, 'box.Tracked', 0, '{"value":"B-1 1"}', '{"causation_id":"016f60ee-574f-7c12-b165-5813384fec45","correlation_id":"016f60ee-574f-7c12-b165-5813384fec45","saga_id":"B-1","saga_type":"shipping"}', '2020-01-01 11:47:12.283912+00', NULL),
	('01a2f86a-5c06-7c2b-965e-b71fe9b060ae', 37, 1, 'fault.Handled', 0, '{"value":"C-1 c09a952d-79df-8ba9-991d-8c0a17fca488"}', '{"causation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410","correlation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410"}', '2020-01-01 11:47:12.400118+00', NULL),
	('01a2f86a-5c06-7c2b-97eb-d98e98adacd9', 38, 0, 'fault.Handled', 0, '{"value":"C-1 98aea702-c11b-8cf4-aede-3c9d06137b2e"}', '{"causation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e","correlation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e"}', '2020-01-01 11:47:12.400118+00', NULL),
	('016f60f7-365b-7c3f-9803-6212e591ed0b', 39, 0, 'task.Abandoned', 0, '{"value":"hang crash"}', '{"causation_id":"016f60f4-02d2-7c26-933e-e8c8a597cb43","correlation_id":"016f60f4-02d2-7c26-933e-e8c8a597cb43"}', '2020-01-01 11:56:51.675151+00', NULL);
INSERT INTO event_store VALUES
	('016f6055-5652-7c0c-bd77-fe4816f17878', 'N-1', 'note', 0, 'note.Written', 0, '{"euros":1,"note":"N-1"}', NULL, '2020-01-01 09:00:03.02697+00', 1, 1),
	('016f6055-6017-7c23-928c-d4c96a16ca16', 'N-2', 'note', 0, 'note.Written', 0, '{"euros":2,"note":"N-2"}', NULL, '2020-01-01 09:00:05.527955+00', 0, 2),
	('016f6055-676d-7c16-8e2e-7e5666d41abc', 'N-3', 'note', 0, 'note.Written', 0, '{"euros":3,"note":"N-3"}', NULL, '2020-01-01 09:00:07.405694+00', 1, 3),
	('016f6055-6f84-7c32-bdfa-3d788a4c6bea', 'declined-late', 'trip', 0, 'trip.Booked', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 09:00:09.476953+00', 0, 4),
	('016f6055-6f84-7c32-be69-aee6a788f102', 'overdue', 'trip', 0, 'trip.Booked', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:09.476953+00', 1, 5),
	('016f6055-6f84-7c32-bf04-492d4480e3dd', 'timed-out', 'trip', 0, 'trip.Booked', 0, '{"trip":"timed-out","receipt":"R-1"}', NULL, '2020-01-01 09:00:09.476953+00', 1, 6),
	('01a2f869-a720-7c3f-b777-e945157d86fb', 'declined-late', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-6f84-7c32-bdfa-3d788a4c6bea","correlation_id":"016f6055-6f84-7c32-bdfa-3d788a4c6bea","kind":"command","round":1,"saga_id":"declined-late","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:11.109614+00', 0, 7),
	('01a2f869-a720-7c3f-bbba-a883928f8dbe', 'overdue', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-6f84-7c32-be69-aee6a788f102","correlation_id":"016f6055-6f84-7c32-be69-aee6a788f102","kind":"command","round":1,"saga_id":"overdue","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:11.111522+00', 1, 8),
	('01a2f869-a720-7c3f-bf66-0a86eda8569c', 'timed-out', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-6f84-7c32-bf04-492d4480e3dd","correlation_id":"016f6055-6f84-7c32-bf04-492d4480e3dd","kind":"command","round":1,"saga_id":"timed-out","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:11.111824+00', 1, 9),
	('016f6055-8004-7c26-9d91-4baf3dfad00d', 'declined-late', 'trip', 1, 'pay.Done', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 09:00:13.700304+00', 0, 10),
	('016f6055-8004-7c26-9edd-e5ea4d576e11', 'overdue', 'trip', 1, 'pay.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:13.700304+00', 1, 11),
	('016f6055-8004-7c26-9fb1-ebfb48d1b4ad', 'overdue', 'trip', 2, 'pack.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:13.700304+00', 1, 12),
	('016f6055-860d-7c39-9954-64b70067f4b0', 'mail-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"mail-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:15.245049+00', 0, 13),
	('016f6055-860d-7c39-9aa2-999f5426ac5e', 'pay-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:15.245049+00', 1, 14),
	('016f6055-860d-7c39-9b52-d21cbe2e3000', 'ship-declined.refund-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-declined.refund-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:15.245049+00', 0, 15),
	('016f6055-860d-7c39-9c95-d0aff4426897', 'ship-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:15.245049+00', 1, 16),
	('016f6055-8cb2-7c04-8d18-1a297fac0888', 'failed', 'alarm', 0, 'alarm.Set', 0, '{"alarm":"failed","receipt":"R-1"}', NULL, '2020-01-01 09:00:16.946459+00', 0, 17),
	('016f6055-8cb2-7c04-8e8e-09b0df986ba6', 'held', 'alarm', 0, 'alarm.Set', 0, '{"alarm":"held","receipt":"R-1"}', NULL, '2020-01-01 09:00:16.946459+00', 0, 18),
	('016f6055-8cb2-7c04-8f02-476cd711dc01', 'pending', 'alarm', 0, 'alarm.Set', 0, '{"alarm":"pending","receipt":"R-1"}', NULL, '2020-01-01 09:00:16.946459+00', 0, 19),
	('016f6055-9140-7c1d-909d-147766021a9b', 'absent', 'alarm', 0, 'alarm.Touched', 0, '{"alarm":"absent","receipt":"R-1"}', NULL, '2020-01-01 09:00:18.112562+00', 0, 20),
	('016f6055-9140-7c1d-9135-01f8b7fc39cf', 'held', 'alarm', 1, 'alarm.Touched', 0, '{"alarm":"held","receipt":"R-1"}', NULL, '2020-01-01 09:00:18.112562+00', 0, 21),
	('016f6055-9140-7c1d-925b-34686a3fbf9a', 'held', 'alarm', 2, 'alarm.Touched', 0, '{"alarm":"held","receipt":"R-1"}', NULL, '2020-01-01 09:00:18.112562+00', 0, 22),
	('f941e0ea-d88c-575b-980c-62a6a20ad580', 'L-1', 'letter', 0, 'letter.Received', 0, '{"n":1}', '{"inbox":"letters","message_id":"m-1"}', '2020-01-01 11:45:01.445337+00', 1, 23),
	('016f60ed-e49a-7c17-9250-6da69142aa3c', 'bounced', 'trip', 0, 'trip.Booked', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 24),
	('016f60ed-e49a-7c17-9316-29dea7f1435b', 'cancelled', 'trip', 0, 'trip.Booked', 0, '{"trip":"cancelled","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 25),
	('016f60ed-e49a-7c17-9415-78f7a939940f', 'confirmed', 'trip', 0, 'trip.Booked', 0, '{"trip":"confirmed","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 26),
	('016f60ed-e49a-7c17-95dc-3cb83390f11f', 'cut', 'trip', 0, 'trip.Booked', 0, '{"trip":"cut","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 27),
	('016f60ed-e49a-7c17-96f1-64b117b9f925', 'doubled', 'trip', 0, 'trip.Booked', 0, '{"trip":"doubled","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 28),
	('016f60ed-e49a-7c17-976d-e0af93a94b4e', 'rejected', 'trip', 0, 'trip.Booked', 0, '{"trip":"rejected","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 29),
	('016f60ed-e49a-7c17-984f-7fe27933f136', 'replaced', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 30),
	('016f60ed-e49a-7c17-99c9-857d0d27e2f8', 'replaced-declined', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced-declined","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 31),
	('016f60ed-e49a-7c17-9a41-9ab86951dc35', 'replaced-undo', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 32),
	('016f60ed-e49a-7c17-9b4f-959616d6bd5a', 'stopped', 'trip', 0, 'trip.Booked', 0, '{"trip":"stopped","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 33),
	('016f60ed-e49a-7c17-9c98-b1790b016707', 'to-cancel', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-cancel","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 34),
	('016f60ed-e49a-7c17-9dbe-af0c62538b23', 'to-confirm', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-confirm","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 35),
	('016f60ed-e49a-7c17-9e96-e58fd45241e5', 'to-replace', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-replace","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 36),
	('016f60ed-e49a-7c17-9f2d-4f35135f71ea', 'to-retry', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-retry","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 1, 37),
	('016f60ed-e49a-7c17-a074-c12fb0f47c97', 'to-supply', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-supply","receipt":"R-1"}', NULL, '2020-01-01 11:46:40.92295+00', 0, 38),
	('01a2f869-dbb4-7c2e-a541-33c56e46c955', 'bounced', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9250-6da69142aa3c","correlation_id":"016f60ed-e49a-7c17-9250-6da69142aa3c","kind":"command","round":1,"saga_id":"bounced","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.459337+00', 1, 39),
	('01a2f869-dbb4-7c2e-a9d6-31ea1d2cad0b', 'cancelled', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9316-29dea7f1435b","correlation_id":"016f60ed-e49a-7c17-9316-29dea7f1435b","kind":"command","round":1,"saga_id":"cancelled","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.460383+00', 0, 40),
	('01a2f869-dbb4-7c2e-ad00-e0806844407c', 'confirmed', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9415-78f7a939940f","correlation_id":"016f60ed-e49a-7c17-9415-78f7a939940f","kind":"command","round":1,"saga_id":"confirmed","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.460605+00', 0, 41),
	('01a2f869-dbb4-7c2e-b107-7a98499eff00', 'cut', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-95dc-3cb83390f11f","correlation_id":"016f60ed-e49a-7c17-95dc-3cb83390f11f","kind":"command","round":1,"saga_id":"cut","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.460718+00', 1, 42),
	('01a2f869-dbb4-7c2e-b575-767bb848e476', 'doubled', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-96f1-64b117b9f925","correlation_id":"016f60ed-e49a-7c17-96f1-64b117b9f925","kind":"command","round":1,"saga_id":"doubled","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.460844+00', 0, 43),
	('01a2f869-dbb4-7c2e-bb8d-ed21dafdab90', 'replaced', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-984f-7fe27933f136","correlation_id":"016f60ed-e49a-7c17-984f-7fe27933f136","kind":"command","round":1,"saga_id":"replaced","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461103+00', 1, 44),
	('01a2f869-dbb4-7c2e-bff6-686638a4aa0b', 'replaced-declined', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-99c9-857d0d27e2f8","correlation_id":"016f60ed-e49a-7c17-99c9-857d0d27e2f8","kind":"command","round":1,"saga_id":"replaced-declined","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461259+00', 0, 45),
	('01a2f869-dbb4-7c2f-83a6-3ca26f209ba4', 'replaced-undo', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9a41-9ab86951dc35","correlation_id":"016f60ed-e49a-7c17-9a41-9ab86951dc35","kind":"command","round":1,"saga_id":"replaced-undo","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461393+00', 0, 46),
	('01a2f869-dbb4-7c2f-879e-df645aa6e1c1', 'stopped', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9b4f-959616d6bd5a","correlation_id":"016f60ed-e49a-7c17-9b4f-959616d6bd5a","kind":"command","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461519+00', 0, 47),
	('01a2f869-dbb4-7c2f-8bb0-b66879487c73', 'to-cancel', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9c98-b1790b016707","correlation_id":"016f60ed-e49a-7c17-9c98-b1790b016707","kind":"command","round":1,"saga_id":"to-cancel","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461617+00', 1, 48),
	('01a2f869-dbb4-7c2f-8f96-2d9bf607cd22', 'to-confirm', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9dbe-af0c62538b23","correlation_id":"016f60ed-e49a-7c17-9dbe-af0c62538b23","kind":"command","round":1,"saga_id":"to-confirm","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461711+00', 1, 49),
	('01a2f869-dbb4-7c2f-93de-2257ab75138f', 'to-replace', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9e96-e58fd45241e5","correlation_id":"016f60ed-e49a-7c17-9e96-e58fd45241e5","kind":"command","round":1,"saga_id":"to-replace","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461804+00', 1, 50),
	('01a2f869-dbb4-7c2f-9772-8362aafa7304', 'to-retry', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-9f2d-4f35135f71ea","correlation_id":"016f60ed-e49a-7c17-9f2d-4f35135f71ea","kind":"command","round":1,"saga_id":"to-retry","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461902+00', 1, 51),
	('01a2f869-dbb4-7c2f-9b98-3da9ca36e962', 'to-supply', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e49a-7c17-a074-c12fb0f47c97","correlation_id":"016f60ed-e49a-7c17-a074-c12fb0f47c97","kind":"command","round":1,"saga_id":"to-supply","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:42.461998+00', 0, 52),
	('016f60ed-ec61-7c04-94a7-55798cb10b78', 'bounced', 'trip', 1, 'pay.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 53),
	('016f60ed-ec61-7c04-95f9-c5c517154dd5', 'bounced', 'trip', 2, 'pack.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 54),
	('016f60ed-ec61-7c04-962c-48c4607a0986', 'bounced', 'trip', 3, 'ship.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 55),
	('016f60ed-ec61-7c04-9784-141a891c2087', 'bounced', 'trip', 4, 'mail.Refused', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 56),
	('016f60ed-ec61-7c04-98f0-8ecff1d15557', 'cancelled', 'trip', 1, 'trip.Cancelled', 0, '{"trip":"cancelled","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 0, 57),
	('016f60ed-ec61-7c04-9946-b48dee0ff6d6', 'cut', 'trip', 1, 'pay.Refused', 0, '{"trip":"cut","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 58),
	('016f60ed-ec61-7c04-9a15-72eb8e17bf57', 'declined-late', 'trip', 2, 'pack.Refused', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 0, 59),
	('016f60ed-ec61-7c04-9b0d-5ebb42919584', 'overdue', 'trip', 3, 'trip.Cancelled', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 60),
	('016f60ed-ec61-7c04-9cc9-398e7a288265', 'overdue', 'trip', 4, 'trip.Booked', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 61),
	('016f60ed-ec61-7c04-9d85-ab3d6e5c100c', 'overdue', 'trip', 5, 'mail.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 1, 62),
	('016f60ed-ec61-7c04-9eb4-a6842e8fab59', 'replaced-undo', 'trip', 1, 'pay.Done', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 0, 63),
	('016f60ed-ec61-7c04-9fcf-ec5e1dba4360', 'replaced-undo', 'trip', 2, 'pack.Refused', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:46:42.91372+00', 0, 64),
	('016f60ed-fb6c-7c1e-8bc7-4f33ba29235b', 'doubled', 'trip', 1, 'pay.Done', 0, '{"trip":"doubled","receipt":"R-1"}', '{"command_id":"3be3c0a5-99a8-5aab-913b-e3c0a5b752b3"}', '2020-01-01 11:46:46.764497+00', 0, 65),
	('016f60ed-fb6c-7c1e-8caa-789cac0b0bdd', 'doubled', 'trip', 2, 'pay.Done', 0, '{"trip":"doubled","receipt":"R-1"}', '{"command_id":"b168fe51-b028-5236-8bb1-68fe51ba8577"}', '2020-01-01 11:46:46.764497+00', 0, 66),
	('016f60ed-fb6c-7c1e-8dee-ea47d2e3f2fa', 'replaced-declined', 'trip', 1, 'pay.Refused', 0, '{"trip":"replaced-declined","receipt":"R-1"}', '{"command_id":"f627638d-7341-5f49-b1f6-27638d041361"}', '2020-01-01 11:46:46.764497+00', 0, 67),
	('01a2f869-f075-7c1e-9c15-c93c2cf45062', 'stopped', 'seat', 1, 'seat.Released', 0, '{}', '{"causation_id":"016f60ed-fab4-7c0e-ae31-8c7c740e4e19","correlation_id":"016f60ed-e49a-7c17-9b4f-959616d6bd5a","kind":"compensation","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:47.737527+00', 0, 68),
	('016f60ed-ffdf-7c18-bc9f-e085565ee758', 'done', 'sale', 0, 'sale.Begun', 0, '{"sale":"done","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 1, 69),
	('016f60ed-ffdf-7c18-bd23-a32b4954fb0b', 'pay-busy', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-busy","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 1, 70),
	('016f60ed-ffdf-7c18-bee5-7ed5e7e6e7c5', 'pay-declined', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-declined","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 0, 71),
	('016f60ed-ffdf-7c18-bfc6-3d2cfd866e84', 'pay-down', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 0, 72),
	('016f60ed-ffdf-7c19-8073-7543937a052d', 'pay-down.fresh', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down.fresh","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 0, 73),
	('016f60ed-ffdf-7c19-81c1-aa3a63074370', 'pay-down.stopped', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down.stopped","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 1, 74),
	('016f60ed-ffdf-7c19-820c-aa846a801bf6', 'ship-declined.refund-down', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-declined.refund-down","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 1, 75),
	('016f60ed-ffdf-7c19-831e-3d7941d1b356', 'ship-down', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-down","receipt":"R-1"}', NULL, '2020-01-01 11:46:47.903466+00', 0, 76),
	('016f60ee-071b-7c2a-9b12-9ae0dff5d49f', 'pay-down.stopped', 'sale', 1, 'sale.Stopped', 0, '{"sale":"pay-down.stopped","receipt":"R-1"}', NULL, '2020-01-01 11:46:49.755974+00', 1, 77),
	('016f60ee-0f1b-7c34-9f3d-ffd4c3ebc1b3', 'T-1', 'till', 0, 'till.Sold', 0, '{"cents":1}', '{"causation_id":"016f60ee-0f1b-7c34-9e74-3a6437d6f572","correlation_id":"016f60ee-0f1b-7c34-9e74-3a6437d6f572"}', '2020-01-01 11:46:51.803634+00', 1, 78),
	('016f60ee-101c-7c30-81c8-264fa3a2b1f2', 'T-1', 'till', 1, 'till.Sold', 0, '{"before":1,"cents":2}', '{"causation_id":"016f60ee-101c-7c30-803b-82bafd508bfd","correlation_id":"016f60ee-101c-7c30-803b-82bafd508bfd"}', '2020-01-01 11:46:52.060679+00', 1, 79),
	('016f60ee-10be-7c06-bd87-7dbd1bb31084', 'T-1', 'till', 2, 'till.Sold', 0, '{"before":3,"cents":3}', '{"causation_id":"016f60ee-10be-7c06-bc21-113dd60d5ced","correlation_id":"016f60ee-10be-7c06-bc21-113dd60d5ced"}', '2020-01-01 11:46:52.222405+00', 1, 80),
	('016f60ee-117a-7c1e-986c-3d1b1af67ba0', 'T-2', 'till', 0, 'till.Sold', 0, '{"cents":1}', '{"causation_id":"016f60ee-117a-7c1e-9712-4f68fe828922","correlation_id":"016f60ee-117a-7c1e-9712-4f68fe828922"}', '2020-01-01 11:46:52.410999+00', 0, 81),
	('016f60ee-125d-7c15-af4b-f3f816c0a3c6', 'T-2', 'till', 1, 'till.Sold', 0, '{"before":1,"cents":2}', '{"causation_id":"016f60ee-125d-7c15-aed6-8aedb8b8a4b9","correlation_id":"016f60ee-125d-7c15-aed6-8aedb8b8a4b9"}', '2020-01-01 11:46:52.637955+00', 0, 82),
	('016f60ee-1369-7c31-9b3f-be2b43fe9591', 'T-2', 'till', 2, 'till.Sold', 0, '{"before":3,"cents":3}', '{"causation_id":"016f60ee-1369-7c31-9a08-c4c23de84535","correlation_id":"016f60ee-1369-7c31-9a08-c4c23de84535"}', '2020-01-01 11:46:52.905039+00', 0, 83),
	('016f60ed-e4e5-7c12-bd95-439998050873', 'T-1', 'till', 3, 'till.Sold', 0, '{"before":6,"cents":100}', '{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}', '2020-01-01 11:46:40.997525+00', 1, 87),
	('016f60ee-08ad-7c34-9c49-7e57d42b4e07', 'T-2', 'till', 3, 'stream.Closed', 0, '{}', NULL, '2020-01-01 11:46:50.157072+00', 0, 88),
	('016f60ee-095c-7c29-8717-78536a370c4a', 'C-1', 'customer', 0, 'customer.Joined', 0, '{"customer":"C-1","email":"ada@example.com"}', NULL, '2020-01-01 11:46:50.33265+00', 0, 89),
	('016f60ee-095c-7c29-88f8-d031dd40911e', 'C-2', 'customer', 0, 'customer.Joined', 0, '{"customer":"C-2","email":null}', NULL, '2020-01-01 11:46:50.33265+00', 1, 90),
	('016f60ee-0f74-7c10-892f-cf2c56387870', 'C-2', 'moontide.subject', 0, 'subject.Forgotten', 0, '{"subject":"C-2","tag":"customer","customer":"C-2"}', NULL, '2020-01-01 11:46:51.892525+00', 1, 91),
	('016f60ee-1bca-7c00-bc69-80164e269ee4', 'order1', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:46:55.05054+00', 0, 92),
	('016f60ee-1bca-7c00-bd33-e9a6a7bc7828', 'order1', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:46:55.05054+00', 0, 93),
	('016f60ee-1bca-7c00-beb5-f141f0f8e634', 'order1', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:46:55.05054+00', 0, 94),
	('016f60ee-1bca-7c00-bfa3-30cdf119c202', 'invoice1', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:46:55.05054+00', 1, 95),
	('016f60ee-1bca-7c01-80de-4cd1fd8a1073', 'cart1', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:46:55.05054+00', 0, 96),
	('016f60ee-2513-7c22-b9d5-12c4e1b3518f', 'order2', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:46:57.427413+00', 1, 97),
	('016f60ee-2513-7c22-bacf-e833fbca43b5', 'order2', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:46:57.427413+00', 1, 98),
	('016f60ee-2513-7c22-bb0a-33cfc1fdc948', 'order2', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:46:57.427413+00', 1, 99),
	('016f60ee-2513-7c22-bc96-101432e940ea', 'invoice2', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:46:57.427413+00', 0, 100),
	('016f60ee-2513-7c22-bd9d-e37bf99dd8cf', 'cart2', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:46:57.427413+00', 1, 101),
	('016f60ee-2fbb-7c2c-b424-b14079379b19', 'order3', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:47:00.1551+00', 0, 102),
	('016f60ee-2fbb-7c2c-b57f-7757bc11e5db', 'order3', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:47:00.1551+00', 0, 103);
INSERT INTO event_store VALUES
	('016f60ee-2fbb-7c2c-b6ed-72001dc751f0', 'order3', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:47:00.1551+00', 0, 104),
	('016f60ee-2fbb-7c2c-b7fc-2f1ef021bced', 'invoice3', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:47:00.1551+00', 1, 105),
	('016f60ee-2fbb-7c2c-b809-fdecd00d2235', 'cart3', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:47:00.1551+00', 0, 106),
	('016f60ee-30d7-7c1f-97f5-5bf82e8f3f33', 'K-1', 'card', 0, 'card.Frozen', 0, '{}', NULL, '2020-01-01 11:47:00.439562+00', 0, 107),
	('016f60ee-31a8-7c38-9a01-88fb47cb4aa8', 'V-1', 'visit', 0, 'visit.Begun', 0, '{"visit":"V-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:00.648724+00', 1, 108),
	('016f60ee-3246-7c20-be6b-dc3445794a05', 'T-1', 'tour', 0, 'tour.Begun', 0, '{"tour":"T-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:00.806864+00', 1, 109),
	('016f60ee-3cb1-7c05-abf9-15952019a11b', 'order4', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:47:03.473686+00', 1, 110),
	('016f60ee-3cb1-7c05-ac88-c757bec805d3', 'order4', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:47:03.473686+00', 1, 111),
	('016f60ee-3cb1-7c05-ad5e-58c24c1c07e9', 'order4', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:47:03.473686+00', 1, 112),
	('016f60ee-3cb1-7c05-aeae-879e35952326', 'invoice4', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:47:03.473686+00', 0, 113),
	('016f60ee-3cb1-7c05-af19-b255a2accfe6', 'cart4', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:47:03.473686+00', 1, 114),
	('016f60ee-3d8b-7c07-9ddc-f442e66b7e45', 'V-1', 'visit', 1, 'greet.Done', 0, '{"visit":"V-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:03.691996+00', 1, 115),
	('016f60ee-3e5c-7c15-b30f-d845a75a4bb8', 'T-1', 'tour', 1, 'stay.Done', 0, '{"tour":"T-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:03.900287+00', 1, 116),
	('016f60ee-4fd0-7c26-aaea-b68faf18d1d7', 'withdrawn', 'task', 0, 'task.Withdrawn', 0, '{}', NULL, '2020-01-01 11:47:08.368573+00', 1, 117),
	('016f60ee-4fd0-7c26-abc9-ccf39f8479bf', 'P-1', 'post', 0, 'post.Wanted', 0, '{"n":"plain"}', NULL, '2020-01-01 11:47:08.368573+00', 1, 118),
	('016f60ee-4fd0-7c26-ac39-4b176d7c8ec2', 'P-2', 'post', 0, 'post.Wanted', 0, '{"n":"refused"}', NULL, '2020-01-01 11:47:08.368573+00', 0, 119),
	('016f60ee-4fd0-7c26-add8-84cbe340cfe6', 'P-2', 'post', 1, 'post.Wanted', 0, '{"n":"plain"}', NULL, '2020-01-01 11:47:08.368573+00', 0, 120),
	('016f60ee-4fd0-7c26-aea3-1d642c22d3a6', 'P-3', 'post', 0, 'post.Wanted', 0, '{"after":"3h","n":"plain"}', NULL, '2020-01-01 11:47:08.368573+00', 1, 121),
	('016f60ee-53a0-7c31-b757-1f4ed6dfacde', 'error', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:09.344169+00', 1, 122),
	('016f60ee-5445-7c36-99a1-93fa8cbd5db4', 'error', 'fault', 1, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:09.509709+00', 1, 123),
	('016f60ee-54d5-7c18-8703-9472389f84e3', 'permanent', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:09.653445+00', 1, 124),
	('016f60ee-5552-7c33-9c71-18a0a64d5525', 'long', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:09.778176+00', 1, 125),
	('016f60ee-55b0-7c02-ae0f-1fea0a51b8b2', 'sql', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:09.872465+00', 1, 126),
	('016f60ee-560c-7c05-b657-185fce2aad88', 'unique', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:09.964911+00', 0, 127),
	('016f60ee-5673-7c19-aacc-50b007cc4e11', 'limit', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:10.067431+00', 0, 128),
	('016f60ee-56e5-7c25-92ab-4a8312df186d', 'upcast', 'fault', 0, 'fault.Typed', 0, '{"n":1}', NULL, '2020-01-01 11:47:10.181719+00', 1, 129),
	('016f60ee-56e5-7c25-93e3-1ec9d1c28340', 'revision', 'fault', 0, 'fault.Typed', 2, '{"n":1}', NULL, '2020-01-01 11:47:10.181719+00', 0, 130),
	('016f60ee-574f-7c12-a92f-a4a8ab22597e', 'error', 'fault', 2, 'fault.Passing', 0, '{}', NULL, '2020-01-01 11:47:10.287147+00', 1, 131),
	('016f60ee-574f-7c12-aa31-203c646391da', 'error', 'fault', 3, 'fault.Fatal', 0, '{}', NULL, '2020-01-01 11:47:10.287147+00', 1, 132),
	('016f60ee-574f-7c12-ab8c-f80866bc1f89', 'C-1', 'fault', 0, 'fault.Called', 0, '{}', NULL, '2020-01-01 11:47:10.287147+00', 0, 133),
	('016f60ee-574f-7c12-ac3c-5dde7d39239d', 'key', 'fault', 0, 'fault.Shaped', 0, '{"key":true}', NULL, '2020-01-01 11:47:10.287147+00', 0, 134),
	('016f60ee-574f-7c12-add7-d1c260b6c3c3', 'state', 'fault', 0, 'fault.Shaped', 0, '{"key":"state","n":"text"}', NULL, '2020-01-01 11:47:10.287147+00', 0, 135),
	('016f60ee-574f-7c12-ae53-253279156efc', 'B-1', 'box', 0, 'box.Ordered', 0, '{"shipping":"B-1"}', NULL, '2020-01-01 11:47:10.287147+00', 1, 136),
	('016f60ee-574f-7c12-afaf-d40548f43915', 'B-2', 'box', 0, 'box.Ordered', 0, '{"shipping":"B-2"}', NULL, '2020-01-01 11:47:10.287147+00', 0, 137),
	('016f60ee-574f-7c12-b0e6-1ebd1ea6653a', 'B-1', 'box', 1, 'box.Packed', 0, '{"parcel":"P-1","shipping":"B-1"}', NULL, '2020-01-01 11:47:10.287147+00', 1, 138),
	('016f60ee-574f-7c12-b165-5813384fec45', 'P-1', 'parcel', 0, 'parcel.Scanned', 0, '{"n":1,"parcel":"P-1"}', NULL, '2020-01-01 11:47:10.287147+00', 1, 139),
	('016f60ee-574f-7c12-b2f4-4e29ae4ca6f9', 'P-2', 'parcel', 0, 'parcel.Scanned', 0, '{"n":2,"parcel":"P-2"}', NULL, '2020-01-01 11:47:10.287147+00', 0, 140),
	('016f60ee-574f-7c12-b3a9-b1c27828ee74', 'P-2', 'parcel', 1, 'parcel.Scanned', 0, '{"n":3,"parcel":"P-2"}', NULL, '2020-01-01 11:47:10.287147+00', 0, 141),
	('016f60ee-574f-7c12-b459-86a1d3687738', 'B-1', 'bill', 0, 'bill.Due', 0, '{}', NULL, '2020-01-01 11:47:10.287147+00', 1, 142),
	('016f60ee-574f-7c12-b576-a793618eeb7e', 'rejected', 'bill', 0, 'bill.Due', 0, '{}', NULL, '2020-01-01 11:47:10.287147+00', 1, 143),
	('01a2f86a-5c06-7c2a-bd0b-7bd4d746cc12', 'B-1', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ee-574f-7c12-b459-86a1d3687738","correlation_id":"016f60ee-574f-7c12-b459-86a1d3687738"}', '2020-01-01 11:47:10.873077+00', 1, 144),
	('016f60f7-3742-7c39-80d5-e6b8e1950faa', 'B-1', 'bill', 1, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 145),
	('016f60f7-3742-7c39-8167-306ce3ea400c', 'B-1', 'bill', 2, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 146),
	('016f60f7-3742-7c39-826a-fe5cc684ff82', 'B-1', 'bill', 3, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 147),
	('016f60f7-3742-7c39-83f5-68e495dda451', 'B-1', 'bill', 4, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 148),
	('016f60f7-3742-7c39-8456-d46d50e1adc2', 'B-1', 'bill', 5, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 149),
	('016f60f7-3742-7c39-853c-6ae41ad63ded', 'B-1', 'bill', 6, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 150),
	('016f60f7-3742-7c39-8657-8c20970a5598', 'B-1', 'bill', 7, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 151),
	('016f60f7-3742-7c39-8746-b4ede72ddcd1', 'B-1', 'bill', 8, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 152),
	('016f60f7-3742-7c39-885a-60beaaecb342', 'B-1', 'bill', 9, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 153),
	('016f60f7-3742-7c39-89d0-6d55247f66e0', 'B-1', 'bill', 10, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 154),
	('016f60f7-3742-7c39-8a02-cfcc43b98ac0', 'B-1', 'bill', 11, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 155),
	('016f60f7-3742-7c39-8b6b-84a15723bf1f', 'B-1', 'bill', 12, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 156),
	('016f60f7-3742-7c39-8cc2-0aeec2a1a496', 'B-1', 'bill', 13, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 157),
	('016f60f7-3742-7c39-8da4-c58305fd89bf', 'B-1', 'bill', 14, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 158),
	('016f60f7-3742-7c39-8e7c-c82c41c970c8', 'B-1', 'bill', 15, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 159),
	('016f60f7-3742-7c39-8f11-a5f32dac3320', 'B-1', 'bill', 16, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 160),
	('016f60f7-3742-7c39-9067-acf10356b8d0', 'B-1', 'bill', 17, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 161),
	('016f60f7-3742-7c39-918f-48591ecc9a4c', 'B-1', 'bill', 18, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 162),
	('016f60f7-3742-7c39-9256-6c9375566f9b', 'B-1', 'bill', 19, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 163),
	('016f60f7-3742-7c39-935e-f36b9cbe6d8c', 'B-1', 'bill', 20, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:51.906008+00', 1, 164),
	('016f60fa-1c8c-7c13-a195-0139d7958bf1', 'unprocessed', 'sale', 0, 'sale.Begun', 0, '{"sale":"unprocessed","receipt":"R-1"}', NULL, '2020-01-01 12:00:01.67603+00', 0, 165);
INSERT INTO high_water_mark_store VALUES
	('read-model-topics', 0, NULL, NULL, 0, NULL, NULL),
	('event-capture', 39, NULL, NULL, 0, '01a2f86a-6b7d-8c12-9f55-ccdb1875d9f4', '2027-01-09 03:07:45.715613+00'),
	('event-store', 164, NULL, NULL, 0, '01a2f86a-6b7d-8c12-9f55-ccdb1875d9f4', '2027-01-09 03:07:45.934251+00');
INSERT INTO kiosk_events VALUES
	('016f60ee-1466-7c0a-b601-1d609fa22fa5', 'K-1', 'kiosk', 0, 'till.Sold', 0, '{"cents":1}', '{"causation_id":"016f60ee-1466-7c0a-b5bb-d84c7e818819","correlation_id":"016f60ee-1466-7c0a-b5bb-d84c7e818819"}', '2020-01-01 11:46:53.158987+00', 0, 84),
	('016f60ee-1582-7c0e-87c3-88eda998ecdc', 'K-1', 'kiosk', 1, 'till.Sold', 0, '{"before":1,"cents":2}', '{"causation_id":"016f60ee-1582-7c0e-862d-c30524c83427","correlation_id":"016f60ee-1582-7c0e-862d-c30524c83427"}', '2020-01-01 11:46:53.442095+00', 0, 85),
	('016f60ee-168c-7c0e-96c5-d0ac9f06e56c', 'K-1', 'kiosk', 2, 'till.Sold', 0, '{"before":3,"cents":3}', '{"causation_id":"016f60ee-168c-7c0e-9501-ce265216f5e3","correlation_id":"016f60ee-168c-7c0e-9501-ce265216f5e3"}', '2020-01-01 11:46:53.708869+00', 0, 86);
INSERT INTO kiosk_snapshots VALUES
	('c6324068-168c-8c0e-9748-cb691870464e', 'K-1', 'kiosk', 1, 1, '{"cents":3}', '2020-01-01 11:46:53.708869+00');
INSERT INTO moontide_call_keys VALUES
	('44ec3005-9eb8-52ff-b477-2e33eefb0cc6', '1 okfefC5LT31i4Wv3wkRqOGvG vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.620823+00'),
	('513264e1-a4b9-5aa9-ab07-b36fcc224787', '1 eXcaJwwDKW0yYZzAHXqDc54d vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.620823+00'),
	('5b3e4ede-94a3-5158-bbde-7c4e65501db0', '1 N-ik8Lhpi_E8bG4B8-punHM0 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.620823+00'),
	('9f3cba4c-6a66-57b3-b802-98804e9ff367', '1 mqWCTpe2xazPj-ICzm_Fjaat vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.620823+00'),
	('196fdc42-6155-56ed-9ece-404818c667fa', '1 3HFzRDqOTTZCKjN3Rc6rkSvH r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.701779+00'),
	('ddd29a07-0b5f-5705-a84f-1d86a2a7e932', '1 gvpcdxz2vGZcw4-reRfN1aC7 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.701779+00'),
	('fe4b4d58-1589-5515-b4d6-50b45fed0f89', '1 CcRIK3GbRk_ejlUOQzhJm3v_ r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.701779+00'),
	('31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', '1 wdjg69NvR8HJWoMhg19Ix_LF OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.734164+00'),
	('dbe5b99b-9f94-5564-8a74-2217a1279767', '1 8p73M4psHihN4NA2UGu78KxV 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:16.736169+00'),
	('13b3ac6d-fcbb-548b-909f-292893e7f2e8', '1 wnlSfvwcBQsybKqGVsFYp60l vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('22e7b8c6-63f8-542f-8f05-9f92367f7ec7', '1 5VbZJMjaD4v9tP17q5LQhBB2 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('31d3cbcc-5cfd-5c5d-b815-545e6c53b826', '1 fXMGNv6bSw0-HWOAH3HonzDT vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('37309e99-415a-5c17-ae8d-0540ba86e0aa', '1 Q8RFkYjf_wV_0EldGQ0bUIlJ vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('57c1add0-e0c3-5151-bbf3-6d4cce4ea3e8', '1 PBGtHa5EbvrnBoSxYo8Jiyby vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('a567ba78-2e80-5a1b-a83b-b0c8153159eb', '1 Ep1nATR24tocvwG0pHl7vvQ6 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', '1 Kqjp1R-NU0hL8BKVuoArpsbS vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('e89d6993-a3ff-56db-a45a-f6d6a0458743', '1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.020165+00'),
	('0bdd741e-55e1-5a92-abc6-0e5a9ebd5896', '1 vsKDahQcgRFM8-_AabET2N-6 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.178063+00'),
	('3265aa53-e77f-5d16-8666-d7f336311d25', '1 AVydeznYfd9O7iuy9dwrR0mo r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.178063+00'),
	('c08b61a8-12d4-54c6-852b-15407d5d28fc', '1 V6zKs8aUHtjSlAzIySUYZyFc r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.178063+00'),
	('12468693-b9d9-511f-b475-ed8dee574a8f', '1 7yOt8WBODrTtoKeodKtDwAeL OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.242508+00'),
	('db9fad80-a2d5-5f0e-b1b4-30dcfcdb38af', '1 19D7j5RDyVEefk7P3PaR6iQx 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:49.253002+00'),
	('c8d8cf9f-f0a2-5f5a-85d5-5d66b694e64c', '1 _9NENScGxJ-QFDQVp-AkqII9 OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:51.264374+00'),
	('7831ce69-9890-5bf9-a092-b02738113d48', '1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:51.416532+00'),
	('a4897bd0-a6b2-5860-8661-2b323aa9aec7', '1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE
2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR
', '2020-01-01 11:47:09.140363+00'),
	('1d70d723-88f4-5f55-a9fc-885242ac83cc', '1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE
2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR
', '2020-01-01 11:47:09.180917+00'),
	('fe46256f-9906-8f90-aaba-9116ed89437a', '1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj JDgQfTJu_FO-G-91wb0n8c7_
2 M9R_xVNQbXZnUH-lm038yl4O GvHM4h09IZfqBBcdSELDTjjh b4MdpHKLzCwScg5ft20HSIg1
', '2020-01-01 11:47:12.399299+00'),
	('32f2bce3-4c16-50dd-809e-d3cee548b921', '1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A
', '2020-01-01 11:53:21.925479+00'),
	('8a276971-7932-51e0-bbb1-ca9fa9723721', '1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A
', '2020-01-01 11:56:41.894853+00');
INSERT INTO moontide_closed_streams VALUES
	(88, 'till', 'T-2', '2020-01-01 11:46:50.157072+00', NULL);
INSERT INTO moontide_command_digests VALUES
	('00000000-0000-4000-8000-0000000000c1', 'ZCnbOgJWjJg0cMVM4BI62sCC', '2020-01-01 11:46:41.014292+00');
INSERT INTO moontide_erased_events VALUES
	('016f60ee-095c-7c29-88f8-d031dd40911e', '31bffc51-b75a-55d2-a859-faae67bf37be');
INSERT INTO moontide_erasures VALUES
	('31bffc51-b75a-55d2-a859-faae67bf37be', 'customer', 'C-2', 'partial', '2020-01-01 11:46:51.738037+00', '2020-01-01 11:46:51.738037+00', 'value 11 73f ae0bfe8cb74bb109 2
value 5 a0d df2e4be31fda6c7a 1
value 7 2fb 9b55499b9808f1af 1
value 3 7e2 a37537d2d0d01103 1
events 01a2f86a-0e80-7c32-9f47-d796b8ab6803
');
INSERT INTO moontide_event_tags VALUES
	('76b8dd8c7eced4be6c4a7fd32fccd24a', 89),
	('c7a3c297637232e5a623ebc6b334ccd5', 90);
INSERT INTO moontide_failure_traces VALUES
	(21, '01a2f869-8671-7c3b-a20a-28daa7ad46cc', 'event-store', 0, 763646887640320190, -8141781667692919076, 'handlers/sagas.lua:46'),
	(-1, '016f6055-961b-7c09-9dae-df77b9a65de9', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '9f3cba4c-6a66-57b3-b802-98804e9ff367', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'fe4b4d58-1589-5515-b4d6-50b45fed0f89', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'dbe5b99b-9f94-5564-8a74-2217a1279767', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-3, 'f1b1f926-8da8-5b7e-88d9-57c4b89885ee', '', 0, 0, -1269551680429701713, 'handlers/faults.lua:6 in fail
handlers/faults.lua:51'),
	(-2, '01a2f869-c2b9-7c2e-b216-00488acd741f', '', 0, 0, -8141773971111521599, 'handlers/sagas.lua:49'),
	(-1, '31d3cbcc-5cfd-5c5d-b815-545e6c53b826', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'e89d6993-a3ff-56db-a45a-f6d6a0458743', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'c08b61a8-12d4-54c6-852b-15407d5d28fc', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '12468693-b9d9-511f-b475-ed8dee574a8f', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '7831ce69-9890-5bf9-a092-b02738113d48', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '016f60ee-4f6a-7c2a-8bb2-4dd50cbbbf60', '', 0, 0, -4619838219381920570, 'handlers/bills.lua:5'),
	(-1, '016f60ee-49ed-7c1d-bad0-f50faf42fbe6', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '016f60ee-48c2-7c2e-82e4-7160be284a46', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '016f60ee-459f-7c16-bacb-c81c459556ad', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '016f60ee-462b-7c2d-a1cb-c81c451b7a3a', '', 0, 0, 9152331484995162150, 'handlers/tasks.lua:9
handlers/tasks.lua:17'),
	(-1, '016f60ee-4ef9-7c3f-aaae-df77b981e0d0', '', 0, 0, -7651929572351300942, 'handlers/tasks.lua:18'),
	(-1, '016f60ee-493c-7c22-abe4-7160be5aef80', '', 0, 0, 9152331484995162150, 'handlers/tasks.lua:9
handlers/tasks.lua:17'),
	(-1, '016f60ee-469d-7c04-a4cb-c81c4526bc82', '', 0, 0, -7651920776258275254, 'handlers/tasks.lua:10
handlers/tasks.lua:17'),
	(-1, '016f60ee-474d-7c3a-83cb-c81c4559c372', '', 0, 0, -7651929572351300942, 'handlers/tasks.lua:18'),
	(122, '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 1, -6956844413262410447, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:9
handlers/faults.lua:21'),
	(124, '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 1, 1260639052295524485, 1200920825872714725, 'handlers/faults.lua:10
handlers/faults.lua:21'),
	(125, '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 1, -3609413354578155725, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:11
handlers/faults.lua:21'),
	(126, '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 1, -9050969604196334177, -6560171485704905531, 'handlers/faults.lua:12
handlers/faults.lua:21'),
	(129, '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', 'event-store', 1, 4945551810424718543, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:27
handlers/faults.lua:30'),
	(131, '01a2f869-8671-7c3b-9bfe-14c16095c02f', 'event-store', 1, -6956844413262410447, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:9
handlers/faults.lua:21'),
	(34, '01a2f869-8671-7c3b-8696-70ced1158d76', 'event-capture', 0, -921489088196968374, -4619838219381920570, 'handlers/bills.lua:5'),
	(35, '01a2f869-8671-7c3b-8696-70ced1158d76', 'event-capture', 0, -2731034756654619542, -4619838219381920570, 'handlers/bills.lua:5'),
	(133, '01a2f869-8671-7c3b-9e8b-028985c9bac5', 'event-store', 0, 931798831395837748, 1196137950290943000, 'handlers/faults.lua:40'),
	(132, '01a2f869-8671-7c3b-9cb3-e549e0dbe232', 'event-store', 1, -6956844413262410447, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:9
handlers/faults.lua:21');
INSERT INTO moontide_hlc_checkpoint VALUES
	('moontide-44', 103407236621008899),
	('moontide-52', 103407236768923648),
	('moontide-58', 103407236867948547),
	('moontide-54', 103407884802916354),
	('moontide-57', 103407891416023054),
	('moontide-8', 103407891523502086),
	('moontide-56', 103407891671810054),
	('moontide-1', 103407891754385409),
	('moontide-41', 103407892681981953),
	('moontide-51', 103407893151416323);
INSERT INTO moontide_inbox VALUES
	('f941e0ea-d88c-575b-980c-62a6a20ad580', 'letters', NULL, 'm-1', 0, '2020-01-01 11:45:01.444261+00');
INSERT INTO moontide_inbox_letters VALUES
	('f1b1f926-8da8-5b7e-88d9-57c4b89885ee', '01a2f869-d476-7c18-ae88-11ab0d3400f8', 'letters', 'map failed: handlers/faults.lua:6: unreadable', 7, '2020-01-01 11:45:01.444261+00');
INSERT INTO moontide_inbox_marks VALUES
	('letters', 0, 'redis:letters
redis
moontide-letters', 0, 2, 2736837673052308396, '1799464014372-0');
INSERT INTO moontide_inbox_parts VALUES
	('f1b1f926-8da8-5b7e-88d9-57c4b89885ee', 0, 'position', '\x', '\x313739393436343031343337322d30'),
	('f1b1f926-8da8-5b7e-88d9-57c4b89885ee', 1, 'header', '\x776562686f6f6b2d6964', '\x6d2d32'),
	('f1b1f926-8da8-5b7e-88d9-57c4b89885ee', 2, 'header', '\x6576656e742d74797065', '\x6c65747465722e5265636569766564'),
	('f1b1f926-8da8-5b7e-88d9-57c4b89885ee', 3, 'body', '\x', '\x7b226e223a327d');
INSERT INTO moontide_inbox_sources VALUES
	('letters', NULL, 0, '2020-01-01 11:45:01.540512+00');
INSERT INTO moontide_inbox_state VALUES
	('letters', '2020-01-01 11:45:01.444261+00', NULL, 1, 0, 0, 0, 1),
	('letters#read', '2020-01-01 11:45:01.482259+00', NULL, 0, 0, 0, 0, 0);
INSERT INTO moontide_job_details VALUES
	('016f6055-961b-7c09-9dae-df77b9a65de9', 3, 'retried', NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:20.599006Z","error":"error: handlers/tasks.lua:8: unlucky 40b1898e-1e02-5d82-abef-d557a613f440"}
{"attempt":2,"at":"2020-01-01T11:45:01.314384Z","error":"error: handlers/tasks.lua:8: unlucky 40b1898e-1e02-5d82-abef-d557a613f440"}
'),
	('9f3cba4c-6a66-57b3-b802-98804e9ff367', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:16.681050Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:01.419965Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:16.738376Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:01.422325Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('fe4b4d58-1589-5515-b4d6-50b45fed0f89', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:16.717661Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:01.426060Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('dbe5b99b-9f94-5564-8a74-2217a1279767', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:16.740491Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:01.428378Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('31d3cbcc-5cfd-5c5d-b815-545e6c53b826', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:49.112493Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:49.112493Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('e89d6993-a3ff-56db-a45a-f6d6a0458743', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:49.112493Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('c08b61a8-12d4-54c6-852b-15407d5d28fc', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:49.208668Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('12468693-b9d9-511f-b475-ed8dee574a8f', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:49.260344Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('7831ce69-9890-5bf9-a092-b02738113d48', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:51.459209Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('016f60ee-4b6c-7c3f-91cb-c81c45e126c1', 0, 'kept', NULL, NULL, NULL),
	('016f60ee-4cca-7c04-b1cb-c81c45019aa0', -5, NULL, NULL, NULL, NULL),
	('016f60ee-4e64-7c2c-907a-9edba99fb937', -1, 'first', NULL, NULL, NULL),
	('016f60ee-4f6a-7c2a-8bb2-4dd50cbbbf60', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.048814Z","error":"error: handlers/bills.lua:5: unpaid ed16189f-14de-5779-a092-9832578ccb22"}
'),
	('016f60ee-49ed-7c1d-bad0-f50faf42fbe6', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.070379Z","error":"error: handlers/tasks.lua:8: unlucky be4842d1-76a1-5890-b929-7a3b64b7b125"}
'),
	('016f60f4-02d6-7c3a-a9e4-7160bedb18e9', NULL, NULL, NULL, 1, '{"attempt":1,"at":"2020-01-01T11:56:51.659345Z","error":"crash: the worker stopped responding during this attempt, and its lease expired"}
'),
	('016f60ee-459f-7c16-bacb-c81c459556ad', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.139521Z","error":"error: handlers/tasks.lua:8: unlucky fc5e6491-4076-56e2-a291-dd1b427af2f5"}
'),
	('016f60ee-48c2-7c2e-82e4-7160be284a46', NULL, NULL, NULL, 1, '{"attempt":1,"at":"2020-01-01T11:47:09.077477Z","error":"error: handlers/tasks.lua:8: unlucky ee5cf9fb-dbe5-546c-940b-abb388cbd35c"}
'),
	('016f6055-9780-7c2a-b2f8-9aafb5c56dd2', NULL, NULL, NULL, 1, '{"attempt":0,"at":"2020-01-01T11:47:09.081185Z","error":"expired: the job is older than max_age; last error: none"}
'),
	('016f60ee-462b-7c2d-a1cb-c81c451b7a3a', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.161352Z","error":"error: handlers/tasks.lua:9: never"}
'),
	('016f60ee-4ef9-7c3f-aaae-df77b981e0d0', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.164160Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}
'),
	('016f60f3-fe88-7c19-b5f8-9aafb55a2afe', NULL, NULL, 'expired: the job is older than max_age; last error: none', 1, '{"attempt":0,"at":"2020-01-01T11:56:53.069464Z","error":"expired: the job is older than max_age; last error: none"}
'),
	('016f60ee-469d-7c04-a4cb-c81c4526bc82', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.174996Z","error":"error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7"}
'),
	('016f60ee-493c-7c22-abe4-7160be5aef80', NULL, NULL, NULL, 1, '{"attempt":1,"at":"2020-01-01T11:47:09.165365Z","error":"error: handlers/tasks.lua:9: never"}
{"attempt":1,"at":"2020-01-01T11:47:09.176485Z","error":"error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology"}
'),
	('016f60ee-474d-7c3a-83cb-c81c4559c372', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:09.184098Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}
');
INSERT INTO moontide_job_listeners VALUES
	('fees', NULL, NULL),
	('orphans', NULL, NULL),
	('welcome', NULL, NULL),
	('tasks', NULL, NULL),
	('ordered', NULL, NULL),
	('retried', NULL, NULL),
	('watched', NULL, NULL),
	('sale:pay', NULL, NULL),
	('sale:pay:compensation', NULL, NULL),
	('sale:ship', NULL, NULL),
	('sale:mail', NULL, NULL),
	('resting', NULL, '2020-01-01 11:47:05.324009+00'),
	('urgent', NULL, NULL);
INSERT INTO moontide_job_requests OVERRIDING SYSTEM VALUE VALUES
	(1, '4cc1b8f1-4002-48c8-8fc5-e2ff16475862', 'task.Unknown', '{"n":1}', '{"priority":-1}', '2027-01-09 03:07:27.275462+00', 'blocked', 0, NULL, 'the scripts do not declare this type with store = "typed"'),
	(2, '8e89dce0-b4e7-488e-b03e-53aa068aa686', 'task.Due', '{"n":2}', '{"priority":-1}', '2027-01-09 03:07:27.27855+00', 'failed', 0, NULL, 'payload.n: expected text, got 2; see event type "task.Due" (handlers/tasks.lua:48)'),
	(3, '3a20bc03-cbe1-4e60-87ce-f32f32ecc22a', 'fee.Due', '{"n":3}', '{"priority":-1}', '2027-01-09 03:07:46.424202+00', 'pending', 0, NULL, NULL);
INSERT INTO moontide_job_uniques VALUES
	('retried', '2020-01-01 09:00:19.355647+00', '016f6055-961b-7c09-9dae-df77b9a65de983fac3ea-35cc-5c10-b6e3-e225ab4957ba'),
	('kept', '2020-01-01 11:47:07.245354+00', '016f60ee-4b6c-7c3f-91cb-c81c45e126c17f79912f-8f97-588b-a29b-12b5591089ef'),
	('first', '2020-01-01 11:47:08.004445+00', '016f60ee-4e64-7c2c-907a-9edba99fb9374116bb9a-5fe0-5a6e-bc3f-ec7fdbf20595');
INSERT INTO moontide_jobs VALUES
	('016f6055-5d59-7c0c-beb9-359f50167a35', 'orphans', 'task.Orphaned', '016f6055-5d59-7c0c-bd15-08463589f669', 13, NULL, '2020-01-01 10:00:04.825976+00', 'scheduled', '2020-01-01 10:00:04.825976+00', 0, NULL, NULL, NULL, NULL),
	('01a2f86a-0e80-7c32-a05e-fb7010177419', 'welcome', 'welcome.Due', '01a2f86a-0e80-7c32-9ebc-11f8ad97df14', 142, 'C-1', '2020-01-01 13:46:51.333205+00', 'scheduled', '2020-01-01 13:46:51.333205+00', 0, NULL, NULL, NULL, NULL),
	('01a2f86a-0e80-7c32-a153-d7dcae91a358', 'welcome', 'welcome.Due', '01a2f86a-0e80-7c32-9f47-d796b8ab6803', 144, 'C-2', '2020-01-01 13:46:51.333205+00', 'scheduled', '2020-01-01 13:46:51.333205+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-4b6c-7c3f-91cb-c81c45e126c1', 'tasks', 'task.Due', '016f60ee-4b6a-7c02-9b14-c1f9bc0ed83a', 12, NULL, '2020-01-01 13:47:07.244313+00', 'scheduled', '2020-01-01 13:47:07.244313+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-4cca-7c04-b1cb-c81c45019aa0', 'tasks', 'task.Due', '016f60ee-4cca-7c04-b09c-0f26fd6e8c1a', 14, NULL, '2020-01-01 13:47:07.594648+00', 'scheduled', '2020-01-01 13:47:07.594648+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-4d86-7c34-b17a-9edba99ef2e8', 'resting', 'task.Paused', '016f60ee-4d85-7c20-a442-fb7674321b5d', 13, NULL, '2020-01-01 11:47:07.782232+00', 'pending', '2020-01-01 11:47:07.782232+00', 0, NULL, NULL, NULL, NULL),
	('44ec3005-9eb8-52ff-b477-2e33eefb0cc6', 'sale:pay', 'moontide:call', '44ec3005-9eb8-52ff-b477-2e33eefb0cc6', 39, 'mail-down.early', '2020-01-01 09:00:16.560786+00', 'done', '2020-01-01 09:00:16.672129+00', 1, NULL, NULL, '2020-01-01 09:00:16.60718+00', NULL),
	('513264e1-a4b9-5aa9-ab07-b36fcc224787', 'sale:pay', 'moontide:call', '513264e1-a4b9-5aa9-ab07-b36fcc224787', 55, 'ship-declined.refund-down.early', '2020-01-01 09:00:16.560786+00', 'done', '2020-01-01 09:00:16.672129+00', 1, NULL, NULL, '2020-01-01 09:00:16.60718+00', NULL),
	('5b3e4ede-94a3-5158-bbde-7c4e65501db0', 'sale:pay', 'moontide:call', '5b3e4ede-94a3-5158-bbde-7c4e65501db0', 39, 'ship-down.early', '2020-01-01 09:00:16.560786+00', 'done', '2020-01-01 09:00:16.672129+00', 1, NULL, NULL, '2020-01-01 09:00:16.60718+00', NULL),
	('016f60ee-4e64-7c2c-907a-9edba99fb937', 'resting', 'task.Paused', '016f60ee-4e61-7c1a-a326-f203ce9b91b6', 13, NULL, '2020-01-01 11:47:08.004379+00', 'pending', '2019-07-05 11:47:08.004379+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-4f6a-7c2a-8bb2-4dd50cbbbf60', 'fees', 'fee.Due', '00000000-0000-4000-8000-0000000000c1', 7, NULL, '2020-01-01 11:47:08.266645+00', 'failed', '2020-01-01 11:47:09.047221+00', 1, NULL, 'error: handlers/bills.lua:5: unpaid ed16189f-14de-5779-a092-9832578ccb22', '2020-01-01 11:47:09.040159+00', NULL),
	('016f60ee-44d0-7c02-bacb-c81c45211b3c', 'tasks', 'task.Due', '016f60ee-44d0-7c02-b9d1-e4963eeec3e7', 13, NULL, '2020-01-01 11:47:05.552983+00', 'done', '2020-01-01 11:47:09.053255+00', 1, NULL, NULL, '2020-01-01 11:47:09.053249+00', NULL),
	('016f60ee-4aa7-7c1e-a1d0-f50faff4fca7', 'ordered', 'task.Ordered', '016f60ee-4aa7-7c1e-a066-779fbfb8a018', 13, 'O-1', '2020-01-01 11:47:07.047983+00', 'held', '2020-01-01 11:47:07.047983+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-49ed-7c1d-bad0-f50faf42fbe6', 'ordered', 'task.Ordered', '016f60ee-49ec-7c2c-884c-e85a01c672c6', 12, 'O-1', '2020-01-01 11:47:06.861407+00', 'failed', '2020-01-01 11:47:09.069701+00', 1, NULL, 'error: handlers/tasks.lua:8: unlucky be4842d1-76a1-5890-b929-7a3b64b7b125', '2020-01-01 11:47:09.063095+00', NULL),
	('196fdc42-6155-56ed-9ece-404818c667fa', 'sale:ship', 'moontide:call', '196fdc42-6155-56ed-9ece-404818c667fa', 78, 'ship-declined.refund-down.early', '2020-01-01 09:00:16.68774+00', 'done', '2020-01-01 09:00:16.711947+00', 1, NULL, NULL, '2020-01-01 09:00:16.696027+00', NULL),
	('ddd29a07-0b5f-5705-a84f-1d86a2a7e932', 'sale:ship', 'moontide:call', 'ddd29a07-0b5f-5705-a84f-1d86a2a7e932', 62, 'mail-down.early', '2020-01-01 09:00:16.68774+00', 'done', '2020-01-01 09:00:16.711947+00', 1, NULL, NULL, '2020-01-01 09:00:16.696027+00', NULL),
	('016f60ee-48c2-7c2e-82e4-7160be284a46', 'watched', 'task.Watched', '016f60ee-48c1-7c0c-b6ea-8b38894559ed', 12, NULL, '2020-01-01 11:47:06.562461+00', 'failed', '2020-01-01 11:47:09.141379+00', 1, NULL, 'error: handlers/tasks.lua:8: unlucky ee5cf9fb-dbe5-546c-940b-abb388cbd35c', '2020-01-01 11:47:09.075882+00', NULL),
	('016f6055-9780-7c2a-b2f8-9aafb5c56dd2', 'urgent', 'task.Urgent', '016f6055-977a-7c25-aa22-b61a87d3a0f3', 13, NULL, '2020-01-01 09:00:19.712595+00', 'failed', '2020-01-01 11:47:09.145328+00', 0, NULL, 'expired: the job is older than max_age; last error: none', NULL, NULL),
	('016f60ee-462b-7c2d-a1cb-c81c451b7a3a', 'tasks', 'task.Due', '016f60ee-462a-7c20-b03f-3529cf9cd888', 14, NULL, '2020-01-01 11:47:05.899019+00', 'failed', '2020-01-01 11:47:09.16102+00', 1, NULL, 'error: handlers/tasks.lua:9: never', '2020-01-01 11:47:09.160372+00', NULL),
	('016f60ee-4ef9-7c3f-aaae-df77b981e0d0', 'retried', 'task.Retried', '016f60ee-4ef8-7c24-88ca-cc2a7b3660c6', 13, NULL, '2020-01-01 11:47:08.153347+00', 'delayed', '2020-01-01 12:47:09.163871+00', 1, NULL, 'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1', '2020-01-01 11:47:09.070955+00', NULL),
	('016f60ee-469d-7c04-a4cb-c81c4526bc82', 'tasks', 'task.Due', '016f60ee-469d-7c04-a317-49df4c3a01b4', 13, NULL, '2020-01-01 11:47:06.01397+00', 'failed', '2020-01-01 11:47:09.174749+00', 1, NULL, 'error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7', '2020-01-01 11:47:09.174122+00', NULL),
	('016f6055-961b-7c09-9dae-df77b9a65de9', 'retried', 'task.Retried', '016f6055-961b-7c09-9c76-b95843268468', 12, NULL, '2020-01-01 09:00:19.35558+00', 'delayed', '2020-01-01 12:45:01.31369+00', 2, NULL, 'error: handlers/tasks.lua:8: unlucky 40b1898e-1e02-5d82-abef-d557a613f440', '2020-01-01 11:45:01.311683+00', NULL),
	('016f60ee-4825-7c0a-bfcb-c81c45f5c12e', 'tasks', 'task.Due', '016f60ee-4822-7c1e-8bbe-843236bdc623', 14, NULL, '2020-01-01 11:47:06.40525+00', 'delayed', '2020-01-01 12:47:09.182681+00', 0, NULL, 'snooze: handlers/tasks.lua:11: snoozed for 3600s', '2020-01-01 11:47:09.181867+00', NULL),
	('9f3cba4c-6a66-57b3-b802-98804e9ff367', 'sale:pay', 'moontide:call', '9f3cba4c-6a66-57b3-b802-98804e9ff367', 38, 'pay-down.early', '2020-01-01 09:00:16.560786+00', 'delayed', '2020-01-01 12:45:01.416587+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:01.324389+00', NULL),
	('31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', 'sale:pay:compensation', 'moontide:call', '31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', 78, 'ship-declined.refund-down.early', '2020-01-01 09:00:16.725534+00', 'delayed', '2020-01-01 12:45:01.421909+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:01.332117+00', NULL),
	('fe4b4d58-1589-5515-b4d6-50b45fed0f89', 'sale:ship', 'moontide:call', 'fe4b4d58-1589-5515-b4d6-50b45fed0f89', 62, 'ship-down.early', '2020-01-01 09:00:16.68774+00', 'delayed', '2020-01-01 12:45:01.425679+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:01.337957+00', NULL),
	('dbe5b99b-9f94-5564-8a74-2217a1279767', 'sale:mail', 'moontide:call', 'dbe5b99b-9f94-5564-8a74-2217a1279767', 88, 'mail-down.early', '2020-01-01 09:00:16.725534+00', 'delayed', '2020-01-01 12:45:01.427976+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:01.346117+00', NULL),
	('13b3ac6d-fcbb-548b-909f-292893e7f2e8', 'sale:pay', 'moontide:call', '13b3ac6d-fcbb-548b-909f-292893e7f2e8', 28, 'done', '2020-01-01 11:46:48.897414+00', 'done', '2020-01-01 11:46:49.096241+00', 1, NULL, NULL, '2020-01-01 11:46:48.990114+00', NULL),
	('22e7b8c6-63f8-542f-8f05-9f92367f7ec7', 'sale:pay', 'moontide:call', '22e7b8c6-63f8-542f-8f05-9f92367f7ec7', 33, 'ship-down', '2020-01-01 11:46:48.897414+00', 'done', '2020-01-01 11:46:49.096241+00', 1, NULL, NULL, '2020-01-01 11:46:48.990114+00', NULL),
	('37309e99-415a-5c17-ae8d-0540ba86e0aa', 'sale:pay', 'moontide:call', '37309e99-415a-5c17-ae8d-0540ba86e0aa', 49, 'ship-declined.refund-down', '2020-01-01 11:46:48.897414+00', 'done', '2020-01-01 11:46:49.096241+00', 1, NULL, NULL, '2020-01-01 11:46:48.990114+00', NULL),
	('a567ba78-2e80-5a1b-a83b-b0c8153159eb', 'sale:pay', 'moontide:call', 'a567ba78-2e80-5a1b-a83b-b0c8153159eb', 36, 'pay-declined', '2020-01-01 11:46:48.897414+00', 'done', '2020-01-01 11:46:49.096241+00', 1, NULL, NULL, '2020-01-01 11:46:48.990114+00', NULL),
	('31d3cbcc-5cfd-5c5d-b815-545e6c53b826', 'sale:pay', 'moontide:call', '31d3cbcc-5cfd-5c5d-b815-545e6c53b826', 32, 'pay-down', '2020-01-01 11:46:48.897414+00', 'delayed', '2020-01-01 12:46:49.101833+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:48.990114+00', NULL),
	('57c1add0-e0c3-5151-bbf3-6d4cce4ea3e8', 'sale:pay', 'moontide:call', '57c1add0-e0c3-5151-bbf3-6d4cce4ea3e8', 32, 'pay-busy', '2020-01-01 11:46:48.897414+00', 'delayed', '2020-01-01 12:46:49.101833+00', 0, NULL, 'snooze: handlers/sagas.lua:13: snoozed for 3600s; requests that had succeeded: 1', '2020-01-01 11:46:48.990114+00', NULL),
	('0bdd741e-55e1-5a92-abc6-0e5a9ebd5896', 'sale:ship', 'moontide:call', '0bdd741e-55e1-5a92-abc6-0e5a9ebd5896', 72, 'ship-declined.refund-down', '2020-01-01 11:46:49.148224+00', 'done', '2020-01-01 11:46:49.199113+00', 1, NULL, NULL, '2020-01-01 11:46:49.169812+00', NULL),
	('3265aa53-e77f-5d16-8666-d7f336311d25', 'sale:ship', 'moontide:call', '3265aa53-e77f-5d16-8666-d7f336311d25', 51, 'done', '2020-01-01 11:46:49.148224+00', 'done', '2020-01-01 11:46:49.199113+00', 1, NULL, NULL, '2020-01-01 11:46:49.169812+00', NULL),
	('c08b61a8-12d4-54c6-852b-15407d5d28fc', 'sale:ship', 'moontide:call', 'c08b61a8-12d4-54c6-852b-15407d5d28fc', 56, 'ship-down', '2020-01-01 11:46:49.148224+00', 'delayed', '2020-01-01 12:46:49.207776+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:49.169812+00', NULL),
	('12468693-b9d9-511f-b475-ed8dee574a8f', 'sale:pay:compensation', 'moontide:call', '12468693-b9d9-511f-b475-ed8dee574a8f', 72, 'ship-declined.refund-down', '2020-01-01 11:46:49.224933+00', 'delayed', '2020-01-01 12:46:49.259349+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:49.240026+00', NULL),
	('db9fad80-a2d5-5f0e-b1b4-30dcfcdb38af', 'sale:mail', 'moontide:call', 'db9fad80-a2d5-5f0e-b1b4-30dcfcdb38af', 77, 'done', '2020-01-01 11:46:49.224933+00', 'done', '2020-01-01 11:46:49.264292+00', 1, NULL, NULL, '2020-01-01 11:46:49.24779+00', NULL),
	('a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', 'sale:pay', 'moontide:call', 'a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', 40, 'pay-down.stopped', '2020-01-01 11:46:48.897414+00', 'done', '2020-01-01 11:46:51.121204+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:48.990114+00', NULL),
	('e89d6993-a3ff-56db-a45a-f6d6a0458743', 'sale:pay', 'moontide:call', 'e89d6993-a3ff-56db-a45a-f6d6a0458743', 38, 'pay-down.fresh', '2020-01-01 11:46:48.897414+00', 'done', '2020-01-01 11:46:51.373788+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:48.990114+00', NULL),
	('c8d8cf9f-f0a2-5f5a-85d5-5d66b694e64c', 'sale:pay:compensation', 'moontide:call', 'c8d8cf9f-f0a2-5f5a-85d5-5d66b694e64c', 40, 'pay-down.stopped', '2020-01-01 11:46:51.121204+00', 'done', '2020-01-01 11:46:51.419528+00', 1, NULL, NULL, '2020-01-01 11:46:51.245931+00', NULL),
	('7831ce69-9890-5bf9-a092-b02738113d48', 'sale:pay', 'moontide:call', '7831ce69-9890-5bf9-a092-b02738113d48', 38, 'pay-down.fresh', '2020-01-01 11:46:51.373788+00', 'delayed', '2020-01-01 12:46:51.453453+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:51.4079+00', NULL),
	('016f60ee-459f-7c16-bacb-c81c459556ad', 'tasks', 'task.Due', '016f60ee-459f-7c16-b954-b005f0f45aef', 12, NULL, '2020-01-01 11:47:05.759888+00', 'failed', '2020-01-01 11:47:09.139001+00', 1, NULL, 'error: handlers/tasks.lua:8: unlucky fc5e6491-4076-56e2-a291-dd1b427af2f5', '2020-01-01 11:47:09.13837+00', NULL),
	('016f60ee-493c-7c22-abe4-7160be5aef80', 'watched', 'task.Watched', '016f60ee-493c-7c22-aaa5-0ed6a52da5c3', 14, NULL, '2020-01-01 11:47:06.684633+00', 'failed', '2020-01-01 11:47:09.176273+00', 1, NULL, 'error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology', '2020-01-01 11:47:09.16456+00', NULL),
	('016f60ee-474d-7c3a-83cb-c81c4559c372', 'tasks', 'task.Due', '016f60ee-474b-7c12-ba82-c6f770e21b58', 13, NULL, '2020-01-01 11:47:06.189752+00', 'failed', '2020-01-01 11:47:09.182681+00', 1, NULL, 'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1', '2020-01-01 11:47:09.178041+00', NULL),
	('016f60f7-3908-7c00-92cb-c81c45e68dd2', 'tasks', 'task.Due', '016f60f7-3906-7c3b-8a8a-69d5a7a8cd98', 12, NULL, '2020-01-01 11:56:52.36027+00', 'delayed', '2020-01-01 11:56:53.499468+00', 0, NULL, 'conflict: postponed, wait 4 of 18: canceling statement due to lock timeout; in while updating tuple (0,1) in relation "tallies" (SQLSTATE 55P03)', NULL, NULL),
	('016f60f3-fe88-7c19-b5f8-9aafb55a2afe', 'urgent', 'task.Urgent', '016f60f3-fe87-7c29-91c6-cc804da62653', 12, NULL, '2020-01-01 11:53:20.776082+00', 'running', '2020-01-01 11:57:03.103913+00', 0, '016f60f7-3bef-7c15-9d0e-c80dbe6230e0', 'expired: the job is older than max_age; last error: none', NULL, NULL),
	('016f60f4-02d6-7c3a-a9e4-7160bedb18e9', 'watched', 'task.Watched', '016f60f4-02d2-7c26-933e-e8c8a597cb43', 12, NULL, '2020-01-01 11:53:21.878343+00', 'failed', '2020-01-01 11:56:51.674039+00', 1, NULL, 'crash: the worker stopped responding during this attempt, and its lease expired', '2020-01-01 11:53:21.917146+00', NULL),
	('016f60f7-1009-7c3c-a4ae-df77b9803549', 'retried', 'task.Retried', '016f60f7-1008-7c08-9822-1eb04e618b0f', 12, NULL, '2020-01-01 11:56:41.865065+00', 'running', '2020-01-01 11:57:01.891107+00', 1, '016f60f7-101e-7c07-9efa-c63aaa1f66b4', NULL, '2020-01-01 11:56:41.886782+00', NULL);
INSERT INTO moontide_outbox_delays VALUES
	('01a2f86a-547a-7c0f-8b7b-d4df67b15575', 'post', '8cc0581f-f263-52b2-954f-754461fd2446', 'post.Send', NULL, NULL, '016f60ee-4fd0-7c26-aea3-1d642c22d3a6', '016f60ee-4fd0-7c26-aea3-1d642c22d3a6', '2020-01-01 11:47:08.981573+00', '{"after":"3h","n":"plain"}', '2020-01-01 11:47:08.995746+00', '2020-01-01 14:47:08.995746+00', 'P-3', NULL, NULL);
INSERT INTO moontide_outbox_publishers VALUES
	('partner', true, NULL, NULL, NULL),
	('post', false, NULL, NULL, NULL);
INSERT INTO moontide_saga_associations VALUES
	('shipping', 'parcel', 'P-1', 'B-1', '01a2f86a-5c06-7c2b-8e80-d5ffe22ae7c4', 0, 'event-store', 0);
INSERT INTO moontide_saga_revisions VALUES
	('01a2f869-9708-7c0a-9d04-6a3e352eb11a', 1),
	('01a2f869-9708-7c0a-9e93-e8bd5b35edc8', 1),
	('01a2f869-9d6c-7c2f-836a-8467d7f471ac', 1),
	('01a2f869-9d6c-7c2f-84f6-f2743fe808da', 1);
INSERT INTO moontide_saga_rounds VALUES
	('b168fe51-b028-5236-8bb1-68fe51ba8577', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'pay', 0, 'closed', 1, 0, NULL, NULL, NULL, NULL, NULL, 'second_success', '2020-01-01 11:46:47.669402+00', NULL, NULL),
	('196fdc42-6155-56ed-9ece-404818c667fa', '01a2f869-bd3f-7c39-bc8c-37e88280ef11', 'ship', 3, 'closed', 0, 0, NULL, NULL, '{"correlation_id":"016f6055-860d-7c39-9b52-d21cbe2e3000","causation_id":"01a2f869-bd3f-7c3a-8607-b36fcc224787","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}', 'rejection', '"declined"', NULL, NULL, NULL, NULL),
	('ddd29a07-0b5f-5705-a84f-1d86a2a7e932', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'ship', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-860d-7c39-9954-64b70067f4b0","causation_id":"01a2f869-bd3f-7c3a-8577-2e33eefb0cc6","saga_id":"mail-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}', 'success', '{"receipt":"ship"}', NULL, NULL, NULL, NULL),
	('44ec3005-9eb8-52ff-b477-2e33eefb0cc6', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-860d-7c39-9954-64b70067f4b0","causation_id":"016f6055-860d-7c39-9954-64b70067f4b0","saga_id":"mail-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('513264e1-a4b9-5aa9-ab07-b36fcc224787', '01a2f869-bd3f-7c39-bc8c-37e88280ef11', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-860d-7c39-9b52-d21cbe2e3000","causation_id":"016f6055-860d-7c39-9b52-d21cbe2e3000","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('5b3e4ede-94a3-5158-bbde-7c4e65501db0', '01a2f869-bd3f-7c39-be1b-56f27b19ef23', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-860d-7c39-9c95-d0aff4426897","causation_id":"016f6055-860d-7c39-9c95-d0aff4426897","saga_id":"ship-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('9f3cba4c-6a66-57b3-b802-98804e9ff367', '01a2f869-bd3f-7c39-ba0c-a50ab3400547', 'pay', 2, 'waiting', 2, 0, NULL, '{"results":{},"sale":"pay-down.early"}', '{"correlation_id":"016f6055-860d-7c39-9aa2-999f5426ac5e","causation_id":"016f6055-860d-7c39-9aa2-999f5426ac5e","saga_id":"pay-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', '01a2f869-bd3f-7c39-bc8c-37e88280ef11', 'pay', 2, 'waiting', 2, 0, '513264e1-a4b9-5aa9-ab07-b36fcc224787', '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down.early"}', '{"correlation_id":"016f6055-860d-7c39-9b52-d21cbe2e3000","causation_id":"01a2f869-bd3f-7c3a-8fce-404818c667fa","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"compensation","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('fe4b4d58-1589-5515-b4d6-50b45fed0f89', '01a2f869-bd3f-7c39-be1b-56f27b19ef23', 'ship', 2, 'waiting', 2, 0, NULL, '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down.early"}', '{"correlation_id":"016f6055-860d-7c39-9c95-d0aff4426897","causation_id":"01a2f869-bd3f-7c3a-87de-7c4e65501db0","saga_id":"ship-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('dbe5b99b-9f94-5564-8a74-2217a1279767', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'mail', 2, 'waiting', 2, 0, NULL, '{"results":{"pay":{"receipt":"pay"},"ship":{"receipt":"ship"}},"sale":"mail-down.early"}', '{"correlation_id":"016f6055-860d-7c39-9954-64b70067f4b0","causation_id":"01a2f869-bd3f-7c3a-904f-1d86a2a7e932","saga_id":"mail-down.early","saga_type":"sale","step":"mail","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('da937629-5a84-50c6-94da-937629a5cb7d', '01a2f869-dbb4-7c2e-b95a-469506169768', 'pay', 0, 'closed', 1, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('f627638d-7341-5f49-b1f6-27638d041361', '01a2f869-dbb4-7c2e-bdf0-e0e28d56afd1', 'pay', 0, 'closed', 1, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('31d3cbcc-5cfd-5c5d-b815-545e6c53b826', '01a2f869-f4e4-7c00-b36a-cfce3a1c3a23', 'pay', 1, 'waiting', 1, 0, NULL, '{"results":{},"sale":"pay-down"}', '{"correlation_id":"016f60ed-ffdf-7c18-bfc6-3d2cfd866e84","causation_id":"016f60ed-ffdf-7c18-bfc6-3d2cfd866e84","saga_id":"pay-down","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('57c1add0-e0c3-5151-bbf3-6d4cce4ea3e8', '01a2f869-f4e4-7c00-aff3-e1383aa315ad', 'pay', 2, 'waiting', 1, 1, NULL, '{"results":{},"sale":"pay-busy"}', '{"correlation_id":"016f60ed-ffdf-7c18-bd23-a32b4954fb0b","causation_id":"016f60ed-ffdf-7c18-bd23-a32b4954fb0b","saga_id":"pay-busy","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('13b3ac6d-fcbb-548b-909f-292893e7f2e8', '01a2f869-f4e4-7c00-ad13-f1b58236d010', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c18-bc9f-e085565ee758","causation_id":"016f60ed-ffdf-7c18-bc9f-e085565ee758","saga_id":"done","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('a567ba78-2e80-5a1b-a83b-b0c8153159eb', '01a2f869-f4e4-7c00-b19c-6bd28d59b473', 'pay', 3, 'closed', 0, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c18-bee5-7ed5e7e6e7c5","causation_id":"016f60ed-ffdf-7c18-bee5-7ed5e7e6e7c5","saga_id":"pay-declined","saga_type":"sale","step":"pay","kind":"command","round":1}', 'rejection', '"declined"', NULL, NULL, NULL, NULL),
	('e89d6993-a3ff-56db-a45a-f6d6a0458743', '01a2f869-f4e4-7c00-b5eb-687d4a1efabd', 'pay', 2, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c19-8073-7543937a052d","causation_id":"016f60ed-ffdf-7c19-8073-7543937a052d","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('db9fad80-a2d5-5f0e-b1b4-30dcfcdb38af', '01a2f869-f4e4-7c00-ad13-f1b58236d010', 'mail', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c18-bc9f-e085565ee758","causation_id":"01a2f869-f4e4-7c01-9366-d7f336311d25","saga_id":"done","saga_type":"sale","step":"mail","kind":"command","round":1}', 'success', '{"receipt":"mail"}', NULL, NULL, NULL, NULL),
	('22e7b8c6-63f8-542f-8f05-9f92367f7ec7', '01a2f869-f4e4-7c00-bba7-f0fe41e336d9', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c19-831e-3d7941d1b356","causation_id":"016f60ed-ffdf-7c19-831e-3d7941d1b356","saga_id":"ship-down","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('37309e99-415a-5c17-ae8d-0540ba86e0aa', '01a2f869-f4e4-7c00-b98a-840fdd57ebfc', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c19-820c-aa846a801bf6","causation_id":"016f60ed-ffdf-7c19-820c-aa846a801bf6","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('c08b61a8-12d4-54c6-852b-15407d5d28fc', '01a2f869-f4e4-7c00-bba7-f0fe41e336d9', 'ship', 1, 'waiting', 1, 0, NULL, '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down"}', '{"correlation_id":"016f60ed-ffdf-7c19-831e-3d7941d1b356","causation_id":"01a2f869-f4e4-7c01-8705-9f92367f7ec7","saga_id":"ship-down","saga_type":"sale","step":"ship","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', '01a2f869-f4e4-7c00-b732-a8a379b0d4da', 'pay', 2, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c19-81c1-aa3a63074370","causation_id":"016f60ed-ffdf-7c19-81c1-aa3a63074370","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('0bdd741e-55e1-5a92-abc6-0e5a9ebd5896', '01a2f869-f4e4-7c00-b98a-840fdd57ebfc', 'ship', 3, 'closed', 0, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c19-820c-aa846a801bf6","causation_id":"01a2f869-f4e4-7c01-888d-0540ba86e0aa","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"ship","kind":"command","round":1}', 'rejection', '"declined"', NULL, NULL, NULL, NULL),
	('3265aa53-e77f-5d16-8666-d7f336311d25', '01a2f869-f4e4-7c00-ad13-f1b58236d010', 'ship', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ed-ffdf-7c18-bc9f-e085565ee758","causation_id":"01a2f869-f4e4-7c01-869f-292893e7f2e8","saga_id":"done","saga_type":"sale","step":"ship","kind":"command","round":1}', 'success', '{"receipt":"ship"}', NULL, NULL, NULL, NULL),
	('12468693-b9d9-511f-b475-ed8dee574a8f', '01a2f869-f4e4-7c00-b98a-840fdd57ebfc', 'pay', 1, 'waiting', 1, 0, '37309e99-415a-5c17-ae8d-0540ba86e0aa', '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down"}', '{"correlation_id":"016f60ed-ffdf-7c19-820c-aa846a801bf6","causation_id":"01a2f869-f4e4-7c01-92c6-0e5a9ebd5896","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"compensation","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('7831ce69-9890-5bf9-a092-b02738113d48', '01a2f869-f4e4-7c00-b5eb-687d4a1efabd', 'pay', 1, 'waiting', 1, 0, NULL, '{"results":{},"sale":"pay-down.fresh"}', '{"correlation_id":"016f60ed-ffdf-7c19-8073-7543937a052d","causation_id":"016f60ed-ffdf-7c19-8073-7543937a052d","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":2}', NULL, NULL, NULL, NULL, NULL, NULL),
	('c8d8cf9f-f0a2-5f5a-85d5-5d66b694e64c', '01a2f869-f4e4-7c00-b732-a8a379b0d4da', 'pay', 3, 'closed', 1, 0, 'a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', NULL, '{"correlation_id":"016f60ed-ffdf-7c19-81c1-aa3a63074370","causation_id":"016f60ee-071b-7c2a-9b12-9ae0dff5d49f","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"compensation","round":1}', 'success', '{"receipt":"refund"}', NULL, NULL, NULL, NULL);
INSERT INTO moontide_schedules VALUES
	('hourly', 'va5WPlf3jpAXb8_Wu4DowQgN', '', NULL, 'every 1h', 'clock.Struck', '2020-01-01 12:00:00+00', '2020-01-01 11:00:00+00', '2027-01-09 03:06:55.356519+00', NULL, NULL, 0, NULL),
	('nightly', '47A1mV9lq0ggIN145Pjxrt-B', '', NULL, '0 3 * * * Europe/Oslo', 'clock.Struck', '2020-01-02 02:00:00+00', NULL, '2027-01-09 03:06:35.42968+00', '2020-01-01 09:00:09.264564+00', NULL, 0, NULL);
INSERT INTO moontide_schema VALUES
	(1, 2, '2027-01-09 03:06:34.218093+00', NULL);
INSERT INTO moontide_sources VALUES
	('table:shop', 3, 0, 1, 3, '2d84aa08000000002d8489190000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000', 5377184036784421658);
INSERT INTO moontide_state VALUES
	('installation', 'moontide:causes', '00000000', '0 '),
	('closable', 'till', '', ''),
	('closable', 'kiosk', '', ''),
	('delivery-generation', 'charges', 'listener', '0 01a2f869-8671-7c3b-8696-70ced1158d76'),
	('delivery-keyed', '01a2f869-8671-7c3b-8696-70ced1158d76', '', 'false'),
	('delivery-generation', 'bills', 'listener', '0 01a2f869-8671-7c3b-870a-ab71852204ec'),
	('delivery-keyed', '01a2f869-8671-7c3b-870a-ab71852204ec', '', 'false'),
	('delivery-generation', 'reminders', 'listener', '0 01a2f869-8671-7c3b-882e-0fbac2b5fff0'),
	('delivery-keyed', '01a2f869-8671-7c3b-882e-0fbac2b5fff0', '', 'false'),
	('delivery-generation', 'fine', 'saga', '0 01a2f869-8671-7c3b-8ebf-2643e6da7184'),
	('delivery-generation', 'toll', 'saga', '0 01a2f869-8671-7c3b-8fa6-a077ec7d7b67'),
	('delivery-generation', 'scribe', 'listener', '0 01a2f869-8671-7c3b-90f1-0787d41336f9'),
	('delivery-keyed', '01a2f869-8671-7c3b-90f1-0787d41336f9', '', 'false'),
	('delivery-generation', 'retired', 'listener', '0 01a2f869-8671-7c3b-9160-23274d59f936'),
	('delivery-keyed', '01a2f869-8671-7c3b-9160-23274d59f936', '', 'false'),
	('delivery-generation', 'mails', 'listener', '0 01a2f869-8671-7c3b-9266-a978f6be5047'),
	('delivery-keyed', '01a2f869-8671-7c3b-9266-a978f6be5047', '', 'true'),
	('delivery-generation', 'audit', 'listener', '0 01a2f869-8671-7c3b-9319-477d46b5d1df'),
	('delivery-keyed', '01a2f869-8671-7c3b-9319-477d46b5d1df', '', 'false'),
	('delivery-generation', 'ledger', 'listener', '0 01a2f869-8671-7c3b-9456-414a8f6243a9'),
	('delivery-keyed', '01a2f869-8671-7c3b-9456-414a8f6243a9', '', 'false'),
	('delivery-generation', 'books', 'listener', '0 01a2f869-8671-7c3b-9521-eef27544dd10'),
	('delivery-keyed', '01a2f869-8671-7c3b-9521-eef27544dd10', '', 'false'),
	('delivery-generation', 'archive', 'listener', '0 01a2f869-8671-7c3b-9669-fb774a0a41b6'),
	('delivery-keyed', '01a2f869-8671-7c3b-9669-fb774a0a41b6', '', 'false'),
	('delivery-generation', 'office', 'listener', '0 01a2f869-8671-7c3b-9720-f1751f36128a'),
	('delivery-keyed', '01a2f869-8671-7c3b-9720-f1751f36128a', '', 'false'),
	('delivery-generation', 'visit', 'saga', '0 01a2f869-8671-7c3b-980e-5bfa98732e16'),
	('delivery-generation', 'tour', 'saga', '0 01a2f869-8671-7c3b-9910-6518089f8f9f'),
	('delivery-generation', 'faults', 'listener', '0 01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1'),
	('delivery-keyed', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', '', 'false'),
	('delivery-generation', 'patient', 'listener', '0 01a2f869-8671-7c3b-9bfe-14c16095c02f'),
	('delivery-keyed', '01a2f869-8671-7c3b-9bfe-14c16095c02f', '', 'false'),
	('delivery-generation', 'halting', 'listener', '0 01a2f869-8671-7c3b-9cb3-e549e0dbe232'),
	('delivery-keyed', '01a2f869-8671-7c3b-9cb3-e549e0dbe232', '', 'false'),
	('delivery-generation', 'callers', 'listener', '0 01a2f869-8671-7c3b-9e8b-028985c9bac5'),
	('delivery-keyed', '01a2f869-8671-7c3b-9e8b-028985c9bac5', '', 'false'),
	('delivery-generation', 'sales', 'listener', '0 01a2f869-8671-7c3b-9f84-73d74a81e315'),
	('delivery-keyed', '01a2f869-8671-7c3b-9f84-73d74a81e315', '', 'false'),
	('delivery-generation', 'sale', 'saga', '0 01a2f869-8671-7c3b-a0b9-a082a4bf3305'),
	('delivery-generation', 'shipping', 'saga', '0 01a2f869-8671-7c3b-a104-d55c8a58a806'),
	('delivery-generation', 'alarm', 'saga', '0 01a2f869-8671-7c3b-a20a-28daa7ad46cc'),
	('delivery-generation', 'reception', 'listener', '0 01a2f869-8671-7c3b-a327-5e35fbc0160c'),
	('delivery-keyed', '01a2f869-8671-7c3b-a327-5e35fbc0160c', '', 'false'),
	('delivery-generation', 'counter', 'listener', '0 01a2f869-8671-7c3b-a403-f9c3b89c4965'),
	('delivery-keyed', '01a2f869-8671-7c3b-a403-f9c3b89c4965', '', 'false'),
	('delivery-generation', 'trip', 'saga', '0 01a2f869-8671-7c3b-a50f-0a3e9b5acdd0'),
	('release', '74sremNucRjUIkm-kcJPEQqK', '', '1 1'),
	('manifest', 'old-name', 'release', '1'),
	('manifest', 'dropped', 'release', '1'),
	('manifest', 'scribe', 'release', '1'),
	('manifest', 'retired', 'release', '1'),
	('manifest', 'rebuilt', 'release', '5'),
	('manifest', 'rebuilt-recoded', 'release', '5'),
	('manifest', 'fine', 'release', '5'),
	('manifest', 'tour', 'replies', '["fly","fly.Done","stay","stay.Done"]'),
	('manifest', 'mails', 'read revisions', '["order.Placed","0"]'),
	('manifest', 'audit', 'read revisions', '["order.Placed","0"]'),
	('manifest', 'archive', 'read revisions', '["Counted","0"]'),
	('manifest', 'files', 'read revisions', '["order.Closed","0"]'),
	('source', 'table:shop', 'saw-all', '1'),
	('tag-trigger', 'EVENT_STORE', '', '17847 164'),
	('tag-trigger', 'kiosk_events', '', '17848 164'),
	('manifest', 'toll', 'release', '5'),
	('manifest', 'charges', 'release', '5'),
	('manifest', 'bills', 'release', '5'),
	('manifest', 'reminders', 'release', '5'),
	('manifest', 'recoded', 'release', '5'),
	('manifest', 'mails', 'release', '5'),
	('manifest', 'audit', 'release', '5'),
	('manifest', 'ledger', 'release', '5'),
	('manifest', 'books', 'release', '5'),
	('manifest', 'old-name', 'facts', '["RkZ_hZUIj8IIs4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","qGwOXmcV1tw6zoHONrQIbly2","note.Written"]'),
	('manifest', 'dropped', 'facts', '["RkZ_h4afWwVcs4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","r4eZ0PpwVZu8b9K59QTlkhEG","note.Written"]'),
	('manifest', 'scribe', 'facts', '["RkZ_hNLyMZ3Is4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]'),
	('manifest', 'retired', 'facts', '["RkZ_hNLyMZ3Is4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]'),
	('manifest', 'visit', 'step-order', '["greet","book"]'),
	('job-listener', 'fees', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'welcome', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'tasks', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'resting', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'ordered', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('manifest', 'sale', 'step-order', '["pay","ship","pay","mail","ship","mail"]'),
	('job-listener', 'retried', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'watched', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'urgent', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'sale:pay', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'sale:pay:compensation', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('manifest', 'trip', 'step-order', '["seat","pay","seat","pack","seat","ship","seat","mail","pay","pack","pay","ship","pay","mail","pack","ship","pack","mail","ship","mail"]'),
	('job-listener', 'sale:ship', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('manifest', 'charges', 'version', 'RkZ_hk53CgNsTK61-3J0qGDd'),
	('manifest', 'charges', 'key', ''),
	('manifest', 'charges', 'strict', 'false'),
	('manifest', 'charges', 'script', 'handlers/bills.lua'),
	('manifest', 'charges', 'scope', '["RkZ_hk53CgNsTK61-3J0qGDd","false","event-capture",""]'),
	('manifest', 'charges', 'start', 'beginning'),
	('manifest', 'bills', 'version', 'RkZ_hGlagEGFTK61-3J0qGDd'),
	('manifest', 'bills', 'key', ''),
	('manifest', 'bills', 'strict', 'false'),
	('manifest', 'bills', 'script', 'handlers/bills.lua');
INSERT INTO moontide_state VALUES
	('manifest', 'bills', 'scope', '["RkZ_hGlagEGFTK61-3J0qGDd","false","event-store",""]'),
	('manifest', 'bills', 'start', 'beginning'),
	('manifest', 'reminders', 'version', 'RkZ_hDBlma7fTK61-3J0qGDd'),
	('manifest', 'reminders', 'key', ''),
	('manifest', 'reminders', 'strict', 'false'),
	('manifest', 'reminders', 'script', 'handlers/bills.lua'),
	('manifest', 'reminders', 'scope', '["RkZ_hDBlma7fTK61-3J0qGDd","false","event-store",""]'),
	('manifest', 'reminders', 'start', 'beginning'),
	('job-listener', 'sale:mail', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('manifest', 'recoded', 'key', ''),
	('manifest', 'recoded', 'strict', 'false'),
	('manifest', 'recoded', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'recoded', 'sources', '["event-store"]'),
	('manifest', 'rebuilt', 'key', ''),
	('manifest', 'rebuilt', 'strict', 'false'),
	('manifest', 'rebuilt', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'rebuilt', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'rebuilt', 'sources', '["event-store"]'),
	('manifest', 'rebuilt-recoded', 'key', ''),
	('manifest', 'rebuilt-recoded', 'strict', 'false'),
	('manifest', 'rebuilt-recoded', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'rebuilt-recoded', 'sources', '["event-store"]'),
	('manifest', 'old-name', 'version', 'RkZ_hZUIj8IIs4fGwkPP93hZ'),
	('manifest', 'old-name', 'key', ''),
	('manifest', 'old-name', 'strict', 'false'),
	('manifest', 'rebuilt-recoded', 'inputs', 'cdfbfa28f006cb2b99a0b6266e33a8e3'),
	('manifest', 'mails', 'facts', '["YD3-xpzfYcYXGJK1prZ8KDcs","3","true","4bc402dca60318b609e1e5fab4c90843","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'audit', 'facts', '["RkZ_h9ZSAColGJK1prZ8KDcs","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'ledger', 'facts', '["RkZ_h52Zqg-TGJK1prZ8KDcs","3","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]'),
	('manifest', 'fine', 'facts', '["GqRZj_xDE_mS2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Settled","note.Written"]'),
	('manifest', 'toll', 'facts', '["GqRZj_xDE_mS2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Settled","note.Written"]'),
	('manifest', 'copyist', 'facts', '["RkZ_hNLyMZ3I2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]'),
	('manifest', 'tour', 'step-order', '["stay","fly","fly","stay"]'),
	('manifest', 'card', 'applied revisions', '["card.Used","0"]'),
	('late-success', 'visit', 'step -KZiHfXfNL0cVVtg7HINFdx6 event-store', '144 0'),
	('manifest', 'old-name', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'old-name', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'old-name', 'sources', '["event-store"]'),
	('manifest', 'dropped', 'version', 'RkZ_h4afWwVcs4fGwkPP93hZ'),
	('manifest', 'dropped', 'key', ''),
	('manifest', 'dropped', 'strict', 'false'),
	('manifest', 'dropped', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'dropped', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'dropped', 'sources', '["event-store"]'),
	('delivery-generation', 'files', 'listener', '0 016f60ee-1799-7c1b-9443-aa2ac34ca59c'),
	('manifest', 'fine', 'key', ''),
	('delivery-keyed', '016f60ee-1799-7c1b-9443-aa2ac34ca59c', '', 'false'),
	('manifest', 'fine', 'strict', 'false'),
	('manifest', 'fine', 'script', 'handlers/changes.lua'),
	('manifest', 'fine', 'start', 'beginning'),
	('manifest', 'fine', 'deadlines', '[]'),
	('manifest', 'fine', 'replies', '[]'),
	('manifest', 'toll', 'key', ''),
	('manifest', 'toll', 'strict', 'false'),
	('manifest', 'toll', 'script', 'handlers/changes.lua'),
	('manifest', 'toll', 'start', 'beginning'),
	('manifest', 'toll', 'deadlines', '[]'),
	('manifest', 'toll', 'replies', '[]'),
	('manifest', 'scribe', 'version', 'RkZ_hNLyMZ3Is4fGwkPP93hZ'),
	('manifest', 'scribe', 'key', ''),
	('manifest', 'scribe', 'strict', 'false'),
	('manifest', 'scribe', 'script', 'handlers/changes.lua'),
	('manifest', 'scribe', 'scope', '["RkZ_hNLyMZ3Is4fGwkPP93hZ","false","event-store",""]'),
	('manifest', 'scribe', 'start', 'beginning'),
	('manifest', 'retired', 'version', 'RkZ_hNLyMZ3Is4fGwkPP93hZ'),
	('manifest', 'retired', 'key', ''),
	('manifest', 'retired', 'strict', 'false'),
	('manifest', 'retired', 'script', 'handlers/changes.lua'),
	('manifest', 'retired', 'scope', '["RkZ_hNLyMZ3Is4fGwkPP93hZ","false","event-store",""]'),
	('manifest', 'retired', 'start', 'beginning'),
	('manifest', 'mails', 'key', '4f850edc7bd3cb5a89d587c206397e85'),
	('manifest', 'mails', 'strict', 'false'),
	('manifest', 'mails', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'mails', 'start', 'now'),
	('manifest', 'audit', 'key', ''),
	('manifest', 'audit', 'strict', 'false'),
	('manifest', 'audit', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'audit', 'start', 'now'),
	('manifest', 'ledger', 'key', ''),
	('manifest', 'ledger', 'strict', 'false'),
	('manifest', 'ledger', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'ledger', 'start', 'now'),
	('manifest', 'books', 'key', ''),
	('manifest', 'books', 'strict', 'false'),
	('manifest', 'books', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'books', 'start', 'now'),
	('manifest', 'archive', 'key', ''),
	('manifest', 'archive', 'strict', 'false'),
	('manifest', 'archive', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'archive', 'start', 'now'),
	('manifest', 'office', 'key', ''),
	('manifest', 'office', 'strict', 'false'),
	('manifest', 'office', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'office', 'start', 'now'),
	('manifest', 'visit', 'key', ''),
	('manifest', 'visit', 'strict', 'false'),
	('manifest', 'visit', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'visit', 'start', 'now'),
	('manifest', 'visit', 'step BiSx-ag1V1FbpPmfTtSTR8Lq', 'removable step["book.Done"]'),
	('manifest', 'visit', 'successes of step BiSx-ag1V1FbpPmfTtSTR8Lq', '["book.Done"]');
INSERT INTO moontide_state VALUES
	('manifest', 'tour', 'key', ''),
	('manifest', 'tour', 'strict', 'false'),
	('manifest', 'tour', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'tour', 'start', 'now'),
	('manifest', 'tour', 'deadlines', '[]'),
	('manifest', 'tour', 'step tGHHorfLNsFL056i7FHi42rr', 'removable step["fly.Done"]'),
	('manifest', 'tour', 'successes of step tGHHorfLNsFL056i7FHi42rr', '["fly.Done"]'),
	('manifest', 'tour', 'step RsdeqQliazEYLb4aplvO--E_', 'removable step["stay.Done"]'),
	('manifest', 'tour', 'successes of step RsdeqQliazEYLb4aplvO--E_', '["stay.Done"]'),
	('manifest', 'faults', 'version', 'RkZ_hUu2O6dDvS3tSK2Y2SKo'),
	('manifest', 'faults', 'key', ''),
	('manifest', 'faults', 'table tallies', ''),
	('manifest', 'faults', 'strict', 'false'),
	('manifest', 'faults', 'script', 'handlers/faults.lua'),
	('manifest', 'faults', 'scope', '["RkZ_hUu2O6dDvS3tSK2Y2SKo","false","event-store",""]'),
	('release', '-QCfaC-dx46GOAGnHREpSmsk', '', '5 4'),
	('manifest', 'files', 'release', '5'),
	('manifest', 'files', 'facts', '["RkZ_hfoLHg6gmJ4GhGql9nB-","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]'),
	('manifest', 'mails', 'version', 'YD3-xpzfYcYXGJK1prZ8KDcs'),
	('manifest', 'faults', 'start', 'beginning'),
	('manifest', 'patient', 'version', 'RkZ_hMR7JqL8vS3tSK2Y2SKo'),
	('manifest', 'patient', 'key', ''),
	('manifest', 'patient', 'strict', 'false'),
	('manifest', 'patient', 'script', 'handlers/faults.lua'),
	('manifest', 'patient', 'scope', '["RkZ_hMR7JqL8vS3tSK2Y2SKo","false","event-store",""]'),
	('manifest', 'patient', 'start', 'beginning'),
	('manifest', 'halting', 'version', 'RkZ_hI-bJCsdvS3tSK2Y2SKo'),
	('manifest', 'halting', 'key', ''),
	('manifest', 'halting', 'strict', 'false'),
	('manifest', 'halting', 'script', 'handlers/faults.lua'),
	('manifest', 'halting', 'scope', '["RkZ_hI-bJCsdvS3tSK2Y2SKo","false","event-store",""]'),
	('manifest', 'halting', 'start', 'beginning'),
	('manifest', 'shapes', 'version', 'gXGR-U-9q1KOvS3tSK2Y2SKo'),
	('manifest', 'shapes', 'key', '4c1ca99cd3ab39e839353d36e98a8f42'),
	('manifest', 'shapes', 'key-core', '["gXGR-U-9q1KOvS3tSK2Y2SKo","4c1ca99cd3ab39e839353d36e98a8f42","e952e5445672945473ca77449bc6638e"]'),
	('manifest', 'shapes', 'strict', 'false'),
	('manifest', 'shapes', 'inputs', 'f2972e93b614e10c95718e5fd6e6bbdc'),
	('manifest', 'shapes', 'types 8RTbOm6Qb61gJRokuSg9Q0QD', '["fault.Shaped"]'),
	('manifest', 'shapes', 'sources', '["event-store"]'),
	('manifest', 'callers', 'version', 'RkZ_hgoDI372vS3tSK2Y2SKo'),
	('manifest', 'callers', 'key', ''),
	('manifest', 'callers', 'strict', 'false'),
	('manifest', 'callers', 'script', 'handlers/faults.lua'),
	('manifest', 'callers', 'scope', '["RkZ_hgoDI372vS3tSK2Y2SKo","false","event-store",""]'),
	('manifest', 'callers', 'start', 'beginning'),
	('manifest', 'sales', 'version', 'RkZ_hNvTs-TjvS3tSK2Y2SKo'),
	('manifest', 'sales', 'key', ''),
	('manifest', 'sales', 'strict', 'false'),
	('manifest', 'sales', 'script', 'handlers/faults.lua'),
	('manifest', 'sales', 'scope', '["RkZ_hNvTs-TjvS3tSK2Y2SKo","false","table:shop",""]'),
	('manifest', 'sales', 'start', 'beginning'),
	('manifest', 'sale', 'version', 'HFoznA1t2IfFONDQ9xNKIRyF'),
	('manifest', 'sale', 'key', ''),
	('manifest', 'sale', 'key-core', '["HFoznA1t2IfFONDQ9xNKIRyF","",""]'),
	('manifest', 'sale', 'strict', 'false'),
	('manifest', 'sale', 'script', 'handlers/sagas.lua'),
	('manifest', 'sale', 'scope', '["HFoznA1t2IfFONDQ9xNKIRyF","false","event-store",""]'),
	('manifest', 'sale', 'start', 'beginning'),
	('manifest', 'sale', 'deadlines', '[]'),
	('manifest', 'sale', 'step BrZE2Nk1iQmG6w_NXL7tV04C', 'required step[]'),
	('manifest', 'sale', 'successes of step BrZE2Nk1iQmG6w_NXL7tV04C', '[]'),
	('manifest', 'sale', 'step tfRAAgAsSZyK9Z63CFi7dxBx', 'required step[]'),
	('manifest', 'sale', 'successes of step tfRAAgAsSZyK9Z63CFi7dxBx', '[]'),
	('manifest', 'sale', 'step PhW90BWece2w_4xMBg6LOWVS', 'removable step[]'),
	('manifest', 'sale', 'successes of step PhW90BWece2w_4xMBg6LOWVS', '[]'),
	('manifest', 'sale', 'replies', '[]'),
	('manifest', 'shipping', 'version', '6GJ41mUEwSFbONDQ9xNKIRyF'),
	('manifest', 'shipping', 'key', ''),
	('manifest', 'shipping', 'key-core', '["6GJ41mUEwSFbONDQ9xNKIRyF","",""]'),
	('manifest', 'shipping', 'strict', 'false'),
	('manifest', 'shipping', 'script', 'handlers/sagas.lua'),
	('manifest', 'shipping', 'scope', '["6GJ41mUEwSFbONDQ9xNKIRyF","false","event-store",""]'),
	('manifest', 'shipping', 'start', 'beginning'),
	('manifest', 'shipping', 'deadlines', '[]'),
	('manifest', 'shipping', 'replies', '[]'),
	('manifest', 'alarm', 'version', '0rDKpK69tGd3ONDQ9xNKIRyF'),
	('manifest', 'alarm', 'key', ''),
	('manifest', 'alarm', 'key-core', '["0rDKpK69tGd3ONDQ9xNKIRyF","",""]'),
	('manifest', 'alarm', 'strict', 'false'),
	('manifest', 'alarm', 'script', 'handlers/sagas.lua'),
	('manifest', 'alarm', 'scope', '["0rDKpK69tGd3ONDQ9xNKIRyF","false","event-store",""]'),
	('manifest', 'alarm', 'start', 'beginning'),
	('manifest', 'alarm', 'deadlines', '["ring"]'),
	('manifest', 'alarm', 'replies', '[]'),
	('manifest', 'reception', 'version', 'RkZ_hLK1BISYIcwvrNcDuc7q'),
	('manifest', 'reception', 'key', ''),
	('manifest', 'reception', 'strict', 'false'),
	('manifest', 'reception', 'script', 'handlers/stores.lua'),
	('manifest', 'reception', 'scope', '["RkZ_hLK1BISYIcwvrNcDuc7q","false","event-store",""]'),
	('manifest', 'reception', 'start', 'beginning'),
	('manifest', 'counter', 'version', 'RkZ_hkBwh87abEsRdK8rMtvu'),
	('manifest', 'counter', 'key', ''),
	('manifest', 'counter', 'strict', 'false'),
	('manifest', 'counter', 'script', 'handlers/tasks.lua'),
	('manifest', 'counter', 'scope', '["RkZ_hkBwh87abEsRdK8rMtvu","false","event-store",""]'),
	('manifest', 'counter', 'start', 'beginning'),
	('manifest', 'trip', 'version', 'fMFTiUeDFHwF0tzpzptaDHJa'),
	('manifest', 'trip', 'key', ''),
	('manifest', 'trip', 'key-core', '["fMFTiUeDFHwF0tzpzptaDHJa","",""]'),
	('manifest', 'trip', 'strict', 'false');
INSERT INTO moontide_state VALUES
	('manifest', 'trip', 'script', 'handlers/trips.lua'),
	('manifest', 'trip', 'scope', '["fMFTiUeDFHwF0tzpzptaDHJa","false","event-store",""]'),
	('manifest', 'trip', 'start', 'beginning'),
	('manifest', 'trip', 'deadlines', '[]'),
	('manifest', 'trip', 'step qOcopJctc21ubhSiYT0D6G0I', 'required step[]'),
	('manifest', 'trip', 'successes of step qOcopJctc21ubhSiYT0D6G0I', '[]'),
	('manifest', 'trip', 'step BrZE2Nk1iQmG6w_NXL7tV04C', 'required step["pay.Done","pay.Refused"]'),
	('manifest', 'trip', 'successes of step BrZE2Nk1iQmG6w_NXL7tV04C', '["pay.Done"]'),
	('manifest', 'trip', 'step nC9GiZLZCBkJ24cVDALo_vId', 'required step["pack.Done","pack.Refused"]'),
	('manifest', 'trip', 'successes of step nC9GiZLZCBkJ24cVDALo_vId', '["pack.Done"]'),
	('manifest', 'trip', 'step tfRAAgAsSZyK9Z63CFi7dxBx', 'required step["ship.Done","ship.Refused"]'),
	('manifest', 'trip', 'successes of step tfRAAgAsSZyK9Z63CFi7dxBx', '["ship.Done"]'),
	('manifest', 'trip', 'step PhW90BWece2w_4xMBg6LOWVS', 'removable step["mail.Done","mail.Refused"]'),
	('manifest', 'trip', 'successes of step PhW90BWece2w_4xMBg6LOWVS', '["mail.Done"]'),
	('manifest', 'trip', 'replies', '["pay","pay.Done","pay","pay.Refused","pay","pay.Undone","pack","pack.Done","pack","pack.Refused","pack","pack.Undone","ship","ship.Done","ship","ship.Refused","mail","mail.Done","mail","mail.Refused"]'),
	('manifest', 'letters', 'webhook', 'letters'),
	('manifest', 'faults', 'file', 'bbec0b74'),
	('manifest', 'charges', 'read revisions', '["bill.Sent","0"]'),
	('manifest', 'bills', 'read revisions', '["bill.Due","0"]'),
	('manifest', 'reminders', 'read revisions', '["bill.Late","0"]'),
	('manifest', 'recoded', 'read revisions', '["note.Written","0"]'),
	('manifest', 'rebuilt', 'read revisions', '["note.Written","0"]'),
	('manifest', 'rebuilt-recoded', 'read revisions', '["note.Written","0"]'),
	('manifest', 'old-name', 'read revisions', '["note.Written","0"]'),
	('manifest', 'dropped', 'read revisions', '["note.Written","0"]'),
	('manifest', 'fine', 'steps', '[]'),
	('manifest', 'fine', 'confirmations', '[]'),
	('manifest', 'fine', 'id members', '[]'),
	('manifest', 'toll', 'steps', '[]'),
	('manifest', 'toll', 'confirmations', '[]'),
	('manifest', 'toll', 'id members', '[]'),
	('manifest', 'scribe', 'read revisions', '["note.Written","0"]'),
	('manifest', 'retired', 'read revisions', '["note.Written","0"]'),
	('manifest', 'ledger', 'read revisions', '["Counted","0"]'),
	('manifest', 'books', 'read revisions', '["Counted","0"]'),
	('manifest', 'visit', 'state', '["state","0"]'),
	('manifest', 'visit', 'confirmations', '[]'),
	('manifest', 'visit', 'compensation kinds', '[]'),
	('manifest', 'tour', 'read revisions', '["fly.Done","0","stay.Done","0","tour.Begun","0"]'),
	('manifest', 'tour', 'state', '["state","0"]'),
	('manifest', 'tour', 'confirmations', '[]'),
	('manifest', 'tour', 'compensation kinds', '[]'),
	('manifest', 'faults', 'read revisions', '["fault.Typed","1","fault.Raised","0"]'),
	('manifest', 'patient', 'read revisions', '["fault.Passing","0"]'),
	('manifest', 'halting', 'read revisions', '["fault.Fatal","0"]'),
	('manifest', 'shapes', 'read revisions', '["fault.Shaped","0"]'),
	('manifest', 'callers', 'read revisions', '["fault.Called","0"]'),
	('manifest', 'sales', 'read revisions', '["Sold","0"]'),
	('manifest', 'sale', 'read revisions', '["sale.Begun","0","sale.Stopped","0"]'),
	('manifest', 'sale', 'state', '["state","0"]'),
	('manifest', 'sale', 'steps', '["pay","sale:pay","ship","sale:ship","mail","sale:mail"]'),
	('manifest', 'sale', 'confirmations', '[]'),
	('manifest', 'sale', 'id members', '[]'),
	('manifest', 'sale', 'command kinds', '["pay","call","ship","call","mail","call"]'),
	('manifest', 'sale', 'compensation kinds', '["pay","call"]'),
	('manifest', 'shipping', 'read revisions', '["box.Ordered","0","box.Packed","0","parcel.Scanned","0"]'),
	('manifest', 'shipping', 'state', '["state","0"]'),
	('manifest', 'shipping', 'steps', '[]'),
	('manifest', 'shipping', 'confirmations', '[]'),
	('manifest', 'shipping', 'id members', '[]'),
	('manifest', 'alarm', 'read revisions', '["alarm.Set","0","alarm.Touched","0"]'),
	('manifest', 'alarm', 'state', '["state","0"]'),
	('manifest', 'alarm', 'steps', '[]'),
	('manifest', 'alarm', 'confirmations', '[]'),
	('manifest', 'alarm', 'id members', '[]'),
	('manifest', 'reception', 'read revisions', '["customer.Joined","0"]'),
	('manifest', 'counter', 'read revisions', '["post.Wanted","0","task.Withdrawn","0"]'),
	('manifest', 'trip', 'read revisions', '["mail.Done","0","mail.Refused","0","pack.Done","0","pack.Refused","0","pack.Undone","0","pay.Done","0","pay.Refused","0","pay.Undone","0","ship.Done","0","ship.Refused","0","trip.Booked","0","trip.Cancelled","0"]'),
	('manifest', 'trip', 'state', '["state","0"]'),
	('manifest', 'trip', 'steps', '["seat","hold","pay","pay.Do","pack","pack.Do","ship","ship.Do","mail","mail.Do"]'),
	('manifest', 'trip', 'confirmations', '["pay.Undone","pay","pack.Undone","pack"]'),
	('manifest', 'trip', 'id members', '["hold","trip","release","trip","pay.Undo","trip","pack.Undo","trip","ship.Do","trip","mail.Do","trip"]'),
	('manifest', 'trip', 'command kinds', '["seat","aggregate","pay","to","pack","to","ship","to","mail","to"]'),
	('manifest', 'trip', 'compensation kinds', '["seat","aggregate","pay","to","pack","to"]'),
	('manifest', 'till', 'applied revisions', '["stream.Closed","0","till.Sold","0"]'),
	('manifest', 'kiosk', 'applied revisions', '["stream.Closed","0","till.Sold","0"]'),
	('manifest', 'seat', 'applied revisions', '["seat.Held","0","seat.Released","0"]'),
	('manifest', 'subject.Forgotten', 'personal', '["customer","customer.Joined","email"]'),
	('applied-type', 'card', 'card.Used', ''),
	('applied-type', 'till', 'stream.Closed', ''),
	('applied-type', 'till', 'till.Sold', ''),
	('applied-type', 'kiosk', 'stream.Closed', ''),
	('applied-type', 'kiosk', 'till.Sold', ''),
	('applied-type', 'seat', 'seat.Held', ''),
	('applied-type', 'seat', 'seat.Released', ''),
	('job-route', '', '', 'marks'),
	('job-listener', 'fees', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'orphans', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'welcome', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'tasks', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'resting', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'ordered', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'retried', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'watched', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'urgent', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'sale:pay', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'sale:pay:compensation', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'sale:ship', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('job-listener', 'sale:mail', '74sremNucRjUIkm-kcJPEQqK', '20827'),
	('manifest', 'mails', 'key-core', '["YD3-xpzfYcYXGJK1prZ8KDcs","4f850edc7bd3cb5a89d587c206397e85","4bc402dca60318b609e1e5fab4c90843"]');
INSERT INTO moontide_state VALUES
	('manifest', 'mails', 'scope', '["YD3-xpzfYcYXGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'fine', 'read revisions', '["note.Settled","0","note.Written","0"]'),
	('manifest', 'fine', 'state', '["state","1"]'),
	('manifest', 'toll', 'state', '["state","1"]'),
	('manifest', 'new-name', 'release', '5'),
	('manifest', 'copyist', 'release', '5'),
	('manifest', 'archive', 'release', '5'),
	('manifest', 'orphans', 'release', '1+'),
	('manifest', 'fees', 'release', '5+'),
	('manifest', 'welcome', 'release', '5+'),
	('manifest', 'tasks', 'release', '5+'),
	('manifest', 'resting', 'release', '5+'),
	('manifest', 'ordered', 'release', '5+'),
	('manifest', 'retried', 'release', '5+'),
	('manifest', 'copyist', 'key', ''),
	('manifest', 'copyist', 'read revisions', '["note.Written","0"]'),
	('manifest', 'copyist', 'script', 'handlers/changes.lua'),
	('manifest', 'copyist', 'start', 'beginning'),
	('manifest', 'copyist', 'strict', 'false'),
	('release', 'jsdhyE1Xi0P39pUW2c_G4Idv', '', '2 2'),
	('manifest', 'audit', 'version', 'RkZ_h9ZSAColGJK1prZ8KDcs'),
	('manifest', 'audit', 'scope', '["RkZ_h9ZSAColGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'ledger', 'version', 'RkZ_h52Zqg-TGJK1prZ8KDcs'),
	('manifest', 'office', 'release', '5'),
	('manifest', 'visit', 'release', '5'),
	('manifest', 'ledger', 'scope', '["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]'),
	('manifest', 'books', 'version', 'RkZ_h52Zqg-TGJK1prZ8KDcs'),
	('manifest', 'books', 'scope', '["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]'),
	('manifest', 'archive', 'version', 'RkZ_h3Wj2CtLGJK1prZ8KDcs'),
	('manifest', 'archive', 'scope', '["RkZ_h3Wj2CtLGJK1prZ8KDcs","false","event-store","","cart"]'),
	('manifest', 'office', 'version', 'RkZ_hUuBavkPGJK1prZ8KDcs'),
	('manifest', 'office', 'scope', '["RkZ_hUuBavkPGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'watched', 'release', '5+'),
	('manifest', 'urgent', 'release', '5+'),
	('manifest', 'sale:pay', 'release', '5+'),
	('manifest', 'sale:pay:compensation', 'release', '5+'),
	('manifest', 'tour', 'release', '5'),
	('manifest', 'faults', 'release', '5'),
	('manifest', 'patient', 'release', '5'),
	('manifest', 'halting', 'release', '5'),
	('manifest', 'shapes', 'release', '5'),
	('manifest', 'callers', 'release', '5'),
	('manifest', 'sales', 'release', '5'),
	('manifest', 'sale', 'release', '5'),
	('manifest', 'shipping', 'release', '5'),
	('manifest', 'alarm', 'release', '5'),
	('manifest', 'reception', 'release', '5'),
	('manifest', 'counter', 'release', '5'),
	('manifest', 'trip', 'release', '5'),
	('manifest', 'card', 'release', '5'),
	('manifest', 'till', 'release', '5'),
	('manifest', 'kiosk', 'release', '5'),
	('manifest', 'seat', 'release', '5'),
	('manifest', 'archive', 'own-code', '["RkZ_h818xwLh6N9U1LxuozZ-","RkZ_h818xwLhABEhUse6cLvw",""]'),
	('manifest', 'files', 'version', 'RkZ_hfoLHg6gmJ4GhGql9nB-'),
	('manifest', 'files', 'key', ''),
	('manifest', 'files', 'strict', 'false'),
	('manifest', 'nightly', 'release', '5'),
	('manifest', 'charges', 'facts', '["RkZ_hk53CgNsTK61-3J0qGDd","5","false","","acG_LuvvkRzt79R5j-mZUFbq","","bill.Sent"]'),
	('manifest', 'bills', 'facts', '["RkZ_hGlagEGFTK61-3J0qGDd","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Due"]'),
	('manifest', 'reminders', 'facts', '["RkZ_hDBlma7fTK61-3J0qGDd","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Late"]'),
	('manifest', 'recoded', 'inputs', 'cdfbfa28f006cb2b99a0b6266e33a8e3'),
	('lost-type', 'card', 'card.Frozen', '106'),
	('manifest', 'new-name', 'key', ''),
	('manifest', 'new-name', 'strict', 'false'),
	('manifest', 'new-name', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'new-name', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'new-name', 'sources', '["event-store"]'),
	('rollback', '5', 'begun', ''),
	('rollback', '5', '', '3'),
	('passed-type', '01a2f869-8671-7c3b-9669-fb774a0a41b6 0 event-store', '*', '109 9223372036854775807 0 2 109 109 0 0 1:* 7:Counted 12:order.Closed'),
	('passed-type', '01a2f869-8671-7c3b-9319-477d46b5d1df 0 event-store', 'order.Refunded', '101 9223372036854775807 0 2 101 101 0 0 14:order.Refunded'),
	('passed-type', '01a2f869-8671-7c3b-9521-eef27544dd10 0 event-store', '01a2f86a-3c4e-7c25-b5f9-e1a3d586d9ea', '109 9223372036854775807 0 2 109 109 0 0 7:Counted= 7:invoice'),
	('manifest', 'new-name', 'read revisions', '["note.Written","0"]'),
	('manifest', 'toll', 'read revisions', '["note.Settled","0","note.Written","0"]'),
	('job-listener', 'fees', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'welcome', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'tasks', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'resting', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'ordered', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'retried', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'watched', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'urgent', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'sale:pay', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'sale:pay:compensation', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'sale:ship', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-listener', 'sale:mail', 'jsdhyE1Xi0P39pUW2c_G4Idv', '20827'),
	('job-gap', 'orphans', '088a5eda953d8b21 0', '{"since":1577869206625941,"until":0,"recorded":false,"type":"task.Orphaned"}'),
	('passed-type', '01a2f869-8671-7c3b-9456-414a8f6243a9 0 event-store', '01a2f86a-3c4e-7c25-b619-fe7d9b3885df', '109 9223372036854775807 0 2 109 109 0 0 7:Counted^ 5:order'),
	('passed-type', '01a2f869-8671-7c3b-9266-a978f6be5047 0 event-store', 'order.Refunded', '109 9223372036854775807 737710529943895637 2 109 109 0 0 14:order.Refunded'),
	('passed-type', '01a2f869-8671-7c3b-980e-5bfa98732e16 0 event-store', 'greet.Done', '109 9223372036854775807 3908611040562091079 2 109 109 0 0 10:greet.Done'),
	('manifest', 'visit', 'suspended-deadlines', '["remind"]'),
	('manifest', 'files', 'script', 'handlers/lib/desk.lua'),
	('left-type', '01a2f869-8671-7c3b-9669-fb774a0a41b6', '*', '["","event-store","109 109 109","aggregate","cart","heir",""]'),
	('release', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '', '3 3'),
	('manifest', 'recoded', 'version', 'RkZ_hPPtaUBs2FnnZ3y5KXt4'),
	('manifest', 'recoded', 'facts', '["RkZ_hPPtaUBs2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","9RZkN2zUNroHhuNG-d7CLS91","note.Written"]'),
	('manifest', 'rebuilt', 'facts', '["Oo8Jfn62v8902FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","50rYH2TdC_1OCLN59X2a_1jB","note.Written"]'),
	('left-type', '01a2f869-8671-7c3b-9319-477d46b5d1df', 'order.Refunded', '["","event-store","101 101 101","heir",""]'),
	('left-type', '01a2f869-8671-7c3b-9266-a978f6be5047', 'order.Refunded', '["","event-store","109 109 109","heir",""]');
INSERT INTO moontide_state VALUES
	('left-type', '01a2f869-8671-7c3b-980e-5bfa98732e16', 'greet.Done', '["","event-store","109 109 109","heir",""]'),
	('manifest', 'hourly', 'release', '5'),
	('manifest', 'rebuilt-recoded', 'facts', '["Oo8JfOKbtRLn2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","n6qnRAfKywBFSz59IUxp1Fcu","note.Written"]'),
	('manifest', 'new-name', 'facts', '["RkZ_hBXWHXfu2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","8GJpkf5S7pCCzESm9zuuqmZj","note.Written"]'),
	('manifest', 'sale:ship', 'release', '5+'),
	('left-type', '01a2f869-8671-7c3b-9669-fb774a0a41b6', 'order.Closed', '["office","event-store","109 109 109","aggregate","cart","heir","office"]'),
	('left-type', '016f60ee-1799-7c1b-9443-aa2ac34ca59c', 'order.Closed', '["office","heir","office"]'),
	('manifest', 'sale:mail', 'release', '5+'),
	('manifest', 'rebuilt', 'version', 'Oo8Jfn62v8902FnnZ3y5KXt4'),
	('manifest', 'rebuilt', 'key-core', '["Oo8Jfn62v8902FnnZ3y5KXt4","",""]'),
	('manifest', 'rebuilt-recoded', 'version', 'Oo8JfOKbtRLn2FnnZ3y5KXt4'),
	('manifest', 'rebuilt-recoded', 'key-core', '["Oo8JfOKbtRLn2FnnZ3y5KXt4","",""]'),
	('manifest', 'new-name', 'version', 'RkZ_hBXWHXfu2FnnZ3y5KXt4'),
	('manifest', 'fine', 'version', 'GqRZj_xDE_mS2FnnZ3y5KXt4'),
	('manifest', 'fine', 'key-core', '["GqRZj_xDE_mS2FnnZ3y5KXt4","",""]'),
	('manifest', 'fine', 'scope', '["GqRZj_xDE_mS2FnnZ3y5KXt4","false","event-store",""]'),
	('manifest', 'toll', 'version', 'GqRZj_xDE_mS2FnnZ3y5KXt4'),
	('manifest', 'toll', 'key-core', '["GqRZj_xDE_mS2FnnZ3y5KXt4","",""]'),
	('manifest', 'toll', 'scope', '["GqRZj_xDE_mS2FnnZ3y5KXt4","false","event-store",""]'),
	('manifest', 'copyist', 'version', 'RkZ_hNLyMZ3I2FnnZ3y5KXt4'),
	('manifest', 'copyist', 'scope', '["RkZ_hNLyMZ3I2FnnZ3y5KXt4","false","event-store",""]'),
	('job-listener', 'fees', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'welcome', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'tasks', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'resting', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'ordered', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'retried', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'watched', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'urgent', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'sale:pay', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'sale:pay:compensation', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'sale:ship', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('job-listener', 'sale:mail', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '20827'),
	('figures', 'notes', 'lock', ''),
	('figures', 'notes', '', '[["bills","dispatch_rejected","seat.hold",1,1577879232352167],["trip","cancel_refused","trip.Cancelled",1,1577879204194623],["trip","reply_ignored","mail.Done",1,1577879204194623],["trip","start_ignored","trip.Booked",1,1577879204194623],["trip","step_timed_out","pack",1,1577879101618541],["trip","step_timed_out","pay",1,1577879101618541],["trip","step_timed_out","ship",1,1577879101618541]]'),
	('manifest', 'files', 'scope', '["RkZ_hfoLHg6gmJ4GhGql9nB-","false","event-store",""]'),
	('manifest', 'files', 'start', 'now'),
	('manifest', 'visit', 'successes of step -KZiHfXfNL0cVVtg7HINFdx6', '["greet.Done"]'),
	('manifest', 'faults', 'facts', '["RkZ_hUu2O6dDvS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Raised","fault.Typed"]'),
	('manifest', 'patient', 'facts', '["RkZ_hMR7JqL8vS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Passing"]'),
	('manifest', 'halting', 'facts', '["RkZ_hI-bJCsdvS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Fatal"]'),
	('manifest', 'shapes', 'facts', '["gXGR-U-9q1KOvS3tSK2Y2SKo","5","true","e952e5445672945473ca77449bc6638e","RWHO1OgQXwxyLTuk_dxIsxpQ","2a4AYD_5HNF8FI9TRBE6cp1P","fault.Shaped"]'),
	('manifest', 'callers', 'facts', '["RkZ_hgoDI372vS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Called"]'),
	('manifest', 'sales', 'facts', '["RkZ_hNvTs-TjvS3tSK2Y2SKo","5","false","","tz9eVvoYt6WlaTP5EgtrWcdN","","Sold"]'),
	('manifest', 'sale', 'facts', '["HFoznA1t2IfFONDQ9xNKIRyF","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","sale.Begun","sale.Stopped"]'),
	('manifest', 'shipping', 'facts', '["6GJ41mUEwSFbONDQ9xNKIRyF","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","box.Ordered","box.Packed","parcel.Scanned"]'),
	('manifest', 'alarm', 'facts', '["0rDKpK69tGd3ONDQ9xNKIRyF","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","alarm.Set","alarm.Touched"]'),
	('manifest', 'reception', 'facts', '["RkZ_hLK1BISYIcwvrNcDuc7q","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","customer.Joined"]'),
	('manifest', 'counter', 'facts', '["RkZ_hkBwh87abEsRdK8rMtvu","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","post.Wanted","task.Withdrawn"]'),
	('manifest', 'trip', 'facts', '["fMFTiUeDFHwF0tzpzptaDHJa","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","mail.Done","mail.Refused","pack.Done","pack.Refused","pack.Undone","pay.Done","pay.Refused","pay.Undone","ship.Done","ship.Refused","trip.Booked","trip.Cancelled"]'),
	('manifest', 'visit', 'steps', '["book","book.Do"]'),
	('missed-events', '01a2f869-8671-7c3b-9319-477d46b5d1df 0 event-store', '01a2f86a-2fd4-7c17-ba08-a7704f92e944', '96 101 0 2 96 96 0 2 101 101 14:order.Refunded'),
	('manifest', 'visit', 'id members', '["book.Do","visit"]'),
	('manifest', 'books', 'facts', '["RkZ_h52Zqg-TGJK1prZ8KDcs","3","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]'),
	('manifest', 'archive', 'facts', '["RkZ_h3Wj2CtLGJK1prZ8KDcs","3","false","","6ZA84hZH10_5xMJRL9h2kqK3","","Counted"]'),
	('manifest', 'office', 'facts', '["RkZ_hUuBavkPGJK1prZ8KDcs","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]'),
	('manifest', 'visit', 'step -KZiHfXfNL0cVVtg7HINFdx6', 'suspended step["greet.Done"]'),
	('manifest', 'visit', 'facts', '["zl0IYXmbFwFaGJK1prZ8KDcs","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","book.Done","visit.Begun"]'),
	('manifest', 'tour', 'facts', '["iOjvJ6oMEOECGJK1prZ8KDcs","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fly.Done","stay.Done","tour.Begun"]'),
	('manifest', 'visit', 'version', 'zl0IYXmbFwFaGJK1prZ8KDcs'),
	('manifest', 'visit', 'key-core', '["zl0IYXmbFwFaGJK1prZ8KDcs","",""]'),
	('manifest', 'visit', 'scope', '["zl0IYXmbFwFaGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'visit', 'deadlines', '[]'),
	('manifest', 'visit', 'replies', '["book","book.Done"]'),
	('manifest', 'tour', 'version', 'iOjvJ6oMEOECGJK1prZ8KDcs'),
	('manifest', 'tour', 'key-core', '["iOjvJ6oMEOECGJK1prZ8KDcs","",""]'),
	('manifest', 'tour', 'scope', '["iOjvJ6oMEOECGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'office', 'read revisions', '["order.Closed","0","order.Placed","0"]'),
	('manifest', 'visit', 'read revisions', '["book.Done","0","visit.Begun","0"]'),
	('manifest', 'visit', 'command kinds', '["book","to"]'),
	('manifest', 'tour', 'steps', '["fly","fly.Do","stay","stay.Do"]'),
	('manifest', 'tour', 'id members', '["fly.Do","tour","stay.Do","tour"]'),
	('manifest', 'tour', 'command kinds', '["fly","to","stay","to"]'),
	('host-release', '01a2f86a-6764-7c1a-9d6f-93aa055b7a8c', '', '0.7.0'),
	('source', 'table:shop', 'lineage', '2897324823928744665'),
	('job-route', 'fee.Due', 'fees', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'task.Due', 'tasks', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'task.Ordered', 'ordered', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'task.Paused', 'resting', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'task.Retried', 'retried', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'task.Urgent', 'urgent', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'task.Watched', 'watched', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('job-route', 'welcome.Due', 'welcome', 'Cb5GYPrDtl7dYYdMJbMkSMt1
+'),
	('host-release', '01a2f86a-6b7d-7c04-8592-9c6f2466fe68', '', '0.7.0'),
	('figures', 'activity', 'lock', ''),
	('figures', 'activity', '', '[["alarm","database","",17562,1577879811987242],["alarm","host","",103,1577879811987242],["alarm","lua","",6,1577879811987242],["alarm","trips","",11,1577879811987242],["faults","database","",25951,1577879811987242],["faults","host","",1013,1577879811987242],["faults","lua","",85,1577879811987242],["faults","trips","",25,1577879811987242],["halting","database","",13237,1577879811987242],["halting","host","",160,1577879811987242],["halting","lua","",87,1577879811987242],["halting","trips","",16,1577879811987242],["reminders","database","",6855,1577879811987242],["reminders","host","",41,1577879811987242],["reminders","key","1 104 164 event-store",20,1577879811987242],["reminders","lua","",49,1577879811987242],["reminders","messages","",20,1577879811987242],["reminders","trips","",2,1577879811987242],["retried","database","",11099,1577879806710954],["retried","database","",6365,1577879811987242],["retried","host","",125,1577879806710954],["retried","host","",18,1577879811987242],["retried","lua","",1177,1577879806710954],["retried","services","",4797216,1577879806710954],["retried","services","",5264222,1577879811987242],["retried","trips","",6,1577879806710954],["retried","trips","",2,1577879811987242],["tour","database","",57171,1577879811987242],["tour","host","",699,1577879811987242],["tour","lua","",96,1577879811987242],["tour","trips","",38,1577879811987242],["trip","database","",20924,1577879811987242],["trip","host","",118,1577879811987242],["trip","lua","",233,1577879811987242],["trip","messages","",1,1577879811987242],["trip","trips","",17,1577879811987242],["visit","database","",16805,1577879811987242],["visit","host","",118,1577879811987242],["visit","lua","",19,1577879811987242],["visit","trips","",18,1577879811987242],["watched","database","",40685,1577879811987242],["watched","host","",146,1577879811987242],["watched","lua","",117,1577879811987242],["watched","trips","",17,1577879811987242]]');
INSERT INTO moontide_tag_heads VALUES
	('', 0),
	('76b8dd8c7eced4be6c4a7fd32fccd24a', 0),
	('c7a3c297637232e5a623ebc6b334ccd5', 0);
INSERT INTO moontide_tag_rules VALUES
	('', '', 0, 'fc7eee39ba68ed9dfb5c3af8a797883d', '', 0, 0),
	('customer.Joined', 'customer', 0, '{"0":["customer"]}', '?7b3f1af03c0630341af304f22ddffda', 0, 0);
INSERT INTO moontide_typed_types VALUES
	('fee.Due', 'MeJ5zJlkYFm0xMXyb2aYzHm8'),
	('task.Due', 'kxt2dJFJGqyIqKxqJsQWPKhp'),
	('task.Ordered', 'qpYfiy9bhU4W_M-7-BTkj54T'),
	('task.Orphaned', 'ujsl3Qiqyo8LcQUb2YIJms56'),
	('task.Paused', 'v8SQRufr3uBdALgRsBksBHOD'),
	('task.Retried', 'EYz-tySU7PJaKBkW_Clu3B3E'),
	('task.Urgent', 'HjpzTnNUFMZLCNsB5oRh03ML'),
	('task.Watched', 'q8s592sFHzntzgcMtZLebYAY'),
	('welcome.Due', '1-7htnMaXLzYfPui9wbwqhPl');
INSERT INTO new_name VALUES
	('N-1', '01a2f869-8d80-7c0b-93d0-0c91a7e6b3e0', '{"n":1}'),
	('N-2', '01a2f869-9708-7c0a-9cef-c222501ac82e', '{"n":1}'),
	('N-3', '01a2f869-9d6c-7c2f-82a5-6877215853cb', '{"n":1}');
INSERT INTO outbox VALUES
	('01a2f869-a720-7c40-87ef-5f751ede225b', 'partner', '29e82ed3-5379-5f42-b729-e82ed3fba723', 'pay.Do', NULL, NULL, '016f6055-6f84-7c32-bdfa-3d788a4c6bea', '016f6055-6f84-7c32-bdfa-3d788a4c6bea', '2020-01-01 09:00:11.109837+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:11.136728+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:11.136728+00', 'declined-late', NULL, NULL, 103407236621008897, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-a720-7c40-88da-d3fbe22c3a8f', 'partner', 'cd2e04cc-aa5a-5a94-85cd-2e04cc56055c', 'pay.Do', NULL, NULL, '016f6055-6f84-7c32-be69-aee6a788f102', '016f6055-6f84-7c32-be69-aee6a788f102', '2020-01-01 09:00:11.111725+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:11.136728+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:11.136728+00', 'overdue', NULL, NULL, 103407236621008898, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-a720-7c40-8963-76192493d045', 'partner', '63955fee-2347-58a6-bb63-955fee404765', 'pay.Do', NULL, NULL, '016f6055-6f84-7c32-bf04-492d4480e3dd', '016f6055-6f84-7c32-bf04-492d4480e3dd', '2020-01-01 09:00:11.111938+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:11.136728+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:11.136728+00', 'timed-out', NULL, NULL, 103407236621008899, NULL, '{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}'),
	('01a2f869-b707-7c28-bcca-49ce70c70480', 'partner', 'a9186f61-0d81-5b72-9ca9-186f61a5f3dd', 'pack.Do', NULL, NULL, '016f6055-6f84-7c32-bdfa-3d788a4c6bea', '016f6055-8004-7c26-9d91-4baf3dfad00d', '2020-01-01 09:00:14.900717+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 09:00:14.90465+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:14.90465+00', 'declined-late', NULL, NULL, 103407236867948545, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f869-b707-7c28-bd8a-6beafb6c0445', 'partner', 'bb1ec461-3477-5e06-8abb-1ec46116f1f8', 'pack.Do', NULL, NULL, '016f6055-6f84-7c32-be69-aee6a788f102', '016f6055-8004-7c26-9edd-e5ea4d576e11', '2020-01-01 09:00:14.900768+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 09:00:14.90465+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:14.90465+00', 'overdue', NULL, NULL, 103407236867948546, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f869-d476-7c18-b3a9-6f25f960b3db', 'partner', 'eea53bbb-84a2-5cc9-93ee-a53bbb77d699', 'pack.Undo', NULL, NULL, '016f6055-6f84-7c32-bdfa-3d788a4c6bea', '01a2f869-b707-7c28-b664-0681dee97722', '2020-01-01 11:45:01.600968+00', '{"trip":"declined-late"}', 'pending', '2020-01-01 11:45:01.607383+00', NULL, NULL, NULL, 0, '2020-01-01 11:45:01.607383+00', 'declined-late', NULL, NULL, 103407884802916354, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"compensation","round":1}'),
	('01a2f869-b707-7c28-bee0-e3e0e0801f3d', 'partner', '6dc824a4-1041-5690-b36d-c824a4c40e09', 'ship.Do', NULL, NULL, '016f6055-6f84-7c32-be69-aee6a788f102', '016f6055-8004-7c26-9fb1-ebfb48d1b4ad', '2020-01-01 09:00:14.900793+00', '{"trip":"overdue"}', 'pending', '2020-01-01 09:00:14.90465+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:14.90465+00', 'overdue', NULL, NULL, 103407236867948547, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"ship","kind":"command","round":1,"resend":1}'),
	('01a2f869-dbb4-7c2f-bb62-11e3bbe45892', 'partner', '6d8612c6-c468-56db-826d-8612c63bbc50', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9250-6da69142aa3c', '016f60ed-e49a-7c17-9250-6da69142aa3c', '2020-01-01 11:46:42.459565+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'bounced', NULL, NULL, 103407891416023041, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c2f-bca3-5927a8114cb6', 'partner', 'e85ca1ce-f1fb-5700-b8e8-5ca1cee3d188', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9316-29dea7f1435b', '016f60ed-e49a-7c17-9316-29dea7f1435b', '2020-01-01 11:46:42.460517+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'cancelled', NULL, NULL, 103407891416023042, NULL, '{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c2f-bda8-0b8946d6fe07', 'partner', '11fc92c9-74ca-5fa5-af11-fc92c9f72511', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9415-78f7a939940f', '016f60ed-e49a-7c17-9415-78f7a939940f', '2020-01-01 11:46:42.460656+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'confirmed', NULL, NULL, 103407891416023043, NULL, '{"saga_id":"confirmed","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c2f-be05-a0723f83a483', 'partner', 'd32cf8c9-daba-5382-89d3-2cf8c9f35019', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-95dc-3cb83390f11f', '016f60ed-e49a-7c17-95dc-3cb83390f11f', '2020-01-01 11:46:42.460765+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'cut', NULL, NULL, 103407891416023044, NULL, '{"saga_id":"cut","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-8239-92bf48e0d208', 'partner', '5b664175-29b7-5a2e-b65b-664175169d75', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9a41-9ab86951dc35', '016f60ed-e49a-7c17-9a41-9ab86951dc35', '2020-01-01 11:46:42.461461+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'replaced-undo', NULL, NULL, 103407891416023048, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-83e9-ad7ca3f41da1', 'partner', 'a2fcf44d-c025-57ab-a6a2-fcf44de2240c', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9b4f-959616d6bd5a', '016f60ed-e49a-7c17-9b4f-959616d6bd5a', '2020-01-01 11:46:42.46157+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'stopped', NULL, NULL, 103407891416023049, NULL, '{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-8573-4111dedae381', 'partner', 'cf572999-0ecb-5514-a8cf-572999272201', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9dbe-af0c62538b23', '016f60ed-e49a-7c17-9dbe-af0c62538b23', '2020-01-01 11:46:42.461751+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'to-confirm', NULL, NULL, 103407891416023051, NULL, '{"saga_id":"to-confirm","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-8667-4c4b30882d8f', 'partner', '6c6259e1-8728-51b1-ad6c-6259e18f90c7', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9e96-e58fd45241e5', '016f60ed-e49a-7c17-9e96-e58fd45241e5', '2020-01-01 11:46:42.461842+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'to-replace', NULL, NULL, 103407891416023052, NULL, '{"saga_id":"to-replace","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-87d0-7e57386343aa', 'partner', '42fdfe6e-8d62-54ca-b842-fdfe6e0def4d', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9f2d-4f35135f71ea', '016f60ed-e49a-7c17-9f2d-4f35135f71ea', '2020-01-01 11:46:42.461943+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'to-retry', NULL, NULL, 103407891416023053, NULL, '{"saga_id":"to-retry","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-8849-d89ad075977d', 'partner', '5e5b61b8-453b-5108-835e-5b61b8343089', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-a074-c12fb0f47c97', '016f60ed-e49a-7c17-a074-c12fb0f47c97', '2020-01-01 11:46:42.462044+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'to-supply', NULL, NULL, 103407891416023054, NULL, '{"saga_id":"to-supply","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-e24f-7c33-b59f-a75060dbcd09', 'partner', '8a71b820-9ddb-54fc-8f8a-71b82027cc69', 'pack.Do', NULL, NULL, '016f60ed-e49a-7c17-9250-6da69142aa3c', '016f60ed-ec61-7c04-94a7-55798cb10b78', '2020-01-01 11:46:44.140559+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:46:44.155532+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:44.155532+00', 'bounced', NULL, NULL, 103407891523502081, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f869-e24f-7c33-b67f-3280d40d5d10', 'partner', 'ee5c90b3-6a00-5ccc-8fee-5c90b314ddd9', 'ship.Do', NULL, NULL, '016f60ed-e49a-7c17-9250-6da69142aa3c', '016f60ed-ec61-7c04-95f9-c5c517154dd5', '2020-01-01 11:46:44.140609+00', '{"trip":"bounced"}', 'pending', '2020-01-01 11:46:44.155532+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:44.155532+00', 'bounced', NULL, NULL, 103407891523502082, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"ship","kind":"command","round":1}'),
	('01a2f869-e24f-7c33-b735-dd8d0d922acb', 'partner', '042937e7-85ac-598e-b804-2937e777cb8a', 'mail.Do', NULL, NULL, '016f60ed-e49a-7c17-9250-6da69142aa3c', '016f60ed-ec61-7c04-962c-48c4607a0986', '2020-01-01 11:46:44.140634+00', '{"trip":"bounced"}', 'pending', '2020-01-01 11:46:44.155532+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:44.155532+00', 'bounced', NULL, NULL, 103407891523502083, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"mail","kind":"command","round":1}'),
	('01a2f869-e24f-7c33-b8ae-9faeeeaa5694', 'partner', '0186e31e-d776-56b3-8001-86e31ee7d789', 'pay.Undo', NULL, NULL, '016f60ed-e49a-7c17-9316-29dea7f1435b', '016f60ed-ec61-7c04-98f0-8ecff1d15557', '2020-01-01 11:46:44.14072+00', '{"trip":"cancelled"}', 'pending', '2020-01-01 11:46:44.155532+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:44.155532+00', 'cancelled', NULL, NULL, 103407891523502084, NULL, '{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2f869-dbb4-7c30-801a-193a83efb534', 'partner', 'da937629-5a84-50c6-94da-937629a5cb7d', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-984f-7fe27933f136', '016f60ed-e49a-7c17-984f-7fe27933f136', '2020-01-01 11:46:42.461149+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'replaced', NULL, NULL, 103407891416023046, NULL, '{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-e24f-7c33-b94b-0e6e49b50dfb', 'partner', '6691a9bf-d2ba-563e-8b66-91a9bf1aae60', 'pack.Do', NULL, NULL, '016f60ed-e49a-7c17-9a41-9ab86951dc35', '016f60ed-ec61-7c04-9eb4-a6842e8fab59', '2020-01-01 11:46:44.150216+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:46:44.155532+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:44.155532+00', 'replaced-undo', NULL, NULL, 103407891523502085, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f869-e24f-7c33-ba00-e23b89c684a6', 'partner', 'c2df0c8e-4bff-5e37-81c2-df0c8eec9b39', 'pay.Undo', NULL, NULL, '016f60ed-e49a-7c17-9a41-9ab86951dc35', '016f60ed-ec61-7c04-9fcf-ec5e1dba4360', '2020-01-01 11:46:44.150251+00', '{"trip":"replaced-undo"}', 'cancelled', '2020-01-01 11:46:44.155532+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:44.155532+00', 'replaced-undo', NULL, NULL, 103407891523502086, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2f869-dbb4-7c2f-bf4f-a46584cd4509', 'partner', 'b168fe51-b028-5236-8bb1-68fe51ba8577', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-96f1-64b117b9f925', '016f60ed-e49a-7c17-96f1-64b117b9f925', '2020-01-01 11:46:42.46089+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'doubled', NULL, NULL, 103407891416023045, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-ec79-7c3a-8624-4ff6902d76ab', 'partner', 'c2000c6f-8fcb-5191-bec2-000c6ffe960c', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-984f-7fe27933f136', '016f60ed-e49a-7c17-984f-7fe27933f136', '2020-01-01 11:46:46.411066+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:46.41879+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:46.41879+00', 'replaced', NULL, NULL, 103407891671810049, NULL, '{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2f869-ec79-7c3a-8787-beb19f17ad5b', 'partner', 'cc702e2d-2289-51da-a8cc-702e2dc8f0b9', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-99c9-857d0d27e2f8', '016f60ed-e49a-7c17-99c9-857d0d27e2f8', '2020-01-01 11:46:46.411714+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:46.41879+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:46.41879+00', 'replaced-declined', NULL, NULL, 103407891671810050, NULL, '{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2f869-ec79-7c3a-88bd-a805ba4fa763', 'partner', '32d0f172-db99-5149-8232-d0f172ac6a84', 'pay.Undo', NULL, NULL, '016f60ed-e49a-7c17-9a41-9ab86951dc35', '016f60ed-ec61-7c04-9fcf-ec5e1dba4360', '2020-01-01 11:46:46.412306+00', '{"trip":"replaced-undo"}', 'pending', '2020-01-01 11:46:46.41879+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:46.41879+00', 'replaced-undo', NULL, NULL, 103407891671810051, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":2}'),
	('01a2f869-ec79-7c3a-8969-d51846b45381', 'partner', '3be3c0a5-99a8-5aab-913b-e3c0a5b752b3', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-96f1-64b117b9f925', '016f60ed-e49a-7c17-96f1-64b117b9f925', '2020-01-01 11:46:46.412895+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:46.41879+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:46.41879+00', 'doubled', NULL, NULL, 103407891671810052, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2f869-ec79-7c3a-8afb-0d575b2138d1', 'partner', '90b1d348-8f82-52d2-bf90-b1d348df4056', 'pay.Undo', NULL, NULL, '016f60ed-e49a-7c17-9b4f-959616d6bd5a', '016f60ed-f658-7c08-966c-d5d42949e267', '2020-01-01 11:46:46.412925+00', '{"trip":"stopped"}', 'pending', '2020-01-01 11:46:46.41879+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:46.41879+00', 'stopped', NULL, NULL, 103407891671810053, NULL, '{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2f869-ec79-7c3a-8bec-d70c35b86638', 'partner', '9de0fb96-1430-5c01-ba9d-e0fb96342e2b', 'pack.Do', NULL, NULL, '016f60ed-e49a-7c17-9415-78f7a939940f', '016f60ed-f6c0-7c20-aa79-807964d31801', '2020-01-01 11:46:46.412954+00', '{"receipt":"R-2"}', 'pending', '2020-01-01 11:46:46.41879+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:46.41879+00', 'confirmed', NULL, NULL, 103407891671810054, NULL, '{"saga_id":"confirmed","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f869-dbb4-7c30-84e4-c23536ed4ced', 'partner', '664252c2-5d9b-59e2-a866-4252c2ed7a95', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-9c98-b1790b016707', '016f60ed-e49a-7c17-9c98-b1790b016707', '2020-01-01 11:46:42.461656+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'to-cancel', NULL, NULL, 103407891416023050, NULL, '{"saga_id":"to-cancel","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}'),
	('01a2f869-d476-7c18-b2a1-a29e78b9f435', 'partner', '08726126-8bc8-54cf-a008-726126bc0e9c', 'pay.Undo', NULL, NULL, '016f6055-6f84-7c32-bf04-492d4480e3dd', '01a2f869-b077-7c1b-84b5-660e6562288c', '2020-01-01 11:45:01.600912+00', '{"trip":"timed-out"}', 'pending', '2020-01-01 11:45:01.607383+00', NULL, NULL, NULL, 0, '2020-01-01 11:45:01.607383+00', 'timed-out', NULL, NULL, 103407884802916353, NULL, '{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"compensation","round":1,"resend":1}'),
	('01a2f869-dbb4-7c30-8190-cdeafd20bc0c', 'partner', 'f627638d-7341-5f49-b1f6-27638d041361', 'pay.Do', NULL, NULL, '016f60ed-e49a-7c17-99c9-857d0d27e2f8', '016f60ed-e49a-7c17-99c9-857d0d27e2f8', '2020-01-01 11:46:42.461318+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:46:42.515008+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:42.515008+00', 'replaced-declined', NULL, NULL, 103407891416023047, NULL, '{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f869-f075-7c1e-9a3b-a69b96774088', 'partner', '87611b2b-7726-5dc9-aa87-611b2b41d499', 'pack.Do', NULL, NULL, '016f60ed-e49a-7c17-96f1-64b117b9f925', '016f60ed-fb6c-7c1e-8bc7-4f33ba29235b', '2020-01-01 11:46:47.669125+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:46:47.67819+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:47.67819+00', 'doubled', NULL, NULL, 103407891754385409, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f86a-37ad-7c21-951e-3958aac608c8', 'partner', '1497f02b-ca2d-5893-968e-f6e3b2aad5d1', 'greet.Do', NULL, NULL, '016f60ee-31a8-7c38-9a01-88fb47cb4aa8', '016f60ee-31a8-7c38-9a01-88fb47cb4aa8', '2020-01-01 11:47:01.809475+00', '{"visit":"V-1"}', 'pending', '2020-01-01 11:47:01.814434+00', NULL, NULL, NULL, 0, '2020-01-01 11:47:01.814434+00', 'V-1', NULL, NULL, 103407892680802305, NULL, '{"saga_id":"V-1","saga_type":"visit","step":"greet","kind":"command","round":1}'),
	('01a2f86a-37ad-7c21-995c-e7ef1ca4078c', 'partner', 'b4d80dca-de4a-51b6-9b49-98d00ed53711', 'stay.Do', NULL, NULL, '016f60ee-3246-7c20-be6b-dc3445794a05', '016f60ee-3246-7c20-be6b-dc3445794a05', '2020-01-01 11:47:01.832211+00', '{"tour":"T-1"}', 'pending', '2020-01-01 11:47:01.832804+00', NULL, NULL, NULL, 0, '2020-01-01 11:47:01.832804+00', 'T-1', NULL, NULL, 103407892681981953, NULL, '{"saga_id":"T-1","saga_type":"tour","step":"stay","kind":"command","round":1}'),
	('01a2f86a-547a-7c0f-8cb2-89a63d43cb5f', 'post', 'dfa4c12f-6415-5028-ab96-bc12d465bc5c', 'post.Send', NULL, NULL, '016f60ee-4fd0-7c26-abc9-ccf39f8479bf', '016f60ee-4fd0-7c26-abc9-ccf39f8479bf', '2020-01-01 11:47:08.981537+00', '{"n":"plain"}', 'published', '2020-01-01 11:47:08.995746+00', '2020-01-01 11:47:09.130949+00', '2020-01-01 11:47:09.022283+00', NULL, 1, '2020-01-01 11:47:08.995746+00', 'P-1', NULL, NULL, 103407893151416321, NULL, NULL),
	('01a2f86a-547a-7c0f-8e62-772bf50b8579', 'post', '9aeef811-0831-5958-863c-4a2957aa04e8', 'post.Send', NULL, NULL, '016f60ee-4fd0-7c26-add8-84cbe340cfe6', '016f60ee-4fd0-7c26-add8-84cbe340cfe6', '2020-01-01 11:47:08.981564+00', '{"n":"plain"}', 'pending', '2020-01-01 11:47:08.995746+00', NULL, NULL, NULL, 0, '2020-01-01 11:47:08.995746+00', 'P-2', NULL, NULL, 103407893151416323, NULL, NULL),
	('01a2f86a-547a-7c0f-8d38-d707e25190ed', 'post', '1045d907-1664-52d9-be9f-54bb3c99dd98', 'post.Send', NULL, NULL, '016f60ee-4fd0-7c26-ac39-4b176d7c8ec2', '016f60ee-4fd0-7c26-ac39-4b176d7c8ec2', '2020-01-01 11:47:08.981557+00', '{"n":"refused"}', 'parked', '2020-01-01 11:47:08.995746+00', NULL, NULL, 'handlers/tasks.lua:35: no such address', 1, '2020-01-01 11:47:10.083004+00', 'P-2', NULL, NULL, 103407893151416322, NULL, NULL);
INSERT INTO partition_instances VALUES
	('01a2f86a-69ab-8c07-b578-7f344b9c7133', 'old-host', '2027-01-09 03:07:33.626871+00', '2027-01-09 03:07:43.729453+00', '2027-01-09 03:07:53.729453+00');
INSERT INTO partition_members VALUES
	('listener', 'archive', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'audit', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'bills', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'books', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'callers', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'charges', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'copyist', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'counter', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'faults', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'halting', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'ledger', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'mails', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'office', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'patient', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'reception', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'reminders', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('listener', 'sales', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('projection', 'new-name', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('projection', 'rebuilt', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('projection', 'rebuilt-recoded', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('projection', 'recoded', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('projection', 'shapes', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('publisher', 'partner', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('publisher', 'post', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'alarm', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'fine', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'sale', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'shipping', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'toll', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'tour', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'trip', '01a2f86a-69ab-8c07-b578-7f344b9c7133'),
	('saga', 'visit', '01a2f86a-69ab-8c07-b578-7f344b9c7133');
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('listener', 'charges', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'trip', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('publisher', 'partner', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 32),
	('publisher', 'partner', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 32),
	('publisher', 'post', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 32),
	('publisher', 'post', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 32),
	('listener', 'files', 0, NULL, 9),
	('listener', 'files', 1, NULL, 9),
	('listener', 'copyist', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'mails', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'mails', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'audit', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'audit', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'ledger', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'ledger', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'books', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'books', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'archive', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 44),
	('listener', 'faults', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'sales', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'sales', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'sale', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'sale', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'shipping', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'shipping', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'alarm', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'alarm', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'reception', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'reception', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'counter', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'counter', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('saga', 'trip', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'archive', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 44),
	('listener', 'office', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 43),
	('listener', 'office', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 43),
	('saga', 'visit', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('listener', 'faults', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'patient', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'patient', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'halting', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'halting', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('projection', 'shapes', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('projection', 'shapes', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'callers', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'callers', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'reminders', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('projection', 'recoded', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 35),
	('projection', 'recoded', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 35),
	('projection', 'rebuilt', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 34),
	('projection', 'rebuilt', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 34),
	('projection', 'rebuilt-recoded', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 34),
	('projection', 'rebuilt-recoded', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 34),
	('projection', 'new-name', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 32),
	('saga', 'visit', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 40),
	('saga', 'tour', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 37),
	('saga', 'tour', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 37),
	('inbox', 'letters', 0, NULL, 1),
	('inbox', 'letters', 1, NULL, 1),
	('listener', 'charges', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'bills', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'bills', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('listener', 'reminders', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33),
	('projection', 'new-name', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 32),
	('saga', 'fine', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 35),
	('saga', 'fine', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 35),
	('saga', 'toll', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 35),
	('saga', 'toll', 1, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 35),
	('listener', 'copyist', 0, '01a2f86a-69ab-8c07-b578-7f344b9c7133', 33);
INSERT INTO read_model_epochs VALUES
	('recoded', 'N-1', 0),
	('dropped', 'N-1', 0),
	('@former:5CCEIqjzkL9Z-PTx-Iem7G8h', 'dropped', -1),
	('new-name', 'N-1', 0),
	('@former:4SJEcUdTYgiGwuvYndRx0gxu', 'new-name', -1),
	('@former:ip_MajWDk8lphmWLdNUQiEOh', 'copyist', -1),
	('recoded', 'N-2', 0),
	('rebuilt-recoded', '1', 1),
	('new-name', 'N-2', 0),
	('rebuilt-recoded', '2', 0),
	('recoded', 'N-3', 0),
	('rebuilt-recoded', '3', 0),
	('new-name', 'N-3', 0),
	('rebuilt', '1', 2),
	('rebuilt', '2', 2),
	('rebuilt', '3', 2);
INSERT INTO rebuilt VALUES
	('1', '01a2f869-a720-7c3f-b26e-f6917b5da508', '{"n":1}'),
	('2', '01a2f869-a720-7c3f-b33d-d11d78d0c40f', '{"n":1}'),
	('3', '01a2f869-a720-7c3f-b434-b63241697293', '{"n":1}');
INSERT INTO rebuilt_recoded VALUES
	('1', '01a2f869-9708-7c0a-9b7c-275c19c9f19d', '{"n":1}'),
	('2', '01a2f869-9708-7c0a-a1db-b4d2f319ca77', '{"n":1}'),
	('3', '01a2f869-9d6c-7c2f-81b2-dc74eeabb0d9', '{"n":2}');
INSERT INTO recoded VALUES
	('N-1', '01a2f869-8d80-7c0b-90be-171df0253da7', '{"n":1}'),
	('N-2', '01a2f869-9708-7c0a-994d-184c346d0280', '{"n":2}'),
	('N-3', '01a2f869-9d6c-7c2e-bfc1-12ece25084a1', '{"n":2}');
INSERT INTO saga_deadlines VALUES
	('01a2f869-c2b9-7c2e-b481-173e5a5678b1', 'alarm', 'held', 'ring', '01a2f869-c2b9-7c2e-b3ae-ab2f3985c3e2', '2020-01-01 09:01:17.827448+00', '{"n":1}', '{"causation_id":"016f6055-8cb2-7c04-8e8e-09b0df986ba6","correlation_id":"016f6055-8cb2-7c04-8e8e-09b0df986ba6","saga_id":"held","saga_type":"alarm"}', 0, 'PENDING', 0, '2020-01-01 11:56:55.99572+00', 'held: waiting for a dead letter of its saga to be retried or deleted'),
	('016f60f7-33c4-7c2e-92b0-9fea5c85f04d', 'trip', 'cut', 'moontide:step', '01a2f869-dbb4-7c2e-af92-fa84b0774791', '2020-01-01 11:57:18.969551+00', '{"step":"seat","round":1,"state":"STUCK"}', '{"correlation_id":"016f60ed-e49a-7c17-95dc-3cb83390f11f","causation_id":"01a2f86a-547a-7c0f-97fc-6f6c3516ffcd","saga_id":"cut","saga_type":"trip","built_from":"016f60ed-ec61-7c04-9946-b48dee0ff6d6"}', 1, 'PENDING', 0, '2020-01-01 11:57:18.969551+00', NULL),
	('01a2f869-bd3f-7c39-bb83-cf1a104842fa', 'sale', 'pay-down.early', 'moontide:step', '01a2f869-bd3f-7c39-ba0c-a50ab3400547', '2020-01-02 09:00:16.560724+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f6055-860d-7c39-9aa2-999f5426ac5e","causation_id":"016f6055-860d-7c39-9aa2-999f5426ac5e","saga_id":"pay-down.early","saga_type":"sale"}', 1, 'PENDING', 0, '2020-01-02 09:00:16.560724+00', NULL),
	('016f60fa-1b50-7c1f-8495-40ecf8361030', 'trip', 'to-supply', 'moontide:repair', '01a2f869-dbb4-7c2f-9913-14e398aae002', '2020-01-01 12:00:01.360063+00', '{"operator":"confirm","step":"pay","message_id":"5e5b61b8-453b-5108-835e-5b61b8343089","payload":{"receipt":"R-3"}}', '{"correlation_id":"016f60ed-e49a-7c17-a074-c12fb0f47c97","causation_id":"016f60ed-e49a-7c17-a074-c12fb0f47c97","saga_id":"to-supply","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 12:00:01.360063+00', NULL),
	('01a2f869-bd3f-7c3a-8ae3-7c658a2096a9', 'sale', 'ship-down.early', 'moontide:step', '01a2f869-bd3f-7c39-be1b-56f27b19ef23', '2020-01-02 09:00:16.687733+00', '{"step":"ship","round":1,"state":"SENT"}', '{"correlation_id":"016f6055-860d-7c39-9c95-d0aff4426897","causation_id":"01a2f869-bd3f-7c3a-87de-7c4e65501db0","saga_id":"ship-down.early","saga_type":"sale","built_from":""}', 1, 'PENDING', 0, '2020-01-02 09:00:16.687733+00', NULL),
	('01a2f869-bd3f-7c3a-91cf-2f1784174bba', 'sale', 'ship-declined.refund-down.early', 'moontide:step', '01a2f869-bd3f-7c39-bc8c-37e88280ef11', '2020-01-02 09:00:16.725488+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-860d-7c39-9b52-d21cbe2e3000","causation_id":"01a2f869-bd3f-7c3a-8fce-404818c667fa","saga_id":"ship-declined.refund-down.early","saga_type":"sale","built_from":""}', 0, 'PENDING', 0, '2020-01-02 09:00:16.725488+00', NULL),
	('01a2f869-bd3f-7c3a-9225-1bb057a3f6e9', 'sale', 'mail-down.early', 'moontide:step', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', '2020-01-02 09:00:16.725526+00', '{"step":"mail","round":1,"state":"SENT"}', '{"correlation_id":"016f6055-860d-7c39-9954-64b70067f4b0","causation_id":"01a2f869-bd3f-7c3a-904f-1d86a2a7e932","saga_id":"mail-down.early","saga_type":"sale","built_from":""}', 0, 'PENDING', 0, '2020-01-02 09:00:16.725526+00', NULL),
	('01a2f869-c2b9-7c2e-b688-4488146ee716', 'alarm', 'pending', 'ring', '01a2f869-c2b9-7c2e-b55e-fd5a3007cbda', '2020-01-02 09:00:17.82749+00', '{"n":1}', '{"causation_id":"016f6055-8cb2-7c04-8f02-476cd711dc01","correlation_id":"016f6055-8cb2-7c04-8f02-476cd711dc01","saga_id":"pending","saga_type":"alarm"}', 0, 'PENDING', 0, '2020-01-02 09:00:17.82749+00', NULL),
	('01a2f869-c2b9-7c2e-b216-00488acd741f', 'alarm', 'failed', 'ring', '01a2f869-c2b9-7c2e-b178-baf472f4ae80', '2020-01-01 09:01:17.827416+00', '{"n":1}', '{"causation_id":"016f6055-8cb2-7c04-8d18-1a297fac0888","correlation_id":"016f6055-8cb2-7c04-8d18-1a297fac0888","saga_id":"failed","saga_type":"alarm"}', 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/sagas.lua:49: no bell'),
	('01a2f869-d476-7c18-b0e2-cd1afb8975e9', 'trip', 'overdue', 'moontide:step', '01a2f869-a720-7c3f-b968-51526f611562', '2020-01-01 13:45:01.60092+00', '{"step":"ship","round":1,"state":"OVERDUE"}', '{"correlation_id":"016f6055-6f84-7c32-be69-aee6a788f102","causation_id":"01a2f869-b707-7c28-b8bd-7ded3f979c57","saga_id":"overdue","saga_type":"trip","built_from":"016f6055-8004-7c26-9fb1-ebfb48d1b4ad"}', 1, 'PENDING', 0, '2020-01-01 13:45:01.60092+00', NULL),
	('01a2f869-d476-7c18-b1fc-b9d2d4b154f8', 'trip', 'declined-late', 'moontide:step', '01a2f869-a720-7c3f-b5ec-235e7a364491', '2020-01-01 13:45:31.600948+00', '{"step":"pack","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-6f84-7c32-bdfa-3d788a4c6bea","causation_id":"01a2f869-b707-7c28-b664-0681dee97722","saga_id":"declined-late","saga_type":"trip","built_from":""}', 0, 'PENDING', 0, '2020-01-01 13:45:31.600948+00', NULL),
	('01a2f869-e24f-7c33-aba1-7f2fe4ed346e', 'trip', 'bounced', 'moontide:step', '01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', '2020-01-01 13:46:44.140573+00', '{"step":"mail","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-9250-6da69142aa3c","causation_id":"016f60ed-ec61-7c04-962c-48c4607a0986","saga_id":"bounced","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:46:44.140573+00', NULL),
	('01a2f869-e24f-7c33-aca3-7fc7d4642986', 'trip', 'cancelled', 'moontide:step', '01a2f869-dbb4-7c2e-a701-f528e5c47362', '2020-01-01 13:46:44.14065+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60ed-e49a-7c17-9316-29dea7f1435b","causation_id":"016f60ed-ec61-7c04-98f0-8ecff1d15557","saga_id":"cancelled","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:44.14065+00', NULL),
	('01a2f869-ec79-7c39-bb5b-0a983e01dd18', 'trip', 'replaced', 'moontide:step', '01a2f869-dbb4-7c2e-b95a-469506169768', '2020-01-01 13:46:46.411048+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-984f-7fe27933f136","causation_id":"016f60ed-e49a-7c17-984f-7fe27933f136","saga_id":"replaced","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:46:46.411048+00', NULL),
	('01a2f869-ec79-7c39-bcb1-2a0a65c7114c', 'trip', 'replaced-declined', 'moontide:step', '01a2f869-dbb4-7c2e-bdf0-e0e28d56afd1', '2020-01-01 13:46:46.41169+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-99c9-857d0d27e2f8","causation_id":"016f60ed-e49a-7c17-99c9-857d0d27e2f8","saga_id":"replaced-declined","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:46.41169+00', NULL),
	('01a2f869-ec79-7c39-bd84-455f15921620', 'trip', 'replaced-undo', 'moontide:step', '01a2f869-dbb4-7c2f-8105-ca8fd78b050b', '2020-01-01 13:46:46.412282+00', '{"step":"pay","round":2,"state":"COMPENSATING"}', '{"correlation_id":"016f60ed-e49a-7c17-9a41-9ab86951dc35","causation_id":"016f60ed-ec61-7c04-9fcf-ec5e1dba4360","saga_id":"replaced-undo","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:46.412282+00', NULL),
	('01a2f869-ec79-7c3a-808f-5ddc4d4ed8c4', 'trip', 'confirmed', 'moontide:step', '01a2f869-dbb4-7c2e-ab13-c6c970e52386', '2020-01-01 13:47:16.412927+00', '{"step":"pack","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-9415-78f7a939940f","causation_id":"016f60ed-f6c0-7c20-aa79-807964d31801","saga_id":"confirmed","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:47:16.412927+00', NULL),
	('01a2f869-f075-7c1e-97cb-e4085ad7dbee', 'trip', 'doubled', 'moontide:step', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', '2020-01-01 13:47:17.669124+00', '{"step":"pack","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-96f1-64b117b9f925","causation_id":"016f60ed-fb6c-7c1e-8bc7-4f33ba29235b","saga_id":"doubled","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:47:17.669124+00', NULL),
	('01a2f86a-37ad-7c21-932a-118f4dc98ea4', 'visit', 'V-1', 'moontide:step', '01a2f86a-37ad-7c21-9197-6bc7a5afd0fd', '2020-01-31 11:47:01.80946+00', '{"step":"greet","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-31a8-7c38-9a01-88fb47cb4aa8","causation_id":"016f60ee-31a8-7c38-9a01-88fb47cb4aa8","saga_id":"V-1","saga_type":"visit"}', 1, 'PENDING', 0, '2020-01-31 11:47:01.80946+00', NULL),
	('01a2f869-dbb4-7c2f-9438-a406c6da2a03', 'trip', 'to-replace', 'moontide:step', '01a2f869-dbb4-7c2f-914a-81f48dafc093', '2020-01-01 13:46:42.4618+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-9e96-e58fd45241e5","causation_id":"016f60ed-e49a-7c17-9e96-e58fd45241e5","saga_id":"to-replace","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:46:42.4618+00', NULL),
	('01a2f869-dbb4-7c2f-9cd5-17dd90828ce7', 'trip', 'to-supply', 'moontide:step', '01a2f869-dbb4-7c2f-9913-14e398aae002', '2020-01-01 13:46:42.462003+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-a074-c12fb0f47c97","causation_id":"016f60ed-e49a-7c17-a074-c12fb0f47c97","saga_id":"to-supply","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:42.462003+00', NULL),
	('01a2f86a-37ad-7c21-9747-69631d1d5dfc', 'tour', 'T-1', 'moontide:step', '01a2f86a-37ad-7c21-964b-f99b14f30da7', '2020-01-31 11:47:01.832205+00', '{"step":"stay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-3246-7c20-be6b-dc3445794a05","causation_id":"016f60ee-3246-7c20-be6b-dc3445794a05","saga_id":"T-1","saga_type":"tour"}', 1, 'PENDING', 0, '2020-01-31 11:47:01.832205+00', NULL),
	('01a2f86a-37ad-7c21-9208-3b40f4f72e4d', 'visit', 'V-1', 'remind', '01a2f86a-37ad-7c21-9197-6bc7a5afd0fd', '2020-01-01 11:48:01.809426+00', NULL, '{"causation_id":"016f60ee-31a8-7c38-9a01-88fb47cb4aa8","correlation_id":"016f60ee-31a8-7c38-9a01-88fb47cb4aa8","saga_id":"V-1","saga_type":"visit"}', 1, 'PENDING', 0, '2020-01-01 11:56:55.980632+00', 'rollback: only later scripts handle this deadline; deploy them again'),
	('016f60fa-174f-7c18-bbb9-2593feab7d67', 'trip', 'to-cancel', 'moontide:cancel', '01a2f869-dbb4-7c2f-89cb-763f91bed783', '2020-01-01 12:00:00.335535+00', '{"operator":"cancel","step":"pay","message_id":"664252c2-5d9b-59e2-a866-4252c2ed7a95"}', '{"correlation_id":"016f60ed-e49a-7c17-9c98-b1790b016707","causation_id":"016f60ed-f3bc-7c1f-88f5-09455b90c3aa","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e49a-7c17-9c98-b1790b016707"}', 1, 'PENDING', 0, '2020-01-01 12:00:00.335535+00', NULL),
	('016f60fa-1849-7c16-a863-ee4972c65759', 'trip', 'to-retry', 'moontide:step', '01a2f869-dbb4-7c2f-95dd-faa0b8854d1c', '2020-01-01 12:00:00.585796+00', '{"operator":"retry","step":"pay"}', '{"correlation_id":"016f60ed-e49a-7c17-9f2d-4f35135f71ea","causation_id":"016f60ed-e49a-7c17-9f2d-4f35135f71ea","saga_id":"to-retry","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 12:00:00.585796+00', NULL),
	('016f60fa-1948-7c2d-8bd7-4419fae80b6d', 'trip', 'to-confirm', 'moontide:step', '01a2f869-dbb4-7c2f-8d9f-e97d8ce8f177', '2020-01-01 12:00:00.840513+00', '{"operator":"confirm","step":"pay"}', '{"correlation_id":"016f60ed-e49a-7c17-9dbe-af0c62538b23","causation_id":"016f60ed-e49a-7c17-9dbe-af0c62538b23","saga_id":"to-confirm","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 12:00:00.840513+00', NULL),
	('01a2f869-ec79-7c39-b7be-ff0cfe34a3b1', 'trip', 'timed-out', 'moontide:step', '01a2f869-a720-7c3f-bd2f-c1afe22d0861', '2020-01-01 13:46:46.395929+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-6f84-7c32-bf04-492d4480e3dd","causation_id":"016f60ed-f266-7c0d-b675-f2b7aa7fc90b","saga_id":"timed-out","saga_type":"trip","built_from":""}', 1, 'PENDING', 0, '2020-01-01 13:46:46.395929+00', NULL),
	('01a2f869-ec79-7c39-ba9e-cf97fec1e3a2', 'trip', 'to-cancel', 'moontide:step', '01a2f869-dbb4-7c2f-89cb-763f91bed783', '2020-01-01 13:46:46.409848+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e49a-7c17-9c98-b1790b016707","causation_id":"016f60ed-f3bc-7c1f-88f5-09455b90c3aa","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e49a-7c17-9c98-b1790b016707"}', 1, 'PENDING', 0, '2020-01-01 13:46:46.409848+00', NULL),
	('01a2f869-f4e4-7c00-b03b-0251078da408', 'sale', 'pay-busy', 'moontide:step', '01a2f869-f4e4-7c00-aff3-e1383aa315ad', '2020-01-02 11:46:48.897126+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-ffdf-7c18-bd23-a32b4954fb0b","causation_id":"016f60ed-ffdf-7c18-bd23-a32b4954fb0b","saga_id":"pay-busy","saga_type":"sale"}', 1, 'PENDING', 0, '2020-01-02 11:46:48.897126+00', NULL),
	('01a2f869-f4e4-7c00-b457-a8720b61a448', 'sale', 'pay-down', 'moontide:step', '01a2f869-f4e4-7c00-b36a-cfce3a1c3a23', '2020-01-02 11:46:48.897233+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-ffdf-7c18-bfc6-3d2cfd866e84","causation_id":"016f60ed-ffdf-7c18-bfc6-3d2cfd866e84","saga_id":"pay-down","saga_type":"sale"}', 0, 'PENDING', 0, '2020-01-02 11:46:48.897233+00', NULL),
	('016f60fa-1a3f-7c13-88a8-7b53f3a58eb3', 'trip', 'to-replace', 'moontide:repair', '01a2f869-dbb4-7c2f-914a-81f48dafc093', '2020-01-01 12:00:01.087926+00', '{"operator":"retry","step":"pay","message_id":"6c6259e1-8728-51b1-ad6c-6259e18f90c7"}', '{"correlation_id":"016f60ed-e49a-7c17-9e96-e58fd45241e5","causation_id":"016f60ed-e49a-7c17-9e96-e58fd45241e5","saga_id":"to-replace","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 12:00:01.087926+00', NULL),
	('01a2f869-f4e4-7c01-8baf-a26eaf3ea933', 'sale', 'ship-down', 'moontide:step', '01a2f869-f4e4-7c00-bba7-f0fe41e336d9', '2020-01-02 11:46:49.147953+00', '{"step":"ship","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-ffdf-7c19-831e-3d7941d1b356","causation_id":"01a2f869-f4e4-7c01-8705-9f92367f7ec7","saga_id":"ship-down","saga_type":"sale","built_from":""}', 0, 'PENDING', 0, '2020-01-02 11:46:49.147953+00', NULL),
	('01a2f869-f4e4-7c01-94ea-5a25b5c73a67', 'sale', 'ship-declined.refund-down', 'moontide:step', '01a2f869-f4e4-7c00-b98a-840fdd57ebfc', '2020-01-02 11:46:49.224871+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60ed-ffdf-7c19-820c-aa846a801bf6","causation_id":"01a2f869-f4e4-7c01-92c6-0e5a9ebd5896","saga_id":"ship-declined.refund-down","saga_type":"sale","built_from":""}', 1, 'PENDING', 0, '2020-01-02 11:46:49.224871+00', NULL),
	('01a2f869-fd98-7c0f-b08e-77415a7023c6', 'sale', 'pay-down.fresh', 'moontide:step', '01a2f869-f4e4-7c00-b5eb-687d4a1efabd', '2020-01-02 11:46:51.373759+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60ed-ffdf-7c19-8073-7543937a052d","causation_id":"016f60ed-ffdf-7c19-8073-7543937a052d","saga_id":"pay-down.fresh","saga_type":"sale"}', 0, 'PENDING', 0, '2020-01-02 11:46:51.373759+00', NULL);
INSERT INTO saga_instances VALUES
	('01a2f869-8d80-7c0b-958c-b1364c6b171d', 'fine', 'N-1', '{"euros":1}', 1552810818304415517, NULL),
	('01a2f869-9708-7c0a-9d04-6a3e352eb11a', 'fine', 'N-2', '{"cents":200}', 2090912942419521818, NULL),
	('01a2f869-9d6c-7c2f-836a-8467d7f471ac', 'fine', 'N-3', '{"cents":300}', 246154711184732588, NULL),
	('01a2f869-bd3f-7c39-ba0c-a50ab3400547', 'sale', 'pay-down.early', '{}', 4182899619295921479, NULL),
	('01a2f869-bd3f-7c39-be1b-56f27b19ef23', 'sale', 'ship-down.early', '{}', 4475266254170091300, NULL),
	('01a2f869-bd3f-7c39-bc8c-37e88280ef11', 'sale', 'ship-declined.refund-down.early', '{}', 4362923610776596243, NULL),
	('01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'sale', 'mail-down.early', '{}', 4101040168154809608, NULL),
	('01a2f869-c2b9-7c2e-b178-baf472f4ae80', 'alarm', 'failed', '{}', 3564804664127172224, NULL),
	('01a2f869-c2b9-7c2e-b3ae-ab2f3985c3e2', 'alarm', 'held', '{}', 3724102161198859234, NULL),
	('01a2f869-c2b9-7c2e-b55e-fd5a3007cbda', 'alarm', 'pending', '{}', 3845789695615683546, NULL),
	('01a2f869-dbb4-7c2e-b700-747f92877f24', 'trip', 'rejected', '{}', 3963295763354058532, '2020-01-01 11:46:42.462006+00'),
	('01a2f869-dbb4-7c2f-8d9f-e97d8ce8f177', 'trip', 'to-confirm', '{}', 981759969234317687, NULL),
	('01a2f869-dbb4-7c2f-95dd-faa0b8854d1c', 'trip', 'to-retry', '{}', 1575691012846996764, NULL),
	('01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', 'trip', 'bounced', '{"receipt":"R-1"}', 2581948514711252258, NULL),
	('01a2f869-dbb4-7c2e-a701-f528e5c47362', 'trip', 'cancelled', '{}', 2810797198458254179, NULL),
	('01a2f869-a720-7c3f-b5ec-235e7a364491', 'trip', 'declined-late', '{"receipt":"R-1"}', 3885519467198170260, NULL),
	('01a2f869-a720-7c3f-b968-51526f611562', 'trip', 'overdue', '{"receipt":"R-1"}', 4136645672237602149, NULL),
	('01a2f869-a720-7c3f-bd2f-c1afe22d0861', 'trip', 'timed-out', '{}', 4408955521377044580, NULL),
	('01a2f869-dbb4-7c2e-b95a-469506169768', 'trip', 'replaced', '{}', 4132693213932066666, NULL),
	('01a2f869-dbb4-7c2f-8105-ca8fd78b050b', 'trip', 'replaced-undo', '{"receipt":"R-1"}', 73687688066827534, NULL),
	('01a2f869-dbb4-7c2e-ab13-c6c970e52386', 'trip', 'confirmed', '{"receipt":"R-2"}', 3104043136673194888, NULL),
	('01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'trip', 'doubled', '{"receipt":"R-1"}', 3719354217180910190, NULL),
	('01a2f869-dbb4-7c2e-bdf0-e0e28d56afd1', 'trip', 'replaced-declined', '{}', 4463314494362660820, NULL),
	('01a2f869-dbb4-7c2f-85b9-182510070d51', 'trip', 'stopped', '{}', 412387388342865236, '2020-01-01 11:46:47.73809+00'),
	('01a2f869-f4e4-7c00-aff3-e1383aa315ad', 'sale', 'pay-busy', '{}', 3455352970741487021, NULL),
	('01a2f869-f4e4-7c00-b36a-cfce3a1c3a23', 'sale', 'pay-down', '{}', 3705002128110795299, NULL),
	('01a2f869-f4e4-7c00-bba7-f0fe41e336d9', 'sale', 'ship-down', '{}', 4298669344166196954, NULL),
	('01a2f869-f4e4-7c00-b19c-6bd28d59b473', 'sale', 'pay-declined', '{}', 3574850756284101748, '2020-01-01 11:46:49.148187+00'),
	('01a2f869-f4e4-7c00-b98a-840fdd57ebfc', 'sale', 'ship-declined.refund-down', '{}', 4146271610620865534, NULL),
	('01a2f869-f4e4-7c00-ad13-f1b58236d010', 'sale', 'done', '{}', 3248205518140264467, '2020-01-01 11:46:49.269506+00'),
	('01a2f869-f4e4-7c00-b5eb-687d4a1efabd', 'sale', 'pay-down.fresh', '{}', 3885313990860929727, NULL),
	('01a2f869-f4e4-7c00-b732-a8a379b0d4da', 'sale', 'pay-down.stopped', '{}', 3977426840996336860, '2020-01-01 11:46:51.476951+00'),
	('01a2f86a-37ad-7c21-9197-6bc7a5afd0fd', 'visit', 'V-1', '{}', 1267600325350510845, NULL),
	('01a2f86a-37ad-7c21-964b-f99b14f30da7', 'tour', 'T-1', '{}', 1606652136554433959, NULL),
	('01a2f86a-5c06-7c2b-8e80-d5ffe22ae7c4', 'shipping', 'B-1', '{"scans":"1"}', 1045070408537794500, NULL),
	('01a2f86a-5c06-7c2b-8f10-4e17ea329223', 'shipping', 'B-2', '{"scans":""}', 1085453374816686627, NULL),
	('01a2f869-dbb4-7c2e-af92-fa84b0774791', 'trip', 'cut', '{}', 3428077714185602968, NULL),
	('01a2f869-dbb4-7c2f-89cb-763f91bed783', 'trip', 'to-cancel', '{}', 705787782013835141, NULL),
	('01a2f869-dbb4-7c2f-914a-81f48dafc093', 'trip', 'to-replace', '{}', 1245951134270472340, NULL),
	('01a2f869-dbb4-7c2f-9913-14e398aae002', 'trip', 'to-supply', '{}', 1806810843257167875, NULL);
INSERT INTO saga_steps VALUES
	('01a2f869-a720-7c40-8145-a2ac3777d0ed', '01a2f869-a720-7c3f-b5ec-235e7a364491', 'trip', 'declined-late', 1, 'seat', 1, 'SUCCEEDED', 'bd3609ca-3a5a-591d-98bd-3609ca9097fd', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:11.087101+00', '2020-01-01 09:00:11.087101+00', NULL, NULL, '2020-01-01 09:00:11.111955+00'),
	('01a2f869-a720-7c40-831d-436c0803f49c', '01a2f869-a720-7c3f-b968-51526f611562', 'trip', 'overdue', 1, 'seat', 1, 'SUCCEEDED', '15361f0a-9275-5c03-b515-361f0ade6f84', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:11.10992+00', '2020-01-01 09:00:11.10992+00', NULL, NULL, '2020-01-01 09:00:11.111955+00'),
	('01a2f869-a720-7c40-859b-bbb9ea0df74b', '01a2f869-a720-7c3f-bd2f-c1afe22d0861', 'trip', 'timed-out', 1, 'seat', 1, 'SUCCEEDED', 'd307df2d-a8c6-5b17-8cd3-07df2d2dd48d', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:11.111766+00', '2020-01-01 09:00:11.111766+00', NULL, NULL, '2020-01-01 09:00:11.111955+00'),
	('01a2f869-dbb4-7c2f-9e06-dd4ce6f1969e', '01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', 'trip', 'bounced', 2, 'pay', 1, 'SUCCEEDED', '6d8612c6-c468-56db-826d-8612c63bbc50', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.441756+00', '2020-01-01 11:46:44.140503+00', NULL, NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-b707-7c28-ba8e-e4c7c65f8b40', '01a2f869-a720-7c3f-b968-51526f611562', 'trip', 'overdue', 3, 'pack', 1, 'SUCCEEDED', 'bb1ec461-3477-5e06-8abb-1ec46116f1f8', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:14.90075+00', '2020-01-01 09:00:14.900783+00', NULL, NULL, '2020-01-01 09:00:14.900802+00'),
	('01a2f869-a720-7c40-8296-28b3ba6cd512', '01a2f869-a720-7c3f-b5ec-235e7a364491', 'trip', 'declined-late', 2, 'pay', 1, 'SUCCEEDED', '29e82ed3-5379-5f42-b729-e82ed3fba723', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:11.087101+00', '2020-01-01 09:00:14.900667+00', NULL, NULL, '2020-01-01 09:00:14.900802+00'),
	('01a2f869-a720-7c40-84f0-3089624f0449', '01a2f869-a720-7c3f-b968-51526f611562', 'trip', 'overdue', 2, 'pay', 1, 'SUCCEEDED', 'cd2e04cc-aa5a-5a94-85cd-2e04cc56055c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:11.10992+00', '2020-01-01 09:00:14.90075+00', NULL, NULL, '2020-01-01 09:00:14.900802+00'),
	('01a2f869-bd3f-7c3a-81e7-53fe5d09db6e', '01a2f869-bd3f-7c39-ba0c-a50ab3400547', 'sale', 'pay-down.early', 1, 'pay', 1, 'SENT', '9f3cba4c-6a66-57b3-b802-98804e9ff367', NULL, 1, 0, NULL, '2020-01-02 09:00:16.560724+00', NULL, '2020-01-01 09:00:16.561353+00', NULL, NULL, NULL, '2020-01-01 09:00:16.561436+00'),
	('01a2f869-bd3f-7c3a-8d2a-e04de0d54d7c', '01a2f869-bd3f-7c39-be1b-56f27b19ef23', 'sale', 'ship-down.early', 2, 'ship', 1, 'SENT', 'fe4b4d58-1589-5515-b4d6-50b45fed0f89', NULL, 1, 0, NULL, '2020-01-02 09:00:16.687733+00', NULL, '2020-01-01 09:00:16.688368+00', NULL, NULL, NULL, '2020-01-01 09:00:16.688391+00'),
	('01a2f869-bd3f-7c3a-8059-37808afa3266', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'sale', 'mail-down.early', 1, 'pay', 1, 'SUCCEEDED', '44ec3005-9eb8-52ff-b477-2e33eefb0cc6', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:16.561247+00', '2020-01-01 09:00:16.688241+00', NULL, NULL, '2020-01-01 09:00:16.688391+00'),
	('01a2f869-bd3f-7c3a-83c8-11ac29255972', '01a2f869-bd3f-7c39-be1b-56f27b19ef23', 'sale', 'ship-down.early', 1, 'pay', 1, 'SUCCEEDED', '5b3e4ede-94a3-5158-bbde-7c4e65501db0', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:16.561411+00', '2020-01-01 09:00:16.688368+00', NULL, NULL, '2020-01-01 09:00:16.688391+00'),
	('01a2f869-bd3f-7c3a-93b4-01cdb015c623', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'sale', 'mail-down.early', 3, 'mail', 1, 'SENT', 'dbe5b99b-9f94-5564-8a74-2217a1279767', NULL, 1, 0, NULL, '2020-01-02 09:00:16.725526+00', NULL, '2020-01-01 09:00:16.72615+00', NULL, NULL, NULL, '2020-01-01 09:00:16.726185+00'),
	('01a2f869-bd3f-7c3a-8285-6a2c0c10affe', '01a2f869-bd3f-7c39-bc8c-37e88280ef11', 'sale', 'ship-declined.refund-down.early', 1, 'pay', 1, 'COMPENSATING', '513264e1-a4b9-5aa9-ab07-b36fcc224787', '31d3be27-5c82-5c9e-90a9-96fa8eeeaab3', 1, 1, NULL, '2020-01-02 09:00:16.725488+00', NULL, '2020-01-01 09:00:16.561384+00', '2020-01-01 09:00:16.688339+00', '2020-01-01 09:00:16.726057+00', NULL, '2020-01-01 09:00:16.726185+00'),
	('01a2f869-bd3f-7c3a-8ceb-f92692391129', '01a2f869-bd3f-7c39-bc8c-37e88280ef11', 'sale', 'ship-declined.refund-down.early', 2, 'ship', 1, 'FAILED', '196fdc42-6155-56ed-9ece-404818c667fa', NULL, 1, 0, NULL, NULL, 'declined', '2020-01-01 09:00:16.688339+00', '2020-01-01 09:00:16.726057+00', NULL, NULL, '2020-01-01 09:00:16.726185+00'),
	('01a2f869-bd3f-7c3a-8b31-5f8e3e656599', '01a2f869-bd3f-7c39-b8e9-d24e0079c506', 'sale', 'mail-down.early', 2, 'ship', 1, 'SUCCEEDED', 'ddd29a07-0b5f-5705-a84f-1d86a2a7e932', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:16.688241+00', '2020-01-01 09:00:16.72615+00', NULL, NULL, '2020-01-01 09:00:16.726185+00'),
	('01a2f869-b707-7c28-bb33-18cf52780306', '01a2f869-a720-7c3f-b968-51526f611562', 'trip', 'overdue', 4, 'ship', 1, 'OVERDUE', '6dc824a4-1041-5690-b36d-c824a4c40e09', NULL, 2, 0, '{"trip":"overdue"}', '2020-01-01 13:45:01.60092+00', NULL, '2020-01-01 09:00:14.900783+00', NULL, NULL, NULL, '2020-01-01 11:45:01.600981+00'),
	('01a2f869-dbb4-7c2f-9d96-69e8d1a32df7', '01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', 'trip', 'bounced', 1, 'seat', 1, 'SUCCEEDED', 'd1f1c44c-e2cc-52d8-bcd1-f1c44cecb709', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.441756+00', '2020-01-01 11:46:42.441756+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-9f5d-58592cc3d350', '01a2f869-dbb4-7c2e-a701-f528e5c47362', 'trip', 'cancelled', 1, 'seat', 1, 'SUCCEEDED', '9ad0b19d-fc10-53b3-ad9a-d0b19df439c5', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.459619+00', '2020-01-01 11:46:42.459619+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-a1ae-e13521da7b86', '01a2f869-dbb4-7c2e-ab13-c6c970e52386', 'trip', 'confirmed', 1, 'seat', 1, 'SUCCEEDED', '7467a777-c2d4-5fe0-bc74-67a77735648c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.460546+00', '2020-01-01 11:46:42.460546+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-a56d-b3cc6941e082', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'trip', 'doubled', 1, 'seat', 1, 'SUCCEEDED', '8a83fdb1-1632-5b08-8a8a-83fdb1077ca2', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.460794+00', '2020-01-01 11:46:42.460794+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-a7a7-6dff2315fcca', '01a2f869-dbb4-7c2e-b700-747f92877f24', 'trip', 'rejected', 1, 'seat', 1, 'FAILED', '372d1fd1-0337-5e53-b937-2d1fd1201743', NULL, 1, 0, NULL, NULL, '[full] no seat for "Zoë", \ 茶; sorry', '2020-01-01 11:46:42.460907+00', '2020-01-01 11:46:42.460907+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-a82e-15ad389be696', '01a2f869-dbb4-7c2e-b95a-469506169768', 'trip', 'replaced', 1, 'seat', 1, 'SUCCEEDED', '6c4cf8f1-db9f-5d82-bb6c-4cf8f19e588c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461067+00', '2020-01-01 11:46:42.461067+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-aa57-767e4fc99b5f', '01a2f869-dbb4-7c2e-bdf0-e0e28d56afd1', 'trip', 'replaced-declined', 1, 'seat', 1, 'SUCCEEDED', 'ac1cabf2-0b79-5b2d-a1ac-1cabf214cf35', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461166+00', '2020-01-01 11:46:42.461166+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-ac01-5aa01552881b', '01a2f869-dbb4-7c2f-8105-ca8fd78b050b', 'trip', 'replaced-undo', 1, 'seat', 1, 'SUCCEEDED', '789291cf-1151-5c95-b378-9291cf75e6aa', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461341+00', '2020-01-01 11:46:42.461341+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-a0e7-9ffa5cf8cdde', '01a2f869-dbb4-7c2e-a701-f528e5c47362', 'trip', 'cancelled', 2, 'pay', 1, 'COMPENSATING', 'e85ca1ce-f1fb-5700-b8e8-5ca1cee3d188', '0186e31e-d776-56b3-8001-86e31ee7d789', 1, 1, '{"trip":"cancelled"}', '2020-01-01 13:46:44.14065+00', 'cancelled by trip.Cancelled', '2020-01-01 11:46:42.459619+00', NULL, '2020-01-01 11:46:44.140661+00', NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-dbb4-7c2f-a4b5-f1e4cc9f6555', '01a2f869-dbb4-7c2e-af92-fa84b0774791', 'trip', 'cut', 2, 'pay', 1, 'FAILED', 'd32cf8c9-daba-5382-89d3-2cf8c9f35019', NULL, 1, 0, NULL, NULL, 'pay.Refused', '2020-01-01 11:46:42.460681+00', '2020-01-01 11:46:44.140728+00', NULL, NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-b707-7c28-b94e-17de10100928', '01a2f869-a720-7c3f-b5ec-235e7a364491', 'trip', 'declined-late', 3, 'pack', 1, 'COMPENSATING', 'a9186f61-0d81-5b72-9ca9-186f61a5f3dd', 'eea53bbb-84a2-5cc9-93ee-a53bbb77d699', 1, 1, '{"trip":"declined-late"}', '2020-01-01 13:45:31.600948+00', 'no answer within 7230 s; declined later', '2020-01-01 09:00:14.900667+00', NULL, '2020-01-01 11:45:01.600953+00', NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-a720-7c40-8685-ccc0ff1c7df0', '01a2f869-a720-7c3f-bd2f-c1afe22d0861', 'trip', 'timed-out', 2, 'pay', 1, 'COMPENSATING', '63955fee-2347-58a6-bb63-955fee404765', '08726126-8bc8-54cf-a008-726126bc0e9c', 2, 2, '{"trip":"timed-out"}', '2020-01-01 13:46:46.395929+00', '[operator: retry 2020-01-01T09:00:13.388812Z, retry compensation 2020-01-01T11:46:46.395928Z] no answer within 120 min', '2020-01-01 09:00:11.111766+00', NULL, '2020-01-01 11:45:01.600844+00', NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-dbb4-7c2f-a954-f3e6b99de153', '01a2f869-dbb4-7c2e-b95a-469506169768', 'trip', 'replaced', 2, 'pay', 1, 'SKIPPED', 'da937629-5a84-50c6-94da-937629a5cb7d', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:46.409885Z] replaced by round 2', '2020-01-01 11:46:42.461067+00', NULL, NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-dbb4-7c2f-a6d9-bc30412bd1fe', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'trip', 'doubled', 2, 'pay', 1, 'SKIPPED', 'b168fe51-b028-5236-8bb1-68fe51ba8577', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:46.412322Z] replaced by round 2', '2020-01-01 11:46:42.460794+00', NULL, NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-dbb4-7c2f-ab93-d4e1f927a6ae', '01a2f869-dbb4-7c2e-bdf0-e0e28d56afd1', 'trip', 'replaced-declined', 2, 'pay', 1, 'SKIPPED', 'f627638d-7341-5f49-b1f6-27638d041361', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:46.411090Z] replaced by round 2; declined later', '2020-01-01 11:46:42.461166+00', NULL, NULL, NULL, '2020-01-01 11:46:47.669426+00'),
	('01a2f869-dbb4-7c2f-b0d7-244ebdf1ddcf', '01a2f869-dbb4-7c2f-89cb-763f91bed783', 'trip', 'to-cancel', 1, 'seat', 1, 'SUCCEEDED', '45e7ed63-f3a2-5779-8a45-e7ed6305b693', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461587+00', '2020-01-01 11:46:42.461587+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b270-ef180a3e6e3c', '01a2f869-dbb4-7c2f-8d9f-e97d8ce8f177', 'trip', 'to-confirm', 1, 'seat', 1, 'SUCCEEDED', '845f5d87-dab9-5dcd-ab84-5f5d8701864e', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461672+00', '2020-01-01 11:46:42.461672+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b3d1-59d0df74f6e3', '01a2f869-dbb4-7c2f-8d9f-e97d8ce8f177', 'trip', 'to-confirm', 2, 'pay', 1, 'SENT', 'cf572999-0ecb-5514-a8cf-572999272201', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:42.46171+00', NULL, '2020-01-01 11:46:42.461672+00', NULL, NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b463-32a7d199d378', '01a2f869-dbb4-7c2f-914a-81f48dafc093', 'trip', 'to-replace', 1, 'seat', 1, 'SUCCEEDED', '62fd927f-018d-5c94-8862-fd927f62e36b', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461766+00', '2020-01-01 11:46:42.461766+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b5a8-03f55f14b203', '01a2f869-dbb4-7c2f-914a-81f48dafc093', 'trip', 'to-replace', 2, 'pay', 1, 'SENT', '6c6259e1-8728-51b1-ad6c-6259e18f90c7', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:42.4618+00', NULL, '2020-01-01 11:46:42.461766+00', NULL, NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b60d-145bb0dacffb', '01a2f869-dbb4-7c2f-95dd-faa0b8854d1c', 'trip', 'to-retry', 1, 'seat', 1, 'SUCCEEDED', 'd48eeb79-08da-590f-8bd4-8eeb798b7bcc', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461857+00', '2020-01-01 11:46:42.461857+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b70c-51f11df60bbf', '01a2f869-dbb4-7c2f-95dd-faa0b8854d1c', 'trip', 'to-retry', 2, 'pay', 1, 'SENT', '42fdfe6e-8d62-54ca-b842-fdfe6e0def4d', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:42.461902+00', NULL, '2020-01-01 11:46:42.461857+00', NULL, NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b8be-2305d67fd767', '01a2f869-dbb4-7c2f-9913-14e398aae002', 'trip', 'to-supply', 1, 'seat', 1, 'SUCCEEDED', '2c3b80e3-a6c5-5fa2-802c-3b80e39b73a1', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.461966+00', '2020-01-01 11:46:42.461966+00', NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-dbb4-7c2f-b96b-6550e4a966fc', '01a2f869-dbb4-7c2f-9913-14e398aae002', 'trip', 'to-supply', 2, 'pay', 1, 'SENT', '5e5b61b8-453b-5108-835e-5b61b8343089', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:42.462003+00', NULL, '2020-01-01 11:46:42.461966+00', NULL, NULL, NULL, '2020-01-01 11:46:42.462063+00'),
	('01a2f869-e24f-7c33-b149-712a5b8bdb88', '01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', 'trip', 'bounced', 3, 'pack', 1, 'SUCCEEDED', '8a71b820-9ddb-54fc-8f8a-71b82027cc69', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:44.140503+00', '2020-01-01 11:46:44.140597+00', NULL, NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-e24f-7c33-b2b0-364db9f057a6', '01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', 'trip', 'bounced', 4, 'ship', 1, 'SUCCEEDED', 'ee5c90b3-6a00-5ccc-8fee-5c90b314ddd9', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:44.140597+00', '2020-01-01 11:46:44.14062+00', NULL, NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-e24f-7c33-b3d6-1b354283b47b', '01a2f869-dbb4-7c2e-a3d4-ec7e8fb62d21', 'trip', 'bounced', 5, 'mail', 1, 'OVERDUE', '042937e7-85ac-598e-b804-2937e777cb8a', NULL, 1, 0, '{"trip":"bounced"}', '2020-01-01 13:46:44.140573+00', 'mail.Refused', '2020-01-01 11:46:44.14062+00', NULL, NULL, NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-e24f-7c33-b4e0-482a046628c7', '01a2f869-dbb4-7c2f-8105-ca8fd78b050b', 'trip', 'replaced-undo', 3, 'pack', 1, 'FAILED', '6691a9bf-d2ba-563e-8b66-91a9bf1aae60', NULL, 1, 0, NULL, NULL, 'pack.Refused', '2020-01-01 11:46:44.150177+00', '2020-01-01 11:46:44.150233+00', NULL, NULL, '2020-01-01 11:46:44.150335+00'),
	('01a2f869-dbb4-7c2f-b15c-64e1db38779a', '01a2f869-dbb4-7c2f-89cb-763f91bed783', 'trip', 'to-cancel', 2, 'pay', 1, 'SENT', '664252c2-5d9b-59e2-a866-4252c2ed7a95', NULL, 2, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:46.409848+00', '[operator: retry 2020-01-01T11:46:46.409865Z] cancellation requested', '2020-01-01 11:46:42.461587+00', NULL, NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-ec79-7c3a-812a-512d7092b47d', '01a2f869-dbb4-7c2e-b95a-469506169768', 'trip', 'replaced', 2, 'pay', 2, 'SENT', 'c2000c6f-8fcb-5191-bec2-000c6ffe960c', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:46.411048+00', NULL, '2020-01-01 11:46:46.409885+00', NULL, NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-ec79-7c3a-82ec-fe5d265ffd0c', '01a2f869-dbb4-7c2e-bdf0-e0e28d56afd1', 'trip', 'replaced-declined', 2, 'pay', 2, 'SENT', 'cc702e2d-2289-51da-a8cc-702e2dc8f0b9', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:46.41169+00', NULL, '2020-01-01 11:46:46.41109+00', NULL, NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-ec79-7c3a-83b5-2e8de28dad7f', '01a2f869-dbb4-7c2f-8105-ca8fd78b050b', 'trip', 'replaced-undo', 2, 'pay', 2, 'COMPENSATING', '5b664175-29b7-5a2e-b65b-664175169d75', '32d0f172-db99-5149-8232-d0f172ac6a84', 1, 1, '{"trip":"replaced-undo"}', '2020-01-01 13:46:46.412282+00', NULL, '2020-01-01 11:46:42.461341+00', '2020-01-01 11:46:44.150177+00', '2020-01-01 11:46:46.411729+00', NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-ec79-7c3a-85a1-b9d4e91601c6', '01a2f869-dbb4-7c2e-ab13-c6c970e52386', 'trip', 'confirmed', 3, 'pack', 1, 'SENT', '9de0fb96-1430-5c01-ba9d-e0fb96342e2b', NULL, 1, 0, '{"receipt":"R-2"}', '2020-01-01 13:47:16.412927+00', NULL, '2020-01-01 11:46:46.412937+00', NULL, NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-dbb4-7c2f-ad59-d39ff0b6c6eb', '01a2f869-dbb4-7c2f-8105-ca8fd78b050b', 'trip', 'replaced-undo', 2, 'pay', 1, 'SKIPPED', '5b664175-29b7-5a2e-b65b-664175169d75', 'c2df0c8e-4bff-5e37-81c2-df0c8eec9b39', 1, 1, NULL, NULL, '[operator: fresh compensation 2020-01-01T11:46:46.411729Z] replaced by round 2', '2020-01-01 11:46:42.461341+00', '2020-01-01 11:46:44.150177+00', '2020-01-01 11:46:44.150233+00', NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-dbb4-7c2f-a21a-1e182acf06c1', '01a2f869-dbb4-7c2e-ab13-c6c970e52386', 'trip', 'confirmed', 2, 'pay', 1, 'SUCCEEDED', '11fc92c9-74ca-5fa5-af11-fc92c9f72511', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:46:46.412937Z]', '2020-01-01 11:46:42.460546+00', '2020-01-01 11:46:46.412937+00', NULL, NULL, '2020-01-01 11:46:46.413018+00'),
	('01a2f869-f075-7c1e-98d4-386dbba32a91', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'trip', 'doubled', 3, 'pack', 1, 'SENT', '87611b2b-7726-5dc9-aa87-611b2b41d499', NULL, 1, 0, '{"receipt":"R-1"}', '2020-01-01 13:47:17.669124+00', NULL, '2020-01-01 11:46:47.668515+00', NULL, NULL, NULL, '2020-01-01 11:46:47.669426+00'),
	('01a2f869-f075-7c1e-99e7-a08c0e12aa68', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'trip', 'doubled', 2, 'pay', 3, 'SUCCEEDED', 'b168fe51-b028-5236-8bb1-68fe51ba8577', NULL, 0, 0, NULL, NULL, NULL, '2020-01-01 11:46:42.460794+00', '2020-01-01 11:46:47.669172+00', NULL, NULL, '2020-01-01 11:46:47.669426+00'),
	('01a2f869-ec79-7c3a-84b7-f36f4cd7e763', '01a2f869-dbb4-7c2e-b39d-ccf45ceb526b', 'trip', 'doubled', 2, 'pay', 2, 'SUCCEEDED', '3be3c0a5-99a8-5aab-913b-e3c0a5b752b3', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:46.412322+00', '2020-01-01 11:46:47.668515+00', NULL, NULL, '2020-01-01 11:46:47.669426+00'),
	('01a2f869-dbb4-7c2f-ae9f-9a2ccba5aa1f', '01a2f869-dbb4-7c2f-85b9-182510070d51', 'trip', 'stopped', 1, 'seat', 1, 'COMPENSATED', '531d0871-db85-5acc-8253-1d0871cdfdc7', '2d55e59e-6afe-569e-882d-55e59e353578', 1, 1, NULL, NULL, NULL, '2020-01-01 11:46:42.461486+00', '2020-01-01 11:46:42.461486+00', '2020-01-01 11:46:47.729856+00', '2020-01-01 11:46:47.729856+00', '2020-01-01 11:46:47.738169+00'),
	('01a2f869-dbb4-7c2f-afd3-5e02d105c760', '01a2f869-dbb4-7c2f-85b9-182510070d51', 'trip', 'stopped', 2, 'pay', 1, 'COMPENSATED', 'a2fcf44d-c025-57ab-a6a2-fcf44de2240c', '90b1d348-8f82-52d2-bf90-b1d348df4056', 1, 1, NULL, NULL, '[operator: cancel 2020-01-01T11:46:46.412908Z, confirm compensation 2020-01-01T11:46:47.729856Z] cancelled by an operator', '2020-01-01 11:46:42.461486+00', NULL, '2020-01-01 11:46:46.412908+00', '2020-01-01 11:46:47.729856+00', '2020-01-01 11:46:47.738169+00'),
	('01a2f869-f4e4-7c00-bed9-fd7914f99c61', '01a2f869-f4e4-7c00-aff3-e1383aa315ad', 'sale', 'pay-busy', 1, 'pay', 1, 'SENT', '57c1add0-e0c3-5151-bbf3-6d4cce4ea3e8', NULL, 1, 0, NULL, '2020-01-02 11:46:48.897126+00', NULL, '2020-01-01 11:46:48.897255+00', NULL, NULL, NULL, '2020-01-01 11:46:48.897564+00'),
	('01a2f869-f4e4-7c01-802c-de348a75c53f', '01a2f869-f4e4-7c00-b36a-cfce3a1c3a23', 'sale', 'pay-down', 1, 'pay', 1, 'SENT', '31d3cbcc-5cfd-5c5d-b815-545e6c53b826', NULL, 1, 0, NULL, '2020-01-02 11:46:48.897233+00', NULL, '2020-01-01 11:46:48.897343+00', NULL, NULL, NULL, '2020-01-01 11:46:48.897564+00'),
	('01a2f869-f4e4-7c01-8e82-92482808179e', '01a2f869-f4e4-7c00-bba7-f0fe41e336d9', 'sale', 'ship-down', 2, 'ship', 1, 'SENT', 'c08b61a8-12d4-54c6-852b-15407d5d28fc', NULL, 1, 0, NULL, '2020-01-02 11:46:49.147953+00', NULL, '2020-01-01 11:46:49.148063+00', NULL, NULL, NULL, '2020-01-01 11:46:49.14838+00'),
	('01a2f869-f4e4-7c00-bd19-8d14e1522504', '01a2f869-f4e4-7c00-ad13-f1b58236d010', 'sale', 'done', 1, 'pay', 1, 'SUCCEEDED', '13b3ac6d-fcbb-548b-909f-292893e7f2e8', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:48.897057+00', '2020-01-01 11:46:49.147926+00', NULL, NULL, '2020-01-01 11:46:49.14838+00'),
	('01a2f869-f4e4-7c01-8489-f6d5d7fc9174', '01a2f869-f4e4-7c00-bba7-f0fe41e336d9', 'sale', 'ship-down', 1, 'pay', 1, 'SUCCEEDED', '22e7b8c6-63f8-542f-8f05-9f92367f7ec7', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:48.89753+00', '2020-01-01 11:46:49.148063+00', NULL, NULL, '2020-01-01 11:46:49.14838+00'),
	('01a2f869-f4e4-7c00-bfe4-9029669a6d52', '01a2f869-f4e4-7c00-b19c-6bd28d59b473', 'sale', 'pay-declined', 1, 'pay', 1, 'FAILED', 'a567ba78-2e80-5a1b-a83b-b0c8153159eb', NULL, 1, 0, NULL, NULL, 'declined', '2020-01-01 11:46:48.897298+00', '2020-01-01 11:46:49.148173+00', NULL, NULL, '2020-01-01 11:46:49.14838+00'),
	('01a2f869-f4e4-7c01-837d-72ae2329b80e', '01a2f869-f4e4-7c00-b98a-840fdd57ebfc', 'sale', 'ship-declined.refund-down', 1, 'pay', 1, 'COMPENSATING', '37309e99-415a-5c17-ae8d-0540ba86e0aa', '12468693-b9d9-511f-b475-ed8dee574a8f', 1, 1, NULL, '2020-01-02 11:46:49.224871+00', NULL, '2020-01-01 11:46:48.897487+00', '2020-01-01 11:46:49.148124+00', '2020-01-01 11:46:49.224907+00', NULL, '2020-01-01 11:46:49.22509+00'),
	('01a2f869-f4e4-7c01-8faa-ab194d392d5a', '01a2f869-f4e4-7c00-b98a-840fdd57ebfc', 'sale', 'ship-declined.refund-down', 2, 'ship', 1, 'FAILED', '0bdd741e-55e1-5a92-abc6-0e5a9ebd5896', NULL, 1, 0, NULL, NULL, 'declined', '2020-01-01 11:46:49.148124+00', '2020-01-01 11:46:49.224907+00', NULL, NULL, '2020-01-01 11:46:49.22509+00'),
	('01a2f869-f4e4-7c01-8d6a-773b2f57a620', '01a2f869-f4e4-7c00-ad13-f1b58236d010', 'sale', 'done', 2, 'ship', 1, 'SUCCEEDED', '3265aa53-e77f-5d16-8666-d7f336311d25', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:49.147926+00', '2020-01-01 11:46:49.225045+00', NULL, NULL, '2020-01-01 11:46:49.22509+00'),
	('01a2f869-f4e4-7c01-966c-1f2bcb19420a', '01a2f869-f4e4-7c00-ad13-f1b58236d010', 'sale', 'done', 3, 'mail', 1, 'SUCCEEDED', 'db9fad80-a2d5-5f0e-b1b4-30dcfcdb38af', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:49.225045+00', '2020-01-01 11:46:49.26955+00', NULL, NULL, '2020-01-01 11:46:49.269668+00'),
	('01a2f869-fd98-7c0f-b1d6-666c696b548e', '01a2f869-f4e4-7c00-b5eb-687d4a1efabd', 'sale', 'pay-down.fresh', 1, 'pay', 2, 'SENT', '7831ce69-9890-5bf9-a092-b02738113d48', NULL, 1, 0, NULL, '2020-01-02 11:46:51.373759+00', NULL, '2020-01-01 11:46:51.372862+00', NULL, NULL, NULL, '2020-01-01 11:46:51.373827+00'),
	('01a2f869-f4e4-7c01-817f-6a3ef0b34852', '01a2f869-f4e4-7c00-b5eb-687d4a1efabd', 'sale', 'pay-down.fresh', 1, 'pay', 1, 'SKIPPED', 'e89d6993-a3ff-56db-a45a-f6d6a0458743', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:51.372862Z] replaced by round 2', '2020-01-01 11:46:48.897404+00', NULL, NULL, NULL, '2020-01-01 11:46:51.373827+00'),
	('01a2f86a-37ad-7c21-9493-34b627cf9f2c', '01a2f86a-37ad-7c21-9197-6bc7a5afd0fd', 'visit', 'V-1', 1, 'greet', 1, 'SENT', '1497f02b-ca2d-5893-968e-f6e3b2aad5d1', NULL, 1, 0, '{"visit":"V-1"}', '2020-01-31 11:47:01.80946+00', NULL, '2020-01-01 11:47:01.809371+00', NULL, NULL, NULL, '2020-01-01 11:47:01.80949+00'),
	('01a2f869-f4e4-7c01-8235-1d69a3020155', '01a2f869-f4e4-7c00-b732-a8a379b0d4da', 'sale', 'pay-down.stopped', 1, 'pay', 1, 'COMPENSATED', 'a73b2fdd-a67f-5a8a-9a54-24b66ddd932b', 'c8d8cf9f-f0a2-5f5a-85d5-5d66b694e64c', 1, 1, NULL, NULL, 'cancelled by sale.Stopped', '2020-01-01 11:46:48.897444+00', NULL, '2020-01-01 11:46:51.121091+00', '2020-01-01 11:46:51.476787+00', '2020-01-01 11:46:51.476995+00'),
	('01a2f86a-37ad-7c21-98c7-44dd7b9a874f', '01a2f86a-37ad-7c21-964b-f99b14f30da7', 'tour', 'T-1', 1, 'stay', 1, 'SENT', 'b4d80dca-de4a-51b6-9b49-98d00ed53711', NULL, 1, 0, '{"tour":"T-1"}', '2020-01-31 11:47:01.832205+00', NULL, '2020-01-01 11:47:01.832126+00', NULL, NULL, NULL, '2020-01-01 11:47:01.832241+00'),
	('01a2f869-dbb4-7c2f-a348-2df7cd8db17e', '01a2f869-dbb4-7c2e-af92-fa84b0774791', 'trip', 'cut', 1, 'seat', 1, 'STUCK', '807272f2-27a1-5117-8c80-7272f2f43adf', '039a317e-cb70-5ecc-bc03-9a317efdf53a', 1, 7, '{"args":{"trip":"cut"},"id":"cut"}', '2020-01-01 11:57:18.969551+00', '[operator: retry compensation 2020-01-01T11:46:46.395970Z] ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé', '2020-01-01 11:46:42.460681+00', '2020-01-01 11:46:42.460681+00', '2020-01-01 11:46:44.140728+00', NULL, '2020-01-01 11:56:51.012424+00');
INSERT INTO script_versions VALUES
	('01a2f869-8671-7c3b-8696-70ced1158d76', '01a2f869-8671-7c3b-8696-70ced1158d76', '', 'RkZ_hk53CgNsTK61-3J0qGDd', 'OWNER', '2027-01-09 03:06:35.005042+00', NULL, 'charges', NULL),
	('01a2f869-8671-7c3b-870a-ab71852204ec', '01a2f869-8671-7c3b-870a-ab71852204ec', '', 'RkZ_hGlagEGFTK61-3J0qGDd', 'OWNER', '2027-01-09 03:06:35.014104+00', NULL, 'bills', NULL),
	('01a2f869-8671-7c3b-882e-0fbac2b5fff0', '01a2f869-8671-7c3b-882e-0fbac2b5fff0', '', 'RkZ_hDBlma7fTK61-3J0qGDd', 'OWNER', '2027-01-09 03:06:35.025877+00', NULL, 'reminders', NULL),
	('01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', '01a2f869-8671-7c3b-9a4e-b8fd5fc13bd1', '', 'RkZ_hUu2O6dDvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:06:35.146514+00', NULL, 'faults', NULL),
	('01a2f869-8671-7c3b-9bfe-14c16095c02f', '01a2f869-8671-7c3b-9bfe-14c16095c02f', '', 'RkZ_hMR7JqL8vS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:06:35.1539+00', NULL, 'patient', NULL),
	('01a2f869-8671-7c3b-9cb3-e549e0dbe232', '01a2f869-8671-7c3b-9cb3-e549e0dbe232', '', 'RkZ_hI-bJCsdvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:06:35.15923+00', NULL, 'halting', NULL),
	('01a2f869-8671-7c3b-9daf-c80ee30244f8', '01a2f869-8671-7c3b-9daf-c80ee30244f8', '', 'gXGR-U-9q1KOvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:06:35.169982+00', NULL, '', NULL),
	('01a2f869-8671-7c3b-9e8b-028985c9bac5', '01a2f869-8671-7c3b-9e8b-028985c9bac5', '', 'RkZ_hgoDI372vS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:06:35.171633+00', NULL, 'callers', NULL),
	('01a2f869-8671-7c3b-9f84-73d74a81e315', '01a2f869-8671-7c3b-9f84-73d74a81e315', '', 'RkZ_hNvTs-TjvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:06:35.228725+00', NULL, 'sales', NULL),
	('01a2f869-8671-7c3b-a0b9-a082a4bf3305', '01a2f869-8671-7c3b-a0b9-a082a4bf3305', '', 'HFoznA1t2IfFONDQ9xNKIRyF', 'OWNER', '2027-01-09 03:06:35.242108+00', NULL, 'sale', NULL),
	('01a2f869-8671-7c3b-a104-d55c8a58a806', '01a2f869-8671-7c3b-a104-d55c8a58a806', '', '6GJ41mUEwSFbONDQ9xNKIRyF', 'OWNER', '2027-01-09 03:06:35.246963+00', NULL, 'shipping', NULL),
	('01a2f869-8671-7c3b-a20a-28daa7ad46cc', '01a2f869-8671-7c3b-a20a-28daa7ad46cc', '', '0rDKpK69tGd3ONDQ9xNKIRyF', 'OWNER', '2027-01-09 03:06:35.257993+00', NULL, 'alarm', NULL),
	('01a2f869-8671-7c3b-a327-5e35fbc0160c', '01a2f869-8671-7c3b-a327-5e35fbc0160c', '', 'RkZ_hLK1BISYIcwvrNcDuc7q', 'OWNER', '2027-01-09 03:06:35.266385+00', NULL, 'reception', NULL),
	('01a2f869-8671-7c3b-a403-f9c3b89c4965', '01a2f869-8671-7c3b-a403-f9c3b89c4965', '', 'RkZ_hkBwh87abEsRdK8rMtvu', 'OWNER', '2027-01-09 03:06:35.274461+00', NULL, 'counter', NULL),
	('01a2f869-8671-7c3b-a50f-0a3e9b5acdd0', '01a2f869-8671-7c3b-a50f-0a3e9b5acdd0', '', 'fMFTiUeDFHwF0tzpzptaDHJa', 'OWNER', '2027-01-09 03:06:35.283255+00', NULL, 'trip', NULL),
	('01a2f869-8671-7c3b-8929-c5c666ca1506', '01a2f869-8671-7c3b-8929-c5c666ca1506', '', 'RkZ_hPPtaUBs2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.225047+00', NULL, '', NULL),
	('01a2f869-8671-7c3b-8b80-ce487063bec7', '01a2f869-8671-7c3b-8b80-ce487063bec7', '', 'Oo8JfOKbtRLn2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.226709+00', NULL, '', NULL),
	('016f6055-625b-7c1f-b279-1a740b6a51f9', '016f6055-625b-7c1f-b279-1a740b6a51f9', '', 'RkZ_hBXWHXfu2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.228519+00', NULL, '', NULL),
	('01a2f869-8671-7c3b-8ebf-2643e6da7184', '01a2f869-8671-7c3b-8ebf-2643e6da7184', '', 'GqRZj_xDE_mS2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.229726+00', NULL, 'fine', NULL),
	('01a2f869-8671-7c3b-8fa6-a077ec7d7b67', '01a2f869-8671-7c3b-8fa6-a077ec7d7b67', '', 'GqRZj_xDE_mS2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.23044+00', NULL, 'toll', NULL),
	('01a2f869-8671-7c3b-90f1-0787d41336f9', '01a2f869-8671-7c3b-90f1-0787d41336f9', '', 'RkZ_hNLyMZ3I2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.232898+00', NULL, 'scribe', NULL),
	('01a2f869-8671-7c3b-8a10-62b8ad6aa3a9', '01a2f869-8671-7c3b-8a10-62b8ad6aa3a9', '', 'Oo8Jfn62v8902FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:06:41.842324+00', NULL, '', NULL),
	('01a2f869-8671-7c3b-9266-a978f6be5047', '01a2f869-8671-7c3b-9266-a978f6be5047', '', 'YD3-xpzfYcYXGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.891358+00', NULL, 'mails', NULL),
	('01a2f869-8671-7c3b-9319-477d46b5d1df', '01a2f869-8671-7c3b-9319-477d46b5d1df', '', 'RkZ_h9ZSAColGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.892045+00', NULL, 'audit', NULL),
	('01a2f869-8671-7c3b-9456-414a8f6243a9', '01a2f869-8671-7c3b-9456-414a8f6243a9', '', 'RkZ_h52Zqg-TGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.892352+00', NULL, 'ledger', NULL),
	('01a2f869-8671-7c3b-9521-eef27544dd10', '01a2f869-8671-7c3b-9521-eef27544dd10', '', 'RkZ_h52Zqg-TGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.892599+00', NULL, 'books', NULL),
	('01a2f869-8671-7c3b-9669-fb774a0a41b6', '01a2f869-8671-7c3b-9669-fb774a0a41b6', '', 'RkZ_h3Wj2CtLGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.893463+00', NULL, 'archive', NULL),
	('01a2f869-8671-7c3b-980e-5bfa98732e16', '01a2f869-8671-7c3b-980e-5bfa98732e16', '', 'zl0IYXmbFwFaGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.896263+00', NULL, 'visit', NULL),
	('01a2f869-8671-7c3b-9910-6518089f8f9f', '01a2f869-8671-7c3b-9910-6518089f8f9f', '', 'iOjvJ6oMEOECGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.898474+00', NULL, 'tour', NULL),
	('01a2f869-8671-7c3b-9720-f1751f36128a', '01a2f869-8671-7c3b-9720-f1751f36128a', '', 'RkZ_hUuBavkPGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:07:21.929055+00', NULL, 'office', NULL),
	('016f60ee-1799-7c1b-9443-aa2ac34ca59c', '016f60ee-1799-7c1b-9443-aa2ac34ca59c', '', 'RkZ_hfoLHg6gmJ4GhGql9nB~', 'OWNER', '2027-01-09 03:07:21.929773+00', NULL, 'files', NULL),
	('016f60f4-01e8-7c27-b2e4-5be26e4fb699', '01a2f86a-6764-7c1a-9d6f-93aa055b7a8c', 'old-host', 'Cb5GYPrDtl7dYYdMJbMkSMt1', 'LIVE', '2027-01-09 03:07:32.639968+00', '2027-01-09 03:07:32.639968+00', 'handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added', NULL),
	('016f60f7-0f64-7c23-89a8-2551a3a445fb', '01a2f86a-6b7d-7c04-8592-9c6f2466fe68', 'old-host', 'Cb5GYPrDtl7dYYdMJbMkSMt1', 'LIVE', '2027-01-09 03:07:33.696947+00', '2027-01-09 03:07:43.719275+00', 'handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added', NULL);
INSERT INTO shop_events VALUES
	(1, 'C-1', 'Sold', '{"n":1}'),
	(2, 'C-1', 'Sold', 'no JSON'),
	(3, 'C-1', 'Sold', '{"n":3}');
INSERT INTO tallies VALUES
	('locked', 0);
INSERT INTO toll_sagas VALUES
	('01a2f869-8d80-7c0b-969d-8917706c83f3', 'toll', 'N-1', '{"euros":1}', 1629609373941400563, NULL),
	('01a2f869-9708-7c0a-9e93-e8bd5b35edc8', 'toll', 'N-2', '{"cents":200}', 2203360542691028424, NULL),
	('01a2f869-9d6c-7c2f-84f6-f2743fe808da', 'toll', 'N-3', '{"cents":300}', 357739801524832474, NULL);
INSERT INTO typed_fee_due VALUES
	('00000000-0000-4000-8000-0000000000c1', '2020-01-01 11:47:08.266645', NULL, 7, NULL, '2020-01-01 11:47:08.265715', 0, 1);
INSERT INTO typed_task_due VALUES
	('016f60ee-44d0-7c02-b9d1-e4963eeec3e7', '2020-01-01 11:47:05.552983', NULL, 13, NULL, '2020-01-01 11:47:05.552439', 0, 'plain'),
	('016f60ee-459f-7c16-b954-b005f0f45aef', '2020-01-01 11:47:05.759888', NULL, 12, NULL, '2020-01-01 11:47:05.759293', 0, 'fail'),
	('016f60ee-462a-7c20-b03f-3529cf9cd888', '2020-01-01 11:47:05.899019', NULL, 14, NULL, '2020-01-01 11:47:05.898559', 0, 'refuse'),
	('016f60ee-469d-7c04-a317-49df4c3a01b4', '2020-01-01 11:47:06.01397', NULL, 13, NULL, '2020-01-01 11:47:06.013484', 0, 'mimic'),
	('016f60ee-474b-7c12-ba82-c6f770e21b58', '2020-01-01 11:47:06.189752', NULL, 13, NULL, '2020-01-01 11:47:06.187001', 0, 'token'),
	('016f60ee-4822-7c1e-8bbe-843236bdc623', '2020-01-01 11:47:06.40525', NULL, 14, NULL, '2020-01-01 11:47:06.402927', 0, 'snooze'),
	('016f60ee-4b6a-7c02-9b14-c1f9bc0ed83a', '2020-01-01 11:47:07.244313', NULL, 12, NULL, '2020-01-01 11:47:07.242191', 0, 'kept'),
	('016f60ee-4c12-7c36-9157-4ab4cbd2d737', '2020-01-01 11:47:07.411427', NULL, 17, NULL, '2020-01-01 11:47:07.410936', 0, 'withdrawn'),
	('016f60ee-4cca-7c04-b09c-0f26fd6e8c1a', '2020-01-01 11:47:07.594648', NULL, 14, NULL, '2020-01-01 11:47:07.594196', 0, 'urgent'),
	('016f60f7-3906-7c3b-8a8a-69d5a7a8cd98', '2020-01-01 11:56:52.36027', NULL, 12, NULL, '2020-01-01 11:56:52.358179', 0, 'lock');
INSERT INTO typed_task_ordered VALUES
	('016f60ee-49ec-7c2c-884c-e85a01c672c6', '2020-01-01 11:47:06.861407', 'O-1', 12, NULL, '2020-01-01 11:47:06.860791', 0, 'fail'),
	('016f60ee-4aa7-7c1e-a066-779fbfb8a018', '2020-01-01 11:47:07.047983', 'O-1', 13, NULL, '2020-01-01 11:47:07.047513', 0, 'plain');
INSERT INTO typed_task_orphaned VALUES
	('016f6055-5d59-7c0c-bd15-08463589f669', '2020-01-01 09:00:04.825976', NULL, 13, NULL, '2020-01-01 09:00:04.825472', 0, 'plain');
INSERT INTO typed_task_paused VALUES
	('016f60ee-4d85-7c20-a442-fb7674321b5d', '2020-01-01 11:47:07.782232', NULL, 13, NULL, '2020-01-01 11:47:07.781753', 0, 'plain'),
	('016f60ee-4e61-7c1a-a326-f203ce9b91b6', '2020-01-01 11:47:08.004379', NULL, 13, NULL, '2020-01-01 11:47:08.001329', 0, 'first');
INSERT INTO typed_task_retried VALUES
	('016f6055-961b-7c09-9c76-b95843268468', '2020-01-01 09:00:19.35558', NULL, 12, NULL, '2020-01-01 09:00:19.355063', 0, 'fail'),
	('016f60ee-4ef8-7c24-88ca-cc2a7b3660c6', '2020-01-01 11:47:08.153347', NULL, 13, NULL, '2020-01-01 11:47:08.15287', 0, 'token'),
	('016f60f7-1008-7c08-9822-1eb04e618b0f', '2020-01-01 11:56:41.865065', NULL, 12, NULL, '2020-01-01 11:56:41.864608', 0, 'hang');
INSERT INTO typed_task_urgent VALUES
	('016f6055-977a-7c25-aa22-b61a87d3a0f3', '2020-01-01 09:00:19.712595', NULL, 13, NULL, '2020-01-01 09:00:19.706687', 0, 'plain'),
	('016f60f3-fe87-7c29-91c6-cc804da62653', '2020-01-01 11:53:20.776082', NULL, 12, NULL, '2020-01-01 11:53:20.775112', 0, 'spin');
INSERT INTO typed_task_watched VALUES
	('016f60ee-48c1-7c0c-b6ea-8b38894559ed', '2020-01-01 11:47:06.562461', NULL, 12, NULL, '2020-01-01 11:47:06.561988', 0, 'fail'),
	('016f60ee-493c-7c22-aaa5-0ed6a52da5c3', '2020-01-01 11:47:06.684633', NULL, 14, NULL, '2020-01-01 11:47:06.684168', 0, 'refuse'),
	('016f60f4-02d2-7c26-933e-e8c8a597cb43', '2020-01-01 11:53:21.878343', NULL, 12, NULL, '2020-01-01 11:53:21.874303', 0, 'hang');
INSERT INTO typed_welcome_due VALUES
	('01a2f86a-0e80-7c32-9ebc-11f8ad97df14', '2020-01-01 11:46:51.333205', 'C-1', 142, '{"causation_id":"016f60ee-095c-7c29-8717-78536a370c4a","correlation_id":"016f60ee-095c-7c29-8717-78536a370c4a"}', '2020-01-01 11:46:51.332744', 0, 'ada@example.com'),
	('01a2f86a-0e80-7c32-9f47-d796b8ab6803', '2020-01-01 11:46:51.333206', 'C-2', 144, '{"causation_id":"016f60ee-095c-7c29-88f8-d031dd40911e","correlation_id":"016f60ee-095c-7c29-88f8-d031dd40911e"}', '2020-01-01 11:46:51.332827', 0, 'grace@example.com');
SELECT pg_catalog.setval('event_capture_global_position', 39, true);
SELECT pg_catalog.setval('event_store_global_position', 165, true);
SELECT pg_catalog.setval('moontide_job_requests_arrival_seq', 3, true);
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
ALTER TABLE ONLY dropped
    ADD CONSTRAINT dropped_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY event_capture_records
    ADD CONSTRAINT event_capture_records_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY event_store
    ADD CONSTRAINT event_store_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY high_water_mark_store
    ADD CONSTRAINT high_water_mark_store_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY kiosk_events
    ADD CONSTRAINT kiosk_events_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY kiosk_snapshots
    ADD CONSTRAINT kiosk_snapshots_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY moontide_saga_rounds
    ADD CONSTRAINT moontide_saga_rounds_pkey PRIMARY KEY (message_id);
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
ALTER TABLE ONLY new_name
    ADD CONSTRAINT old_name_pkey PRIMARY KEY (read_model_id);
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
ALTER TABLE ONLY rebuilt
    ADD CONSTRAINT rebuilt_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY rebuilt_recoded
    ADD CONSTRAINT rebuilt_recoded_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY recoded
    ADD CONSTRAINT recoded_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY saga_deadlines
    ADD CONSTRAINT saga_deadlines_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_instances
    ADD CONSTRAINT saga_instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_steps
    ADD CONSTRAINT saga_steps_pkey PRIMARY KEY (id);
ALTER TABLE ONLY script_versions
    ADD CONSTRAINT script_versions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY shapes
    ADD CONSTRAINT shapes_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY shop_events
    ADD CONSTRAINT shop_events_pkey PRIMARY KEY (seq);
ALTER TABLE ONLY tallies
    ADD CONSTRAINT tallies_pkey PRIMARY KEY (name);
ALTER TABLE ONLY toll_sagas
    ADD CONSTRAINT toll_sagas_pkey PRIMARY KEY (id);
ALTER TABLE ONLY topic_compaction
    ADD CONSTRAINT topic_compaction_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY typed_fee_due
    ADD CONSTRAINT typed_fee_due_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_due
    ADD CONSTRAINT typed_task_due_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_ordered
    ADD CONSTRAINT typed_task_ordered_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_orphaned
    ADD CONSTRAINT typed_task_orphaned_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_paused
    ADD CONSTRAINT typed_task_paused_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_retried
    ADD CONSTRAINT typed_task_retried_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_urgent
    ADD CONSTRAINT typed_task_urgent_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY typed_task_watched
    ADD CONSTRAINT typed_task_watched_pkey PRIMARY KEY (event_id);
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
ALTER TABLE ONLY kiosk_events
    ADD CONSTRAINT uq_kiosk_events_id UNIQUE (id);
ALTER TABLE ONLY kiosk_events
    ADD CONSTRAINT uq_kiosk_events_sequence UNIQUE (aggregate_type, aggregate_id, sequence_no);
ALTER TABLE ONLY kiosk_snapshots
    ADD CONSTRAINT uq_kiosk_snapshots_sequence UNIQUE (aggregate_type, aggregate_id, snapshot_version, sequence_no);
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
ALTER TABLE ONLY toll_sagas
    ADD CONSTRAINT uq_toll_sagas UNIQUE (saga_type, saga_id);
CREATE INDEX idx_command_results_created_at ON command_results USING btree (created_at);
CREATE INDEX idx_consumer_skipped_messages_position ON consumer_skipped_messages USING btree (consumer_id, source_name, message_position);
CREATE INDEX idx_consumer_undelivered_messages_failed ON consumer_undelivered_messages USING btree (consumer_id, source_name) WHERE (failure_reason IS NOT NULL);
CREATE INDEX idx_event_capture_records_key ON event_capture_records USING btree (message_key, global_position);
CREATE INDEX idx_event_capture_records_partition ON event_capture_records USING btree (partition_key, global_position);
CREATE INDEX idx_event_capture_records_type ON event_capture_records USING btree (event_type);
CREATE INDEX idx_event_store_partition ON event_store USING btree (partition_key, global_position);
CREATE INDEX idx_kiosk_events_partition ON kiosk_events USING btree (partition_key, global_position);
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
CREATE INDEX idx_moontide_saga_rounds_open ON moontide_saga_rounds USING btree (problem, instance_id) WHERE ((problem IS NOT NULL) AND (resolved_at IS NULL));
CREATE INDEX idx_moontide_saga_rounds_saga ON moontide_saga_rounds USING btree (instance_id);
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
CREATE INDEX idx_shapes_n ON shapes USING btree (n);
CREATE INDEX idx_toll_sagas_completed_at ON toll_sagas USING btree (completed_at) WHERE (completed_at IS NOT NULL);
CREATE INDEX idx_typed_fee_due_event_stored ON typed_fee_due USING btree (event_stored);
CREATE INDEX idx_typed_task_due_event_stored ON typed_task_due USING btree (event_stored);
CREATE INDEX idx_typed_task_ordered_event_stored ON typed_task_ordered USING btree (event_stored);
CREATE INDEX idx_typed_task_orphaned_event_stored ON typed_task_orphaned USING btree (event_stored);
CREATE INDEX idx_typed_task_paused_event_stored ON typed_task_paused USING btree (event_stored);
CREATE INDEX idx_typed_task_retried_event_stored ON typed_task_retried USING btree (event_stored);
CREATE INDEX idx_typed_task_urgent_event_stored ON typed_task_urgent USING btree (event_stored);
CREATE INDEX idx_typed_task_watched_event_stored ON typed_task_watched USING btree (event_stored);
CREATE INDEX idx_typed_welcome_due_event_stored ON typed_welcome_due USING btree (event_stored);
CREATE TRIGGER moontide_tags AFTER INSERT ON event_store REFERENCING NEW TABLE AS new_events FOR EACH STATEMENT EXECUTE FUNCTION moontide_event_tags_guard();
ALTER TABLE event_store ENABLE ALWAYS TRIGGER moontide_tags;
COMMENT ON TRIGGER moontide_tags ON event_store IS 'always enabled';
CREATE TRIGGER moontide_tags AFTER INSERT ON kiosk_events REFERENCING NEW TABLE AS new_events FOR EACH STATEMENT EXECUTE FUNCTION moontide_event_tags_guard();
ALTER TABLE kiosk_events ENABLE ALWAYS TRIGGER moontide_tags;
COMMENT ON TRIGGER moontide_tags ON kiosk_events IS 'always enabled';
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT fk_consumer_checkpoints_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT fk_consumer_skipped_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT fk_consumer_undelivered_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
