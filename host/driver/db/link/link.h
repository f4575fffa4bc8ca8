/*
 * Link -- a connection to a database that has no driver. A link only
 * transports queries and rows; source_linked.c adds the database's dialect.
 */
#ifndef HOST_DRIVER_DB_LINK_LINK_H
#define HOST_DRIVER_DB_LINK_LINK_H

#include "base/status.h"
#include "driver/db/value.h"

/** The most columns that a query returns. */
#define LINK_COLUMNS 16

#define LINK_CONNECT_SECONDS 10
/* A page of a large table without an index can take minutes. */
#define LINK_QUERY_SECONDS 300

enum link_product {
    LINK_H2,
    LINK_HSQLDB,
    LINK_POSTGRES,
    LINK_SQL_SERVER,
};

/** As source_row_fn in store/source/source_reader.h. */
typedef enum status (*link_row_fn)(void *arg, const struct text *cells,
                                   struct diag *diag);

struct link {
    /** Connects to the whole `url`. *self is set only on success. */
    enum status (*open)(const char *url, void **self,
                        enum link_product *product, struct diag *diag);
    /** As source_reader_ops.query, but with the link's own parameter marks. */
    enum status (*query)(void *self, const char *sql,
                         const struct db_value *params, size_t nparams,
                         link_row_fn fn, void *arg, struct diag *diag);
    void (*close)(void *self);
    bool numbered; /* the parameter marks are $1, $2 ... instead of ? */
};

/** Reaches H2 and HSQLDB through their emulation of PostgreSQL's protocol. */
extern const struct link link_wire;

#endif
