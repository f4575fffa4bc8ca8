-- changeset attributes: splitStatements:false stripComments:false runOnChange:true
-- Appends events to one stream, in the caller's transaction, for writers in
-- any language: the rules are those of `moontide append`. Applied once for the
-- shared table and once for each aggregate type that has its own; the first
-- argument tells which one is meant:
--
--   SELECT * FROM moontide_append(NULL::event_store, 'bank.account', 'A-1',
--       'none', ARRAY['account.Opened'], ARRAY['{"iban": "DE02"}']::json[]);
--
-- expected: 'any', 'none' (the stream has no event yet) or the sequence number
-- of its last event, judged for the first new event.
-- The arrays have an element for each event; those with a default may be left
-- out, or hold NULLs. Payload and metadata are stored byte for byte. An id that
-- is there with the same content gives the first result and writes nothing;
-- where there is none, one is made.
--
-- With SET moontide.notify = 'on' (for a transaction, a session, a role or a
-- database) waiting hosts are told by NOTIFY when the transaction commits.
--
-- SQLSTATE 40001: another writer was faster, run the transaction again; MT001:
-- the stream is not where it was expected; MT002: the id stands for another
-- event; MT003: the database is an older copy; MT004: the table lacks a unique
-- key; MT005: the stream is closed; 22023: a value breaks its rule.
--
-- After a change, raise the version here and in schema_routine_state.sql.
CREATE OR REPLACE FUNCTION moontide_append(
    store          ${event_store_table},
    aggregate_type text,
    aggregate_id   text,
    expected       text,
    types          text[],
    payloads       json[],
    metadata       json[]        DEFAULT NULL,
    ids            uuid[]        DEFAULT NULL,
    revisions      integer[]     DEFAULT NULL,
    times          timestamptz[] DEFAULT NULL
) RETURNS TABLE (
    id              uuid,
    sequence_no     bigint,
    global_position bigint,
    repeated        boolean
)
LANGUAGE plpgsql
SET search_path FROM CURRENT
SET standard_conforming_strings = on
AS $append$
#variable_conflict use_column
-- moontide routine version 9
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
    stored      ${event_store_table}%ROWTYPE;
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
                                 || '${event_store_table}'::regclass::oid;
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
      FROM ${partition_metadata_table} AS m WHERE m.id = 1;

    -- Only the unique keys detect concurrent writers. A key on some of the
    -- columns is stricter, and the keys behind a view cannot be checked. The
    -- query is slow, so a session remembers its success.
    IF current_setting(checked, true) IS NULL
       OR current_setting(checked) NOT IN ('plain', 'other') THEN
        SELECT array_to_string(k.names, ', ') INTO missing_key
          FROM (VALUES ('{aggregate_type,aggregate_id,sequence_no}'::name[]),
                       ('{id}')) AS k (names)
          JOIN pg_catalog.pg_class AS c
            ON c.oid = '${event_store_table}'::regclass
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
            RAISE EXCEPTION 'table ${event_store_table} has no unique key on '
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
          WHERE c.oid = '${event_store_table}'::regclass;
    END IF;

    -- The transaction has its id before it draws a position: the high-water
    -- mark waits for ids.
    PERFORM pg_current_xact_id();
    IF (SELECT m.high_water_mark FROM ${high_water_mark_store_table} AS m
         WHERE m.topic_name = 'event-store')
       > (SELECT s.last_value FROM ${event_store_global_position_table} AS s)
    THEN
        RAISE EXCEPTION 'the event store ends below its high-water mark: this '
            'is an older copy of the database' USING ERRCODE = 'MT003';
    END IF;

    -- With tags, their locks come before the positions; see the script "tags".
    SELECT t.tgfoid INTO tag_guard FROM pg_catalog.pg_trigger AS t
     WHERE t.tgrelid = '${event_store_table}'::regclass
       AND t.tgname = 'moontide_tags';
    IF FOUND THEN
        EXECUTE format('SELECT %s($1, $2, $3)', tag_guard)
          USING types, revisions::bigint[], payloads;
    END IF;

    SELECT e.sequence_no, e.event_type = 'stream.Closed' INTO last_no, closed
      FROM ${event_store_table} AS e
     WHERE e.aggregate_type = of_type AND e.aggregate_id = of_id
     ORDER BY e.sequence_no DESC LIMIT 1;
    last_no := coalesce(last_no, -1);
    IF closed OR 'stream.Closed' = ANY (types) THEN
        IF has_table_privilege('${state_table}', 'SELECT') THEN
            closable := EXISTS (SELECT FROM ${state_table} AS s
                                 WHERE s.kind = 'closable' AND s.name = of_type);
        ELSE
            closable := moontide_is_closable(store, of_type);
        END IF;
    END IF;

    archived := ids IS NOT NULL AND EXISTS (
        SELECT FROM ${high_water_mark_store_table} AS m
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
            SELECT * INTO stored FROM ${event_store_table} AS e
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
                  FROM ${archived_events_table} AS x WHERE x.event_id = ids[number];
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
                -- The original of an erased event is a repeat. A writer that
                -- may not read the erased events gets the error below.
                IF rewritten IS NOT NULL
                   AND has_table_privilege('${erased_events_table}', 'SELECT') THEN
                    IF EXISTS (SELECT FROM ${erased_events_table} AS x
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
        position := nextval('${event_store_global_position_table}');
        -- A block with EXCEPTION is a subtransaction, and more than 64 of them
        -- in a transaction slow down every session of the server.
        inserted := false;
        IF current_setting(checked) = 'plain' THEN
            INSERT INTO ${event_store_table}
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
                INSERT INTO ${event_store_table}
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
            INSERT INTO ${closed_streams_table}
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
            'moontide_' || '${high_water_mark_store_table}'::regclass::oid, '');
    END IF;
END
$append$;

-- Whether an aggregate type has declared `closes`. It runs as its owner, so a
-- writer with its own type stream.Closed needs no privilege on the state table.
CREATE OR REPLACE FUNCTION moontide_is_closable(
    store ${event_store_table}, aggregate_type text
) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER
SET search_path = pg_catalog, pg_temp
AS $closable$
BEGIN
    RETURN EXISTS (SELECT FROM ${state_table} AS s
                    WHERE s.kind = 'closable' AND s.name = aggregate_type);
END
$closable$;

-- FROM CURRENT keeps "$user", which would name the schema of each caller.
DO $path$
DECLARE
    schemas CONSTANT text := (SELECT string_agg(quote_ident(s), ', ')
                                FROM unnest(current_schemas(false)) AS s);
BEGIN
    EXECUTE 'ALTER FUNCTION moontide_append(${event_store_table}, text, text, '
        'text, text[], json[], json[], uuid[], integer[], timestamptz[]) '
        'SET search_path = ' || schemas;
    EXECUTE 'ALTER FUNCTION moontide_is_closable(${event_store_table}, text) '
        'SET search_path = ' || schemas || ', pg_temp';
END
$path$;

-- Parses a time for `times` as the host does. A cast to timestamptz rounds the
-- fraction instead of truncating it, and accepts a time without an offset.
CREATE OR REPLACE FUNCTION moontide_time(given text) RETURNS timestamptz
LANGUAGE plpgsql IMMUTABLE STRICT
AS $time$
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
$time$;
