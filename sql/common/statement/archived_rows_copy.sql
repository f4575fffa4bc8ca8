-- The keys of the read models that a side-by-side rebuild copies.
-- ?1 aggregate type
SELECT c.aggregate_id
  FROM ${closed_streams_table} AS c
  JOIN ${archives_table} AS a ON a.id = c.archive_id
 WHERE c.aggregate_type = ?1::text AND a.state <> 'writing'
