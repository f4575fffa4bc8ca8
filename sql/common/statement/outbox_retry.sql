-- Resets the attempts of the matching parked messages and makes them due.
-- ?1 route, or NULL  ?2 type, or NULL  ?3 id of the row or of the event, or NULL
-- ?4 key  ?5 text  ?6 staged since  ?7 staged until (each NULL: any)
-- ?8 now  ?9 after id  ?10 up to id
-- ?11 whether all of them are selected  ?12 the selected ids
UPDATE ${outbox_table}
   SET status = 'pending', attempts = 0, available_at = ?8::timestamptz,
       published_at = NULL, processing_at = NULL,
       claim_token = NULL, claim_expires_at = NULL
 WHERE id > ?9::text::uuid AND id <= ?10::text::uuid AND status = 'parked'
   AND (?1::text IS NULL OR outbox_route = ?1::text)
   AND (?2::text IS NULL OR event_type = ?2::text)
   AND (?3::text IS NULL OR (id = ?3::text::uuid OR event_id = ?3::text::uuid))
   AND (?4::text IS NULL OR ordering_key = ?4::text)
   AND (?5::text IS NULL
        OR @contains(ordering_key, ?5) OR @contains(event_type, ?5) OR @contains(last_error, ?5))
   AND (?6::timestamptz IS NULL OR created_at >= ?6::timestamptz)
   AND (?7::timestamptz IS NULL OR created_at < ?7::timestamptz)
   AND (?11::boolean OR @in_list(id, ?12, uuid))
