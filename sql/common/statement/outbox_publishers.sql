-- Pauses and outages.
SELECT publisher_name, paused, pause_reason, outage, retry_at
  FROM ${outbox_publishers_table}
