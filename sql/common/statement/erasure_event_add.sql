-- Events of different topics may have the same id.
-- ?1 event id  ?2 erasure id
INSERT INTO ${erased_events_table} (event_id, erasure_id)
SELECT ?1::uuid, ?2::uuid
  FROM ${partition_metadata_table}
 WHERE NOT EXISTS (SELECT 1 FROM ${erased_events_table} WHERE event_id = ?1::uuid)
