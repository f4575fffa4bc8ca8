-- Facts about a message of a saga step that SAGA_STEPS has no column for. A row
-- exists for each call, and for a command that was replaced or has a problem.
--
-- state: waiting (a job may start the call), answered (the saga has yet to take
-- the outcome) or closed. unanswered counts the starts that no failure has
-- ended, so the message may have run if it is positive. snoozed counts those of
-- them that ended in a snooze. undoes is the command of a compensation. outcome
-- is success or rejection, and result_json has the result or the reason.
-- problem is what only a person can settle. It is open until resolved_at is set.
CREATE TABLE IF NOT EXISTS ${saga_rounds_table} (
    message_id    TEXT NOT NULL PRIMARY KEY,
    instance_id   TEXT NOT NULL,
    step_name     TEXT NOT NULL CHECK (length(step_name) <= 255),
    version       INTEGER NOT NULL DEFAULT 0,
    state         TEXT NOT NULL DEFAULT 'closed' CHECK (length(state) <= 16),
    unanswered    INTEGER NOT NULL DEFAULT 0,
    snoozed       INTEGER NOT NULL DEFAULT 0,
    undoes        TEXT,
    message_json  TEXT,
    metadata_json TEXT,
    outcome       TEXT CHECK (length(outcome) <= 16),
    result_json   TEXT,
    problem       TEXT CHECK (length(problem) <= 32),
    raised_at     TEXT,
    resolved_at   TEXT,
    note          TEXT CHECK (length(note) <= 1000)
) STRICT;

CREATE INDEX IF NOT EXISTS idx_${saga_rounds_table}_saga
    ON ${saga_rounds_table} (instance_id);

CREATE INDEX IF NOT EXISTS idx_${saga_rounds_table}_open
    ON ${saga_rounds_table} (problem, instance_id)
 WHERE problem IS NOT NULL AND resolved_at IS NULL;
