-- The index that `schema print` adds for an application with personal events.
CREATE INDEX IF NOT EXISTS idx_${event_capture_records_table}_type
    ON ${event_capture_records_table} (event_type)
