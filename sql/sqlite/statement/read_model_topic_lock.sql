-- Does nothing, because the transaction's write lock already excludes the
-- projection's batches.
-- ?1 projection
SELECT 1 WHERE ?1 IS NULL
