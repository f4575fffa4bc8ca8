-- The outboxes that have sent a row with one of these ids.
-- ?1 publisher  ?2 row ids
SELECT DISTINCT outbox_name FROM ${outbox_claims_table}
 WHERE publisher_name = ?1::text AND status = 'published' AND @in_list(row_id, ?2, text)
