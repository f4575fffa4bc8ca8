-- A topic's start. The transaction already holds the write lock, so only one
-- host at a time moves it.
-- ?1 topic
SELECT topic_start FROM ${high_water_mark_store_table}
 WHERE topic_name = ?1
