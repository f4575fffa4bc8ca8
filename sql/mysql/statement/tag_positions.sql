-- All positions of several tags, in any order.
-- ?1 distinct tags
SELECT t.tag, t.global_position
  FROM @numbered(?1, tag, text) AS wanted
       STRAIGHT_JOIN ${event_tags_table} AS t FORCE INDEX (PRIMARY)
       ON t.tag = wanted.tag
