-- Deletes the heads of the tags that no event has any more.
-- ?1 tags
-- not for: sqlite mysql
DELETE FROM ${tag_heads_table} AS h
 WHERE @in_list(h.tag, ?1, text)
   AND NOT EXISTS (SELECT 1 FROM ${event_tags_table} AS t WHERE t.tag = h.tag)
