-- The projections that have derived a read model with one of the keys.
-- ?1 keys
SELECT DISTINCT projection FROM ${read_model_epochs_table}
 WHERE @in_list(read_model_key, ?1, text)
 ORDER BY projection
