-- A consumer's progress in the event store: its lowest checkpoint, the end of
-- its replay, and the position up to which it is incomplete. Each may be 0.
-- ?1 consumer id
SELECT coalesce(min(coalesce(position, 0)), 0), coalesce(max(replay_through), 0),
       coalesce(max(incomplete_through), 0)
  FROM ${consumer_checkpoints_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = 'event-store'
