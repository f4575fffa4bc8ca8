-- The database's file, whose free space the caller measures.
SELECT file, NULL, NULL FROM pragma_database_list WHERE name = 'main' AND file <> ''
