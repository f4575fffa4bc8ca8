-- ?1 inbox
SELECT (SELECT count(*) FROM ${inbox_letters_table} WHERE inbox_name = ?1::text),
       received_at, last_error, stored_count, duplicate_count, expired_count,
       ignored_count, refused_count
  FROM ${inbox_state_table}
 WHERE inbox_name = ?1::text
