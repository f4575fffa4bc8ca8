-- The read models that hold a value. A subquery of the query table, with these
-- column names, replaces the table.
-- ?1 values
SELECT read_model_key, payload FROM ${read_model_capture_records_table} AS models
 WHERE @holds(payload, ?1)
