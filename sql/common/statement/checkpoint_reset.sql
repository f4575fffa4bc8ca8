-- Starts a rebuild: clears the positions and sets the new epoch. The replay
-- ends at the position that the consumer had reached.
-- ?1 consumer id  ?2 source  ?3 epoch  ?4 end of the replay, or NULL
UPDATE ${consumer_checkpoints_table}
   SET position = NULL, incomplete_through = NULL,
       epoch = ?3::bigint, replay_through = ?4::bigint
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
