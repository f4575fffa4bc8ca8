-- Moves the position sequence past the stored messages and the mark, in case
-- the sequence was recreated or not replicated. It compares again under a lock,
-- because a second session would otherwise set the sequence back.
-- not for: sqlite mysql
-- Gives the new value, or no row.
SELECT setval('${read_model_capture_positions_table}', highest.position)
  FROM (SELECT greatest(
                   (SELECT max(high_water_mark)
                      FROM ${high_water_mark_store_table}
                     WHERE topic_name = 'read-model-topics'),
                   (SELECT max(last.topic_position)
                      FROM ${read_model_topics_table} AS t
                     CROSS JOIN LATERAL (
                           SELECT max(r.topic_position) AS topic_position
                             FROM ${read_model_capture_records_table} AS r
                            WHERE r.topic = t.topic) AS last))
        OFFSET 0) AS highest
       (position)
 WHERE CASE
       WHEN coalesce(highest.position, 0) <= coalesce(pg_sequence_last_value(
                '${read_model_capture_positions_table}'), 0) THEN false
       WHEN pg_advisory_xact_lock(
                'pg_class'::regclass::int,
                '${read_model_capture_positions_table}'::regclass::int) IS NOT NULL
       THEN highest.position > coalesce(pg_sequence_last_value(
                '${read_model_capture_positions_table}'), 0)
       END
