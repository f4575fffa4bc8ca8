-- The sagas that have or last had some values of an association.
-- ?1 saga type  ?2 stored name  ?3 values
SELECT saga_id FROM ${saga_associations_table}
 WHERE saga_type = ?1::text AND name = ?2::text AND @in_list(value, ?3, text)
