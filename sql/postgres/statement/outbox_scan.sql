-- A publisher's oldest unsent rows: id, key, enum relay_state, due time.
-- The index sorts NULL last, so unstamped rows need their own branch.
-- The keys that were parked first hold the most rows. The relay would skip
-- those rows anyway, but filtering them here is cheaper.
-- ?1 route  ?2 limit  ?3 whether parked rows hold their keys
WITH held AS (
    SELECT array_agg(ordering_key) AS keys, array_agg(hlc) AS stamps
      FROM (SELECT ordering_key, hlc
              FROM ${outbox_table}
             WHERE outbox_route = ?1::text AND status = 'parked'
               AND ordering_key IS NOT NULL AND ?3::boolean
             ORDER BY hlc
             LIMIT 32) AS parked)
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
                   AND hlc IS NULL
                 ORDER BY hlc, created_at, id
                 LIMIT ?2::bigint) AS unstamped
        UNION ALL
        SELECT *
          FROM (SELECT id, ordering_key, 0 AS state, available_at, hlc, created_at
                  FROM ${outbox_table}
                 WHERE outbox_route = ?1::text AND status = 'pending'
                   AND hlc IS NOT NULL
                   AND (hlc > (SELECT stamps FROM held)[array_position(
                        (SELECT keys FROM held), ordering_key)]) IS NOT TRUE
                 ORDER BY hlc, created_at, id
                 LIMIT ?2::bigint) AS stamped
       ) AS unsent
 ORDER BY hlc NULLS FIRST, created_at, unsent.id
 LIMIT ?2::bigint
