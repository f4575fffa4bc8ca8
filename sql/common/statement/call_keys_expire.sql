-- ?1 the oldest time that is kept
DELETE FROM ${call_keys_table} WHERE saved_at < ?1::timestamptz
