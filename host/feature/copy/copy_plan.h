/*
 * Copy plan -- which tables a copy moves, in which order, and what it leaves
 * behind. It starts from the source's catalog, so no table can be forgotten.
 */
#ifndef HOST_FEATURE_COPY_COPY_PLAN_H
#define HOST_FEATURE_COPY_COPY_PLAN_H

#include "app/application.h"
#include "base/map.h"
#include "feature/copy/copy_table.h"

/** The tables of a database, without its views. */
struct copy_catalog {
    const char **tables;
    size_t count;
    /* "table" gives an index in `tables`. A generated column is there as
     * "table.column". Both are in lower case. */
    struct map found;
};

struct copy_item {
    struct copy_table table;
    enum table_id like; /* TABLE_COUNT for a table of the scripts */
    bool generated;     /* from `fields`, so every value fits */
};

/** Starts as all zeros. */
struct copy_plan {
    struct arena arena;
    struct copy_catalog catalogs[2]; /* by side */
    struct copy_item *items; /* a table follows those that it refers to */
    size_t count;
    const char **kept; /* tables or sets, as in store/schema/table_swap.h */
    size_t nkept;
    struct buffer left;        /* the names of what stays behind, with commas */
    struct copy_server server; /* the target */
    bool rounds;               /* values in the tables of the scripts */
};

/** Reads a side's catalog, again if it was read before. */
enum status copy_plan_read(struct copy_plan *plan, enum copy_side side,
                           struct db *db, struct diag *diag) MUST_CHECK;

/** The database's spelling of a table, or NULL if it has none. */
const char *copy_plan_find(struct copy_plan *plan, enum copy_side side,
                           const char *table);

/** Names what a rebuild has kept, which copy_plan_list then ignores. */
void copy_plan_add_kept(struct copy_plan *plan, const char *table);

/** Lists the source's tables that `to` has or will create. It needs the scripts
 * of `to`, and both catalogs. */
void copy_plan_list(struct copy_plan *plan, struct application *to);

/** Pairs the columns, once the target has the tables. */
enum status copy_plan_pair(struct copy_plan *plan, struct db *from,
                           struct db *to, struct diag *diag) MUST_CHECK;

/** Pairs the columns of one table, which has both connections and names. */
enum status copy_plan_pair_item(struct copy_plan *plan, struct copy_item *item,
                                bool *exists, struct diag *diag) MUST_CHECK;

void copy_plan_free(struct copy_plan *plan);

/** Whether a table or sequence is one of Moontide's. */
bool copy_plan_is_own(const struct names *names, const char *table);

#endif
