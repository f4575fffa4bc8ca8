-- Replaces the rejections of the commands to a subject's own aggregates.
-- ?1 aggregate id  ?2 the new outcome  ?3 aggregate types  ?4 1 for all types
UPDATE ${command_results_table}
   SET outcome = ?2::text::json
 WHERE aggregate_id = ?1::text
   AND (?4::bigint = 1 OR @in_list(aggregate_type, ?3, text))
   AND @as_text(outcome) LIKE '{"rejected"%' AND @as_text(outcome) <> ?2::text
