-- Locks the event store's mark for mark_follow_append, if it has passed all
-- events before those of this transaction. No other process then has a reason
-- to move it, so none waits for its row. The subquery reads without a lock,
-- because a locking read would keep the row even if the mark differs.
-- The transaction holds the counter, so it must not wait for the row.
-- not for: sqlite postgres
-- ?1 the position before the transaction's first event
SELECT count(*) INTO @`moontide_mark`
  FROM ${high_water_mark_store_table}
 WHERE topic_name = (SELECT topic_name FROM ${high_water_mark_store_table}
                      WHERE topic_name = 'event-store' AND high_water_mark = ?1)
   FOR UPDATE SKIP LOCKED
