-- Every rule, and the first event that it must still index.
SELECT r.event_type, r.tag_name, r.revision, r.paths, r.pending_tag,
       r.indexed_to, r.backfill_to,
       (SELECT t.global_position
          FROM ${event_tags_table} AS t FORCE INDEX (PRIMARY)
         WHERE t.tag = r.pending_tag ORDER BY t.tag, t.global_position LIMIT 1)
  FROM ${tag_rules_table} AS r
 ORDER BY r.tag_name, r.event_type
