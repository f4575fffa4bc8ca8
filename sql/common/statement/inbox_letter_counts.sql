-- The number of dead letters of each inbox, declared or not.
SELECT inbox_name, count(*)
  FROM ${inbox_letters_table}
 GROUP BY inbox_name
 ORDER BY inbox_name
