SELECT name, LOWER(field), is_unique, @field_index(name, field)
  FROM (SELECT index_name AS name, min(column_name) AS field, is_unique
          FROM @indexes(CURRENT_SCHEMA) AS i
         WHERE table_name = UPPER(?1) AND NOT is_primary
         GROUP BY index_name, is_unique HAVING count(*) = 1) AS single
