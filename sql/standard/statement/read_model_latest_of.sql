SELECT r.read_model_key, r.payload
  FROM (SELECT max(n.topic_position) AS latest
          FROM UNNEST(?2) AS wanted (item)
          JOIN ${read_model_capture_records_table} AS n
            ON n.topic = ?1 AND n.read_model_key = wanted.item
         GROUP BY n.read_model_key) AS k
  LEFT JOIN ${read_model_capture_records_table} AS r
    ON r.topic = ?1 AND r.topic_position = k.latest
 WHERE NOT r.deleted
 ORDER BY r.read_model_key
