-- A typed event that is not stored has no tables, and so no digest.
-- ?1 event type
INSERT INTO ${typed_types_table} (event_type, digest) VALUES (?1::text, '')
