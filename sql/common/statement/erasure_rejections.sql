-- Replaces the rejections of the commands to a subject's own aggregates.
-- ?1 aggregate id  ?2 the new outcome
UPDATE ${command_results_table}
   SET outcome = ?2::text::json
 WHERE aggregate_id = ?1::text
   AND @as_text(outcome) LIKE '{"rejected"%' AND @as_text(outcome) <> ?2::text
