-- The job requests that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids
SELECT @as_text(r.id), r.event_type, 0,
       r.payload, r.last_error, r.options
  FROM ${job_requests_table} AS r
 WHERE @in_list(r.id, ?2, uuid)
    OR @holds(r.payload, ?1)
    OR @holds(r.last_error, ?1)
    OR @holds(r.options, ?1)
