-- The live members and leases of an instance's consumers, and the expired
-- instances. An instance whose last heartbeat is more than its lifetime in the
-- future counts as expired: the clock has gone back, and a live one will send
-- another heartbeat. IS TRUE avoids the index on all leases of the instance.
-- ?1 instance  ?2 true: all leases; false: its first lease of each consumer
-- Gives: 0 member, 1 lease, 2 expired instance; consumer's type and name;
-- partition; instance; generation; whether that instance lives; microseconds
-- until a member expires.
WITH mine AS (
    SELECT consumer_type, consumer_name
      FROM ${partition_members_table}
     WHERE instance_id = ?1::text
), living AS MATERIALIZED (
    SELECT instance_id,
           (extract(epoch FROM expires_at - clock_timestamp())
            * 1000000)::bigint AS left_us
      FROM ${partition_instances_table}
     WHERE expires_at > clock_timestamp()
)
SELECT 0 AS kind, m.consumer_type, m.consumer_name, 0 AS partition_no,
       m.instance_id, 0::bigint AS generation, true AS live, l.left_us
  FROM mine
  JOIN ${partition_members_table} AS m
 USING (consumer_type, consumer_name)
  JOIN living AS l ON l.instance_id = m.instance_id
 UNION ALL
SELECT 1, o.consumer_type, o.consumer_name, o.partition_no, o.instance_id,
       o.generation, l.instance_id IS NOT NULL, 0
  FROM mine
  JOIN ${partition_ownership_table} AS o
 USING (consumer_type, consumer_name)
  LEFT JOIN living AS l ON l.instance_id = o.instance_id
 WHERE ?2::boolean
 UNION ALL
SELECT 1, o.consumer_type, o.consumer_name, o.partition_no, o.instance_id,
       o.generation, true, 0
  FROM mine
 CROSS JOIN LATERAL (
       SELECT * FROM ${partition_ownership_table}
        WHERE consumer_type = mine.consumer_type
          AND consumer_name = mine.consumer_name
          AND (instance_id = ?1::text) IS TRUE
        ORDER BY partition_no LIMIT 1) AS o
 WHERE NOT ?2::boolean
 UNION ALL
SELECT 2, '', '', 0, instance_id, 0, false, 0
  FROM ${partition_instances_table}
 WHERE expires_at <= clock_timestamp()
    OR last_heartbeat - (expires_at - last_heartbeat) > clock_timestamp()
 ORDER BY 1, 2, 3, 4, 5
