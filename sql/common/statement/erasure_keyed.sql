-- The captured events with some keys that hold a value.
-- ?1 keys  ?2 values
SELECT global_position, id, message_key, event_type, event_revision, payload,
       metadata, occurred_at
  FROM ${event_capture_records_table}
 WHERE @in_list(message_key, ?1, text) AND (@holds(payload, ?2) OR @holds(metadata, ?2))
