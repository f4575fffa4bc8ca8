INSERT INTO ${partition_members_table} (consumer_type, consumer_name, instance_id)
SELECT DISTINCT c.kind, c.name, ?1 FROM UNNEST(?2, ?3) AS c (kind, name)
 WHERE NOT EXISTS (SELECT 1 FROM ${partition_members_table}
                    WHERE consumer_type = c.kind AND consumer_name = c.name AND instance_id = ?1)
