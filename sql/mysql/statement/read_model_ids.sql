-- The given message ids that exist in read model topics.
-- ?1 ids
SELECT id
  FROM ${read_model_capture_records_table}
 WHERE id IN (
            SELECT v FROM JSON_TABLE(?1, '$[*]' COLUMNS (
                v @uuid_column
                    PATH '$')) AS j)
