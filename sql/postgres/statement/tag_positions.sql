-- All positions of several tags. The lateral subquery uses the primary key even
-- if the plan was cached while the table was empty.
-- ?1 distinct tags
SELECT t.*
  FROM unnest(?1::text[]) AS wanted (tag),
       LATERAL (SELECT tag, global_position FROM ${event_tags_table}
                 WHERE tag = wanted.tag ORDER BY global_position) AS t
