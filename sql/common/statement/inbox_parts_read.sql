-- ?1 id of the dead letter
SELECT kind, name, content
  FROM ${inbox_parts_table}
 WHERE letter_id = ?1::uuid
 ORDER BY part_no
