-- The messages of a read model topic that hold a value.
-- ?1 topic  ?2 values
SELECT read_model_key, payload, metadata FROM ${read_model_capture_records_table}
 WHERE topic = ?1::text AND (@holds(payload, ?2) OR @holds(metadata, ?2))
