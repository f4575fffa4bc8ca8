-- The table of a typed event replaces the outbox table.
-- ?1 event ids
DELETE t FROM JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_table} AS t ON t.event_id = these.v
