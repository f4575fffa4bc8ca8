-- The next read model topic that has messages.
-- ?1 the previous topic
SELECT topic FROM ${read_model_capture_records_table} WHERE topic > ?1::text ORDER BY topic LIMIT 1
