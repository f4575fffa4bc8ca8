-- ?1 id
SELECT subject_tag, subject_value, state, requested_at, erased_at, copies
  FROM ${erasures_table}
 WHERE id = ?1::uuid
   @for_update
