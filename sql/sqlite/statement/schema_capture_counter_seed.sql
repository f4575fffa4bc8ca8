-- An existing counter keeps its value.
INSERT INTO ${event_capture_global_position_table} (id, val) VALUES (1, 0)
    ON CONFLICT (id) DO NOTHING
