-- Cancels the parked commands of compensated saga steps.
-- ?1 event ids
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_table} AS o ON o.event_id = these.v
   SET status = 'cancelled'
 WHERE status = 'parked'
