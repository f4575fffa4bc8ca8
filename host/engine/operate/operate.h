/*
 * Operate -- an operator's actions on a consumer: pause, resume and
 * unsubscribe. engine/rows/transition.c defines their effect in each state.
 *
 * Each action is one transaction that first locks the consumer's checkpoints.
 * It therefore waits for a running host's current batch and excludes later
 * ones. A resume with many halted messages takes several transactions, and the
 * consumer stays halted until the last. Repeating an action changes nothing.
 * This module prints nothing; the result describes the change.
 */
#ifndef HOST_ENGINE_OPERATE_OPERATE_H
#define HOST_ENGINE_OPERATE_OPERATE_H

#include "base/arena.h"
#include "base/clock.h"
#include "driver/db/selection.h"
#include "engine/rows/registry.h"
#include "engine/rows/replay_skips.h"
#include "store/schema/names.h"

#include <signal.h>

struct event_filter; /* store/topic/event_page.h */

/** All pointers are borrowed. */
struct operate_env {
    struct db *db;
    const struct names *names;
    const struct clock *clock;
    bool notify; /* notify waiting hosts of a change */
    /** Once this flag is set, actions return STOPPED instead of beginning
     * another transaction. May be NULL. */
    const volatile sig_atomic_t *stop;
    /** NULL-terminated names of the declared consumers. NULL if the scripts
     * could not be loaded. */
    const char *const *declared;
    /** The type of each consumer in `declared`, in the same order. */
    const char *const *types;
    /** The topics that each consumer reads. */
    const char *const *const *sources; /* NULL-terminated lists */
    /** The fingerprint of each consumer; NULL if it has none. */
    const struct fingerprint *const *fingerprints;
    /** Whether each consumer undoes states, and so must skip no message. */
    const bool *applies_all;
    /** Whether each consumer has on_change = "rebuild". */
    const bool *rebuilds;
    /** What each consumer reads from the event store. */
    const struct event_filter *store_filters;
    struct corrections corrections;
    /** Applies to actions on dead letters, deadlines, sagas and the outbox. */
    struct row_selection selection;
};

/* The type of a result about a deferred listener, which is no consumer. */
#define OPERATE_JOB_HANDLER "deferred listener"

/** The changes made by an action. Free it with operate_result_free. */
struct operate_result {
    struct arena arena; /* owns the strings */
    const char *type;
    const char *name;
    bool changed;
    const char *unchanged; /* why nothing changed; printed after the name */
    enum consumer_state before, after;
    enum halt_reason reason_before, reason_after;
    bool gone;           /* the consumer's row was deleted */
    int64_t retried;     /* messages made due for a retry */
    int64_t undelivered; /* undelivered rows deleted */
    int64_t skipped;     /* skips recorded, or deleted by unsubscribe */
    int64_t checkpoints; /* checkpoint rows deleted */
    const char *unread;  /* a read model topic that lost its last reader */
    int64_t incomplete_through; /* end of the accepted gap; 0: none */
    bool declaration_accepted;  /* the current declaration was stored */
};

struct operate_resume {
    bool past;      /* skip the messages that halted the consumer */
    bool every_key; /* with `past`: skip them for every key */
    bool accept;    /* accept missing history or a changed declaration */
    /** Required with `accept`. It may refuse a changed declaration, and runs
     * while the consumer is locked. */
    enum status (*admit)(void *arg, const struct consumer_row *row,
                         const char *name, struct diag *diag);
    void *arg;
};

struct operate_unsubscribe {
    const char *source; /* NULL: all sources */
    /* unsubscribe even if the consumer is declared and not paused */
    bool force;
};

/*
 * Besides database errors, the actions below return USAGE for an unknown
 * consumer (suggesting the closest name) and REFUSED if the transition table
 * forbids the action. On failure there is no result to free and nothing has
 * changed, except that after LOST the whole change may have committed. Retrying
 * is safe.
 */
enum status operate_pause(const struct operate_env *env, const char *consumer,
                          struct operate_result *result,
                          struct diag *diag) MUST_CHECK;
enum status operate_resume(const struct operate_env *env, const char *consumer,
                           const struct operate_resume *how,
                           struct operate_result *result,
                           struct diag *diag) MUST_CHECK;
enum status operate_unsubscribe(const struct operate_env *env,
                                const char *consumer,
                                const struct operate_unsubscribe *how,
                                struct operate_result *result,
                                struct diag *diag) MUST_CHECK;
void operate_result_free(struct operate_result *result);

#endif
