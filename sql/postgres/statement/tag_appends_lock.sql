-- Waits for running appends and decisions, and excludes new ones. The changed
-- row makes appends with an older snapshot fail; see the trigger.
INSERT INTO ${tag_heads_table} (tag, decided)
SELECT '', 0 FROM pg_advisory_xact_lock(
           '${tag_rules_table}'::regclass::oid::integer, 1)
    ON CONFLICT (tag) DO UPDATE SET decided = 0
RETURNING decided
