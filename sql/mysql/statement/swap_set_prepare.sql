-- Statements that prepare a set of tables to replace the live ones. They can be repeated.
-- ?1 live suffix, which is empty  ?2 incoming suffix
-- Index names are unique per table, so they lose the suffix at once. Each index that an
-- incoming table lacks is copied, if it has the index's columns.
WITH parts AS (
    SELECT DISTINCT @name(table_name) AS owner, @name(index_name) AS name, seq_in_index,
           @name(column_name) AS field, sub_part, s.collation = 'D' AS descends, non_unique,
           @name(index_type) AS kind
      FROM information_schema.statistics AS s WHERE table_schema = DATABASE()
), fields AS (
    SELECT DISTINCT @name(table_name) AS owner, @name(column_name) AS name
      FROM information_schema.columns WHERE table_schema = DATABASE()
)
SELECT CONCAT('ALTER TABLE ', @quoted(t.name), ' RENAME INDEX ', @quoted(p.name), ' TO ',
              @quoted(p.plain))
  FROM @set_of(?2) AS t
  JOIN (SELECT DISTINCT owner, name, REPLACE(name, @name(?2), '') AS plain FROM parts) AS p
    ON p.owner = t.name AND p.name <> p.plain
UNION ALL
SELECT CONCAT('ALTER TABLE ', @quoted(t.name), ' ADD ',
              CASE WHEN max(p.kind) IN ('FULLTEXT', 'SPATIAL') THEN CONCAT(max(p.kind), ' ')
                   WHEN max(p.non_unique) = 0 THEN 'UNIQUE ' ELSE '' END,
              'INDEX ', @quoted(p.name), ' (',
              GROUP_CONCAT(@quoted(p.field),
                           CASE WHEN p.kind <> 'SPATIAL' AND p.sub_part IS NOT NULL
                                THEN CONCAT('(', p.sub_part, ')') ELSE '' END,
                           CASE WHEN p.descends THEN ' DESC' ELSE '' END
                           ORDER BY p.seq_in_index), ')')
  FROM @set_of(?2) AS t
  JOIN parts AS p ON p.owner = CONCAT(t.stem, @name(?1)) AND p.name <> 'PRIMARY'
  LEFT JOIN fields AS f ON f.owner = t.name AND f.name = p.field
 WHERE NOT EXISTS (SELECT 1 FROM parts AS n
                    WHERE n.owner = t.name AND REPLACE(n.name, @name(?2), '') = p.name)
 GROUP BY t.name, p.name
HAVING count(f.name) = count(*)
