-- ?1 instance  ?2 application  ?3 host  ?4 host name  ?5 counts until  ?6 files  ?7 edited
-- ?8 refusal  ?9 deployment  ?10 standby  ?11 offer  ?12 answer  ?13 objection
INSERT INTO ${workers_table}
       (instance_id, application, host_id, host_name, started_at, counts_until, files,
        edited, refusal, deployment_no, standby, offer_id, answer, objection)
VALUES (?1, ?2, ?3, ?4, @now, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13)
    ON DUPLICATE KEY UPDATE
       counts_until = ?5,
       files = ?6,
       edited = ?7,
       refusal = ?8,
       deployment_no = ?9,
       standby = ?10,
       offer_id = ?11,
       answer = ?12,
       objection = ?13
