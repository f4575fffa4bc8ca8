-- The dead letters that stand for deleted messages.
-- ?1 inbox
SELECT count(*), min(l.reason)
  FROM ${inbox_letters_table} l
  JOIN ${inbox_parts_table} p ON p.letter_id = l.id AND p.part_no = 0
 WHERE l.inbox_name = ?1::text AND p.kind = 'gap'
