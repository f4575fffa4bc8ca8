-- The number of dead letters that a list without further filters would show. A
-- message with unknown keys has several rows, and counts once.
-- ?1 consumer id, or NULL  ?2 status, or NULL
SELECT count(CASE WHEN NOT unresolved THEN 1 END)
       + count(DISTINCT CASE WHEN unresolved THEN message_position END)
  FROM ${consumer_undelivered_messages_table}
 WHERE (?1::text IS NULL OR consumer_id = ?1::text::uuid)
   AND (?2::text IS NULL OR status = ?2::text)
   AND (?2::text = 'WAITING' OR status <> 'WAITING'
        AND (failure_reason IS NOT NULL OR status <> 'DEAD_LETTER_KEY'))
 GROUP BY consumer_id, source_name
