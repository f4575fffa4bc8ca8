-- The columns of outbox_list.sql.
-- ?1 outbox  ?2 publisher, or NULL  ?3 row id, or NULL  ?4 status, or NULL
-- ?5 text, or NULL  ?6 limit  ?7 after this row id, or NULL
SELECT row_id, publisher_name, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL,
       NULL, status, attempts, last_error, NULL, NULL, due_at, NULL
  FROM ${outbox_claims_table}
 WHERE outbox_name = ?1::text
   AND (?2::text IS NULL OR publisher_name = ?2::text)
   AND (?3::text IS NULL OR row_id = ?3::text)
   AND (?4::text IS NULL OR status = ?4::text)
   AND (?5::text IS NULL OR @contains(row_id, ?5) OR @contains(last_error, ?5))
   AND (?7::text IS NULL OR row_id > ?7::text)
 ORDER BY row_id
 LIMIT ?6::bigint
