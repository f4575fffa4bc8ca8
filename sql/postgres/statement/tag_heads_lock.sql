-- Locks the tags of decisions, in the order that the trigger uses. Any later
-- lock is out of that order, so the wait for it ends before a deadlock would.
-- The trigger reads moontide.deciding.
-- ?1 tags
-- not for: sqlite mysql
WITH locked AS (
    INSERT INTO ${tag_heads_table} (tag, decided)
    SELECT DISTINCT t COLLATE "C", 0
      FROM pg_advisory_xact_lock_shared(
               '${tag_rules_table}'::regclass::oid::integer, 1) AS rules,
           pg_advisory_xact_lock_shared(
               '${tag_rules_table}'::regclass::oid::integer, 2) AS decisions,
           unnest(?1::text[]) AS t
     ORDER BY 1
        ON CONFLICT (tag) DO UPDATE SET decided = 0 WHERE false
    RETURNING 1)
SELECT set_config('lock_timeout', '100ms', true) || set_config('moontide.deciding', 'on', true)
  FROM (SELECT count(*) FROM locked) AS done (heads) WHERE done.heads >= 0
