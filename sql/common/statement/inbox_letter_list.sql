-- ?1 inbox, or NULL  ?2 id, or NULL  ?3 after this arrival  ?4 limit
SELECT id, arrival, inbox_name, reason, body_size, received_at
  FROM ${inbox_letters_table}
 WHERE (?1::text IS NULL OR inbox_name = ?1::text)
   AND (?2::text IS NULL OR id = ?2::text::uuid)
   AND arrival > ?3::uuid
 ORDER BY arrival
 LIMIT ?4::bigint
