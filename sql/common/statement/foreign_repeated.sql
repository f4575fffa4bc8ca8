-- Ids that are recorded as sent, but belong to several rows;
-- outbox/foreign_table.c replaces the table.
-- ?1 outbox  ?2 limit
SELECT c.row_id
  FROM (SELECT @as_text(f.id) AS row_id FROM ${outbox_table} AS f
         GROUP BY f.id HAVING count(*) > 1) AS repeated
  JOIN ${outbox_claims_table} AS c
    ON c.outbox_name = ?1::text AND c.row_id = repeated.row_id
 WHERE c.status = 'published'
 LIMIT ?2::bigint
