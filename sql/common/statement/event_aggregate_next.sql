-- The next aggregate type in one table. Repeating it lists the types without a scan.
-- ?1 after aggregate type
SELECT aggregate_type
  FROM ${event_store_table}
 WHERE aggregate_type > ?1::text
 ORDER BY aggregate_type
 LIMIT 1
