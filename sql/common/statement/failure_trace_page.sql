-- The last position of the next page of stack traces, or 0 after the last page.
-- ?1 after position  ?2 limit
SELECT coalesce(max(message_position), 0)
  FROM (SELECT message_position
          FROM ${failure_traces_table}
         WHERE message_position > ?1::bigint
         ORDER BY message_position
         LIMIT ?2::bigint) AS next_traces
