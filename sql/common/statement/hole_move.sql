-- Gives the gaps of a consumer to another consumer.
-- ?1 former consumer id  ?2 new id
UPDATE ${source_gaps_table} SET consumer_id = ?2::text::uuid
 WHERE consumer_id = ?1::text::uuid
