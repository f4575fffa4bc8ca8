-- The number of a consumer's checkpoints in sources. Without any, the table of
-- gaps may be missing.
-- ?1 consumer id
SELECT count(*) FROM ${consumer_checkpoints_table}
 WHERE consumer_id = ?1::text::uuid AND source_name LIKE 'table:%'
