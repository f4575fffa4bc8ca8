-- Returns a row if a projection's topic is on, and keeps it on until the
-- transaction ends.
-- ?1 topic
SELECT 1
  FROM ${read_model_topics_table}
 WHERE topic = ?1::text
   AND switched_off_at IS NULL
   @for_share
