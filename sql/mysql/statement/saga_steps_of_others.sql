-- The ids of the messages that sagas of other types have sent under some saga
-- ids. The index starts with the type, so each type is looked up separately.
-- ?1 saga ids  ?2 saga type
SELECT s.saga_id, s.command_id, s.compensation_id
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (id @text_column PATH '$')) AS wanted
  STRAIGHT_JOIN ${consumers_table} AS c
  STRAIGHT_JOIN ${saga_steps_table} AS s
    ON s.saga_type = c.consumer_name AND s.saga_id = wanted.id
 WHERE c.consumer_type = 'saga' AND c.consumer_name <> ?2
