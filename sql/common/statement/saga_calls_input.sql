-- The input of the jobs of some calls. No attempt starts unless its step awaits it.
-- ?1 message ids
-- Gives: message id, the timeout if the step awaits it, 1 if an attempt may start,
-- message, metadata, the command that it undoes, instance id, saga type,
-- partitions, 1 if an operator's cancellation is pending.
SELECT r.message_id,
       (SELECT max(s.deadline_at) FROM ${saga_steps_table} AS s
         WHERE s.instance_id = r.instance_id AND s.step_name = r.step_name
           AND coalesce(s.compensation_id, s.command_id) = r.message_id),
       CASE WHEN r.state = 'waiting' THEN 1 ELSE 0 END,
       r.message_json, r.metadata_json, r.undoes, r.instance_id,
       (SELECT f.saga_type FROM ${saga_steps_table} AS f
         WHERE f.instance_id = r.instance_id AND f.step_name = r.step_name
           AND f.round = 1),
       (SELECT m.partitions FROM ${partition_metadata_table} AS m WHERE m.id = 1),
       (SELECT count(*) FROM ${saga_steps_table} AS c
          JOIN ${saga_deadlines_table} AS d
            ON d.saga_type = c.saga_type AND d.saga_id = c.saga_id AND d.name = 'moontide:cancel'
         WHERE c.instance_id = r.instance_id AND c.step_name = r.step_name
           AND c.round = 1)
  FROM ${saga_rounds_table} AS r
 WHERE @in_list(r.message_id, ?1, uuid)
