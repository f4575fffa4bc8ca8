-- Turns the waiting messages of these keys into dead letters too. A subquery
-- finds the rows, because only there does the server look a key up in the list
-- instead of scanning the list for each row.
-- ?1 consumer id  ?2 source  ?3 keys
UPDATE (
           SELECT w.id
             FROM ${consumer_undelivered_messages_table} AS w
            WHERE w.consumer_id = ?1 AND w.source_name = ?2
              AND w.status = 'WAITING'
              AND @in_list(w.resolved_key, ?3, text)
       ) AS dead
  STRAIGHT_JOIN ${consumer_undelivered_messages_table} AS u ON u.id = dead.id
   SET u.status = 'DEAD_LETTER_KEY'
