-- The refused messages that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids
SELECT @as_text(l.id), l.inbox_name, 1,
       l.reason
  FROM ${inbox_letters_table} AS l
 WHERE @in_list(l.id, ?2, uuid)
    OR @holds(l.reason, ?1)
