-- The instances to move to another table, locked against deletion.
-- ?1 saga type
SELECT id, saga_type, saga_id, state_json, version, completed_at, revision
  FROM ${saga_instances_table}
 WHERE saga_type = ?1::text
   @for_update
