/*
 * Rebuild run -- a rebuild for `moontide rebuild`, the testing kit and
 * on_change. Every check comes before the first change.
 */
#ifndef HOST_APP_REBUILD_RUN_H
#define HOST_APP_REBUILD_RUN_H

#include "app/application.h"
#include "app/declared_consumer.h"
#include "consumer/run/rebuild.h"

struct rebuild_order {
    const char *consumer; /* its name */
    const char *key;      /* NULL: all keys */
    bool cancel;
    bool restart; /* even during a replay */
    bool force;   /* even if history, or the users' objects, are lost */
    bool side_by_side, rollback, finish;
    int64_t keep_us; /* how long the previous table is kept */
};

struct rebuild_report {
    struct rebuild_result result;
    const char *table; /* see query_table_change.done */
    int64_t applied;   /* messages of the one key */
    bool side_by_side; /* then only result.changed and phase are set */
    const char *phase;
};

/** The application needs its database and scripts. REFUSED says what prevents
 * the rebuild. FAILED: `reset` failed, or a handler for one key. In both cases
 * nothing has changed. */
enum status rebuild_run(struct application *app,
                        const struct rebuild_order *order,
                        struct rebuild_report *report,
                        struct diag *diag) MUST_CHECK;

/** REFUSED if an in-place rebuild without --force would be. Changes nothing. */
enum status rebuild_run_check(struct application *app,
                              const struct declaration *declaration,
                              struct diag *diag) MUST_CHECK;

/** Changes the query table and starts the rebuild, unless another process has
 * just done so. */
enum status rebuild_run_on_change(struct application *app,
                                  struct declared_consumer *declared,
                                  struct diag *diag) MUST_CHECK;

struct rebuild_progress {
    bool replaying;
    enum consumer_state state;
    int64_t done; /* position that every partition has passed */
    int64_t through;
    int64_t since_us; /* of the last change of state, usually the reset */
    int64_t hosts;    /* live instances that run it; only while it replays */
    int64_t failed, dead; /* undelivered messages; only after the replay */
    char id[UUID_TEXT_LEN + 1]; /* side by side: of the newest version */
};

enum status rebuild_progress_read(struct application *app, const char *consumer,
                                  struct rebuild_progress *progress,
                                  struct diag *diag) MUST_CHECK;

/** Sets only `failed` and `dead`. */
enum status rebuild_progress_failures(struct application *app,
                                      const char *consumer_id,
                                      struct rebuild_progress *progress,
                                      struct diag *diag) MUST_CHECK;

#endif
