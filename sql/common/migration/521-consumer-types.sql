-- Record which kind of consumer each manifest describes.
-- statement: convert
-- Characters 7 to 12 of a version are a digest of the declaration. If no owner
-- has them, the manifest describes none of the consumers of that name.
INSERT INTO ${state_table} (kind, name, state_key, value)
SELECT 'manifest', s.name, 'consumer',
       MAX(CASE WHEN length(v.version) < 12 OR substr(v.version, 7, 6) = substr(s.value, 7, 6)
                  OR c.consumer_type = 'projection'
                THEN c.consumer_type ELSE '' END)
  FROM ${state_table} AS s
  JOIN ${consumers_table} AS c ON c.consumer_name = s.name
  JOIN ${script_versions_table} AS v ON v.id = c.id
 WHERE s.kind = 'manifest' AND s.state_key = 'version'
 GROUP BY s.name
