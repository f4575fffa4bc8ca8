-- A correlation id that is no UUID is in the metadata, which is searched as text.
SELECT c.correlation
  FROM (SELECT s.step_no, s.round, coalesce(@as_text(o.correlation_id),
               CASE WHEN LOCATE('"correlation_id":"', o.metadata) > 0
                    THEN REGEXP_REPLACE(REGEXP_REPLACE(@as_text(o.metadata),
                         '(?s).*?"correlation_id":"((?:[^"\\]|\\.)*)".*', '$1'), '\\(["\\])', '$1')
               END) AS correlation
          FROM ${saga_instances_table} i
          JOIN ${saga_steps_table} s ON s.instance_id = i.id
          JOIN ${outbox_table} o ON o.event_id = s.command_id
         WHERE i.saga_type = ?1 AND i.saga_id = ?2) AS c
 WHERE c.correlation IS NOT NULL
 ORDER BY c.step_no, c.round LIMIT 1
