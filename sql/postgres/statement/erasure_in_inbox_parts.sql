-- The parts of letters that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids
SELECT @as_text(l.id), l.inbox_name, 0,
       p.content
  FROM ${inbox_parts_table} AS p
  JOIN ${inbox_letters_table} AS l ON l.id = p.letter_id
 WHERE @in_list(l.id, ?2, uuid)
    OR EXISTS (SELECT 1 FROM unnest(?1::text[]) AS needle
                WHERE position(convert_to(needle, 'UTF8') IN p.content) > 0)
