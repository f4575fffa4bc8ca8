-- Gives the transaction its id. It must finish before mark_pend starts, because
-- that statement's snapshot is compared with this id.
-- The commit must reach the disk, because it also flushes the sequence.
-- Otherwise a crash could reissue positions that a host has passed, and a
-- pooler can hide that crash from the host.
-- not for: sqlite mysql
SELECT pg_current_xact_id()::text::bigint,
       CASE current_setting('synchronous_commit')
       WHEN 'off' THEN set_config('synchronous_commit', 'on', true) END
