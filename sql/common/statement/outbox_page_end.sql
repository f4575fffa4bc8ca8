-- The last id of a page of the matching messages. No row if the page is not
-- full.
-- ?1 route, or NULL  ?2 type, or NULL  ?3 id of the row or of the event, or NULL
-- ?4 status
-- ?5 after id  ?6 up to id  ?7 page size minus one
SELECT id::text
  FROM ${outbox_table} AS o
 WHERE id > ?5::text::uuid AND id <= ?6::text::uuid AND status = ?4::text
   AND (?1::text IS NULL OR outbox_route = ?1::text)
   AND (?2::text IS NULL OR event_type = ?2::text)
   AND (?3::text IS NULL OR (id = ?3::text::uuid OR event_id = ?3::text::uuid))
 ORDER BY o.id
 LIMIT 1 OFFSET ?7::bigint
