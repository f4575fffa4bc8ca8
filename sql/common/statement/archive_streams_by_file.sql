-- The archived streams of each type and file, and the files that are being
-- written.
SELECT a.file, a.state, c.aggregate_type, COUNT(c.global_position)
  FROM ${archives_table} AS a
  LEFT JOIN ${closed_streams_table} AS c ON c.archive_id = a.id
 WHERE a.state <> 'restored'
 GROUP BY a.created_at, a.id, a.file, a.state, c.aggregate_type
 ORDER BY a.created_at, a.id, c.aggregate_type
