-- ?1 id
SELECT global_position
  FROM ${event_store_table}
 WHERE id = ?1::text::uuid
