-- Forgets the gaps that a consumer has passed in a source, up to a position.
-- ?1 consumer id  ?2 source  ?3 highest first position
DELETE FROM ${source_gaps_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND first_position <= ?3::bigint
