/*
 * Worker row -- the files and the release of one worker, in MOONTIDE_WORKERS.
 * It is written only when it changes, because the heartbeat of its instance
 * shows that it is alive. The workers of one host share `host`.
 *
 * Every function is one step of the caller's transaction, if there is one.
 */
#ifndef HOST_ENGINE_ROWS_WORKER_ROW_H
#define HOST_ENGINE_ROWS_WORKER_ROW_H

#include "base/arena.h"
#include "engine/rows/release_row.h"

enum worker_answer {
    WORKER_SILENT,
    WORKER_DRAINS, /* it has loaded the offer, and is finishing calls */
    WORKER_READY,
    WORKER_OBJECTS,
};

/** A missing text is NULL. */
struct worker_row {
    const char *instance, *host;
    const char *files;   /* the digest of the scripts that its host has */
    bool edited;         /* other files wait for a reload */
    const char *refusal; /* why its host's last files were not deployed */
    int64_t release;     /* the deployment that it runs, or cannot run */
    const char *standby; /* why it cannot */
    const char *offer;   /* the id of the offer that it has answered */
    enum worker_answer answer;
    const char *objection;

    /* Only worker_row_list sets these. */
    const char *machine;
    int64_t started_at;
    int64_t heartbeat; /* 0 while it is starting or being replaced */
};

/** The row counts until that time even without a live instance. */
enum status worker_row_write(const struct releases *all,
                             const struct worker_row *row, int64_t counts_until,
                             struct diag *diag) MUST_CHECK;

/** For a worker that has died: its host keeps its files while it is replaced.
 */
enum status worker_row_linger(struct db *db, const char *instance,
                              int64_t counts_until,
                              struct diag *diag) MUST_CHECK;

enum status worker_row_delete(struct db *db, const char *instance,
                              struct diag *diag) MUST_CHECK;

/** Deletes the rows without an instance that stopped counting before then. */
enum status worker_row_prune(struct db *db, int64_t before,
                             struct diag *diag) MUST_CHECK;

struct worker_rows {
    struct worker_row *items;
    size_t count;
};

#define WORKER_EACH(w, rows)                                                   \
    for (const struct worker_row *(w) = (rows)->items;                         \
         (w) != NULL && (w) < (rows)->items + (rows)->count; (w)++)

/** The rows that count, oldest first. They live in `arena`. */
enum status worker_row_list(const struct releases *all, struct arena *arena,
                            struct worker_rows *rows,
                            struct diag *diag) MUST_CHECK;

#endif
