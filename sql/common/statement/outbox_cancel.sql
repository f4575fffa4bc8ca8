-- Cancels the parked commands of compensated saga steps.
-- CASE keeps the planner from choosing the index on status.
-- ?1 event ids
UPDATE ${outbox_table}
   SET status = 'cancelled'
 WHERE @in_list(event_id, ?1, uuid)
   AND CASE status WHEN 'parked' THEN 1 END = 1
