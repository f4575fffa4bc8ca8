-- Counts the rows that claims_list.sql selects.
-- ?1 outbox  ?2 publisher, or NULL  ?3 row id, or NULL  ?4 status, or NULL
-- ?5 text, or NULL
SELECT count(*)
  FROM ${outbox_claims_table}
 WHERE outbox_name = ?1::text
   AND (?2::text IS NULL OR publisher_name = ?2::text)
   AND (?3::text IS NULL OR row_id = ?3::text)
   AND (?4::text IS NULL OR status = ?4::text)
   AND (?5::text IS NULL OR @contains(row_id, ?5) OR @contains(last_error, ?5))
