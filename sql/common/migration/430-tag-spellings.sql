-- Delete the pending event of tag spellings.
-- statement: convert
-- It only kept Moontide 0.3.0 from deciding by such a tag.
DELETE FROM ${event_tags_table} WHERE tag = '!strict'
