-- By how many the dead row versions of the checkpoints outnumber the live rows.
-- not for: sqlite mysql
SELECT pg_stat_get_dead_tuples('${consumer_checkpoints_table}'::regclass)
       - pg_stat_get_live_tuples('${consumer_checkpoints_table}'::regclass)
