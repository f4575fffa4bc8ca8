-- The batch ends before its first message that must be kept.
SELECT coalesce(max(b.global_position), ?1)
  FROM (SELECT global_position FROM ${event_capture_records_table}
         WHERE global_position > ?1 AND global_position <= ?2
         ORDER BY global_position LIMIT ?3) AS b
 WHERE b.global_position < coalesce((
       SELECT min(k.global_position)
         FROM (SELECT global_position, occurred_at FROM ${event_capture_records_table}
                WHERE global_position > ?1 AND global_position <= ?2
                ORDER BY global_position LIMIT ?3) AS k
        WHERE (?5 IS NULL OR k.global_position > ?5) AND (?4 IS NULL OR k.occurred_at >= ?4)),
       b.global_position + 1)
