-- The last position that a source's AUTOINCREMENT column handed out. The
-- statement fails in a database that has no such column.
-- ?1 quoted table
SELECT seq FROM sqlite_sequence WHERE '"' || name || '"' = ?1
