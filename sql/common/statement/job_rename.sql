-- A running job keeps its token, so its worker can still finish it.
-- ?1 listener  ?2 former name
UPDATE ${jobs_table}
   SET listener = ?1::text,
       status = CASE WHEN status IN ('held', 'blocked') THEN 'pending' ELSE status END
 WHERE listener = ?2::text
   AND status IN ('pending', 'delayed', 'held', 'scheduled', 'failing', 'running',
                  'blocked', 'failed')
