UPDATE ${event_store_global_position_table} SET val = val + ?1 WHERE id = 1;
SELECT val - ?1 + 1, ?1 FROM ${event_store_global_position_table} WHERE id = 1
