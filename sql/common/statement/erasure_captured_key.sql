-- The captured events with a key.
-- ?1 key
SELECT global_position, id, message_key, event_type, event_revision, payload,
       metadata, occurred_at
  FROM ${event_capture_records_table}
 WHERE message_key = ?1
 ORDER BY global_position
