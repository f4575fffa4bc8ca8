-- Mark the publishers that wait for a Retry-After.
-- statement: convert
UPDATE ${outbox_publishers_table} SET retry_asked = TRUE WHERE outage LIKE '% (Retry-After)'
