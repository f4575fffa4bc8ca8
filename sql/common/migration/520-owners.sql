-- Keep the versions of the consumers' owners in the manifest.
-- statement: convert
-- Release 0.3.0 stored no manifest. "*" stood for any version. A projection has
-- its fingerprint.
INSERT INTO ${state_table} (kind, name, state_key, value)
SELECT 'manifest', c.consumer_name, 'version', MIN(v.version)
  FROM ${consumers_table} AS c
  JOIN ${script_versions_table} AS v ON v.id = c.id
  LEFT JOIN ${state_table} AS s ON s.kind = 'manifest' AND s.name = c.consumer_name AND s.state_key = 'version'
 WHERE v.outcome = 'OWNER' AND length(v.version) >= 12 AND s.name IS NULL
   AND c.consumer_type <> 'projection'
 GROUP BY c.consumer_name
HAVING count(*) = 1
