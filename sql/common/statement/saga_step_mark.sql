-- ?1 id  ?2 reason
UPDATE ${saga_steps_table}
   SET failure_reason = ?2::text
 WHERE id = ?1::text::uuid
