/*
 * Rebuild run -- a rebuild for `moontide rebuild` and the testing kit. It finds
 * the declared consumer, checks that it can be rebuilt, and rebuilds it.
 */
#ifndef HOST_APP_REBUILD_RUN_H
#define HOST_APP_REBUILD_RUN_H

#include "app/application.h"
#include "app/declared_consumer.h"
#include "consumer/run/rebuild.h"

struct rebuild_order {
    const char *consumer;
    const char *key; /* NULL: all keys */
    bool cancel;
    bool restart; /* restart a replay that is in progress */
    bool side_by_side, rollback, finish;
    int64_t keep_us; /* how long the previous table is kept */
};

struct rebuild_report {
    struct rebuild_result asked; /* what the request changed */
    struct rebuild_result reset; /* what the reset changed */
    int64_t applied;             /* messages applied for `key` */
    bool side_by_side;           /* then only asked.changed and phase are set */
    const char *phase;
};

/**
 * The application needs its database, tables and scripts.
 *
 * REFUSED, with advice: the consumer is not declared or cannot be rebuilt, such
 * as an SQL projection without `reset`. FAILED: `reset` failed, or a handler
 * did while rebuilding one key. No data has changed then. If `reset` failed and
 * the declaration is unchanged, the consumer stays REBUILDING, and the next
 * rebuild tries again.
 */
enum status rebuild_run(struct application *app,
                        const struct rebuild_order *order,
                        struct rebuild_report *report,
                        struct diag *diag) MUST_CHECK;

/**
 * Rebuilds a consumer whose declaration or table has changed, in one
 * transaction. A query table with a different shape is dropped before that
 * transaction and created after it, while the consumer is halted. A crash in
 * between leaves it halted, possibly without a table, and the next rebuild
 * continues.
 *
 * REFUSED if the table does not match and schema.create is off. CONFLICT if
 * another process has just done the rebuild.
 */
enum status rebuild_changed(struct application *app,
                            struct declared_consumer *declared,
                            struct rebuild_report *report,
                            struct diag *diag) MUST_CHECK;

/** The progress of a replay. */
struct rebuild_progress {
    bool replaying;
    enum consumer_state state;
    int64_t done; /* position that every partition has passed */
    int64_t through;
    int64_t since_us; /* time of the last state change, usually the reset */
    int64_t hosts;    /* live instances that run it; set only during a replay */
    char id[UUID_TEXT_LEN + 1]; /* side by side: of the newest version */
};

/** Reads the progress of a consumer's replay. */
enum status rebuild_progress_read(struct application *app, const char *consumer,
                                  struct rebuild_progress *progress,
                                  struct diag *diag) MUST_CHECK;

#endif
