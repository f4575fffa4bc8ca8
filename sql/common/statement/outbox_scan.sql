-- A publisher's oldest unsent rows: id, key, enum relay_state, due time.
-- ?1 route  ?2 limit  ?3 whether parked rows hold their keys
SELECT id::text, ordering_key, state, due_at
  FROM (SELECT id, ordering_key,
               CASE status WHEN 'parked' THEN 2 ELSE 1 END AS state,
               claim_expires_at AS due_at, hlc, created_at
          FROM ${outbox_table}
         WHERE outbox_route = ?1::text AND status IN ('processing', 'parked')
           AND (status = 'processing' OR ?3::boolean)
        UNION ALL
        SELECT *
          FROM (SELECT id, ordering_key, 0 AS state, available_at, hlc, created_at
                  FROM ${outbox_table}
                 WHERE outbox_route = ?1::text AND status = 'pending'
                 ORDER BY hlc, created_at, id
                 LIMIT ?2::bigint) AS pending
       ) AS unsent
 ORDER BY hlc, created_at, unsent.id
 LIMIT ?2::bigint
