-- Excludes all other decisions, and locks tags against writers.
-- ?1 tags
-- not for: sqlite mysql
INSERT INTO ${tag_heads_table} (tag, decided)
SELECT DISTINCT t COLLATE "C", 0
  FROM pg_advisory_xact_lock_shared(
           '${tag_rules_table}'::regclass::oid::integer, 1) AS rules,
       pg_advisory_xact_lock(
           '${tag_rules_table}'::regclass::oid::integer, 2) AS decisions,
       unnest(?1::text[]) AS t
 ORDER BY 1
    ON CONFLICT (tag) DO UPDATE SET decided = 0 WHERE false
