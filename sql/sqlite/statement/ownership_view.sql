-- The live members and leases of an instance's consumers, and the expired
-- instances. An instance whose last heartbeat is more than its lifetime in the
-- future counts as expired: the clock has gone back, and a live one will send
-- another heartbeat.
-- ?1 instance  ?2 true: all leases; false: its first lease of each consumer
-- Gives: 0 member, 1 lease, 2 expired instance; consumer's type and name;
-- partition; instance; generation; whether that instance lives; microseconds
-- until a member expires.
SELECT 0 AS kind, m.consumer_type, m.consumer_name, 0 AS partition_no,
       m.instance_id, 0 AS generation, true AS live,
       CAST((julianday(l.expires_at) - julianday('now')) * 86400000000.0
            AS INTEGER) AS left_us
  FROM ${partition_members_table} AS mine
  JOIN ${partition_members_table} AS m
 USING (consumer_type, consumer_name)
  JOIN ${partition_instances_table} AS l
    ON l.instance_id = m.instance_id
   AND l.expires_at > @now
 WHERE mine.instance_id = ?1
 UNION ALL
SELECT 1, o.consumer_type, o.consumer_name, o.partition_no, o.instance_id,
       o.generation, l.instance_id IS NOT NULL, 0
  FROM ${partition_members_table} AS mine
  JOIN ${partition_ownership_table} AS o
 USING (consumer_type, consumer_name)
  LEFT JOIN ${partition_instances_table} AS l
    ON l.instance_id = o.instance_id
   AND l.expires_at > @now
 WHERE mine.instance_id = ?1 AND ?2
 UNION ALL
SELECT 1, o.consumer_type, o.consumer_name, o.partition_no, o.instance_id,
       o.generation, true, 0
  FROM ${partition_members_table} AS mine
  JOIN ${partition_ownership_table} AS o
 USING (consumer_type, consumer_name)
 WHERE mine.instance_id = ?1 AND NOT ?2
   AND o.partition_no = (SELECT min(f.partition_no)
                           FROM ${partition_ownership_table} AS f
                          WHERE f.consumer_type = mine.consumer_type
                            AND f.consumer_name = mine.consumer_name
                            AND +f.instance_id = ?1)
 UNION ALL
SELECT 2, '', '', 0, instance_id, 0, false, 0
  FROM ${partition_instances_table}
 WHERE expires_at <= @now
    OR 2 * julianday(last_heartbeat) - julianday(expires_at) > julianday('now')
 ORDER BY 1, 2, 3, 4, 5
