-- ?1 instance  ?2 application  ?3 host  ?4 host name  ?5 counts until  ?6 files  ?7 edited
-- ?8 refusal  ?9 deployment  ?10 standby  ?11 offer  ?12 answer  ?13 objection
INSERT INTO ${workers_table}
       (instance_id, application, host_id, host_name, started_at, counts_until, files,
        edited, refusal, deployment_no, standby, offer_id, answer, objection)
VALUES (?1::text, ?2::text, ?3::text, ?4::text, @now, ?5::timestamptz, ?6::text,
        ?7::boolean, ?8::text, ?9::bigint, ?10::text, ?11::text, ?12::text, ?13::text)
    ON CONFLICT (instance_id) DO UPDATE
   SET counts_until = excluded.counts_until,
       files = excluded.files,
       edited = excluded.edited,
       refusal = excluded.refusal,
       deployment_no = excluded.deployment_no,
       standby = excluded.standby,
       offer_id = excluded.offer_id,
       answer = excluded.answer,
       objection = excluded.objection
