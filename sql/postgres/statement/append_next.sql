-- Appends one event if it directly follows its stream's last event, and that
-- event is not of the closing type. The transaction gets its id before the
-- position is drawn, as in append_positions. RETURNING would hide a row that a
-- trigger redirects.
-- not for: sqlite mysql
-- ?1 id  ?2 type  ?3 revision  ?4 payload  ?5 metadata  ?6 time  ?7 partition
-- ?8 aggregate type  ?9 aggregate id  ?10 sequence number  ?11 closing type
-- Gives: the position, or no row.
WITH drawn AS (
    SELECT nextval('${event_store_global_position_table}') AS position
     WHERE pg_current_xact_id() IS NOT NULL
       AND coalesce((SELECT sequence_no = ?10::bigint - 1
                            AND event_type <> ?11::text
                       FROM ${event_store_table}
                      WHERE aggregate_type = ?8::text
                        AND aggregate_id = ?9::text
                      ORDER BY sequence_no DESC
                      LIMIT 1), ?10::bigint = 0)
), added AS (
    INSERT INTO ${event_store_table}
           (id, event_type, event_revision, payload, metadata, occurred_at,
            partition_key, aggregate_type, aggregate_id, sequence_no,
            global_position)
    SELECT ?1::uuid, ?2::text, ?3::bigint, ?4::text::json, ?5::text::json,
           ?6::timestamptz, ?7::bigint, ?8::text, ?9::text, ?10::bigint, position
      FROM drawn
)
SELECT position FROM drawn
