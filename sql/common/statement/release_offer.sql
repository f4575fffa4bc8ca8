-- ?1 application  ?2 number  ?3 id  ?4 digest  ?5 origin  ?6 accepts  ?7 host name
-- ?8 expiry  ?9 changes  ?10 signature or NULL  ?11 bundle
INSERT INTO ${releases_table}
       (application, deployment_no, id, state, digest, origin, accepts, host_name,
        deployed_at, expires_at, changes, signature, bundle)
VALUES (?1::text, ?2::bigint, ?3::text::uuid, 'OFFERED', ?4::text, ?5::text, ?6::text,
        ?7::text, @now, ?8::timestamptz, ?9::text, ?10::text, ?11::bytea)
