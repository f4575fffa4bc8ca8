-- Gives the read models of archived streams the epoch of a rebuild.
-- ?1 projection  ?2 aggregate type  ?3 epoch
UPDATE ${read_model_epochs_table}
   SET epoch = ?3::bigint
 WHERE projection = ?1::text
   AND EXISTS (SELECT 1 FROM ${closed_streams_table} AS c
                 JOIN ${archives_table} AS a ON a.id = c.archive_id
                WHERE c.aggregate_type = ?2::text AND a.state <> 'writing'
                  AND c.aggregate_id = read_model_key)
