/*
 * Query declaration -- a `moontide.query`, in C. The script owns it.
 */
#ifndef HOST_MODEL_QUERY_DECLARATION_H
#define HOST_MODEL_QUERY_DECLARATION_H

#include "driver/db/db.h"
#include "model/declaration.h"

struct query_declaration {
    const char *name, *file;
    int line;
    struct db_sql sql;
    const size_t *places; /* for each parameter of `sql`, its index in `args` */
    size_t nplaces;
    const struct declaration_field *args, *fields;
    size_t nargs, nfields;
    /* The listed projections, and those whose tables the statement names. */
    const char **reads;
    bool *listed; /* for each of `reads`: whether the declaration names it */
    size_t nreads;
    int64_t max_rows;
    int64_t time_limit_us; /* 0: limits.time */
    bool lacks_decimals;   /* the dialect computes with doubles instead */
    bool is_shared;        /* one text for all dialects */
    /* The most places among the keyed projections' decimals that it uses. */
    int stored_scale;
    const char *problem; /* only in a spec: why it cannot run, or NULL */
};

struct query_declarations {
    const struct query_declaration *items;
    size_t count;
};

#endif
