-- ?1 projection  ?2 source, or NULL for all
DELETE FROM ${replay_skips_table}
 WHERE projection = ?1::text AND (?2::text IS NULL OR source_name = ?2::text)
