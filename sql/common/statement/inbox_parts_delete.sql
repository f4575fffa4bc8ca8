-- ?1 id of the dead letter
DELETE FROM ${inbox_parts_table} WHERE letter_id = ?1::uuid
