/*
 * Verdicts -- what a deployment does about each kind of change.
 * front/codes/plan.txt must explain each of them.
 */
#ifndef HOST_APP_DEPLOY_PLAN_VERDICTS_H
#define HOST_APP_DEPLOY_PLAN_VERDICTS_H

enum verdict {
    VERDICT_ALLOW,
    VERDICT_WARN,
    VERDICT_REBUILD,
    VERDICT_HALT,   /* it is deployed, and this consumer does not run */
    VERDICT_ACCEPT, /* refused, except with --accept */
    VERDICT_REFUSE,
};

/* Columns: name, word, verdict. */
#define CHANGE_MAP(X)                                                          \
    X(ADDED, "added", ALLOW)                                                   \
    X(REMOVED, "removed", WARN)                                                \
    X(RENAMED, "renamed", ALLOW)                                               \
    X(FORMER, "former-release", ACCEPT)                                        \
    X(UNRELATED, "unrelated", ACCEPT)                                          \
    X(SHARED_NAME, "shared-name", ACCEPT)                                      \
    X(CODE, "code", ALLOW)                                                     \
    X(INPUTS, "inputs", WARN)                                                  \
    X(DECLARATION, "declaration", ACCEPT)                                      \
    X(TOTALS, "totals", REFUSE)                                                \
    X(STOPPED, "stopped", WARN)                                                \
    X(REBUILD, "rebuild", REBUILD)                                             \
    X(SIDE_BY_SIDE, "side-by-side", REBUILD)                                   \
    X(KEPT_TABLE, "kept-table", REBUILD)                                       \
    X(ABANDONED, "abandoned-rebuild", ALLOW)                                   \
    X(NO_REBUILD, "cannot-rebuild", REFUSE)                                    \
    X(NO_RENAME, "cannot-rename", REFUSE)                                      \
    X(TABLE, "table", REFUSE)                                                  \
    X(LISTENER_TABLE, "listener-table", ACCEPT)                                \
    X(DECIMALS, "decimals", ACCEPT)                                            \
    X(OLD_ROWS, "old-rows", REFUSE)                                            \
    X(SHARED_TABLE, "shared-table", WARN)                                      \
    X(UNSUBSCRIBED, "unsubscribed", REBUILD)                                   \
    X(KEY, "key", REFUSE)                                                      \
    X(KEY_CODE, "key-code", WARN)                                              \
    X(SAGA_IDS, "saga-ids", WARN)                                              \
    X(TYPES, "types", ALLOW)                                                   \
    X(SOURCES, "added-source", ALLOW)                                          \
    X(UNHANDLED, "unhandled", WARN)                                            \
    X(MOVED, "moved", WARN)                                                    \
    X(NO_MOVE, "cannot-move", ACCEPT)                                          \
    X(LIKELY_RENAME, "likely-rename", ACCEPT)                                  \
    X(LATE_RETURN, "late-return", ACCEPT)                                      \
    X(AGGREGATE, "aggregate", WARN)                                            \
    X(STRANDED, "stranded", ACCEPT)                                            \
    X(FAILING, "failing-commands", WARN)                                       \
    X(ONE_WAY, "one-way", ALLOW)                                               \
    X(PAST_EVENTS, "past-events", WARN)                                        \
    X(STEP_PAYLOAD, "step-payload", WARN)                                      \
    X(RETRACTIONS, "retractions", ACCEPT)                                      \
    X(STEP, "step", ACCEPT)                                                    \
    X(ASSOCIATION, "association", ACCEPT)                                      \
    X(DEADLINE, "deadline", ACCEPT)                                            \
    X(STATE, "state", ACCEPT)                                                  \
    X(ARCHIVED, "archived", ACCEPT)                                            \
    X(FIELDS, "fields", WARN)                                                  \
    X(CORRECTION, "correction", WARN)                                          \
    X(TAG, "tag", REBUILD)                                                     \
    X(OLDER_TAG, "older-tag", WARN)                                            \
    X(MISSED_EVENTS, "missed-events", REFUSE)                                  \
    X(SPELLING, "spelling", WARN)                                              \
    X(REMOVED_TAG, "removed-tag", ALLOW)                                       \
    X(QUERY, "query", ACCEPT)                                                  \
    X(SCHEDULE, "schedule", ALLOW)                                             \
    X(OUTBOX, "outbox", WARN)                                                  \
    X(WEBHOOK, "webhook", WARN)                                                \
    X(SENT_ROWS, "sent-rows", REFUSE)                                          \
    X(SOURCE, "source", HALT)                                                  \
    X(SOURCE_WARNING, "source-warning", WARN)                                  \
    X(ENVIRONMENT, "environment", REFUSE)                                      \
    X(GRANTS, "grants", REFUSE)                                                \
    X(OPTIONAL_GRANTS, "optional-grants", WARN)                                \
    X(ROUTINE, "routine", WARN)                                                \
    X(MIGRATION, "migration", ALLOW)                                           \
    X(TRIGGER, "trigger", WARN)                                                \
    X(TIME_ZONE, "time-zone", WARN)                                            \
    X(NOT_CHECKED, "not-checked", WARN)

enum change {
#define CHANGE_ENUM(name, word, verdict) CHANGE_##name,
    CHANGE_MAP(CHANGE_ENUM)
#undef CHANGE_ENUM
};

#endif
