-- Inserts the event if append_next has drawn a position. A table with a rule
-- refuses an INSERT in WITH, so this is a statement of its own.
-- not for: sqlite mysql
-- ?1 id  ?2 type  ?3 revision  ?4 payload  ?5 metadata  ?6 time  ?7 partition
-- ?8 aggregate type  ?9 aggregate id
INSERT INTO ${event_store_table}
       (id, event_type, event_revision, payload, metadata, occurred_at,
        partition_key, aggregate_type, aggregate_id, sequence_no, global_position)
SELECT ?1::uuid, ?2::text, ?3::bigint, ?4::text::json, ?5::text::json,
       ?6::timestamptz, ?7::bigint, ?8::text, ?9::text, drawn[2], drawn[1]
  FROM (SELECT current_setting('moontide.drawn')::bigint[]) AS setting (drawn)
 WHERE drawn[1] IS NOT NULL
