-- The saga rounds of a subject; see erasure_copies.c. A saga that awaits a reply
-- still needs the results of its calls.
-- ?1 a part of its id  ?2 its keys  ?3 saga ids
SELECT @as_text(r.message_id),
       coalesce((SELECT min(s.saga_type) FROM ${saga_steps_table} AS s
                  WHERE s.instance_id = r.instance_id), ''),
       (SELECT CASE WHEN count(*) = 0 THEN 1 ELSE 0 END FROM ${saga_steps_table} AS s
         WHERE s.instance_id = r.instance_id
           AND s.state IN ('SENT', 'OVERDUE', 'COMPENSATING', 'STUCK')),
       (SELECT min(s.saga_id) FROM ${saga_steps_table} AS s
         WHERE s.instance_id = r.instance_id),
       r.message_json, r.result_json, r.metadata_json, r.note
  FROM ${saga_rounds_table} AS r
 WHERE @holds(r.message_json, ?1)
    OR @holds(r.result_json, ?1)
    OR @holds(r.note, ?1)
    OR r.instance_id IN (SELECT s.instance_id FROM ${saga_steps_table} AS s
                          WHERE @in_list(s.saga_id, ?2, text)
                             OR @in_list(s.saga_id, ?3, text))
