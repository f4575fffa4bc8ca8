-- A message that is refused again keeps its place in the order.
-- ?1 id  ?2 arrival  ?3 inbox  ?4 reason  ?5 body size  ?6 time  ?7 stack trace
INSERT INTO ${inbox_letters_table}
       (id, arrival, inbox_name, reason, body_size, received_at, stack_trace)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
    ON DUPLICATE KEY UPDATE reason = VALUES(reason), stack_trace = VALUES(stack_trace)
