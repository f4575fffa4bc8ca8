-- Keeps the set of archived streams unchanged until the transaction ends.
SELECT 1 FROM ${schema_version_table} @for_share
