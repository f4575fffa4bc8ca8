-- Like saga_revisions_older, for a higher revision. Every deployment runs it, so it
-- must use the index of revisions: `> 0` admits that, and coalesce excludes the other.
SELECT count(*), min(revision)
  FROM ${saga_instances_table}
 WHERE coalesce(saga_type, '') = ?1::text AND (completed_at IS NULL OR ?3::bigint = 1)
   AND revision > ?2::bigint AND revision > 0
