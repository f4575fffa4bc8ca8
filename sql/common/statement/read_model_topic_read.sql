-- The last key filled in and the time the fill ended. No row if the
-- projection's topic is off.
-- ?1 topic
SELECT filled_through, filled_at
  FROM ${read_model_topics_table}
 WHERE topic = ?1::text
   AND switched_off_at IS NULL
