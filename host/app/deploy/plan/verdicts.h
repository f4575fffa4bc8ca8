/*
 * Verdicts -- what a start and a reload do about each kind of change.
 * front/codes/plan.txt must explain each of them.
 */
#ifndef HOST_APP_DEPLOY_PLAN_VERDICTS_H
#define HOST_APP_DEPLOY_PLAN_VERDICTS_H

enum verdict {
    VERDICT_ALLOW,
    VERDICT_WARN,
    VERDICT_REBUILD,
    VERDICT_HALT,   /* the host starts, and this consumer does not run */
    VERDICT_ACCEPT, /* refused, except by `reload --accept` */
    VERDICT_REFUSE,
};

/* Columns: name, word, verdict of a start, verdict of a reload. */
#define CHANGE_MAP(X)                                                          \
    X(ADDED, "added", ALLOW, ALLOW)                                            \
    X(REMOVED, "removed", WARN, WARN)                                          \
    X(RENAMED, "renamed", ALLOW, ALLOW)                                        \
    X(CODE, "code", ALLOW, ALLOW)                                              \
    X(INPUTS, "inputs", WARN, WARN)                                            \
    X(DECLARATION, "declaration", HALT, ACCEPT)                                \
    X(TOTALS, "totals", HALT, REFUSE)                                          \
    X(STOPPED, "stopped", WARN, WARN)                                          \
    X(REBUILD, "rebuild", REBUILD, REBUILD)                                    \
    X(SIDE_BY_SIDE, "side-by-side", REBUILD, REBUILD)                          \
    X(KEPT_TABLE, "kept-table", HALT, WARN)                                    \
    X(NO_REBUILD, "cannot-rebuild", REFUSE, REFUSE)                            \
    X(NO_RENAME, "cannot-rename", REFUSE, REFUSE)                              \
    X(TABLE, "table", REFUSE, REFUSE)                                          \
    X(LISTENER_TABLE, "listener-table", WARN, ACCEPT)                          \
    X(OLD_ROWS, "old-rows", REFUSE, REFUSE)                                    \
    X(SHARED_TABLE, "shared-table", WARN, WARN)                                \
    X(UNSUBSCRIBED, "unsubscribed", REBUILD, REBUILD)                          \
    X(KEY, "key", REFUSE, REFUSE)                                              \
    X(KEY_CODE, "key-code", WARN, WARN)                                        \
    X(UNEVEN, "uneven", HALT, HALT)                                            \
    X(SAGA_IDS, "saga-ids", WARN, WARN)                                        \
    X(TYPES, "types", ALLOW, ALLOW)                                            \
    X(SOURCES, "added-source", ALLOW, ALLOW)                                   \
    X(UNHANDLED, "unhandled", WARN, WARN)                                      \
    X(MOVED, "moved", WARN, WARN)                                              \
    X(NO_MOVE, "cannot-move", REFUSE, ACCEPT)                                  \
    X(LIKELY_RENAME, "likely-rename", HALT, ACCEPT)                            \
    X(REPEATS, "repeats", HALT, HALT)                                          \
    X(AGGREGATE, "aggregate", WARN, WARN)                                      \
    X(STRANDED, "stranded", WARN, ACCEPT)                                      \
    X(FAILING, "failing-commands", WARN, WARN)                                 \
    X(ONE_WAY, "one-way", ALLOW, ALLOW)                                        \
    X(PAST_EVENTS, "past-events", WARN, WARN)                                  \
    X(STEP_PAYLOAD, "step-payload", WARN, WARN)                                \
    X(RETRACTIONS, "retractions", REFUSE, ACCEPT)                              \
    X(STEP, "step", HALT, ACCEPT)                                              \
    X(ASSOCIATION, "association", HALT, ACCEPT)                                \
    X(DEADLINE, "deadline", WARN, ACCEPT)                                      \
    X(STATE, "state", WARN, ACCEPT)                                            \
    X(ARCHIVED, "archived", HALT, ACCEPT)                                      \
    X(FIELDS, "fields", WARN, WARN)                                            \
    X(CORRECTION, "correction", WARN, WARN)                                    \
    X(TAG, "tag", REBUILD, REBUILD)                                            \
    X(OLDER_TAG, "older-tag", WARN, WARN)                                      \
    X(MISSED_EVENTS, "missed-events", REFUSE, REFUSE)                          \
    X(SPELLING, "spelling", WARN, WARN)                                        \
    X(REMOVED_TAG, "removed-tag", ALLOW, ALLOW)                                \
    X(QUERY, "query", WARN, ACCEPT)                                            \
    X(SCHEDULE, "schedule", ALLOW, ALLOW)                                      \
    X(OUTBOX, "outbox", WARN, WARN)                                            \
    X(WEBHOOK, "webhook", WARN, WARN)                                          \
    X(SENT_ROWS, "sent-rows", REFUSE, REFUSE)                                  \
    X(SOURCE, "source", HALT, HALT)                                            \
    X(SOURCE_WARNING, "source-warning", WARN, WARN)                            \
    X(ENVIRONMENT, "environment", REFUSE, REFUSE)                              \
    X(GRANTS, "grants", REFUSE, REFUSE)                                        \
    X(OPTIONAL_GRANTS, "optional-grants", WARN, WARN)                          \
    X(ROUTINE, "routine", WARN, WARN)                                          \
    X(MIGRATION, "migration", ALLOW, ALLOW)                                    \
    X(TRIGGER, "trigger", WARN, WARN)                                          \
    X(TIME_ZONE, "time-zone", WARN, WARN)                                      \
    X(NOT_CHECKED, "not-checked", WARN, WARN)

enum change {
#define CHANGE_ENUM(name, word, start, reload) CHANGE_##name,
    CHANGE_MAP(CHANGE_ENUM)
#undef CHANGE_ENUM
};

#endif
