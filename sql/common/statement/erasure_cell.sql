-- A value of any type as text. The expression becomes a part of other queries.
-- ?1 replaced by the name of a column
SELECT @as_text(?1)
