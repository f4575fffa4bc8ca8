-- Claims whose row is gone or sent; outbox/foreign_table.c replaces the table.
-- ?1 outbox  ?2 limit
SELECT row_id FROM ${outbox_claims_table} WHERE outbox_name = ?1::text
EXCEPT
SELECT @as_text(f.id) FROM ${outbox_table} AS f
 LIMIT ?2::bigint
