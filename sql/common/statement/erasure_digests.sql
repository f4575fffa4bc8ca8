-- Deletes the digests of the commands whose arguments may hold a subject's data: those
-- to its aggregates, those that wrote its events, and those that left no event to show it.
-- ?1 aggregate id  ?2 the events, as a result lists them  ?3 aggregate types  ?4 1 for all types
UPDATE ${command_results_table}
   SET digest = NULL
 WHERE digest IS NOT NULL
   AND (aggregate_id = ?1::text AND (?4::bigint = 1 OR @in_list(aggregate_type, ?3, text))
        OR @as_text(outcome) NOT LIKE '{"version"%"sequence"%'
        OR @holds(outcome, ?2))
