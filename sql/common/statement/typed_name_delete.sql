-- The type has become an ordinary event.
-- ?1 event type
DELETE FROM ${typed_types_table} WHERE event_type = ?1::text
