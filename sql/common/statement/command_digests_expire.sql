-- Deletes the oldest expired digests, skipping rows that a concurrent run has
-- locked.
-- ?1 older than  ?2 limit
DELETE FROM ${command_digests_table}
 WHERE id IN (SELECT id
                FROM ${command_digests_table}
               WHERE created_at < ?1::timestamptz
               ORDER BY created_at
               LIMIT ?2::bigint
                 @for_update_skip_locked)
