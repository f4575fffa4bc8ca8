/*
 * Saga list -- read-only queries that list sagas for an operator and show a
 * stored saga.
 */
#ifndef HOST_MODEL_SAGA_SAGA_LIST_H
#define HOST_MODEL_SAGA_SAGA_LIST_H

#include "model/saga/saga_instance.h"

/** Selects sagas. Borrowed. */
struct saga_filter {
    const char *type;       /* NULL: any */
    const char *saga_id;    /* NULL: any */
    bool active, completed; /* if neither is set, all sagas match */
};

/** Slices live in the caller's arena. The state of `instance` is not read. */
struct saga_listed {
    struct text type;
    struct saga_instance instance;
};

struct saga_list {
    struct saga_listed *items;
    size_t count;
    int64_t total; /* number that match the filter */
};

/** Reads the first `limit` sagas, ordered by type and id. */
enum status saga_list_read(struct db *db, const struct catalog *catalog,
                           const struct saga_filter *filter, size_t limit,
                           struct arena *arena, struct saga_list *list,
                           struct diag *diag) MUST_CHECK;

/** An instance's start time in microseconds, taken from its id. */
int64_t saga_begun_at(const struct uuid *id);

#endif
