-- The typed events that a host or an emitter has declared.
SELECT event_type FROM ${typed_types_table}
