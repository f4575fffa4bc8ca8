-- One row if the versions (see tag_trigger_read) of these triggers are unchanged.
-- ?1 event tables  ?2 the sum of the versions
-- not for: sqlite mysql
SELECT 1::bigint
  FROM unnest(?1::text[]) AS store (name)
  JOIN pg_catalog.pg_trigger AS t
    ON t.tgrelid = @table_oid(store.name) AND t.tgname = 'moontide_tags'
HAVING sum(t.oid::bigint + t.xmin::text::bigint) = ?2::bigint
