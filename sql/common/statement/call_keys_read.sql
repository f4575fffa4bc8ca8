-- not for: sqlite h2 hsqldb
-- ?1 delivery ids
SELECT delivery_id, calls FROM ${call_keys_table} WHERE @in_list(delivery_id, ?1, uuid)
