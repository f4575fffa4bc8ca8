-- The columns of outbox_list.sql.
-- ?1 outbox  ?2 publisher, or NULL  ?3 row id, or NULL  ?4 status, or NULL
-- ?5 limit
SELECT row_id, publisher_name, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL,
       NULL, status, attempts, last_error, NULL, NULL, due_at, NULL
  FROM ${outbox_claims_table}
 WHERE outbox_name = ?1::text
   AND (?2::text IS NULL OR publisher_name = ?2::text)
   AND (?3::text IS NULL OR row_id = ?3::text)
   AND (?4::text IS NULL OR status = ?4::text)
 ORDER BY row_id
 LIMIT ?5::bigint
