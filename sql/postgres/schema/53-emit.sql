-- changeset attributes: splitStatements:false stripComments:false runOnChange:true
-- Writes one captured event in the caller's transaction, under the rules of
-- `moontide emit`:
--
--   SELECT * FROM moontide_emit('mail.Bounced', '{"to": "a@example.com"}', 'U-1')
--
-- Payload and metadata are stored byte for byte. An id that is stored with the
-- same content returns the first result and writes nothing. The SQLSTATEs and
-- moontide.notify are those of moontide_append.
--
-- After a change, raise the version here and in schema_emit_state.sql.
CREATE OR REPLACE FUNCTION ${emit_routine}(
    type        text,
    payload     json,
    key         text        DEFAULT NULL,
    metadata    json        DEFAULT NULL,
    event_id    uuid        DEFAULT NULL,
    revision    integer     DEFAULT NULL,
    occurred_at timestamptz DEFAULT NULL
) RETURNS TABLE (id uuid, global_position bigint, repeated boolean)
LANGUAGE plpgsql
SET search_path FROM CURRENT
SET standard_conforming_strings = on
AS $emit$
#variable_conflict use_variable
-- moontide routine version 3
DECLARE
    now_is    CONSTANT timestamptz := clock_timestamp();
    fault     text;
    document  text;
    typed     boolean;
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
    IF has_table_privilege('${typed_types_table}', 'SELECT') THEN
        typed := EXISTS (SELECT FROM ${typed_types_table} AS t
                          WHERE t.event_type = type);
    ELSE
        typed := ${emit_routine}_typed(type);
    END IF;
    IF typed THEN
        fault := type || ' is a typed event; use ${enqueue_routine}';
    END IF;
    IF fault IS NOT NULL THEN
        RAISE EXCEPTION '%', fault USING ERRCODE = '22023';
    END IF;

    IF event_id IS NOT NULL THEN
        -- Only the unique key detects a concurrent writer of the same id. The
        -- keys behind a view cannot be checked.
        IF EXISTS (
            SELECT FROM pg_catalog.pg_class AS c
             WHERE c.oid = '${event_capture_records_table}'::regclass
               AND c.relkind IN ('r', 'p') AND NOT EXISTS (
                   SELECT FROM pg_catalog.pg_index AS x
                     JOIN pg_catalog.pg_attribute AS a
                       ON a.attrelid = c.oid AND a.attnum = x.indkey[0]
                    WHERE x.indrelid = c.oid AND x.indisunique AND x.indisvalid
                      AND x.indpred IS NULL AND x.indnkeyatts = 1
                      AND a.attname = 'id'))
        THEN
            RAISE EXCEPTION 'table ${event_capture_records_table} has no unique '
                'key on (id); add the key as `moontide schema print` shows it'
                USING ERRCODE = 'MT004';
        END IF;
        SELECT * INTO stored FROM ${event_capture_records_table} AS e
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
      FROM ${partition_metadata_table} AS m WHERE m.id = 1;

    -- The high-water mark waits for transaction ids, so the transaction must
    -- have its id before it draws a position.
    PERFORM pg_current_xact_id();
    IF (SELECT m.high_water_mark FROM ${high_water_mark_store_table} AS m
         WHERE m.topic_name = 'event-capture')
       > (SELECT s.last_value FROM ${event_capture_global_position_table} AS s)
    THEN
        RAISE EXCEPTION 'the capture topic ends below its high-water mark: this '
            'is an older copy of the database' USING ERRCODE = 'MT003';
    END IF;
    global_position := nextval('${event_capture_global_position_table}');
    -- An exception handler would start a subtransaction for each event.
    INSERT INTO ${event_capture_records_table}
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
            'moontide_' || '${high_water_mark_store_table}'::regclass::oid, '');
    END IF;
END
$emit$;

-- Whether a type is that of a typed event. It runs as its owner, so a writer
-- needs no privilege on the table of the types.
CREATE OR REPLACE FUNCTION ${emit_routine}_typed(type text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER
SET search_path = pg_catalog, pg_temp
AS $typed$
BEGIN
    RETURN EXISTS (SELECT FROM ${typed_types_table} AS t WHERE t.event_type = type);
END
$typed$;

-- FROM CURRENT keeps "$user", which would name the schema of each caller.
DO $path$
DECLARE
    schemas CONSTANT text := (SELECT string_agg(quote_ident(s), ', ')
                                FROM unnest(current_schemas(false)) AS s);
BEGIN
    EXECUTE 'ALTER FUNCTION ${emit_routine}(text, json, text, json, uuid, '
        'integer, timestamptz) SET search_path = ' || schemas;
    EXECUTE 'ALTER FUNCTION ${emit_routine}_typed(text) SET search_path = '
        || schemas || ', pg_temp';
END
$path$;
