-- The number of requests that erased data since a time, and left copies.
-- ?1 the time
SELECT count(*) FROM ${erasures_table}
 WHERE state <> 'done' AND erased_at >= ?1::timestamptz
