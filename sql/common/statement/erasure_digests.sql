-- Deletes the digests of the commands whose arguments may hold a subject's data: those
-- to its aggregates, those that wrote its events, and those that left no event to show it.
-- ?1 aggregate id  ?2 the events, as a result lists them  ?3 aggregate types  ?4 1 for all types
DELETE FROM ${command_digests_table}
 WHERE NOT EXISTS (SELECT 1 FROM ${command_results_table} AS r
                   WHERE r.id = ${command_digests_table}.id
                     AND NOT (r.aggregate_id = ?1::text
                              AND (?4::bigint = 1 OR @in_list(r.aggregate_type, ?3, text)))
                     AND @as_text(r.outcome) LIKE '{"version"%"sequence"%'
                     AND NOT @holds(r.outcome, ?2))
