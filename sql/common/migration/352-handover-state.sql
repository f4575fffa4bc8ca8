-- Delete the converted types that have left a consumer, and the holds of returning consumers.
-- statement: convert
DELETE FROM ${state_table} WHERE kind IN ('left-type', 'held-return')
