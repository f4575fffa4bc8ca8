-- The last position that a source's auto-increment column handed out.
-- ?1 quoted table
SELECT CAST(auto_increment AS SIGNED) - 1
  FROM information_schema.tables
 WHERE concat('"', @name(table_schema), '"."', @name(table_name), '"') = @name(?1)
