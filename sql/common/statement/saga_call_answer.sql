-- Stores the outcome of a call, unless an operator has supplied one.
-- ?1 message id  ?2 outcome  ?3 result  ?4 the starts that it ends
UPDATE ${saga_rounds_table}
   SET version = version + 1, state = 'answered', outcome = ?2::text,
       result_json = ?3::text, unanswered = unanswered - ?4::integer
 WHERE message_id = ?1::uuid AND outcome IS NULL
