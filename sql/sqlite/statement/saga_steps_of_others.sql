-- The ids of the messages that sagas of other types have sent under some saga
-- ids. The index starts with the type, so each type is looked up separately.
-- ?1 saga ids  ?2 saga type
SELECT s.saga_id, s.command_id, s.compensation_id
  FROM ${consumers_table} AS c
 CROSS JOIN ${saga_steps_table} AS s
 WHERE c.consumer_type = 'saga' AND c.consumer_name <> ?2
   AND s.saga_type = c.consumer_name AND @in_list(s.saga_id, ?1, text)
