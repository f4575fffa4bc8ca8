-- Forgets the gaps that a consumer has passed in all sources.
-- ?1 consumer id
DELETE FROM ${source_gaps_table} WHERE consumer_id = ?1::text::uuid
