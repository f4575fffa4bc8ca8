-- Deletes the heads without events from one page, and returns the page's last
-- tag. No writer can still have a position below the mark.
-- ?1 after tag  ?2 high-water mark  ?3 page size
-- not for: sqlite mysql
WITH page AS MATERIALIZED (
    SELECT tag FROM ${tag_heads_table}
     WHERE tag > ?1::text ORDER BY tag LIMIT ?3::bigint),
unused AS MATERIALIZED (
    SELECT h.tag
      FROM page,
           LATERAL (SELECT tag FROM ${tag_heads_table}
                     WHERE tag = page.tag AND decided <= ?2::bigint
                       AND (SELECT 1 FROM ${event_tags_table} AS t
                             WHERE t.tag = page.tag LIMIT 1) IS NULL
                       FOR UPDATE SKIP LOCKED) AS h),
deleted AS (
    DELETE FROM ${tag_heads_table}
     WHERE tag = ANY (ARRAY(SELECT tag FROM unused)))
SELECT tag FROM page ORDER BY tag DESC LIMIT 1
