/*
 * Rebuild -- replays a projection's history in place. Each step is a
 * transaction, so a rebuild continues after a crash.
 */
#ifndef HOST_ENGINE_STEP_REBUILD_H
#define HOST_ENGINE_STEP_REBUILD_H

#include "engine/core/consumer.h"
#include "engine/rows/lost_history.h"

struct rebuild_result {
    /* false: the consumer was already in the requested state */
    bool changed;
    /* why nothing changed; printed after the consumer's name */
    const char *unchanged;
    enum consumer_state was; /* state before the action */
    enum halt_reason reason; /* halt reason before the action */
    int64_t epoch;           /* the consumer's current epoch */
    int64_t replay_through;  /* end of the replay, or CHECKPOINT_NONE */
};

struct rebuild_terms {
    bool restart;        /* start again even during a replay */
    bool force;          /* rebuild even if history was deleted */
    bool replay_skipped; /* forget the messages that operators have skipped */
    /* rebuild only if the stored declaration still differs */
    bool only_if_changed;
    /** Runs inside db_begin_schema while no batch runs, or is NULL. It sets
     * *changed once the table has changed. */
    enum status (*change_table)(void *arg, bool *changed, struct diag *diag);
    void *arg;
};

/**
 * Resets the progress and stores the loaded declaration. REFUSED, or FAILED for
 * the script's `reset`, means that nothing has changed. Without
 * DB_CAN_UNDO_DDL, a crash during `change_table` leaves the consumer halted
 * with DECLARATION_CHANGED until the next rebuild.
 */
enum status rebuild_start(struct consumer *consumer,
                          const struct rebuild_terms *terms,
                          struct rebuild_result *result,
                          struct diag *diag) MUST_CHECK;

/** Runs the applier's `reset`, if it has one, in the caller's transaction.
 * FAILED if the script's function or its SQL fails. */
enum status rebuild_empty(const struct applier *applier, struct db *db,
                          const char *name, struct diag *diag) MUST_CHECK;

/** REFUSED if one of the sources has lost history. */
enum status rebuild_check_history(const struct lost_history *history,
                                  const char *const *sources, size_t count,
                                  struct diag *diag) MUST_CHECK;

/** Cancels a rebuild that has not reset the checkpoints yet. Returns REFUSED
 * after the reset, because the new read models are incomplete until the replay
 * ends. */
enum status rebuild_cancel(struct consumer *consumer,
                           struct rebuild_result *result,
                           struct diag *diag) MUST_CHECK;

/** Resets the progress if an operator or `on_change` has asked for a rebuild,
 * and then sets *worked. The first process to arrive does the reset. */
enum status rebuild_reset_if_asked(struct consumer *consumer, bool *worked,
                                   struct diag *diag) MUST_CHECK;

/** Locks the checkpoints of all sources, and reads those of consumer->source.
 */
enum status rebuild_lock(struct consumer *consumer, struct checkpoints *stored,
                         struct checkpoint_lock *lock,
                         struct diag *diag) MUST_CHECK;

#endif
