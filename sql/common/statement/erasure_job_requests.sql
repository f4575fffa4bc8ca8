-- The job requests that may concern a subject.
-- ?1 parts of the subject that JSON does not escape
SELECT event_type, payload FROM ${job_requests_table} WHERE @holds(payload, ?1)
