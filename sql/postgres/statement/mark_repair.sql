-- Resets the position sequences to CACHE 1 where needed. A session that drew
-- with a larger cache may still hold positions, so the time of the repair is
-- stored in the sequence's comment for later hosts. ALTER SEQUENCE waits for
-- transactions that hold a position.
-- not for: sqlite mysql
DO $repair$
DECLARE
    seq regclass;
BEGIN
    FOR seq IN
        SELECT seqrelid
          FROM pg_catalog.pg_sequence
         WHERE seqcache <> 1
           AND seqrelid IN (
                   '${event_store_global_position_table}'::regclass,
                   '${event_capture_global_position_table}'::regclass,
                   '${read_model_capture_positions_table}'::regclass)
    LOOP
        EXECUTE format('ALTER SEQUENCE %s CACHE 1', seq);
        EXECUTE format('COMMENT ON SEQUENCE %s IS %L', seq,
                       'moontide: cache restored at ' || clock_timestamp());
    END LOOP;
END
$repair$
