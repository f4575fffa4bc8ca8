/*
 * Operate deadlines -- lets an operator list and change saga deadlines, with or
 * without a running host. The owner of a saga's partition fires a deadline that
 * was made due at its next poll. The statements deadlines_last and
 * deadlines_page depend on the values of enum deadline_order.
 */
#ifndef HOST_ENGINE_OPERATE_OPERATE_DEADLINES_H
#define HOST_ENGINE_OPERATE_OPERATE_DEADLINES_H

#include "driver/db/search.h"
#include "engine/operate/operate.h"
#include "engine/rows/deadline.h"

/** Selects deadlines. NULL or 0 matches any value. Strings are borrowed. */
struct deadline_filter {
    const char *id; /* row id */
    const char *type;
    const char *saga_id;
    const char *name;
    const char *status;
    int64_t due_before;
    struct search search; /* text to find in the saga id, name and reason, and a
                             range of due times */
    /* A list starts after this deadline, if `after_id` is set. */
    int64_t after_due;
    const char *after_id;
};

/** A listed deadline. Its slices live in the caller's arena. */
struct deadline_listed {
    struct deadline deadline; /* `message` has the metadata only */
    struct text type;
    enum deadline_status status;
};

struct deadline_list {
    struct deadline_listed *items;
    size_t count;
    int64_t total; /* number of matches, ignoring the limit */
    bool more;     /* more matches follow the items */
};

/** Lists the first `limit` deadlines by due time, in its own transaction. */
enum status operate_deadlines_list(const struct operate_env *env,
                                   const struct deadline_filter *filter,
                                   size_t limit, struct arena *arena,
                                   struct deadline_list *list,
                                   struct diag *diag) MUST_CHECK;

/** Counts the matching deadlines, in the caller's transaction. */
enum status operate_deadlines_count(const struct operate_env *env,
                                    const struct deadline_filter *filter,
                                    int64_t *total,
                                    struct diag *diag) MUST_CHECK;

enum deadline_order {
    DEADLINE_FIRE, /* make them due now; dead letters are not changed */
    /* reset the attempts of failed deadlines and make them due */
    DEADLINE_RETRY,
    DEADLINE_DELETE, /* delete all but the host's internal deadlines */
};

struct deadline_changed {
    int64_t changed;
    int64_t dead;    /* FIRE: dead letters that match */
    int64_t of_host; /* DELETE: internal deadlines that were kept */
};

/** Changes the deadlines in transactions of OPERATION_ROWS rows. A dry run
 * reports each as a struct deadline_listed. */
enum status operate_deadlines_change(const struct operate_env *env,
                                     const struct deadline_filter *filter,
                                     enum deadline_order order,
                                     struct deadline_changed *changed,
                                     struct diag *diag) MUST_CHECK;

#endif
