-- Turns the trigger of tags off for this transaction. It would refuse an event
-- that is older than a decision on its tag.
-- not for: sqlite mysql
SELECT set_config('moontide.restoring', 'on', true)
