-- ?1 delivery ids
DELETE FROM ${call_keys_table} WHERE @in_list(delivery_id, ?1, uuid)
