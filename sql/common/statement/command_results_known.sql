-- The command ids that have a result.
-- ?1 ids
SELECT id FROM ${command_results_table} WHERE @in_list(id, ?1, uuid)
