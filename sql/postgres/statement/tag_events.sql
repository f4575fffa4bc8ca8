-- The events of one table at these positions. The lateral subquery uses the
-- primary key even if the plan was cached while the table was empty.
-- ?1 positions
SELECT e.*
  FROM unnest(?1::bigint[]) AS wanted (place),
       LATERAL (SELECT global_position, id, aggregate_type, aggregate_id,
                       sequence_no, event_type, event_revision, payload,
                       metadata, occurred_at, partition_key
                  FROM ${event_store_table}
                 WHERE global_position = wanted.place LIMIT 1) AS e
