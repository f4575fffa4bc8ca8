-- The columns of a source table: quoted table, name, an expression on the alias
-- t that reads an integer, text or bytes, the kind (json, text or other), and 1
-- if an index starts with the column. The indexes of a view are unknown, so its
-- columns count as indexed. Text is a type that can be compared with any text.
-- ?1 schema, or NULL  ?2 table
WITH m AS (
    SELECT name, type, sql FROM sqlite_master
     WHERE type IN ('table', 'view') AND name = ?2 COLLATE NOCASE
       AND lower(coalesce(?1, 'main')) = 'main'
)
SELECT '"' || m.name || '"', c.name, 't."' || c.name || '"',
       CASE WHEN c.type LIKE '%char%' OR c.type LIKE '%text%' THEN 'text'
            ELSE 'other' END,
       m.type = 'view' OR c.pk = 1
       OR EXISTS (SELECT 1 FROM pragma_index_list(m.name) AS l,
                                pragma_index_info(l.name) AS i
                   WHERE i.seqno = 0 AND i.name = c.name)
  FROM m, pragma_table_xinfo(m.name) AS c
UNION ALL
SELECT '"' || m.name || '"', 'rowid', 't.rowid', 'other', 1
  FROM m
 WHERE m.type = 'table' AND m.sql NOT LIKE '%WITHOUT ROWID%'
