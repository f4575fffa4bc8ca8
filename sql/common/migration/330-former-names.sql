-- Copy the records of renamed consumers to their own table.
-- statement: convert
-- A record was a row of the epochs, with the successor as its key.
INSERT INTO ${former_names_table} (name_digest, successor)
SELECT substr(projection, 9), MIN(read_model_key) FROM ${read_model_epochs_table}
 WHERE projection > '@former:' AND projection < '@former;' AND epoch = -1
   AND length(projection) = 32
 GROUP BY projection
