/*
 * Write list -- the statements and upserts that a batch's handlers have queued,
 * in program order. It copies their arguments, and later moves them to the
 * connection's queue, each tagged with its index.
 */
#ifndef HOST_MODEL_SQL_WRITE_LIST_H
#define HOST_MODEL_SQL_WRITE_LIST_H

#include "base/map.h"
#include "model/sql/upsert_shape.h"

/** Starts as zero. Other modules may read `count` and `sent`. */
struct write_list {
    size_t count;
    size_t sent; /* entries handed to the connection */
    struct write_entry *entries;
    size_t capacity;
    struct arena arena;          /* the entries' data */
    struct db_sql *statements;   /* each distinct one, in `arena` */
    struct map by_text;          /* text -> index in `statements` */
    struct upsert_shape *shapes; /* of upserts since the last statement */
};

/** The arguments of a ctx:upsert; see handler_sql_upsert. */
struct write_upsert {
    const char *table;
    const struct handler_value *keys, *values;
    size_t nkeys, nvalues;
    handler_where_fn where;
    void *arg;
};

void write_list_free(struct write_list *list);
/** These drop all entries, after their transaction was sent or rolled back. The
 * second also frees their memory. */
void write_list_reset(struct write_list *list);
void write_list_trim(struct write_list *list);
/** Drops the entries from this index on. */
void write_list_cut(struct write_list *list, size_t count);

void write_list_add_statement(struct write_list *list,
                              const struct db_sql *statement,
                              const struct db_value *params, size_t nparams,
                              const char *where);
/** Finds the shape of an upsert. With `by_line`, upserts of different lines get
 * different shapes. INVALID for a bad name, a NULL key or no key. */
enum status write_list_shape(struct write_list *list,
                             const struct write_upsert *upsert, bool by_line,
                             struct upsert_shape **shape,
                             struct diag *diag) MUST_CHECK;
void write_list_add_upsert(struct write_list *list,
                           const struct write_upsert *upsert,
                           struct upsert_shape *shape);

/** Queues the unsent entries before index `end`. Statuses as db_queue and
 * traits_of. */
enum status write_list_send(struct write_list *list, struct db *db, size_t end,
                            struct diag *diag) MUST_CHECK;
/** Returns the "script:line" of the entry with this tag, or "". */
const char *write_list_where(const struct write_list *list, int64_t tag);

#endif
