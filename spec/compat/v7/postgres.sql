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
	('c6324068-2270-8c08-93dd-679d6470464e', 'T-2', 'till', 1, 1, '{"cents":3}', '2020-01-01 11:46:56.752275+00'),
	('c6324068-e2da-8c01-9ecb-2d87fe70464e', 'T-1', 'till', 2, -1, '{"cents":6}', '2020-01-01 11:46:40.474149+00');
INSERT INTO command_results VALUES
	('016f60ee-1d87-7c21-a854-b7d8e8ca8576', 'till', 'T-1', 'sell', '{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":0}}}', '2020-01-01 11:46:55.528177+00'),
	('016f60ee-1e6d-7c2b-a520-ab4775448ad5', 'till', 'T-1', 'sell', '{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":1}}}', '2020-01-01 11:46:55.770703+00'),
	('016f60ee-1f86-7c3d-bf0a-a1a220a75f5a', 'till', 'T-1', 'sell', '{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":2}}}', '2020-01-01 11:46:56.0609+00'),
	('016f60ee-2093-7c0c-b7c5-bd2c454a5072', 'till', 'T-2', 'sell', '{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":0}}}', '2020-01-01 11:46:56.300355+00'),
	('016f60ee-2189-7c0d-b8d8-32659fcf12c8', 'till', 'T-2', 'sell', '{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":1}}}', '2020-01-01 11:46:56.559994+00'),
	('016f60ee-2270-7c08-81bc-0ad5ec606a1b', 'till', 'T-2', 'sell', '{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":2}}}', '2020-01-01 11:46:56.792037+00'),
	('016f60ee-2315-7c2f-8e9c-c87caf8438a9', 'kiosk', 'K-1', 'sell', '{"version":0,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":0}}}', '2020-01-01 11:46:56.948476+00'),
	('016f60ee-23d4-7c3d-9f3b-b85fb0493431', 'kiosk', 'K-1', 'sell', '{"version":1,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":1}}}', '2020-01-01 11:46:57.140074+00'),
	('016f60ee-248c-7c25-bfa0-c7dab67dabfb', 'kiosk', 'K-1', 'sell', '{"version":2,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":2}}}', '2020-01-01 11:46:57.320326+00'),
	('00000000-0000-4000-8000-0000000000c1', 'till', 'T-1', 'sell', '{"version":3,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":3}}}', '2020-01-01 11:46:40.499979+00');
