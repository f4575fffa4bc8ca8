-- Inserts a skip. An existing one is kept, but a skip for every key overrides
-- one for a single key.
-- ?1 id  ?2 consumer id  ?3 source  ?4 partition  ?5 position  ?6 key
-- ?7 every key
INSERT INTO ${consumer_skipped_messages_table}
       (id, consumer_id, source_name, partition_no, message_position,
        resolved_key, every_key)
VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
    ON CONFLICT (id) DO UPDATE
   SET every_key = max(every_key, excluded.every_key)
