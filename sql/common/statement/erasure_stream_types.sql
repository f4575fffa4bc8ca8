-- The next aggregate type of an event table, from its index.
-- ?1 the previous type
SELECT aggregate_type FROM ${event_store_table}
 WHERE aggregate_type > ?1::text ORDER BY aggregate_type LIMIT 1
