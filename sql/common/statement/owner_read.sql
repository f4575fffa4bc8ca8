-- A consumer's id, the version of its declaration that owns it or NULL, and the
-- mark of owner_reserve.sql.
-- ?1 consumer type  ?2 its name
SELECT c.id::text, v.version, v.host_name
  FROM ${consumers_table} AS c
  LEFT JOIN ${script_versions_table} AS v ON v.id = c.id
 WHERE c.consumer_type = ?1::text AND c.consumer_name = ?2::text
