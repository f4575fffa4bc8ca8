-- ?1 older than  ?2 limit
DELETE FROM ${inbox_table}
 WHERE id IN (SELECT id
                FROM ${inbox_table}
               WHERE received_at < ?1::timestamptz
               ORDER BY received_at
               LIMIT ?2::bigint
                 @for_update_skip_locked)
