-- Returns 1 if one consumer's statements could leave state in a transaction, or
-- work for its commit, that the queries of the next consumer would notice.
-- Scripts cannot run such statements themselves, but routines and triggers can.
-- A false match only costs commits. Lower oids belong to the server's routines.
SELECT (EXISTS (SELECT 1 FROM pg_catalog.pg_trigger
                 WHERE tginitdeferred AND NOT tgisinternal)
        OR EXISTS (
            SELECT 1 FROM pg_catalog.pg_proc
             WHERE oid >= 16384 AND proname <> 'moontide_append'
               AND CASE prosrc WHEN '' THEN pg_catalog.pg_get_functiondef(oid)
                   ELSE prosrc END
                   ~* 'set_config|set\s+(local|constraints|transaction)\M|on\s+commit\M'))::int
