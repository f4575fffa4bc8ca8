/*
 * Read model -- queries a keyed projection's table for users: one key, or the
 * rows that match field conditions, in order.
 */
#ifndef HOST_MODEL_PROJECTION_READ_MODEL_H
#define HOST_MODEL_PROJECTION_READ_MODEL_H

#include "driver/db/db.h"
#include "model/declaration.h"

#define READ_MODEL_IN     "in"
#define READ_MODEL_PREFIX "^="

struct read_model_where {
    const char *field; /* a declared field, or "key" */
    /* The values to compare, converted to the field's type. "" and "null" also
     * match an absent field. Only READ_MODEL_IN takes other than one value. */
    const char *const *values;
    size_t count;
    /* "=", "!=", "<", "<=", ">", ">=", READ_MODEL_IN or READ_MODEL_PREFIX */
    const char *compare;
};

struct read_model_request {
    const struct declaration *declaration;
    const char *key; /* NULL: all keys */
    const struct read_model_where *where;
    size_t nwhere;
    const char *order; /* a declared field or "key"; prefix "-" to descend */
    int64_t limit;     /* 0: no limit */
    bool paged;        /* absent values sort last on every database */
    /* The key and sort value of the previous page's last row. after_value is
     * NULL if that row has no value. */
    const char *after_key, *after_value;
};

/** Receives one read model. `key` and `state` are valid only during the
 * call. */
typedef enum status (*read_model_fn)(void *arg, struct text key,
                                     struct text state, struct diag *diag);

/** Calls `fn` for each matching read model. USAGE: an unknown field (the
 * message suggests the nearest name), a value of the wrong type, or a
 * projection without read models. */
enum status read_model_read(struct db *db,
                            const struct read_model_request *request,
                            read_model_fn fn, void *arg,
                            struct diag *diag) MUST_CHECK;

/** Counts all matches of the request, whatever its order, cursor and limit. */
enum status read_model_count(struct db *db,
                             const struct read_model_request *request,
                             int64_t *count, struct diag *diag) MUST_CHECK;

/** Returns USAGE unless the declaration is a keyed projection. */
enum status read_model_check(const struct declaration *declaration,
                             struct diag *diag) MUST_CHECK;

/** Reads the states of distinct keys into `arena`; TEXT_NONE for a missing one.
 */
enum status read_model_lookup(struct db *db,
                              const struct declaration *declaration,
                              const struct text *keys, size_t count,
                              struct arena *arena, struct text *states,
                              struct diag *diag) MUST_CHECK;

/**
 * Explains a read_model_read that returned the status `failed`; call it after
 * the transaction has ended. Reports a table that has not been created yet, or
 * that is missing although the projection `ran`. Otherwise returns `failed` and
 * leaves `diag` unchanged.
 */
enum status read_model_explain(struct db *db,
                               const struct declaration *declaration, bool ran,
                               enum status failed,
                               struct diag *diag) MUST_CHECK;

#endif
