-- changeset attributes: splitStatements:false stripComments:false runOnChange:true
-- Requests a typed event and its jobs, in the caller's transaction:
--
--   SELECT moontide_enqueue('user.Registered', '{"email": "a@example.com"}',
--                           '{"after": "5m"}')
--
-- The options are the optional fields of `moontide emit`. A host validates the
-- request later, and keeps an invalid one as a dead letter.
--
-- After a change, raise the version here and in schema_enqueue_state.sql.
CREATE OR REPLACE FUNCTION ${enqueue_routine}(
    type    text,
    payload json,
    options json DEFAULT NULL
) RETURNS void
LANGUAGE plpgsql
SET search_path FROM CURRENT
AS $enqueue$
-- moontide routine version 1
BEGIN
    IF type IS NULL OR length(type) NOT BETWEEN 1 AND 255 THEN
        RAISE EXCEPTION 'type must have 1 to 255 characters'
            USING ERRCODE = '22023';
    END IF;
    IF payload IS NULL THEN
        RAISE EXCEPTION 'payload is missing' USING ERRCODE = '22023';
    END IF;
    INSERT INTO ${job_requests_table} (event_type, payload, options)
    VALUES ($1, $2, $3);
    -- A full notification queue would fail the commit. Hosts also poll.
    IF current_setting('moontide.notify', true) IN ('on', 'true', 'yes', '1')
       AND pg_notification_queue_usage() < 0.5
    THEN
        PERFORM pg_notify(
            'moontide_' || '${high_water_mark_store_table}'::regclass::oid, '');
    END IF;
END
$enqueue$;

-- FROM CURRENT keeps "$user", which would name the schema of each caller.
DO $path$
BEGIN
    EXECUTE 'ALTER FUNCTION ${enqueue_routine}(text, json, json) '
        'SET search_path = ' || (SELECT string_agg(quote_ident(s), ', ')
                                   FROM unnest(current_schemas(false)) AS s);
END
$path$;
