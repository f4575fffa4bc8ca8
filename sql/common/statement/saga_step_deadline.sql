-- ?1 saga type  ?2 saga id
SELECT due_at, metadata_json
  FROM ${saga_deadlines_table}
 WHERE saga_type = ?1::text AND saga_id = ?2::text AND name = 'moontide:step'
