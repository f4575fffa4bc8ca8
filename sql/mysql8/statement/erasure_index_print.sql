-- MySQL has no IF NOT EXISTS for an index.
CREATE INDEX idx_${event_capture_records_table}_type
    ON ${event_capture_records_table} (event_type)
