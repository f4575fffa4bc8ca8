-- Turns the timeouts of the sagas that await one step into dead letters. An
-- operator's order has another payload, and stays.
-- ?1 saga type  ?2 start of the payload  ?3 reason  ?4 end of the payload
UPDATE ${saga_deadlines_table}
   SET status = 'DEAD_LETTER', next_retry_at = NULL, failure_reason = ?3::text,
       failure_class = 'held', stack_trace = NULL
 WHERE saga_type = ?1::text AND name = 'moontide:step'
   AND @contains(payload_json, ?2) AND @contains(payload_json, ?4)
