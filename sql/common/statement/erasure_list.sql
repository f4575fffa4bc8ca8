-- The columns of erasure_lock, without the copies.
SELECT subject_tag, subject_value, state, requested_at, erased_at, NULL::text
  FROM ${erasures_table}
 ORDER BY requested_at, id
