-- The workers that count. The last heartbeat is NULL unless the instance is alive.
-- ?1 application
SELECT w.instance_id, w.host_id, w.host_name, w.started_at, w.files, w.edited, w.refusal,
       w.deployment_no, w.standby, w.offer_id, w.answer, w.objection, i.last_heartbeat
  FROM ${workers_table} AS w
  LEFT JOIN ${partition_instances_table} AS i
    ON i.instance_id = w.instance_id AND i.expires_at > @now
 WHERE w.application = ?1::text AND (i.instance_id IS NOT NULL OR w.counts_until > @now)
 ORDER BY w.started_at, w.instance_id
