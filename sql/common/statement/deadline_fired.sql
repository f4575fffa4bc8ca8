-- ?1 ids
DELETE FROM ${saga_deadlines_table}
 WHERE @in_list(id, ?1, uuid)
