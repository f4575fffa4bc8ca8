-- Pauses and outages.
SELECT publisher_name, paused, pause_reason, outage, retry_at, retry_asked
  FROM ${outbox_publishers_table}
