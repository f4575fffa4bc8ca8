-- The read models of some keys. A subquery replaces the table, as in erasure_holders.
-- ?1 keys
SELECT read_model_key, payload FROM ${read_model_capture_records_table} AS models
 WHERE @in_list(read_model_key, ?1, text)
