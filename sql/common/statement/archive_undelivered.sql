-- The closed streams that have an undelivered message, with their archives.
SELECT DISTINCT c.global_position, c.archive_id
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${event_store_table} AS e ON e.global_position = u.message_position
  JOIN ${closed_streams_table} AS c
    ON c.aggregate_type = e.aggregate_type AND c.aggregate_id = e.aggregate_id
 WHERE u.source_name = 'event-store'
