-- The captured subject.Forgotten events of a subject, newest first.
-- ?1 subject
SELECT global_position, id, message_key, event_type, event_revision, payload,
       metadata, occurred_at
  FROM ${event_capture_records_table}
 WHERE message_key = ?1::text AND event_type = 'subject.Forgotten'
 ORDER BY global_position DESC
