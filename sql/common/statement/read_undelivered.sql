-- The first undelivered message that a read depends on.
-- ?1 consumer id  ?2 source  ?3 up to position  ?4 key, or NULL: any
-- ?5 the key's partition  ?6 whether to pass dead letters before the position
-- ?7 from position
SELECT message_position, status
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position <= ?3::bigint AND message_position >= ?7::bigint
   AND (?4::text IS NULL OR resolved_key = ?4::text
        OR (unresolved AND partition_no = ?5::bigint))
   AND (NOT ?6::boolean OR message_position = ?3::bigint
        OR status NOT IN ('DEAD_LETTER', 'DEAD_LETTER_KEY'))
 ORDER BY message_position
 LIMIT 1