INSERT INTO consumer_checkpoints VALUES
	('01a2f874-65e5-7c25-b3c4-4d7b820777cb', 'event-store', 1, 144, NULL, NULL, 2),
	('01a2f874-65e5-7c25-b4f3-3712feb3b41b', 'event-store', 0, 144, NULL, NULL, 1),
	('01a2f874-65e5-7c25-b4f3-3712feb3b41b', 'event-store', 1, 144, NULL, NULL, 1),
	('01a2f874-65e5-7c25-bbb5-f67b716a7e5f', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-80da-1ec8022f6028', 'event-store', 0, 101, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bff6-7c0b5a1582ab', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bbb5-f67b716a7e5f', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8734-61ce79d44f33', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-89bc-177e6ac7252b', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bff6-7c0b5a1582ab', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8692-a1c078917567', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8dfb-81efba3dcfd5', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-80da-1ec8022f6028', 'event-store', 1, 109, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8692-a1c078917567', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-89bc-177e6ac7252b', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8a60-609280afffb1', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8dfb-81efba3dcfd5', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-af3e-66a788c9413a', 'event-capture', 0, 38, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8a60-609280afffb1', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-81d8-1cf029035590', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-81d8-1cf029035590', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8e5f-00770a2792cc', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8e5f-00770a2792cc', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b14a-10c1fff22a20', 'event-store', 0, 164, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8c63-719ba2966acd', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8c63-719ba2966acd', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b14a-10c1fff22a20', 'event-store', 1, 164, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-85a9-55613bf58cc7', 'event-store', 0, 143, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-85a9-55613bf58cc7', 'event-store', 1, 143, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-af3e-66a788c9413a', 'event-capture', 1, 38, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bcae-984ef79a48f9', 'event-store', 0, 101, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b0e0-2a3cd3037231', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b0e0-2a3cd3037231', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8218-46abb6874148', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8218-46abb6874148', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-84f2-93be0898b9c3', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bed0-b3cd10c45742', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bcae-984ef79a48f9', 'event-store', 1, 101, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8847-75cb7ea4eaed', 'table:shop', 0, 3, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8847-75cb7ea4eaed', 'table:shop', 1, 3, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-bed0-b3cd10c45742', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-84f2-93be0898b9c3', 'event-store', 1, 144, NULL, NULL, NULL),
	('016f60ee-1872-7c33-a2e4-322b3740a876', 'event-store', 0, 109, NULL, NULL, NULL),
	('016f60ee-1872-7c33-a2e4-322b3740a876', 'event-store', 1, 109, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b2d3-e6bf5c274778', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b2d3-e6bf5c274778', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b3c4-4d7b820777cb', 'event-store', 0, 144, NULL, NULL, 2),
	('016f6055-8494-7c31-a444-ad9d2f8b6a3d', 'event-store', 0, 144, NULL, NULL, NULL),
	('016f6055-8494-7c31-a444-ad9d2f8b6a3d', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b713-95d3edf102cd', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b713-95d3edf102cd', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b80a-a8878f5b1698', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b80a-a8878f5b1698', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b928-2c83d0eb4bff', 'event-store', 0, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c25-b928-2c83d0eb4bff', 'event-store', 1, 144, NULL, NULL, NULL),
	('01a2f874-65e5-7c26-8734-61ce79d44f33', 'event-store', 0, 144, NULL, NULL, NULL);
INSERT INTO consumer_skipped_messages VALUES
	('3d416dd5-a4a0-85e4-8f99-93e76793ccee', '01a2f874-65e5-7c26-80da-1ec8022f6028', 'event-store', 0, 104, '', true);
INSERT INTO consumer_undelivered_messages VALUES
	('01a2f874-d8d0-7c39-89c3-0b91e7dd40f8', '01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'event-store', 'absent', -6642563417970592104, 20, 0, 'DEAD_LETTER', 1, NULL, 'unknown: handlers/sagas.lua:43: there is no saga ''absent'' for alarm.Touched, and this type does not start one (unknown = "dead_letter")', '2020-01-01 09:00:33.752398+00', false, '{"position":20,"id":"016f6055-c747-7c3c-9143-beb098a8efd1","key":"absent","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"absent\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:31.943360Z","aggregate_type":"alarm","aggregate_id":"absent","sequence":0}'),
	('01a2f874-d8d0-7c39-8a56-ffb4d26b7276', '01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'event-store', 'held', 763646887640320190, 21, 0, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/sagas.lua:46: too early', '2020-01-01 09:00:33.752398+00', false, '{"position":21,"id":"016f6055-c747-7c3c-9275-f75a11ce8394","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:31.943360Z","aggregate_type":"alarm","aggregate_id":"held","sequence":1}'),
	('01a2f874-d8d0-7c39-8b82-8117f58ebc8f', '01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'event-store', 'held', 763646887640320190, 22, 0, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 09:00:33.752398+00', false, '{"position":22,"id":"016f6055-c747-7c3c-93fe-f7568607dcd4","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:31.943360Z","aggregate_type":"alarm","aggregate_id":"held","sequence":2}'),
	('01a2f875-5e6e-7c0f-8f9b-084798462c0b', '01a2f874-65e5-7c25-bbb5-f67b716a7e5f', 'event-store', 'p98', 8700712696360121134, 98, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:47:00.729851+00', false, '{"position":98,"id":"016f60ee-25bf-7c26-b3bd-a4c3b8d7e0b6","key":"order2","partition":1,"type":"order.Refunded","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.599214Z","aggregate_type":"order","aggregate_id":"order2","sequence":1}'),
	('01a2f875-5e6e-7c0f-9085-d789f1993f94', '01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', 'event-store', 'invoice2', 7084048663668551078, 100, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:47:00.741224+00', false, '{"position":100,"id":"016f60ee-25bf-7c26-b5fe-e5c8c4915af8","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.599214Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}'),
	('01a2f875-5e6e-7c0f-9132-bddbd4a573c5', '01a2f874-65e5-7c25-bed0-b3cd10c45742', 'event-store', 'invoice2', 7084048663668551078, 100, 0, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:47:00.753544+00', false, '{"position":100,"id":"016f60ee-25bf-7c26-b5fe-e5c8c4915af8","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.599214Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}'),
	('01a2f875-5e6e-7c0f-92f4-3c66a3a94dd8', '01a2f874-65e5-7c25-bff6-7c0b5a1582ab', 'event-store', 'cart2', -5776872321677172441, 101, 1, 'DEAD_LETTER', 1, NULL, 'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order', '2020-01-01 11:47:00.758609+00', false, '{"position":101,"id":"016f60ee-25bf-7c26-b656-028663128d50","key":"cart2","partition":1,"type":"cart.Emptied","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:57.599214Z","aggregate_type":"cart","aggregate_id":"cart2","sequence":0}'),
	('01a2f875-bb7f-7c32-95dc-a8d9930a9235', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'error', -6956844413262410447, 122, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 120a2a69-aa58-825b-8f0e-ce8a3ca05880', '2020-01-01 11:47:27.34663+00', false, '{"position":122,"id":"016f60ee-81cc-7c19-8d9e-0bf2427903dd","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:21.164818Z","aggregate_type":"fault","aggregate_id":"error","sequence":0}'),
	('01a2f875-bb7f-7c32-96d0-3ee39ffa9446', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'error', -6956844413262410447, 123, 1, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 11:47:27.34663+00', false, '{"position":123,"id":"016f60ee-8377-7c07-9626-dfcb6820fbae","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:21.591195Z","aggregate_type":"fault","aggregate_id":"error","sequence":1}'),
	('01a2f875-bb7f-7c32-9798-45776b8a16a5', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'permanent', 1260639052295524485, 124, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:10: held: only resembles a class', '2020-01-01 11:47:27.34663+00', false, '{"position":124,"id":"016f60ee-84ad-7c14-bdb3-725456d5a9e2","key":"permanent","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:21.901769Z","aggregate_type":"fault","aggregate_id":"permanent","sequence":0}'),
	('01a2f875-bb7f-7c32-98f9-e0d8e4510905', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'long', -3609413354578155725, 125, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:6: éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé', '2020-01-01 11:47:27.34663+00', false, '{"position":125,"id":"016f60ee-85b6-7c1a-9315-a0aa9bb24a8e","key":"long","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:22.166983Z","aggregate_type":"fault","aggregate_id":"long","sequence":0}'),
	('01a2f875-bb7f-7c32-99f4-0d0181b46b91', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'sql', -9050969604196334177, 126, 1, 'DEAD_LETTER_KEY', 1, NULL, 'sql: handlers/faults.lua:12: relation "absent" does not exist (SQLSTATE 42P01)', '2020-01-01 11:47:27.34663+00', false, '{"position":126,"id":"016f60ee-86a1-7c34-8302-0e236d959eea","key":"sql","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:22.401425Z","aggregate_type":"fault","aggregate_id":"sql","sequence":0}'),
	('01a2f875-bb7f-7c32-9a82-1ce1c98e4536', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'unique', -1964936607306054778, 127, 0, 'DEAD_LETTER_KEY', 1, NULL, 'unique: handlers/faults.lua:13: duplicate key value violates unique constraint "tallies_pkey"; Key (name)=(locked) already exists. (SQLSTATE 23505)', '2020-01-01 11:47:27.34663+00', false, '{"position":127,"id":"016f60ee-879b-7c01-a8f4-1fc685c34835","key":"unique","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:22.651969Z","aggregate_type":"fault","aggregate_id":"unique","sequence":0}'),
	('01a2f875-7ee4-7c29-95a4-e07fd5aa0fd8', '01a2f874-65e5-7c26-8218-46abb6874148', 'event-store', 'T-1', 7795635408622770401, 116, 1, 'FAILED', 0, '2020-01-01 11:56:59.441315+00', 'held: the saga would skip the step ''fly'', which was moved before ''stay''; restore the order of these steps, or cancel the saga', '2020-01-01 11:47:09.016395+00', false, '{"position":116,"id":"016f60ee-4bb9-7c2d-8a65-83c4a1cd659f","key":"T-1","partition":1,"type":"stay.Done","revision":0,"payload":"{\"tour\":\"T-1\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T11:47:07.321149Z","aggregate_type":"tour","aggregate_id":"T-1","sequence":1}'),
	('01a2f875-bb7f-7c32-9b60-24d714763a44', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'limit', 8506593440268130132, 128, 0, 'DEAD_LETTER_KEY', 1, NULL, 'memory: handlers/faults.lua:20: handler needed more than limits.memory = 256MiB', '2020-01-01 11:47:27.34663+00', false, '{"position":128,"id":"016f60ee-887a-7c0b-b69b-1a7b50a52d6b","key":"limit","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:22.874215Z","aggregate_type":"fault","aggregate_id":"limit","sequence":0}'),
	('01a2f875-bb7f-7c32-9cbc-03363de5e7ca', '01a2f874-65e5-7c26-84f2-93be0898b9c3', 'event-store', 'error', -6956844413262410447, 131, 1, 'FAILED', 1, '2020-01-01 12:40:58.976463+00', 'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 527e00d0-e147-8a01-9bdf-3d7ce9c99fec', '2020-01-01 11:47:27.414337+00', false, '{"position":131,"id":"016f60ee-89fa-7c1f-a36b-eac93e207dc4","key":"error","partition":1,"type":"fault.Passing","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"fault","aggregate_id":"error","sequence":2}'),
	('01a2f875-bb7f-7c32-9e61-83a2d81b1551', '01a2f874-65e5-7c26-8692-a1c078917567', 'event-store', '', -3750763034362895579, 134, 0, 'DEAD_LETTER', 1, NULL, 'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer', '2020-01-01 11:47:27.427081+00', true, '{"position":134,"id":"016f60ee-89fa-7c1f-a6ac-fa603fdf055d","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}'),
	('01a2f875-bb7f-7c32-9fc9-dce5b5114bc6', '01a2f874-65e5-7c26-8692-a1c078917567', 'event-store', '', -3750763034362895579, 134, 1, 'DEAD_LETTER', 1, NULL, 'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer', '2020-01-01 11:47:27.427081+00', true, '{"position":134,"id":"016f60ee-89fa-7c1f-a6ac-fa603fdf055d","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}'),
	('01a2f875-bb7f-7c32-a3de-f8f388170bb4', '01a2f874-65e5-7c26-8a60-609280afffb1', 'event-store', 'association:parcel=P-2', 8794233443579812361, 140, 1, 'DEAD_LETTER_KEY', 1, NULL, 'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is', '2020-01-01 11:47:27.4619+00', false, '{"position":140,"id":"016f60ee-89fa-7c1f-acd4-eb957e0cb4f5","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":2,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":0}'),
	('01a2f875-bb7f-7c32-a4dd-c5f8008131c4', '01a2f874-65e5-7c26-8a60-609280afffb1', 'event-store', 'association:parcel=P-2', 8794233443579812361, 141, 1, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 11:47:27.4619+00', false, '{"position":141,"id":"016f60ee-89fa-7c1f-adaf-e35c52bfc67e","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":3,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":1}'),
	('01a2f875-bb7f-7c32-a59f-fda51f14f0ef', '01a2f874-65e5-7c25-af3e-66a788c9413a', 'event-capture', '01a2f875-bb7f-7c32-93cb-2a4749be0183', -8927168620049077840, 34, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/bills.lua:5: unpaid 6669b771-6207-8112-a807-0c1d4ca678eb', '2020-01-01 11:47:27.575188+00', false, '{"position":34,"id":"01a2f875-bb7f-7c32-93cb-2a4749be0183","partition":0,"type":"bill.Sent","revision":0,"payload":"{\"held\":true}","metadata":"{\"causation_id\":\"016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a\",\"correlation_id\":\"016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a\"}","occurred_at":"2020-01-01T11:47:24.620905Z","sequence":-1}'),
	('01a2f875-bb7f-7c32-a625-f18cae4da227', '01a2f874-65e5-7c25-af3e-66a788c9413a', 'event-capture', '01a2f875-bb7f-7c32-94b5-b56df525b2c8', -5473434442763190677, 35, 1, 'DEAD_LETTER', 1, NULL, 'error: handlers/bills.lua:5: unpaid ecf31fdc-7ace-8d97-bace-90cdc0d7c24c', '2020-01-01 11:47:27.575188+00', false, '{"position":35,"id":"01a2f875-bb7f-7c32-94b5-b56df525b2c8","partition":1,"type":"bill.Sent","revision":0,"payload":"{}","metadata":"{\"causation_id\":\"016f60ee-89fa-7c1f-af7c-dece0df8f523\",\"correlation_id\":\"016f60ee-89fa-7c1f-af7c-dece0df8f523\"}","occurred_at":"2020-01-01T11:47:24.620905Z","sequence":-1}'),
	('01a2f875-bb7f-7c32-a7a3-3a11d23df544', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'upcast', 4945551810424718543, 129, 1, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/faults.lua:6: no upcast', '2020-01-01 11:47:27.586619+00', false, '{"position":129,"id":"016f60ee-8929-7c15-acac-89c579f0687a","key":"upcast","partition":1,"type":"fault.Typed","revision":0,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:47:23.049753Z","aggregate_type":"fault","aggregate_id":"upcast","sequence":0}'),
	('01a2f875-bb7f-7c32-a892-594b13edb256', '01a2f874-65e5-7c26-8692-a1c078917567', 'event-store', 'state', -1268983008813010666, 135, 0, 'DEAD_LETTER', 1, NULL, 'state: handlers/faults.lua:35: field n: expected an integer, got "text" (a string)', '2020-01-01 11:47:27.608941+00', false, '{"position":135,"id":"016f60ee-89fa-7c1f-a703-570456a7cc04","key":"state","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":\"state\",\"n\":\"text\"}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"fault","aggregate_id":"state","sequence":0}'),
	('01a2f875-bb7f-7c32-aba9-b0c8c0149978', '01a2f874-65e5-7c26-8847-75cb7ea4eaed', 'table:shop', 'C-1', 931798831395837748, 2, 0, 'DEAD_LETTER', 1, NULL, 'row: the row''s payload is not JSON (expected a value at byte 0)', '2020-01-01 11:47:27.619045+00', false, '{"position":2,"id":"d321eb48-196d-544f-baca-a242c7d009ea","key":"C-1","partition":0,"type":"Sold","revision":0,"payload":"\"no JSON\"","occurred_at":"1970-01-01T00:00:00.000000Z","sequence":-1,"flaw":"the row''s payload is not JSON (expected a value at byte 0)"}'),
	('01a2f875-bb7f-7c32-ad61-00f523375822', '01a2f874-65e5-7c26-8734-61ce79d44f33', 'event-store', 'C-1', 931798831395837748, 133, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/faults.lua:40: ctx:http: POST to service.invalid:80 returned status 503', '2020-01-01 11:47:27.657278+00', false, '{"position":133,"id":"016f60ee-89fa-7c1f-a599-893615485557","key":"C-1","partition":0,"type":"fault.Called","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"fault","aggregate_id":"C-1","sequence":0}'),
	('01a2f875-bb7f-7c32-9d5c-c98ba5af7ee5', '01a2f874-65e5-7c26-85a9-55613bf58cc7', 'event-store', 'error', -6956844413262410447, 132, 1, 'HALTED', 1, NULL, 'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 288bff64-e521-8822-ab75-c10cd78d5e0b', '2020-01-01 11:47:27.41979+00', false, '{"position":132,"id":"016f60ee-89fa-7c1f-a4fc-6cc24c30c950","key":"error","partition":1,"type":"fault.Fatal","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:23.258946Z","aggregate_type":"fault","aggregate_id":"error","sequence":3}'),
	('01a2f875-bb7f-7c32-ac48-457275a0d28c', '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 'revision', -2980015416731072936, 130, 0, 'FAILED', 0, '2020-01-01 11:56:59.22457+00', 'revision: newer revision: fault.Typed is stored with revision 2, and this script knows up to 1 (handlers/faults.lua:26); it waits for a script that knows it: update the scripts', '2020-01-01 11:47:27.655062+00', false, '{"position":130,"id":"016f60ee-8929-7c15-ad9d-f35bcba125c5","key":"revision","partition":0,"type":"fault.Typed","revision":2,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:47:23.049753Z","aggregate_type":"fault","aggregate_id":"revision","sequence":0}');
INSERT INTO consumers VALUES
	('01a2f874-65e5-7c25-af3e-66a788c9413a', 'listener', 'charges', NULL, NULL, NULL, NULL, '2020-01-01 09:00:03.663954+00'),
	('01a2f874-65e5-7c25-b0e0-2a3cd3037231', 'listener', 'bills', NULL, NULL, NULL, NULL, '2020-01-01 09:00:03.733561+00'),
	('01a2f874-65e5-7c25-b14a-10c1fff22a20', 'listener', 'reminders', NULL, NULL, NULL, NULL, '2020-01-01 09:00:03.781213+00'),
	('016f60ee-1872-7c33-a2e4-322b3740a876', 'listener', 'files', NULL, NULL, NULL, NULL, '2020-01-01 11:46:54.570506+00'),
	('01a2f874-65e5-7c25-bcae-984ef79a48f9', 'listener', 'audit', 'PAUSED', NULL, NULL, NULL, '2020-01-01 11:46:59.366147+00'),
	('01a2f874-65e5-7c26-80da-1ec8022f6028', 'listener', 'office', 'PAUSED', NULL, NULL, NULL, '2020-01-01 11:47:01.133236+00'),
	('01a2f874-65e5-7c25-bbb5-f67b716a7e5f', 'listener', 'mails', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.055374+00'),
	('01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', 'listener', 'ledger', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.143678+00'),
	('01a2f874-65e5-7c25-bed0-b3cd10c45742', 'listener', 'books', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.181383+00'),
	('01a2f874-65e5-7c25-bff6-7c0b5a1582ab', 'listener', 'archive', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.207535+00'),
	('01a2f874-65e5-7c26-81d8-1cf029035590', 'saga', 'visit', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.264199+00'),
	('01a2f874-65e5-7c26-8218-46abb6874148', 'saga', 'tour', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.300574+00'),
	('01a2f874-65e5-7c26-8395-baf1dc7ae079', 'listener', 'faults', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.336622+00'),
	('01a2f874-65e5-7c26-84f2-93be0898b9c3', 'listener', 'patient', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.353081+00'),
	('01a2f874-65e5-7c26-8692-a1c078917567', 'projection', 'shapes', NULL, NULL, NULL, '8RTbOm6Qb61gJRokuSg9Q0QD,gXGR-JL_aEl6jBFo7iN0lwct,2a4AYD_5HNF8FI9TRBE6cp1P,1.BqYCt7tCL-HKa3b6vGGBTqud', '2020-01-01 09:00:04.391526+00'),
	('01a2f874-65e5-7c26-8734-61ce79d44f33', 'listener', 'callers', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.399804+00'),
	('01a2f874-65e5-7c26-8847-75cb7ea4eaed', 'listener', 'sales', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.54633+00'),
	('01a2f874-65e5-7c26-89bc-177e6ac7252b', 'saga', 'sale', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.609549+00'),
	('01a2f874-65e5-7c26-8a60-609280afffb1', 'saga', 'shipping', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.675951+00'),
	('01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'saga', 'alarm', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.72896+00'),
	('01a2f874-65e5-7c26-8c63-719ba2966acd', 'listener', 'reception', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.751015+00'),
	('01a2f874-65e5-7c26-8dfb-81efba3dcfd5', 'listener', 'counter', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.785514+00'),
	('01a2f874-65e5-7c26-8e5f-00770a2792cc', 'saga', 'trip', NULL, NULL, NULL, NULL, '2020-01-01 09:00:04.822783+00'),
	('01a2f874-65e5-7c26-85a9-55613bf58cc7', 'listener', 'halting', 'HALTED', 'APPLY_ERROR', NULL, NULL, '2020-01-01 11:56:50.580487+00'),
	('01a2f874-65e5-7c25-b928-2c83d0eb4bff', 'listener', 'copyist', NULL, NULL, NULL, NULL, '2020-01-01 09:00:03.999235+00'),
	('01a2f874-65e5-7c25-b2d3-e6bf5c274778', 'projection', 'recoded', NULL, NULL, NULL, '6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,9RZkN2zUNroHhuNG-d7CLS91,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2', '2020-01-01 09:00:03.818701+00'),
	('016f6055-8494-7c31-a444-ad9d2f8b6a3d', 'projection', 'new-name', NULL, NULL, NULL, '6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,8GJpkf5S7pCCzESm9zuuqmZj,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2', '2020-01-01 09:00:03.907371+00'),
	('01a2f874-65e5-7c25-b713-95d3edf102cd', 'saga', 'fine', NULL, NULL, 0, 'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)', '2020-01-01 09:00:03.92905+00'),
	('01a2f874-65e5-7c25-b80a-a8878f5b1698', 'saga', 'toll', NULL, NULL, 1, 'toll_sagas (its states have revisions, which need Moontide 0.5.0)', '2020-01-01 09:00:03.948346+00'),
	('01a2f874-65e5-7c25-b4f3-3712feb3b41b', 'projection', 'rebuilt-recoded', NULL, NULL, 1, '6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,n6qnRAfKywBFSz59IUxp1Fcu,1.HM_aihrh4u1yOYGsEBQbPiXx;6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,n6qnRAfKywBFSz59IUxp1Fcu,+4', '2020-01-01 09:00:13.906737+00'),
	('01a2f874-65e5-7c25-b3c4-4d7b820777cb', 'projection', 'rebuilt', NULL, NULL, 2, '6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.6eLR6cLIlLRL5x4YI9YJQ5sV;6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.HM_aihrh4u1yOYGsEBQbPiXx', '2020-01-01 09:00:19.226945+00');
INSERT INTO dropped VALUES
	('N-1', '01a2f874-7cbe-7c3e-84f2-2275515ce09a', '{"n":1}');
INSERT INTO event_capture_records VALUES
	('01a2f874-7cbe-7c3e-8764-6956d1219716', 1, 1, 'note.Copied', 0, '{"value":"425f22bf-4944-8020-9c5c-ae7bce0be4fe"}', '{"causation_id":"016f6055-66dc-7c07-9d8a-ac3928decfe2","correlation_id":"016f6055-66dc-7c07-9d8a-ac3928decfe2"}', '2020-01-01 09:00:10.976439+00', NULL),
	('01a2f874-9323-7c2e-a618-02981348f2ef', 2, 0, 'note.Copied', 0, '{"value":"d8a1f612-77b9-813e-a345-75ec38026a72"}', '{"causation_id":"016f6055-81f3-7c3c-8bf5-110e3a4809a5","correlation_id":"016f6055-81f3-7c3c-8bf5-110e3a4809a5"}', '2020-01-01 09:00:16.003251+00', NULL),
	('01a2f874-9d87-7c08-992c-e377ce504a8a', 3, 0, 'note.Copied', 0, '{"value":"7112815f-2d84-83e9-8328-7d859552649b"}', '{"causation_id":"016f6055-8bee-7c06-81ce-613817ade8a4","correlation_id":"016f6055-8bee-7c06-81ce-613817ade8a4"}', '2020-01-01 09:00:18.393996+00', NULL),
	('5e09aa12-5107-51a8-b553-cbaa755fef5d', 4, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 10:00:00+00', 'hourly'),
	('e760b635-1587-553b-94d5-386a018526e3', 5, 0, 'clock.Struck', 0, '{}', '{"schedule":"hourly"}', '2020-01-01 11:00:00+00', 'hourly'),
	('01a2f874-fe7c-7c09-9299-1198a3135168', 6, 0, 'trip.Ended', 0, '{"value":"rejected Cancelled"}', '{"causation_id":"016f60ed-e5f9-7c3a-a1e1-f568d0efc461","correlation_id":"016f60ed-e5f9-7c3a-a1e1-f568d0efc461","saga_id":"rejected","saga_type":"trip"}', '2020-01-01 11:46:43.606421+00', NULL),
	('01a2f875-1d23-7c34-8575-7bc3fb7c5dcf', 7, 0, 'trip.Ended', 0, '{"value":"stopped Cancelled"}', '{"causation_id":"016f60ee-0717-7c3a-b777-189eea5a8ce0","correlation_id":"016f60ed-e5f9-7c3a-a5d5-491b7fa8998a","saga_id":"stopped","saga_type":"trip"}', '2020-01-01 11:46:50.988085+00', NULL),
	('01a2f875-22c7-7c2e-b586-0c373fde04f6', 8, 0, 'sale.Ended', 0, '{"value":"pay-declined Cancelled"}', '{"causation_id":"01a2f875-22c7-7c2e-aeec-8fea26c1f099","correlation_id":"016f60ee-0cff-7c26-a2a2-4406cedb3793","saga_id":"pay-declined","saga_type":"sale"}', '2020-01-01 11:46:52.816234+00', NULL),
	('01a2f875-22c7-7c2e-bf89-d2770a95222e', 9, 1, 'sale.Ended', 0, '{"value":"done Completed"}', '{"causation_id":"01a2f875-22c7-7c2e-be03-9c1bb9acd750","correlation_id":"016f60ee-0cff-7c26-a057-54b7cd5a7678","saga_id":"done","saga_type":"sale"}', '2020-01-01 11:46:52.939941+00', NULL),
	('01a2f875-2d0c-7c3b-b996-22f0470693fb', 10, 0, 'sale.Ended', 0, '{"value":"pay-down.stopped Cancelled"}', '{"causation_id":"01a2f875-2d0c-7c3b-b8c5-f684e0502ff5","correlation_id":"016f60ee-0cff-7c26-a553-09c93f7d8ed1","saga_id":"pay-down.stopped","saga_type":"sale"}', '2020-01-01 11:46:55.150885+00', NULL),
	('01a2f875-4c60-7c3f-a1ae-c60bb4a5e864', 11, 1, 'mails.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1b74-7c12-94c2-bbf74549383c","correlation_id":"016f60ee-1b74-7c12-94c2-bbf74549383c"}', '2020-01-01 11:46:55.955996+00', NULL),
	('01a2f875-4c60-7c3f-a232-940681d23652', 12, 1, 'mails.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1b74-7c12-9500-293fd24d8ff5","correlation_id":"016f60ee-1b74-7c12-9500-293fd24d8ff5"}', '2020-01-01 11:46:55.955996+00', NULL),
	('01a2f875-4c60-7c3f-a399-3968fee2ea33', 13, 1, 'audit.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1b74-7c12-94c2-bbf74549383c","correlation_id":"016f60ee-1b74-7c12-94c2-bbf74549383c"}', '2020-01-01 11:46:55.966388+00', NULL),
	('01a2f875-4c60-7c3f-a4c1-80430ad08c51', 14, 1, 'audit.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1b74-7c12-9500-293fd24d8ff5","correlation_id":"016f60ee-1b74-7c12-9500-293fd24d8ff5"}', '2020-01-01 11:46:55.966388+00', NULL),
	('01a2f875-4c60-7c3f-a575-10403de190bf', 15, 0, 'ledger.Handled', 0, '{"value":"invoice1"}', '{"causation_id":"016f60ee-1b74-7c12-9729-8e67c1fd3975","correlation_id":"016f60ee-1b74-7c12-9729-8e67c1fd3975"}', '2020-01-01 11:46:55.973253+00', NULL),
	('01a2f875-4c60-7c3f-a628-33b9eb5a5d62', 16, 1, 'books.Handled', 0, '{"value":"invoice1"}', '{"causation_id":"016f60ee-1b74-7c12-9729-8e67c1fd3975","correlation_id":"016f60ee-1b74-7c12-9729-8e67c1fd3975"}', '2020-01-01 11:46:55.980515+00', NULL),
	('01a2f875-4c60-7c3f-a704-28a4b184299c', 17, 0, 'archive.Handled', 0, '{"value":"cart1"}', '{"causation_id":"016f60ee-1b74-7c12-9869-cf4b2b1532bc","correlation_id":"016f60ee-1b74-7c12-9869-cf4b2b1532bc"}', '2020-01-01 11:46:55.983725+00', NULL),
	('01a2f875-4c60-7c3f-a813-d949e3f29a7e', 18, 0, 'office.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1b74-7c12-94c2-bbf74549383c","correlation_id":"016f60ee-1b74-7c12-94c2-bbf74549383c"}', '2020-01-01 11:46:55.988236+00', NULL),
	('01a2f875-4c60-7c3f-a968-b476e939e114', 19, 1, 'files.Handled', 0, '{"value":"order1"}', '{"causation_id":"016f60ee-1b74-7c12-961b-794e398cfa27","correlation_id":"016f60ee-1b74-7c12-961b-794e398cfa27"}', '2020-01-01 11:46:55.991226+00', NULL),
	('01a2f875-562f-7c0a-8cb2-714be516e008', 20, 0, 'mails.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-25bf-7c26-b2ee-3eb59c611706","correlation_id":"016f60ee-25bf-7c26-b2ee-3eb59c611706"}', '2020-01-01 11:46:58.631324+00', NULL),
	('01a2f875-562f-7c0a-8de4-97db3180d28c', 21, 1, 'audit.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-25bf-7c26-b2ee-3eb59c611706","correlation_id":"016f60ee-25bf-7c26-b2ee-3eb59c611706"}', '2020-01-01 11:46:58.678357+00', NULL),
	('01a2f875-562f-7c0a-8ed9-6d08bf5679fc', 22, 1, 'office.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-25bf-7c26-b2ee-3eb59c611706","correlation_id":"016f60ee-25bf-7c26-b2ee-3eb59c611706"}', '2020-01-01 11:46:58.705833+00', NULL),
	('01a2f875-562f-7c0a-8ffa-99f771eb81ca', 23, 1, 'office.Handled', 0, '{"value":"order2"}', '{"causation_id":"016f60ee-25bf-7c26-b4a3-bdc96dc26f06","correlation_id":"016f60ee-25bf-7c26-b4a3-bdc96dc26f06"}', '2020-01-01 11:46:58.705833+00', NULL),
	('01a2f875-6a38-7c19-bcbc-f197069d934a', 24, 0, 'mails.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60ee-3461-7c24-8d89-de95388f9444","correlation_id":"016f60ee-3461-7c24-8d89-de95388f9444"}', '2020-01-01 11:47:03.444425+00', NULL),
	('01a2f875-6a38-7c19-bd7f-19043c76bb92', 25, 0, 'mails.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60ee-3461-7c24-8e8d-35699538765f","correlation_id":"016f60ee-3461-7c24-8e8d-35699538765f"}', '2020-01-01 11:47:03.444425+00', NULL),
	('01a2f875-6a38-7c19-bec8-296e5257483e', 26, 0, 'ledger.Handled', 0, '{"value":"invoice3"}', '{"causation_id":"016f60ee-3461-7c24-904c-d95317175574","correlation_id":"016f60ee-3461-7c24-904c-d95317175574"}', '2020-01-01 11:47:03.466264+00', NULL),
	('01a2f875-6a38-7c19-bfc3-75eb9a2d1387', 27, 1, 'books.Handled', 0, '{"value":"invoice3"}', '{"causation_id":"016f60ee-3461-7c24-904c-d95317175574","correlation_id":"016f60ee-3461-7c24-904c-d95317175574"}', '2020-01-01 11:47:03.471761+00', NULL),
	('01a2f875-6a38-7c1a-8066-a41740836e4f', 28, 0, 'archive.Handled', 0, '{"value":"cart3"}', '{"causation_id":"016f60ee-3461-7c24-91f1-bd715b896c64","correlation_id":"016f60ee-3461-7c24-91f1-bd715b896c64"}', '2020-01-01 11:47:03.478332+00', NULL),
	('01a2f875-6a38-7c1a-8190-4bd9aa40774b', 29, 0, 'files.Handled', 0, '{"value":"order3"}', '{"causation_id":"016f60ee-3461-7c24-8fdb-665eb1d4a42a","correlation_id":"016f60ee-3461-7c24-8fdb-665eb1d4a42a"}', '2020-01-01 11:47:03.484125+00', NULL),
	('01a2f875-7ee4-7c29-9438-bf1450b0087f', 30, 0, 'mails.Handled', 0, '{"value":"order4"}', '{"causation_id":"016f60ee-48ed-7c0d-9b53-b027944cbbca","correlation_id":"016f60ee-48ed-7c0d-9b53-b027944cbbca"}', '2020-01-01 11:47:08.906929+00', NULL),
	('01a2f875-a99d-7c30-871e-7fd529e7029f', 31, 0, 'task.Done', 0, '{"value":"task.Due plain 6317cac1-df60-5eb4-9c16-e8a88b30ad28"}', '{"causation_id":"016f60ee-584d-7c21-b6c3-84a9e9c51b31","correlation_id":"016f60ee-584d-7c21-b6c3-84a9e9c51b31"}', '2020-01-01 11:47:20.48403+00', NULL),
	('01a2f875-a99d-7c30-8e1b-3600529b945f', 32, 0, 'task.Abandoned', 0, '{"value":"fail error"}', '{"causation_id":"016f60ee-66e7-7c21-8354-fc775115ab82","correlation_id":"016f60ee-66e7-7c21-8354-fc775115ab82"}', '2020-01-01 11:47:20.697535+00', NULL),
	('01a2f875-a99d-7c30-905f-d165734a06ca', 33, 0, 'task.Abandoned', 0, '{"value":"plain expired"}', '{"causation_id":"016f6055-d3c4-7c3a-af1d-a93dce239fb1","correlation_id":"016f6055-d3c4-7c3a-af1d-a93dce239fb1"}', '2020-01-01 11:47:20.701046+00', NULL),
	('01a2f875-bb7f-7c32-93cb-2a4749be0183', 34, 0, 'bill.Sent', 0, '{"held":true}', '{"causation_id":"016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a","correlation_id":"016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a"}', '2020-01-01 11:47:24.620905+00', NULL),
	('01a2f875-bb7f-7c32-94b5-b56df525b2c8', 35, 1, 'bill.Sent', 0, '{}', '{"causation_id":"016f60ee-89fa-7c1f-af7c-dece0df8f523","correlation_id":"016f60ee-89fa-7c1f-af7c-dece0df8f523"}', '2020-01-01 11:47:24.620905+00', NULL),
	('01a2f875-bb7f-7c32-a2d9-37922ef76acd', 36, 0, 'box.Tracked', 0, '{"value":"B-1 1"}', '{"causation_id":"016f60ee-89fa-7c1f-ab40-3ad2810f9e80","correlation_id":"016f60ee-89fa-7c1f-ab40-3ad2810f9e80","saga_id":"B-1","saga_type":"shipping"}', '2020-01-01 11:47:27.458962+00', NULL),
	('01a2f875-bb7f-7c32-a938-961425b30614', 37, 1, 'fault.Handled', 0, '{"value":"C-1 c09a952d-79df-8ba9-991d-8c0a17fca488"}', '{"causation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410","correlation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410"}', '2020-01-01 11:47:27.612052+00', NULL),
	('01a2f875-bb7f-7c32-aabe-5c4fb32e6b19', 38, 0, 'fault.Handled', 0, '{"value":"C-1 98aea702-c11b-8cf4-aede-3c9d06137b2e"}', '{"causation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e","correlation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e"}', '2020-01-01 11:47:27.612052+00', NULL),
	('016f60f7-3874-7c26-9a86-cfcc23167f40', 39, 1, 'task.Abandoned', 0, '{"value":"hang crash"}', '{"causation_id":"016f60f4-0a59-7c21-99d6-192ddb384264","correlation_id":"016f60f4-0a59-7c21-99d6-192ddb384264"}', '2020-01-01 11:56:52.212339+00', NULL);
INSERT INTO event_store VALUES
	('016f6055-66dc-7c07-9d8a-ac3928decfe2', 'N-1', 'note', 0, 'note.Written', 0, '{"euros":1,"note":"N-1"}', NULL, '2020-01-01 09:00:07.260056+00', 1, 1),
	('016f6055-81f3-7c3c-8bf5-110e3a4809a5', 'N-2', 'note', 0, 'note.Written', 0, '{"euros":2,"note":"N-2"}', NULL, '2020-01-01 09:00:14.195944+00', 0, 2),
	('016f6055-8bee-7c06-81ce-613817ade8a4', 'N-3', 'note', 0, 'note.Written', 0, '{"euros":3,"note":"N-3"}', NULL, '2020-01-01 09:00:16.750309+00', 1, 3),
	('016f6055-989f-7c0f-9538-e58ef52d06ad', 'declined-late', 'trip', 0, 'trip.Booked', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 09:00:19.999157+00', 0, 4),
	('016f6055-989f-7c0f-96ae-091c50da01f8', 'overdue', 'trip', 0, 'trip.Booked', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:19.999157+00', 1, 5),
	('016f6055-989f-7c0f-9762-fc66da905e4a', 'timed-out', 'trip', 0, 'trip.Booked', 0, '{"trip":"timed-out","receipt":"R-1"}', NULL, '2020-01-01 09:00:19.999157+00', 1, 6),
	('01a2f874-a8b0-7c00-a3dd-98af3e07cf3b', 'declined-late', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-989f-7c0f-9538-e58ef52d06ad","correlation_id":"016f6055-989f-7c0f-9538-e58ef52d06ad","kind":"command","round":1,"saga_id":"declined-late","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:21.327961+00', 0, 7),
	('01a2f874-a8b0-7c00-a74e-bad09dd2b7c5', 'overdue', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-989f-7c0f-96ae-091c50da01f8","correlation_id":"016f6055-989f-7c0f-96ae-091c50da01f8","kind":"command","round":1,"saga_id":"overdue","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:21.332564+00', 1, 8),
	('01a2f874-a8b0-7c00-abd8-2042b5d9f416', 'timed-out', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f6055-989f-7c0f-9762-fc66da905e4a","correlation_id":"016f6055-989f-7c0f-9762-fc66da905e4a","kind":"command","round":1,"saga_id":"timed-out","saga_type":"trip","step":"seat"}', '2020-01-01 09:00:21.332756+00', 1, 9),
	('016f6055-a84a-7c13-b2c0-d2a4fc71cc3d', 'declined-late', 'trip', 1, 'pay.Done', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 09:00:24.01018+00', 0, 10),
	('016f6055-a84a-7c13-b388-72f11905d839', 'overdue', 'trip', 1, 'pay.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:24.01018+00', 1, 11),
	('016f6055-a84a-7c13-b45a-39893f668662', 'overdue', 'trip', 2, 'pack.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 09:00:24.01018+00', 1, 12),
	('016f6055-b480-7c0e-8ead-bca5aed24127', 'mail-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"mail-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:27.136303+00', 0, 13),
	('016f6055-b480-7c0e-8f7f-be3eac8b7898', 'pay-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:27.136303+00', 1, 14),
	('016f6055-b480-7c0e-908d-e62a2c1712bc', 'ship-declined.refund-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-declined.refund-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:27.136303+00', 0, 15),
	('016f6055-b480-7c0e-9100-57c26581df1b', 'ship-down.early', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-down.early","receipt":"R-1"}', NULL, '2020-01-01 09:00:27.136303+00', 1, 16),
	('016f6055-bf91-7c13-867a-65ca72915442', 'failed', 'alarm', 0, 'alarm.Set', 0, '{"alarm":"failed","receipt":"R-1"}', NULL, '2020-01-01 09:00:29.969693+00', 0, 17),
	('016f6055-bf91-7c13-8732-1310db6c5d4d', 'held', 'alarm', 0, 'alarm.Set', 0, '{"alarm":"held","receipt":"R-1"}', NULL, '2020-01-01 09:00:29.969693+00', 0, 18),
	('016f6055-bf91-7c13-8888-1e22c2736577', 'pending', 'alarm', 0, 'alarm.Set', 0, '{"alarm":"pending","receipt":"R-1"}', NULL, '2020-01-01 09:00:29.969693+00', 0, 19),
	('016f6055-c747-7c3c-9143-beb098a8efd1', 'absent', 'alarm', 0, 'alarm.Touched', 0, '{"alarm":"absent","receipt":"R-1"}', NULL, '2020-01-01 09:00:31.94336+00', 0, 20),
	('016f6055-c747-7c3c-9275-f75a11ce8394', 'held', 'alarm', 1, 'alarm.Touched', 0, '{"alarm":"held","receipt":"R-1"}', NULL, '2020-01-01 09:00:31.94336+00', 0, 21),
	('016f6055-c747-7c3c-93fe-f7568607dcd4', 'held', 'alarm', 2, 'alarm.Touched', 0, '{"alarm":"held","receipt":"R-1"}', NULL, '2020-01-01 09:00:31.94336+00', 0, 22),
	('f941e0ea-d88c-575b-980c-62a6a20ad580', 'L-1', 'letter', 0, 'letter.Received', 0, '{"n":1}', '{"inbox":"letters","message_id":"m-1"}', '2020-01-01 11:45:02.440808+00', 1, 23),
	('016f60ed-e5f9-7c3a-9c8c-50d42ee0a807', 'bounced', 'trip', 0, 'trip.Booked', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 24),
	('016f60ed-e5f9-7c3a-9df1-4858f81bb129', 'cancelled', 'trip', 0, 'trip.Booked', 0, '{"trip":"cancelled","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 25),
	('016f60ed-e5f9-7c3a-9efe-c4b6a586859a', 'confirmed', 'trip', 0, 'trip.Booked', 0, '{"trip":"confirmed","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 26),
	('016f60ed-e5f9-7c3a-9f9f-73c117471358', 'cut', 'trip', 0, 'trip.Booked', 0, '{"trip":"cut","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 27),
	('016f60ed-e5f9-7c3a-a099-cbfd92eb09ca', 'doubled', 'trip', 0, 'trip.Booked', 0, '{"trip":"doubled","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 28),
	('016f60ed-e5f9-7c3a-a1e1-f568d0efc461', 'rejected', 'trip', 0, 'trip.Booked', 0, '{"trip":"rejected","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 29),
	('016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b', 'replaced', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 30),
	('016f60ed-e5f9-7c3a-a3c2-7e41878f66b9', 'replaced-declined', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced-declined","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 31),
	('016f60ed-e5f9-7c3a-a40f-334419d3911c', 'replaced-undo', 'trip', 0, 'trip.Booked', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 32),
	('016f60ed-e5f9-7c3a-a5d5-491b7fa8998a', 'stopped', 'trip', 0, 'trip.Booked', 0, '{"trip":"stopped","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 33),
	('016f60ed-e5f9-7c3a-a62d-3823894d46ea', 'to-cancel', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-cancel","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 34),
	('016f60ed-e5f9-7c3a-a7ba-87851fc8d306', 'to-confirm', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-confirm","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 35),
	('016f60ed-e5f9-7c3a-a87f-1435fee5013f', 'to-replace', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-replace","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 36),
	('016f60ed-e5f9-7c3a-a9f1-8e286da78f8a', 'to-retry', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-retry","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 1, 37),
	('016f60ed-e5f9-7c3a-aa8c-d899b919dd5d', 'to-supply', 'trip', 0, 'trip.Booked', 0, '{"trip":"to-supply","receipt":"R-1"}', NULL, '2020-01-01 11:46:41.27326+00', 0, 38),
	('01a2f874-fe7c-7c07-bd8c-3194a1e06e08', 'bounced', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-9c8c-50d42ee0a807","correlation_id":"016f60ed-e5f9-7c3a-9c8c-50d42ee0a807","kind":"command","round":1,"saga_id":"bounced","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.576495+00', 1, 39),
	('01a2f874-fe7c-7c08-8106-1ecc9fa3d131', 'cancelled', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-9df1-4858f81bb129","correlation_id":"016f60ed-e5f9-7c3a-9df1-4858f81bb129","kind":"command","round":1,"saga_id":"cancelled","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.577462+00', 0, 40),
	('01a2f874-fe7c-7c08-856e-b0b783dfb773', 'confirmed', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-9efe-c4b6a586859a","correlation_id":"016f60ed-e5f9-7c3a-9efe-c4b6a586859a","kind":"command","round":1,"saga_id":"confirmed","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.577655+00', 0, 41),
	('01a2f874-fe7c-7c08-89e5-ba63c5ea0de1', 'cut', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-9f9f-73c117471358","correlation_id":"016f60ed-e5f9-7c3a-9f9f-73c117471358","kind":"command","round":1,"saga_id":"cut","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.57777+00', 1, 42),
	('01a2f874-fe7c-7c08-8db7-29f9896095b4', 'doubled', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a099-cbfd92eb09ca","correlation_id":"016f60ed-e5f9-7c3a-a099-cbfd92eb09ca","kind":"command","round":1,"saga_id":"doubled","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.57788+00', 0, 43),
	('01a2f874-fe7c-7c08-93eb-348e63be4fd0', 'replaced', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b","correlation_id":"016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b","kind":"command","round":1,"saga_id":"replaced","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.578155+00', 1, 44),
	('01a2f874-fe7c-7c08-972e-63c9779cd3aa', 'replaced-declined', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a3c2-7e41878f66b9","correlation_id":"016f60ed-e5f9-7c3a-a3c2-7e41878f66b9","kind":"command","round":1,"saga_id":"replaced-declined","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.578308+00', 0, 45),
	('01a2f874-fe7c-7c08-9bb6-af30184d7e56', 'replaced-undo', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a40f-334419d3911c","correlation_id":"016f60ed-e5f9-7c3a-a40f-334419d3911c","kind":"command","round":1,"saga_id":"replaced-undo","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.578455+00', 0, 46),
	('01a2f874-fe7c-7c08-9fee-66f805db40ac', 'stopped', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a5d5-491b7fa8998a","correlation_id":"016f60ed-e5f9-7c3a-a5d5-491b7fa8998a","kind":"command","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.578574+00', 0, 47),
	('01a2f874-fe7c-7c08-a3a9-1f88ee89a90c', 'to-cancel', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a62d-3823894d46ea","correlation_id":"016f60ed-e5f9-7c3a-a62d-3823894d46ea","kind":"command","round":1,"saga_id":"to-cancel","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.578688+00', 1, 48),
	('01a2f874-fe7c-7c08-a79b-39639c73ff7d', 'to-confirm', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a7ba-87851fc8d306","correlation_id":"016f60ed-e5f9-7c3a-a7ba-87851fc8d306","kind":"command","round":1,"saga_id":"to-confirm","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.578793+00', 1, 49),
	('01a2f874-fe7c-7c08-ab13-9d28eccd7486', 'to-replace', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a87f-1435fee5013f","correlation_id":"016f60ed-e5f9-7c3a-a87f-1435fee5013f","kind":"command","round":1,"saga_id":"to-replace","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.5789+00', 1, 50),
	('01a2f874-fe7c-7c08-afff-306f4f95bdc5', 'to-retry', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-a9f1-8e286da78f8a","correlation_id":"016f60ed-e5f9-7c3a-a9f1-8e286da78f8a","kind":"command","round":1,"saga_id":"to-retry","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.579011+00', 1, 51),
	('01a2f874-fe7c-7c08-b38b-fe1ded06347f', 'to-supply', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ed-e5f9-7c3a-aa8c-d899b919dd5d","correlation_id":"016f60ed-e5f9-7c3a-aa8c-d899b919dd5d","kind":"command","round":1,"saga_id":"to-supply","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:43.579145+00', 0, 52),
	('016f60ed-f118-7c32-903f-3d58abf1fa1b', 'bounced', 'trip', 1, 'pay.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 53),
	('016f60ed-f118-7c32-910e-7f45e64a617f', 'bounced', 'trip', 2, 'pack.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 54),
	('016f60ed-f118-7c32-9209-0f316ed3a794', 'bounced', 'trip', 3, 'ship.Done', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 55),
	('016f60ed-f118-7c32-93ca-f00dcff86512', 'bounced', 'trip', 4, 'mail.Refused', 0, '{"trip":"bounced","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 56),
	('016f60ed-f118-7c32-9408-fed60028bdf1', 'cancelled', 'trip', 1, 'trip.Cancelled', 0, '{"trip":"cancelled","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 0, 57),
	('016f60ed-f118-7c32-9503-e8535f8244d3', 'cut', 'trip', 1, 'pay.Refused', 0, '{"trip":"cut","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 58),
	('016f60ed-f118-7c32-96a3-b04c915a5329', 'declined-late', 'trip', 2, 'pack.Refused', 0, '{"trip":"declined-late","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 0, 59),
	('016f60ed-f118-7c32-9779-b6e302497635', 'overdue', 'trip', 3, 'trip.Cancelled', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 60),
	('016f60ed-f118-7c32-982b-dd9ad2d6825a', 'overdue', 'trip', 4, 'trip.Booked', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 61),
	('016f60ed-f118-7c32-9910-83673f8f8017', 'overdue', 'trip', 5, 'mail.Done', 0, '{"trip":"overdue","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 1, 62),
	('016f60ed-f118-7c32-9aaa-7f7c8ec78c4d', 'replaced-undo', 'trip', 1, 'pay.Done', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 0, 63),
	('016f60ed-f118-7c32-9bce-6b6723abfd19', 'replaced-undo', 'trip', 2, 'pack.Refused', 0, '{"trip":"replaced-undo","receipt":"R-1"}', NULL, '2020-01-01 11:46:44.120687+00', 0, 64),
	('016f60ee-07e3-7c28-b2ac-195b14bef992', 'doubled', 'trip', 1, 'pay.Done', 0, '{"trip":"doubled","receipt":"R-1"}', '{"command_id":"b805e34f-955b-53b0-94b8-05e34f8981a6"}', '2020-01-01 11:46:49.95563+00', 0, 65),
	('016f60ee-07e3-7c28-b3c4-857cfef2d8dd', 'doubled', 'trip', 2, 'pay.Done', 0, '{"trip":"doubled","receipt":"R-1"}', '{"command_id":"1ebdeaab-a872-5311-961e-bdeaab267d37"}', '2020-01-01 11:46:49.95563+00', 0, 66),
	('016f60ee-07e3-7c28-b457-ed994e043285', 'replaced-declined', 'trip', 1, 'pay.Refused', 0, '{"trip":"replaced-declined","receipt":"R-1"}', '{"command_id":"2f034dcf-7e02-5a0b-ac2f-034dcf9cbcef"}', '2020-01-01 11:46:49.95563+00', 0, 67),
	('01a2f875-1d23-7c34-82b1-8a5d8dcf3e57', 'stopped', 'seat', 1, 'seat.Released', 0, '{}', '{"causation_id":"016f60ee-0717-7c3a-b777-189eea5a8ce0","correlation_id":"016f60ed-e5f9-7c3a-a5d5-491b7fa8998a","kind":"compensation","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}', '2020-01-01 11:46:50.97253+00', 0, 68),
	('016f60ee-0cff-7c26-a057-54b7cd5a7678', 'done', 'sale', 0, 'sale.Begun', 0, '{"sale":"done","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 1, 69),
	('016f60ee-0cff-7c26-a1ce-0577f79be075', 'pay-busy', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-busy","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 1, 70),
	('016f60ee-0cff-7c26-a2a2-4406cedb3793', 'pay-declined', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-declined","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 0, 71),
	('016f60ee-0cff-7c26-a3a0-8d61cbee687d', 'pay-down', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 0, 72),
	('016f60ee-0cff-7c26-a4aa-dbda38714b28', 'pay-down.fresh', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down.fresh","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 0, 73),
	('016f60ee-0cff-7c26-a553-09c93f7d8ed1', 'pay-down.stopped', 'sale', 0, 'sale.Begun', 0, '{"sale":"pay-down.stopped","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 1, 74),
	('016f60ee-0cff-7c26-a64f-e51e3289f8ea', 'ship-declined.refund-down', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-declined.refund-down","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 1, 75),
	('016f60ee-0cff-7c26-a716-87170791dd82', 'ship-down', 'sale', 0, 'sale.Begun', 0, '{"sale":"ship-down","receipt":"R-1"}', NULL, '2020-01-01 11:46:51.263381+00', 0, 76),
	('016f60ee-162e-7c36-9cc2-3ff50b9e262b', 'pay-down.stopped', 'sale', 1, 'sale.Stopped', 0, '{"sale":"pay-down.stopped","receipt":"R-1"}', NULL, '2020-01-01 11:46:53.614219+00', 1, 77),
	('016f60ee-1d87-7c21-a96b-76908696f050', 'T-1', 'till', 0, 'till.Sold', 0, '{"cents":1}', '{"causation_id":"016f60ee-1d87-7c21-a854-b7d8e8ca8576","correlation_id":"016f60ee-1d87-7c21-a854-b7d8e8ca8576"}', '2020-01-01 11:46:55.495989+00', 1, 78),
	('016f60ee-1e6d-7c2b-a65b-e36f387ffbab', 'T-1', 'till', 1, 'till.Sold', 0, '{"before":1,"cents":2}', '{"causation_id":"016f60ee-1e6d-7c2b-a520-ab4775448ad5","correlation_id":"016f60ee-1e6d-7c2b-a520-ab4775448ad5"}', '2020-01-01 11:46:55.725345+00', 1, 79),
	('016f60ee-1f86-7c3e-8038-71799b45a28c', 'T-1', 'till', 2, 'till.Sold', 0, '{"before":3,"cents":3}', '{"causation_id":"016f60ee-1f86-7c3d-bf0a-a1a220a75f5a","correlation_id":"016f60ee-1f86-7c3d-bf0a-a1a220a75f5a"}', '2020-01-01 11:46:56.006156+00', 1, 80),
	('016f60ee-2093-7c0c-b81e-0b313e5ff70a', 'T-2', 'till', 0, 'till.Sold', 0, '{"cents":1}', '{"causation_id":"016f60ee-2093-7c0c-b7c5-bd2c454a5072","correlation_id":"016f60ee-2093-7c0c-b7c5-bd2c454a5072"}', '2020-01-01 11:46:56.275309+00', 0, 81),
	('016f60ee-2189-7c0d-b986-32edc8aa81dc', 'T-2', 'till', 1, 'till.Sold', 0, '{"before":1,"cents":2}', '{"causation_id":"016f60ee-2189-7c0d-b8d8-32659fcf12c8","correlation_id":"016f60ee-2189-7c0d-b8d8-32659fcf12c8"}', '2020-01-01 11:46:56.521245+00', 0, 82),
	('016f60ee-2270-7c08-8239-ebb52ae137ec', 'T-2', 'till', 2, 'till.Sold', 0, '{"before":3,"cents":3}', '{"causation_id":"016f60ee-2270-7c08-81bc-0ad5ec606a1b","correlation_id":"016f60ee-2270-7c08-81bc-0ad5ec606a1b"}', '2020-01-01 11:46:56.752275+00', 0, 83),
	('016f60ed-e2da-7c01-ad95-439998050873', 'T-1', 'till', 3, 'till.Sold', 0, '{"before":6,"cents":100}', '{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}', '2020-01-01 11:46:40.474149+00', 1, 87),
	('016f60ee-0a90-7c18-9b96-c163f42be307', 'T-2', 'till', 3, 'stream.Closed', 0, '{}', NULL, '2020-01-01 11:46:50.640139+00', 0, 88),
	('016f60ee-0b5e-7c21-90fc-d0944eeba66d', 'C-1', 'customer', 0, 'customer.Joined', 0, '{"customer":"C-1","email":"ada@example.com"}', NULL, '2020-01-01 11:46:50.846457+00', 0, 89),
	('016f60ee-0b5e-7c21-916b-f12ec57321e0', 'C-2', 'customer', 0, 'customer.Joined', 0, '{"customer":"C-2","email":null}', NULL, '2020-01-01 11:46:50.846457+00', 1, 90),
	('016f60ee-1198-7c38-b8fd-d7e2f8fa46bc', 'C-2', 'moontide.subject', 0, 'subject.Forgotten', 0, '{"subject":"C-2","tag":"customer","customer":"C-2"}', NULL, '2020-01-01 11:46:52.440235+00', 1, 91),
	('016f60ee-1b74-7c12-94c2-bbf74549383c', 'order1', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:46:54.964007+00', 0, 92),
	('016f60ee-1b74-7c12-9500-293fd24d8ff5', 'order1', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:46:54.964007+00', 0, 93),
	('016f60ee-1b74-7c12-961b-794e398cfa27', 'order1', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:46:54.964007+00', 0, 94),
	('016f60ee-1b74-7c12-9729-8e67c1fd3975', 'invoice1', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:46:54.964007+00', 1, 95),
	('016f60ee-1b74-7c12-9869-cf4b2b1532bc', 'cart1', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:46:54.964007+00', 0, 96),
	('016f60ee-25bf-7c26-b2ee-3eb59c611706', 'order2', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:46:57.599214+00', 1, 97),
	('016f60ee-25bf-7c26-b3bd-a4c3b8d7e0b6', 'order2', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:46:57.599214+00', 1, 98),
	('016f60ee-25bf-7c26-b4a3-bdc96dc26f06', 'order2', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:46:57.599214+00', 1, 99),
	('016f60ee-25bf-7c26-b5fe-e5c8c4915af8', 'invoice2', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:46:57.599214+00', 0, 100),
	('016f60ee-25bf-7c26-b656-028663128d50', 'cart2', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:46:57.599214+00', 1, 101),
	('016f60ee-3461-7c24-8d89-de95388f9444', 'order3', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:47:01.345387+00', 0, 102),
	('016f60ee-3461-7c24-8e8d-35699538765f', 'order3', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:47:01.345387+00', 0, 103);
INSERT INTO event_store VALUES
	('016f60ee-3461-7c24-8fdb-665eb1d4a42a', 'order3', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:47:01.345387+00', 0, 104),
	('016f60ee-3461-7c24-904c-d95317175574', 'invoice3', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:47:01.345387+00', 1, 105),
	('016f60ee-3461-7c24-91f1-bd715b896c64', 'cart3', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:47:01.345387+00', 0, 106),
	('016f60ee-358b-7c0e-a876-0209b7ef70fb', 'K-1', 'card', 0, 'card.Frozen', 0, '{}', NULL, '2020-01-01 11:47:01.643251+00', 0, 107),
	('016f60ee-3695-7c0f-93f7-6c8a0d669dc1', 'V-1', 'visit', 0, 'visit.Begun', 0, '{"visit":"V-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:01.909922+00', 1, 108),
	('016f60ee-37c3-7c37-bc33-14e45cad4563', 'T-1', 'tour', 0, 'tour.Begun', 0, '{"tour":"T-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:02.211336+00', 1, 109),
	('016f60ee-48ed-7c0d-9b53-b027944cbbca', 'order4', 'order', 0, 'order.Placed', 0, '{}', NULL, '2020-01-01 11:47:06.605133+00', 1, 110),
	('016f60ee-48ed-7c0d-9c61-8c9d0708bf88', 'order4', 'order', 1, 'order.Refunded', 0, '{}', NULL, '2020-01-01 11:47:06.605133+00', 1, 111),
	('016f60ee-48ed-7c0d-9d68-b2301e923df3', 'order4', 'order', 2, 'order.Closed', 0, '{}', NULL, '2020-01-01 11:47:06.605133+00', 1, 112),
	('016f60ee-48ed-7c0d-9e6b-65d1d6d11164', 'invoice4', 'invoice', 0, 'Counted', 0, '{}', NULL, '2020-01-01 11:47:06.605133+00', 0, 113),
	('016f60ee-48ed-7c0d-9fde-3d0706d50a4d', 'cart4', 'cart', 0, 'cart.Emptied', 0, '{}', NULL, '2020-01-01 11:47:06.605133+00', 1, 114),
	('016f60ee-4a8e-7c1d-8453-8ca1ff05de7c', 'V-1', 'visit', 1, 'greet.Done', 0, '{"visit":"V-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:07.022586+00', 1, 115),
	('016f60ee-4bb9-7c2d-8a65-83c4a1cd659f', 'T-1', 'tour', 1, 'stay.Done', 0, '{"tour":"T-1","receipt":"R-1"}', NULL, '2020-01-01 11:47:07.321149+00', 1, 116),
	('016f60ee-77a7-7c03-9800-c6fecdee681e', 'withdrawn', 'task', 0, 'task.Withdrawn', 0, '{}', NULL, '2020-01-01 11:47:18.567973+00', 1, 117),
	('016f60ee-77a7-7c03-993e-a8db3e8f1662', 'P-1', 'post', 0, 'post.Wanted', 0, '{"n":"plain"}', NULL, '2020-01-01 11:47:18.567973+00', 1, 118),
	('016f60ee-77a7-7c03-9a70-3cbe4a0aa0bc', 'P-2', 'post', 0, 'post.Wanted', 0, '{"n":"refused"}', NULL, '2020-01-01 11:47:18.567973+00', 0, 119),
	('016f60ee-77a7-7c03-9b6c-399b88c291a9', 'P-2', 'post', 1, 'post.Wanted', 0, '{"n":"plain"}', NULL, '2020-01-01 11:47:18.567973+00', 0, 120),
	('016f60ee-77a7-7c03-9ce1-09a761879240', 'P-3', 'post', 0, 'post.Wanted', 0, '{"after":"3h","n":"plain"}', NULL, '2020-01-01 11:47:18.567973+00', 1, 121),
	('016f60ee-81cc-7c19-8d9e-0bf2427903dd', 'error', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:21.164818+00', 1, 122),
	('016f60ee-8377-7c07-9626-dfcb6820fbae', 'error', 'fault', 1, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:21.591195+00', 1, 123),
	('016f60ee-84ad-7c14-bdb3-725456d5a9e2', 'permanent', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:21.901769+00', 1, 124),
	('016f60ee-85b6-7c1a-9315-a0aa9bb24a8e', 'long', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:22.166983+00', 1, 125),
	('016f60ee-86a1-7c34-8302-0e236d959eea', 'sql', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:22.401425+00', 1, 126),
	('016f60ee-879b-7c01-a8f4-1fc685c34835', 'unique', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:22.651969+00', 0, 127),
	('016f60ee-887a-7c0b-b69b-1a7b50a52d6b', 'limit', 'fault', 0, 'fault.Raised', 0, '{}', NULL, '2020-01-01 11:47:22.874215+00', 0, 128),
	('016f60ee-8929-7c15-acac-89c579f0687a', 'upcast', 'fault', 0, 'fault.Typed', 0, '{"n":1}', NULL, '2020-01-01 11:47:23.049753+00', 1, 129),
	('016f60ee-8929-7c15-ad9d-f35bcba125c5', 'revision', 'fault', 0, 'fault.Typed', 2, '{"n":1}', NULL, '2020-01-01 11:47:23.049753+00', 0, 130),
	('016f60ee-89fa-7c1f-a36b-eac93e207dc4', 'error', 'fault', 2, 'fault.Passing', 0, '{}', NULL, '2020-01-01 11:47:23.258946+00', 1, 131),
	('016f60ee-89fa-7c1f-a4fc-6cc24c30c950', 'error', 'fault', 3, 'fault.Fatal', 0, '{}', NULL, '2020-01-01 11:47:23.258946+00', 1, 132),
	('016f60ee-89fa-7c1f-a599-893615485557', 'C-1', 'fault', 0, 'fault.Called', 0, '{}', NULL, '2020-01-01 11:47:23.258946+00', 0, 133),
	('016f60ee-89fa-7c1f-a6ac-fa603fdf055d', 'key', 'fault', 0, 'fault.Shaped', 0, '{"key":true}', NULL, '2020-01-01 11:47:23.258946+00', 0, 134),
	('016f60ee-89fa-7c1f-a703-570456a7cc04', 'state', 'fault', 0, 'fault.Shaped', 0, '{"key":"state","n":"text"}', NULL, '2020-01-01 11:47:23.258946+00', 0, 135),
	('016f60ee-89fa-7c1f-a836-51de72b8bd0b', 'B-1', 'box', 0, 'box.Ordered', 0, '{"shipping":"B-1"}', NULL, '2020-01-01 11:47:23.258946+00', 1, 136),
	('016f60ee-89fa-7c1f-a986-09bce408865c', 'B-2', 'box', 0, 'box.Ordered', 0, '{"shipping":"B-2"}', NULL, '2020-01-01 11:47:23.258946+00', 0, 137),
	('016f60ee-89fa-7c1f-aaa4-f0d826bca243', 'B-1', 'box', 1, 'box.Packed', 0, '{"parcel":"P-1","shipping":"B-1"}', NULL, '2020-01-01 11:47:23.258946+00', 1, 138),
	('016f60ee-89fa-7c1f-ab40-3ad2810f9e80', 'P-1', 'parcel', 0, 'parcel.Scanned', 0, '{"n":1,"parcel":"P-1"}', NULL, '2020-01-01 11:47:23.258946+00', 1, 139),
	('016f60ee-89fa-7c1f-acd4-eb957e0cb4f5', 'P-2', 'parcel', 0, 'parcel.Scanned', 0, '{"n":2,"parcel":"P-2"}', NULL, '2020-01-01 11:47:23.258946+00', 0, 140),
	('016f60ee-89fa-7c1f-adaf-e35c52bfc67e', 'P-2', 'parcel', 1, 'parcel.Scanned', 0, '{"n":3,"parcel":"P-2"}', NULL, '2020-01-01 11:47:23.258946+00', 0, 141),
	('016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a', 'B-1', 'bill', 0, 'bill.Due', 0, '{}', NULL, '2020-01-01 11:47:23.258946+00', 1, 142),
	('016f60ee-89fa-7c1f-af7c-dece0df8f523', 'rejected', 'bill', 0, 'bill.Due', 0, '{}', NULL, '2020-01-01 11:47:23.258946+00', 1, 143),
	('01a2f875-bb7f-7c32-9142-f93c876b72f0', 'B-1', 'seat', 0, 'seat.Held', 0, '{}', '{"causation_id":"016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a","correlation_id":"016f60ee-89fa-7c1f-ae77-ae8e5ddc2c8a"}', '2020-01-01 11:47:24.607106+00', 1, 144),
	('016f60f7-39d4-7c01-9094-5555334cfb8e', 'B-1', 'bill', 1, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 145),
	('016f60f7-39d4-7c01-9182-b1e179169b0e', 'B-1', 'bill', 2, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 146),
	('016f60f7-39d4-7c01-92d5-88002441083f', 'B-1', 'bill', 3, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 147),
	('016f60f7-39d4-7c01-9333-2294cfa9df9c', 'B-1', 'bill', 4, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 148),
	('016f60f7-39d4-7c01-9459-6e9f38016a79', 'B-1', 'bill', 5, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 149),
	('016f60f7-39d4-7c01-9501-5e541b8e0bb0', 'B-1', 'bill', 6, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 150),
	('016f60f7-39d4-7c01-9616-422b1f9e8cf6', 'B-1', 'bill', 7, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 151),
	('016f60f7-39d4-7c01-9787-9042bc7c48d5', 'B-1', 'bill', 8, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 152),
	('016f60f7-39d4-7c01-98d5-25620e867d88', 'B-1', 'bill', 9, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 153),
	('016f60f7-39d4-7c01-9937-a2b2ab939b7f', 'B-1', 'bill', 10, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 154),
	('016f60f7-39d4-7c01-9a0b-3e25b9061443', 'B-1', 'bill', 11, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 155),
	('016f60f7-39d4-7c01-9b2d-51527afcb49b', 'B-1', 'bill', 12, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 156),
	('016f60f7-39d4-7c01-9cd9-17554acb3ed8', 'B-1', 'bill', 13, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 157),
	('016f60f7-39d4-7c01-9d57-50e4b694d663', 'B-1', 'bill', 14, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 158),
	('016f60f7-39d4-7c01-9ee3-2e063b29820f', 'B-1', 'bill', 15, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 159),
	('016f60f7-39d4-7c01-9f4e-648e59c5db3c', 'B-1', 'bill', 16, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 160),
	('016f60f7-39d4-7c01-a09e-dc99e5d17428', 'B-1', 'bill', 17, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 161),
	('016f60f7-39d4-7c01-a11a-917c97cdbc70', 'B-1', 'bill', 18, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 162),
	('016f60f7-39d4-7c01-a2a7-c64145ffb72c', 'B-1', 'bill', 19, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 163),
	('016f60f7-39d4-7c01-a3c4-7ca93403237a', 'B-1', 'bill', 20, 'bill.Late', 0, '{"bill":"B-1","receipt":"R-1"}', NULL, '2020-01-01 11:56:52.564458+00', 1, 164),
	('016f60fa-204b-7c25-8f2e-d4bc62379aee', 'unprocessed', 'sale', 0, 'sale.Begun', 0, '{"sale":"unprocessed","receipt":"R-1"}', NULL, '2020-01-01 12:00:02.635652+00', 0, 165);
INSERT INTO high_water_mark_store VALUES
	('read-model-topics', 0, NULL, NULL, 0, NULL, NULL),
	('event-capture', 39, NULL, NULL, 0, '01a2f875-db37-8c25-97ef-1e63006ba1bf', '2020-01-01 11:59:00+00'),
	('event-store', 164, NULL, NULL, 0, '01a2f875-db37-8c25-97ef-1e63006ba1bf', '2020-01-01 11:59:00+00');
INSERT INTO kiosk_events VALUES
	('016f60ee-2315-7c2f-8f46-d267c0a0ecdb', 'K-1', 'kiosk', 0, 'till.Sold', 0, '{"cents":1}', '{"causation_id":"016f60ee-2315-7c2f-8e9c-c87caf8438a9","correlation_id":"016f60ee-2315-7c2f-8e9c-c87caf8438a9"}', '2020-01-01 11:46:56.91726+00', 0, 84),
	('016f60ee-23d4-7c3d-a03f-c7bc0964779d', 'K-1', 'kiosk', 1, 'till.Sold', 0, '{"before":1,"cents":2}', '{"causation_id":"016f60ee-23d4-7c3d-9f3b-b85fb0493431","correlation_id":"016f60ee-23d4-7c3d-9f3b-b85fb0493431"}', '2020-01-01 11:46:57.108672+00', 0, 85),
	('016f60ee-248c-7c26-8057-0a63a2b1a5ff', 'K-1', 'kiosk', 2, 'till.Sold', 0, '{"before":3,"cents":3}', '{"causation_id":"016f60ee-248c-7c25-bfa0-c7dab67dabfb","correlation_id":"016f60ee-248c-7c25-bfa0-c7dab67dabfb"}', '2020-01-01 11:46:57.292958+00', 0, 86);
INSERT INTO kiosk_snapshots VALUES
	('c6324068-248c-8c26-91d9-6d956a70464e', 'K-1', 'kiosk', 1, 1, '{"cents":3}', '2020-01-01 11:46:57.292958+00');
INSERT INTO moontide_call_keys VALUES
	('524a9622-40b1-5990-a5cf-4f62306930af', '1 eXcaJwwDKW0yYZzAHXqDc54d vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.282545+00'),
	('9d8bf14d-6f67-51c1-819d-337dbb9e8285', '1 N-ik8Lhpi_E8bG4B8-punHM0 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.282545+00'),
	('b8a6e337-d4b7-5cbb-b72b-41f93d6ab089', '1 okfefC5LT31i4Wv3wkRqOGvG vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.282545+00'),
	('e245e767-7be8-50cd-916c-bf3a0ee6cd29', '1 mqWCTpe2xazPj-ICzm_Fjaat vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.282545+00'),
	('1abe527f-7357-53d3-8ac7-156ee9f94f1b', '1 3HFzRDqOTTZCKjN3Rc6rkSvH r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.429531+00'),
	('c02a2d13-1465-5c7a-9f0f-42d181ec3591', '1 CcRIK3GbRk_ejlUOQzhJm3v_ r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.429531+00'),
	('c0d37029-cfa8-5b13-b543-5b230ab22039', '1 gvpcdxz2vGZcw4-reRfN1aC7 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.429531+00'),
	('a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', '1 XZ1TanVQGE8zxzCb5K8Dy5lM OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.516002+00'),
	('b8efeba2-8afe-5604-a17b-231c6506519e', '1 8p73M4psHihN4NA2UGu78KxV 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 09:00:29.522507+00'),
	('29bdbc15-4237-591e-9887-a37d08e61e68', '1 Kqjp1R-NU0hL8BKVuoArpsbS vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('36e4f5c8-c1e0-58d4-a2df-8ee48726faf7', '1 5VbZJMjaD4v9tP17q5LQhBB2 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('7ba551b6-a2da-545c-b387-4daa42b308d2', '1 wnlSfvwcBQsybKqGVsFYp60l vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('b7a14141-579d-5793-8d19-e3f62a9bac72', '1 Q8RFkYjf_wV_0EldGQ0bUIlJ vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('c6b6c33f-4bef-525f-a7ec-8fea26c1f099', '1 Ep1nATR24tocvwG0pHl7vvQ6 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('e3f95157-03e7-583d-b9a5-c0599252645a', '1 PBGtHa5EbvrnBoSxYo8Jiyby vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('e926f924-d095-58c3-8877-2c78d3e2d459', '1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('eabb247b-6dae-5102-b2f1-4903e668097b', '1 fXMGNv6bSw0-HWOAH3HonzDT vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.604534+00'),
	('642f45a2-c51b-5d9e-bf8d-89ecdc141399', '1 AVydeznYfd9O7iuy9dwrR0mo r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.842483+00'),
	('7026dc99-121a-5100-b841-040742fdee82', '1 V6zKs8aUHtjSlAzIySUYZyFc r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.842483+00'),
	('80eeee8e-381f-56c3-9cbf-4711be2d0d77', '1 vsKDahQcgRFM8-_AabET2N-6 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.842483+00'),
	('5fd909d3-cb33-5f72-8419-5824ea771469', '1 4xHrA2rJ72B6rnRR1zO8QgYD OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.902678+00'),
	('159630b0-deb4-5c0e-9a03-9c1bb9acd750', '1 19D7j5RDyVEefk7P3PaR6iQx 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:52.908249+00'),
	('aa0093b6-a89a-5aca-8ac5-f684e0502ff5', '1 cWIm6pHHq_SavFNgkRfWYE2t OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:55.047729+00'),
	('222d222f-4dfc-551e-9ffc-c6f45cbe9a14', '1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY
', '2020-01-01 11:46:55.126743+00'),
	('a1e98c63-1b28-5a3c-bfbc-e1b449d7a9ed', '1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE
2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR
', '2020-01-01 11:47:20.687551+00'),
	('1774f556-6bde-5550-8c03-02b610de886b', '1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE
2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR
', '2020-01-01 11:47:20.7894+00'),
	('82d300bf-cd44-87f6-9d5d-417bd17214c6', '1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj JDgQfTJu_FO-G-91wb0n8c7_
2 M9R_xVNQbXZnUH-lm038yl4O GvHM4h09IZfqBBcdSELDTjjh b4MdpHKLzCwScg5ft20HSIg1
', '2020-01-01 11:47:27.610453+00'),
	('025353e8-cfea-5750-bb61-49702a5d4059', '1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A
', '2020-01-01 11:53:23.855456+00'),
	('67051b1b-b7a5-56d4-92f0-e63be3f4c792', '1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A
', '2020-01-01 11:56:42.7281+00');
INSERT INTO moontide_closed_streams VALUES
	(88, 'till', 'T-2', '2020-01-01 11:46:50.640139+00', NULL);
INSERT INTO moontide_command_digests VALUES
	('00000000-0000-4000-8000-0000000000c1', 'ZCnbOgJWjJg0cMVM4BI62sCC', '2020-01-01 11:46:40.499979+00');
INSERT INTO moontide_erased_events VALUES
	('016f60ee-0b5e-7c21-916b-f12ec57321e0', '31bffc51-b75a-55d2-a859-faae67bf37be');
INSERT INTO moontide_erasures VALUES
	('31bffc51-b75a-55d2-a859-faae67bf37be', 'customer', 'C-2', 'partial', '2020-01-01 11:46:52.288395+00', '2020-01-01 11:46:52.288395+00', 'value 11 73f ae0bfe8cb74bb109 2
value 5 a0d df2e4be31fda6c7a 1
value 7 2fb 9b55499b9808f1af 1
value 3 7e2 a37537d2d0d01103 1
events 01a2f875-3c0c-7c14-a234-22b25700ef0b
');
INSERT INTO moontide_event_tags VALUES
	('3e7a4cb7f5df4a22177e093ee508ebea', 89),
	('069855619b643cb7f7e0b6be17a40096', 90);
INSERT INTO moontide_failure_traces VALUES
	(21, '01a2f874-65e5-7c26-8b28-63dd6299f0e1', 'event-store', 0, 763646887640320190, -8141781667692919076, 'handlers/sagas.lua:46'),
	(-1, '016f6055-d1d0-7c2b-a1ae-df77b9d38d3c', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, 'e245e767-7be8-50cd-916c-bf3a0ee6cd29', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'c02a2d13-1465-5c7a-9f0f-42d181ec3591', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'b8efeba2-8afe-5604-a17b-231c6506519e', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-3, 'aabb2bce-5b93-5c93-9258-fd7409adab17', '', 0, 0, -1269551680429701713, 'handlers/faults.lua:6 in fail
handlers/faults.lua:51'),
	(-2, '01a2f874-d0c0-7c04-a2b6-201657c542fa', '', 0, 0, -8141773971111521599, 'handlers/sagas.lua:49'),
	(-1, '29bdbc15-4237-591e-9887-a37d08e61e68', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'e926f924-d095-58c3-8877-2c78d3e2d459', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, 'eabb247b-6dae-5102-b2f1-4903e668097b', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '7026dc99-121a-5100-b841-040742fdee82', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '5fd909d3-cb33-5f72-8419-5824ea771469', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '222d222f-4dfc-551e-9ffc-c6f45cbe9a14', '', 0, 0, -8144719562762931193, 'handlers/sagas.lua:14'),
	(-1, '016f60ee-764d-7c12-80b2-4dd50cbbbf60', '', 0, 0, -4619838219381920570, 'handlers/bills.lua:5'),
	(-1, '016f60ee-6a0d-7c0d-a4d0-f50fafe47131', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '016f60ee-66e8-7c35-bce4-7160be9f37a2', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '016f60ee-5b4f-7c0f-afcb-c81c45c285bb', '', 0, 0, 9152332584506790361, 'handlers/tasks.lua:8
handlers/tasks.lua:17'),
	(-1, '016f60ee-5e70-7c10-b1cb-c81c452d65e5', '', 0, 0, 9152331484995162150, 'handlers/tasks.lua:9
handlers/tasks.lua:17'),
	(-1, '016f60ee-74b5-7c06-aeae-df77b9851c96', '', 0, 0, -7651929572351300942, 'handlers/tasks.lua:18'),
	(-1, '016f60ee-68ab-7c16-aae4-7160befa7952', '', 0, 0, 9152331484995162150, 'handlers/tasks.lua:9
handlers/tasks.lua:17'),
	(-1, '016f60ee-6165-7c02-adcb-c81c45215c49', '', 0, 0, -7651920776258275254, 'handlers/tasks.lua:10
handlers/tasks.lua:17'),
	(-1, '016f60ee-6410-7c0d-bfcb-c81c45d9a92d', '', 0, 0, -7651929572351300942, 'handlers/tasks.lua:18'),
	(122, '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 1, -6956844413262410447, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:9
handlers/faults.lua:21'),
	(124, '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 1, 1260639052295524485, 1200920825872714725, 'handlers/faults.lua:10
handlers/faults.lua:21'),
	(125, '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 1, -3609413354578155725, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:11
handlers/faults.lua:21'),
	(126, '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 1, -9050969604196334177, -6560171485704905531, 'handlers/faults.lua:12
handlers/faults.lua:21'),
	(131, '01a2f874-65e5-7c26-84f2-93be0898b9c3', 'event-store', 1, -6956844413262410447, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:9
handlers/faults.lua:21'),
	(34, '01a2f874-65e5-7c25-af3e-66a788c9413a', 'event-capture', 0, -8927168620049077840, -4619838219381920570, 'handlers/bills.lua:5'),
	(35, '01a2f874-65e5-7c25-af3e-66a788c9413a', 'event-capture', 1, -5473434442763190677, -4619838219381920570, 'handlers/bills.lua:5'),
	(129, '01a2f874-65e5-7c26-8395-baf1dc7ae079', 'event-store', 1, 4945551810424718543, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:27
handlers/faults.lua:30'),
	(133, '01a2f874-65e5-7c26-8734-61ce79d44f33', 'event-store', 0, 931798831395837748, 1196137950290943000, 'handlers/faults.lua:40'),
	(132, '01a2f874-65e5-7c26-85a9-55613bf58cc7', 'event-store', 1, -6956844413262410447, 938180946663897886, 'handlers/faults.lua:6 in fail
handlers/faults.lua:9
handlers/faults.lua:21');
INSERT INTO moontide_hlc_checkpoint VALUES
	('moontide-49', 103407237290262531),
	('moontide-47', 103407237439619072),
	('moontide-2', 103407237622857731),
	('moontide-15', 103407884872712194),
	('moontide-59', 103407891489488910),
	('moontide-61', 103407891631833094),
	('moontide-40', 103407891874578438),
	('moontide-55', 103407891965083649),
	('moontide-7', 103407892791885825),
	('moontide-21', 103407893899509763);
INSERT INTO moontide_inbox VALUES
	('f941e0ea-d88c-575b-980c-62a6a20ad580', 'letters', NULL, 'm-1', 0, '2020-01-01 11:45:02.435896+00');
INSERT INTO moontide_inbox_letters VALUES
	('aabb2bce-5b93-5c93-9258-fd7409adab17', '01a2f874-f283-7c29-b16f-4522dfd90a9a', 'letters', 'map failed: handlers/faults.lua:6: unreadable', 7, '2020-01-01 11:45:02.435896+00');
INSERT INTO moontide_inbox_marks VALUES
	('letters', 0, 'redis:letters
redis
moontide-letters', 0, 2, 2736837673052308396, '1799464742080-0');
INSERT INTO moontide_inbox_parts VALUES
	('aabb2bce-5b93-5c93-9258-fd7409adab17', 0, 'position', '\x', '\x313739393436343734323038302d30'),
	('aabb2bce-5b93-5c93-9258-fd7409adab17', 1, 'header', '\x776562686f6f6b2d6964', '\x6d2d32'),
	('aabb2bce-5b93-5c93-9258-fd7409adab17', 2, 'header', '\x6576656e742d74797065', '\x6c65747465722e5265636569766564'),
	('aabb2bce-5b93-5c93-9258-fd7409adab17', 3, 'body', '\x', '\x7b226e223a327d');
INSERT INTO moontide_inbox_sources VALUES
	('letters', NULL, 0, '2020-01-01 11:45:02.600963+00');
INSERT INTO moontide_inbox_state VALUES
	('letters', '2020-01-01 11:45:02.435896+00', NULL, 1, 0, 0, 0, 1),
	('letters#read', '2020-01-01 11:45:02.513333+00', NULL, 0, 0, 0, 0, 0);
INSERT INTO moontide_job_details VALUES
	('016f6055-d1d0-7c2b-a1ae-df77b9d38d3c', 3, 'retried', NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:36.363667Z","error":"error: handlers/tasks.lua:8: unlucky 61f155be-6faf-5759-a8b7-defbe10a5211"}
{"attempt":2,"at":"2020-01-01T11:45:02.275278Z","error":"error: handlers/tasks.lua:8: unlucky 61f155be-6faf-5759-a8b7-defbe10a5211"}
'),
	('e245e767-7be8-50cd-916c-bf3a0ee6cd29', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:29.388885Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:02.408791Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:29.537180Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:02.411600Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('c02a2d13-1465-5c7a-9f0f-42d181ec3591', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:29.457424Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:02.415836Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('b8efeba2-8afe-5604-a17b-231c6506519e', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T09:00:29.540860Z","error":"error: handlers/sagas.lua:14: 503"}
{"attempt":2,"at":"2020-01-01T11:45:02.421654Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('29bdbc15-4237-591e-9887-a37d08e61e68', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:52.786991Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('e926f924-d095-58c3-8877-2c78d3e2d459', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:52.786991Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('eabb247b-6dae-5102-b2f1-4903e668097b', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:52.786991Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('7026dc99-121a-5100-b841-040742fdee82', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:52.862370Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('5fd909d3-cb33-5f72-8419-5824ea771469', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:52.920566Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('222d222f-4dfc-551e-9ffc-c6f45cbe9a14', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:46:55.143228Z","error":"error: handlers/sagas.lua:14: 503"}
'),
	('016f60ee-6c8e-7c28-9fcb-c81c45412887', 0, 'kept', NULL, NULL, NULL),
	('016f60ee-6fad-7c1a-b9cb-c81c457c94b4', -5, NULL, NULL, NULL, NULL),
	('016f60ee-734c-7c11-a27a-9edba9c183f8', -1, 'first', NULL, NULL, NULL),
	('016f60ee-764d-7c12-80b2-4dd50cbbbf60', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.477963Z","error":"error: handlers/bills.lua:5: unpaid bc970f2e-ec94-5bd8-bc96-9be79ed62b02"}
'),
	('016f60ee-6a0d-7c0d-a4d0-f50fafe47131', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.511532Z","error":"error: handlers/tasks.lua:8: unlucky fac7ac60-68ac-5478-a656-4716e52ea74d"}
'),
	('016f60f4-0a5d-7c0b-bae4-7160be716b40', NULL, NULL, NULL, 1, '{"attempt":1,"at":"2020-01-01T11:56:52.190243Z","error":"crash: the worker stopped responding during this attempt, and its lease expired"}
'),
	('016f60ee-5b4f-7c0f-afcb-c81c45c285bb', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.686245Z","error":"error: handlers/tasks.lua:8: unlucky 4835cc60-d26b-5e34-8122-a920c96915a6"}
'),
	('016f60ee-66e8-7c35-bce4-7160be9f37a2', NULL, NULL, NULL, 1, '{"attempt":1,"at":"2020-01-01T11:47:20.546638Z","error":"error: handlers/tasks.lua:8: unlucky cc700b1c-7c69-5a37-b8e2-4d1455abbc17"}
'),
	('016f6055-d3c8-7c17-a7f8-9aafb561de8b', NULL, NULL, NULL, 1, '{"attempt":0,"at":"2020-01-01T11:47:20.553657Z","error":"expired: the job is older than max_age; last error: none"}
'),
	('016f60ee-5e70-7c10-b1cb-c81c452d65e5', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.739863Z","error":"error: handlers/tasks.lua:9: never"}
'),
	('016f60ee-74b5-7c06-aeae-df77b9851c96', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.748434Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}
'),
	('016f60f4-009a-7c39-abf8-9aafb5a9f607', NULL, NULL, 'expired: the job is older than max_age; last error: none', 1, '{"attempt":0,"at":"2020-01-01T11:56:58.845448Z","error":"expired: the job is older than max_age; last error: none"}
'),
	('016f60ee-6165-7c02-adcb-c81c45215c49', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.766638Z","error":"error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7"}
'),
	('016f60ee-68ab-7c16-aae4-7160befa7952', NULL, NULL, NULL, 1, '{"attempt":1,"at":"2020-01-01T11:47:20.750391Z","error":"error: handlers/tasks.lua:9: never"}
{"attempt":1,"at":"2020-01-01T11:47:20.769031Z","error":"error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology"}
'),
	('016f60ee-6410-7c0d-bfcb-c81c45d9a92d', NULL, NULL, NULL, NULL, '{"attempt":1,"at":"2020-01-01T11:47:20.804719Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}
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
	('resting', NULL, '2020-01-01 11:47:10.040972+00'),
	('urgent', NULL, NULL);
INSERT INTO moontide_job_requests OVERRIDING SYSTEM VALUE VALUES
	(1, '1ccd8c24-8296-4d9f-9430-17f893d9af09', 'task.Unknown', '{"n":1}', '{"priority":-1}', '2020-01-01 11:59:00+00', 'blocked', 0, NULL, 'the scripts do not declare this type with store = "typed"'),
	(2, '0412fdda-66ee-4f39-a324-3542d33cd240', 'task.Due', '{"n":2}', '{"priority":-1}', '2020-01-01 11:59:00+00', 'failed', 0, NULL, 'payload.n: expected text, got 2; see event type "task.Due" (handlers/tasks.lua:48)'),
	(3, '890d29ef-2629-4e29-ad72-c21df2b97257', 'fee.Due', '{"n":3}', '{"priority":-1}', '2020-01-01 11:59:00+00', 'pending', 0, NULL, NULL);
INSERT INTO moontide_job_uniques VALUES
	('retried', '2020-01-01 09:00:34.640932+00', '016f6055-d1d0-7c2b-a1ae-df77b9d38d3c83fac3ea-35cc-5c10-b6e3-e225ab4957ba'),
	('kept', '2020-01-01 11:47:15.726648+00', '016f60ee-6c8e-7c28-9fcb-c81c454128877f79912f-8f97-588b-a29b-12b5591089ef'),
	('first', '2020-01-01 11:47:17.454051+00', '016f60ee-734c-7c11-a27a-9edba9c183f84116bb9a-5fe0-5a6e-bc3f-ec7fdbf20595');
INSERT INTO moontide_jobs VALUES
	('016f6055-7bab-7c33-a4b9-359f50bad1fc', 'orphans', 'task.Orphaned', '016f6055-7baa-7c39-8297-46eac8182989', 13, NULL, '2020-01-01 10:00:12.587347+00', 'scheduled', '2020-01-01 10:00:12.587347+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-6c8e-7c28-9fcb-c81c45412887', 'tasks', 'task.Due', '016f60ee-6c8d-7c11-a140-dbf45f55fa25', 12, NULL, '2020-01-01 13:47:15.726545+00', 'scheduled', '2020-01-01 13:47:15.726545+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-6fad-7c1a-b9cb-c81c457c94b4', 'tasks', 'task.Due', '016f60ee-6fac-7c31-a4c7-03c054c4eb50', 14, NULL, '2020-01-01 13:47:16.525263+00', 'scheduled', '2020-01-01 13:47:16.525263+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-7147-7c2a-907a-9edba9975c99', 'resting', 'task.Paused', '016f60ee-7141-7c28-bdb9-663014e8edcf', 13, NULL, '2020-01-01 11:47:16.935386+00', 'pending', '2020-01-01 11:47:16.935386+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-734c-7c11-a27a-9edba9c183f8', 'resting', 'task.Paused', '016f60ee-734b-7c05-a8ce-0d4573782645', 13, NULL, '2020-01-01 11:47:17.452071+00', 'pending', '2019-07-05 11:47:17.452071+00', 0, NULL, NULL, NULL, NULL),
	('524a9622-40b1-5990-a5cf-4f62306930af', 'sale:pay', 'moontide:call', '524a9622-40b1-5990-a5cf-4f62306930af', 55, 'ship-declined.refund-down.early', '2020-01-01 09:00:29.141324+00', 'done', '2020-01-01 09:00:29.376723+00', 1, NULL, NULL, '2020-01-01 09:00:29.249374+00', NULL),
	('9d8bf14d-6f67-51c1-819d-337dbb9e8285', 'sale:pay', 'moontide:call', '9d8bf14d-6f67-51c1-819d-337dbb9e8285', 39, 'ship-down.early', '2020-01-01 09:00:29.141324+00', 'done', '2020-01-01 09:00:29.376723+00', 1, NULL, NULL, '2020-01-01 09:00:29.249374+00', NULL),
	('b8a6e337-d4b7-5cbb-b72b-41f93d6ab089', 'sale:pay', 'moontide:call', 'b8a6e337-d4b7-5cbb-b72b-41f93d6ab089', 39, 'mail-down.early', '2020-01-01 09:00:29.141324+00', 'done', '2020-01-01 09:00:29.376723+00', 1, NULL, NULL, '2020-01-01 09:00:29.249374+00', NULL),
	('016f60ee-764d-7c12-80b2-4dd50cbbbf60', 'fees', 'fee.Due', '00000000-0000-4000-8000-0000000000c1', 7, NULL, '2020-01-01 11:47:18.221011+00', 'failed', '2020-01-01 11:47:20.476853+00', 1, NULL, 'error: handlers/bills.lua:5: unpaid bc970f2e-ec94-5bd8-bc96-9be79ed62b02', '2020-01-01 11:47:20.465674+00', NULL),
	('016f60ee-5852-7c0b-92cb-c81c4528be6a', 'tasks', 'task.Due', '016f60ee-584d-7c21-b6c3-84a9e9c51b31', 13, NULL, '2020-01-01 11:47:10.546698+00', 'done', '2020-01-01 11:47:20.481949+00', 1, NULL, NULL, '2020-01-01 11:47:20.481937+00', NULL),
	('016f60ee-6b44-7c17-83d0-f50fafc0f17f', 'ordered', 'task.Ordered', '016f60ee-6b41-7c16-a7c2-640f79f7e866', 13, 'O-1', '2020-01-01 11:47:15.396373+00', 'held', '2020-01-01 11:47:15.396373+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-6a0d-7c0d-a4d0-f50fafe47131', 'ordered', 'task.Ordered', '016f60ee-6a0b-7c04-b694-f3ae4c17e5ce', 12, 'O-1', '2020-01-01 11:47:15.085112+00', 'failed', '2020-01-01 11:47:20.510548+00', 1, NULL, 'error: handlers/tasks.lua:8: unlucky fac7ac60-68ac-5478-a656-4716e52ea74d', '2020-01-01 11:47:20.503383+00', NULL),
	('1abe527f-7357-53d3-8ac7-156ee9f94f1b', 'sale:ship', 'moontide:call', '1abe527f-7357-53d3-8ac7-156ee9f94f1b', 78, 'ship-declined.refund-down.early', '2020-01-01 09:00:29.404054+00', 'done', '2020-01-01 09:00:29.441994+00', 1, NULL, NULL, '2020-01-01 09:00:29.420381+00', NULL),
	('c0d37029-cfa8-5b13-b543-5b230ab22039', 'sale:ship', 'moontide:call', 'c0d37029-cfa8-5b13-b543-5b230ab22039', 62, 'mail-down.early', '2020-01-01 09:00:29.404054+00', 'done', '2020-01-01 09:00:29.441994+00', 1, NULL, NULL, '2020-01-01 09:00:29.420381+00', NULL),
	('016f60ee-66e8-7c35-bce4-7160be9f37a2', 'watched', 'task.Watched', '016f60ee-66e7-7c21-8354-fc775115ab82', 12, NULL, '2020-01-01 11:47:14.280594+00', 'failed', '2020-01-01 11:47:20.696917+00', 1, NULL, 'error: handlers/tasks.lua:8: unlucky cc700b1c-7c69-5a37-b8e2-4d1455abbc17', '2020-01-01 11:47:20.533642+00', NULL),
	('016f6055-d3c8-7c17-a7f8-9aafb561de8b', 'urgent', 'task.Urgent', '016f6055-d3c4-7c3a-af1d-a93dce239fb1', 13, NULL, '2020-01-01 09:00:35.144589+00', 'failed', '2020-01-01 11:47:20.699622+00', 0, NULL, 'expired: the job is older than max_age; last error: none', NULL, NULL),
	('016f60ee-5e70-7c10-b1cb-c81c452d65e5', 'tasks', 'task.Due', '016f60ee-5e70-7c10-b052-3d18df574172', 14, NULL, '2020-01-01 11:47:12.112954+00', 'failed', '2020-01-01 11:47:20.739329+00', 1, NULL, 'error: handlers/tasks.lua:9: never', '2020-01-01 11:47:20.737725+00', NULL),
	('016f60ee-74b5-7c06-aeae-df77b9851c96', 'retried', 'task.Retried', '016f60ee-74b4-7c0a-a76a-bfd05453b743', 13, NULL, '2020-01-01 11:47:17.813009+00', 'delayed', '2020-01-01 12:47:20.741525+00', 1, NULL, 'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1', '2020-01-01 11:47:20.517984+00', NULL),
	('016f60ee-6165-7c02-adcb-c81c45215c49', 'tasks', 'task.Due', '016f60ee-6163-7c37-b994-2693bb46ab94', 13, NULL, '2020-01-01 11:47:12.869177+00', 'failed', '2020-01-01 11:47:20.766095+00', 1, NULL, 'error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7', '2020-01-01 11:47:20.76006+00', NULL),
	('016f6055-d1d0-7c2b-a1ae-df77b9d38d3c', 'retried', 'task.Retried', '016f6055-d1cf-7c21-a249-29ea4401c89c', 12, NULL, '2020-01-01 09:00:34.64042+00', 'delayed', '2020-01-01 12:45:02.274143+00', 2, NULL, 'error: handlers/tasks.lua:8: unlucky 61f155be-6faf-5759-a8b7-defbe10a5211', '2020-01-01 11:45:02.267248+00', NULL),
	('016f60ee-6595-7c38-bccb-c81c45793df2', 'tasks', 'task.Due', '016f60ee-6594-7c01-aa13-b58960b83cf1', 14, NULL, '2020-01-01 11:47:13.941284+00', 'delayed', '2020-01-01 12:47:20.793958+00', 0, NULL, 'snooze: handlers/tasks.lua:11: snoozed for 3600s', '2020-01-01 11:47:20.792166+00', NULL),
	('e245e767-7be8-50cd-916c-bf3a0ee6cd29', 'sale:pay', 'moontide:call', 'e245e767-7be8-50cd-916c-bf3a0ee6cd29', 38, 'pay-down.early', '2020-01-01 09:00:29.141324+00', 'delayed', '2020-01-01 12:45:02.408092+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:02.281637+00', NULL),
	('a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', 'sale:pay:compensation', 'moontide:call', 'a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', 78, 'ship-declined.refund-down.early', '2020-01-01 09:00:29.488463+00', 'delayed', '2020-01-01 12:45:02.411082+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:02.300902+00', NULL),
	('c02a2d13-1465-5c7a-9f0f-42d181ec3591', 'sale:ship', 'moontide:call', 'c02a2d13-1465-5c7a-9f0f-42d181ec3591', 62, 'ship-down.early', '2020-01-01 09:00:29.404054+00', 'delayed', '2020-01-01 12:45:02.414167+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:02.310567+00', NULL),
	('b8efeba2-8afe-5604-a17b-231c6506519e', 'sale:mail', 'moontide:call', 'b8efeba2-8afe-5604-a17b-231c6506519e', 88, 'mail-down.early', '2020-01-01 09:00:29.488463+00', 'delayed', '2020-01-01 12:45:02.421119+00', 2, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:45:02.32411+00', NULL),
	('36e4f5c8-c1e0-58d4-a2df-8ee48726faf7', 'sale:pay', 'moontide:call', '36e4f5c8-c1e0-58d4-a2df-8ee48726faf7', 33, 'ship-down', '2020-01-01 11:46:52.48945+00', 'done', '2020-01-01 11:46:52.773361+00', 1, NULL, NULL, '2020-01-01 11:46:52.580122+00', NULL),
	('7ba551b6-a2da-545c-b387-4daa42b308d2', 'sale:pay', 'moontide:call', '7ba551b6-a2da-545c-b387-4daa42b308d2', 28, 'done', '2020-01-01 11:46:52.48945+00', 'done', '2020-01-01 11:46:52.773361+00', 1, NULL, NULL, '2020-01-01 11:46:52.580122+00', NULL),
	('b7a14141-579d-5793-8d19-e3f62a9bac72', 'sale:pay', 'moontide:call', 'b7a14141-579d-5793-8d19-e3f62a9bac72', 49, 'ship-declined.refund-down', '2020-01-01 11:46:52.48945+00', 'done', '2020-01-01 11:46:52.773361+00', 1, NULL, NULL, '2020-01-01 11:46:52.580122+00', NULL),
	('c6b6c33f-4bef-525f-a7ec-8fea26c1f099', 'sale:pay', 'moontide:call', 'c6b6c33f-4bef-525f-a7ec-8fea26c1f099', 36, 'pay-declined', '2020-01-01 11:46:52.48945+00', 'done', '2020-01-01 11:46:52.773361+00', 1, NULL, NULL, '2020-01-01 11:46:52.580122+00', NULL),
	('e3f95157-03e7-583d-b9a5-c0599252645a', 'sale:pay', 'moontide:call', 'e3f95157-03e7-583d-b9a5-c0599252645a', 32, 'pay-busy', '2020-01-01 11:46:52.48945+00', 'delayed', '2020-01-01 12:46:52.782187+00', 0, NULL, 'snooze: handlers/sagas.lua:13: snoozed for 3600s; requests that had succeeded: 1', '2020-01-01 11:46:52.580122+00', NULL),
	('eabb247b-6dae-5102-b2f1-4903e668097b', 'sale:pay', 'moontide:call', 'eabb247b-6dae-5102-b2f1-4903e668097b', 32, 'pay-down', '2020-01-01 11:46:52.48945+00', 'delayed', '2020-01-01 12:46:52.782187+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:52.580122+00', NULL),
	('642f45a2-c51b-5d9e-bf8d-89ecdc141399', 'sale:ship', 'moontide:call', '642f45a2-c51b-5d9e-bf8d-89ecdc141399', 51, 'done', '2020-01-01 11:46:52.809009+00', 'done', '2020-01-01 11:46:52.856398+00', 1, NULL, NULL, '2020-01-01 11:46:52.833835+00', NULL),
	('80eeee8e-381f-56c3-9cbf-4711be2d0d77', 'sale:ship', 'moontide:call', '80eeee8e-381f-56c3-9cbf-4711be2d0d77', 72, 'ship-declined.refund-down', '2020-01-01 11:46:52.809009+00', 'done', '2020-01-01 11:46:52.856398+00', 1, NULL, NULL, '2020-01-01 11:46:52.833835+00', NULL),
	('7026dc99-121a-5100-b841-040742fdee82', 'sale:ship', 'moontide:call', '7026dc99-121a-5100-b841-040742fdee82', 56, 'ship-down', '2020-01-01 11:46:52.809009+00', 'delayed', '2020-01-01 12:46:52.860705+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:52.833835+00', NULL),
	('5fd909d3-cb33-5f72-8419-5824ea771469', 'sale:pay:compensation', 'moontide:call', '5fd909d3-cb33-5f72-8419-5824ea771469', 72, 'ship-declined.refund-down', '2020-01-01 11:46:52.869942+00', 'delayed', '2020-01-01 12:46:52.920022+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:52.893932+00', NULL),
	('159630b0-deb4-5c0e-9a03-9c1bb9acd750', 'sale:mail', 'moontide:call', '159630b0-deb4-5c0e-9a03-9c1bb9acd750', 77, 'done', '2020-01-01 11:46:52.869942+00', 'done', '2020-01-01 11:46:52.921108+00', 1, NULL, NULL, '2020-01-01 11:46:52.904659+00', NULL),
	('29bdbc15-4237-591e-9887-a37d08e61e68', 'sale:pay', 'moontide:call', '29bdbc15-4237-591e-9887-a37d08e61e68', 40, 'pay-down.stopped', '2020-01-01 11:46:52.48945+00', 'done', '2020-01-01 11:46:54.99408+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:52.580122+00', NULL),
	('e926f924-d095-58c3-8877-2c78d3e2d459', 'sale:pay', 'moontide:call', 'e926f924-d095-58c3-8877-2c78d3e2d459', 38, 'pay-down.fresh', '2020-01-01 11:46:52.48945+00', 'done', '2020-01-01 11:46:55.108425+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:52.580122+00', NULL),
	('aa0093b6-a89a-5aca-8ac5-f684e0502ff5', 'sale:pay:compensation', 'moontide:call', 'aa0093b6-a89a-5aca-8ac5-f684e0502ff5', 40, 'pay-down.stopped', '2020-01-01 11:46:54.99408+00', 'done', '2020-01-01 11:46:55.12766+00', 1, NULL, NULL, '2020-01-01 11:46:55.038542+00', NULL),
	('222d222f-4dfc-551e-9ffc-c6f45cbe9a14', 'sale:pay', 'moontide:call', '222d222f-4dfc-551e-9ffc-c6f45cbe9a14', 38, 'pay-down.fresh', '2020-01-01 11:46:55.108425+00', 'delayed', '2020-01-01 12:46:55.141751+00', 1, NULL, 'error: handlers/sagas.lua:14: 503', '2020-01-01 11:46:55.120226+00', NULL),
	('01a2f875-3c0c-7c14-a3c3-75d25b27ef87', 'welcome', 'welcome.Due', '01a2f875-3c0c-7c14-a1a8-6913be7c770d', 142, 'C-1', '2020-01-01 13:46:51.787362+00', 'scheduled', '2020-01-01 13:46:51.787362+00', 0, NULL, NULL, NULL, NULL),
	('01a2f875-3c0c-7c14-a47c-fa8693902df4', 'welcome', 'welcome.Due', '01a2f875-3c0c-7c14-a234-22b25700ef0b', 144, 'C-2', '2020-01-01 13:46:51.787362+00', 'scheduled', '2020-01-01 13:46:51.787362+00', 0, NULL, NULL, NULL, NULL),
	('016f60ee-5b4f-7c0f-afcb-c81c45c285bb', 'tasks', 'task.Due', '016f60ee-5b4e-7c1a-9569-0b892e8e5919', 12, NULL, '2020-01-01 11:47:11.31161+00', 'failed', '2020-01-01 11:47:20.685622+00', 1, NULL, 'error: handlers/tasks.lua:8: unlucky 4835cc60-d26b-5e34-8122-a920c96915a6', '2020-01-01 11:47:20.683807+00', NULL),
	('016f60ee-68ab-7c16-aae4-7160befa7952', 'watched', 'task.Watched', '016f60ee-68ab-7c16-a9e9-d107d2a6e462', 14, NULL, '2020-01-01 11:47:14.731574+00', 'failed', '2020-01-01 11:47:20.76868+00', 1, NULL, 'error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology', '2020-01-01 11:47:20.749153+00', NULL),
	('016f60ee-6410-7c0d-bfcb-c81c45d9a92d', 'tasks', 'task.Due', '016f60ee-6410-7c0d-beb8-23a556fb8377', 13, NULL, '2020-01-01 11:47:13.552772+00', 'failed', '2020-01-01 11:47:20.804289+00', 1, NULL, 'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1', '2020-01-01 11:47:20.781413+00', NULL),
	('016f60f7-4ebe-7c31-b4cb-c81c45a81ed6', 'tasks', 'task.Due', '016f60f7-4ebe-7c31-b38c-c44939430e3f', 12, NULL, '2020-01-01 11:56:57.91875+00', 'delayed', '2020-01-01 11:56:59.119369+00', 0, NULL, 'conflict: postponed, wait 4 of 18: canceling statement due to lock timeout; in while updating tuple (0,1) in relation "tallies" (SQLSTATE 55P03)', NULL, NULL),
	('016f60f4-009a-7c39-abf8-9aafb5a9f607', 'urgent', 'task.Urgent', '016f60f4-0096-7c0d-825b-b303da6f8506', 12, NULL, '2020-01-01 11:53:21.30626+00', 'running', '2020-01-01 11:57:08.853808+00', 0, '016f60f7-5265-7c05-9c0a-573ecf2c36a1', 'expired: the job is older than max_age; last error: none', NULL, NULL),
	('016f60f4-0a5d-7c0b-bae4-7160be716b40', 'watched', 'task.Watched', '016f60f4-0a59-7c21-99d6-192ddb384264', 12, NULL, '2020-01-01 11:53:23.805051+00', 'failed', '2020-01-01 11:56:52.208863+00', 1, NULL, 'crash: the worker stopped responding during this attempt, and its lease expired', '2020-01-01 11:53:23.845761+00', NULL),
	('016f60f7-133f-7c2c-b8ae-df77b9afffd2', 'retried', 'task.Retried', '016f60f7-133f-7c2c-b753-654bf7a13628', 12, NULL, '2020-01-01 11:56:42.687908+00', 'running', '2020-01-01 11:57:06.070912+00', 1, '016f60f7-135d-7c08-868d-9918cf865dbe', NULL, '2020-01-01 11:56:42.717367+00', NULL);
INSERT INTO moontide_outbox_delays VALUES
	('01a2f875-a99d-7c30-8109-da5fea540f7c', 'post', 'a8aa9bac-45ac-5829-938a-0ba11728cdfa', 'post.Send', NULL, NULL, '016f60ee-77a7-7c03-9ce1-09a761879240', '016f60ee-77a7-7c03-9ce1-09a761879240', '2020-01-01 11:47:20.396599+00', '{"after":"3h","n":"plain"}', '2020-01-01 11:47:20.410451+00', '2020-01-01 14:47:20.410451+00', 'P-3', NULL, NULL);
INSERT INTO moontide_outbox_publishers VALUES
	('partner', true, NULL, NULL, NULL),
	('post', false, NULL, NULL, NULL);
INSERT INTO moontide_saga_associations VALUES
	('shipping', 'parcel', 'P-1', 'B-1', '01a2f875-bb7f-7c32-a028-ae708e5a1f9a', 0, 'event-store', 0);
INSERT INTO moontide_saga_revisions VALUES
	('01a2f874-9323-7c2e-a43b-4c4c1f9e7ade', 1),
	('01a2f874-9323-7c2e-a56e-acb0962653e8', 1),
	('01a2f874-9d87-7c08-97ee-b73f439023bc', 1),
	('01a2f874-9d87-7c08-988e-865223cfd9a4', 1);
INSERT INTO moontide_saga_rounds VALUES
	('1ebdeaab-a872-5311-961e-bdeaab267d37', '01a2f874-fe7c-7c08-8bf7-095c4f718630', 'pay', 0, 'closed', 1, 0, NULL, NULL, NULL, NULL, NULL, 'second_success', '2020-01-01 11:46:50.883512+00', NULL, NULL),
	('1abe527f-7357-53d3-8ac7-156ee9f94f1b', '01a2f874-c641-7c39-90fc-4024b4927ee9', 'ship', 3, 'closed', 0, 0, NULL, NULL, '{"correlation_id":"016f6055-b480-7c0e-908d-e62a2c1712bc","causation_id":"01a2f874-c641-7c39-99cf-4f62306930af","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}', 'rejection', '"declined"', NULL, NULL, NULL, NULL),
	('c0d37029-cfa8-5b13-b543-5b230ab22039', '01a2f874-c641-7c39-8c8a-608d6c265eca', 'ship', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-b480-7c0e-8ead-bca5aed24127","causation_id":"01a2f874-c641-7c39-9b2b-41f93d6ab089","saga_id":"mail-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}', 'success', '{"receipt":"ship"}', NULL, NULL, NULL, NULL),
	('524a9622-40b1-5990-a5cf-4f62306930af', '01a2f874-c641-7c39-90fc-4024b4927ee9', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-b480-7c0e-908d-e62a2c1712bc","causation_id":"016f6055-b480-7c0e-908d-e62a2c1712bc","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('9d8bf14d-6f67-51c1-819d-337dbb9e8285', '01a2f874-c641-7c39-925c-cebaec831922', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-b480-7c0e-9100-57c26581df1b","causation_id":"016f6055-b480-7c0e-9100-57c26581df1b","saga_id":"ship-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('b8a6e337-d4b7-5cbb-b72b-41f93d6ab089', '01a2f874-c641-7c39-8c8a-608d6c265eca', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f6055-b480-7c0e-8ead-bca5aed24127","causation_id":"016f6055-b480-7c0e-8ead-bca5aed24127","saga_id":"mail-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('e245e767-7be8-50cd-916c-bf3a0ee6cd29', '01a2f874-c641-7c39-8efa-34518acc2592', 'pay', 2, 'waiting', 2, 0, NULL, '{"results":{},"sale":"pay-down.early"}', '{"correlation_id":"016f6055-b480-7c0e-8f7f-be3eac8b7898","causation_id":"016f6055-b480-7c0e-8f7f-be3eac8b7898","saga_id":"pay-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', '01a2f874-c641-7c39-90fc-4024b4927ee9', 'pay', 2, 'waiting', 2, 0, '524a9622-40b1-5990-a5cf-4f62306930af', '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down.early"}', '{"correlation_id":"016f6055-b480-7c0e-908d-e62a2c1712bc","causation_id":"01a2f874-c641-7c39-a3c7-156ee9f94f1b","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"compensation","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('c02a2d13-1465-5c7a-9f0f-42d181ec3591', '01a2f874-c641-7c39-925c-cebaec831922', 'ship', 2, 'waiting', 2, 0, NULL, '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down.early"}', '{"correlation_id":"016f6055-b480-7c0e-9100-57c26581df1b","causation_id":"01a2f874-c641-7c39-9a9d-337dbb9e8285","saga_id":"ship-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('b8efeba2-8afe-5604-a17b-231c6506519e', '01a2f874-c641-7c39-8c8a-608d6c265eca', 'mail', 2, 'waiting', 2, 0, NULL, '{"results":{"pay":{"receipt":"pay"},"ship":{"receipt":"ship"}},"sale":"mail-down.early"}', '{"correlation_id":"016f6055-b480-7c0e-8ead-bca5aed24127","causation_id":"01a2f874-c641-7c39-a443-5b230ab22039","saga_id":"mail-down.early","saga_type":"sale","step":"mail","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('e9ac9d27-08f9-5049-9de9-ac9d277e81ef', '01a2f874-fe7c-7c08-91be-58e3b03719f1', 'pay', 0, 'closed', 1, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('2f034dcf-7e02-5a0b-ac2f-034dcf9cbcef', '01a2f874-fe7c-7c08-9558-5c7fc631d5c9', 'pay', 0, 'closed', 1, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	('eabb247b-6dae-5102-b2f1-4903e668097b', '01a2f875-22c7-7c2e-9688-1cb749b5ac1b', 'pay', 1, 'waiting', 1, 0, NULL, '{"results":{},"sale":"pay-down"}', '{"correlation_id":"016f60ee-0cff-7c26-a3a0-8d61cbee687d","causation_id":"016f60ee-0cff-7c26-a3a0-8d61cbee687d","saga_id":"pay-down","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('e3f95157-03e7-583d-b9a5-c0599252645a', '01a2f875-22c7-7c2e-9246-89ef594313e4', 'pay', 2, 'waiting', 1, 1, NULL, '{"results":{},"sale":"pay-busy"}', '{"correlation_id":"016f60ee-0cff-7c26-a1ce-0577f79be075","causation_id":"016f60ee-0cff-7c26-a1ce-0577f79be075","saga_id":"pay-busy","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('7ba551b6-a2da-545c-b387-4daa42b308d2', '01a2f875-22c7-7c2e-90d9-3d375a22b708', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a057-54b7cd5a7678","causation_id":"016f60ee-0cff-7c26-a057-54b7cd5a7678","saga_id":"done","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('c6b6c33f-4bef-525f-a7ec-8fea26c1f099', '01a2f875-22c7-7c2e-94d5-10debb3d49d3', 'pay', 3, 'closed', 0, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a2a2-4406cedb3793","causation_id":"016f60ee-0cff-7c26-a2a2-4406cedb3793","saga_id":"pay-declined","saga_type":"sale","step":"pay","kind":"command","round":1}', 'rejection', '"declined"', NULL, NULL, NULL, NULL),
	('e926f924-d095-58c3-8877-2c78d3e2d459', '01a2f875-22c7-7c2e-98da-c99563aaf8d5', 'pay', 2, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a4aa-dbda38714b28","causation_id":"016f60ee-0cff-7c26-a4aa-dbda38714b28","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('159630b0-deb4-5c0e-9a03-9c1bb9acd750', '01a2f875-22c7-7c2e-90d9-3d375a22b708', 'mail', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a057-54b7cd5a7678","causation_id":"01a2f875-22c7-7c2e-b78d-89ecdc141399","saga_id":"done","saga_type":"sale","step":"mail","kind":"command","round":1}', 'success', '{"receipt":"mail"}', NULL, NULL, NULL, NULL),
	('36e4f5c8-c1e0-58d4-a2df-8ee48726faf7', '01a2f875-22c7-7c2e-9ee0-4f15d4a0cc9a', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a716-87170791dd82","causation_id":"016f60ee-0cff-7c26-a716-87170791dd82","saga_id":"ship-down","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('b7a14141-579d-5793-8d19-e3f62a9bac72', '01a2f875-22c7-7c2e-9c98-3b82980ed5cc', 'pay', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a64f-e51e3289f8ea","causation_id":"016f60ee-0cff-7c26-a64f-e51e3289f8ea","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"command","round":1}', 'success', '{"receipt":"pay"}', NULL, NULL, NULL, NULL),
	('7026dc99-121a-5100-b841-040742fdee82', '01a2f875-22c7-7c2e-9ee0-4f15d4a0cc9a', 'ship', 1, 'waiting', 1, 0, NULL, '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down"}', '{"correlation_id":"016f60ee-0cff-7c26-a716-87170791dd82","causation_id":"01a2f875-22c7-7c2e-abdf-8ee48726faf7","saga_id":"ship-down","saga_type":"sale","step":"ship","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('29bdbc15-4237-591e-9887-a37d08e61e68', '01a2f875-22c7-7c2e-9a75-985ccb5bf53a', 'pay', 2, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a553-09c93f7d8ed1","causation_id":"016f60ee-0cff-7c26-a553-09c93f7d8ed1","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"command","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('642f45a2-c51b-5d9e-bf8d-89ecdc141399', '01a2f875-22c7-7c2e-90d9-3d375a22b708', 'ship', 3, 'closed', 1, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a057-54b7cd5a7678","causation_id":"01a2f875-22c7-7c2e-ac87-4daa42b308d2","saga_id":"done","saga_type":"sale","step":"ship","kind":"command","round":1}', 'success', '{"receipt":"ship"}', NULL, NULL, NULL, NULL),
	('80eeee8e-381f-56c3-9cbf-4711be2d0d77', '01a2f875-22c7-7c2e-9c98-3b82980ed5cc', 'ship', 3, 'closed', 0, 0, NULL, NULL, '{"correlation_id":"016f60ee-0cff-7c26-a64f-e51e3289f8ea","causation_id":"01a2f875-22c7-7c2e-ad19-e3f62a9bac72","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"ship","kind":"command","round":1}', 'rejection', '"declined"', NULL, NULL, NULL, NULL),
	('5fd909d3-cb33-5f72-8419-5824ea771469', '01a2f875-22c7-7c2e-9c98-3b82980ed5cc', 'pay', 1, 'waiting', 1, 0, 'b7a14141-579d-5793-8d19-e3f62a9bac72', '{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down"}', '{"correlation_id":"016f60ee-0cff-7c26-a64f-e51e3289f8ea","causation_id":"01a2f875-22c7-7c2e-b8bf-4711be2d0d77","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"compensation","round":1}', NULL, NULL, NULL, NULL, NULL, NULL),
	('222d222f-4dfc-551e-9ffc-c6f45cbe9a14', '01a2f875-22c7-7c2e-98da-c99563aaf8d5', 'pay', 1, 'waiting', 1, 0, NULL, '{"results":{},"sale":"pay-down.fresh"}', '{"correlation_id":"016f60ee-0cff-7c26-a4aa-dbda38714b28","causation_id":"016f60ee-0cff-7c26-a4aa-dbda38714b28","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":2}', NULL, NULL, NULL, NULL, NULL, NULL),
	('aa0093b6-a89a-5aca-8ac5-f684e0502ff5', '01a2f875-22c7-7c2e-9a75-985ccb5bf53a', 'pay', 3, 'closed', 1, 0, '29bdbc15-4237-591e-9887-a37d08e61e68', NULL, '{"correlation_id":"016f60ee-0cff-7c26-a553-09c93f7d8ed1","causation_id":"016f60ee-162e-7c36-9cc2-3ff50b9e262b","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"compensation","round":1}', 'success', '{"receipt":"refund"}', NULL, NULL, NULL, NULL);
INSERT INTO moontide_schedules VALUES
	('hourly', 'va5WPlf3jpAXb8_Wu4DowQgN', '', NULL, 'every 1h', 'clock.Struck', '2020-01-01 12:00:00+00', '2020-01-01 11:00:00+00', '2020-01-01 11:59:00+00', NULL, NULL, 0, NULL),
	('nightly', '47A1mV9lq0ggIN145Pjxrt-B', '', NULL, '0 3 * * * Europe/Oslo', 'clock.Struck', '2020-01-02 02:00:00+00', NULL, '2020-01-01 11:59:00+00', '2020-01-01 09:00:19.793092+00', NULL, 0, NULL);
INSERT INTO moontide_schema VALUES
	(1, 2, '2027-01-09 03:18:25.0724+00', NULL);
INSERT INTO moontide_sources VALUES
	('table:shop', 3, 0, 1, 3, '2d84aa08000000002d8489190000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000', 5377184036784421658);
INSERT INTO moontide_state VALUES
	('installation', 'moontide:causes', '00000000', '0 '),
	('closable', 'till', '', ''),
	('closable', 'kiosk', '', ''),
	('delivery-generation', 'charges', 'listener', '0 01a2f874-65e5-7c25-af3e-66a788c9413a'),
	('delivery-keyed', '01a2f874-65e5-7c25-af3e-66a788c9413a', '', 'false'),
	('delivery-generation', 'bills', 'listener', '0 01a2f874-65e5-7c25-b0e0-2a3cd3037231'),
	('delivery-keyed', '01a2f874-65e5-7c25-b0e0-2a3cd3037231', '', 'false'),
	('delivery-generation', 'reminders', 'listener', '0 01a2f874-65e5-7c25-b14a-10c1fff22a20'),
	('delivery-keyed', '01a2f874-65e5-7c25-b14a-10c1fff22a20', '', 'false'),
	('delivery-generation', 'fine', 'saga', '0 01a2f874-65e5-7c25-b713-95d3edf102cd'),
	('delivery-generation', 'toll', 'saga', '0 01a2f874-65e5-7c25-b80a-a8878f5b1698'),
	('delivery-generation', 'scribe', 'listener', '0 01a2f874-65e5-7c25-b928-2c83d0eb4bff'),
	('delivery-keyed', '01a2f874-65e5-7c25-b928-2c83d0eb4bff', '', 'false'),
	('delivery-generation', 'retired', 'listener', '0 01a2f874-65e5-7c25-bacb-2688515b335e'),
	('delivery-keyed', '01a2f874-65e5-7c25-bacb-2688515b335e', '', 'false'),
	('delivery-generation', 'mails', 'listener', '0 01a2f874-65e5-7c25-bbb5-f67b716a7e5f'),
	('delivery-keyed', '01a2f874-65e5-7c25-bbb5-f67b716a7e5f', '', 'true'),
	('delivery-generation', 'audit', 'listener', '0 01a2f874-65e5-7c25-bcae-984ef79a48f9'),
	('delivery-keyed', '01a2f874-65e5-7c25-bcae-984ef79a48f9', '', 'false'),
	('delivery-generation', 'ledger', 'listener', '0 01a2f874-65e5-7c25-bdf3-df7d2a25a0b5'),
	('delivery-keyed', '01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', '', 'false'),
	('delivery-generation', 'books', 'listener', '0 01a2f874-65e5-7c25-bed0-b3cd10c45742'),
	('delivery-keyed', '01a2f874-65e5-7c25-bed0-b3cd10c45742', '', 'false'),
	('delivery-generation', 'archive', 'listener', '0 01a2f874-65e5-7c25-bff6-7c0b5a1582ab'),
	('delivery-keyed', '01a2f874-65e5-7c25-bff6-7c0b5a1582ab', '', 'false'),
	('delivery-generation', 'office', 'listener', '0 01a2f874-65e5-7c26-80da-1ec8022f6028'),
	('delivery-keyed', '01a2f874-65e5-7c26-80da-1ec8022f6028', '', 'false'),
	('delivery-generation', 'visit', 'saga', '0 01a2f874-65e5-7c26-81d8-1cf029035590'),
	('delivery-generation', 'tour', 'saga', '0 01a2f874-65e5-7c26-8218-46abb6874148'),
	('delivery-generation', 'faults', 'listener', '0 01a2f874-65e5-7c26-8395-baf1dc7ae079'),
	('delivery-keyed', '01a2f874-65e5-7c26-8395-baf1dc7ae079', '', 'false'),
	('delivery-generation', 'patient', 'listener', '0 01a2f874-65e5-7c26-84f2-93be0898b9c3'),
	('delivery-keyed', '01a2f874-65e5-7c26-84f2-93be0898b9c3', '', 'false'),
	('delivery-generation', 'halting', 'listener', '0 01a2f874-65e5-7c26-85a9-55613bf58cc7'),
	('delivery-keyed', '01a2f874-65e5-7c26-85a9-55613bf58cc7', '', 'false'),
	('delivery-generation', 'callers', 'listener', '0 01a2f874-65e5-7c26-8734-61ce79d44f33'),
	('delivery-keyed', '01a2f874-65e5-7c26-8734-61ce79d44f33', '', 'false'),
	('delivery-generation', 'sales', 'listener', '0 01a2f874-65e5-7c26-8847-75cb7ea4eaed'),
	('delivery-keyed', '01a2f874-65e5-7c26-8847-75cb7ea4eaed', '', 'false'),
	('delivery-generation', 'sale', 'saga', '0 01a2f874-65e5-7c26-89bc-177e6ac7252b'),
	('delivery-generation', 'shipping', 'saga', '0 01a2f874-65e5-7c26-8a60-609280afffb1'),
	('delivery-generation', 'alarm', 'saga', '0 01a2f874-65e5-7c26-8b28-63dd6299f0e1'),
	('delivery-generation', 'reception', 'listener', '0 01a2f874-65e5-7c26-8c63-719ba2966acd'),
	('delivery-keyed', '01a2f874-65e5-7c26-8c63-719ba2966acd', '', 'false'),
	('delivery-generation', 'counter', 'listener', '0 01a2f874-65e5-7c26-8dfb-81efba3dcfd5'),
	('delivery-keyed', '01a2f874-65e5-7c26-8dfb-81efba3dcfd5', '', 'false'),
	('delivery-generation', 'trip', 'saga', '0 01a2f874-65e5-7c26-8e5f-00770a2792cc'),
	('release', '74sremNucRjUIkm-kcJPEQqK', '', '1 1'),
	('manifest', 'old-name', 'release', '1'),
	('manifest', 'dropped', 'release', '1'),
	('manifest', 'scribe', 'release', '1'),
	('manifest', 'retired', 'release', '1'),
	('manifest', 'old-name', 'facts', '["RkZ_hZUIj8IIs4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","qGwOXmcV1tw6zoHONrQIbly2","note.Written"]'),
	('manifest', 'dropped', 'facts', '["RkZ_h4afWwVcs4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","r4eZ0PpwVZu8b9K59QTlkhEG","note.Written"]'),
	('manifest', 'scribe', 'facts', '["RkZ_hNLyMZ3Is4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]'),
	('manifest', 'retired', 'facts', '["RkZ_hNLyMZ3Is4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]'),
	('manifest', 'sale', 'step-order', '["pay","ship","pay","mail","ship","mail"]'),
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
	('manifest', 'visit', 'step-order', '["greet","book"]'),
	('manifest', 'tour', 'step-order', '["stay","fly","fly","stay"]'),
	('manifest', 'old-name', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'old-name', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'old-name', 'sources', '["event-store"]'),
	('manifest', 'dropped', 'version', 'RkZ_h4afWwVcs4fGwkPP93hZ'),
	('manifest', 'dropped', 'key', ''),
	('manifest', 'dropped', 'strict', 'false');
INSERT INTO moontide_state VALUES
	('manifest', 'dropped', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'dropped', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'dropped', 'sources', '["event-store"]'),
	('manifest', 'fine', 'key', ''),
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
	('source', 'table:shop', 'lineage', '2897324823928744665'),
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
	('manifest', 'visit', 'successes of step BiSx-ag1V1FbpPmfTtSTR8Lq', '["book.Done"]'),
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
	('manifest', 'mails', 'scope', '["YD3-xpzfYcYXGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'audit', 'version', 'RkZ_h9ZSAColGJK1prZ8KDcs'),
	('manifest', 'audit', 'scope', '["RkZ_h9ZSAColGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'mails', 'version', 'YD3-xpzfYcYXGJK1prZ8KDcs'),
	('manifest', 'mails', 'key-core', '["YD3-xpzfYcYXGJK1prZ8KDcs","4f850edc7bd3cb5a89d587c206397e85","4bc402dca60318b609e1e5fab4c90843"]'),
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
	('manifest', 'callers', 'key', '');
INSERT INTO moontide_state VALUES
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
	('manifest', 'trip', 'strict', 'false'),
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
	('manifest', 'tour', 'confirmations', '[]');
INSERT INTO moontide_state VALUES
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
	('manifest', 'fine', 'read revisions', '["note.Settled","0","note.Written","0"]'),
	('manifest', 'fine', 'state', '["state","1"]'),
	('manifest', 'toll', 'state', '["state","1"]'),
	('manifest', 'mails', 'read revisions', '["order.Placed","0"]'),
	('manifest', 'audit', 'read revisions', '["order.Placed","0"]'),
	('manifest', 'office', 'read revisions', '["order.Closed","0","order.Placed","0"]'),
	('host-release', '01a2f875-d3dd-7c29-86a5-e9add9dcd9c1', '', '0.7.0'),
	('manifest', 'orphans', 'release', '1+'),
	('manifest', 'new-name', 'release', '5'),
	('manifest', 'copyist', 'release', '5'),
	('manifest', 'audit', 'release', '5'),
	('manifest', 'ledger', 'release', '5'),
	('manifest', 'books', 'release', '5'),
	('manifest', 'archive', 'release', '5'),
	('manifest', 'office', 'release', '5'),
	('manifest', 'copyist', 'key', ''),
	('manifest', 'copyist', 'read revisions', '["note.Written","0"]'),
	('manifest', 'copyist', 'script', 'handlers/changes.lua'),
	('manifest', 'copyist', 'start', 'beginning'),
	('manifest', 'copyist', 'strict', 'false'),
	('release', 'jsdhyE1Xi0P39pUW2c_G4Idv', '', '2 2'),
	('manifest', 'visit', 'release', '5'),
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
	('source', 'table:shop', 'saw-all', '1'),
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
	('manifest', 'recoded', 'inputs', 'cdfbfa28f006cb2b99a0b6266e33a8e3');
INSERT INTO moontide_state VALUES
	('manifest', 'new-name', 'key', ''),
	('manifest', 'new-name', 'strict', 'false'),
	('manifest', 'new-name', 'inputs', 'dec53e2dd5a30fb8a2a1031607b83cd9'),
	('manifest', 'new-name', 'types 6OEaLK6qZCn3gJenb8dUsf-6', '["note.Written"]'),
	('manifest', 'new-name', 'sources', '["event-store"]'),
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
	('job-gap', 'orphans', '088a5eda953d8b21 0', '{"since":1577869215884415,"until":0,"recorded":false,"type":"task.Orphaned"}'),
	('release', 'Cb5GYPrDtl7dYYdMJbMkSMt1', '', '3 3'),
	('manifest', 'charges', 'release', '5'),
	('manifest', 'bills', 'release', '5'),
	('manifest', 'reminders', 'release', '5'),
	('manifest', 'recoded', 'release', '5'),
	('manifest', 'rebuilt', 'release', '5'),
	('manifest', 'rebuilt-recoded', 'release', '5'),
	('manifest', 'fine', 'release', '5'),
	('manifest', 'toll', 'release', '5'),
	('manifest', 'mails', 'release', '5'),
	('manifest', 'reception', 'release', '5'),
	('manifest', 'counter', 'release', '5'),
	('manifest', 'trip', 'release', '5'),
	('manifest', 'card', 'release', '5'),
	('manifest', 'till', 'release', '5'),
	('manifest', 'kiosk', 'release', '5'),
	('manifest', 'seat', 'release', '5'),
	('host-release', '01a2f875-db37-7c13-af4b-e6fc72590841', '', '0.7.0'),
	('manifest', 'recoded', 'version', 'RkZ_hPPtaUBs2FnnZ3y5KXt4'),
	('manifest', 'rebuilt', 'version', 'Oo8Jfn62v8902FnnZ3y5KXt4'),
	('manifest', 'rebuilt', 'key-core', '["Oo8Jfn62v8902FnnZ3y5KXt4","",""]'),
	('manifest', 'rebuilt-recoded', 'version', 'Oo8JfOKbtRLn2FnnZ3y5KXt4'),
	('manifest', 'rebuilt-recoded', 'key-core', '["Oo8JfOKbtRLn2FnnZ3y5KXt4","",""]'),
	('manifest', 'rebuilt-recoded', 'inputs', 'cdfbfa28f006cb2b99a0b6266e33a8e3'),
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
	('manifest', 'hourly', 'release', '5'),
	('manifest', 'nightly', 'release', '5'),
	('manifest', 'charges', 'facts', '["RkZ_hk53CgNsTK61-3J0qGDd","5","false","","acG_LuvvkRzt79R5j-mZUFbq","","bill.Sent"]'),
	('manifest', 'bills', 'facts', '["RkZ_hGlagEGFTK61-3J0qGDd","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Due"]'),
	('manifest', 'reminders', 'facts', '["RkZ_hDBlma7fTK61-3J0qGDd","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Late"]'),
	('manifest', 'recoded', 'facts', '["RkZ_hPPtaUBs2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","9RZkN2zUNroHhuNG-d7CLS91","note.Written"]'),
	('manifest', 'copyist', 'facts', '["RkZ_hNLyMZ3I2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]'),
	('tag-trigger', 'kiosk_events', '', '109866 164'),
	('figures', 'activity', 'lock', ''),
	('figures', 'activity', '', '[["alarm","database","",18940,1577879812314089],["alarm","database","",17232,1577879817382871],["alarm","host","",455,1577879812314089],["alarm","host","",218,1577879817382871],["alarm","lua","",10,1577879812314089],["alarm","lua","",26,1577879817382871],["alarm","trips","",34,1577879812314089],["alarm","trips","",8,1577879817382871],["faults","database","",33124,1577879812314089],["faults","database","",124328,1577879817382871],["faults","host","",681,1577879812314089],["faults","host","",1143,1577879817382871],["faults","lua","",58,1577879812314089],["faults","lua","",151,1577879817382871],["faults","trips","",29,1577879812314089],["faults","trips","",57,1577879817382871],["halting","database","",15638,1577879812314089],["halting","host","",323,1577879812314089],["halting","lua","",160,1577879812314089],["halting","trips","",16,1577879812314089],["reminders","database","",5202,1577879817382871],["reminders","host","",72,1577879817382871],["reminders","key","1 104 164 event-store",20,1577879817382871],["reminders","lua","",66,1577879817382871],["reminders","messages","",20,1577879817382871],["reminders","trips","",2,1577879817382871],["retried","database","",19890,1577879807244341],["retried","database","",18048,1577879812314089],["retried","database","",2705,1577879817382871],["retried","host","",427,1577879807244341],["retried","host","",29,1577879812314089],["retried","host","",33,1577879817382871],["retried","lua","",2831,1577879807244341],["retried","services","",4467174,1577879807244341],["retried","services","",5065324,1577879812314089],["retried","services","",5046363,1577879817382871],["retried","trips","",6,1577879807244341],["retried","trips","",1,1577879812314089],["retried","trips","",2,1577879817382871],["tour","database","",62661,1577879812314089],["tour","database","",147826,1577879817382871],["tour","host","",1120,1577879812314089],["tour","host","",1241,1577879817382871],["tour","lua","",130,1577879812314089],["tour","lua","",281,1577879817382871],["tour","trips","",48,1577879812314089],["tour","trips","",72,1577879817382871],["trip","database","",20453,1577879812314089],["trip","host","",398,1577879812314089],["trip","lua","",415,1577879812314089],["trip","messages","",1,1577879812314089],["trip","trips","",35,1577879812314089],["visit","database","",26809,1577879812314089],["visit","database","",51080,1577879817382871],["visit","host","",338,1577879812314089],["visit","host","",5644,1577879817382871],["visit","lua","",23,1577879812314089],["visit","lua","",38,1577879817382871],["visit","trips","",37,1577879812314089],["visit","trips","",12,1577879817382871],["watched","database","",62960,1577879812314089],["watched","host","",296,1577879812314089],["watched","lua","",128,1577879812314089],["watched","trips","",17,1577879812314089]]'),
	('manifest', 'fees', 'release', '5+'),
	('manifest', 'welcome', 'release', '5+'),
	('manifest', 'tasks', 'release', '5+'),
	('manifest', 'resting', 'release', '5+'),
	('manifest', 'ordered', 'release', '5+'),
	('figures', 'notes', 'lock', ''),
	('figures', 'notes', '', '[["bills","dispatch_rejected","seat.hold",1,1577879247551385],["trip","cancel_refused","trip.Cancelled",1,1577879205924882],["trip","reply_ignored","mail.Done",1,1577879205924882],["trip","start_ignored","trip.Booked",1,1577879205924882],["trip","step_timed_out","pack",1,1577879102690398],["trip","step_timed_out","pay",1,1577879102690398],["trip","step_timed_out","ship",1,1577879102690398]]'),
	('manifest', 'retried', 'release', '5+'),
	('manifest', 'watched', 'release', '5+'),
	('manifest', 'urgent', 'release', '5+'),
	('manifest', 'sale:pay', 'release', '5+'),
	('manifest', 'sale:pay:compensation', 'release', '5+'),
	('manifest', 'sale:ship', 'release', '5+'),
	('manifest', 'sale:mail', 'release', '5+'),
	('tag-trigger', 'EVENT_STORE', '', '109865 164'),
	('release', '-QCfaC-dx46GOAGnHREpSmsk', '', '5 4'),
	('manifest', 'files', 'release', '5'),
	('delivery-generation', 'files', 'listener', '0 016f60ee-1872-7c33-a2e4-322b3740a876'),
	('delivery-keyed', '016f60ee-1872-7c33-a2e4-322b3740a876', '', 'false'),
	('manifest', 'rebuilt', 'facts', '["Oo8Jfn62v8902FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","50rYH2TdC_1OCLN59X2a_1jB","note.Written"]'),
	('manifest', 'rebuilt-recoded', 'facts', '["Oo8JfOKbtRLn2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","n6qnRAfKywBFSz59IUxp1Fcu","note.Written"]'),
	('manifest', 'new-name', 'facts', '["RkZ_hBXWHXfu2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","8GJpkf5S7pCCzESm9zuuqmZj","note.Written"]'),
	('manifest', 'fine', 'facts', '["GqRZj_xDE_mS2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Settled","note.Written"]'),
	('manifest', 'toll', 'facts', '["GqRZj_xDE_mS2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Settled","note.Written"]'),
	('manifest', 'mails', 'facts', '["YD3-xpzfYcYXGJK1prZ8KDcs","3","true","4bc402dca60318b609e1e5fab4c90843","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO moontide_state VALUES
	('manifest', 'audit', 'facts', '["RkZ_h9ZSAColGJK1prZ8KDcs","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]'),
	('manifest', 'ledger', 'facts', '["RkZ_h52Zqg-TGJK1prZ8KDcs","3","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]'),
	('manifest', 'archive', 'own-code', '["RkZ_h818xwLh6N9U1LxuozZ-","RkZ_h818xwLhABEhUse6cLvw",""]'),
	('manifest', 'files', 'version', 'RkZ_hfoLHg6gmJ4GhGql9nB-'),
	('manifest', 'files', 'key', ''),
	('manifest', 'files', 'strict', 'false'),
	('manifest', 'files', 'script', 'handlers/lib/desk.lua'),
	('manifest', 'files', 'scope', '["RkZ_hfoLHg6gmJ4GhGql9nB-","false","event-store",""]'),
	('manifest', 'files', 'start', 'now'),
	('manifest', 'visit', 'successes of step -KZiHfXfNL0cVVtg7HINFdx6', '["greet.Done"]'),
	('lost-type', 'card', 'card.Frozen', '106'),
	('manifest', 'files', 'read revisions', '["order.Closed","0"]'),
	('manifest', 'office', 'facts', '["RkZ_hUuBavkPGJK1prZ8KDcs","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]'),
	('manifest', 'visit', 'step -KZiHfXfNL0cVVtg7HINFdx6', 'suspended step["greet.Done"]'),
	('job-listener', 'fees', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'welcome', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'tasks', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'resting', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'ordered', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'retried', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'watched', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'urgent', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'sale:pay', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'sale:pay:compensation', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'sale:ship', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('job-listener', 'sale:mail', '-QCfaC-dx46GOAGnHREpSmsk', '20827'),
	('manifest', 'visit', 'suspended-deadlines', '["remind"]'),
	('manifest', 'visit', 'facts', '["zl0IYXmbFwFaGJK1prZ8KDcs","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","book.Done","visit.Begun"]'),
	('manifest', 'tour', 'facts', '["iOjvJ6oMEOECGJK1prZ8KDcs","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fly.Done","stay.Done","tour.Begun"]'),
	('manifest', 'ledger', 'version', 'RkZ_h52Zqg-TGJK1prZ8KDcs'),
	('manifest', 'ledger', 'scope', '["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]'),
	('manifest', 'books', 'version', 'RkZ_h52Zqg-TGJK1prZ8KDcs'),
	('manifest', 'books', 'scope', '["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]'),
	('manifest', 'archive', 'version', 'RkZ_h3Wj2CtLGJK1prZ8KDcs'),
	('manifest', 'archive', 'scope', '["RkZ_h3Wj2CtLGJK1prZ8KDcs","false","event-store","","cart"]'),
	('manifest', 'office', 'version', 'RkZ_hUuBavkPGJK1prZ8KDcs'),
	('manifest', 'office', 'scope', '["RkZ_hUuBavkPGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'visit', 'version', 'zl0IYXmbFwFaGJK1prZ8KDcs'),
	('manifest', 'visit', 'key-core', '["zl0IYXmbFwFaGJK1prZ8KDcs","",""]'),
	('manifest', 'visit', 'scope', '["zl0IYXmbFwFaGJK1prZ8KDcs","false","event-store",""]'),
	('late-success', 'visit', 'step -KZiHfXfNL0cVVtg7HINFdx6 event-store', '144 0'),
	('manifest', 'tour', 'command kinds', '["fly","to","stay","to"]'),
	('manifest', 'files', 'facts', '["RkZ_hfoLHg6gmJ4GhGql9nB-","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]'),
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
	('manifest', 'books', 'facts', '["RkZ_h52Zqg-TGJK1prZ8KDcs","3","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]'),
	('missed-events', '01a2f874-65e5-7c25-bcae-984ef79a48f9 0 event-store', '01a2f875-5e6e-7c0f-8afc-3e3a2d0f3f91', '96 101 0 2 96 96 0 2 101 101 14:order.Refunded'),
	('manifest', 'archive', 'facts', '["RkZ_h3Wj2CtLGJK1prZ8KDcs","3","false","","6ZA84hZH10_5xMJRL9h2kqK3","","Counted"]'),
	('manifest', 'visit', 'deadlines', '[]'),
	('manifest', 'visit', 'replies', '["book","book.Done"]'),
	('manifest', 'tour', 'version', 'iOjvJ6oMEOECGJK1prZ8KDcs'),
	('manifest', 'tour', 'key-core', '["iOjvJ6oMEOECGJK1prZ8KDcs","",""]'),
	('manifest', 'tour', 'scope', '["iOjvJ6oMEOECGJK1prZ8KDcs","false","event-store",""]'),
	('manifest', 'tour', 'replies', '["fly","fly.Done","stay","stay.Done"]'),
	('manifest', 'archive', 'read revisions', '["Counted","0"]'),
	('manifest', 'visit', 'read revisions', '["book.Done","0","visit.Begun","0"]'),
	('manifest', 'visit', 'steps', '["book","book.Do"]'),
	('manifest', 'visit', 'id members', '["book.Do","visit"]'),
	('manifest', 'visit', 'command kinds', '["book","to"]'),
	('manifest', 'tour', 'steps', '["fly","fly.Do","stay","stay.Do"]'),
	('manifest', 'tour', 'id members', '["fly.Do","tour","stay.Do","tour"]'),
	('manifest', 'card', 'applied revisions', '["card.Used","0"]'),
	('rollback', '5', '', '3'),
	('rollback', '5', 'begun', ''),
	('passed-type', '01a2f874-65e5-7c25-bff6-7c0b5a1582ab 0 event-store', '*', '109 9223372036854775807 0 2 109 109 0 0 1:* 7:Counted 12:order.Closed'),
	('passed-type', '01a2f874-65e5-7c25-bcae-984ef79a48f9 0 event-store', 'order.Refunded', '101 9223372036854775807 0 2 101 101 0 0 14:order.Refunded'),
	('passed-type', '01a2f874-65e5-7c25-bed0-b3cd10c45742 0 event-store', '01a2f875-6edb-7c04-9a74-368b6dea149f', '109 9223372036854775807 0 2 109 109 0 0 7:Counted= 7:invoice'),
	('passed-type', '01a2f874-65e5-7c25-bdf3-df7d2a25a0b5 0 event-store', '01a2f875-6edb-7c04-9b5c-585ae07a7e3f', '109 9223372036854775807 0 2 109 109 0 0 7:Counted^ 5:order'),
	('passed-type', '01a2f874-65e5-7c25-bbb5-f67b716a7e5f 0 event-store', 'order.Refunded', '109 9223372036854775807 737710529943895637 2 109 109 0 0 14:order.Refunded'),
	('passed-type', '01a2f874-65e5-7c26-81d8-1cf029035590 0 event-store', 'greet.Done', '109 9223372036854775807 3908611040562091079 2 109 109 0 0 10:greet.Done'),
	('left-type', '01a2f874-65e5-7c25-bff6-7c0b5a1582ab', '*', '["","event-store","109 109 109","aggregate","cart","heir",""]'),
	('left-type', '01a2f874-65e5-7c25-bcae-984ef79a48f9', 'order.Refunded', '["","event-store","101 101 101","heir",""]'),
	('left-type', '01a2f874-65e5-7c25-bbb5-f67b716a7e5f', 'order.Refunded', '["","event-store","109 109 109","heir",""]'),
	('left-type', '01a2f874-65e5-7c26-81d8-1cf029035590', 'greet.Done', '["","event-store","109 109 109","heir",""]'),
	('left-type', '01a2f874-65e5-7c25-bff6-7c0b5a1582ab', 'order.Closed', '["office","event-store","109 109 109","aggregate","cart","heir","office"]'),
	('left-type', '016f60ee-1872-7c33-a2e4-322b3740a876', 'order.Closed', '["office","heir","office"]');
INSERT INTO moontide_tag_heads VALUES
	('', 0),
	('069855619b643cb7f7e0b6be17a40096', 0),
	('3e7a4cb7f5df4a22177e093ee508ebea', 0);
INSERT INTO moontide_tag_rules VALUES
	('', '', 0, '779173d40e7302f6369e49bff65cedc7', '', 0, 0),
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
	('N-1', '01a2f874-7cbe-7c3e-8378-3cd9450e07d3', '{"n":1}'),
	('N-2', '01a2f874-9323-7c2e-a36c-3c724cb4f29f', '{"n":1}'),
	('N-3', '01a2f874-9d87-7c08-969b-eb4a626d67b6', '{"n":1}');
INSERT INTO outbox VALUES
	('01a2f874-a8b0-7c00-b3c3-0e80af32fedc', 'partner', '5df81a97-3086-5f49-a55d-f81a97b36f54', 'pay.Do', NULL, NULL, '016f6055-989f-7c0f-9538-e58ef52d06ad', '016f6055-989f-7c0f-9538-e58ef52d06ad', '2020-01-01 09:00:21.328112+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:21.348606+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:21.348606+00', 'declined-late', NULL, NULL, 103407237290262529, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-a8b0-7c00-b40e-ccd5d6cea69f', 'partner', 'a309cb96-1119-5dbd-88a3-09cb968569ba', 'pay.Do', NULL, NULL, '016f6055-989f-7c0f-96ae-091c50da01f8', '016f6055-989f-7c0f-96ae-091c50da01f8', '2020-01-01 09:00:21.332698+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:21.348606+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:21.348606+00', 'overdue', NULL, NULL, 103407237290262530, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-a8b0-7c00-b581-5ccf9e5c7da1', 'partner', 'd306fbc4-f158-592f-84d3-06fbc45d711d', 'pay.Do', NULL, NULL, '016f6055-989f-7c0f-9762-fc66da905e4a', '016f6055-989f-7c0f-9762-fc66da905e4a', '2020-01-01 09:00:21.332788+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 09:00:21.348606+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:21.348606+00', 'timed-out', NULL, NULL, 103407237290262531, NULL, '{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}'),
	('01a2f874-ba85-7c31-863d-4714aff511ee', 'partner', '093c1695-34b1-5cf1-8409-3c1695d82941', 'pack.Do', NULL, NULL, '016f6055-989f-7c0f-9538-e58ef52d06ad', '016f6055-a84a-7c13-b2c0-d2a4fc71cc3d', '2020-01-01 09:00:26.410885+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 09:00:26.423367+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:26.423367+00', 'declined-late', NULL, NULL, 103407237622857729, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f874-ba85-7c31-87b0-78351a7ef645', 'partner', '77097fc4-3f95-552d-bf77-097fc4877569', 'pack.Do', NULL, NULL, '016f6055-989f-7c0f-96ae-091c50da01f8', '016f6055-a84a-7c13-b388-72f11905d839', '2020-01-01 09:00:26.410934+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 09:00:26.423367+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:26.423367+00', 'overdue', NULL, NULL, 103407237622857730, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f874-f283-7c29-b6fc-a649f14b2ca8', 'partner', '3368cfea-c74c-55e4-b833-68cfeaaa7826', 'pack.Undo', NULL, NULL, '016f6055-989f-7c0f-9538-e58ef52d06ad', '01a2f874-ba85-7c31-80b3-4b69246ab318', '2020-01-01 11:45:02.652306+00', '{"trip":"declined-late"}', 'pending', '2020-01-01 11:45:02.672683+00', NULL, NULL, NULL, 0, '2020-01-01 11:45:02.672683+00', 'declined-late', NULL, NULL, 103407884872712194, NULL, '{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"compensation","round":1}'),
	('01a2f874-ba85-7c31-883d-3c5bf6da2bc7', 'partner', '0a02ccdc-8d22-5ab6-860a-02ccdcb974ed', 'ship.Do', NULL, NULL, '016f6055-989f-7c0f-96ae-091c50da01f8', '016f6055-a84a-7c13-b45a-39893f668662', '2020-01-01 09:00:26.410961+00', '{"trip":"overdue"}', 'pending', '2020-01-01 09:00:26.423367+00', NULL, NULL, NULL, 0, '2020-01-01 09:00:26.423367+00', 'overdue', NULL, NULL, 103407237622857731, NULL, '{"saga_id":"overdue","saga_type":"trip","step":"ship","kind":"command","round":1,"resend":1}'),
	('01a2f874-fe7c-7c09-9356-397da8a4823d', 'partner', '7732803b-8510-5447-8077-32803b0bb00a', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9c8c-50d42ee0a807', '016f60ed-e5f9-7c3a-9c8c-50d42ee0a807', '2020-01-01 11:46:43.576694+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'bounced', NULL, NULL, 103407891489488897, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9470-5b649dac8b8b', 'partner', '9f4b2e1e-7dbf-5518-ae9f-4b2e1e9f0971', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9df1-4858f81bb129', '016f60ed-e5f9-7c3a-9df1-4858f81bb129', '2020-01-01 11:46:43.577552+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'cancelled', NULL, NULL, 103407891489488898, NULL, '{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-95ee-b8b8f6a90d2d', 'partner', '8a925223-caa1-50f6-9f8a-92522345b5cb', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9efe-c4b6a586859a', '016f60ed-e5f9-7c3a-9efe-c4b6a586859a', '2020-01-01 11:46:43.577708+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'confirmed', NULL, NULL, 103407891489488899, NULL, '{"saga_id":"confirmed","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-96bf-abe29bb1add2', 'partner', '77d1086f-a315-5e08-8a77-d1086f5fad8f', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9f9f-73c117471358', '016f60ed-e5f9-7c3a-9f9f-73c117471358', '2020-01-01 11:46:43.577812+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'cut', NULL, NULL, 103407891489488900, NULL, '{"saga_id":"cut","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9adb-0901db5d3e22', 'partner', '766ce096-96f6-5d0e-9c76-6ce0967e1d8b', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a40f-334419d3911c', '016f60ed-e5f9-7c3a-a40f-334419d3911c', '2020-01-01 11:46:43.57851+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'replaced-undo', NULL, NULL, 103407891489488904, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9b37-1be9a5760ff1', 'partner', 'a2fdf495-7009-52fb-92a2-fdf495d8f98a', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a5d5-491b7fa8998a', '016f60ed-e5f9-7c3a-a5d5-491b7fa8998a', '2020-01-01 11:46:43.578633+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'stopped', NULL, NULL, 103407891489488905, NULL, '{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9de1-7efce54ec537', 'partner', 'd49a3426-c14c-55e3-a5d4-9a342643cb8b', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a7ba-87851fc8d306', '016f60ed-e5f9-7c3a-a7ba-87851fc8d306', '2020-01-01 11:46:43.578839+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'to-confirm', NULL, NULL, 103407891489488907, NULL, '{"saga_id":"to-confirm","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9e7a-109b77a8f597', 'partner', 'd511a08b-8519-55ee-a6d5-11a08bc9f54e', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a87f-1435fee5013f', '016f60ed-e5f9-7c3a-a87f-1435fee5013f', '2020-01-01 11:46:43.578947+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'to-replace', NULL, NULL, 103407891489488908, NULL, '{"saga_id":"to-replace","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9f75-ba8116586bf7', 'partner', '529a0818-f3d0-5a1d-9052-9a0818da310c', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a9f1-8e286da78f8a', '016f60ed-e5f9-7c3a-a9f1-8e286da78f8a', '2020-01-01 11:46:43.579084+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'to-retry', NULL, NULL, 103407891489488909, NULL, '{"saga_id":"to-retry","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-a0c7-ef2effad68a1', 'partner', 'ee109dc8-eea8-5e31-92ee-109dc8ac6380', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-aa8c-d899b919dd5d', '016f60ed-e5f9-7c3a-aa8c-d899b919dd5d', '2020-01-01 11:46:43.579198+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'to-supply', NULL, NULL, 103407891489488910, NULL, '{"saga_id":"to-supply","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f875-086f-7c18-a4dc-439f27a6e076', 'partner', '9202d7e6-8fd8-5910-8792-02d7e622f1e9', 'pack.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9c8c-50d42ee0a807', '016f60ed-f118-7c32-903f-3d58abf1fa1b', '2020-01-01 11:46:45.770372+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:46:45.808365+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:45.808365+00', 'bounced', NULL, NULL, 103407891631833089, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f875-086f-7c18-a5f7-467d1d2817ec', 'partner', '410284c0-8ede-5b61-8441-0284c07c64a0', 'ship.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9c8c-50d42ee0a807', '016f60ed-f118-7c32-910e-7f45e64a617f', '2020-01-01 11:46:45.770442+00', '{"trip":"bounced"}', 'pending', '2020-01-01 11:46:45.808365+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:45.808365+00', 'bounced', NULL, NULL, 103407891631833090, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"ship","kind":"command","round":1}'),
	('01a2f875-086f-7c18-a6eb-eafe49233c6c', 'partner', 'c7a73d34-2f56-505f-b8c7-a73d348f9475', 'mail.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9c8c-50d42ee0a807', '016f60ed-f118-7c32-9209-0f316ed3a794', '2020-01-01 11:46:45.770482+00', '{"trip":"bounced"}', 'pending', '2020-01-01 11:46:45.808365+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:45.808365+00', 'bounced', NULL, NULL, 103407891631833091, NULL, '{"saga_id":"bounced","saga_type":"trip","step":"mail","kind":"command","round":1}'),
	('01a2f875-086f-7c18-a77e-be4f9973cf16', 'partner', '2bdd41a1-c945-5276-8a2b-dd41a15e521b', 'pay.Undo', NULL, NULL, '016f60ed-e5f9-7c3a-9df1-4858f81bb129', '016f60ed-f118-7c32-9408-fed60028bdf1', '2020-01-01 11:46:45.770602+00', '{"trip":"cancelled"}', 'pending', '2020-01-01 11:46:45.808365+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:45.808365+00', 'cancelled', NULL, NULL, 103407891631833092, NULL, '{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2f874-fe7c-7c09-9893-3cb3e9310c69', 'partner', 'e9ac9d27-08f9-5049-9de9-ac9d277e81ef', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b', '016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b', '2020-01-01 11:46:43.578204+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'replaced', NULL, NULL, 103407891489488902, NULL, '{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f875-086f-7c18-a8dc-5343afab0ee2', 'partner', 'cdd7b568-59c2-5038-bccd-d7b56887014e', 'pack.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a40f-334419d3911c', '016f60ed-f118-7c32-9aaa-7f7c8ec78c4d', '2020-01-01 11:46:45.795027+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:46:45.808365+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:45.808365+00', 'replaced-undo', NULL, NULL, 103407891631833093, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f875-086f-7c18-a9e6-6c5eb1d3f08f', 'partner', '52df7097-b324-55c1-9852-df709760c0e5', 'pay.Undo', NULL, NULL, '016f60ed-e5f9-7c3a-a40f-334419d3911c', '016f60ed-f118-7c32-9bce-6b6723abfd19', '2020-01-01 11:46:45.795094+00', '{"trip":"replaced-undo"}', 'cancelled', '2020-01-01 11:46:45.808365+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:45.808365+00', 'replaced-undo', NULL, NULL, 103407891631833094, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2f874-fe7c-7c09-9773-85006fd20572', 'partner', '1ebdeaab-a872-5311-961e-bdeaab267d37', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a099-cbfd92eb09ca', '016f60ed-e5f9-7c3a-a099-cbfd92eb09ca', '2020-01-01 11:46:43.577922+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'doubled', NULL, NULL, 103407891489488901, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f875-16d4-7c3b-bd77-eedf5866b6ce', 'partner', '8844bb5b-08af-5500-a888-44bb5bdf65ea', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b', '016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b', '2020-01-01 11:46:49.495742+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:49.512141+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:49.512141+00', 'replaced', NULL, NULL, 103407891874578433, NULL, '{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2f875-16d4-7c3b-be0c-ae28b776e006', 'partner', '34afbbf1-b6fc-586e-9a34-afbbf18d01d2', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a3c2-7e41878f66b9', '016f60ed-e5f9-7c3a-a3c2-7e41878f66b9', '2020-01-01 11:46:49.496821+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:49.512141+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:49.512141+00', 'replaced-declined', NULL, NULL, 103407891874578434, NULL, '{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2f875-16d4-7c3b-bf0d-9c2452a9992c', 'partner', '70589988-ae47-540c-a370-58998835b358', 'pay.Undo', NULL, NULL, '016f60ed-e5f9-7c3a-a40f-334419d3911c', '016f60ed-f118-7c32-9bce-6b6723abfd19', '2020-01-01 11:46:49.497472+00', '{"trip":"replaced-undo"}', 'pending', '2020-01-01 11:46:49.512141+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:49.512141+00', 'replaced-undo', NULL, NULL, 103407891874578435, NULL, '{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":2}'),
	('01a2f875-16d4-7c3c-8077-16893a2bbb2e', 'partner', 'b805e34f-955b-53b0-94b8-05e34f8981a6', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a099-cbfd92eb09ca', '016f60ed-e5f9-7c3a-a099-cbfd92eb09ca', '2020-01-01 11:46:49.498271+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:49.512141+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:49.512141+00', 'doubled', NULL, NULL, 103407891874578436, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":2}'),
	('01a2f875-16d4-7c3c-81e0-9c3a112935b4', 'partner', '5d7bb575-5845-5cb6-bc5d-7bb5756720b8', 'pay.Undo', NULL, NULL, '016f60ed-e5f9-7c3a-a5d5-491b7fa8998a', '016f60ed-ff6b-7c0a-910f-767b7d1693b1', '2020-01-01 11:46:49.498302+00', '{"trip":"stopped"}', 'pending', '2020-01-01 11:46:49.512141+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:49.512141+00', 'stopped', NULL, NULL, 103407891874578437, NULL, '{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"compensation","round":1}'),
	('01a2f875-16d4-7c3c-823f-df9bc7e6c92d', 'partner', '7459d901-f287-57fb-a374-59d901bc4472', 'pack.Do', NULL, NULL, '016f60ed-e5f9-7c3a-9efe-c4b6a586859a', '016f60ee-0095-7c19-b990-dab0a4a0bd4c', '2020-01-01 11:46:49.498335+00', '{"receipt":"R-2"}', 'pending', '2020-01-01 11:46:49.512141+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:49.512141+00', 'confirmed', NULL, NULL, 103407891874578438, NULL, '{"saga_id":"confirmed","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f874-fe7c-7c09-9c7f-23fef4268e43', 'partner', '22c7d1de-e9ca-50d9-8422-c7d1de9f518e', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a62d-3823894d46ea', '016f60ed-e5f9-7c3a-a62d-3823894d46ea', '2020-01-01 11:46:43.578733+00', '{"cause":"trip.Booked"}', 'pending', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'to-cancel', NULL, NULL, 103407891489488906, NULL, '{"saga_id":"to-cancel","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}'),
	('01a2f874-f283-7c29-b567-6471c03167cb', 'partner', '10799f54-bfa9-506a-a410-799f545a3533', 'pay.Undo', NULL, NULL, '016f6055-989f-7c0f-9762-fc66da905e4a', '01a2f874-b146-7c0a-8623-56a80c5b6b1c', '2020-01-01 11:45:02.652214+00', '{"trip":"timed-out"}', 'pending', '2020-01-01 11:45:02.672683+00', NULL, NULL, NULL, 0, '2020-01-01 11:45:02.672683+00', 'timed-out', NULL, NULL, 103407884872712193, NULL, '{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"compensation","round":1,"resend":1}'),
	('01a2f874-fe7c-7c09-9900-ee37e4af896d', 'partner', '2f034dcf-7e02-5a0b-ac2f-034dcf9cbcef', 'pay.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a3c2-7e41878f66b9', '016f60ed-e5f9-7c3a-a3c2-7e41878f66b9', '2020-01-01 11:46:43.578369+00', '{"cause":"trip.Booked"}', 'cancelled', '2020-01-01 11:46:43.636288+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:43.636288+00', 'replaced-declined', NULL, NULL, 103407891489488903, NULL, '{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":1}'),
	('01a2f875-1d23-7c34-80b8-f836a1a4ed4a', 'partner', '76f7c47c-6f89-516f-a476-f7c47ce48c10', 'pack.Do', NULL, NULL, '016f60ed-e5f9-7c3a-a099-cbfd92eb09ca', '016f60ee-07e3-7c28-b2ac-195b14bef992', '2020-01-01 11:46:50.883446+00', '{"receipt":"R-1"}', 'pending', '2020-01-01 11:46:50.893643+00', NULL, NULL, NULL, 0, '2020-01-01 11:46:50.893643+00', 'doubled', NULL, NULL, 103407891965083649, NULL, '{"saga_id":"doubled","saga_type":"trip","step":"pack","kind":"command","round":1}'),
	('01a2f875-6a38-7c1a-860b-045d1879c9c0', 'partner', '6d37bf45-a1ee-5a41-a8f6-0aebf28419cd', 'greet.Do', NULL, NULL, '016f60ee-3695-7c0f-93f7-6c8a0d669dc1', '016f60ee-3695-7c0f-93f7-6c8a0d669dc1', '2020-01-01 11:47:03.491105+00', '{"visit":"V-1"}', 'pending', '2020-01-01 11:47:03.49834+00', NULL, NULL, NULL, 0, '2020-01-01 11:47:03.49834+00', 'V-1', NULL, NULL, 103407892791164929, NULL, '{"saga_id":"V-1","saga_type":"visit","step":"greet","kind":"command","round":1}'),
	('01a2f875-6a38-7c1a-8a62-8b1bacb328ba', 'partner', '0fa0da46-cb6d-5273-b01a-3ba3c709c006', 'stay.Do', NULL, NULL, '016f60ee-37c3-7c37-bc33-14e45cad4563', '016f60ee-37c3-7c37-bc33-14e45cad4563', '2020-01-01 11:47:03.508541+00', '{"tour":"T-1"}', 'pending', '2020-01-01 11:47:03.509165+00', NULL, NULL, NULL, 0, '2020-01-01 11:47:03.509165+00', 'T-1', NULL, NULL, 103407892791885825, NULL, '{"saga_id":"T-1","saga_type":"tour","step":"stay","kind":"command","round":1}'),
	('01a2f875-a99d-7c30-8211-f40188760491', 'post', '0ea1533d-9b92-5475-bee0-84ef6f2bf71d', 'post.Send', NULL, NULL, '016f60ee-77a7-7c03-993e-a8db3e8f1662', '016f60ee-77a7-7c03-993e-a8db3e8f1662', '2020-01-01 11:47:20.396556+00', '{"n":"plain"}', 'published', '2020-01-01 11:47:20.410451+00', '2020-01-01 11:47:20.668067+00', '2020-01-01 11:47:20.456753+00', NULL, 1, '2020-01-01 11:47:20.410451+00', 'P-1', NULL, NULL, 103407893899509761, NULL, NULL),
	('01a2f875-a99d-7c30-846a-7083d9e1bdd9', 'post', '8966de86-0d61-58d8-a3b9-a2982d15a202', 'post.Send', NULL, NULL, '016f60ee-77a7-7c03-9b6c-399b88c291a9', '016f60ee-77a7-7c03-9b6c-399b88c291a9', '2020-01-01 11:47:20.396588+00', '{"n":"plain"}', 'pending', '2020-01-01 11:47:20.410451+00', NULL, NULL, NULL, 0, '2020-01-01 11:47:20.410451+00', 'P-2', NULL, NULL, 103407893899509763, NULL, NULL),
	('01a2f875-a99d-7c30-8333-8412ea6e34b1', 'post', '04611240-79e1-5d12-8a34-56529ec53b53', 'post.Send', NULL, NULL, '016f60ee-77a7-7c03-9a70-3cbe4a0aa0bc', '016f60ee-77a7-7c03-9a70-3cbe4a0aa0bc', '2020-01-01 11:47:20.396581+00', '{"n":"refused"}', 'parked', '2020-01-01 11:47:20.410451+00', NULL, NULL, 'handlers/tasks.lua:35: no such address', 1, '2020-01-01 11:47:21.772235+00', 'P-2', NULL, NULL, 103407893899509762, NULL, NULL);
INSERT INTO partition_instances VALUES
	('01a2f875-d746-8c37-944b-36453e204eab', 'old-host', '2027-01-09 03:20:03.118573+00', '2027-01-09 03:20:19.282331+00', '2020-01-01 11:59:00+00');
INSERT INTO partition_members VALUES
	('listener', 'archive', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'audit', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'bills', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'books', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'callers', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'charges', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'copyist', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'counter', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'faults', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'halting', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'ledger', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'mails', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'office', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'patient', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'reception', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'reminders', '01a2f875-d746-8c37-944b-36453e204eab'),
	('listener', 'sales', '01a2f875-d746-8c37-944b-36453e204eab'),
	('projection', 'new-name', '01a2f875-d746-8c37-944b-36453e204eab'),
	('projection', 'rebuilt', '01a2f875-d746-8c37-944b-36453e204eab'),
	('projection', 'rebuilt-recoded', '01a2f875-d746-8c37-944b-36453e204eab'),
	('projection', 'recoded', '01a2f875-d746-8c37-944b-36453e204eab'),
	('projection', 'shapes', '01a2f875-d746-8c37-944b-36453e204eab'),
	('publisher', 'partner', '01a2f875-d746-8c37-944b-36453e204eab'),
	('publisher', 'post', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'alarm', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'fine', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'sale', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'shipping', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'toll', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'tour', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'trip', '01a2f875-d746-8c37-944b-36453e204eab'),
	('saga', 'visit', '01a2f875-d746-8c37-944b-36453e204eab');
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('inbox', 'letters', 0, NULL, 1),
	('inbox', 'letters', 1, NULL, 1),
	('listener', 'copyist', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'copyist', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'faults', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'faults', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'patient', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'patient', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'halting', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'halting', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'charges', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'charges', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'bills', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'bills', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'reminders', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'reminders', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('projection', 'recoded', 0, '01a2f875-d746-8c37-944b-36453e204eab', 35),
	('projection', 'recoded', 1, '01a2f875-d746-8c37-944b-36453e204eab', 35),
	('projection', 'rebuilt', 0, '01a2f875-d746-8c37-944b-36453e204eab', 34),
	('projection', 'new-name', 0, '01a2f875-d746-8c37-944b-36453e204eab', 32),
	('projection', 'new-name', 1, '01a2f875-d746-8c37-944b-36453e204eab', 32),
	('projection', 'shapes', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('publisher', 'partner', 1, '01a2f875-d746-8c37-944b-36453e204eab', 32),
	('publisher', 'post', 0, '01a2f875-d746-8c37-944b-36453e204eab', 32),
	('projection', 'rebuilt', 1, '01a2f875-d746-8c37-944b-36453e204eab', 34),
	('projection', 'rebuilt-recoded', 0, '01a2f875-d746-8c37-944b-36453e204eab', 34),
	('projection', 'rebuilt-recoded', 1, '01a2f875-d746-8c37-944b-36453e204eab', 34),
	('saga', 'fine', 0, '01a2f875-d746-8c37-944b-36453e204eab', 35),
	('saga', 'fine', 1, '01a2f875-d746-8c37-944b-36453e204eab', 35),
	('saga', 'toll', 0, '01a2f875-d746-8c37-944b-36453e204eab', 35),
	('saga', 'toll', 1, '01a2f875-d746-8c37-944b-36453e204eab', 35),
	('projection', 'shapes', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'callers', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('publisher', 'post', 1, '01a2f875-d746-8c37-944b-36453e204eab', 32),
	('listener', 'files', 0, NULL, 9),
	('listener', 'files', 1, NULL, 9),
	('listener', 'mails', 0, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'callers', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'sales', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'sales', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'sale', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'sale', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'shipping', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'shipping', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'alarm', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'alarm', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'reception', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'reception', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'counter', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('listener', 'counter', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'trip', 0, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('saga', 'trip', 1, '01a2f875-d746-8c37-944b-36453e204eab', 33),
	('publisher', 'partner', 0, '01a2f875-d746-8c37-944b-36453e204eab', 32),
	('listener', 'mails', 1, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'audit', 0, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'audit', 1, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'ledger', 0, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'ledger', 1, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'books', 0, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'books', 1, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('listener', 'archive', 0, '01a2f875-d746-8c37-944b-36453e204eab', 44),
	('listener', 'archive', 1, '01a2f875-d746-8c37-944b-36453e204eab', 44),
	('listener', 'office', 0, '01a2f875-d746-8c37-944b-36453e204eab', 43),
	('listener', 'office', 1, '01a2f875-d746-8c37-944b-36453e204eab', 43),
	('saga', 'visit', 0, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('saga', 'visit', 1, '01a2f875-d746-8c37-944b-36453e204eab', 40),
	('saga', 'tour', 0, '01a2f875-d746-8c37-944b-36453e204eab', 37),
	('saga', 'tour', 1, '01a2f875-d746-8c37-944b-36453e204eab', 37);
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
	('1', '01a2f874-a8b0-7c00-9ed2-55eb073b18d1', '{"n":1}'),
	('2', '01a2f874-a8b0-7c00-9f3d-b7dc1420c71c', '{"n":1}'),
	('3', '01a2f874-a8b0-7c00-a00c-76483702ba94', '{"n":1}');
INSERT INTO rebuilt_recoded VALUES
	('1', '01a2f874-9323-7c2e-a2cf-fa0dd3cb9124', '{"n":1}'),
	('2', '01a2f874-9323-7c2e-a831-8c3f1175fde0', '{"n":1}'),
	('3', '01a2f874-9d87-7c08-958a-08a669c0c7c7', '{"n":2}');
INSERT INTO recoded VALUES
	('N-1', '01a2f874-7cbe-7c3e-800c-c0f33fad8a92', '{"n":1}'),
	('N-2', '01a2f874-9323-7c2e-a07e-c8832e76a186', '{"n":2}'),
	('N-3', '01a2f874-9d87-7c08-9386-1776861a3286', '{"n":2}');
INSERT INTO saga_deadlines VALUES
	('01a2f874-d0c0-7c04-a4f6-9bd43d682e15', 'alarm', 'held', 'ring', '01a2f874-d0c0-7c04-a389-638e0c358564', '2020-01-01 09:01:31.52082+00', '{"n":1}', '{"causation_id":"016f6055-bf91-7c13-8732-1310db6c5d4d","correlation_id":"016f6055-bf91-7c13-8732-1310db6c5d4d","saga_id":"held","saga_type":"alarm"}', 0, 'PENDING', 0, '2020-01-01 11:57:00.773699+00', 'held: waiting for a dead letter of its saga to be retried or deleted'),
	('016f60fa-1a71-7c26-8170-251dccafd26b', 'trip', 'to-cancel', 'moontide:cancel', '01a2f874-fe7c-7c08-a16b-d06636181456', '2020-01-01 12:00:01.137296+00', '{"operator":"cancel","step":"pay","message_id":"22c7d1de-e9ca-50d9-8422-c7d1de9f518e"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a62d-3823894d46ea","causation_id":"016f60ed-face-7c34-ba7e-b4120516a38a","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e5f9-7c3a-a62d-3823894d46ea"}', 1, 'PENDING', 0, '2020-01-01 12:00:01.137296+00', NULL),
	('01a2f874-c641-7c39-8fee-9cc56790a0af', 'sale', 'pay-down.early', 'moontide:step', '01a2f874-c641-7c39-8efa-34518acc2592', '2020-01-02 09:00:29.141225+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f6055-b480-7c0e-8f7f-be3eac8b7898","causation_id":"016f6055-b480-7c0e-8f7f-be3eac8b7898","saga_id":"pay-down.early","saga_type":"sale"}', 1, 'PENDING', 0, '2020-01-02 09:00:29.141225+00', NULL),
	('01a2f874-c641-7c39-9d7f-02e9d73e2abe', 'sale', 'ship-down.early', 'moontide:step', '01a2f874-c641-7c39-925c-cebaec831922', '2020-01-02 09:00:29.403999+00', '{"step":"ship","round":1,"state":"SENT"}', '{"correlation_id":"016f6055-b480-7c0e-9100-57c26581df1b","causation_id":"01a2f874-c641-7c39-9a9d-337dbb9e8285","saga_id":"ship-down.early","saga_type":"sale","built_from":""}', 1, 'PENDING', 0, '2020-01-02 09:00:29.403999+00', NULL),
	('01a2f874-c641-7c39-a588-f765d2e208c6', 'sale', 'ship-declined.refund-down.early', 'moontide:step', '01a2f874-c641-7c39-90fc-4024b4927ee9', '2020-01-02 09:00:29.488373+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-b480-7c0e-908d-e62a2c1712bc","causation_id":"01a2f874-c641-7c39-a3c7-156ee9f94f1b","saga_id":"ship-declined.refund-down.early","saga_type":"sale","built_from":""}', 0, 'PENDING', 0, '2020-01-02 09:00:29.488373+00', NULL),
	('01a2f874-c641-7c39-a644-fc53e46eadd0', 'sale', 'mail-down.early', 'moontide:step', '01a2f874-c641-7c39-8c8a-608d6c265eca', '2020-01-02 09:00:29.488444+00', '{"step":"mail","round":1,"state":"SENT"}', '{"correlation_id":"016f6055-b480-7c0e-8ead-bca5aed24127","causation_id":"01a2f874-c641-7c39-a443-5b230ab22039","saga_id":"mail-down.early","saga_type":"sale","built_from":""}', 0, 'PENDING', 0, '2020-01-02 09:00:29.488444+00', NULL),
	('01a2f874-d0c0-7c04-a61f-10c94f142b91', 'alarm', 'pending', 'ring', '01a2f874-d0c0-7c04-a5fb-d8b0fe863c27', '2020-01-02 09:00:31.520841+00', '{"n":1}', '{"causation_id":"016f6055-bf91-7c13-8888-1e22c2736577","correlation_id":"016f6055-bf91-7c13-8888-1e22c2736577","saga_id":"pending","saga_type":"alarm"}', 0, 'PENDING', 0, '2020-01-02 09:00:31.520841+00', NULL),
	('01a2f874-d0c0-7c04-a2b6-201657c542fa', 'alarm', 'failed', 'ring', '01a2f874-d0c0-7c04-a1eb-712493bbad71', '2020-01-01 09:01:31.52079+00', '{"n":1}', '{"causation_id":"016f6055-bf91-7c13-867a-65ca72915442","correlation_id":"016f6055-bf91-7c13-867a-65ca72915442","saga_id":"failed","saga_type":"alarm"}', 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/sagas.lua:49: no bell'),
	('01a2f874-f283-7c29-b300-97ea657b9ede', 'trip', 'overdue', 'moontide:step', '01a2f874-a8b0-7c00-a5a7-584402796787', '2020-01-01 13:45:02.652189+00', '{"step":"ship","round":1,"state":"OVERDUE"}', '{"correlation_id":"016f6055-989f-7c0f-96ae-091c50da01f8","causation_id":"01a2f874-ba85-7c31-8283-198d4ef384f2","saga_id":"overdue","saga_type":"trip","built_from":"016f6055-a84a-7c13-b45a-39893f668662"}', 1, 'PENDING', 0, '2020-01-01 13:45:02.652189+00', NULL),
	('01a2f874-f283-7c29-b4b2-3f05e9795a4e', 'trip', 'declined-late', 'moontide:step', '01a2f874-a8b0-7c00-a189-ea6c6ce6923d', '2020-01-01 13:45:32.652231+00', '{"step":"pack","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-989f-7c0f-9538-e58ef52d06ad","causation_id":"01a2f874-ba85-7c31-80b3-4b69246ab318","saga_id":"declined-late","saga_type":"trip","built_from":""}', 0, 'PENDING', 0, '2020-01-01 13:45:32.652231+00', NULL),
	('01a2f875-086f-7c18-9a11-b6a7ff24ce26', 'trip', 'bounced', 'moontide:step', '01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', '2020-01-01 13:46:45.767863+00', '{"step":"mail","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-9c8c-50d42ee0a807","causation_id":"016f60ed-f118-7c32-9209-0f316ed3a794","saga_id":"bounced","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:46:45.767863+00', NULL),
	('01a2f875-086f-7c18-9b9c-a6342d5f3425', 'trip', 'cancelled', 'moontide:step', '01a2f874-fe7c-7c07-bfa5-6c7d012b85f8', '2020-01-01 13:46:45.767967+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60ed-e5f9-7c3a-9df1-4858f81bb129","causation_id":"016f60ed-f118-7c32-9408-fed60028bdf1","saga_id":"cancelled","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:45.767967+00', NULL),
	('01a2f875-16d4-7c3b-b242-4464503cd777', 'trip', 'replaced', 'moontide:step', '01a2f874-fe7c-7c08-91be-58e3b03719f1', '2020-01-01 13:46:49.495673+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b","causation_id":"016f60ed-e5f9-7c3a-a2a2-c4ee8c64ab9b","saga_id":"replaced","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:46:49.495673+00', NULL),
	('01a2f875-16d4-7c3b-b3aa-dfc79df1a354', 'trip', 'replaced-declined', 'moontide:step', '01a2f874-fe7c-7c08-9558-5c7fc631d5c9', '2020-01-01 13:46:49.496764+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a3c2-7e41878f66b9","causation_id":"016f60ed-e5f9-7c3a-a3c2-7e41878f66b9","saga_id":"replaced-declined","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:49.496764+00', NULL),
	('01a2f875-16d4-7c3b-b4d1-e1d7d37439b3', 'trip', 'replaced-undo', 'moontide:step', '01a2f874-fe7c-7c08-99cd-887fdd35156f', '2020-01-01 13:46:49.497403+00', '{"step":"pay","round":2,"state":"COMPENSATING"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a40f-334419d3911c","causation_id":"016f60ed-f118-7c32-9bce-6b6723abfd19","saga_id":"replaced-undo","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:49.497403+00', NULL),
	('01a2f875-16d4-7c3b-b725-e6a47afbd6e1', 'trip', 'confirmed', 'moontide:step', '01a2f874-fe7c-7c08-8397-c510575666e3', '2020-01-01 13:47:19.498259+00', '{"step":"pack","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-9efe-c4b6a586859a","causation_id":"016f60ee-0095-7c19-b990-dab0a4a0bd4c","saga_id":"confirmed","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:47:19.498259+00', NULL),
	('01a2f875-1d23-7c33-bdb6-2ec02b5c372f', 'trip', 'doubled', 'moontide:step', '01a2f874-fe7c-7c08-8bf7-095c4f718630', '2020-01-01 13:47:20.883265+00', '{"step":"pack","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a099-cbfd92eb09ca","causation_id":"016f60ee-07e3-7c28-b2ac-195b14bef992","saga_id":"doubled","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:47:20.883265+00', NULL),
	('01a2f874-fe7c-7c08-ace5-4b66aa9c3c54', 'trip', 'to-replace', 'moontide:step', '01a2f874-fe7c-7c08-a981-dddc91d15e0f', '2020-01-01 13:46:43.578901+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a87f-1435fee5013f","causation_id":"016f60ed-e5f9-7c3a-a87f-1435fee5013f","saga_id":"to-replace","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 13:46:43.578901+00', NULL),
	('01a2f874-fe7c-7c08-b450-08d1c629f514', 'trip', 'to-supply', 'moontide:step', '01a2f874-fe7c-7c08-b140-01eee01cce12', '2020-01-01 13:46:43.579152+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-aa8c-d899b919dd5d","causation_id":"016f60ed-e5f9-7c3a-aa8c-d899b919dd5d","saga_id":"to-supply","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 13:46:43.579152+00', NULL),
	('016f60fa-1ba2-7c10-9c5f-3e57ee45ef3a', 'trip', 'to-retry', 'moontide:step', '01a2f874-fe7c-7c08-ad48-282156b3f7e9', '2020-01-01 12:00:01.44242+00', '{"operator":"retry","step":"pay"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a9f1-8e286da78f8a","causation_id":"016f60ed-e5f9-7c3a-a9f1-8e286da78f8a","saga_id":"to-retry","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 12:00:01.44242+00', NULL),
	('016f60fa-1c9f-7c05-b0dc-4f3c1bba69db', 'trip', 'to-confirm', 'moontide:step', '01a2f874-fe7c-7c08-a525-cc8d84184197', '2020-01-01 12:00:01.695124+00', '{"operator":"confirm","step":"pay"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a7ba-87851fc8d306","causation_id":"016f60ed-e5f9-7c3a-a7ba-87851fc8d306","saga_id":"to-confirm","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 12:00:01.695124+00', NULL),
	('016f60fa-1de4-7c38-8ded-4a5354f35060', 'trip', 'to-replace', 'moontide:repair', '01a2f874-fe7c-7c08-a981-dddc91d15e0f', '2020-01-01 12:00:02.020585+00', '{"operator":"retry","step":"pay","message_id":"d511a08b-8519-55ee-a6d5-11a08bc9f54e"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a87f-1435fee5013f","causation_id":"016f60ed-e5f9-7c3a-a87f-1435fee5013f","saga_id":"to-replace","saga_type":"trip"}', 1, 'PENDING', 0, '2020-01-01 12:00:02.020585+00', NULL),
	('01a2f875-16d4-7c3b-aeaa-ea0d809cb4b2', 'trip', 'timed-out', 'moontide:step', '01a2f874-a8b0-7c00-a937-4ce140b92570', '2020-01-01 13:46:49.478228+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f6055-989f-7c0f-9762-fc66da905e4a","causation_id":"016f60ed-f95d-7c05-9236-1b50ef987af3","saga_id":"timed-out","saga_type":"trip","built_from":""}', 1, 'PENDING', 0, '2020-01-01 13:46:49.478228+00', NULL),
	('01a2f875-16d4-7c3b-b139-416e4e87ab38', 'trip', 'to-cancel', 'moontide:step', '01a2f874-fe7c-7c08-a16b-d06636181456', '2020-01-01 13:46:49.493771+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ed-e5f9-7c3a-a62d-3823894d46ea","causation_id":"016f60ed-face-7c34-ba7e-b4120516a38a","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e5f9-7c3a-a62d-3823894d46ea"}', 1, 'PENDING', 0, '2020-01-01 13:46:49.493771+00', NULL),
	('01a2f875-22c7-7c2e-9312-bff2ea26db41', 'sale', 'pay-busy', 'moontide:step', '01a2f875-22c7-7c2e-9246-89ef594313e4', '2020-01-02 11:46:52.489175+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-0cff-7c26-a1ce-0577f79be075","causation_id":"016f60ee-0cff-7c26-a1ce-0577f79be075","saga_id":"pay-busy","saga_type":"sale"}', 1, 'PENDING', 0, '2020-01-02 11:46:52.489175+00', NULL),
	('01a2f875-22c7-7c2e-9748-3d3a599df337', 'sale', 'pay-down', 'moontide:step', '01a2f875-22c7-7c2e-9688-1cb749b5ac1b', '2020-01-02 11:46:52.489263+00', '{"step":"pay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-0cff-7c26-a3a0-8d61cbee687d","causation_id":"016f60ee-0cff-7c26-a3a0-8d61cbee687d","saga_id":"pay-down","saga_type":"sale"}', 0, 'PENDING', 0, '2020-01-02 11:46:52.489263+00', NULL),
	('016f60f7-3296-7c00-94b2-482d29f10bf2', 'trip', 'cut', 'moontide:step', '01a2f874-fe7c-7c08-87cc-37d44b04a212', '2020-01-01 11:58:45.853376+00', '{"step":"seat","round":1,"state":"STUCK"}', '{"correlation_id":"016f60ed-e5f9-7c3a-9f9f-73c117471358","causation_id":"016f60f4-0a73-7c04-9ede-2e823d0b7bce","saga_id":"cut","saga_type":"trip","built_from":"016f60ed-f118-7c32-9503-e8535f8244d3"}', 1, 'PENDING', 0, '2020-01-01 11:58:45.853376+00', NULL),
	('01a2f875-6a38-7c1a-839a-50b02d436b18', 'visit', 'V-1', 'remind', '01a2f875-6a38-7c1a-822e-f35eb5247051', '2020-01-01 11:48:03.491049+00', NULL, '{"causation_id":"016f60ee-3695-7c0f-93f7-6c8a0d669dc1","correlation_id":"016f60ee-3695-7c0f-93f7-6c8a0d669dc1","saga_id":"V-1","saga_type":"visit"}', 1, 'PENDING', 0, '2020-01-01 11:57:00.711545+00', 'rollback: only later scripts handle this deadline; deploy them again'),
	('016f60fa-1efc-7c0e-9c7f-0f513bad3c6f', 'trip', 'to-supply', 'moontide:repair', '01a2f874-fe7c-7c08-b140-01eee01cce12', '2020-01-01 12:00:02.300684+00', '{"operator":"confirm","step":"pay","message_id":"ee109dc8-eea8-5e31-92ee-109dc8ac6380","payload":{"receipt":"R-3"}}', '{"correlation_id":"016f60ed-e5f9-7c3a-aa8c-d899b919dd5d","causation_id":"016f60ed-e5f9-7c3a-aa8c-d899b919dd5d","saga_id":"to-supply","saga_type":"trip"}', 0, 'PENDING', 0, '2020-01-01 12:00:02.300684+00', NULL),
	('01a2f875-22c7-7c2e-af86-8d9310565a97', 'sale', 'ship-down', 'moontide:step', '01a2f875-22c7-7c2e-9ee0-4f15d4a0cc9a', '2020-01-02 11:46:52.808635+00', '{"step":"ship","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-0cff-7c26-a716-87170791dd82","causation_id":"01a2f875-22c7-7c2e-abdf-8ee48726faf7","saga_id":"ship-down","saga_type":"sale","built_from":""}', 0, 'PENDING', 0, '2020-01-02 11:46:52.808635+00', NULL),
	('01a2f875-22c7-7c2e-ba98-3c3507644122', 'sale', 'ship-declined.refund-down', 'moontide:step', '01a2f875-22c7-7c2e-9c98-3b82980ed5cc', '2020-01-02 11:46:52.869932+00', '{"step":"pay","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60ee-0cff-7c26-a64f-e51e3289f8ea","causation_id":"01a2f875-22c7-7c2e-b8bf-4711be2d0d77","saga_id":"ship-declined.refund-down","saga_type":"sale","built_from":""}', 1, 'PENDING', 0, '2020-01-02 11:46:52.869932+00', NULL),
	('01a2f875-2d0c-7c3b-b570-cf64410a8d71', 'sale', 'pay-down.fresh', 'moontide:step', '01a2f875-22c7-7c2e-98da-c99563aaf8d5', '2020-01-02 11:46:55.108396+00', '{"step":"pay","round":2,"state":"SENT"}', '{"correlation_id":"016f60ee-0cff-7c26-a4aa-dbda38714b28","causation_id":"016f60ee-0cff-7c26-a4aa-dbda38714b28","saga_id":"pay-down.fresh","saga_type":"sale"}', 0, 'PENDING', 0, '2020-01-02 11:46:55.108396+00', NULL),
	('01a2f875-6a38-7c1a-84ca-d997b6c826d5', 'visit', 'V-1', 'moontide:step', '01a2f875-6a38-7c1a-822e-f35eb5247051', '2020-01-31 11:47:03.491094+00', '{"step":"greet","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-3695-7c0f-93f7-6c8a0d669dc1","causation_id":"016f60ee-3695-7c0f-93f7-6c8a0d669dc1","saga_id":"V-1","saga_type":"visit"}', 1, 'PENDING', 0, '2020-01-31 11:47:03.491094+00', NULL),
	('01a2f875-6a38-7c1a-8855-316ad19d1dc8', 'tour', 'T-1', 'moontide:step', '01a2f875-6a38-7c1a-87f3-a2cb1ec35832', '2020-01-31 11:47:03.508531+00', '{"step":"stay","round":1,"state":"SENT"}', '{"correlation_id":"016f60ee-37c3-7c37-bc33-14e45cad4563","causation_id":"016f60ee-37c3-7c37-bc33-14e45cad4563","saga_id":"T-1","saga_type":"tour"}', 1, 'PENDING', 0, '2020-01-31 11:47:03.508531+00', NULL);
INSERT INTO saga_instances VALUES
	('01a2f874-7cbe-7c3e-858d-8bc631539a7b', 'fine', 'N-1', '{"euros":1}', 400129625253190267, NULL),
	('01a2f874-9323-7c2e-a43b-4c4c1f9e7ade', 'fine', 'N-2', '{"cents":200}', 2610764298823039710, NULL),
	('01a2f874-9d87-7c08-97ee-b73f439023bc', 'fine', 'N-3', '{"cents":300}', 1724517189673821116, NULL),
	('01a2f874-fe7c-7c08-b140-01eee01cce12', 'trip', 'to-supply', '{}', 3548838631841779219, NULL),
	('01a2f874-c641-7c39-8efa-34518acc2592', 'sale', 'pay-down.early', '{}', 1079232585534285202, NULL),
	('01a2f874-c641-7c39-925c-cebaec831922', 'sale', 'ship-down.early', '{}', 1323159692767336739, NULL),
	('01a2f874-c641-7c39-90fc-4024b4927ee9', 'sale', 'ship-declined.refund-down.early', '{}', 1223923725130432235, NULL),
	('01a2f874-c641-7c39-8c8a-608d6c265eca', 'sale', 'mail-down.early', '{}', 903640835762314956, NULL),
	('01a2f874-d0c0-7c04-a1eb-712493bbad71', 'alarm', 'failed', '{}', 2444171624689937777, NULL),
	('01a2f874-d0c0-7c04-a389-638e0c358564', 'alarm', 'held', '{}', 2560687324878177636, NULL),
	('01a2f874-d0c0-7c04-a5fb-d8b0fe863c27', 'alarm', 'pending', '{}', 2737019453253762087, NULL),
	('01a2f874-fe7c-7c08-8f9c-4bba1f9edea7', 'trip', 'rejected', '{}', 1124857269702287015, '2020-01-01 11:46:43.579155+00'),
	('01a2f874-fe7c-7c08-a525-cc8d84184197', 'trip', 'to-confirm', '{}', 2676770461720265111, NULL),
	('01a2f874-fe7c-7c08-ad48-282156b3f7e9', 'trip', 'to-retry', '{}', 3262902053683591145, NULL),
	('01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', 'trip', 'bounced', '{"receipt":"R-1"}', 4291302457307918054, NULL),
	('01a2f874-fe7c-7c07-bfa5-6c7d012b85f8', 'trip', 'cancelled', '{}', 4586191079693059577, NULL),
	('01a2f874-a8b0-7c00-a189-ea6c6ce6923d', 'trip', 'declined-late', '{"receipt":"R-1"}', 2416720426465399360, NULL),
	('01a2f874-a8b0-7c00-a5a7-584402796787', 'trip', 'overdue', '{"receipt":"R-1"}', 2713234349636544394, NULL),
	('01a2f874-a8b0-7c00-a937-4ce140b92570', 'trip', 'timed-out', '{}', 2969927009611359603, NULL),
	('01a2f874-fe7c-7c08-91be-58e3b03719f1', 'trip', 'replaced', '{}', 1278557079157021171, NULL),
	('01a2f874-fe7c-7c08-99cd-887fdd35156f', 'trip', 'replaced-undo', '{"receipt":"R-1"}', 1859292303927350642, NULL),
	('01a2f874-fe7c-7c08-8397-c510575666e3', 'trip', 'confirmed', '{"receipt":"R-2"}', 258892177572521701, NULL),
	('01a2f874-fe7c-7c08-8bf7-095c4f718630', 'trip', 'doubled', '{"receipt":"R-1"}', 862168145739220531, NULL),
	('01a2f874-fe7c-7c08-9558-5c7fc631d5c9', 'trip', 'replaced-declined', '{}', 1538080976602781132, NULL),
	('01a2f874-fe7c-7c08-9d8b-b9a01ab85ba2', 'trip', 'stopped', '{}', 2128999346156886949, '2020-01-01 11:46:50.973121+00'),
	('01a2f875-22c7-7c2e-9246-89ef594313e4', 'sale', 'pay-busy', '{}', 1316891602140206052, NULL),
	('01a2f875-22c7-7c2e-9688-1cb749b5ac1b', 'sale', 'pay-down', '{}', 1623579239208299547, NULL),
	('01a2f875-22c7-7c2e-9ee0-4f15d4a0cc9a', 'sale', 'ship-down', '{}', 2224865171101240475, NULL),
	('01a2f875-22c7-7c2e-94d5-10debb3d49d3', 'sale', 'pay-declined', '{}', 1501124599608068564, '2020-01-01 11:46:52.808997+00'),
	('01a2f875-22c7-7c2e-9c98-3b82980ed5cc', 'sale', 'ship-declined.refund-down', '{}', 2060462261604898254, NULL),
	('01a2f875-22c7-7c2e-90d9-3d375a22b708', 'sale', 'done', '{}', 1214068882497779467, '2020-01-01 11:46:52.936059+00'),
	('01a2f875-22c7-7c2e-98da-c99563aaf8d5', 'sale', 'pay-down.fresh', '{}', 1790965445292652759, NULL),
	('01a2f875-22c7-7c2e-9a75-985ccb5bf53a', 'sale', 'pay-down.stopped', '{}', 1906597541577487676, '2020-01-01 11:46:55.148501+00'),
	('01a2f875-6a38-7c1a-822e-f35eb5247051', 'visit', 'V-1', '{}', 157330625096085585, NULL),
	('01a2f875-6a38-7c1a-87f3-a2cb1ec35832', 'tour', 'T-1', '{}', 572980570884364338, NULL),
	('01a2f875-bb7f-7c32-a028-ae708e5a1f9a', 'shipping', 'B-1', '{"scans":"1"}', 2317293806729961370, NULL),
	('01a2f875-bb7f-7c32-a1de-991c8225cddc', 'shipping', 'B-2', '{"scans":""}', 2440556395803037148, NULL),
	('01a2f874-fe7c-7c08-87cc-37d44b04a212', 'trip', 'cut', '{}', 561885438445658651, NULL),
	('01a2f874-fe7c-7c08-a16b-d06636181456', 'trip', 'to-cancel', '{}', 2408247563172451416, NULL),
	('01a2f874-fe7c-7c08-a981-dddc91d15e0f', 'trip', 'to-replace', '{}', 2990915566959681040, NULL);
INSERT INTO saga_steps VALUES
	('01a2f874-a8b0-7c00-ade6-875091b2ec39', '01a2f874-a8b0-7c00-a189-ea6c6ce6923d', 'trip', 'declined-late', 1, 'seat', 1, 'SUCCEEDED', 'c777b328-379d-5e4a-b1c7-77b3280d11cc', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:21.310614+00', '2020-01-01 09:00:21.310614+00', NULL, NULL, '2020-01-01 09:00:21.332794+00'),
	('01a2f874-a8b0-7c00-affa-67bff141dac2', '01a2f874-a8b0-7c00-a5a7-584402796787', 'trip', 'overdue', 1, 'seat', 1, 'SUCCEEDED', '822cc793-8826-5155-9282-2cc793a8a21e', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:21.328152+00', '2020-01-01 09:00:21.328152+00', NULL, NULL, '2020-01-01 09:00:21.332794+00'),
	('01a2f874-a8b0-7c00-b126-6dc437b42e41', '01a2f874-a8b0-7c00-a937-4ce140b92570', 'trip', 'timed-out', 1, 'seat', 1, 'SUCCEEDED', 'aee36a37-a445-509c-8fae-e36a377699e0', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:21.332725+00', '2020-01-01 09:00:21.332725+00', NULL, NULL, '2020-01-01 09:00:21.332794+00'),
	('01a2f874-fe7c-7c08-b6f9-25af148118f3', '01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', 'trip', 'bounced', 2, 'pay', 1, 'SUCCEEDED', '7732803b-8510-5447-8077-32803b0bb00a', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.557833+00', '2020-01-01 11:46:45.770302+00', NULL, NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f874-ba85-7c31-849d-92afb559459c', '01a2f874-a8b0-7c00-a5a7-584402796787', 'trip', 'overdue', 3, 'pack', 1, 'SUCCEEDED', '77097fc4-3f95-552d-bf77-097fc4877569', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:26.410919+00', '2020-01-01 09:00:26.410949+00', NULL, NULL, '2020-01-01 09:00:26.410971+00'),
	('01a2f874-a8b0-7c00-aebe-0e00cb3f2a9e', '01a2f874-a8b0-7c00-a189-ea6c6ce6923d', 'trip', 'declined-late', 2, 'pay', 1, 'SUCCEEDED', '5df81a97-3086-5f49-a55d-f81a97b36f54', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:21.310614+00', '2020-01-01 09:00:26.410836+00', NULL, NULL, '2020-01-01 09:00:26.410971+00'),
	('01a2f874-a8b0-7c00-b000-f047b485f199', '01a2f874-a8b0-7c00-a5a7-584402796787', 'trip', 'overdue', 2, 'pay', 1, 'SUCCEEDED', 'a309cb96-1119-5dbd-88a3-09cb968569ba', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:21.328152+00', '2020-01-01 09:00:26.410919+00', NULL, NULL, '2020-01-01 09:00:26.410971+00'),
	('01a2f874-c641-7c39-954a-dbcef0442e94', '01a2f874-c641-7c39-8efa-34518acc2592', 'sale', 'pay-down.early', 1, 'pay', 1, 'SENT', 'e245e767-7be8-50cd-916c-bf3a0ee6cd29', NULL, 1, 0, NULL, '2020-01-02 09:00:29.141225+00', NULL, '2020-01-01 09:00:29.141255+00', NULL, NULL, NULL, '2020-01-01 09:00:29.141394+00'),
	('01a2f874-c641-7c39-a08d-09e07c10dab2', '01a2f874-c641-7c39-925c-cebaec831922', 'sale', 'ship-down.early', 2, 'ship', 1, 'SENT', 'c02a2d13-1465-5c7a-9f0f-42d181ec3591', NULL, 1, 0, NULL, '2020-01-02 09:00:29.403999+00', NULL, '2020-01-01 09:00:29.404037+00', NULL, NULL, NULL, '2020-01-01 09:00:29.404124+00'),
	('01a2f874-c641-7c39-97ba-18fee8074c2d', '01a2f874-c641-7c39-925c-cebaec831922', 'sale', 'ship-down.early', 1, 'pay', 1, 'SUCCEEDED', '9d8bf14d-6f67-51c1-819d-337dbb9e8285', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:29.141353+00', '2020-01-01 09:00:29.404037+00', NULL, NULL, '2020-01-01 09:00:29.404124+00'),
	('01a2f874-c641-7c39-94da-edf7fe53a1af', '01a2f874-c641-7c39-8c8a-608d6c265eca', 'sale', 'mail-down.early', 1, 'pay', 1, 'SUCCEEDED', 'b8a6e337-d4b7-5cbb-b72b-41f93d6ab089', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:29.141059+00', '2020-01-01 09:00:29.404084+00', NULL, NULL, '2020-01-01 09:00:29.404124+00'),
	('01a2f874-c641-7c39-a799-ee46c044e550', '01a2f874-c641-7c39-8c8a-608d6c265eca', 'sale', 'mail-down.early', 3, 'mail', 1, 'SENT', 'b8efeba2-8afe-5604-a17b-231c6506519e', NULL, 1, 0, NULL, '2020-01-02 09:00:29.488444+00', NULL, '2020-01-01 09:00:29.48847+00', NULL, NULL, NULL, '2020-01-01 09:00:29.488528+00'),
	('01a2f874-c641-7c39-9600-c7e9d0347ea8', '01a2f874-c641-7c39-90fc-4024b4927ee9', 'sale', 'ship-declined.refund-down.early', 1, 'pay', 1, 'COMPENSATING', '524a9622-40b1-5990-a5cf-4f62306930af', 'a90a5c4e-11b8-566b-bea0-9d5e0a69fe22', 1, 1, NULL, '2020-01-02 09:00:29.488373+00', NULL, '2020-01-01 09:00:29.14131+00', '2020-01-01 09:00:29.403908+00', '2020-01-01 09:00:29.488309+00', NULL, '2020-01-01 09:00:29.488528+00'),
	('01a2f874-c641-7c39-9f8e-93ed200405df', '01a2f874-c641-7c39-90fc-4024b4927ee9', 'sale', 'ship-declined.refund-down.early', 2, 'ship', 1, 'FAILED', '1abe527f-7357-53d3-8ac7-156ee9f94f1b', NULL, 1, 0, NULL, NULL, 'declined', '2020-01-01 09:00:29.403908+00', '2020-01-01 09:00:29.488309+00', NULL, NULL, '2020-01-01 09:00:29.488528+00'),
	('01a2f874-c641-7c39-a19c-90143d8caf88', '01a2f874-c641-7c39-8c8a-608d6c265eca', 'sale', 'mail-down.early', 2, 'ship', 1, 'SUCCEEDED', 'c0d37029-cfa8-5b13-b543-5b230ab22039', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 09:00:29.404084+00', '2020-01-01 09:00:29.48847+00', NULL, NULL, '2020-01-01 09:00:29.488528+00'),
	('01a2f874-ba85-7c31-8574-c81102092bb3', '01a2f874-a8b0-7c00-a5a7-584402796787', 'trip', 'overdue', 4, 'ship', 1, 'OVERDUE', '0a02ccdc-8d22-5ab6-860a-02ccdcb974ed', NULL, 2, 0, '{"trip":"overdue"}', '2020-01-01 13:45:02.652189+00', NULL, '2020-01-01 09:00:26.410949+00', NULL, NULL, NULL, '2020-01-01 11:45:02.652322+00'),
	('01a2f874-fe7c-7c08-b506-34e2426dbd59', '01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', 'trip', 'bounced', 1, 'seat', 1, 'SUCCEEDED', 'e043a0f2-3bf7-5001-8be0-43a0f22d1b8e', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.557833+00', '2020-01-01 11:46:43.557833+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c08-b7c6-bf1bb4033350', '01a2f874-fe7c-7c07-bfa5-6c7d012b85f8', 'trip', 'cancelled', 1, 'seat', 1, 'SUCCEEDED', 'be26e457-07c7-5604-8cbe-26e4577e8062', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.576748+00', '2020-01-01 11:46:43.576748+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c08-b981-3123aa89ef10', '01a2f874-fe7c-7c08-8397-c510575666e3', 'trip', 'confirmed', 1, 'seat', 1, 'SUCCEEDED', '50ed64e4-3369-58d7-a650-ed64e4914e90', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.577576+00', '2020-01-01 11:46:43.577576+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c08-bdb0-d945bc140efc', '01a2f874-fe7c-7c08-8bf7-095c4f718630', 'trip', 'doubled', 1, 'seat', 1, 'SUCCEEDED', '13bfdc18-3f39-5937-b813-bfdc1878d2ad', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.57784+00', '2020-01-01 11:46:43.57784+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c08-bfc8-8095c982ab46', '01a2f874-fe7c-7c08-8f9c-4bba1f9edea7', 'trip', 'rejected', 1, 'seat', 1, 'FAILED', '89946fbf-a7a9-5ee2-9a89-946fbf0b2f9a', NULL, 1, 0, NULL, NULL, '[full] no seat for "Zoë", \ 茶; sorry', '2020-01-01 11:46:43.577939+00', '2020-01-01 11:46:43.577939+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-80fe-2e98b285ff48', '01a2f874-fe7c-7c08-91be-58e3b03719f1', 'trip', 'replaced', 1, 'seat', 1, 'SUCCEEDED', '697ef066-506d-54e0-b069-7ef0669646cd', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578116+00', '2020-01-01 11:46:43.578116+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8207-24e91d27d277', '01a2f874-fe7c-7c08-9558-5c7fc631d5c9', 'trip', 'replaced-declined', 1, 'seat', 1, 'SUCCEEDED', '29faae9c-7a55-5d7b-ac29-faae9c3c0901', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578224+00', '2020-01-01 11:46:43.578224+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-84fa-b5cfef7b38d0', '01a2f874-fe7c-7c08-99cd-887fdd35156f', 'trip', 'replaced-undo', 1, 'seat', 1, 'SUCCEEDED', 'b92f87ee-47e7-59b5-80b9-2f87eeba0159', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578397+00', '2020-01-01 11:46:43.578397+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c08-b8b1-f8ff6c873519', '01a2f874-fe7c-7c07-bfa5-6c7d012b85f8', 'trip', 'cancelled', 2, 'pay', 1, 'COMPENSATING', '9f4b2e1e-7dbf-5518-ae9f-4b2e1e9f0971', '2bdd41a1-c945-5276-8a2b-dd41a15e521b', 1, 1, '{"trip":"cancelled"}', '2020-01-01 13:46:45.767967+00', 'cancelled by trip.Cancelled', '2020-01-01 11:46:43.576748+00', NULL, '2020-01-01 11:46:45.770526+00', NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f874-fe7c-7c08-bcdb-520bcf8c21b7', '01a2f874-fe7c-7c08-87cc-37d44b04a212', 'trip', 'cut', 2, 'pay', 1, 'FAILED', '77d1086f-a315-5e08-8a77-d1086f5fad8f', NULL, 1, 0, NULL, NULL, 'pay.Refused', '2020-01-01 11:46:43.577735+00', '2020-01-01 11:46:45.770617+00', NULL, NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f874-ba85-7c31-836f-73d956a3f3ca', '01a2f874-a8b0-7c00-a189-ea6c6ce6923d', 'trip', 'declined-late', 3, 'pack', 1, 'COMPENSATING', '093c1695-34b1-5cf1-8409-3c1695d82941', '3368cfea-c74c-55e4-b833-68cfeaaa7826', 1, 1, '{"trip":"declined-late"}', '2020-01-01 13:45:32.652231+00', 'no answer within 7230 s; declined later', '2020-01-01 09:00:26.410836+00', NULL, '2020-01-01 11:45:02.65228+00', NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f874-a8b0-7c00-b29c-9105305ed8ff', '01a2f874-a8b0-7c00-a937-4ce140b92570', 'trip', 'timed-out', 2, 'pay', 1, 'COMPENSATING', 'd306fbc4-f158-592f-84d3-06fbc45d711d', '10799f54-bfa9-506a-a410-799f545a3533', 2, 2, '{"trip":"timed-out"}', '2020-01-01 13:46:49.478228+00', '[operator: retry 2020-01-01T09:00:23.611047Z, retry compensation 2020-01-01T11:46:49.478266Z] no answer within 120 min', '2020-01-01 09:00:21.332725+00', NULL, '2020-01-01 11:45:02.652105+00', NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f874-fe7c-7c09-817f-aa05fe6b879e', '01a2f874-fe7c-7c08-91be-58e3b03719f1', 'trip', 'replaced', 2, 'pay', 1, 'SKIPPED', 'e9ac9d27-08f9-5049-9de9-ac9d277e81ef', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:49.493861Z] replaced by round 2', '2020-01-01 11:46:43.578116+00', NULL, NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f874-fe7c-7c08-be4c-fe02baa522eb', '01a2f874-fe7c-7c08-8bf7-095c4f718630', 'trip', 'doubled', 2, 'pay', 1, 'SKIPPED', '1ebdeaab-a872-5311-961e-bdeaab267d37', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:49.497499Z] replaced by round 2', '2020-01-01 11:46:43.57784+00', NULL, NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f874-fe7c-7c09-83da-e8e8ba812fe6', '01a2f874-fe7c-7c08-9558-5c7fc631d5c9', 'trip', 'replaced-declined', 2, 'pay', 1, 'SKIPPED', '2f034dcf-7e02-5a0b-ac2f-034dcf9cbcef', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:49.495769Z] replaced by round 2; declined later', '2020-01-01 11:46:43.578224+00', NULL, NULL, NULL, '2020-01-01 11:46:50.883716+00'),
	('01a2f874-fe7c-7c09-888e-14881c42d9e6', '01a2f874-fe7c-7c08-a16b-d06636181456', 'trip', 'to-cancel', 1, 'seat', 1, 'SUCCEEDED', '6ab0ed28-3f60-5d49-906a-b0ed287af301', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578652+00', '2020-01-01 11:46:43.578652+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8ad4-e8100adeb475', '01a2f874-fe7c-7c08-a525-cc8d84184197', 'trip', 'to-confirm', 1, 'seat', 1, 'SUCCEEDED', '00272779-6096-5eff-9500-2727795be97e', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578749+00', '2020-01-01 11:46:43.578749+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8bb9-f60cc0fce7c9', '01a2f874-fe7c-7c08-a525-cc8d84184197', 'trip', 'to-confirm', 2, 'pay', 1, 'SENT', 'd49a3426-c14c-55e3-a5d4-9a342643cb8b', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:43.578793+00', NULL, '2020-01-01 11:46:43.578749+00', NULL, NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8cdd-cf4f45c4a1b8', '01a2f874-fe7c-7c08-a981-dddc91d15e0f', 'trip', 'to-replace', 1, 'seat', 1, 'SUCCEEDED', '555ad58f-97ed-51da-b055-5ad58fd7a284', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578856+00', '2020-01-01 11:46:43.578856+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8d2f-b8578df97e48', '01a2f874-fe7c-7c08-a981-dddc91d15e0f', 'trip', 'to-replace', 2, 'pay', 1, 'SENT', 'd511a08b-8519-55ee-a6d5-11a08bc9f54e', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:43.578901+00', NULL, '2020-01-01 11:46:43.578856+00', NULL, NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8e31-45f71786c4b9', '01a2f874-fe7c-7c08-ad48-282156b3f7e9', 'trip', 'to-retry', 1, 'seat', 1, 'SUCCEEDED', 'f69d6a21-2bd6-5b6d-b3f6-9d6a21abe67a', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.578965+00', '2020-01-01 11:46:43.578965+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-8f83-63ac89f995a7', '01a2f874-fe7c-7c08-ad48-282156b3f7e9', 'trip', 'to-retry', 2, 'pay', 1, 'SENT', '529a0818-f3d0-5a1d-9052-9a0818da310c', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:43.579039+00', NULL, '2020-01-01 11:46:43.578965+00', NULL, NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-9090-9e3b471b7ce5', '01a2f874-fe7c-7c08-b140-01eee01cce12', 'trip', 'to-supply', 1, 'seat', 1, 'SUCCEEDED', '6f288238-e166-511a-ba6f-288238b9257d', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.579108+00', '2020-01-01 11:46:43.579108+00', NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f874-fe7c-7c09-9101-a29595ea26a6', '01a2f874-fe7c-7c08-b140-01eee01cce12', 'trip', 'to-supply', 2, 'pay', 1, 'SENT', 'ee109dc8-eea8-5e31-92ee-109dc8ac6380', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:43.579152+00', NULL, '2020-01-01 11:46:43.579108+00', NULL, NULL, NULL, '2020-01-01 11:46:43.579217+00'),
	('01a2f875-086f-7c18-a07d-fe9e5a958457', '01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', 'trip', 'bounced', 3, 'pack', 1, 'SUCCEEDED', '9202d7e6-8fd8-5910-8792-02d7e622f1e9', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:45.770302+00', '2020-01-01 11:46:45.770424+00', NULL, NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f875-086f-7c18-a138-d663d363eb27', '01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', 'trip', 'bounced', 4, 'ship', 1, 'SUCCEEDED', '410284c0-8ede-5b61-8441-0284c07c64a0', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:45.770424+00', '2020-01-01 11:46:45.77046+00', NULL, NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f875-086f-7c18-a29e-ac365d2590fc', '01a2f874-fe7c-7c07-bb8d-c4d93f996ee5', 'trip', 'bounced', 5, 'mail', 1, 'OVERDUE', 'c7a73d34-2f56-505f-b8c7-a73d348f9475', NULL, 1, 0, '{"trip":"bounced"}', '2020-01-01 13:46:45.767863+00', 'mail.Refused', '2020-01-01 11:46:45.77046+00', NULL, NULL, NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f875-086f-7c18-a380-4411f0b95c4b', '01a2f874-fe7c-7c08-99cd-887fdd35156f', 'trip', 'replaced-undo', 3, 'pack', 1, 'FAILED', 'cdd7b568-59c2-5038-bccd-d7b56887014e', NULL, 1, 0, NULL, NULL, 'pack.Refused', '2020-01-01 11:46:45.794995+00', '2020-01-01 11:46:45.795075+00', NULL, NULL, '2020-01-01 11:46:45.795162+00'),
	('01a2f874-fe7c-7c09-89a6-3fdefd67bc9b', '01a2f874-fe7c-7c08-a16b-d06636181456', 'trip', 'to-cancel', 2, 'pay', 1, 'SENT', '22c7d1de-e9ca-50d9-8422-c7d1de9f518e', NULL, 2, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:49.493771+00', '[operator: retry 2020-01-01T11:46:49.493840Z] cancellation requested', '2020-01-01 11:46:43.578652+00', NULL, NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f875-16d4-7c3b-b879-feaa8d494239', '01a2f874-fe7c-7c08-91be-58e3b03719f1', 'trip', 'replaced', 2, 'pay', 2, 'SENT', '8844bb5b-08af-5500-a888-44bb5bdf65ea', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:49.495673+00', NULL, '2020-01-01 11:46:49.493861+00', NULL, NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f875-16d4-7c3b-b9f5-a18c15561266', '01a2f874-fe7c-7c08-9558-5c7fc631d5c9', 'trip', 'replaced-declined', 2, 'pay', 2, 'SENT', '34afbbf1-b6fc-586e-9a34-afbbf18d01d2', NULL, 1, 0, '{"cause":"trip.Booked"}', '2020-01-01 13:46:49.496764+00', NULL, '2020-01-01 11:46:49.495769+00', NULL, NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f875-16d4-7c3b-ba08-ef22cc53778b', '01a2f874-fe7c-7c08-99cd-887fdd35156f', 'trip', 'replaced-undo', 2, 'pay', 2, 'COMPENSATING', '766ce096-96f6-5d0e-9c76-6ce0967e1d8b', '70589988-ae47-540c-a370-58998835b358', 1, 1, '{"trip":"replaced-undo"}', '2020-01-01 13:46:49.497403+00', NULL, '2020-01-01 11:46:43.578397+00', '2020-01-01 11:46:45.794995+00', '2020-01-01 11:46:49.496861+00', NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f875-16d4-7c3b-bcdf-d29354c1bee4', '01a2f874-fe7c-7c08-8397-c510575666e3', 'trip', 'confirmed', 3, 'pack', 1, 'SENT', '7459d901-f287-57fb-a374-59d901bc4472', NULL, 1, 0, '{"receipt":"R-2"}', '2020-01-01 13:47:19.498259+00', NULL, '2020-01-01 11:46:49.498313+00', NULL, NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f874-fe7c-7c09-85fa-107ed156452d', '01a2f874-fe7c-7c08-99cd-887fdd35156f', 'trip', 'replaced-undo', 2, 'pay', 1, 'SKIPPED', '766ce096-96f6-5d0e-9c76-6ce0967e1d8b', '52df7097-b324-55c1-9852-df709760c0e5', 1, 1, NULL, NULL, '[operator: fresh compensation 2020-01-01T11:46:49.496861Z] replaced by round 2', '2020-01-01 11:46:43.578397+00', '2020-01-01 11:46:45.794995+00', '2020-01-01 11:46:45.795075+00', NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f874-fe7c-7c08-ba8c-66ca70516336', '01a2f874-fe7c-7c08-8397-c510575666e3', 'trip', 'confirmed', 2, 'pay', 1, 'SUCCEEDED', '8a925223-caa1-50f6-9f8a-92522345b5cb', NULL, 1, 0, NULL, NULL, '[operator: confirm 2020-01-01T11:46:49.498313Z]', '2020-01-01 11:46:43.577576+00', '2020-01-01 11:46:49.498313+00', NULL, NULL, '2020-01-01 11:46:49.498403+00'),
	('01a2f875-1d23-7c33-be2d-8d0240090794', '01a2f874-fe7c-7c08-8bf7-095c4f718630', 'trip', 'doubled', 3, 'pack', 1, 'SENT', '76f7c47c-6f89-516f-a476-f7c47ce48c10', NULL, 1, 0, '{"receipt":"R-1"}', '2020-01-01 13:47:20.883265+00', NULL, '2020-01-01 11:46:50.882821+00', NULL, NULL, NULL, '2020-01-01 11:46:50.883716+00'),
	('01a2f875-1d23-7c33-bf66-9916aee50600', '01a2f874-fe7c-7c08-8bf7-095c4f718630', 'trip', 'doubled', 2, 'pay', 3, 'SUCCEEDED', '1ebdeaab-a872-5311-961e-bdeaab267d37', NULL, 0, 0, NULL, NULL, NULL, '2020-01-01 11:46:43.57784+00', '2020-01-01 11:46:50.883489+00', NULL, NULL, '2020-01-01 11:46:50.883716+00'),
	('01a2f875-16d4-7c3b-bbb5-57fd3a679f9b', '01a2f874-fe7c-7c08-8bf7-095c4f718630', 'trip', 'doubled', 2, 'pay', 2, 'SUCCEEDED', 'b805e34f-955b-53b0-94b8-05e34f8981a6', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:49.497499+00', '2020-01-01 11:46:50.882821+00', NULL, NULL, '2020-01-01 11:46:50.883716+00'),
	('01a2f874-fe7c-7c09-869f-c5db40e08fb2', '01a2f874-fe7c-7c08-9d8b-b9a01ab85ba2', 'trip', 'stopped', 1, 'seat', 1, 'COMPENSATED', '0a99b04f-3159-55f7-b70a-99b04f7e58ec', '47e7d5c9-4595-50f1-8547-e7d5c9bcc0b3', 1, 1, NULL, NULL, NULL, '2020-01-01 11:46:43.578537+00', '2020-01-01 11:46:43.578537+00', '2020-01-01 11:46:50.96061+00', '2020-01-01 11:46:50.96061+00', '2020-01-01 11:46:50.973379+00'),
	('01a2f874-fe7c-7c09-8749-8ff4bfa5a71b', '01a2f874-fe7c-7c08-9d8b-b9a01ab85ba2', 'trip', 'stopped', 2, 'pay', 1, 'COMPENSATED', 'a2fdf495-7009-52fb-92a2-fdf495d8f98a', '5d7bb575-5845-5cb6-bc5d-7bb5756720b8', 1, 1, NULL, NULL, '[operator: cancel 2020-01-01T11:46:49.498286Z, confirm compensation 2020-01-01T11:46:50.960610Z] cancelled by an operator', '2020-01-01 11:46:43.578537+00', NULL, '2020-01-01 11:46:49.498286+00', '2020-01-01 11:46:50.96061+00', '2020-01-01 11:46:50.973379+00'),
	('01a2f875-22c7-7c2e-a108-e7f66d93e631', '01a2f875-22c7-7c2e-9246-89ef594313e4', 'sale', 'pay-busy', 1, 'pay', 1, 'SENT', 'e3f95157-03e7-583d-b9a5-c0599252645a', NULL, 1, 0, NULL, '2020-01-02 11:46:52.489175+00', NULL, '2020-01-01 11:46:52.489229+00', NULL, NULL, NULL, '2020-01-01 11:46:52.489527+00'),
	('01a2f875-22c7-7c2e-a3bb-e3ae262566f8', '01a2f875-22c7-7c2e-9688-1cb749b5ac1b', 'sale', 'pay-down', 1, 'pay', 1, 'SENT', 'eabb247b-6dae-5102-b2f1-4903e668097b', NULL, 1, 0, NULL, '2020-01-02 11:46:52.489263+00', NULL, '2020-01-01 11:46:52.48932+00', NULL, NULL, NULL, '2020-01-01 11:46:52.489527+00'),
	('01a2f875-6a38-7c1a-8510-85ca3b26ece2', '01a2f875-6a38-7c1a-822e-f35eb5247051', 'visit', 'V-1', 1, 'greet', 1, 'SENT', '6d37bf45-a1ee-5a41-a8f6-0aebf28419cd', NULL, 1, 0, '{"visit":"V-1"}', '2020-01-31 11:47:03.491094+00', NULL, '2020-01-01 11:47:03.491003+00', NULL, NULL, NULL, '2020-01-01 11:47:03.491131+00'),
	('01a2f875-22c7-7c2e-b2c1-6e535c29768d', '01a2f875-22c7-7c2e-9ee0-4f15d4a0cc9a', 'sale', 'ship-down', 2, 'ship', 1, 'SENT', '7026dc99-121a-5100-b841-040742fdee82', NULL, 1, 0, NULL, '2020-01-02 11:46:52.808635+00', NULL, '2020-01-01 11:46:52.808599+00', NULL, NULL, NULL, '2020-01-01 11:46:52.809091+00'),
	('01a2f875-22c7-7c2e-a7aa-ec7024a4a319', '01a2f875-22c7-7c2e-9ee0-4f15d4a0cc9a', 'sale', 'ship-down', 1, 'pay', 1, 'SUCCEEDED', '36e4f5c8-c1e0-58d4-a2df-8ee48726faf7', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:52.489493+00', '2020-01-01 11:46:52.808599+00', NULL, NULL, '2020-01-01 11:46:52.809091+00'),
	('01a2f875-22c7-7c2e-a007-ca892874d7a2', '01a2f875-22c7-7c2e-90d9-3d375a22b708', 'sale', 'done', 1, 'pay', 1, 'SUCCEEDED', '7ba551b6-a2da-545c-b387-4daa42b308d2', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:52.489077+00', '2020-01-01 11:46:52.808734+00', NULL, NULL, '2020-01-01 11:46:52.809091+00'),
	('01a2f875-22c7-7c2e-a24f-c3b41d9bd0c0', '01a2f875-22c7-7c2e-94d5-10debb3d49d3', 'sale', 'pay-declined', 1, 'pay', 1, 'FAILED', 'c6b6c33f-4bef-525f-a7ec-8fea26c1f099', NULL, 1, 0, NULL, NULL, 'declined', '2020-01-01 11:46:52.489273+00', '2020-01-01 11:46:52.808849+00', NULL, NULL, '2020-01-01 11:46:52.809091+00'),
	('01a2f875-22c7-7c2e-b3be-e9714b9002e8', '01a2f875-22c7-7c2e-90d9-3d375a22b708', 'sale', 'done', 2, 'ship', 1, 'SUCCEEDED', '642f45a2-c51b-5d9e-bf8d-89ecdc141399', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:52.808734+00', '2020-01-01 11:46:52.869833+00', NULL, NULL, '2020-01-01 11:46:52.870025+00'),
	('01a2f875-22c7-7c2e-a6a9-aff0becd29e8', '01a2f875-22c7-7c2e-9c98-3b82980ed5cc', 'sale', 'ship-declined.refund-down', 1, 'pay', 1, 'COMPENSATING', 'b7a14141-579d-5793-8d19-e3f62a9bac72', '5fd909d3-cb33-5f72-8419-5824ea771469', 1, 1, NULL, '2020-01-02 11:46:52.869932+00', NULL, '2020-01-01 11:46:52.489446+00', '2020-01-01 11:46:52.808794+00', '2020-01-01 11:46:52.869956+00', NULL, '2020-01-01 11:46:52.870025+00'),
	('01a2f875-22c7-7c2e-b480-ef61f6555811', '01a2f875-22c7-7c2e-9c98-3b82980ed5cc', 'sale', 'ship-declined.refund-down', 2, 'ship', 1, 'FAILED', '80eeee8e-381f-56c3-9cbf-4711be2d0d77', NULL, 1, 0, NULL, NULL, 'declined', '2020-01-01 11:46:52.808794+00', '2020-01-01 11:46:52.869956+00', NULL, NULL, '2020-01-01 11:46:52.870025+00'),
	('01a2f875-22c7-7c2e-bb95-c5826e6126b6', '01a2f875-22c7-7c2e-90d9-3d375a22b708', 'sale', 'done', 3, 'mail', 1, 'SUCCEEDED', '159630b0-deb4-5c0e-9a03-9c1bb9acd750', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 11:46:52.869833+00', '2020-01-01 11:46:52.936007+00', NULL, NULL, '2020-01-01 11:46:52.936148+00'),
	('01a2f875-2d0c-7c3b-b699-70578142f0cc', '01a2f875-22c7-7c2e-98da-c99563aaf8d5', 'sale', 'pay-down.fresh', 1, 'pay', 2, 'SENT', '222d222f-4dfc-551e-9ffc-c6f45cbe9a14', NULL, 1, 0, NULL, '2020-01-02 11:46:55.108396+00', NULL, '2020-01-01 11:46:55.105784+00', NULL, NULL, NULL, '2020-01-01 11:46:55.108463+00'),
	('01a2f875-22c7-7c2e-a492-6e9824b41624', '01a2f875-22c7-7c2e-98da-c99563aaf8d5', 'sale', 'pay-down.fresh', 1, 'pay', 1, 'SKIPPED', 'e926f924-d095-58c3-8877-2c78d3e2d459', NULL, 1, 0, NULL, NULL, '[operator: fresh 2020-01-01T11:46:55.105784Z] replaced by round 2', '2020-01-01 11:46:52.48936+00', NULL, NULL, NULL, '2020-01-01 11:46:55.108463+00'),
	('01a2f875-22c7-7c2e-a5a8-bb8a2e0b1c21', '01a2f875-22c7-7c2e-9a75-985ccb5bf53a', 'sale', 'pay-down.stopped', 1, 'pay', 1, 'COMPENSATED', '29bdbc15-4237-591e-9887-a37d08e61e68', 'aa0093b6-a89a-5aca-8ac5-f684e0502ff5', 1, 1, NULL, NULL, 'cancelled by sale.Stopped', '2020-01-01 11:46:52.489399+00', NULL, '2020-01-01 11:46:54.993989+00', '2020-01-01 11:46:55.148344+00', '2020-01-01 11:46:55.148545+00'),
	('01a2f874-fe7c-7c08-bb8e-1ee285aa4760', '01a2f874-fe7c-7c08-87cc-37d44b04a212', 'trip', 'cut', 1, 'seat', 1, 'STUCK', '22ea9075-4a1d-569a-8122-ea907572b9db', 'a3e5a785-443b-5fa8-93a3-e5a78567c47e', 1, 9, '{"args":{"trip":"cut"},"id":"cut"}', '2020-01-01 11:58:45.853376+00', '[operator: retry compensation 2020-01-01T11:46:49.478322Z] ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé', '2020-01-01 11:46:43.577735+00', '2020-01-01 11:46:43.577735+00', '2020-01-01 11:46:45.770617+00', NULL, '2020-01-01 11:56:50.710865+00'),
	('01a2f875-6a38-7c1a-89b9-a46c93104008', '01a2f875-6a38-7c1a-87f3-a2cb1ec35832', 'tour', 'T-1', 1, 'stay', 1, 'SENT', '0fa0da46-cb6d-5273-b01a-3ba3c709c006', NULL, 1, 0, '{"tour":"T-1"}', '2020-01-31 11:47:03.508531+00', NULL, '2020-01-01 11:47:03.508473+00', NULL, NULL, NULL, '2020-01-01 11:47:03.508573+00');
INSERT INTO script_versions VALUES
	('01a2f874-65e5-7c25-af3e-66a788c9413a', '01a2f874-65e5-7c25-af3e-66a788c9413a', '', 'RkZ_hk53CgNsTK61-3J0qGDd', 'OWNER', '2027-01-09 03:18:27.674621+00', NULL, 'charges', NULL),
	('01a2f874-65e5-7c25-b0e0-2a3cd3037231', '01a2f874-65e5-7c25-b0e0-2a3cd3037231', '', 'RkZ_hGlagEGFTK61-3J0qGDd', 'OWNER', '2027-01-09 03:18:27.752079+00', NULL, 'bills', NULL),
	('01a2f874-65e5-7c25-b14a-10c1fff22a20', '01a2f874-65e5-7c25-b14a-10c1fff22a20', '', 'RkZ_hDBlma7fTK61-3J0qGDd', 'OWNER', '2027-01-09 03:18:27.785401+00', NULL, 'reminders', NULL),
	('016f60f4-08b4-7c00-9d8a-6132ff478a60', '01a2f875-d3dd-7c29-86a5-e9add9dcd9c1', 'old-host', 'Cb5GYPrDtl7dYYdMJbMkSMt1', 'LIVE', '2027-01-09 03:20:01.377286+00', '2020-01-01 11:59:00+00', 'handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added', NULL),
	('016f60f7-11a8-7c3b-9746-466a3a9dcbe2', '01a2f875-db37-7c13-af4b-e6fc72590841', 'old-host', 'Cb5GYPrDtl7dYYdMJbMkSMt1', 'LIVE', '2027-01-09 03:20:03.271278+00', '2020-01-01 11:59:00+00', 'handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added', NULL),
	('01a2f874-65e5-7c26-8395-baf1dc7ae079', '01a2f874-65e5-7c26-8395-baf1dc7ae079', '', 'RkZ_hUu2O6dDvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:18:28.33742+00', NULL, 'faults', NULL),
	('01a2f874-65e5-7c26-84f2-93be0898b9c3', '01a2f874-65e5-7c26-84f2-93be0898b9c3', '', 'RkZ_hMR7JqL8vS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:18:28.354305+00', NULL, 'patient', NULL),
	('01a2f874-65e5-7c26-85a9-55613bf58cc7', '01a2f874-65e5-7c26-85a9-55613bf58cc7', '', 'RkZ_hI-bJCsdvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:18:28.368869+00', NULL, 'halting', NULL),
	('01a2f874-65e5-7c26-8692-a1c078917567', '01a2f874-65e5-7c26-8692-a1c078917567', '', 'gXGR-U-9q1KOvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:18:28.392739+00', NULL, '', NULL),
	('01a2f874-65e5-7c26-8734-61ce79d44f33', '01a2f874-65e5-7c26-8734-61ce79d44f33', '', 'RkZ_hgoDI372vS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:18:28.401157+00', NULL, 'callers', NULL),
	('01a2f874-65e5-7c26-8847-75cb7ea4eaed', '01a2f874-65e5-7c26-8847-75cb7ea4eaed', '', 'RkZ_hNvTs-TjvS3tSK2Y2SKo', 'OWNER', '2027-01-09 03:18:28.561736+00', NULL, 'sales', NULL),
	('01a2f874-65e5-7c26-89bc-177e6ac7252b', '01a2f874-65e5-7c26-89bc-177e6ac7252b', '', 'HFoznA1t2IfFONDQ9xNKIRyF', 'OWNER', '2027-01-09 03:18:28.610269+00', NULL, 'sale', NULL),
	('01a2f874-65e5-7c26-8a60-609280afffb1', '01a2f874-65e5-7c26-8a60-609280afffb1', '', '6GJ41mUEwSFbONDQ9xNKIRyF', 'OWNER', '2027-01-09 03:18:28.708814+00', NULL, 'shipping', NULL),
	('01a2f874-65e5-7c26-8b28-63dd6299f0e1', '01a2f874-65e5-7c26-8b28-63dd6299f0e1', '', '0rDKpK69tGd3ONDQ9xNKIRyF', 'OWNER', '2027-01-09 03:18:28.729845+00', NULL, 'alarm', NULL),
	('01a2f874-65e5-7c26-8c63-719ba2966acd', '01a2f874-65e5-7c26-8c63-719ba2966acd', '', 'RkZ_hLK1BISYIcwvrNcDuc7q', 'OWNER', '2027-01-09 03:18:28.762981+00', NULL, 'reception', NULL),
	('01a2f874-65e5-7c26-8dfb-81efba3dcfd5', '01a2f874-65e5-7c26-8dfb-81efba3dcfd5', '', 'RkZ_hkBwh87abEsRdK8rMtvu', 'OWNER', '2027-01-09 03:18:28.788201+00', NULL, 'counter', NULL),
	('01a2f874-65e5-7c26-8e5f-00770a2792cc', '01a2f874-65e5-7c26-8e5f-00770a2792cc', '', 'fMFTiUeDFHwF0tzpzptaDHJa', 'OWNER', '2027-01-09 03:18:28.823598+00', NULL, 'trip', NULL),
	('01a2f874-65e5-7c25-b2d3-e6bf5c274778', '01a2f874-65e5-7c25-b2d3-e6bf5c274778', '', 'RkZ_hPPtaUBs2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:42.21198+00', NULL, '', NULL),
	('01a2f874-65e5-7c25-b4f3-3712feb3b41b', '01a2f874-65e5-7c25-b4f3-3712feb3b41b', '', 'Oo8JfOKbtRLn2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:42.214398+00', NULL, '', NULL),
	('016f6055-8494-7c31-a444-ad9d2f8b6a3d', '016f6055-8494-7c31-a444-ad9d2f8b6a3d', '', 'RkZ_hBXWHXfu2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:42.215418+00', NULL, '', NULL),
	('01a2f874-65e5-7c25-b713-95d3edf102cd', '01a2f874-65e5-7c25-b713-95d3edf102cd', '', 'GqRZj_xDE_mS2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:42.220963+00', NULL, 'fine', NULL),
	('01a2f874-65e5-7c25-b80a-a8878f5b1698', '01a2f874-65e5-7c25-b80a-a8878f5b1698', '', 'GqRZj_xDE_mS2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:42.222366+00', NULL, 'toll', NULL),
	('01a2f874-65e5-7c25-b928-2c83d0eb4bff', '01a2f874-65e5-7c25-b928-2c83d0eb4bff', '', 'RkZ_hNLyMZ3I2FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:42.224106+00', NULL, 'scribe', NULL),
	('01a2f874-65e5-7c25-b3c4-4d7b820777cb', '01a2f874-65e5-7c25-b3c4-4d7b820777cb', '', 'Oo8Jfn62v8902FnnZ3y5KXt4', 'OWNER', '2027-01-09 03:18:43.228052+00', NULL, '', NULL),
	('01a2f874-65e5-7c25-bbb5-f67b716a7e5f', '01a2f874-65e5-7c25-bbb5-f67b716a7e5f', '', 'YD3-xpzfYcYXGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.079012+00', NULL, 'mails', NULL),
	('01a2f874-65e5-7c25-bcae-984ef79a48f9', '01a2f874-65e5-7c25-bcae-984ef79a48f9', '', 'RkZ_h9ZSAColGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.080463+00', NULL, 'audit', NULL),
	('01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', '01a2f874-65e5-7c25-bdf3-df7d2a25a0b5', '', 'RkZ_h52Zqg-TGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.080971+00', NULL, 'ledger', NULL),
	('01a2f874-65e5-7c25-bed0-b3cd10c45742', '01a2f874-65e5-7c25-bed0-b3cd10c45742', '', 'RkZ_h52Zqg-TGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.081415+00', NULL, 'books', NULL),
	('01a2f874-65e5-7c25-bff6-7c0b5a1582ab', '01a2f874-65e5-7c25-bff6-7c0b5a1582ab', '', 'RkZ_h3Wj2CtLGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.082801+00', NULL, 'archive', NULL),
	('01a2f874-65e5-7c26-81d8-1cf029035590', '01a2f874-65e5-7c26-81d8-1cf029035590', '', 'zl0IYXmbFwFaGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.087337+00', NULL, 'visit', NULL),
	('01a2f874-65e5-7c26-8218-46abb6874148', '01a2f874-65e5-7c26-8218-46abb6874148', '', 'iOjvJ6oMEOECGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.091327+00', NULL, 'tour', NULL),
	('01a2f874-65e5-7c26-80da-1ec8022f6028', '01a2f874-65e5-7c26-80da-1ec8022f6028', '', 'RkZ_hUuBavkPGJK1prZ8KDcs', 'OWNER', '2027-01-09 03:19:36.14409+00', NULL, 'office', NULL),
	('016f60ee-1872-7c33-a2e4-322b3740a876', '016f60ee-1872-7c33-a2e4-322b3740a876', '', 'RkZ_hfoLHg6gmJ4GhGql9nB~', 'OWNER', '2027-01-09 03:19:36.146638+00', NULL, 'files', NULL);
INSERT INTO shop_events VALUES
	(1, 'C-1', 'Sold', '{"n":1}'),
	(2, 'C-1', 'Sold', 'no JSON'),
	(3, 'C-1', 'Sold', '{"n":3}');
INSERT INTO tallies VALUES
	('locked', 0);
INSERT INTO toll_sagas VALUES
	('01a2f874-7cbe-7c3e-86c5-31f894ec6307', 'toll', 'N-1', '{"euros":1}', 487851078359737095, NULL),
	('01a2f874-9323-7c2e-a56e-acb0962653e8', 'toll', 'N-2', '{"cents":200}', 2697283101274821608, NULL),
	('01a2f874-9d87-7c08-988e-865223cfd9a4', 'toll', 'N-3', '{"cents":300}', 1769499390949448100, NULL);
INSERT INTO typed_fee_due VALUES
	('00000000-0000-4000-8000-0000000000c1', '2020-01-01 11:47:18.221011', NULL, 7, NULL, '2020-01-01 11:47:18.216994', 0, 1);
INSERT INTO typed_task_due VALUES
	('016f60ee-584d-7c21-b6c3-84a9e9c51b31', '2020-01-01 11:47:10.546698', NULL, 13, NULL, '2020-01-01 11:47:10.541183', 0, 'plain'),
	('016f60ee-5b4e-7c1a-9569-0b892e8e5919', '2020-01-01 11:47:11.31161', NULL, 12, NULL, '2020-01-01 11:47:11.310563', 0, 'fail'),
	('016f60ee-5e70-7c10-b052-3d18df574172', '2020-01-01 11:47:12.112954', NULL, 14, NULL, '2020-01-01 11:47:12.112006', 0, 'refuse'),
	('016f60ee-6163-7c37-b994-2693bb46ab94', '2020-01-01 11:47:12.869177', NULL, 13, NULL, '2020-01-01 11:47:12.86737', 0, 'mimic'),
	('016f60ee-6410-7c0d-beb8-23a556fb8377', '2020-01-01 11:47:13.552772', NULL, 13, NULL, '2020-01-01 11:47:13.552102', 0, 'token'),
	('016f60ee-6594-7c01-aa13-b58960b83cf1', '2020-01-01 11:47:13.941284', NULL, 14, NULL, '2020-01-01 11:47:13.940628', 0, 'snooze'),
	('016f60ee-6c8d-7c11-a140-dbf45f55fa25', '2020-01-01 11:47:15.726545', NULL, 12, NULL, '2020-01-01 11:47:15.725865', 0, 'kept'),
	('016f60ee-6df2-7c35-8ffe-12717d990865', '2020-01-01 11:47:16.085046', NULL, 17, NULL, '2020-01-01 11:47:16.08232', 0, 'withdrawn'),
	('016f60ee-6fac-7c31-a4c7-03c054c4eb50', '2020-01-01 11:47:16.525263', NULL, 14, NULL, '2020-01-01 11:47:16.524553', 0, 'urgent'),
	('016f60f7-4ebe-7c31-b38c-c44939430e3f', '2020-01-01 11:56:57.91875', NULL, 12, NULL, '2020-01-01 11:56:57.918131', 0, 'lock');
INSERT INTO typed_task_ordered VALUES
	('016f60ee-6a0b-7c04-b694-f3ae4c17e5ce', '2020-01-01 11:47:15.085112', 'O-1', 12, NULL, '2020-01-01 11:47:15.083413', 0, 'fail'),
	('016f60ee-6b41-7c16-a7c2-640f79f7e866', '2020-01-01 11:47:15.396373', 'O-1', 13, NULL, '2020-01-01 11:47:15.393321', 0, 'plain');
INSERT INTO typed_task_orphaned VALUES
	('016f6055-7baa-7c39-8297-46eac8182989', '2020-01-01 09:00:12.587347', NULL, 13, NULL, '2020-01-01 09:00:12.586818', 0, 'plain');
INSERT INTO typed_task_paused VALUES
	('016f60ee-7141-7c28-bdb9-663014e8edcf', '2020-01-01 11:47:16.935386', NULL, 13, NULL, '2020-01-01 11:47:16.92968', 0, 'plain'),
	('016f60ee-734b-7c05-a8ce-0d4573782645', '2020-01-01 11:47:17.452071', NULL, 13, NULL, '2020-01-01 11:47:17.451409', 0, 'first');
INSERT INTO typed_task_retried VALUES
	('016f6055-d1cf-7c21-a249-29ea4401c89c', '2020-01-01 09:00:34.64042', NULL, 12, NULL, '2020-01-01 09:00:34.639589', 0, 'fail'),
	('016f60ee-74b4-7c0a-a76a-bfd05453b743', '2020-01-01 11:47:17.813009', NULL, 13, NULL, '2020-01-01 11:47:17.812441', 0, 'token'),
	('016f60f7-133f-7c2c-b753-654bf7a13628', '2020-01-01 11:56:42.687908', NULL, 12, NULL, '2020-01-01 11:56:42.687007', 0, 'hang');
INSERT INTO typed_task_urgent VALUES
	('016f6055-d3c4-7c3a-af1d-a93dce239fb1', '2020-01-01 09:00:35.144589', NULL, 13, NULL, '2020-01-01 09:00:35.140834', 0, 'plain'),
	('016f60f4-0096-7c0d-825b-b303da6f8506', '2020-01-01 11:53:21.30626', NULL, 12, NULL, '2020-01-01 11:53:21.302278', 0, 'spin');
INSERT INTO typed_task_watched VALUES
	('016f60ee-66e7-7c21-8354-fc775115ab82', '2020-01-01 11:47:14.280594', NULL, 12, NULL, '2020-01-01 11:47:14.279949', 0, 'fail'),
	('016f60ee-68ab-7c16-a9e9-d107d2a6e462', '2020-01-01 11:47:14.731574', NULL, 14, NULL, '2020-01-01 11:47:14.731034', 0, 'refuse'),
	('016f60f4-0a59-7c21-99d6-192ddb384264', '2020-01-01 11:53:23.805051', NULL, 12, NULL, '2020-01-01 11:53:23.801927', 0, 'hang');
INSERT INTO typed_welcome_due VALUES
	('01a2f875-3c0c-7c14-a1a8-6913be7c770d', '2020-01-01 11:46:51.787362', 'C-1', 142, '{"causation_id":"016f60ee-0b5e-7c21-90fc-d0944eeba66d","correlation_id":"016f60ee-0b5e-7c21-90fc-d0944eeba66d"}', '2020-01-01 11:46:51.785652', 0, 'ada@example.com'),
	('01a2f875-3c0c-7c14-a234-22b25700ef0b', '2020-01-01 11:46:51.787363', 'C-2', 144, '{"causation_id":"016f60ee-0b5e-7c21-916b-f12ec57321e0","correlation_id":"016f60ee-0b5e-7c21-916b-f12ec57321e0"}', '2020-01-01 11:46:51.786902', 0, 'grace@example.com');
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
