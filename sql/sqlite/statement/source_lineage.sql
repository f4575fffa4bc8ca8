-- A file has no replica that could take over.
SELECT ''
