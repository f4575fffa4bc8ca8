-- HSQLDB scans a table that is joined to the value of a subquery.
SELECT p.topic_position, p.id, NULL, p.read_model_key, NULL, 'read-model.Changed',
       p.read_model_revision, p.payload, p.metadata, p.occurred_at, p.partition_key, pairs.later
  FROM (SELECT DISTINCT n.topic_position AS later, @previous(n) AS earlier
          FROM UNNEST(?2) AS wanted (item)
          JOIN ${read_model_capture_records_table} AS n
            ON n.topic = ?1 AND n.topic_position = wanted.item) AS pairs
  LEFT JOIN ${read_model_capture_records_table} AS p
    ON p.topic = ?1 AND p.topic_position = pairs.earlier
 WHERE NOT p.deleted
