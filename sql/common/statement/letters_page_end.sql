-- The last position of a page of undelivered rows. No row if the page is not
-- full.
-- ?1 consumer id  ?2 source  ?3 after position  ?4 up to position
-- ?5 page size minus one  ?6 status, or NULL
SELECT message_position
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position > ?3::bigint AND message_position <= ?4::bigint
   AND (?6::text IS NULL OR status = ?6::text)
 ORDER BY message_position
 LIMIT 1 OFFSET ?5::bigint
