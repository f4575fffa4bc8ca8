-- Counts a claim, a returned claim or a snooze of some calls. No attempt starts
-- for a call that is not waiting.
-- ?1 message ids  ?2 added starts  ?3 added snoozes
UPDATE ${saga_rounds_table}
   SET version = version + 1, snoozed = snoozed + ?3::integer,
       unanswered = unanswered + CASE WHEN state = 'waiting' THEN ?2::integer ELSE 0 END
 WHERE @in_list(message_id, ?1, uuid)
