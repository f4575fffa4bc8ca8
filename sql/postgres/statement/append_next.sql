-- Draws a position if an event directly follows its stream's last event, and that
-- event is not of the closing type. The transaction gets its id first, as in
-- append_positions. A setting passes the result to append_next_insert.
-- not for: sqlite mysql
-- ?1 aggregate type  ?2 aggregate id  ?3 sequence number, or -1 for any
-- ?4 closing type
-- Gives: the position, or NULL; the sequence number.
WITH following AS MATERIALIZED (
    SELECT coalesce((SELECT CASE WHEN event_type <> ?4::text
                                  AND sequence_no < 9223372036854775807
                                 THEN sequence_no::bigint + 1 ELSE -1 END
                       FROM ${event_store_table}
                      WHERE aggregate_type = ?1::text
                        AND aggregate_id = ?2::text
                      ORDER BY sequence_no DESC
                      LIMIT 1), 0) AS number
), drawn AS MATERIALIZED (
    SELECT CASE WHEN number >= 0 AND ?3::bigint IN (number, -1)
                THEN nextval('${event_store_global_position_table}') END AS position,
           number
      FROM following
     WHERE pg_current_xact_id() IS NOT NULL
)
SELECT position, number, set_config('moontide.drawn', ARRAY[position, number]::text, true)
  FROM drawn
