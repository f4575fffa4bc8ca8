-- The outboxes that have sent a row with one of these ids, and their publishers.
-- ?1 row ids
SELECT DISTINCT outbox_name, publisher_name FROM ${outbox_claims_table}
 WHERE status = 'published' AND @in_list(row_id, ?1, text)
