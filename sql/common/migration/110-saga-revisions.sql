-- Move the revisions of sagas into their rows.
-- key: uuid
-- statement: page
SELECT instance_id FROM ${saga_revisions_table}
 WHERE instance_id > ?1::uuid
 ORDER BY instance_id
 LIMIT ?2::bigint
-- statement: convert
UPDATE ${saga_instances_table}
   SET revision = (SELECT r.revision FROM ${saga_revisions_table} AS r WHERE r.instance_id = id)
 WHERE id > ?1::uuid AND id <= ?2::uuid
   AND id IN (SELECT p.instance_id FROM ${saga_revisions_table} AS p
               WHERE p.instance_id > ?1::uuid AND p.instance_id <= ?2::uuid)
