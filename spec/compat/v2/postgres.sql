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
    last_no     bigint;
    partition   bigint := 2166136261;
    position    bigint;
    judged      boolean := false;
    octet       integer;
    random      bytea;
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
            IF NOT FOUND AND has_table_privilege(
                   to_regclass('meter_events'), 'SELECT') THEN
                SELECT * INTO stored FROM meter_events AS e
                 WHERE e.id = event_id;
            END IF;
            
            IF FOUND THEN
                differs := CASE
                    WHEN stored.aggregate_type <> of_type THEN 'aggregate_type'
                    WHEN stored.aggregate_id <> of_id THEN 'aggregate_id'
                    WHEN stored.event_type <> event_type THEN 'type'
                    WHEN stored.event_revision <> revision THEN 'revision'
                    WHEN stored.payload::text <> payload::text THEN 'payload'
                    WHEN stored.metadata::text IS DISTINCT FROM about::text
                    THEN 'metadata'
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
CREATE TABLE meter_events (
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
CREATE FUNCTION moontide_append(store meter_events, aggregate_type text, aggregate_id text, expected text, types text[], payloads json[], metadata json[] DEFAULT NULL::json[], ids uuid[] DEFAULT NULL::uuid[], revisions integer[] DEFAULT NULL::integer[], times timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(id uuid, sequence_no bigint, global_position bigint, repeated boolean)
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
    stored      meter_events%ROWTYPE;
    differs     text;
    last_no     bigint;
    partition   bigint := 2166136261;
    position    bigint;
    judged      boolean := false;
    octet       integer;
    random      bytea;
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
    SELECT coalesce(max(e.sequence_no), -1) INTO last_no
      FROM meter_events AS e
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
            SELECT * INTO stored FROM meter_events AS e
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
            
            IF FOUND THEN
                differs := CASE
                    WHEN stored.aggregate_type <> of_type THEN 'aggregate_type'
                    WHEN stored.aggregate_id <> of_id THEN 'aggregate_id'
                    WHEN stored.event_type <> event_type THEN 'type'
                    WHEN stored.event_revision <> revision THEN 'revision'
                    WHEN stored.payload::text <> payload::text THEN 'payload'
                    WHEN stored.metadata::text IS DISTINCT FROM about::text
                    THEN 'metadata'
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
            INSERT INTO meter_events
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
CREATE TABLE account_summary (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    balance bigint,
    iban character varying(255) COLLATE pg_catalog."C"
);
CREATE TABLE aggregate_snapshots (
    id uuid NOT NULL,
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    sequence_no bigint NOT NULL,
    snapshot_version integer DEFAULT 1 NOT NULL,
    payload json NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE all_types (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    absent character varying(255) COLLATE pg_catalog."C",
    at_time time(6) without time zone,
    good boolean,
    grade character varying(255) COLLATE pg_catalog."C",
    label character varying(255) COLLATE pg_catalog."C",
    on_day date,
    price numeric(10,2),
    ratio double precision,
    raw bytea,
    ref uuid,
    taken timestamp(6) without time zone,
    total bigint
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
CREATE TABLE daily_turnover (
    day character varying(10) NOT NULL,
    cents bigint NOT NULL,
    movements bigint NOT NULL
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
CREATE TABLE groups (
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
CREATE TABLE meter_snapshots (
    id uuid NOT NULL,
    aggregate_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    aggregate_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    sequence_no bigint NOT NULL,
    snapshot_version integer DEFAULT 1 NOT NULL,
    payload json NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE mirror (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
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
CREATE TABLE moontide_inbox_parts (
    letter_id uuid NOT NULL,
    part_no bigint NOT NULL,
    kind character varying(255) NOT NULL COLLATE pg_catalog."C",
    name bytea NOT NULL,
    content bytea NOT NULL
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
CREATE TABLE moontide_job_listeners (
    listener character varying(255) NOT NULL COLLATE pg_catalog."C",
    rate_at timestamp with time zone,
    paused_at timestamp with time zone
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
CREATE TABLE moontide_schema (
    id smallint NOT NULL,
    version integer NOT NULL,
    installed_at timestamp with time zone NOT NULL,
    upgraded_at timestamp with time zone,
    CONSTRAINT moontide_schema_id_check CHECK ((id = 1))
);
CREATE TABLE moontide_typed_types (
    event_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    digest character varying(255) NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE moves (
    name character varying(20) NOT NULL,
    digits bigint
);
CREATE TABLE note_totals (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    notes bigint,
    total bigint
);
CREATE TABLE note_totals__2 (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    total bigint
);
CREATE TABLE order_status (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL,
    status character varying(255) COLLATE pg_catalog."C",
    total bigint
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
CREATE TABLE paused (
    read_model_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    state text NOT NULL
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
CREATE TABLE renamed_steps (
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
CREATE TABLE seen (
    name character varying(20) NOT NULL,
    digits bigint
);
CREATE TABLE topic_compaction (
    topic_name character varying(255) NOT NULL COLLATE pg_catalog."C",
    compacted_through bigint NOT NULL
);
CREATE TABLE typed_parcel_moved (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    detail_present boolean,
    detail_absent text,
    detail_at time(6) without time zone,
    detail_at_nanos bigint,
    detail_boxes_present boolean,
    detail_day date,
    detail_good boolean,
    detail_grade text,
    detail_label text,
    detail_price numeric(10,2),
    detail_ratio double precision,
    detail_raw bytea,
    detail_ref uuid,
    detail_tags_present boolean,
    detail_taken timestamp(6) without time zone,
    detail_taken_nanos bigint,
    n bigint
);
CREATE TABLE typed_parcel_moved_detail_boxes (
    event_id uuid NOT NULL,
    event_item bigint NOT NULL,
    event_parent bigint NOT NULL,
    item_present boolean,
    item_sizes_present boolean
);
CREATE TABLE typed_parcel_moved_detail_boxes_item_sizes (
    event_id uuid NOT NULL,
    event_item bigint NOT NULL,
    event_parent bigint NOT NULL,
    item bigint
);
CREATE TABLE typed_parcel_moved_detail_tags (
    event_id uuid NOT NULL,
    event_item bigint NOT NULL,
    event_parent bigint NOT NULL,
    item text
);
CREATE TABLE watch_sagas (
    id uuid NOT NULL,
    saga_type character varying(255) NOT NULL COLLATE pg_catalog."C",
    saga_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    state_json text NOT NULL,
    version bigint NOT NULL,
    completed_at timestamp with time zone
);
CREATE TABLE weighings (
    event_id uuid NOT NULL,
    event_stored timestamp(6) without time zone NOT NULL,
    event_key character varying(255) COLLATE pg_catalog."C",
    event_size bigint NOT NULL,
    event_metadata text,
    occurred_at timestamp(6) without time zone NOT NULL,
    occurred_at_nanos bigint NOT NULL,
    n bigint
);
INSERT INTO account_summary VALUES
	('A-1', '01a2af7f-90b3-760d-8e35-5612f1511817', '{"balance":2000000,"iban":"DE01"}', 2000000, 'DE01');
INSERT INTO all_types VALUES
	('g', '01a2af7f-90b3-760d-b2d7-9d3045783156', '{"at_time":"23:59:01","good":true,"grade":"b","label":"Zoë''s \\ 茶 🍵","large":9007199254740993,"on_day":"2019-02-28","place":{"city":"Köln"},"price":"12.50","ratio":0.25,"raw":"AP8=","ref":"00000000-0000-4000-8000-000000000001","sizes":[3,1],"tags":["x"],"taken":"2019-02-28T23:59:01.000001Z","total":40}', NULL, '23:59:01', true, 'b', 'Zoë''s \ 茶 🍵', '2019-02-28', 12.50, 0.25, '\x00ff', '00000000-0000-4000-8000-000000000001', '2019-02-28 23:59:01.000001', 40);
INSERT INTO command_results VALUES
	('016f60fa-6888-7194-afc3-4c32fca11273', 'bank.account', 'A-1', 'open', '{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":0}}}', '2020-01-01 12:00:21.131917+00'),
	('00000000-0000-4000-8000-0000000000c1', 'bank.account', 'A-1', 'deposit', '{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":1}}}', '2020-01-01 12:00:21.179219+00'),
	('016f60fa-68e5-7791-a591-a21bde12164f', 'bank.account', 'A-1', 'withdraw', '{"version":2,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":2}}}', '2020-01-01 12:00:21.224948+00'),
	('016f60fa-6910-73f5-a947-352a1375e0e1', 'bank.account', 'A-2', 'open', '{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":0}}}', '2020-01-01 12:00:21.266975+00'),
	('016f60fa-696e-714f-a172-b5961a8965ce', 'shop.order', 'O-1', 'place', '{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-1","sequence":0}}}', '2020-01-01 12:00:21.361049+00'),
	('016f60fa-6997-760c-9e9a-204be1a71ac4', 'shop.order', 'O-2', 'place', '{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-2","sequence":0}}}', '2020-01-01 12:00:21.401668+00'),
	('016f60fa-69c8-707b-8609-d76da2ed840c', 'shop.order', 'O-3', 'place', '{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-3","sequence":0}}}', '2020-01-01 12:00:21.451507+00'),
	('016f60fa-6b7c-7768-903b-aac36cd5be69', 'bank.account', 'A-2', 'close', '{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":1}}}', '2020-01-01 12:00:21.893871+00'),
	('016f60fa-6bdd-7531-a235-605a779bf1f2', 'meter', 'M-1', 'read', '{"version":0,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":0}}}', '2020-01-01 12:00:21.987909+00'),
	('016f60fa-6c30-74c9-bcfa-1546df7f5e56', 'meter', 'M-1', 'read', '{"version":1,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":1}}}', '2020-01-01 12:00:22.068527+00'),
	('016f60fa-6c81-725d-8d22-f96320ab104c', 'meter', 'M-1', 'read', '{"version":2,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":2}}}', '2020-01-01 12:00:22.148301+00'),
	('016f60fa-6f2d-70f7-ab81-313cda613501', 'bank.account', 'A-1', 'deposit', '{"version":3,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":3}}}', '2020-01-01 12:00:22.837876+00');
INSERT INTO consumer_checkpoints VALUES
	('01a2af7f-8766-719f-9daa-26ad0a239cb3', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9daa-26ad0a239cb3', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a29a-590ba78116ce', 'event-store', 0, 2, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a29a-590ba78116ce', 'event-store', 1, 2, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a6d3-ca6342dc1a26', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a6d3-ca6342dc1a26', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a9f6-014f39791b9e', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a9f6-014f39791b9e', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-aa1c-44ac13cdb74d', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-aa1c-44ac13cdb74d', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-abfb-e0925abfd047', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-abfb-e0925abfd047', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-acf9-a5fa658ffbc6', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-acf9-a5fa658ffbc6', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-ad8b-fbf41bc004ae', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-ad8b-fbf41bc004ae', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a5c8-b6f7d01b7c49', 'event-capture', 0, 2, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a5c8-b6f7d01b7c49', 'event-capture', 1, 2, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9ed8-451cc798ee67', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9ed8-451cc798ee67', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9f81-e5c328782cfd', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9f81-e5c328782cfd', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a08e-c97d6ace7b05', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a08e-c97d6ace7b05', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a188-0c9e660d6c5c', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a188-0c9e660d6c5c', 'event-store', 1, 22, NULL, NULL, NULL),
	('016f60fa-193e-76eb-8415-5b10d0c07b44', 'event-store', 0, 22, NULL, NULL, 1),
	('016f60fa-193e-76eb-8415-5b10d0c07b44', 'event-store', 1, 22, NULL, NULL, 1),
	('01a2af7f-8766-719f-a309-eeeb1f16a66a', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a309-eeeb1f16a66a', 'event-store', 1, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a7c2-965ea3a86ec8', 'read-model:account-summary', 0, 9, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a7c2-965ea3a86ec8', 'read-model:account-summary', 1, 9, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a4bd-7f5d7479a686', 'event-store', 0, 22, NULL, NULL, 1),
	('01a2af7f-8766-719f-a4bd-7f5d7479a686', 'event-store', 1, 22, NULL, NULL, 1),
	('01a2af7f-8766-719f-a890-242e58130609', 'event-store', 0, 4, NULL, NULL, NULL),
	('01a2af7f-8766-719f-a890-242e58130609', 'event-store', 1, 4, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9c39-96effd4cd731', 'event-store', 0, 22, NULL, NULL, NULL),
	('01a2af7f-8766-719f-9c39-96effd4cd731', 'event-store', 1, 22, NULL, NULL, NULL);
INSERT INTO consumer_skipped_messages VALUES
	('44a6132a-8d74-8287-960b-8e392c439f28', '01a2af7f-8766-719f-abfb-e0925abfd047', 'event-store', 0, 21, 'M-1', false);
INSERT INTO consumer_undelivered_messages VALUES
	('01a2af7f-9307-7702-9456-9ea44ace6bda', '01a2af7f-8766-719f-a9f6-014f39791b9e', 'event-store', 'M-1', 2103532980103391994, 21, 0, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:22.328469+00', false, '{"position":21,"id":"016f60fa-6c30-74c9-bd5b-8846a6d68ac8","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\",\"correlation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\"}","occurred_at":"2020-01-01T12:00:22.064436Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}'),
	('01a2af7f-9307-7702-95e6-ca798f1053f0', '01a2af7f-8766-719f-a9f6-014f39791b9e', 'event-store', 'M-1', 2103532980103391994, 22, 0, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 12:00:22.328469+00', false, '{"position":22,"id":"016f60fa-6c81-725d-8eac-0061010e4d0d","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-6c81-725d-8d22-f96320ab104c\",\"correlation_id\":\"016f60fa-6c81-725d-8d22-f96320ab104c\"}","occurred_at":"2020-01-01T12:00:22.145591Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}'),
	('01a2af7f-9307-7702-96a1-720bcefa6070', '01a2af7f-8766-719f-aa1c-44ac13cdb74d', 'event-store', 'M-1', 2103532980103391994, 21, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:22.330953+00', false, '{"position":21,"id":"016f60fa-6c30-74c9-bd5b-8846a6d68ac8","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\",\"correlation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\"}","occurred_at":"2020-01-01T12:00:22.064436Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}'),
	('01a2af7f-9307-7702-98cd-a5724865937b', '01a2af7f-8766-719f-acf9-a5fa658ffbc6', 'event-store', 'M-1', 2103532980103391994, 22, 0, 'WAITING', 0, NULL, NULL, '2020-01-01 12:00:22.333966+00', false, '{"position":22,"id":"016f60fa-6c81-725d-8eac-0061010e4d0d","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-6c81-725d-8d22-f96320ab104c\",\"correlation_id\":\"016f60fa-6c81-725d-8d22-f96320ab104c\"}","occurred_at":"2020-01-01T12:00:22.145591Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}'),
	('01a2af7f-9307-7702-990d-59f363038afe', '01a2af7f-8766-719f-ad8b-fbf41bc004ae', 'event-store', 'M-1', 2103532980103391994, 21, 0, 'FAILED', 1, '2020-01-01 13:00:22.335079+00', 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:22.335179+00', false, '{"position":21,"id":"016f60fa-6c30-74c9-bd5b-8846a6d68ac8","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\",\"correlation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\"}","occurred_at":"2020-01-01T12:00:22.064436Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}'),
	('01a2af7f-9307-7702-9a30-8af3af984cef', '01a2af7f-8766-719f-ad8b-fbf41bc004ae', 'event-store', 'M-1', 2103532980103391994, 22, 0, 'WAITING', 0, NULL, NULL, '2020-01-01 12:00:22.335179+00', false, '{"position":22,"id":"016f60fa-6c81-725d-8eac-0061010e4d0d","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-6c81-725d-8d22-f96320ab104c\",\"correlation_id\":\"016f60fa-6c81-725d-8d22-f96320ab104c\"}","occurred_at":"2020-01-01T12:00:22.145591Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}'),
	('01a2af7f-9307-7702-97a1-786e6cafbe8c', '01a2af7f-8766-719f-acf9-a5fa658ffbc6', 'event-store', 'M-1', 2103532980103391994, 21, 0, 'HALTED', 1, NULL, 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:22.333966+00', false, '{"position":21,"id":"016f60fa-6c30-74c9-bd5b-8846a6d68ac8","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\",\"correlation_id\":\"016f60fa-6c30-74c9-bcfa-1546df7f5e56\"}","occurred_at":"2020-01-01T12:00:22.064436Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO consumers VALUES
	('01a2af7f-8766-719f-9c39-96effd4cd731', 'projection', 'account-summary', NULL, NULL, NULL, 'b_P6L4s_H2WGM76T0BdvSLgd,RkZ_hHpburSH3H2JsAQfv1G9,xK55L1Do4oGAU1G87LPFaelt,1.5Xn46OyYPONuGeXZIT2MJ_jA', '2020-01-01 12:00:00.264689+00'),
	('01a2af7f-8766-719f-9daa-26ad0a239cb3', 'projection', 'daily-turnover', NULL, NULL, NULL, 'KrPK6ajKEtgAwMPRjKcbC7g4,XCIDHYa7y_in2XgTWLCZQrit,QBA1yRiniOz_XDYS_K18pxSm,1.of0fCha3UylbMfE8L9zcnPd9', '2020-01-01 12:00:00.26709+00'),
	('01a2af7f-8766-719f-9ed8-451cc798ee67', 'saga', 'delivery-watch', NULL, NULL, 1, 'watch_sagas', '2020-01-01 12:00:00.268844+00'),
	('01a2af7f-8766-719f-9f81-e5c328782cfd', 'listener', 'large-withdrawals', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.271639+00'),
	('01a2af7f-8766-719f-a08e-c97d6ace7b05', 'listener', 'notes', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.272556+00'),
	('01a2af7f-8766-719f-a188-0c9e660d6c5c', 'route', 'note-feed', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.2733+00'),
	('01a2af7f-8766-719f-a309-eeeb1f16a66a', 'saga', 'order-fulfilment', NULL, NULL, NULL, NULL, '2020-01-01 12:00:00.274841+00'),
	('01a2af7f-8766-719f-a5c8-b6f7d01b7c49', 'projection', 'samples', NULL, NULL, NULL, 'LfMgnsguGQDLVXhvo1SH7xci,yGWFIc33_9mJoJOXKgQ2MwM6,iFe3jgzZAu1ABx5CEnmw8Pth,4.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.276103+00'),
	('01a2af7f-8766-719f-a6d3-ca6342dc1a26', 'projection', 'groups', NULL, NULL, NULL, 'A4NPAWIVxqSScvh3UdgmGwxm,H9DgfjwA2-cU_Kh8kCWiOXNO,MbpXI-i4lO8qGSAU78y_N0pk,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.276804+00'),
	('01a2af7f-8766-719f-a7c2-965ea3a86ec8', 'projection', 'mirror', NULL, NULL, NULL, '9rKySxido5iyoHuvRmxx6RIt,RkZ_hHpburSH3H2JsAQfv1G9,7b5vKpg2THZmT7-3IPzPaivj,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.280324+00'),
	('01a2af7f-8766-719f-a9f6-014f39791b9e', 'projection', 'blocked', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.281793+00'),
	('01a2af7f-8766-719f-aa1c-44ac13cdb74d', 'projection', 'buried', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.282375+00'),
	('01a2af7f-8766-719f-abfb-e0925abfd047', 'projection', 'skipping', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.282956+00'),
	('01a2af7f-8766-719f-ad8b-fbf41bc004ae', 'projection', 'retrying', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:00.285031+00'),
	('01a2af7f-8766-719f-a29a-590ba78116ce', 'projection', 'note-totals@shadow', 'PAUSED', NULL, 2, '6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,g7fx-uhnes-bh_4O7V0hmaC-,1.k_9yR1HqrsVOpTBWYha9Hjjy', '2020-01-01 12:00:00.984519+00'),
	('016f60fa-193e-76eb-8415-5b10d0c07b44', 'projection', 'note-totals', NULL, NULL, 2, '6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,wMC85A31xERWnM3Z50Ec6iIa,1.oLg3dXIBR0ESv7mByHBdjfnX', '2020-01-01 12:00:00.984519+00'),
	('01a2af7f-8766-719f-a890-242e58130609', 'projection', 'paused', 'PAUSED', NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,db_8TVr4xQWWVFIL2TX8PGEU,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:21.079885+00'),
	('01a2af7f-8766-719f-a4bd-7f5d7479a686', 'projection', 'order-status', NULL, NULL, 1, 'FWXJlDgt2OP1Sfuvzk1DHVRp,9xpGzGOHs-3zBnMmepeLUZgJ,pLtzksXlql-zT4Sja2K0-F0P,1.qjmIzMCdecsIFhIyL2tDAVQI', '2020-01-01 12:00:21.827296+00'),
	('01a2af7f-8766-719f-acf9-a5fa658ffbc6', 'projection', 'halted', 'HALTED', 'APPLY_ERROR', NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:22.576797+00');
INSERT INTO daily_turnover VALUES
	('2020-01-01', 4000000, 2);
INSERT INTO event_capture_records VALUES
	('016f60fa-6944-75de-bb53-b37f82437c6c', 1, 1, 'sample.Taken', 0, '{"amount":4,"junk":1}', NULL, '2020-01-01 12:00:21.316361+00', NULL),
	('01a2af7f-90b3-760d-90c7-855b70bb5929', 2, 0, 'watch.LargeWithdrawal', 0, '{"account":"A-1","amount":1000000}', '{"causation_id":"016f60fa-68e5-7791-a6c6-1dcecf8ede33","correlation_id":"016f60fa-68e5-7791-a591-a21bde12164f"}', '2020-01-01 12:00:21.69999+00', 'A-1');
INSERT INTO event_store VALUES
	('016f60fa-1805-73e6-80ff-9c322aa89527', 'N-1', 'note', 0, 'note.Written', 0, '{"n":1}', NULL, '2020-01-01 12:00:00.517656+00', 1, 1),
	('016f60fa-183c-767d-8551-519841c4cfec', 'N-1', 'note', 1, 'note.Written', 0, '{"n":2}', NULL, '2020-01-01 12:00:00.572458+00', 1, 2),
	('016f60fa-1a4a-7349-a06d-e98ce461d9e0', 'N-1', 'note', 2, 'note.Written', 0, '{"n":3}', NULL, '2020-01-01 12:00:01.098435+00', 1, 3),
	('f941e0ea-d88c-575b-980c-62a6a20ad580', 'L-1', 'letter', 0, 'letter.Received', 0, '{"n":1}', '{"inbox":"letters","message_id":"m-1"}', '2020-01-01 12:00:10.682875+00', 1, 4),
	('016f60fa-6888-7194-b06b-d6a3ec66e2d0', 'A-1', 'bank.account', 0, 'account.Opened', 0, '{"iban":"DE01"}', '{"causation_id":"016f60fa-6888-7194-afc3-4c32fca11273","correlation_id":"016f60fa-6888-7194-afc3-4c32fca11273"}', '2020-01-01 12:00:21.128609+00', 0, 5),
	('016f60fa-68b8-7230-b69b-c837efd7a5bc', 'A-1', 'bank.account', 1, 'account.Deposited', 0, '{"amount":3000000}', '{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}', '2020-01-01 12:00:21.176057+00', 0, 6),
	('016f60fa-68e5-7791-a6c6-1dcecf8ede33', 'A-1', 'bank.account', 2, 'account.Withdrawn', 0, '{"amount":1000000}', '{"by":"Zoë","causation_id":"016f60fa-68e5-7791-a591-a21bde12164f","correlation_id":"016f60fa-68e5-7791-a591-a21bde12164f"}', '2020-01-01 12:00:21.221967+00', 0, 7),
	('016f60fa-6910-73f5-aa7c-4f35f8af12b3', 'A-2', 'bank.account', 0, 'account.Opened', 0, '{"iban":"DE02"}', '{"causation_id":"016f60fa-6910-73f5-a947-352a1375e0e1","correlation_id":"016f60fa-6910-73f5-a947-352a1375e0e1"}', '2020-01-01 12:00:21.264086+00', 1, 8),
	('016f60fa-696e-714f-a22c-730285028d8a', 'O-1', 'shop.order', 0, 'order.Placed', 0, '{"customer":"Ada","item":"tea","order_id":"O-1","total":450}', '{"causation_id":"016f60fa-696e-714f-a172-b5961a8965ce","correlation_id":"016f60fa-696e-714f-a172-b5961a8965ce"}', '2020-01-01 12:00:21.358525+00', 0, 9),
	('016f60fa-6997-760c-9ffe-6b34550c82da', 'O-2', 'shop.order', 0, 'order.Placed', 0, '{"customer":"Ada","item":"tea","order_id":"O-2","total":450}', '{"causation_id":"016f60fa-6997-760c-9e9a-204be1a71ac4","correlation_id":"016f60fa-6997-760c-9e9a-204be1a71ac4"}', '2020-01-01 12:00:21.399075+00', 1, 10),
	('016f60fa-69c8-707b-878a-a91920c7cab0', 'O-3', 'shop.order', 0, 'order.Placed', 0, '{"customer":"Ada","item":"tea","order_id":"O-3","total":450}', '{"causation_id":"016f60fa-69c8-707b-8609-d76da2ed840c","correlation_id":"016f60fa-69c8-707b-8609-d76da2ed840c"}', '2020-01-01 12:00:21.448941+00', 0, 11),
	('016f60fa-69f0-7617-87f2-76ac705f7b74', 'O-1', 'service', 0, 'payment.Authorized', 0, '{"order_id":"O-1","authorization":"auth-O-1"}', NULL, '2020-01-01 12:00:21.48803+00', 0, 12),
	('016f60fa-69f0-7617-88b2-c0a0fbe00722', 'O-1', 'service', 1, 'stock.Reserved', 0, '{"order_id":"O-1","authorization":"auth-O-1"}', NULL, '2020-01-01 12:00:21.48803+00', 0, 13),
	('016f60fa-69f0-7617-8995-8a8d36b72d43', 'O-1', 'service', 2, 'shipment.Accepted', 0, '{"order_id":"O-1","authorization":"auth-O-1"}', NULL, '2020-01-01 12:00:21.48803+00', 0, 14),
	('016f60fa-6a1a-776a-a1f2-2577111c2652', 'O-2', 'service', 0, 'payment.Authorized', 0, '{"order_id":"O-2","authorization":"auth-O-2"}', NULL, '2020-01-01 12:00:21.530606+00', 1, 15),
	('016f60fa-6a3f-7339-b3f4-1209eca81243', 'O-3', 'service', 0, 'payment.Authorized', 0, '{"order_id":"O-3","authorization":"auth-O-3"}', NULL, '2020-01-01 12:00:21.567212+00', 0, 16),
	('016f60fa-6a3f-7339-b4cb-3854d9253c9b', 'O-3', 'service', 1, 'stock.SoldOut', 0, '{"order_id":"O-3","authorization":"auth-O-3"}', NULL, '2020-01-01 12:00:21.567212+00', 0, 17),
	('01a2af7f-90b3-760d-9aa3-7d21d934cbce', 'O-1', 'shop.order', 1, 'order.Completed', 0, '{"order_id":"O-1"}', '{"causation_id":"016f60fa-69f0-7617-8995-8a8d36b72d43","correlation_id":"016f60fa-69f0-7617-8995-8a8d36b72d43","saga_id":"O-1","saga_type":"order-fulfilment"}', '2020-01-01 12:00:21.708334+00', 0, 18),
	('016f60fa-6b7c-7768-917a-4521052266c5', 'A-2', 'bank.account', 1, 'account.Closed', 0, '{}', '{"causation_id":"016f60fa-6b7c-7768-903b-aac36cd5be69","correlation_id":"016f60fa-6b7c-7768-903b-aac36cd5be69"}', '2020-01-01 12:00:21.884111+00', 1, 19),
	('016f60fa-6f2d-70f7-ac2c-5d4408649f0f', 'A-1', 'bank.account', 3, 'account.Deposited', 0, '{"amount":5}', '{"causation_id":"016f60fa-6f2d-70f7-ab81-313cda613501","correlation_id":"016f60fa-6f2d-70f7-ab81-313cda613501"}', '2020-01-01 12:00:22.829999+00', 0, 23),
	('016f60fa-6f70-75d3-b67d-c4ca335ec91e', 'N-1', 'note', 3, 'note.Written', 0, '{"n":4}', NULL, '2020-01-01 12:00:22.896658+00', 1, 24);
INSERT INTO groups VALUES
	('group-0', '01a2af7f-9307-7702-928b-fc5b0cd2dd4b', '{"total":26}'),
	('group-1', '01a2af7f-9307-7702-90be-9116bb312f85', '{"total":13}'),
	('all', '016f60fa-6ee8-715f-8e8a-7d99c1b39c9e', '{"total":39}');
INSERT INTO high_water_mark_store VALUES
	('event-capture', 2, NULL, NULL, 0, NULL, NULL),
	('event-store', 22, NULL, NULL, 0, NULL, NULL),
	('read-model-topics', 9, NULL, NULL, 0, NULL, NULL);
INSERT INTO meter_events VALUES
	('016f60fa-6bdd-7531-a39b-565363ab31ec', 'M-1', 'meter', 0, 'meter.Read', 0, '{"before":0,"n":12}', '{"causation_id":"016f60fa-6bdd-7531-a235-605a779bf1f2","correlation_id":"016f60fa-6bdd-7531-a235-605a779bf1f2"}', '2020-01-01 12:00:21.981919+00', 0, 20),
	('016f60fa-6c30-74c9-bd5b-8846a6d68ac8', 'M-1', 'meter', 1, 'meter.Read', 0, '{"before":12,"n":13}', '{"causation_id":"016f60fa-6c30-74c9-bcfa-1546df7f5e56","correlation_id":"016f60fa-6c30-74c9-bcfa-1546df7f5e56"}', '2020-01-01 12:00:22.064436+00', 0, 21),
	('016f60fa-6c81-725d-8eac-0061010e4d0d', 'M-1', 'meter', 2, 'meter.Read', 0, '{"before":25,"n":14}', '{"causation_id":"016f60fa-6c81-725d-8d22-f96320ab104c","correlation_id":"016f60fa-6c81-725d-8d22-f96320ab104c"}', '2020-01-01 12:00:22.145591+00', 0, 22);
INSERT INTO meter_snapshots VALUES
	('016f60fa-6c81-825d-af48-69373c374545', 'M-1', 'meter', 1, 3, '{"total":25}', '2020-01-01 12:00:22.145591+00');
INSERT INTO mirror VALUES
	('A-1', '01a2af7f-90b3-760d-b6b1-300f5258d0e3', '{"balance":2000000}');
INSERT INTO moontide_hlc_checkpoint VALUES
	('moontide-58', 103407943727185924),
	('moontide-16', 103407944377958402),
	('moontide-62', 103407945102983177);
INSERT INTO moontide_inbox VALUES
	('f941e0ea-d88c-575b-980c-62a6a20ad580', 'letters', NULL, 'm-1', 0, '2020-01-01 12:00:10.682325+00');
INSERT INTO moontide_inbox_letters VALUES
	('7f29be72-2deb-51da-aedd-ca39818ec3c4', '01a2af7f-8cab-7198-aeed-5c0f75981ab3', 'letters', 'map failed: handlers/messaging.lua:29: unlucky', 7, '2020-01-01 12:00:10.682325+00');
INSERT INTO moontide_inbox_parts VALUES
	('7f29be72-2deb-51da-aedd-ca39818ec3c4', 0, 'position', '\x', '\x313739383234303730313534352d30'),
	('7f29be72-2deb-51da-aedd-ca39818ec3c4', 1, 'header', '\x776562686f6f6b2d6964', '\x6d2d32'),
	('7f29be72-2deb-51da-aedd-ca39818ec3c4', 2, 'header', '\x6576656e742d74797065', '\x6c65747465722e5265636569766564'),
	('7f29be72-2deb-51da-aedd-ca39818ec3c4', 3, 'body', '\x', '\x7b226e223a327d');
INSERT INTO moontide_inbox_state VALUES
	('letters', '2020-01-01 12:00:10.682325+00', NULL, 1, 0, 0, 0, 1);
INSERT INTO moontide_job_listeners VALUES
	('scales', NULL, NULL),
	('failing', NULL, NULL),
	('delayed', NULL, NULL),
	('resting', NULL, '2020-01-01 12:00:00.463314+00');
INSERT INTO moontide_jobs VALUES
	('016f60fa-1a7d-7178-94a9-9be3df6ce9e0', 'resting', 'parcel.Moved', '00000000-0000-4000-8000-000000000001', 313, 'P-1', '2020-01-01 12:00:01.149032+00', 'pending', '2020-01-01 12:00:01.149032+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1ab0-7155-9669-b5a203d0fb53', 'resting', 'parcel.Moved', '00000000-0000-4000-8000-000000000002', 20, 'P-1', '2020-01-01 12:00:01.200437+00', 'pending', '2020-01-01 12:00:01.200437+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1af1-7660-bb4b-74fbd84ed499', 'resting', 'parcel.Moved', '00000000-0000-4000-8000-000000000003', 20, 'P-1', '2020-01-01 12:00:01.265397+00', 'pending', '2020-01-01 12:00:01.265397+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1af1-7660-bc24-7b6e981eb954', 'failing', 'parcel.Moved', '00000000-0000-4000-8000-000000000003', 20, 'P-1', '2020-01-01 12:00:01.265397+00', 'held', '2020-01-01 12:00:01.265397+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1a7d-7178-9525-e3c69ec5a621', 'failing', 'parcel.Moved', '00000000-0000-4000-8000-000000000001', 313, 'P-1', '2020-01-01 12:00:01.149032+00', 'done', '2020-01-01 12:00:10.670611+00', 1, NULL, NULL, '2020-01-01 12:00:10.667058+00', NULL),
	('016f60fa-1af1-7660-bd23-9838653f17f9', 'delayed', 'parcel.Moved', '00000000-0000-4000-8000-000000000003', 20, 'P-1', '2020-01-01 12:00:01.265397+00', 'held', '2020-01-01 12:00:01.265397+00', 0, NULL, NULL, NULL, NULL),
	('016f60fa-1a7d-7178-96f7-4d39525c4a88', 'delayed', 'parcel.Moved', '00000000-0000-4000-8000-000000000001', 313, 'P-1', '2020-01-01 12:00:01.149032+00', 'done', '2020-01-01 12:00:10.676269+00', 1, NULL, NULL, '2020-01-01 12:00:10.674868+00', NULL),
	('016f60fa-1ab0-7155-975d-3a72dc4cb934', 'failing', 'parcel.Moved', '00000000-0000-4000-8000-000000000002', 20, 'P-1', '2020-01-01 12:00:01.200437+00', 'failed', '2020-01-01 12:00:10.688332+00', 1, NULL, 'error: handlers/parcels.lua:16: unlucky', '2020-01-01 12:00:10.686722+00', NULL),
	('016f60fa-1ab0-7155-9836-ebac84dc94b6', 'delayed', 'parcel.Moved', '00000000-0000-4000-8000-000000000002', 20, 'P-1', '2020-01-01 12:00:01.200437+00', 'delayed', '2020-01-01 13:00:10.689981+00', 1, NULL, 'error: handlers/parcels.lua:16: unlucky', '2020-01-01 12:00:10.688702+00', NULL),
	('016f60fa-7011-73b9-862a-8880b154cfb1', 'scales', 'parcel.Weighed', '016f60fa-7010-76e9-a8fb-84f27f59335f', 7, NULL, '2020-01-01 12:00:23.057026+00', 'pending', '2020-01-01 12:00:23.057026+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO moontide_outbox_publishers VALUES
	('archive', true, NULL, NULL, NULL),
	('partner', false, NULL, NULL, NULL),
	('feed', false, NULL, NULL, NULL);
INSERT INTO moontide_rebuilds VALUES
	('note-totals', 'KEPT', 'note_totals', 'note_totals__2', NULL, false, 315360000000000, '2020-01-01 12:00:00.984519+00', NULL, NULL, '');
INSERT INTO moontide_schema VALUES
	(1, 1, '2026-12-25 23:18:20.178123+00', NULL);
INSERT INTO moontide_typed_types VALUES
	('parcel.Moved', 'rkGxbF55YZjAaHjAnYCHqj77'),
	('parcel.Weighed', 'DFCQpKiXr7WwszuWK7rTfgyr');
INSERT INTO moves VALUES
	('at-once', 123),
	('failing', 1),
	('delayed', 1);
INSERT INTO note_totals VALUES
	('N-1', '01a2af7f-8cab-7198-abe8-db49906abaab', '{"notes":3,"total":6}', 3, 6);
INSERT INTO note_totals__2 VALUES
	('N-1', '01a2af7f-88fa-74c6-8860-52dd938dfc67', '{"total":3}', 3);
INSERT INTO order_status VALUES
	('O-2', '01a2af7f-9307-7702-8cc9-bb8b08b144f2', '{"status":"paid","total":450}', 'paid', 450),
	('O-3', '01a2af7f-9307-7702-8d0c-d2a5d1b5e81f', '{"status":"paid","total":450}', 'paid', 450),
	('O-1', '01a2af7f-9307-7702-8bb1-42834f679f69', '{"status":"completed","total":450}', 'completed', 450);
INSERT INTO outbox VALUES
	('01a2af7f-88fa-74c6-8517-5dbe4abf7998', 'archive', '01a2af7f-88fa-74c6-8156-811f16016c66', 'note.Kept', NULL, NULL, '016f60fa-1805-73e6-80ff-9c322aa89527', '016f60fa-1805-73e6-80ff-9c322aa89527', '2020-01-01 12:00:00.720043+00', '{"n":1}', 'pending', '2020-01-01 12:00:00.72003+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.72003+00', 'N-1', NULL, NULL, 103407943727185922, NULL, NULL),
	('01a2af7f-88fa-74c6-8753-dbea7979a3c7', 'archive', '01a2af7f-88fa-74c6-830c-aa660c9173e5', 'note.Kept', NULL, NULL, '016f60fa-183c-767d-8551-519841c4cfec', '016f60fa-183c-767d-8551-519841c4cfec', '2020-01-01 12:00:00.720053+00', '{"n":2}', 'pending', '2020-01-01 12:00:00.72003+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:00.72003+00', 'N-1', NULL, NULL, 103407943727185924, NULL, NULL),
	('01a2af7f-88fa-74c6-84dc-36040450693b', 'partner', '01a2af7f-88fa-74c6-80a0-a8b4766fccac', 'note.Shared', NULL, NULL, '016f60fa-1805-73e6-80ff-9c322aa89527', '016f60fa-1805-73e6-80ff-9c322aa89527', '2020-01-01 12:00:00.720034+00', '{"n":1}', 'published', '2020-01-01 12:00:00.72003+00', '2020-01-01 12:00:00.740886+00', '2020-01-01 12:00:00.732918+00', NULL, 1, '2020-01-01 12:00:00.72003+00', 'N-1', NULL, NULL, 103407943727185921, NULL, NULL),
	('01a2af7f-88fa-74c6-86ec-a4519b460b07', 'partner', '01a2af7f-88fa-74c6-8268-534f7e96718d', 'note.Shared', NULL, NULL, '016f60fa-183c-767d-8551-519841c4cfec', '016f60fa-183c-767d-8551-519841c4cfec', '2020-01-01 12:00:00.720048+00', '{"n":2}', 'parked', '2020-01-01 12:00:00.72003+00', NULL, NULL, 'handlers/messaging.lua:6: unlucky', 1, '2020-01-01 12:00:01.87178+00', 'N-1', NULL, NULL, 103407943727185923, NULL, NULL),
	('01a2af7f-8cab-7198-a932-74e6549b7cb6', 'partner', '01a2af7f-8cab-7198-a7b0-50928ed09765', 'note.Shared', NULL, NULL, '016f60fa-1a4a-7349-a06d-e98ce461d9e0', '016f60fa-1a4a-7349-a06d-e98ce461d9e0', '2020-01-01 12:00:10.650655+00', '{"n":3}', 'pending', '2020-01-01 12:00:10.650653+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:10.650653+00', 'N-1', NULL, NULL, 103407944377958401, NULL, NULL),
	('01a2af7f-8cab-7198-aaa0-8102d5ce0de9', 'archive', '01a2af7f-8cab-7198-a872-b16319b14d43', 'note.Kept', NULL, NULL, '016f60fa-1a4a-7349-a06d-e98ce461d9e0', '016f60fa-1a4a-7349-a06d-e98ce461d9e0', '2020-01-01 12:00:10.650663+00', '{"n":3}', 'pending', '2020-01-01 12:00:10.650653+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:10.650653+00', 'N-1', NULL, NULL, 103407944377958402, NULL, NULL),
	('01a2af7f-90b3-760d-a6cc-a13d2cb0f2dc', 'payments', 'dd17fd9d-87ba-531e-87e7-4def45dccc23', 'payment.Authorize', NULL, NULL, '016f60fa-696e-714f-a172-b5961a8965ce', '016f60fa-696e-714f-a22c-730285028d8a', '2020-01-01 12:00:21.708248+00', '{"amount":450,"order_id":"O-1"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-1', NULL, NULL, 103407945102983169, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-a7cc-53fcc00ff244', 'payments', '75a0779c-702a-579a-bd37-3fe00e9c484f', 'payment.Authorize', NULL, NULL, '016f60fa-6997-760c-9e9a-204be1a71ac4', '016f60fa-6997-760c-9ffe-6b34550c82da', '2020-01-01 12:00:21.708273+00', '{"amount":450,"order_id":"O-2"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-2', NULL, NULL, 103407945102983170, NULL, '{"saga_id":"O-2","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-a866-fea2671c97bf', 'payments', '6da06df2-cee0-56eb-a888-630e6819ac5f', 'payment.Authorize', NULL, NULL, '016f60fa-69c8-707b-8609-d76da2ed840c', '016f60fa-69c8-707b-878a-a91920c7cab0', '2020-01-01 12:00:21.708283+00', '{"amount":450,"order_id":"O-3"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-3', NULL, NULL, 103407945102983171, NULL, '{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-a95f-425714b02ba1', 'warehouse', '7a7b1722-4d55-578b-8d52-dc1bb4a3cbaa', 'stock.Reserve', NULL, NULL, '016f60fa-69f0-7617-87f2-76ac705f7b74', '016f60fa-69f0-7617-87f2-76ac705f7b74', '2020-01-01 12:00:21.708294+00', '{"item":"tea","order_id":"O-1"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-1', NULL, NULL, 103407945102983172, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-aa77-e774076b8c1e', 'carrier', 'dd92cdc9-ff75-5dca-a47e-ce4793ec68f1', 'shipment.Request', NULL, NULL, '016f60fa-69f0-7617-88b2-c0a0fbe00722', '016f60fa-69f0-7617-88b2-c0a0fbe00722', '2020-01-01 12:00:21.708303+00', '{"customer":"Ada","order_id":"O-1"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-1', NULL, NULL, 103407945102983173, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"shipment","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-ab0b-5b64f550c950', 'mail', 'a33f8de4-2f31-56d6-a284-ffd171b4aaec', 'mail.ConfirmOrder', NULL, NULL, '016f60fa-69f0-7617-8995-8a8d36b72d43', '016f60fa-69f0-7617-8995-8a8d36b72d43', '2020-01-01 12:00:21.708311+00', '{"customer":"Ada","order_id":"O-1"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-1', NULL, NULL, 103407945102983174, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"confirmation","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-ac3b-363e58526816', 'warehouse', '43b2c5aa-d1a4-59cd-9cdb-4e4a70f3bd06', 'stock.Reserve', NULL, NULL, '016f60fa-6a1a-776a-a1f2-2577111c2652', '016f60fa-6a1a-776a-a1f2-2577111c2652', '2020-01-01 12:00:21.71153+00', '{"item":"tea","order_id":"O-2"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-2', NULL, NULL, 103407945102983175, NULL, '{"saga_id":"O-2","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-add0-369dc338930c', 'warehouse', '298ece63-54c7-5c34-a707-3811a9fea60f', 'stock.Reserve', NULL, NULL, '016f60fa-6a3f-7339-b3f4-1209eca81243', '016f60fa-6a3f-7339-b3f4-1209eca81243', '2020-01-01 12:00:21.711541+00', '{"item":"tea","order_id":"O-3"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-3', NULL, NULL, 103407945102983176, NULL, '{"saga_id":"O-3","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}'),
	('01a2af7f-90b3-760d-ae11-1a7888ca5114', 'payments', '45bfafa7-97a0-5ee7-b40b-77798c2df0d7', 'payment.Void', NULL, NULL, '016f60fa-6a3f-7339-b4cb-3854d9253c9b', '016f60fa-6a3f-7339-b4cb-3854d9253c9b', '2020-01-01 12:00:21.711548+00', '{"authorization":"auth-O-3","order_id":"O-3"}', 'pending', '2020-01-01 12:00:21.71389+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:21.71389+00', 'O-3', NULL, NULL, 103407945102983177, NULL, '{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"compensation","round":1}');
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('projection', 'note-totals@shadow', 0, NULL, 1),
	('projection', 'note-totals@shadow', 1, NULL, 1),
	('projection', 'note-totals', 0, NULL, 8),
	('projection', 'order-status', 0, NULL, 8),
	('projection', 'order-status', 1, NULL, 8),
	('inbox', 'letters', 0, NULL, 1),
	('inbox', 'letters', 1, NULL, 1),
	('listener', 'large-withdrawals', 0, NULL, 8),
	('listener', 'large-withdrawals', 1, NULL, 8),
	('listener', 'notes', 0, NULL, 8),
	('listener', 'notes', 1, NULL, 8),
	('projection', 'account-summary', 0, NULL, 8),
	('projection', 'account-summary', 1, NULL, 8),
	('projection', 'blocked', 0, NULL, 8),
	('projection', 'blocked', 1, NULL, 8),
	('projection', 'buried', 0, NULL, 8),
	('projection', 'buried', 1, NULL, 8),
	('projection', 'daily-turnover', 0, NULL, 8),
	('projection', 'daily-turnover', 1, NULL, 8),
	('projection', 'groups', 0, NULL, 8),
	('projection', 'groups', 1, NULL, 8),
	('projection', 'halted', 0, NULL, 8),
	('projection', 'halted', 1, NULL, 8),
	('projection', 'paused', 1, NULL, 8),
	('projection', 'retrying', 0, NULL, 8),
	('projection', 'retrying', 1, NULL, 8),
	('projection', 'samples', 0, NULL, 8),
	('projection', 'samples', 1, NULL, 8),
	('projection', 'skipping', 0, NULL, 8),
	('projection', 'skipping', 1, NULL, 8),
	('publisher', 'archive', 0, NULL, 8),
	('publisher', 'archive', 1, NULL, 8),
	('publisher', 'feed', 0, NULL, 8),
	('publisher', 'feed', 1, NULL, 8),
	('publisher', 'partner', 0, NULL, 8),
	('publisher', 'partner', 1, NULL, 8),
	('route', 'note-feed', 0, NULL, 8),
	('route', 'note-feed', 1, NULL, 8),
	('projection', 'mirror', 0, NULL, 8),
	('projection', 'mirror', 1, NULL, 8),
	('projection', 'paused', 0, NULL, 8),
	('saga', 'delivery-watch', 0, NULL, 8),
	('saga', 'delivery-watch', 1, NULL, 8),
	('saga', 'order-fulfilment', 0, NULL, 8),
	('saga', 'order-fulfilment', 1, NULL, 8),
	('projection', 'note-totals', 1, NULL, 8);
INSERT INTO read_model_capture_records VALUES
	('01a2af7f-90b3-760d-8e35-5612f1511817', 'account-summary', 1, 0, 'A-1', 'account-summary', 0, '{"balance":2000000,"iban":"DE01"}', '{"by":"Zoë","causation_id":"016f60fa-68e5-7791-a591-a21bde12164f","correlation_id":"016f60fa-68e5-7791-a591-a21bde12164f"}', 1, false, '2020-01-01 12:00:21.684387+00'),
	('01a2af7f-9307-7702-8ad0-387bc3ff223d', 'account-summary', 3, 1, 'A-2', 'account-summary', 0, '{"balance":0,"iban":"DE02"}', '{"causation_id":"016f60fa-6b7c-7768-903b-aac36cd5be69","correlation_id":"016f60fa-6b7c-7768-903b-aac36cd5be69"}', 1, true, '2020-01-01 12:00:22.303648+00'),
	('01a2af7f-9307-7702-90be-9116bb312f85', 'groups', 6, 0, 'group-1', 'groups', 0, '{"total":13}', '{"causation_id":"016f60fa-6c30-74c9-bcfa-1546df7f5e56","correlation_id":"016f60fa-6c30-74c9-bcfa-1546df7f5e56"}', 1, false, '2020-01-01 12:00:22.319443+00'),
	('01a2af7f-9307-7702-928b-fc5b0cd2dd4b', 'groups', 8, 1, 'group-0', 'groups', 0, '{"total":26}', '{"causation_id":"016f60fa-6c81-725d-8d22-f96320ab104c","correlation_id":"016f60fa-6c81-725d-8d22-f96320ab104c"}', 1, false, '2020-01-01 12:00:22.319443+00'),
	('01a2af7f-9307-7702-9386-166033d8117f', 'groups', 9, 0, 'all', 'groups', 0, '{"total":39}', '{"causation_id":"016f60fa-6c81-725d-8d22-f96320ab104c","correlation_id":"016f60fa-6c81-725d-8d22-f96320ab104c"}', 1, false, '2020-01-01 12:00:22.319443+00'),
	('016f60fa-6ee5-77c5-8053-3c82daa0cae8', 'groups', 10, 0, 'all', 'groups', 0, '{"total":39}', NULL, 1, true, '2020-01-01 12:00:22.757245+00'),
	('016f60fa-6ee8-715f-8c79-28a8a4713f61', 'groups', 11, 0, 'all', 'groups', 0, '{"total":12}', '{"causation_id":"016f60fa-6bdd-7531-a235-605a779bf1f2","correlation_id":"016f60fa-6bdd-7531-a235-605a779bf1f2"}', 1, false, '2020-01-01 12:00:22.760167+00'),
	('016f60fa-6ee8-715f-8d52-bf7f4e7008d0', 'groups', 12, 0, 'all', 'groups', 0, '{"total":25}', '{"causation_id":"016f60fa-6c30-74c9-bcfa-1546df7f5e56","correlation_id":"016f60fa-6c30-74c9-bcfa-1546df7f5e56"}', 1, false, '2020-01-01 12:00:22.760167+00'),
	('016f60fa-6ee8-715f-8e8a-7d99c1b39c9e', 'groups', 13, 0, 'all', 'groups', 0, '{"total":39}', '{"causation_id":"016f60fa-6c81-725d-8d22-f96320ab104c","correlation_id":"016f60fa-6c81-725d-8d22-f96320ab104c"}', 1, false, '2020-01-01 12:00:22.760167+00');
INSERT INTO read_model_epochs VALUES
	('note-totals', 'N-1', 0),
	('account-summary', 'A-1', 0),
	('samples', 'g', 0),
	('mirror', 'A-1', 0),
	('order-status', 'O-1', 1),
	('order-status', 'O-2', 1),
	('order-status', 'O-3', 1),
	('groups', 'group-0', 0),
	('groups', 'group-1', 0),
	('groups', 'all', 0);
INSERT INTO read_model_topics VALUES
	('groups', '2020-01-01 12:00:00.278687+00', NULL, '2020-01-01 12:00:00.319953+00', NULL),
	('account-summary', '2020-01-01 12:00:00.279837+00', NULL, '2020-01-01 12:00:00.335053+00', NULL);
INSERT INTO renamed_steps VALUES
	('01a2af7f-90b3-760d-9e7d-c4b5667cb111', '01a2af7f-90b3-760d-9182-27ec02aabce6', 'order-fulfilment', 'O-1', 1, 'payment', 1, 'SUCCEEDED', 'dd17fd9d-87ba-531e-87e7-4def45dccc23', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:21.708198+00', '2020-01-01 12:00:21.708285+00', NULL, NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-9f22-e67b4f2baa1a', '01a2af7f-90b3-760d-9182-27ec02aabce6', 'order-fulfilment', 'O-1', 2, 'stock', 1, 'SUCCEEDED', '7a7b1722-4d55-578b-8d52-dc1bb4a3cbaa', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:21.708285+00', '2020-01-01 12:00:21.708296+00', NULL, NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-a035-c8b394f458fa', '01a2af7f-90b3-760d-9182-27ec02aabce6', 'order-fulfilment', 'O-1', 3, 'shipment', 1, 'SUCCEEDED', 'dd92cdc9-ff75-5dca-a47e-ce4793ec68f1', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:21.708296+00', '2020-01-01 12:00:21.708305+00', NULL, NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-a1ed-09e3b022690a', '01a2af7f-90b3-760d-9182-27ec02aabce6', 'order-fulfilment', 'O-1', 4, 'confirmation', 1, 'SUCCEEDED', 'a33f8de4-2f31-56d6-a284-ffd171b4aaec', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:21.708305+00', '2020-01-01 12:00:21.708305+00', NULL, NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-a26d-c4c604a05a7a', '01a2af7f-90b3-760d-93f3-13064c3e719e', 'order-fulfilment', 'O-2', 1, 'payment', 1, 'SUCCEEDED', '75a0779c-702a-579a-bd37-3fe00e9c484f', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:21.708267+00', '2020-01-01 12:00:21.711515+00', NULL, NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-a31f-1ffc3f117d3d', '01a2af7f-90b3-760d-93f3-13064c3e719e', 'order-fulfilment', 'O-2', 2, 'stock', 1, 'SENT', '43b2c5aa-d1a4-59cd-9cdb-4e4a70f3bd06', NULL, 1, 0, '{"item":"tea","order_id":"O-2"}', '2020-01-01 12:05:21.711518+00', NULL, '2020-01-01 12:00:21.711515+00', NULL, NULL, NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-a499-1b5a80dda71d', '01a2af7f-90b3-760d-9543-6fc913c672ad', 'order-fulfilment', 'O-3', 1, 'payment', 1, 'COMPENSATING', '6da06df2-cee0-56eb-a888-630e6819ac5f', '45bfafa7-97a0-5ee7-b40b-77798c2df0d7', 1, 1, '{"authorization":"auth-O-3","order_id":"O-3"}', '2020-01-01 12:10:21.711535+00', NULL, '2020-01-01 12:00:21.708278+00', '2020-01-01 12:00:21.711534+00', '2020-01-01 12:00:21.711543+00', NULL, '2020-01-01 12:00:21.711551+00'),
	('01a2af7f-90b3-760d-a5a9-131e47ea572f', '01a2af7f-90b3-760d-9543-6fc913c672ad', 'order-fulfilment', 'O-3', 2, 'stock', 1, 'FAILED', '298ece63-54c7-5c34-a707-3811a9fea60f', NULL, 1, 0, NULL, NULL, 'stock.SoldOut', '2020-01-01 12:00:21.711534+00', '2020-01-01 12:00:21.711543+00', NULL, NULL, '2020-01-01 12:00:21.711551+00');
INSERT INTO saga_deadlines VALUES
	('01a2af7f-90b3-760d-9b10-66fec21ef553', 'order-fulfilment', 'O-2', 'moontide:step', '01a2af7f-90b3-760d-93f3-13064c3e719e', '2020-01-01 12:05:21.711518+00', '{"step":"stock","round":1,"state":"SENT"}', '{"correlation_id":"016f60fa-6a1a-776a-a1f2-2577111c2652","causation_id":"016f60fa-6a1a-776a-a1f2-2577111c2652","saga_id":"O-2","saga_type":"order-fulfilment"}', 1, 'PENDING', 0, '2020-01-01 12:05:21.711518+00', NULL),
	('01a2af7f-90b3-760d-9de2-e6a4c144d4ff', 'order-fulfilment', 'O-3', 'moontide:step', '01a2af7f-90b3-760d-9543-6fc913c672ad', '2020-01-01 12:10:21.711535+00', '{"step":"payment","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60fa-6a3f-7339-b4cb-3854d9253c9b","causation_id":"016f60fa-6a3f-7339-b4cb-3854d9253c9b","saga_id":"O-3","saga_type":"order-fulfilment"}', 0, 'PENDING', 0, '2020-01-01 12:10:21.711535+00', NULL),
	('01a2af7f-90b3-760d-b4df-5933c8376d6b', 'delivery-watch', 'O-1', 'delivery', '01a2af7f-90b3-760d-b3ea-79dfb6e52fe3', '2020-01-08 12:00:21.732169+00', NULL, '{"causation_id":"01a2af7f-90b3-760d-9aa3-7d21d934cbce","correlation_id":"016f60fa-69f0-7617-8995-8a8d36b72d43","saga_id":"O-1","saga_type":"delivery-watch"}', 0, 'PENDING', 0, '2020-01-08 12:00:21.732169+00', NULL);
INSERT INTO saga_instances VALUES
	('01a2af7f-90b3-760d-9182-27ec02aabce6', 'order-fulfilment', 'O-1', '{"authorization":"auth-O-1","customer":"Ada","item":"tea","total":450}', 1261614740227669222, '2020-01-01 12:00:21.711536+00'),
	('01a2af7f-90b3-760d-93f3-13064c3e719e', 'order-fulfilment', 'O-2', '{"authorization":"auth-O-2","customer":"Ada","item":"tea","total":450}', 1437513623831212446, NULL),
	('01a2af7f-90b3-760d-9543-6fc913c672ad', 'order-fulfilment', 'O-3', '{"authorization":"auth-O-3","customer":"Ada","item":"tea","total":450}', 1532191207646982829, NULL);
INSERT INTO script_versions VALUES
	('016f60fa-6e2f-702f-850c-2a3d5d27bbf5', '01a2af7f-9446-73b6-8a68-cd7b10f7bee8', 'old-host', 'qAsHqEsBSXs7uMFE3rmVubpa', 'LIVE', '2026-12-25 23:18:23.575279+00', NULL, 'handlers/account.lua added, handlers/account_summary.lua added, handlers/daily_turnover.lua added, handlers/delivery_watch.lua added, handlers/large_withdrawals.lua added, handlers/messaging.lua added, handlers/note_totals.lua added, handlers/order.lua added, handlers/order_fulfilment.lua added, handlers/order_status.lua added, handlers/parcels.lua added, handlers/publishers.lua added, handlers/variety.lua added, sql/daily_turnover.sql added, sql/moves.sql added, sql/seen.sql added; projection ''account-summary'' added, sql_projection ''daily-turnover'' added, saga ''delivery-watch'' added, listener ''large-withdrawals'' added, listener ''notes'' added, route ''note-feed'' added, projection ''note-totals'' added, saga ''order-fulfilment'' added, projection ''order-status'' added, projection ''samples'' added, projection ''groups'' added, projection ''mirror'' added, projection ''paused'' added, sql_projection ''blocked'' added, sql_projection ''buried'' added, sql_projection ''skipping'' added, sql_projection ''halted'' added, sql_projection ''retrying'' added', NULL);
INSERT INTO seen VALUES
	('blocked', 12),
	('buried', 1214),
	('skipping', 1214),
	('halted', 12),
	('retrying', 12);
INSERT INTO topic_compaction VALUES
	('read-model:account-summary', 9),
	('read-model:groups', 9);
INSERT INTO typed_parcel_moved VALUES
	('00000000-0000-4000-8000-000000000001', '2020-01-01 12:00:01.149032', 'P-1', 313, '{"by":"Zoë"}', '2020-01-01 12:00:01.144094', 0, true, NULL, '23:59:01', 2, true, '2019-02-28', true, 'b', 'Zoë''s \ 茶 🍵', 12.50, 0.25, '\x00ff', '00000000-0000-4000-8000-000000000001', true, '2019-02-28 23:59:01.000001', 3, 1),
	('00000000-0000-4000-8000-000000000002', '2020-01-01 12:00:01.200437', 'P-1', 20, '{"by":"Zoë"}', '2020-01-01 12:00:01.196084', 0, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2),
	('00000000-0000-4000-8000-000000000003', '2020-01-01 12:00:01.265397', 'P-1', 20, '{"by":"Zoë"}', '2020-01-01 12:00:01.258979', 0, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3);
INSERT INTO typed_parcel_moved_detail_boxes VALUES
	('00000000-0000-4000-8000-000000000001', 1, 0, true, true),
	('00000000-0000-4000-8000-000000000001', 2, 0, true, true);
INSERT INTO typed_parcel_moved_detail_boxes_item_sizes VALUES
	('00000000-0000-4000-8000-000000000001', 1, 1, 3),
	('00000000-0000-4000-8000-000000000001', 2, 1, 1);
INSERT INTO typed_parcel_moved_detail_tags VALUES
	('00000000-0000-4000-8000-000000000001', 1, 0, 'y'),
	('00000000-0000-4000-8000-000000000001', 2, 0, 'x');
INSERT INTO watch_sagas VALUES
	('01a2af7f-90b3-760d-b3ea-79dfb6e52fe3', 'delivery-watch', 'O-1', '{"asked":0}', 3740936442237759459, NULL);
INSERT INTO weighings VALUES
	('016f60fa-7010-76e9-a8fb-84f27f59335f', '2020-01-01 12:00:23.057026', NULL, 7, NULL, '2020-01-01 12:00:23.056902', 0, 7);
SELECT pg_catalog.setval('event_capture_global_position', 2, true);
SELECT pg_catalog.setval('event_store_global_position', 24, true);
SELECT pg_catalog.setval('read_model_capture_positions', 13, true);
ALTER TABLE ONLY account_summary
    ADD CONSTRAINT account_summary_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY aggregate_snapshots
    ADD CONSTRAINT aggregate_snapshots_pkey PRIMARY KEY (id);
ALTER TABLE ONLY all_types
    ADD CONSTRAINT all_types_pkey PRIMARY KEY (read_model_id);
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
ALTER TABLE ONLY daily_turnover
    ADD CONSTRAINT daily_turnover_pkey PRIMARY KEY (day);
ALTER TABLE ONLY event_capture_records
    ADD CONSTRAINT event_capture_records_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY event_store
    ADD CONSTRAINT event_store_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY groups
    ADD CONSTRAINT groups_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY high_water_mark_store
    ADD CONSTRAINT high_water_mark_store_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY note_totals__2
    ADD CONSTRAINT idx_85fefe63fd61caf436ff6d9e1c6443a3 PRIMARY KEY (read_model_id);
ALTER TABLE ONLY meter_events
    ADD CONSTRAINT meter_events_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY meter_snapshots
    ADD CONSTRAINT meter_snapshots_pkey PRIMARY KEY (id);
ALTER TABLE ONLY mirror
    ADD CONSTRAINT mirror_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY moontide_hlc_checkpoint
    ADD CONSTRAINT moontide_hlc_checkpoint_pkey PRIMARY KEY (node_key);
ALTER TABLE ONLY moontide_inbox_letters
    ADD CONSTRAINT moontide_inbox_letters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_inbox_parts
    ADD CONSTRAINT moontide_inbox_parts_pkey PRIMARY KEY (letter_id, part_no);
ALTER TABLE ONLY moontide_inbox
    ADD CONSTRAINT moontide_inbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_inbox_state
    ADD CONSTRAINT moontide_inbox_state_pkey PRIMARY KEY (inbox_name);
ALTER TABLE ONLY moontide_job_listeners
    ADD CONSTRAINT moontide_job_listeners_pkey PRIMARY KEY (listener);
ALTER TABLE ONLY moontide_jobs
    ADD CONSTRAINT moontide_jobs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_outbox_claims
    ADD CONSTRAINT moontide_outbox_claims_pkey PRIMARY KEY (outbox_name, row_id);
ALTER TABLE ONLY moontide_outbox_publishers
    ADD CONSTRAINT moontide_outbox_publishers_pkey PRIMARY KEY (publisher_name);
ALTER TABLE ONLY moontide_rebuilds
    ADD CONSTRAINT moontide_rebuilds_pkey PRIMARY KEY (projection);
ALTER TABLE ONLY moontide_schema
    ADD CONSTRAINT moontide_schema_pkey PRIMARY KEY (id);
ALTER TABLE ONLY moontide_typed_types
    ADD CONSTRAINT moontide_typed_types_pkey PRIMARY KEY (event_type);
ALTER TABLE ONLY moves
    ADD CONSTRAINT moves_pkey PRIMARY KEY (name);
ALTER TABLE ONLY note_totals
    ADD CONSTRAINT note_totals_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY order_status
    ADD CONSTRAINT order_status_pkey PRIMARY KEY (read_model_id);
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
ALTER TABLE ONLY paused
    ADD CONSTRAINT paused_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY read_model_capture_records
    ADD CONSTRAINT read_model_capture_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY read_model_epochs
    ADD CONSTRAINT read_model_epochs_pkey PRIMARY KEY (projection, read_model_key);
ALTER TABLE ONLY read_model_topics
    ADD CONSTRAINT read_model_topics_pkey PRIMARY KEY (topic);
ALTER TABLE ONLY renamed_steps
    ADD CONSTRAINT renamed_steps_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_deadlines
    ADD CONSTRAINT saga_deadlines_pkey PRIMARY KEY (id);
ALTER TABLE ONLY saga_instances
    ADD CONSTRAINT saga_instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY script_versions
    ADD CONSTRAINT script_versions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY seen
    ADD CONSTRAINT seen_pkey PRIMARY KEY (name);
ALTER TABLE ONLY topic_compaction
    ADD CONSTRAINT topic_compaction_pkey PRIMARY KEY (topic_name);
ALTER TABLE ONLY typed_parcel_moved_detail_boxes_item_sizes
    ADD CONSTRAINT typed_parcel_moved_detail_boxes_item_sizes_pkey PRIMARY KEY (event_id, event_item);
ALTER TABLE ONLY typed_parcel_moved_detail_boxes
    ADD CONSTRAINT typed_parcel_moved_detail_boxes_pkey PRIMARY KEY (event_id, event_item);
ALTER TABLE ONLY typed_parcel_moved_detail_tags
    ADD CONSTRAINT typed_parcel_moved_detail_tags_pkey PRIMARY KEY (event_id, event_item);
ALTER TABLE ONLY typed_parcel_moved
    ADD CONSTRAINT typed_parcel_moved_pkey PRIMARY KEY (event_id);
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
ALTER TABLE ONLY meter_events
    ADD CONSTRAINT uq_meter_events_id UNIQUE (id);
ALTER TABLE ONLY meter_events
    ADD CONSTRAINT uq_meter_events_sequence UNIQUE (aggregate_type, aggregate_id, sequence_no);
ALTER TABLE ONLY meter_snapshots
    ADD CONSTRAINT uq_meter_snapshots_sequence UNIQUE (aggregate_type, aggregate_id, snapshot_version, sequence_no);
ALTER TABLE ONLY outbox
    ADD CONSTRAINT uq_outbox UNIQUE (event_id, outbox_route);
ALTER TABLE ONLY read_model_capture_records
    ADD CONSTRAINT uq_read_model_capture_records_position UNIQUE (topic, topic_position);
ALTER TABLE ONLY renamed_steps
    ADD CONSTRAINT uq_renamed_steps UNIQUE (instance_id, step_name, round);
ALTER TABLE ONLY saga_deadlines
    ADD CONSTRAINT uq_saga_deadlines UNIQUE (saga_type, saga_id, name);
ALTER TABLE ONLY saga_instances
    ADD CONSTRAINT uq_saga_instances UNIQUE (saga_type, saga_id);
ALTER TABLE ONLY watch_sagas
    ADD CONSTRAINT uq_watch_sagas UNIQUE (saga_type, saga_id);
ALTER TABLE ONLY watch_sagas
    ADD CONSTRAINT watch_sagas_pkey PRIMARY KEY (id);
ALTER TABLE ONLY weighings
    ADD CONSTRAINT weighings_pkey PRIMARY KEY (event_id);
CREATE INDEX idx_account_summary_balance ON account_summary USING btree (balance);
CREATE UNIQUE INDEX idx_account_summary_iban ON account_summary USING btree (iban);
CREATE INDEX idx_ad09b723bf227d0eb0891c37b46ccd63 ON note_totals__2 USING btree (total);
CREATE INDEX idx_all_types_absent ON all_types USING btree (absent);
CREATE INDEX idx_all_types_at_time ON all_types USING btree (at_time);
CREATE INDEX idx_all_types_good ON all_types USING btree (good);
CREATE INDEX idx_all_types_grade ON all_types USING btree (grade);
CREATE UNIQUE INDEX idx_all_types_label ON all_types USING btree (label);
CREATE INDEX idx_all_types_on_day ON all_types USING btree (on_day);
CREATE INDEX idx_all_types_price ON all_types USING btree (price);
CREATE INDEX idx_all_types_ratio ON all_types USING btree (ratio);
CREATE INDEX idx_all_types_raw ON all_types USING btree (raw);
CREATE INDEX idx_all_types_ref ON all_types USING btree (ref);
CREATE INDEX idx_all_types_taken ON all_types USING btree (taken);
CREATE INDEX idx_all_types_total ON all_types USING btree (total);
CREATE INDEX idx_command_results_created_at ON command_results USING btree (created_at);
CREATE INDEX idx_consumer_skipped_messages_position ON consumer_skipped_messages USING btree (consumer_id, source_name, message_position);
CREATE INDEX idx_consumer_undelivered_messages_failed ON consumer_undelivered_messages USING btree (consumer_id, source_name) WHERE (failure_reason IS NOT NULL);
CREATE INDEX idx_event_capture_records_key ON event_capture_records USING btree (message_key, global_position);
CREATE INDEX idx_event_capture_records_partition ON event_capture_records USING btree (partition_key, global_position);
CREATE INDEX idx_event_store_partition ON event_store USING btree (partition_key, global_position);
CREATE INDEX idx_meter_events_partition ON meter_events USING btree (partition_key, global_position);
CREATE INDEX idx_moontide_inbox_age ON moontide_inbox USING btree (received_at);
CREATE INDEX idx_moontide_inbox_letters_age ON moontide_inbox_letters USING btree (arrival);
CREATE INDEX idx_moontide_jobs_due ON moontide_jobs USING btree (listener, status, due_at, id);
CREATE INDEX idx_moontide_jobs_event ON moontide_jobs USING btree (event_id);
CREATE INDEX idx_moontide_jobs_key ON moontide_jobs USING btree (ordering_key, (((listener)::text || ''::text)), status, created_at, id) WHERE ((ordering_key IS NOT NULL) AND ((status)::text <> 'done'::text));
CREATE INDEX idx_note_totals_notes ON note_totals USING btree (notes);
CREATE INDEX idx_note_totals_total ON note_totals USING btree (total);
CREATE INDEX idx_order_status_status ON order_status USING btree (status);
CREATE INDEX idx_order_status_total ON order_status USING btree (total);
CREATE INDEX idx_outbox_claim ON outbox USING btree (outbox_route, status, hlc, created_at, id);
CREATE INDEX idx_partition_members_instance_id ON partition_members USING btree (instance_id);
CREATE INDEX idx_partition_ownership_instance_id ON partition_ownership USING btree (instance_id);
CREATE INDEX idx_read_model_capture_records_key ON read_model_capture_records USING btree (topic, read_model_key, topic_position);
CREATE INDEX idx_read_model_capture_records_partition ON read_model_capture_records USING btree (topic, partition_key, topic_position);
CREATE INDEX idx_renamed_steps_alarm ON renamed_steps USING btree (saga_type, state) WHERE ((state)::text = ANY ((ARRAY['OVERDUE'::character varying, 'STUCK'::character varying])::text[]));
CREATE INDEX idx_renamed_steps_saga ON renamed_steps USING btree (saga_type, saga_id, step_no, round);
CREATE INDEX idx_saga_deadlines_due_at ON saga_deadlines USING btree (due_at);
CREATE INDEX idx_saga_deadlines_next ON saga_deadlines USING btree (saga_type, next_retry_at, id, partition_no);
CREATE INDEX idx_saga_instances_completed_at ON saga_instances USING btree (completed_at) WHERE (completed_at IS NOT NULL);
CREATE INDEX idx_script_versions_host_name ON script_versions USING btree (host_name, loaded_at);
CREATE INDEX idx_typed_parcel_moved_event_stored ON typed_parcel_moved USING btree (event_stored);
CREATE INDEX idx_watch_sagas_completed_at ON watch_sagas USING btree (completed_at) WHERE (completed_at IS NOT NULL);
CREATE INDEX idx_weighings_event_stored ON weighings USING btree (event_stored);
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT fk_consumer_checkpoints_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT fk_consumer_skipped_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT fk_consumer_undelivered_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
