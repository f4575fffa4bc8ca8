-- HSQLDB cannot search bytes for a text, so the host searches every part.
SELECT l.id, l.inbox_name, 0, p.content
  FROM ${inbox_parts_table} AS p
  JOIN ${inbox_letters_table} AS l ON l.id = p.letter_id
