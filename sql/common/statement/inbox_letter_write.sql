-- A message that is refused again keeps its place in the order.
-- ?1 id  ?2 arrival  ?3 inbox  ?4 reason  ?5 body size  ?6 time  ?7 stack trace
INSERT INTO ${inbox_letters_table}
       (id, arrival, inbox_name, reason, body_size, received_at, stack_trace)
VALUES (?1::uuid, ?2::uuid, ?3::text, ?4::text, ?5::bigint, ?6::timestamptz, ?7::text)
    ON CONFLICT (id) DO UPDATE SET reason = excluded.reason, stack_trace = excluded.stack_trace
