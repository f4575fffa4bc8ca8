INSERT INTO ${partition_ownership_table} (consumer_type, consumer_name, partition_no)
SELECT DISTINCT c.kind, c.name, s.n
  FROM UNNEST(?1, ?2) AS c (kind, name) CROSS JOIN @numbers(?3) AS s (n)
 WHERE NOT EXISTS (SELECT 1 FROM ${partition_ownership_table}
                    WHERE consumer_type = c.kind AND consumer_name = c.name AND partition_no = s.n)
