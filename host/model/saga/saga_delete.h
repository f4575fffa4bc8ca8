/*
 * Saga delete -- deletes sagas with their deadlines, steps and rounds,
 * conditional on the version that was read. Their staged outbox messages
 * remain. Retention deletes long-completed sagas, and an operator may delete
 * any saga.
 */
#ifndef HOST_MODEL_SAGA_SAGA_DELETE_H
#define HOST_MODEL_SAGA_SAGA_DELETE_H

#include "base/arena.h"
#include "engine/operate/operate.h"
#include "model/saga/saga_step_operate.h"
#include "store/schema/names.h"

/** A row of SAGA_INSTANCES. */
struct saga_deleted {
    struct uuid id;
    const char *saga_type;
    struct text saga_id;
    int64_t version;
};

/**
 * Deletes one or more locked rows in the caller's transaction. CONFLICT if a
 * row has changed since it was read.
 */
enum status saga_delete_rows(struct db *db, const char *table,
                             const struct saga_deleted *rows, size_t count,
                             struct arena *arena, struct diag *diag) MUST_CHECK;

/** The result of deleting one saga. */
struct saga_deletion {
    bool counts_deadlines; /* set by the caller; it may scan the table */
    struct uuid instance;
    bool completed;
    int64_t deadlines, steps;
};

/**
 * Deletes one saga in its own transaction, which waits for a running host's
 * current batch. Without `force`, REFUSED if the saga is active, still awaits
 * a reply or has an open problem. FAILED if it does not exist. May also return
 * CONFLICT.
 */
enum status saga_delete(const struct operate_env *env,
                        const struct names *names,
                        const struct saga_step_subject *subject, bool force,
                        struct arena *arena, struct saga_deletion *deletion,
                        struct diag *diag) MUST_CHECK;

/** Counts the saga's unsent outbox messages; -1 if that fails. It is separate
 * from the deletion because it scans the outbox, which may have unreadable rows
 * from other programs. */
int64_t saga_delete_count_staged(const struct operate_env *env,
                                 const struct saga_step_subject *subject);

#endif
