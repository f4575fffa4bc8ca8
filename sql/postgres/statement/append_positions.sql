-- Draws positions one at a time, because other sessions draw concurrently.
-- Other topics substitute their own sequence.
-- ?1 how many
-- Gives ascending ranges of positions: first position, length.
--
-- The condition gives the transaction its id before the first position is
-- drawn. Without it nextval runs in a transaction without an id, and the
-- high-water mark, which waits for ids, passes the position.
SELECT nextval('${event_store_global_position_table}'), 1::bigint
  FROM generate_series(1, @opaque(?1, bigint))
 WHERE pg_current_xact_id() IS NOT NULL
