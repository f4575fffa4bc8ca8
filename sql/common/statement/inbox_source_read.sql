-- ?1 inbox
SELECT paused_at, lag_count, measured_at
  FROM ${inbox_sources_table}
 WHERE inbox_name = ?1::text
