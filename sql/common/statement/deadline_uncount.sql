-- Undoes the record of an attempt that was never made.
-- ?1 id  ?2 attempts, including this one
-- ?3 the reason that was recorded in advance
UPDATE ${saga_deadlines_table}
   SET status = CASE WHEN attempts = 1 THEN 'PENDING' ELSE status END,
       failure_reason = CASE WHEN attempts = 1 THEN NULL
                             ELSE failure_reason END,
       attempts = attempts - 1
 WHERE id = ?1::text::uuid AND attempts = ?2::integer AND failure_reason = ?3::text
