-- The ids of the messages that sagas of other types have sent under some saga
-- ids. The index starts with the type, so each type is looked up separately.
-- ?1 saga ids  ?2 saga type
SELECT wanted.id, s.command_id::text, s.compensation_id::text
  FROM ${consumers_table} AS c
 CROSS JOIN unnest(?1::text[]) AS wanted (id)
 CROSS JOIN LATERAL (
       SELECT i.command_id, i.compensation_id
         FROM ${saga_steps_table} AS i
        WHERE i.saga_type = c.consumer_name AND i.saga_id = wanted.id
       OFFSET 0) AS s
 WHERE c.consumer_type = 'saga' AND c.consumer_name <> ?2::text
