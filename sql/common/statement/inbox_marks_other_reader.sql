-- Another inbox that has read the same source with the same group.
-- ?1 inbox  ?2 address
SELECT inbox_name
  FROM ${inbox_marks_table}
 WHERE inbox_name <> ?1::text AND address = ?2::text
 ORDER BY inbox_name
 LIMIT 1
