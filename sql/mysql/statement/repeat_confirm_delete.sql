-- Undoes repeat_confirm_insert in the same transaction.
-- not for: sqlite postgres mysql8 h2 hsqldb
DELETE FROM ${typed_types_table} WHERE event_type = CONCAT('moontide.repeat ', CONNECTION_ID())
