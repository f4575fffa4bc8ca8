-- Like append_probe, but it outlasts the locks of short transactions.
-- not for: postgres sqlite
SET STATEMENT max_statement_time = 0.1 FOR
SELECT 1 FROM `${event_store_table}` WHERE FALSE FOR UPDATE
