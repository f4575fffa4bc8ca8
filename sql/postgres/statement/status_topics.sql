-- The topics that have a mark.
SELECT topic_name
  FROM ${high_water_mark_store_table}
 WHERE topic_name <> 'event-store:archive'
 ORDER BY topic_name
