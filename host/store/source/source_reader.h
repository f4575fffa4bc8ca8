/*
 * Source reader -- a connection to a source's database that runs read-only
 * queries and returns text. It is much smaller than a driver
 * (driver/db/driver.h), so that databases without a driver can be sources. One
 * thread uses a reader.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_READER_H
#define HOST_STORE_SOURCE_SOURCE_READER_H

#include "driver/db/db.h"

/** The most columns that a query returns. */
#define SOURCE_READER_COLUMNS 16

/** Catalog queries. sql/DIALECT/statement/source_NAME.sql describes the
 * parameters and results of each. */
enum source_query {
    SOURCE_QUERY_COLUMNS,
    SOURCE_QUERY_DRAWN,    /* optional */
    SOURCE_QUERY_SIBLINGS, /* optional */
    SOURCE_QUERY_LINEAGE,  /* optional */
    SOURCE_QUERY_SEQUENCE, /* optional, together with the following ones */
    SOURCE_QUERY_HOLDERS,
    SOURCE_QUERY_OBSTACLES,
    SOURCE_QUERY_QUALIFIED,
};

/** How a query limits its rows. */
enum source_limit {
    SOURCE_LIMIT,       /* ... LIMIT n */
    SOURCE_FETCH_FIRST, /* ... FETCH FIRST n ROWS ONLY */
    SOURCE_TOP,         /* SELECT TOP n ... */
};

/** Receives one row. For an SQL NULL, the cell's .data is NULL. Binary values
 * are raw bytes. The cells are valid during the call. Any status but OK ends
 * the query and becomes the query's result. */
typedef enum status (*source_row_fn)(void *arg, const struct text *cells,
                                     struct diag *diag);

struct source_reader_ops {
    /** Runs a query, by default on a new snapshot. Parameters are ?1, ?2 ...,
     * and are NULL, integers or text. Except in catalog queries, each occurs
     * once and in order. Returns a status for which backoff_helps if the
     * database is unreachable or locked. */
    enum status (*query)(void *self, struct text sql,
                         const struct db_value *params, size_t nparams,
                         source_row_fn fn, void *arg, struct diag *diag);
    /** Returns TEXT_NONE if the database has no such query. */
    struct text (*catalog)(void *self, enum source_query query);
    void (*close)(void *self);
    /** The queries between these two calls share one snapshot. Both are NULL if
     * the reader cannot do that. */
    enum status (*begin)(void *self, struct diag *diag);
    void (*end)(void *self);
};

struct source_reader {
    const struct source_reader_ops *ops; /* NULL: closed */
    void *self;
    struct db *db; /* NULL if the database has no driver */
    enum source_limit limit;
    bool one_writer;   /* transactions that write never overlap */
    bool scans_for_or; /* ranges that are joined by OR cannot use an index */
    bool short_values; /* see source_piece.h */
};

/** Where a source's database is. */
struct source_place {
    const char *url;
    struct db *db;   /* used instead of `url` if not NULL; borrowed */
    bool no_prepare; /* see struct db_options */
    struct db_renewal renewal;
};

/** Connects. Returns the statuses of db_open. */
enum status source_reader_open(const struct source_place *place,
                               struct source_reader *reader,
                               struct diag *diag) MUST_CHECK;
/** Does nothing if the reader is closed. */
void source_reader_close(struct source_reader *reader);

/** Parses a cell as a decimal integer. Returns false for any other text. */
bool source_reader_integer(struct text cell, int64_t *value);

#endif
