-- The closed streams of each type that are not archived.
SELECT aggregate_type, COUNT(*)
  FROM ${closed_streams_table}
 WHERE archive_id IS NULL
 GROUP BY aggregate_type
 ORDER BY aggregate_type
