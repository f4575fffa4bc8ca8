-- Counts the read models of archived streams, and those that have lost their row.
-- The keys of the query table replace the event table.
-- ?1 projection  ?2 aggregate type
SELECT COUNT(*), COUNT(*) - COUNT(t.aggregate_id)
  FROM ${read_model_epochs_table} AS e
  LEFT JOIN ${event_store_table} AS t ON t.aggregate_id = e.read_model_key
 WHERE e.projection = ?1::text
   AND EXISTS (SELECT 1 FROM ${closed_streams_table} AS c
                 JOIN ${archives_table} AS a ON a.id = c.archive_id
                WHERE c.aggregate_type = ?2::text AND a.state <> 'writing'
                  AND c.aggregate_id = e.read_model_key)
