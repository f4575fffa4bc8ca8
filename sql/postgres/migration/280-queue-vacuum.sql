-- Set the autovacuum options of the queue tables.
-- statement: convert
-- The two options form one limit, so a table that has either keeps its tuning.
-- Only an owner may set them.
DO $do$
DECLARE
    queue regclass;
BEGIN
    FOR queue IN
        SELECT oid FROM pg_class
         WHERE oid IN (to_regclass('${jobs_table}'), to_regclass('${job_requests_table}'),
                       to_regclass('${outbox_table}'), to_regclass('${saga_deadlines_table}'))
           AND relkind = 'r' AND pg_has_role(relowner, 'USAGE')
           AND NOT EXISTS (
               SELECT FROM pg_options_to_table(reloptions)
                WHERE option_name IN ('autovacuum_vacuum_scale_factor', 'autovacuum_vacuum_threshold'))
    LOOP
        EXECUTE format('ALTER TABLE %s SET (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000)',
                       queue);
    END LOOP;
END $do$
