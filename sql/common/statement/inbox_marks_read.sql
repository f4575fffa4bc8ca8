-- ?1 inbox
SELECT partition_no, address, epoch, next_offset, proof, entry_id
  FROM ${inbox_marks_table}
 WHERE inbox_name = ?1::text
