-- Counts the deliveries whose HTTP requests have stored digests.
SELECT count(*) FROM ${call_keys_table}
