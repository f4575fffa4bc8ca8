-- Counts a claim, a returned claim or a snooze of some calls. No attempt starts
-- for a call that is not waiting.
-- ?1 message ids  ?2 added starts  ?3 added snoozes
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS counted
  STRAIGHT_JOIN ${saga_rounds_table} AS r FORCE INDEX (PRIMARY)
    ON r.message_id = counted.id
   SET r.version = r.version + 1, r.snoozed = r.snoozed + ?3,
       r.unanswered = r.unanswered + CASE WHEN r.state = 'waiting' THEN ?2 ELSE 0 END
