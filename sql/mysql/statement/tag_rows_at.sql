-- The tags of events.
-- ?1 distinct positions
SELECT t.tag, t.global_position
  FROM @numbered(?1, wanted_position, bigint) AS wanted
       STRAIGHT_JOIN ${event_tags_table} AS t
       ON t.global_position = wanted.wanted_position
