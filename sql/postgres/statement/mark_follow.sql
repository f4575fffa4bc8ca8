-- Moves the event store's mark over the events that follow it without a gap.
-- Each is committed or commits with this transaction, so no lower position can
-- be open. It never waits for the mark's row, and locks it only to move it.
-- The commit must reach the disk, as in mark_own.
-- not for: sqlite mysql
-- ?1 the owner that takes the lease, or NULL to ignore the lease
-- ?2 lease duration in microseconds  ?3 the most positions to pass
UPDATE ${high_water_mark_store_table} AS m
   SET high_water_mark = run.last,
       lease_owner = coalesce(?1::text, m.lease_owner),
       lease_expires_at =
           CASE WHEN ?1::text IS NULL THEN m.lease_expires_at
                ELSE clock_timestamp() + ?2::bigint * interval '1 microsecond'
           END
  FROM (SELECT high_water_mark AS mark
          FROM ${high_water_mark_store_table}
         WHERE topic_name = 'event-store'
           AND (lease_owner <> ?1::text
                AND lease_expires_at > clock_timestamp()) IS NOT TRUE
           AND EXISTS (SELECT 1 FROM ${event_store_table}
                        WHERE global_position = high_water_mark + 1 OFFSET 0)
           FOR NO KEY UPDATE SKIP LOCKED) AS held,
       LATERAL (SELECT max(position) AS last
                  FROM (SELECT global_position AS position,
                               row_number() OVER (ORDER BY global_position) AS n
                          FROM ${event_store_table}
                         WHERE global_position > held.mark
                           AND global_position <= held.mark + ?3::bigint) AS next
                 WHERE position = held.mark + n) AS run
 WHERE m.topic_name = 'event-store'
   AND run.last <= pg_sequence_last_value('${event_store_global_position_table}')
RETURNING CASE current_setting('synchronous_commit')
          WHEN 'off' THEN set_config('synchronous_commit', 'on', true) END
