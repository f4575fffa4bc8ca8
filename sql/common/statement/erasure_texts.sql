-- The rows whose text holds a value. A subquery with these column names replaces the table.
-- ?1 values
SELECT topic, read_model_key, payload FROM ${read_model_capture_records_table} AS texts
 WHERE @holds(payload, ?1)
