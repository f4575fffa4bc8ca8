-- Appends events in array order, or fails unless their streams end as expected.
-- The driver reports the failed cast as a conflict; see PG_COUNT_PREFIX. The
-- check and the insert share a snapshot, for which an archive waits. The
-- transaction gets its id first, as in append_positions. RETURNING would hide a
-- row that a trigger redirects.
-- not for: sqlite mysql
-- ?1 ids  ?2 types  ?3 payloads  ?4 metadata  ?5 aggregate types
-- ?6 aggregate ids  ?7 times  ?8 revisions  ?9 partitions  ?10 sequence numbers
-- ?11 1 for the first event of each stream
-- Gives: index of the event (from 0), position.
WITH given AS (
    SELECT *
      FROM unnest(@opaque(?1, text[]), @opaque(?2, text[]), @opaque(?3, text[]),
                  @opaque(?4, text[]), @opaque(?5, text[]), @opaque(?6, text[]),
                  @opaque(?7, bigint[]), @opaque(?8, bigint[]), @opaque(?9, bigint[]),
                  @opaque(?10, bigint[]), @opaque(?11, bigint[]))
           WITH ORDINALITY
           AS u (id, event_type, payload, metadata, aggregate_type, aggregate_id,
                 micros, revision, partition_key, sequence_no, leads, place)
), drawn AS (
    SELECT *, nextval('${event_store_global_position_table}') AS position
      FROM given
     WHERE pg_current_xact_id() IS NOT NULL
       AND CAST((SELECT 'moontide rows: another writer appended to the same stream of '
                        || g.aggregate_type || ' at the same time|'
                   FROM given AS g
                  WHERE g.leads = 1
                    AND g.sequence_no - 1 <> coalesce(
                            (SELECT e.sequence_no FROM ${event_store_table} AS e
                              WHERE e.aggregate_type = g.aggregate_type
                                AND e.aggregate_id = g.aggregate_id
                              ORDER BY e.sequence_no DESC LIMIT 1), -1)
                  LIMIT 1) AS integer) IS NULL
), added AS (
    INSERT INTO ${event_store_table}
           (id, event_type, event_revision, payload, metadata, occurred_at,
            partition_key, aggregate_type, aggregate_id, sequence_no,
            global_position)
    SELECT id::uuid, event_type, revision, payload::json, metadata::json,
           to_timestamp(micros / 1000000) + micros % 1000000 * interval '1 microsecond',
           partition_key, aggregate_type, aggregate_id, sequence_no, position
      FROM drawn
)
SELECT place - 1, position FROM drawn
