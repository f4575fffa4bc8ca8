-- Delete the records of renamed consumers from the epochs.
-- statement: convert
DELETE FROM ${read_model_epochs_table}
 WHERE projection > '@former:' AND projection < '@former;' AND epoch = -1
