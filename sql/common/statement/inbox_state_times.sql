-- ?1 inbox  ?2 the name of its progress row
SELECT (SELECT received_at FROM ${inbox_state_table} WHERE inbox_name = ?1::text),
       (SELECT received_at FROM ${inbox_state_table} WHERE inbox_name = ?2::text)
