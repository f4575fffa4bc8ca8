-- The captured events that may concern a subject.
-- ?1 event types  ?2 parts of the subject that JSON does not escape  ?3 keys
SELECT global_position, id, message_key, event_type, event_revision, payload,
       metadata, occurred_at
  FROM ${event_capture_records_table}
 WHERE @in_list(event_type, ?1, text) AND (@holds(payload, ?2) OR @in_list(message_key, ?3, text))
 ORDER BY global_position
