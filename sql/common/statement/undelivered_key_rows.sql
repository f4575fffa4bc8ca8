-- The undelivered messages of one key, including those in its partition whose
-- keys are unknown.
-- ?1 consumer id  ?2 source  ?3 key  ?4 its partition
SELECT message_position, status, failure_reason,
       CASE WHEN unresolved THEN 1 ELSE 0 END
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND partition_no = ?4::int
   AND (resolved_key = ?3::text OR unresolved)
 ORDER BY message_position
