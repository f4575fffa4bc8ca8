-- The sum of a consumer's checkpoints, which grows whenever one of them moves.
-- ?1 consumer id
SELECT coalesce(sum(position), 0)::bigint
  FROM ${consumer_checkpoints_table} WHERE consumer_id = ?1::text::uuid
