/*
 * SQL watch -- lets the trace describe the SQL writes of a handler call. A host
 * without a trace has no watch.
 */
#ifndef HOST_SCRIPT_CALL_SQL_WATCH_H
#define HOST_SCRIPT_CALL_SQL_WATCH_H

#include "model/sql/handler_sql.h"

/** The functions append to `text`, and borrow their arguments. */
struct sql_watch {
    /** `affected` is NULL if the statement was only queued. */
    void (*statement)(struct sql_watch *self, struct text sql,
                      const struct db_value *params, size_t nparams,
                      const int64_t *affected);
    void (*upsert)(struct sql_watch *self, const char *table,
                   const struct handler_value *keys, size_t nkeys,
                   const struct handler_value *values, size_t nvalues);
    char *const *secrets;
    struct buffer text; /* ctx:try removes the writes that it undoes */
};

#endif
