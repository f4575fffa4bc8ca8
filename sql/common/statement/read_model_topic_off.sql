-- Switches a projection's topic off, without deleting its messages.
-- ?1 topic  ?2 now
UPDATE ${read_model_topics_table}
   SET switched_off_at = ?2::timestamptz
 WHERE topic = ?1::text
   AND switched_off_at IS NULL
