-- The states that messages of a read model topic supersede: the columns of
-- event_page, then the position of the superseding message.
-- ?1 topic  ?2 positions
SELECT p.topic_position, p.id, NULL::text, p.read_model_key, NULL::bigint,
       'read-model.Changed'::text, p.read_model_revision, p.payload, p.metadata,
       p.occurred_at, p.partition_key, wanted.position
  FROM unnest(?2::bigint[]) AS wanted (position),
       LATERAL (SELECT read_model_key
                  FROM ${read_model_capture_records_table}
                 WHERE topic = ?1::text AND topic_position = wanted.position
                 LIMIT 1) AS n,
       LATERAL (SELECT *
                  FROM ${read_model_capture_records_table} AS o
                 WHERE o.topic = ?1::text
                   AND o.read_model_key = n.read_model_key
                   AND o.topic_position < wanted.position
                 ORDER BY o.topic_position DESC
                 LIMIT 1) AS p
 WHERE NOT p.deleted
