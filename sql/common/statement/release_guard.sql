-- As schema_oldest_program, with the digests of the current release and of the last row,
-- which may be an offer.
-- ?1 application
SELECT coalesce(max(coalesce(oldest_program, version)), 0),
       (SELECT digest FROM ${releases_table}
         WHERE application = ?1::text AND state = 'DEPLOYED'
         ORDER BY deployment_no DESC LIMIT 1),
       (SELECT digest FROM ${releases_table}
         WHERE application = ?1::text
         ORDER BY deployment_no DESC LIMIT 1)
  FROM ${schema_version_table}
