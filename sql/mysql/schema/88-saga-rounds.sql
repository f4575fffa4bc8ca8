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
    message_id    CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    instance_id   CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    step_name     VARCHAR(255) NOT NULL,
    version       BIGINT NOT NULL DEFAULT 0,
    state         VARCHAR(16) NOT NULL DEFAULT 'closed',
    unanswered    INT NOT NULL DEFAULT 0,
    snoozed       INT NOT NULL DEFAULT 0,
    undoes        CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    message_json  LONGTEXT,
    metadata_json LONGTEXT,
    outcome       VARCHAR(16),
    result_json   LONGTEXT,
    problem       VARCHAR(32),
    raised_at     DATETIME(6),
    resolved_at   DATETIME(6),
    note          VARCHAR(1000),
    INDEX idx_${saga_rounds_table}_saga (instance_id),
    INDEX idx_${saga_rounds_table}_open (problem, resolved_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
