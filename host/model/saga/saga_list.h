/*
 * Saga list -- read-only queries that list sagas for an operator and show a
 * stored saga.
 */
#ifndef HOST_MODEL_SAGA_SAGA_LIST_H
#define HOST_MODEL_SAGA_SAGA_LIST_H

#include "driver/db/search.h"
#include "model/saga/saga_instance.h"
#include "model/saga/saga_problem.h"

/** Selects sagas. Borrowed. */
struct saga_filter {
    const char *type;       /* NULL: any */
    const char *saga_id;    /* NULL: any */
    bool active, completed; /* if neither is set, all sagas match */
    bool stuck, overdue;    /* has a step in one of the chosen states */
    bool unresolved;        /* has an open problem */
    const char *outcome;    /* as in saga_listed; NULL: any */
    struct search search;   /* matches id and state; filters by start time */
    const char *after_type, *after_id; /* end of the previous page, or NULL */
    bool uncounted;                    /* the list needs no total */
    bool with_problems;                /* their problems are read too */
};

/** A saga in a list. Its texts live in the caller's arena. The state of
 * `instance` is not read. */
struct saga_listed {
    struct text type;
    struct saga_instance instance;
    /* "completed", "compensated", or "cancelled" if no step needed a
     * compensation; TEXT_NONE while the saga is active */
    struct text outcome;
    struct text step, step_state; /* the awaited step, or TEXT_NONE */
    bool has_steps;
    struct saga_problems problems;
};

struct saga_list {
    struct saga_listed *items;
    size_t count;
    int64_t total; /* number of sagas that match the filter */
    bool more;     /* another page follows */
};

/** Reads the first `limit` sagas, ordered by type and id. */
enum status saga_list_read(struct db *db, const struct saga_filter *filter,
                           size_t limit, struct arena *arena,
                           struct saga_list *list,
                           struct diag *diag) MUST_CHECK;

/** An instance's start time in microseconds, taken from its id. */
int64_t saga_begun_at(const struct uuid *id);

#endif
