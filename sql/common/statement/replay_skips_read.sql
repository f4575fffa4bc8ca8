-- ?1 projection  ?2 source
SELECT message_position, resolved_key, every_key, @as_text(message_id), message_type, correction
  FROM ${replay_skips_table}
 WHERE projection = ?1::text AND source_name = ?2::text
