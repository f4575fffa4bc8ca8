-- The name in a consumer's delivery ids, or '' if none is stored yet. The second
-- column counts the other consumers of its type whose delivery name is ?2.
-- ?1 consumer id  ?2 its current name  ?3 its type
SELECT own.changes,
       (SELECT count(*)
          FROM ${consumers_table} AS c
          JOIN ${script_versions_table} AS v ON v.id = c.id
         WHERE c.consumer_type = ?3::text AND c.id <> own.id
           AND v.changes = ?2::text)
  FROM ${script_versions_table} AS own
 WHERE own.id = ?1::text::uuid
