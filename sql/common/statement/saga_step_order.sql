-- Stores an operator's order for a saga's pending step, and makes its deadline
-- due now. The deadline gets a new id, so that a concurrent firing does not
-- delete it.
-- ?1 saga type  ?2 saga id  ?3 name  ?4 id  ?5 order  ?6 now
UPDATE ${saga_deadlines_table}
   SET id = ?4::text::uuid, payload_json = ?5::text, due_at = ?6::timestamptz,
       next_retry_at = ?6::timestamptz, status = 'PENDING', attempts = 0,
       failure_reason = NULL, failure_class = NULL, stack_trace = NULL
 WHERE saga_type = ?1::text AND saga_id = ?2::text AND name = ?3::text
