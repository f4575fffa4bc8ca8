-- Like saga_revisions_older, for a higher revision. Every deployment runs it, so it must
-- use the index of revisions. The closed range makes PostgreSQL choose that index without
-- statistics, and coalesce keeps SQLite from the index of saga types.
SELECT count(*), min(revision)
  FROM ${saga_instances_table}
 WHERE coalesce(saga_type, '') = ?1::text AND (completed_at IS NULL OR ?3::bigint = 1)
   AND revision > ?2::bigint AND revision > 0 AND revision <= 2147483647
