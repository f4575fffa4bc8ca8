-- Locks the tags of events that are about to be appended.
-- ?1 types  ?2 revisions  ?3 payloads
-- not for: sqlite mysql
SELECT 1::bigint FROM ${event_tags_table}_guard(?1::text[], ?2::bigint[],
                                                ?3::text[]::json[])
