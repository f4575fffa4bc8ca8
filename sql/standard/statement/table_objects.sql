-- The engines refuse to drop a table or column that a view or another table uses.
SELECT 'trigger ' || LOWER(trigger_name), CAST(NULL AS VARCHAR(1))
  FROM information_schema.triggers
 WHERE event_object_schema = CURRENT_SCHEMA AND event_object_table = UPPER(?1)
 UNION
SELECT 'constraint ' || LOWER(constraint_name), NULL FROM information_schema.table_constraints
 WHERE table_schema = CURRENT_SCHEMA AND table_name = UPPER(?1) AND constraint_type = 'FOREIGN KEY'
 UNION
SELECT 'index ' || LOWER(index_name), NULL FROM @indexes(CURRENT_SCHEMA) AS i
 WHERE table_name = UPPER(?1) AND NOT is_primary AND NOT @field_index(index_name, column_name)
