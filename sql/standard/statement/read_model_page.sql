-- The order that the host appends does not name the topic, so it cannot use the index.
SELECT * FROM (
    SELECT topic_position AS global_position, id, CAST(NULL AS VARCHAR(1)) AS no_type,
           read_model_key, CAST(NULL AS BIGINT) AS no_sequence,
           CASE WHEN deleted THEN 'read-model.Deleted' ELSE 'read-model.Changed' END AS event_type,
           read_model_revision, payload, metadata, occurred_at, partition_key, cascade_depth
      FROM ${read_model_capture_records_table}
     WHERE topic = ?5 AND topic_position > ?1 AND topic_position <= ?2
       AND (?4 IS NULL OR @in_list(
            CASE WHEN deleted THEN 'read-model.Deleted' ELSE 'read-model.Changed' END, ?4, text))
       AND (?6 IS NULL OR CASE WHEN @in_list(partition_key, ?6, int) THEN 1 END = 1)
     ORDER BY topic, topic_position LIMIT ?3) AS page
