-- ?1 route, or NULL  ?2 type, or NULL  ?3 id of the row or of the event, or NULL
-- ?4 status  ?5 after id  ?6 up to id
DELETE FROM ${outbox_table}
 WHERE id > ?5::text::uuid AND id <= ?6::text::uuid AND status = ?4::text
   AND (?1::text IS NULL OR outbox_route = ?1::text)
   AND (?2::text IS NULL OR event_type = ?2::text)
   AND (?3::text IS NULL OR (id = ?3::text::uuid OR event_id = ?3::text::uuid))
