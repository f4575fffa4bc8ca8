-- How the server stores a value that is too precise for its column.
-- not for: sqlite h2 hsqldb
-- Gives: its type of single precision, the digits of a second by default, 1 if it
-- rounds further digits instead of cutting them, 1 if an integer takes a fraction.
SELECT 'real', 6, 1, 0
