-- The checkpoints of consumers, with the end of a rebuild's replay and of
-- missing history.
-- ?1 consumer id, or NULL: of all
SELECT consumer_id::text, source_name, partition_no, position,
       replay_through, incomplete_through
  FROM ${consumer_checkpoints_table}
 WHERE ?1::text IS NULL OR consumer_id = ?1::text::uuid
 ORDER BY consumer_id, source_name, partition_no
