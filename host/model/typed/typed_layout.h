/*
 * Typed layout -- the tables and columns that hold an event type. Records are
 * flattened into their row, and each list or set has a table of items.
 */
#ifndef HOST_MODEL_TYPED_TYPED_LAYOUT_H
#define HOST_MODEL_TYPED_TYPED_LAYOUT_H

#include "base/digest.h"
#include "model/event_types.h"

/* The leading columns of the event's table. */
enum {
    TYPED_ID,
    TYPED_STORED,
    TYPED_KEY,
    TYPED_SIZE,
    TYPED_METADATA,
    TYPED_OCCURRED_AT,
    TYPED_OCCURRED_NANOS
};
/* The columns after TYPED_ID in a table of items. */
enum { TYPED_ITEM = 1, TYPED_PARENT };

struct typed_node {
    const struct declaration_field *field;
    size_t
        column;   /* holds the value, or a record's, list's or set's presence */
    size_t items; /* index of the item table of a list or set */
    struct typed_node *inner; /* one per field->inner */
};

struct typed_table {
    const char *name; /* without schema.prefix */
    struct db_shape_column *columns;
    size_t ncolumns;
};

struct typed_layout {
    struct typed_table *tables; /* the event's own table comes first */
    size_t ntables;
    struct typed_node *fields;
    size_t nfields;
    char digest[DIGEST_LEN + 1];
    /* A handler that the scripts lack gets its jobs; see job_subscription.h. */
    bool subscribed;
};

/** Sets type->layout, in `arena`. `table` may be NULL. CONFIG: a field does not
 * give a valid, distinct column name. */
enum status typed_layout_build(struct event_type *type, const char *table,
                               struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/** Concatenates `prefix` and `name`, and shortens the result to fit an SQL
 * identifier. */
const char *typed_layout_name(struct arena *arena, const char *prefix,
                              const char *name);

/** The name of a table that occurs twice among the types, or NULL. */
const char *typed_layout_clash(const struct event_type *types, size_t count);

/** Finds an event type. Returns NULL unless it is declared with store =
 * "typed". `types` may be NULL. */
const struct event_type *typed_find(const struct event_types *types,
                                    struct text name);

/** Whether a listener with this delivery mode handles the type. */
bool typed_has_listener(const struct event_types *types,
                        const struct event_type *type, enum delivery_mode mode);

/** Whether emitting the type creates jobs. */
bool typed_has_jobs(const struct event_types *types,
                    const struct event_type *type);

/** Whether a saga step has a `call`, or some typed event is stored. */
bool typed_uses_jobs(const struct event_types *types);

/** Whether emitting the type stores the event. */
bool typed_is_stored(const struct event_types *types,
                     const struct event_type *type);

#endif
