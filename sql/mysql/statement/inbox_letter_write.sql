-- A message that is refused again keeps its place in the order.
-- ?1 id  ?2 arrival  ?3 inbox  ?4 reason  ?5 body size  ?6 time
INSERT INTO ${inbox_letters_table}
       (id, arrival, inbox_name, reason, body_size, received_at)
VALUES (?1, ?2, ?3, ?4, ?5, ?6)
    ON DUPLICATE KEY UPDATE reason = VALUES(reason)
