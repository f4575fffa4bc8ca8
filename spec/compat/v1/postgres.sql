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
        RAISE EXCEPTION 'aggregate_type takes 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF of_id IS NULL OR length(of_id) NOT BETWEEN 1 AND 255 THEN
        RAISE EXCEPTION 'aggregate_id takes 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF expected IS NULL OR expected !~ '^(any|none|[0-9]{1,18})$' THEN
        RAISE EXCEPTION 'expected is "any", "none" or a sequence number from 0'
            USING ERRCODE = '22023';
    END IF;
    IF coalesce(cardinality(payloads), 0) <> count_is
       OR coalesce(cardinality(metadata), count_is) <> count_is
       OR coalesce(cardinality(ids), count_is) <> count_is
       OR coalesce(cardinality(revisions), count_is) <> count_is
       OR coalesce(cardinality(times), count_is) <> count_is
    THEN
        RAISE EXCEPTION 'the arrays have different lengths'
            USING ERRCODE = '22023';
    END IF;
    -- FNV-1a of 32 bits over the bytes of the id, as every host computes it
    FOR i IN 0 .. octet_length(of_id) - 1 LOOP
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
            RAISE EXCEPTION 'event %: type takes 1 to 255 characters', number
                USING ERRCODE = '22023';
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
                RAISE EXCEPTION 'event %: not valid JSON: a string has half of '
                    'a surrogate pair', number USING ERRCODE = '22023';
            END IF;
            IF length(translate(document, '[{', '')) < length(document) - 512
               AND (SELECT max(d.depth) FROM (
                        SELECT sum(CASE WHEN b.sign IN ('[', '{') THEN 1
                                        ELSE -1 END) OVER (ORDER BY b.n)
                          FROM string_to_table(regexp_replace(document,
                                   '"(\\.|[^"\\])*"|[^][{}]+', '', 'g'), NULL)
                               WITH ORDINALITY AS b (sign, n)) AS d (depth))
                   > 512
            THEN
                RAISE EXCEPTION 'event %: JSON nests at most 512 levels', number
                    USING ERRCODE = '22023';
            END IF;
        END LOOP;
        revision := coalesce(revisions[number], 0);
        IF revision < 0 THEN
            RAISE EXCEPTION 'event %: revision is below 0', number
                USING ERRCODE = '22023';
        END IF;
        happened_at := coalesce(times[number], now_is);
        IF happened_at NOT BETWEEN '0001-01-01 00:00:00+00'
                               AND '9999-12-31 23:59:59.999999+00' THEN
            RAISE EXCEPTION 'event %: the time lies outside of the years 1 to '
                '9999', number USING ERRCODE = '22023';
        END IF;
        event_id := ids[number];
        IF event_id IS NOT NULL THEN
            SELECT * INTO stored FROM EVENT_STORE AS e
             WHERE e.id = event_id;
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
                        'another %', number, event_id, stored.global_position,
                        differs USING ERRCODE = 'MT002';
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
                'same time (%); run the transaction again', SQLERRM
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
        RAISE EXCEPTION 'aggregate_type takes 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF of_id IS NULL OR length(of_id) NOT BETWEEN 1 AND 255 THEN
        RAISE EXCEPTION 'aggregate_id takes 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF expected IS NULL OR expected !~ '^(any|none|[0-9]{1,18})$' THEN
        RAISE EXCEPTION 'expected is "any", "none" or a sequence number from 0'
            USING ERRCODE = '22023';
    END IF;
    IF coalesce(cardinality(payloads), 0) <> count_is
       OR coalesce(cardinality(metadata), count_is) <> count_is
       OR coalesce(cardinality(ids), count_is) <> count_is
       OR coalesce(cardinality(revisions), count_is) <> count_is
       OR coalesce(cardinality(times), count_is) <> count_is
    THEN
        RAISE EXCEPTION 'the arrays have different lengths'
            USING ERRCODE = '22023';
    END IF;
    -- FNV-1a of 32 bits over the bytes of the id, as every host computes it
    FOR i IN 0 .. octet_length(of_id) - 1 LOOP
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
            RAISE EXCEPTION 'event %: type takes 1 to 255 characters', number
                USING ERRCODE = '22023';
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
                RAISE EXCEPTION 'event %: not valid JSON: a string has half of '
                    'a surrogate pair', number USING ERRCODE = '22023';
            END IF;
            IF length(translate(document, '[{', '')) < length(document) - 512
               AND (SELECT max(d.depth) FROM (
                        SELECT sum(CASE WHEN b.sign IN ('[', '{') THEN 1
                                        ELSE -1 END) OVER (ORDER BY b.n)
                          FROM string_to_table(regexp_replace(document,
                                   '"(\\.|[^"\\])*"|[^][{}]+', '', 'g'), NULL)
                               WITH ORDINALITY AS b (sign, n)) AS d (depth))
                   > 512
            THEN
                RAISE EXCEPTION 'event %: JSON nests at most 512 levels', number
                    USING ERRCODE = '22023';
            END IF;
        END LOOP;
        revision := coalesce(revisions[number], 0);
        IF revision < 0 THEN
            RAISE EXCEPTION 'event %: revision is below 0', number
                USING ERRCODE = '22023';
        END IF;
        happened_at := coalesce(times[number], now_is);
        IF happened_at NOT BETWEEN '0001-01-01 00:00:00+00'
                               AND '9999-12-31 23:59:59.999999+00' THEN
            RAISE EXCEPTION 'event %: the time lies outside of the years 1 to '
                '9999', number USING ERRCODE = '22023';
        END IF;
        event_id := ids[number];
        IF event_id IS NOT NULL THEN
            SELECT * INTO stored FROM meter_events AS e
             WHERE e.id = event_id;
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
                        'another %', number, event_id, stored.global_position,
                        differs USING ERRCODE = 'MT002';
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
                'same time (%); run the transaction again', SQLERRM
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
CREATE TABLE moontide_schema (
    id smallint NOT NULL,
    version integer NOT NULL,
    installed_at timestamp with time zone NOT NULL,
    upgraded_at timestamp with time zone,
    CONSTRAINT moontide_schema_id_check CHECK ((id = 1))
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
INSERT INTO account_summary VALUES
	('A-1', '01a2ab8e-1039-7633-83eb-97a6ad7fd0cb', '{"balance":2000000,"iban":"DE01"}', 2000000, 'DE01');
INSERT INTO all_types VALUES
	('g', '01a2ab8e-1039-7633-a156-ba0ee28fa739', '{"at_time":"23:59:01","good":true,"grade":"b","label":"Zoë''s \\ 茶 🍵","large":9007199254740993,"on_day":"2019-02-28","place":{"city":"Köln"},"price":"12.50","ratio":0.25,"raw":"AP8=","ref":"00000000-0000-4000-8000-000000000001","sizes":[3,1],"tags":["x"],"taken":"2019-02-28T23:59:01.000001Z","total":40}', NULL, '23:59:01', true, 'b', 'Zoë''s \ 茶 🍵', '2019-02-28', 12.50, 0.25, '\x00ff', '00000000-0000-4000-8000-000000000001', '2019-02-28 23:59:01.000001', 40);
INSERT INTO command_results VALUES
	('016f60fa-1c62-7568-b325-652042f12a72', 'bank.account', 'A-1', 'open', '{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":0}}}', '2020-01-01 12:00:01.642238+00'),
	('00000000-0000-4000-8000-0000000000c1', 'bank.account', 'A-1', 'deposit', '{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":1}}}', '2020-01-01 12:00:01.750091+00'),
	('016f60fa-1d46-72e5-90ec-57ae83fe0840', 'bank.account', 'A-1', 'withdraw', '{"version":2,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":2}}}', '2020-01-01 12:00:01.865917+00'),
	('016f60fa-1dc2-7701-9fc3-74dede87a06b', 'bank.account', 'A-2', 'open', '{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":0}}}', '2020-01-01 12:00:01.996737+00'),
	('016f60fa-1ea8-77db-944e-ac03e0487de1', 'shop.order', 'O-1', 'place', '{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-1","sequence":0}}}', '2020-01-01 12:00:02.231162+00'),
	('016f60fa-1f1a-7444-b2c6-54cd2f00f262', 'shop.order', 'O-2', 'place', '{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-2","sequence":0}}}', '2020-01-01 12:00:02.338041+00'),
	('016f60fa-1f78-77d0-852c-5fe4218c2030', 'shop.order', 'O-3', 'place', '{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-3","sequence":0}}}', '2020-01-01 12:00:02.442757+00'),
	('016f60fa-2358-71b9-b5da-375e1f9e28e4', 'bank.account', 'A-2', 'close', '{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":1}}}', '2020-01-01 12:00:03.421735+00'),
	('016f60fa-23cb-72b8-ab28-49c3d7049b6b', 'meter', 'M-1', 'read', '{"version":0,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":0}}}', '2020-01-01 12:00:03.542482+00'),
	('016f60fa-2460-73a7-8dda-9371e2add364', 'meter', 'M-1', 'read', '{"version":1,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":1}}}', '2020-01-01 12:00:03.690778+00'),
	('016f60fa-24d8-7750-9563-2d67840fbc8c', 'meter', 'M-1', 'read', '{"version":2,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":2}}}', '2020-01-01 12:00:03.810925+00'),
	('016f60fa-292f-745e-88c9-d02002eefb7e', 'bank.account', 'A-1', 'deposit', '{"version":3,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":3}}}', '2020-01-01 12:00:04.918758+00');
INSERT INTO consumer_checkpoints VALUES
	('01a2ab8e-0986-7186-a0e4-d941710f116c', 'read-model:account-summary', 0, 9, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a0e4-d941710f116c', 'read-model:account-summary', 1, 9, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a1d2-c98882471ba0', 'event-store', 0, NULL, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a1d2-c98882471ba0', 'event-store', 1, NULL, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9949-f437ad1e44ee', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9949-f437ad1e44ee', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9a14-efcb28783e09', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9a14-efcb28783e09', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9b78-07e4e457ad12', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9b78-07e4e457ad12', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9c0c-95275af9f20e', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9c0c-95275af9f20e', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9da5-85a68011b395', 'event-store', 0, 18, NULL, NULL, 1),
	('01a2ab8e-0986-7186-9da5-85a68011b395', 'event-store', 1, 18, NULL, NULL, 1),
	('01a2ab8e-0986-7186-98af-85f012f0c130', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-98af-85f012f0c130', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9e97-8b3b93f443e8', 'event-capture', 0, 2, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9e97-8b3b93f443e8', 'event-capture', 1, 2, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9f9d-84848c53ac19', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-9f9d-84848c53ac19', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a23f-d00c6a124bd3', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a23f-d00c6a124bd3', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a366-11132e23e167', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a366-11132e23e167', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a473-850b5c885cf0', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a473-850b5c885cf0', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a560-a999e43415ea', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a560-a999e43415ea', 'event-store', 1, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a639-35c7cf3c59d8', 'event-store', 0, 18, NULL, NULL, NULL),
	('01a2ab8e-0986-7186-a639-35c7cf3c59d8', 'event-store', 1, 18, NULL, NULL, NULL);
INSERT INTO consumer_skipped_messages VALUES
	('7cbdba4f-d41d-8be8-b311-6064b7b02844', '01a2ab8e-0986-7186-a473-850b5c885cf0', 'event-store', 0, 17, 'M-1', false);
INSERT INTO consumer_undelivered_messages VALUES
	('01a2ab8e-1463-70a0-a9ae-fdeb19ba13ee', '01a2ab8e-0986-7186-a23f-d00c6a124bd3', 'event-store', 'M-1', 2103532980103391994, 17, 0, 'DEAD_LETTER_KEY', 1, NULL, 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:04.10395+00', false, '{"position":17,"id":"016f60fa-2460-73a7-8ee3-f7839cca79ef","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\",\"correlation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\"}","occurred_at":"2020-01-01T12:00:03.680447Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}'),
	('01a2ab8e-1463-70a0-aaed-9634b78047af', '01a2ab8e-0986-7186-a23f-d00c6a124bd3', 'event-store', 'M-1', 2103532980103391994, 18, 0, 'DEAD_LETTER_KEY', 0, NULL, NULL, '2020-01-01 12:00:04.10395+00', false, '{"position":18,"id":"016f60fa-24d8-7750-9678-2a9cecd24403","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-24d8-7750-9563-2d67840fbc8c\",\"correlation_id\":\"016f60fa-24d8-7750-9563-2d67840fbc8c\"}","occurred_at":"2020-01-01T12:00:03.800789Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}'),
	('01a2ab8e-1463-70a0-abe5-bbfd6069379f', '01a2ab8e-0986-7186-a366-11132e23e167', 'event-store', 'M-1', 2103532980103391994, 17, 0, 'DEAD_LETTER', 1, NULL, 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:04.116948+00', false, '{"position":17,"id":"016f60fa-2460-73a7-8ee3-f7839cca79ef","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\",\"correlation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\"}","occurred_at":"2020-01-01T12:00:03.680447Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}'),
	('01a2ab8e-1463-70a0-ad24-b799d6b80ee1', '01a2ab8e-0986-7186-a560-a999e43415ea', 'event-store', 'M-1', 2103532980103391994, 18, 0, 'WAITING', 0, NULL, NULL, '2020-01-01 12:00:04.138281+00', false, '{"position":18,"id":"016f60fa-24d8-7750-9678-2a9cecd24403","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-24d8-7750-9563-2d67840fbc8c\",\"correlation_id\":\"016f60fa-24d8-7750-9563-2d67840fbc8c\"}","occurred_at":"2020-01-01T12:00:03.800789Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}'),
	('01a2ab8e-1463-70a0-ae01-c4426349d161', '01a2ab8e-0986-7186-a639-35c7cf3c59d8', 'event-store', 'M-1', 2103532980103391994, 17, 0, 'FAILED', 1, '2020-01-01 13:00:04.145021+00', 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:04.145537+00', false, '{"position":17,"id":"016f60fa-2460-73a7-8ee3-f7839cca79ef","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\",\"correlation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\"}","occurred_at":"2020-01-01T12:00:03.680447Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}'),
	('01a2ab8e-1463-70a0-af31-dd930f22a246', '01a2ab8e-0986-7186-a639-35c7cf3c59d8', 'event-store', 'M-1', 2103532980103391994, 18, 0, 'WAITING', 0, NULL, NULL, '2020-01-01 12:00:04.145537+00', false, '{"position":18,"id":"016f60fa-24d8-7750-9678-2a9cecd24403","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-24d8-7750-9563-2d67840fbc8c\",\"correlation_id\":\"016f60fa-24d8-7750-9563-2d67840fbc8c\"}","occurred_at":"2020-01-01T12:00:03.800789Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}'),
	('01a2ab8e-1463-70a0-ac30-e5f2b0906f43', '01a2ab8e-0986-7186-a560-a999e43415ea', 'event-store', 'M-1', 2103532980103391994, 17, 0, 'HALTED', 1, NULL, 'error: handlers/variety.lua:17: unlucky', '2020-01-01 12:00:04.138281+00', false, '{"position":17,"id":"016f60fa-2460-73a7-8ee3-f7839cca79ef","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\",\"correlation_id\":\"016f60fa-2460-73a7-8dda-9371e2add364\"}","occurred_at":"2020-01-01T12:00:03.680447Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO consumers VALUES
	('01a2ab8e-0986-7186-98af-85f012f0c130', 'projection', 'account-summary', NULL, NULL, NULL, 'b_P6L4s_H2WGM76T0BdvSLgd,RkZ_hHpburSH3H2JsAQfv1G9,xK55L1Do4oGAU1G87LPFaelt,1.5Xn46OyYPONuGeXZIT2MJ_jA', '2020-01-01 12:00:01.214447+00'),
	('01a2ab8e-0986-7186-9949-f437ad1e44ee', 'projection', 'daily-turnover', NULL, NULL, NULL, 'KrPK6ajKEtgAwMPRjKcbC7g4,XCIDHYa7y_in2XgTWLCZQrit,QBA1yRiniOz_XDYS_K18pxSm,1.of0fCha3UylbMfE8L9zcnPd9', '2020-01-01 12:00:01.222266+00'),
	('01a2ab8e-0986-7186-9a14-efcb28783e09', 'saga', 'delivery-watch', NULL, NULL, NULL, NULL, '2020-01-01 12:00:01.224007+00'),
	('01a2ab8e-0986-7186-9b78-07e4e457ad12', 'listener', 'large-withdrawals', NULL, NULL, NULL, NULL, '2020-01-01 12:00:01.231064+00'),
	('01a2ab8e-0986-7186-9c0c-95275af9f20e', 'saga', 'order-fulfilment', NULL, NULL, NULL, NULL, '2020-01-01 12:00:01.245818+00'),
	('01a2ab8e-0986-7186-9e97-8b3b93f443e8', 'projection', 'samples', NULL, NULL, NULL, 'LfMgnsguGQDLVXhvo1SH7xci,yGWFIc33_9mJoJOXKgQ2MwM6,iFe3jgzZAu1ABx5CEnmw8Pth,4.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.258259+00'),
	('01a2ab8e-0986-7186-9f9d-84848c53ac19', 'projection', 'groups', NULL, NULL, NULL, 'A4NPAWIVxqSScvh3UdgmGwxm,H9DgfjwA2-cU_Kh8kCWiOXNO,MbpXI-i4lO8qGSAU78y_N0pk,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.265236+00'),
	('01a2ab8e-0986-7186-a0e4-d941710f116c', 'projection', 'mirror', NULL, NULL, NULL, '9rKySxido5iyoHuvRmxx6RIt,RkZ_hHpburSH3H2JsAQfv1G9,7b5vKpg2THZmT7-3IPzPaivj,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.286315+00'),
	('01a2ab8e-0986-7186-a23f-d00c6a124bd3', 'projection', 'blocked', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.298272+00'),
	('01a2ab8e-0986-7186-a366-11132e23e167', 'projection', 'buried', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.306305+00'),
	('01a2ab8e-0986-7186-a473-850b5c885cf0', 'projection', 'skipping', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.310534+00'),
	('01a2ab8e-0986-7186-a639-35c7cf3c59d8', 'projection', 'retrying', NULL, NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.32313+00'),
	('01a2ab8e-0986-7186-a1d2-c98882471ba0', 'projection', 'paused', 'PAUSED', NULL, NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,db_8TVr4xQWWVFIL2TX8PGEU,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:01.522425+00'),
	('01a2ab8e-0986-7186-9da5-85a68011b395', 'projection', 'order-status', NULL, NULL, 1, 'FWXJlDgt2OP1Sfuvzk1DHVRp,9xpGzGOHs-3zBnMmepeLUZgJ,pLtzksXlql-zT4Sja2K0-F0P,1.qjmIzMCdecsIFhIyL2tDAVQI', '2020-01-01 12:00:03.327979+00'),
	('01a2ab8e-0986-7186-a560-a999e43415ea', 'projection', 'halted', 'HALTED', 'APPLY_ERROR', NULL, 'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL', '2020-01-01 12:00:04.477923+00');
INSERT INTO daily_turnover VALUES
	('2020-01-01', 4000000, 2);
INSERT INTO event_capture_records VALUES
	('016f60fa-1e19-721c-b1b3-a71b17218715', 1, 1, 'sample.Taken', 0, '{"amount":4,"junk":1}', NULL, '2020-01-01 12:00:02.073156+00', NULL),
	('01a2ab8e-1039-7633-85a1-5d8948975d00', 2, 0, 'watch.LargeWithdrawal', 0, '{"account":"A-1","amount":1000000}', '{"causation_id":"016f60fa-1d46-72e5-91c2-a30349a0e284","correlation_id":"016f60fa-1d46-72e5-90ec-57ae83fe0840"}', '2020-01-01 12:00:03.047297+00', 'A-1');
INSERT INTO event_store VALUES
	('016f60fa-1c62-7568-b4d7-d9d47fc8db91', 'A-1', 'bank.account', 0, 'account.Opened', 0, '{"iban":"DE01"}', '{"causation_id":"016f60fa-1c62-7568-b325-652042f12a72","correlation_id":"016f60fa-1c62-7568-b325-652042f12a72"}', '2020-01-01 12:00:01.634507+00', 0, 1),
	('016f60fa-1cca-765d-b896-5b37a743c93f', 'A-1', 'bank.account', 1, 'account.Deposited', 0, '{"amount":3000000}', '{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}', '2020-01-01 12:00:01.738818+00', 0, 2),
	('016f60fa-1d46-72e5-91c2-a30349a0e284', 'A-1', 'bank.account', 2, 'account.Withdrawn', 0, '{"amount":1000000}', '{"by":"Zoë","causation_id":"016f60fa-1d46-72e5-90ec-57ae83fe0840","correlation_id":"016f60fa-1d46-72e5-90ec-57ae83fe0840"}', '2020-01-01 12:00:01.862975+00', 0, 3),
	('016f60fa-1dc2-7701-a061-b7307a60edac', 'A-2', 'bank.account', 0, 'account.Opened', 0, '{"iban":"DE02"}', '{"causation_id":"016f60fa-1dc2-7701-9fc3-74dede87a06b","correlation_id":"016f60fa-1dc2-7701-9fc3-74dede87a06b"}', '2020-01-01 12:00:01.986424+00', 1, 4),
	('016f60fa-1ea8-77db-95d6-83eb96f4744d', 'O-1', 'shop.order', 0, 'order.Placed', 0, '{"customer":"Ada","item":"tea","order_id":"O-1","total":450}', '{"causation_id":"016f60fa-1ea8-77db-944e-ac03e0487de1","correlation_id":"016f60fa-1ea8-77db-944e-ac03e0487de1"}', '2020-01-01 12:00:02.216374+00', 0, 5),
	('016f60fa-1f1a-7444-b376-b72a7f077b8d', 'O-2', 'shop.order', 0, 'order.Placed', 0, '{"customer":"Ada","item":"tea","order_id":"O-2","total":450}', '{"causation_id":"016f60fa-1f1a-7444-b2c6-54cd2f00f262","correlation_id":"016f60fa-1f1a-7444-b2c6-54cd2f00f262"}', '2020-01-01 12:00:02.330478+00', 1, 6),
	('016f60fa-1f78-77d0-869e-e71624139839', 'O-3', 'shop.order', 0, 'order.Placed', 0, '{"customer":"Ada","item":"tea","order_id":"O-3","total":450}', '{"causation_id":"016f60fa-1f78-77d0-852c-5fe4218c2030","correlation_id":"016f60fa-1f78-77d0-852c-5fe4218c2030"}', '2020-01-01 12:00:02.424535+00', 0, 7),
	('016f60fa-1fec-708e-a30b-0281e92d39ec', 'O-1', 'service', 0, 'payment.Authorized', 0, '{"order_id":"O-1","authorization":"auth-O-1"}', NULL, '2020-01-01 12:00:02.54002+00', 0, 8),
	('016f60fa-1fec-708e-a421-7cffd6ff8ac6', 'O-1', 'service', 1, 'stock.Reserved', 0, '{"order_id":"O-1","authorization":"auth-O-1"}', NULL, '2020-01-01 12:00:02.54002+00', 0, 9),
	('016f60fa-1fec-708e-a5fa-d07d0e21038e', 'O-1', 'service', 2, 'shipment.Accepted', 0, '{"order_id":"O-1","authorization":"auth-O-1"}', NULL, '2020-01-01 12:00:02.54002+00', 0, 10),
	('016f60fa-2078-7470-a9ad-4f39297be306', 'O-2', 'service', 0, 'payment.Authorized', 0, '{"order_id":"O-2","authorization":"auth-O-2"}', NULL, '2020-01-01 12:00:02.68058+00', 1, 11),
	('016f60fa-20de-74f0-9648-2b2cd5506160', 'O-3', 'service', 0, 'payment.Authorized', 0, '{"order_id":"O-3","authorization":"auth-O-3"}', NULL, '2020-01-01 12:00:02.782907+00', 0, 12),
	('016f60fa-20de-74f0-97f6-07caad146039', 'O-3', 'service', 1, 'stock.SoldOut', 0, '{"order_id":"O-3","authorization":"auth-O-3"}', NULL, '2020-01-01 12:00:02.782907+00', 0, 13),
	('01a2ab8e-1039-7633-8a45-f862c3b5cea9', 'O-1', 'shop.order', 1, 'order.Completed', 0, '{"order_id":"O-1"}', '{"causation_id":"016f60fa-1fec-708e-a5fa-d07d0e21038e","correlation_id":"016f60fa-1fec-708e-a5fa-d07d0e21038e","saga_id":"O-1","saga_type":"order-fulfilment"}', '2020-01-01 12:00:03.062597+00', 0, 14),
	('016f60fa-2358-71b9-b69f-46527659761c', 'A-2', 'bank.account', 1, 'account.Closed', 0, '{}', '{"causation_id":"016f60fa-2358-71b9-b5da-375e1f9e28e4","correlation_id":"016f60fa-2358-71b9-b5da-375e1f9e28e4"}', '2020-01-01 12:00:03.416327+00', 1, 15),
	('016f60fa-292f-745e-893d-a1215eb32caa', 'A-1', 'bank.account', 3, 'account.Deposited', 0, '{"amount":5}', '{"causation_id":"016f60fa-292f-745e-88c9-d02002eefb7e","correlation_id":"016f60fa-292f-745e-88c9-d02002eefb7e"}', '2020-01-01 12:00:04.911839+00', 0, 19);
INSERT INTO groups VALUES
	('group-0', '01a2ab8e-1463-70a0-a75e-5578cce01726', '{"total":26}'),
	('group-1', '01a2ab8e-1463-70a0-a5b9-897fed2e3251', '{"total":13}'),
	('all', '016f60fa-28aa-75c6-9de0-a4f3dbf43671', '{"total":39}');
INSERT INTO high_water_mark_store VALUES
	('event-capture', 2, NULL, NULL, 0, NULL, NULL),
	('event-store', 18, NULL, NULL, 0, NULL, NULL),
	('read-model-topics', 9, NULL, NULL, 0, NULL, NULL);
INSERT INTO meter_events VALUES
	('016f60fa-23cb-72b8-aca8-abba23b4690a', 'M-1', 'meter', 0, 'meter.Read', 0, '{"before":0,"n":12}', '{"causation_id":"016f60fa-23cb-72b8-ab28-49c3d7049b6b","correlation_id":"016f60fa-23cb-72b8-ab28-49c3d7049b6b"}', '2020-01-01 12:00:03.531688+00', 0, 16),
	('016f60fa-2460-73a7-8ee3-f7839cca79ef', 'M-1', 'meter', 1, 'meter.Read', 0, '{"before":12,"n":13}', '{"causation_id":"016f60fa-2460-73a7-8dda-9371e2add364","correlation_id":"016f60fa-2460-73a7-8dda-9371e2add364"}', '2020-01-01 12:00:03.680447+00', 0, 17),
	('016f60fa-24d8-7750-9678-2a9cecd24403', 'M-1', 'meter', 2, 'meter.Read', 0, '{"before":25,"n":14}', '{"causation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c","correlation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c"}', '2020-01-01 12:00:03.800789+00', 0, 18);
INSERT INTO meter_snapshots VALUES
	('016f60fa-24d8-7750-97b1-0379c805d52c', 'M-1', 'meter', 1, 3, '{"total":25}', '2020-01-01 12:00:03.800789+00');
INSERT INTO mirror VALUES
	('A-1', '01a2ab8e-1039-7633-a52b-05e815de583a', '{"balance":2000000}');
INSERT INTO moontide_schema VALUES
	(1, 1, '2026-12-25 04:55:41.96466+00', NULL);
INSERT INTO order_status VALUES
	('O-2', '01a2ab8e-1463-70a0-a1c2-757f974ef9d9', '{"status":"paid","total":450}', 'paid', 450),
	('O-3', '01a2ab8e-1463-70a0-a299-8261eacd555d', '{"status":"paid","total":450}', 'paid', 450),
	('O-1', '01a2ab8e-1463-70a0-a0c9-80d0ddfb4a1f', '{"status":"completed","total":450}', 'completed', 450);
INSERT INTO outbox VALUES
	('01a2ab8e-1039-7633-95f4-b0119af10fe1', 'payments', 'a9ef96a1-2e9f-5b83-88d9-03ca3b9e709c', 'payment.Authorize', NULL, NULL, '016f60fa-1ea8-77db-944e-ac03e0487de1', '016f60fa-1ea8-77db-95d6-83eb96f4744d', '2020-01-01 12:00:03.062521+00', '{"amount":450,"order_id":"O-1"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-1', NULL, NULL, NULL, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-9607-f75084bd4b15', 'payments', '932fc87e-7d46-5112-ad32-03734c16802c', 'payment.Authorize', NULL, NULL, '016f60fa-1f1a-7444-b2c6-54cd2f00f262', '016f60fa-1f1a-7444-b376-b72a7f077b8d', '2020-01-01 12:00:03.062544+00', '{"amount":450,"order_id":"O-2"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-2', NULL, NULL, NULL, NULL, '{"saga_id":"O-2","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-973e-8679b6af2f43', 'payments', '3dceb0b1-fc43-50f3-8a79-2c708c80b6d3', 'payment.Authorize', NULL, NULL, '016f60fa-1f78-77d0-852c-5fe4218c2030', '016f60fa-1f78-77d0-869e-e71624139839', '2020-01-01 12:00:03.062552+00', '{"amount":450,"order_id":"O-3"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-3', NULL, NULL, NULL, NULL, '{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-98eb-bc55cca45c0e', 'warehouse', 'bf761929-47d4-57c3-9b7d-8f92a70948d5', 'stock.Reserve', NULL, NULL, '016f60fa-1fec-708e-a30b-0281e92d39ec', '016f60fa-1fec-708e-a30b-0281e92d39ec', '2020-01-01 12:00:03.062561+00', '{"item":"tea","order_id":"O-1"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-1', NULL, NULL, NULL, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-99d2-f5351a8de865', 'carrier', '521b85b6-8cc0-5bd5-b2a1-11ccdf65ac7c', 'shipment.Request', NULL, NULL, '016f60fa-1fec-708e-a421-7cffd6ff8ac6', '016f60fa-1fec-708e-a421-7cffd6ff8ac6', '2020-01-01 12:00:03.062571+00', '{"customer":"Ada","order_id":"O-1"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-1', NULL, NULL, NULL, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"shipment","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-9a68-4e3cc5eaf4c4', 'mail', '6c86fe81-349b-56e4-be93-d372149304c7', 'mail.ConfirmOrder', NULL, NULL, '016f60fa-1fec-708e-a5fa-d07d0e21038e', '016f60fa-1fec-708e-a5fa-d07d0e21038e', '2020-01-01 12:00:03.062577+00', '{"customer":"Ada","order_id":"O-1"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-1', NULL, NULL, NULL, NULL, '{"saga_id":"O-1","saga_type":"order-fulfilment","step":"confirmation","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-9b2c-b22ce0d45eee', 'warehouse', '3017705a-af5f-5c1c-8698-790adb7395a7', 'stock.Reserve', NULL, NULL, '016f60fa-2078-7470-a9ad-4f39297be306', '016f60fa-2078-7470-a9ad-4f39297be306', '2020-01-01 12:00:03.064262+00', '{"item":"tea","order_id":"O-2"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-2', NULL, NULL, NULL, NULL, '{"saga_id":"O-2","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-9c74-0067ac019ac7', 'warehouse', 'ebfd7f11-9f97-58bb-977f-2eb1b377992b', 'stock.Reserve', NULL, NULL, '016f60fa-20de-74f0-9648-2b2cd5506160', '016f60fa-20de-74f0-9648-2b2cd5506160', '2020-01-01 12:00:03.064279+00', '{"item":"tea","order_id":"O-3"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-3', NULL, NULL, NULL, NULL, '{"saga_id":"O-3","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}'),
	('01a2ab8e-1039-7633-9d4c-a3bd348ffe3b', 'payments', '49c9ec33-8e85-5cf2-9e60-05c66a885245', 'payment.Void', NULL, NULL, '016f60fa-20de-74f0-97f6-07caad146039', '016f60fa-20de-74f0-97f6-07caad146039', '2020-01-01 12:00:03.064292+00', '{"authorization":"auth-O-3","order_id":"O-3"}', 'pending', '2020-01-01 12:00:03.068405+00', NULL, NULL, NULL, 0, '2020-01-01 12:00:03.068405+00', 'O-3', NULL, NULL, NULL, NULL, '{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"compensation","round":1}');
INSERT INTO partition_metadata VALUES
	(1, 2);
INSERT INTO partition_ownership VALUES
	('listener', 'large-withdrawals', 0, NULL, 4),
	('listener', 'large-withdrawals', 1, NULL, 4),
	('projection', 'account-summary', 0, NULL, 4),
	('projection', 'account-summary', 1, NULL, 4),
	('projection', 'blocked', 0, NULL, 4),
	('projection', 'blocked', 1, NULL, 4),
	('projection', 'buried', 0, NULL, 4),
	('projection', 'buried', 1, NULL, 4),
	('projection', 'daily-turnover', 0, NULL, 4),
	('projection', 'daily-turnover', 1, NULL, 4),
	('projection', 'groups', 0, NULL, 4),
	('projection', 'groups', 1, NULL, 4),
	('projection', 'halted', 0, NULL, 4),
	('projection', 'halted', 1, NULL, 4),
	('projection', 'mirror', 0, NULL, 4),
	('projection', 'mirror', 1, NULL, 4),
	('projection', 'order-status', 0, NULL, 4),
	('projection', 'order-status', 1, NULL, 4),
	('projection', 'paused', 0, NULL, 4),
	('projection', 'paused', 1, NULL, 4),
	('projection', 'retrying', 0, NULL, 4),
	('projection', 'retrying', 1, NULL, 4),
	('projection', 'samples', 0, NULL, 4),
	('projection', 'samples', 1, NULL, 4),
	('projection', 'skipping', 0, NULL, 4),
	('projection', 'skipping', 1, NULL, 4),
	('saga', 'delivery-watch', 0, NULL, 4),
	('saga', 'delivery-watch', 1, NULL, 4),
	('saga', 'order-fulfilment', 0, NULL, 4),
	('saga', 'order-fulfilment', 1, NULL, 4);
INSERT INTO read_model_capture_records VALUES
	('01a2ab8e-1039-7633-83eb-97a6ad7fd0cb', 'account-summary', 1, 0, 'A-1', 'account-summary', 0, '{"balance":2000000,"iban":"DE01"}', '{"by":"Zoë","causation_id":"016f60fa-1d46-72e5-90ec-57ae83fe0840","correlation_id":"016f60fa-1d46-72e5-90ec-57ae83fe0840"}', 1, false, '2020-01-01 12:00:03.014376+00'),
	('01a2ab8e-1463-70a0-9fdb-dada3c701250', 'account-summary', 3, 1, 'A-2', 'account-summary', 0, '{"balance":0,"iban":"DE02"}', '{"causation_id":"016f60fa-2358-71b9-b5da-375e1f9e28e4","correlation_id":"016f60fa-2358-71b9-b5da-375e1f9e28e4"}', 1, true, '2020-01-01 12:00:04.060616+00'),
	('01a2ab8e-1463-70a0-a5b9-897fed2e3251', 'groups', 6, 0, 'group-1', 'groups', 0, '{"total":13}', '{"causation_id":"016f60fa-2460-73a7-8dda-9371e2add364","correlation_id":"016f60fa-2460-73a7-8dda-9371e2add364"}', 1, false, '2020-01-01 12:00:04.095317+00'),
	('01a2ab8e-1463-70a0-a75e-5578cce01726', 'groups', 8, 1, 'group-0', 'groups', 0, '{"total":26}', '{"causation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c","correlation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c"}', 1, false, '2020-01-01 12:00:04.095317+00'),
	('01a2ab8e-1463-70a0-a845-e04e6c48719c', 'groups', 9, 0, 'all', 'groups', 0, '{"total":39}', '{"causation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c","correlation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c"}', 1, false, '2020-01-01 12:00:04.095317+00'),
	('016f60fa-289f-7236-a11a-b1494b877c5d', 'groups', 10, 0, 'all', 'groups', 0, '{"total":39}', NULL, 1, true, '2020-01-01 12:00:04.767651+00'),
	('016f60fa-28aa-75c6-9b32-3a37deaae6cc', 'groups', 11, 0, 'all', 'groups', 0, '{"total":12}', '{"causation_id":"016f60fa-23cb-72b8-ab28-49c3d7049b6b","correlation_id":"016f60fa-23cb-72b8-ab28-49c3d7049b6b"}', 1, false, '2020-01-01 12:00:04.778628+00'),
	('016f60fa-28aa-75c6-9cc2-b42caafb07f7', 'groups', 12, 0, 'all', 'groups', 0, '{"total":25}', '{"causation_id":"016f60fa-2460-73a7-8dda-9371e2add364","correlation_id":"016f60fa-2460-73a7-8dda-9371e2add364"}', 1, false, '2020-01-01 12:00:04.778628+00'),
	('016f60fa-28aa-75c6-9de0-a4f3dbf43671', 'groups', 13, 0, 'all', 'groups', 0, '{"total":39}', '{"causation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c","correlation_id":"016f60fa-24d8-7750-9563-2d67840fbc8c"}', 1, false, '2020-01-01 12:00:04.778628+00');
INSERT INTO read_model_epochs VALUES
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
	('groups', '2020-01-01 12:00:01.275826+00', NULL, '2020-01-01 12:00:01.363037+00', NULL),
	('account-summary', '2020-01-01 12:00:01.282578+00', NULL, '2020-01-01 12:00:01.388104+00', NULL);
INSERT INTO renamed_steps VALUES
	('01a2ab8e-1039-7633-8b84-de809434b724', '01a2ab8e-1039-7633-865f-998a8dd98ca8', 'order-fulfilment', 'O-1', 1, 'payment', 1, 'SUCCEEDED', 'a9ef96a1-2e9f-5b83-88d9-03ca3b9e709c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:03.062483+00', '2020-01-01 12:00:03.062554+00', NULL, NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-8c42-5c7818890a17', '01a2ab8e-1039-7633-865f-998a8dd98ca8', 'order-fulfilment', 'O-1', 2, 'stock', 1, 'SUCCEEDED', 'bf761929-47d4-57c3-9b7d-8f92a70948d5', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:03.062554+00', '2020-01-01 12:00:03.062563+00', NULL, NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-8dac-d6f37f675d0a', '01a2ab8e-1039-7633-865f-998a8dd98ca8', 'order-fulfilment', 'O-1', 3, 'shipment', 1, 'SUCCEEDED', '521b85b6-8cc0-5bd5-b2a1-11ccdf65ac7c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:03.062563+00', '2020-01-01 12:00:03.062572+00', NULL, NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-8e39-2c0a65aa142d', '01a2ab8e-1039-7633-865f-998a8dd98ca8', 'order-fulfilment', 'O-1', 4, 'confirmation', 1, 'SUCCEEDED', '6c86fe81-349b-56e4-be93-d372149304c7', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:03.062572+00', '2020-01-01 12:00:03.062572+00', NULL, NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-8f2f-8c71bae1bd82', '01a2ab8e-1039-7633-870b-4db5efc14b58', 'order-fulfilment', 'O-2', 1, 'payment', 1, 'SUCCEEDED', '932fc87e-7d46-5112-ad32-03734c16802c', NULL, 1, 0, NULL, NULL, NULL, '2020-01-01 12:00:03.062538+00', '2020-01-01 12:00:03.064236+00', NULL, NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-907c-badcf84d02f8', '01a2ab8e-1039-7633-870b-4db5efc14b58', 'order-fulfilment', 'O-2', 2, 'stock', 1, 'SENT', '3017705a-af5f-5c1c-8698-790adb7395a7', NULL, 1, 0, '{"item":"tea","order_id":"O-2"}', '2020-01-01 12:05:03.064187+00', NULL, '2020-01-01 12:00:03.064236+00', NULL, NULL, NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-91ec-2efe3d46ff1a', '01a2ab8e-1039-7633-8845-0f6d4ca98130', 'order-fulfilment', 'O-3', 1, 'payment', 1, 'COMPENSATING', '3dceb0b1-fc43-50f3-8a79-2c708c80b6d3', '49c9ec33-8e85-5cf2-9e60-05c66a885245', 1, 1, '{"authorization":"auth-O-3","order_id":"O-3"}', '2020-01-01 12:10:03.064215+00', NULL, '2020-01-01 12:00:03.062547+00', '2020-01-01 12:00:03.064267+00', '2020-01-01 12:00:03.064286+00', NULL, '2020-01-01 12:00:03.064295+00'),
	('01a2ab8e-1039-7633-92d4-4c4384e4cde6', '01a2ab8e-1039-7633-8845-0f6d4ca98130', 'order-fulfilment', 'O-3', 2, 'stock', 1, 'FAILED', 'ebfd7f11-9f97-58bb-977f-2eb1b377992b', NULL, 1, 0, NULL, NULL, 'stock.SoldOut', '2020-01-01 12:00:03.064267+00', '2020-01-01 12:00:03.064286+00', NULL, NULL, '2020-01-01 12:00:03.064295+00');
INSERT INTO saga_deadlines VALUES
	('01a2ab8e-1039-7633-931e-ced0c75b4eb8', 'order-fulfilment', 'O-2', 'moontide:step', '01a2ab8e-1039-7633-870b-4db5efc14b58', '2020-01-01 12:05:03.064187+00', '{"step":"stock","round":1,"state":"SENT"}', '{"correlation_id":"016f60fa-2078-7470-a9ad-4f39297be306","causation_id":"016f60fa-2078-7470-a9ad-4f39297be306","saga_id":"O-2","saga_type":"order-fulfilment"}', 1, 'PENDING', 0, '2020-01-01 12:05:03.064187+00', NULL),
	('01a2ab8e-1039-7633-945e-2b8cce9a3c5e', 'order-fulfilment', 'O-3', 'moontide:step', '01a2ab8e-1039-7633-8845-0f6d4ca98130', '2020-01-01 12:10:03.064215+00', '{"step":"payment","round":1,"state":"COMPENSATING"}', '{"correlation_id":"016f60fa-20de-74f0-97f6-07caad146039","causation_id":"016f60fa-20de-74f0-97f6-07caad146039","saga_id":"O-3","saga_type":"order-fulfilment"}', 0, 'PENDING', 0, '2020-01-01 12:10:03.064215+00', NULL),
	('01a2ab8e-1039-7633-a3b5-163911c9077e', 'delivery-watch', 'O-1', 'delivery', '01a2ab8e-1039-7633-a283-8b0f8c793342', '2020-01-08 12:00:03.131969+00', NULL, '{"causation_id":"01a2ab8e-1039-7633-8a45-f862c3b5cea9","correlation_id":"016f60fa-1fec-708e-a5fa-d07d0e21038e","saga_id":"O-1","saga_type":"delivery-watch"}', 0, 'PENDING', 0, '2020-01-08 12:00:03.131969+00', NULL);
INSERT INTO saga_instances VALUES
	('01a2ab8e-1039-7633-865f-998a8dd98ca8', 'order-fulfilment', 'O-1', '{"authorization":"auth-O-1","customer":"Ada","item":"tea","total":450}', 459254507379461288, '2020-01-01 12:00:03.064216+00'),
	('01a2ab8e-1039-7633-870b-4db5efc14b58', 'order-fulfilment', 'O-2', '{"authorization":"auth-O-2","customer":"Ada","item":"tea","total":450}', 507584826816154456, NULL),
	('01a2ab8e-1039-7633-8845-0f6d4ca98130', 'order-fulfilment', 'O-3', '{"authorization":"auth-O-3","customer":"Ada","item":"tea","total":450}', 595899487808487728, NULL),
	('01a2ab8e-1039-7633-a283-8b0f8c793342', 'delivery-watch', 'O-1', '{"asked":0}', 2486984318136169282, NULL);
INSERT INTO script_versions VALUES
	('016f60fa-276b-7525-9c18-effa09db533d', '01a2ab8e-1611-706d-98fe-dda125b865b3', 'old-host', 'CT5XVM_jOP4Bfw1YJ1RNQGMG', 'LIVE', '2026-12-25 04:55:45.459441+00', NULL, 'handlers/account.lua added, handlers/account_summary.lua added, handlers/daily_turnover.lua added, handlers/delivery_watch.lua added, handlers/large_withdrawals.lua added, handlers/order.lua added, handlers/order_fulfilment.lua added, handlers/order_status.lua added, handlers/publishers.lua added, handlers/variety.lua added, sql/daily_turnover.sql added, sql/seen.sql added; projection ''account-summary'' added, sql_projection ''daily-turnover'' added, saga ''delivery-watch'' added, listener ''large-withdrawals'' added, saga ''order-fulfilment'' added, projection ''order-status'' added, projection ''samples'' added, projection ''groups'' added, projection ''mirror'' added, projection ''paused'' added, sql_projection ''blocked'' added, sql_projection ''buried'' added, sql_projection ''skipping'' added, sql_projection ''halted'' added, sql_projection ''retrying'' added', NULL);
INSERT INTO seen VALUES
	('blocked', 12),
	('buried', 1214),
	('skipping', 1214),
	('halted', 12),
	('retrying', 12);
INSERT INTO topic_compaction VALUES
	('read-model:account-summary', 9),
	('read-model:groups', 9);
SELECT pg_catalog.setval('event_capture_global_position', 2, true);
SELECT pg_catalog.setval('event_store_global_position', 19, true);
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
ALTER TABLE ONLY meter_events
    ADD CONSTRAINT meter_events_pkey PRIMARY KEY (global_position);
ALTER TABLE ONLY meter_snapshots
    ADD CONSTRAINT meter_snapshots_pkey PRIMARY KEY (id);
ALTER TABLE ONLY mirror
    ADD CONSTRAINT mirror_pkey PRIMARY KEY (read_model_id);
ALTER TABLE ONLY moontide_schema
    ADD CONSTRAINT moontide_schema_pkey PRIMARY KEY (id);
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
CREATE INDEX idx_account_summary_balance ON account_summary USING btree (balance);
CREATE UNIQUE INDEX idx_account_summary_iban ON account_summary USING btree (iban);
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
ALTER TABLE ONLY consumer_checkpoints
    ADD CONSTRAINT fk_consumer_checkpoints_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_skipped_messages
    ADD CONSTRAINT fk_consumer_skipped_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
ALTER TABLE ONLY consumer_undelivered_messages
    ADD CONSTRAINT fk_consumer_undelivered_messages_consumer FOREIGN KEY (consumer_id) REFERENCES consumers(id);
