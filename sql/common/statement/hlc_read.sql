-- The highest committed stamp.
SELECT max(hlc) FROM ${hlc_checkpoint_table}
