-- Deletes the epochs of deleted read models. A row written by another program
-- has none. Each is looked up by the whole key, because before the table is
-- analyzed the server would scan all rows of the projection. The ctids are
-- stable, because every writer holds the checkpoints.
-- ?1 projection  ?2 keys
DELETE FROM ${read_model_epochs_table}
 WHERE ctid = ANY (ARRAY(
           SELECT found.ctid
             FROM unnest(?2::text[]) AS gone (read_model_key)
            CROSS JOIN LATERAL (
                SELECT e.ctid
                  FROM ${read_model_epochs_table} AS e
                 WHERE e.projection = ?1::text
                   AND e.read_model_key = gone.read_model_key
                OFFSET 0) AS found))
