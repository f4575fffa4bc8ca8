MERGE INTO ${partition_ownership_table} AS o
USING (SELECT * FROM UNNEST(?2, ?3, ?4) AS items (kind, name, part)) AS p
   ON o.consumer_type = p.kind AND o.consumer_name = p.name AND o.partition_no = p.part
 WHEN MATCHED THEN UPDATE SET instance_id = ?1, generation = o.generation + 1
