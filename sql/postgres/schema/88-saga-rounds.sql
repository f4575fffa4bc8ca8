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
    message_id    UUID NOT NULL PRIMARY KEY,
    instance_id   UUID NOT NULL,
    step_name     VARCHAR(255) COLLATE "C" NOT NULL,
    version       BIGINT NOT NULL DEFAULT 0,
    state         VARCHAR(16) COLLATE "C" NOT NULL DEFAULT 'closed',
    unanswered    INTEGER NOT NULL DEFAULT 0,
    snoozed       INTEGER NOT NULL DEFAULT 0,
    undoes        UUID,
    message_json  TEXT,
    metadata_json TEXT,
    outcome       VARCHAR(16) COLLATE "C",
    result_json   TEXT,
    problem       VARCHAR(32) COLLATE "C",
    raised_at     TIMESTAMPTZ,
    resolved_at   TIMESTAMPTZ,
    note          VARCHAR(1000)
);

CREATE INDEX IF NOT EXISTS idx_${saga_rounds_table}_saga
    ON ${saga_rounds_table} (instance_id);

CREATE INDEX IF NOT EXISTS idx_${saga_rounds_table}_open
    ON ${saga_rounds_table} (problem, instance_id)
 WHERE problem IS NOT NULL AND resolved_at IS NULL;
