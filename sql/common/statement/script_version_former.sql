-- The load time of the version that has exactly ?2 newer ones.
-- ?1 name of the host  ?2 how many
SELECT loaded_at
  FROM ${script_versions_table}
 WHERE host_name = ?1::text
 ORDER BY loaded_at DESC
 LIMIT 1 OFFSET ?2::bigint
