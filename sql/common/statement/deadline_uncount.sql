-- Undoes the record of an attempt that was never made.
-- ?1 id  ?2 attempts, including this one
-- ?3 the class that was recorded in advance
UPDATE ${saga_deadlines_table}
   SET status = CASE WHEN attempts = 1 THEN 'PENDING' ELSE status END,
       failure_reason = CASE WHEN attempts = 1 THEN NULL
                             ELSE failure_reason END,
       failure_class = CASE WHEN attempts = 1 THEN NULL
                            ELSE failure_class END,
       attempts = attempts - 1
 WHERE id = ?1::text::uuid AND attempts = ?2::integer AND failure_class = ?3::text
