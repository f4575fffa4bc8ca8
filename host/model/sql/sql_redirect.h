/*
 * SQL redirect -- rewrites the SQL of a projection so that it uses a second set
 * of its tables, and refuses SQL that could write anywhere else. The second
 * tables have the names of the `tables` file, followed by a suffix. Other
 * tables can only be read.
 */
#ifndef HOST_MODEL_SQL_SQL_REDIRECT_H
#define HOST_MODEL_SQL_SQL_REDIRECT_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/map.h"
#include "base/status.h"

/** The longest name that still fits an identifier with any suffix. */
#define SQL_REDIRECT_NAME_MAX 50

struct sql_redirect_table {
    struct text name; /* without quotes */
    bool emptied;     /* a rewritten statement deletes all its rows */
};

struct sql_redirect {
    const char *dialect, *suffix;
    struct sql_redirect_table *tables;
    size_t ntables;
    struct map opaque; /* lower-case names of views, and of routines with "(" */
    struct arena arena;
};

/** Finds the tables that `ddl` creates. All arguments are borrowed and must
 * outlive `redirect`. */
void sql_redirect_init(struct sql_redirect *redirect, const char *dialect,
                       struct text ddl, const char *suffix);
void sql_redirect_free(struct sql_redirect *redirect);

/** Makes later statements fail if they use this view or stored routine, whose
 * own SQL would reach the live tables. */
void sql_redirect_forbid(struct sql_redirect *redirect, struct text name,
                         bool routine);

/** These functions append the rewritten text of a `tables` file, of a handler's
 * statement, and of the name of a table to write. INVALID says what cannot be
 * redirected. */
enum status sql_redirect_ddl(struct sql_redirect *redirect, struct text ddl,
                             struct buffer *out, struct diag *diag) MUST_CHECK;
enum status sql_redirect_statement(struct sql_redirect *redirect,
                                   struct text sql, struct buffer *out,
                                   struct diag *diag) MUST_CHECK;
enum status sql_redirect_table(const struct sql_redirect *redirect,
                               struct text table, struct buffer *out,
                               struct diag *diag) MUST_CHECK;

#endif
