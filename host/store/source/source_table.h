/*
 * Source table -- an open source: its reader, and the tables and columns that
 * the declaration names, as found in the database's catalog.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_TABLE_H
#define HOST_STORE_SOURCE_SOURCE_TABLE_H

#include "base/map.h"
#include "store/source/source_declaration.h"
#include "store/source/source_reader.h"

/** One of the tables that share the source's positions. */
struct source_part {
    const char *name;            /* quoted */
    const char *position_column; /* as in the catalog */
    /* Expressions on the alias t. NULL if the table has no such column. */
    const char *content[SOURCE_ROLES];
    bool checked_json[SOURCE_ROLES];  /* the column's type allows only JSON */
    bool plain_text[SOURCE_ROLES];    /* it can be compared with any text */
    bool unbounded[SOURCE_ROLES];     /* see source_piece.h */
    const char *quoted[SOURCE_ROLES]; /* the column's name */
    bool leads[SOURCE_ROLES];         /* an index starts with the column */
    bool indexed;                     /* an index starts with the position */
    /* The column that `sequence` is taken to count in, and whether the
     * declaration says so. */
    enum source_role stream;
    bool stream_declared;
    bool has_objects; /* a column refers to values with their own privileges */
    /* An unread column whose name suggests that it changes an event's meaning,
     * or NULL. */
    const char *ignored;
};

/** The results of the lookups of source_order.c. */
struct source_memory {
    struct arena arena;
    struct map streams; /* stream -> index in `checked` */
    struct source_checked *checked;
    struct map disorder; /* position -> lower position of a later event */
    bool doubts_order;   /* SOURCE_DOUBT_ORDER was found */
    bool incomparable;   /* the database has refused to compare the streams */
};

struct source_table {
    const struct source_declaration *declared; /* borrowed */
    struct source_reader reader;
    struct arena arena;
    struct source_part *parts;
    size_t nparts;
    const char *counter, *marks;   /* quoted; NULL if not used */
    const char *archives, *closed; /* quoted; found by source_archives.c */
    bool indexed;                  /* all parts are indexed */
    bool found_any; /* a table exists, even if the opening failed */
    /* No table has more rows in this range than one query may scan. */
    int64_t scan_after, scan_upto;
    struct source_memory memory;
    int64_t lineage;   /* see struct source_anchor; 0: not read yet */
    struct buffer sql; /* the query that is being built */
};

/** Connects and reads the catalog. CONFIG if a table or a required column is
 * missing. Call source_table_close even after a failure. */
enum status source_table_open(const struct source_declaration *declared,
                              const struct source_place *place,
                              struct source_table *table,
                              struct diag *diag) MUST_CHECK;
void source_table_close(struct source_table *table);
/** Finds another table of the database. CONFIG if it is missing. */
enum status source_table_find(struct source_table *table, const char *name,
                              const char **quoted,
                              struct diag *diag) MUST_CHECK;
/** Empties table->memory. */
void source_table_forget(struct source_table *table);

/** Makes the queries up to source_table_end share a snapshot, if the source
 * has several tables. A row that moves between them is then seen once. */
enum status source_table_begin(struct source_table *table,
                               struct diag *diag) MUST_CHECK;
void source_table_end(struct source_table *table);
/** Whether the reader cannot give the tables a common snapshot. */
bool source_table_may_tear(const struct source_table *table);

/** Whether the database has this catalog query. */
bool source_table_has(const struct source_table *table,
                      enum source_query query);
enum status source_table_ask(struct source_table *table,
                             enum source_query query,
                             const struct db_value *params, size_t nparams,
                             source_row_fn fn, void *arg,
                             struct diag *diag) MUST_CHECK;

/** Starts table->sql with SELECT. `limit` is the maximum number of rows. */
void source_table_select(struct source_table *table, size_t limit);
/** Ends the query of source_table_select with the order by position. */
void source_table_order(struct source_table *table,
                        const struct source_part *part, size_t limit);
/** Ends table->sql, which is a SELECT without FROM, so that it reads `count`
 * ranges of positions. The ranges are the parameter pairs, and must not
 * overlap. */
void source_table_ranges(struct source_table *table,
                         const struct source_part *part, size_t count);
/** Runs table->sql. */
enum status source_table_run(struct source_table *table,
                             const struct db_value *params, size_t nparams,
                             source_row_fn fn, void *arg,
                             struct diag *diag) MUST_CHECK;

/** CONFIG unless the cell is an integer. */
enum status source_table_position(struct text cell, int64_t *position,
                                  struct diag *diag) MUST_CHECK;

#endif
