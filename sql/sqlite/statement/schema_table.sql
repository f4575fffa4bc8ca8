-- One row if the table, or the sequence in its place, exists.
-- ?1 table
SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = ?1 COLLATE NOCASE
