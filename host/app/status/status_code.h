/*
 * Status code -- names each problem and note of a status report, for `moontide
 * explain`. front/codes/status.txt must explain each name.
 */
#ifndef HOST_APP_STATUS_STATUS_CODE_H
#define HOST_APP_STATUS_STATUS_CODE_H

#include "app/deploy/plan/verdicts.h"

/* Columns: name, word. Released words are also kinds in JSON, and must stay. */
#define STATUS_CODE_MAP(X)                                                     \
    X(TABLE, "table")                                                          \
    X(HALTED, "halted")                                                        \
    X(BLOCKED, "blocked")                                                      \
    X(DEAD_LETTERS, "dead_letters")                                            \
    X(CHANGED, "changed")                                                      \
    X(REBUILDING, "rebuilding")                                                \
    X(RETRYING, "retrying")                                                    \
    X(PAUSED, "paused")                                                        \
    X(STALLED, "stalled")                                                      \
    X(LAGGING, "lagging")                                                      \
    X(UNDECLARED, "undeclared")                                                \
    X(SIDE_BY_SIDE_BLOCKED, "side_by_side_blocked")                            \
    X(SAGAS_STUCK, "sagas_stuck")                                              \
    X(SAGAS_OVERDUE, "sagas_overdue")                                          \
    X(SAGAS_UNRESOLVED, "sagas_unresolved")                                    \
    X(STEP_MISSING, "step_missing")                                            \
    X(DEADLINES_DEAD, "deadlines_dead")                                        \
    X(DEADLINES_FAILED, "deadlines_failed")                                    \
    X(DEADLINES_OVERDUE, "deadlines_overdue")                                  \
    X(JOBS_FAILED, "jobs_failed")                                              \
    X(JOBS_BLOCKED, "jobs_blocked")                                            \
    X(JOBS_CONFIG, "jobs_config")                                              \
    X(JOBS_READ, "jobs_read")                                                  \
    X(JOBS_PAUSED, "jobs_paused")                                              \
    X(JOBS_OVERDUE, "jobs_overdue")                                            \
    X(JOB_REQUESTS_DEAD, "job_requests_dead")                                  \
    X(JOB_REQUESTS_OVERDUE, "job_requests_overdue")                            \
    X(SCHEDULE_FAILING, "schedule_failing")                                    \
    X(SCHEDULE_OVERDUE, "schedule_overdue")                                    \
    X(SCHEDULE_PAUSED, "schedule_paused")                                      \
    X(PARKED, "parked")                                                        \
    X(PUBLISHER_UNAVAILABLE, "publisher_unavailable")                          \
    X(PUBLISHER_PAUSED, "publisher_paused")                                    \
    X(PUBLISHER_UNDECLARED, "publisher_undeclared")                            \
    X(OUTBOX_OVERDUE, "outbox_overdue")                                        \
    X(FOREIGN_PARKED, "foreign_parked")                                        \
    X(FOREIGN_OVERDUE, "foreign_overdue")                                      \
    X(INBOX_UNAVAILABLE, "inbox_unavailable")                                  \
    X(INBOX_GAPS, "inbox_gaps")                                                \
    X(INBOX_DEAD_LETTERS, "inbox_dead_letters")                                \
    X(TOPIC_RESTORED, "topic_restored")                                        \
    X(TOPIC_HELD, "topic_held")                                                \
    X(SOURCE_UNREADABLE, "source_unreadable")                                  \
    X(RELOAD_REFUSED, "reload_refused")                                        \
    X(STANDBY, "standby")                                                      \
    X(DEPLOYMENT_INTERRUPTED, "deployment_interrupted")                        \
    X(SCRIPTS_INVALID, "scripts_invalid")                                      \
    X(TABLE_LOCKED, "table_locked")                                            \
    X(DISK_FULL, "disk_full")                                                  \
    X(MISSING_KEY, "missing_key")                                              \
    X(WAL_GROWTH, "wal_growth")                                                \
    X(UNSAFE_ENGINE, "unsafe_engine")                                          \
    X(UNREADABLE, "unreadable")                                                \
    X(OTHER, "other")                                                          \
    X(STEP_TIMED_OUT, "step_timed_out")                                        \
    X(REPLY_IGNORED, "reply_ignored")                                          \
    X(START_IGNORED, "start_ignored")                                          \
    X(CANCEL_REFUSED, "cancel_refused")                                        \
    X(DISPATCH_REJECTED, "dispatch_rejected")                                  \
    X(LONG_CHAIN, "long_chain")                                                \
    X(REPLAYING, "replaying")                                                  \
    X(REBUILD_PENDING, "rebuild_pending")                                      \
    X(OLDER_CODE, "older_code")                                                \
    X(NEEDS_PLAN, "needs_plan")                                                \
    X(INCOMPLETE, "incomplete")                                                \
    X(SIDE_BY_SIDE, "side_by_side")                                            \
    X(TABLE_IN_USE, "table_in_use")                                            \
    X(SLOW, "slow")                                                            \
    X(RESTART_UNSET, "restart_unset")                                          \
    X(JOBS_PRIORITY, "jobs_priority")                                          \
    X(JOBS_THROTTLED, "jobs_throttled")                                        \
    X(JOBS_REMOVED, "jobs_removed")                                            \
    X(RELAY_OFF, "relay_off")                                                  \
    X(TAG_PENDING, "tag_pending")                                              \
    X(TOPIC_OFF, "topic_off")                                                  \
    X(ARCHIVE_UNFINISHED, "archive_unfinished")                                \
    X(ARCHIVED_ROWS, "archived_rows")                                          \
    X(ERASURE_OPEN, "erasure_open")                                            \
    X(TABLE_GROWTH, "table_growth")                                            \
    X(LONG_TRANSACTION, "long_transaction")                                    \
    X(INDEXES_PENDING, "indexes_pending")                                      \
    X(RELOAD_PENDING, "reload_pending")                                        \
    X(FILES_DIFFER, "files_differ")

/** A report also repeats findings of the plan. They come first, so that each
 * has the value of its enum change. */
enum status_code {
#define CODE_OF_CHANGE(name, word, verdict) CODE_PLAN_##name,
#define CODE_OF_STATUS(name, word)          CODE_##name,
    CHANGE_MAP(CODE_OF_CHANGE) STATUS_CODE_MAP(CODE_OF_STATUS)
#undef CODE_OF_CHANGE
#undef CODE_OF_STATUS
};

/** The constant text of a code, such as "status/halted". */
const char *status_code_name(enum status_code code);

/** The code "status/WORD", or CODE_OTHER if there is none. */
enum status_code status_code_find(const char *word);

#endif
