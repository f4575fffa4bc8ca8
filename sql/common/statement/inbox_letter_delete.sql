-- ?1 id
DELETE FROM ${inbox_letters_table} WHERE id = ?1::uuid
