-- The last two rows: the current release, and an offer if there is one.
-- ?1 application
SELECT deployment_no, id::text, state, digest, origin, accepts, deployed_at,
       CASE WHEN expires_at < @now THEN 1 ELSE 0 END
  FROM ${releases_table}
 WHERE application = ?1::text
 ORDER BY deployment_no DESC LIMIT 2
