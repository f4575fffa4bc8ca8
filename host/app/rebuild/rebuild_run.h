/*
 * Rebuild run -- a rebuild for `moontide rebuild`, the testing kit and
 * on_change. Every check comes before the first change.
 */
#ifndef HOST_APP_REBUILD_REBUILD_RUN_H
#define HOST_APP_REBUILD_REBUILD_RUN_H

#include "app/application.h"
#include "app/declared_consumer.h"
#include "app/rebuild/rebuild_keys.h"
#include "engine/step/rebuild.h"

struct rebuild_order {
    const char *consumer;            /* the consumer's name */
    const struct rebuild_keys *keys; /* NULL: the whole projection */
    bool cancel;
    bool restart; /* restart even if a replay is running */
    /* proceed even if history or user-created database objects are lost */
    bool force;
    bool replay_skipped; /* forget the messages that operators have skipped */
    bool side_by_side, in_place, rollback, finish;
    int64_t keep_us; /* how long the previous table is kept */
};

struct rebuild_report {
    struct rebuild_result result;
    const char *table;      /* see query_table_change.done */
    struct rebuilt rebuilt; /* only for a rebuild of keys */
    bool side_by_side;      /* if true, only result.changed and phase are set */
    const char *phase;
};

/** The application needs its database and scripts. REFUSED says what prevents
 * the rebuild. FAILED: `reset` failed, or a handler for one of the keys. In
 * both cases nothing has changed. */
enum status rebuild_run(struct application *app,
                        const struct rebuild_order *order,
                        struct rebuild_report *report,
                        struct diag *diag) MUST_CHECK;

/** REFUSED if an in-place rebuild without --force would be refused before it
 * runs a handler. A `trial` also changes tables and undoes that; otherwise it
 * only reads. */
enum status rebuild_run_check(struct application *app,
                              const struct declaration *declaration, bool trial,
                              struct diag *diag) MUST_CHECK;

/** Changes the query table and starts the rebuild, unless another process has
 * just started it. */
enum status rebuild_run_on_change(struct application *app,
                                  struct declared_consumer *declared,
                                  struct diag *diag) MUST_CHECK;

struct rebuild_progress {
    bool replaying;
    enum consumer_state state;
    int64_t done; /* position that every partition has passed */
    int64_t through;
    int64_t since_us; /* time of the last state change, usually the reset */
    /* live instances that run the consumer; set only during the replay */
    int64_t hosts;
    int64_t failed, dead; /* undelivered messages; only after the replay */
    /* in a side-by-side rebuild, the id of the newest version */
    char id[UUID_TEXT_LEN + 1];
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
