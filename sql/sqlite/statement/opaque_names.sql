-- The views, sequences and routines that a shadow cannot redirect.
-- Gives: the name, and 1 for a routine.
SELECT name, 0 FROM sqlite_schema WHERE type = 'view'
UNION SELECT 'sqlite_sequence', 0
