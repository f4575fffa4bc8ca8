#include "store/source/source_linked.h"

#include "base/memory.h"
#include "base/module.h"
#include "driver/db/link/link_dialect.h"
#include "driver/db/link/link_text.h"

#include <assert.h>

_Static_assert(SOURCE_READER_COLUMNS <= LINK_COLUMNS,
               "a link must return every column");

struct linked_reader {
    const struct link *link;
    void *connection;
    enum link_product product;
};

static bool starts_with(const char *url, const char *prefix)
{
    return strncmp(url, prefix, strlen(prefix)) == 0;
}

bool source_linked_accepts(const char *url)
{
    return starts_with(url, "h2://") || starts_with(url, "hsqldb://") ||
           starts_with(url, "odbc:");
}

static const struct link *link_of(const char *url, struct diag *diag)
{
    return starts_with(url, "odbc:") ? module_load("odbc", "libodbc2", diag)
                                     : &link_wire;
}

enum status source_linked_check(const char *url, struct diag *diag)
{
    return link_of(url, diag) != NULL ? STATUS_OK : STATUS_CONFIG;
}

static enum status query(void *self, struct text sql,
                         const struct db_value *params, size_t nparams,
                         source_row_fn fn, void *arg, struct diag *diag)
{
    const struct linked_reader *reader = self;
    const struct link_syntax syntax = {reader->link->numbered,
                                       reader->product == LINK_SQL_SERVER};
    struct link_statement statement;
    enum status status = link_text_bind(sql, params, nparams, syntax,
                                        &statement, diag);

    if (status == STATUS_OK)
        status = reader->link->query(reader->connection, statement.sql.data,
                                     statement.params, statement.nparams, fn,
                                     arg, diag);
    link_statement_free(&statement);
    return status;
}

static struct text catalog(void *self, enum source_query which)
{
    const struct linked_reader *reader = self;

    if (which == SOURCE_QUERY_COLUMNS)
        return link_dialect_columns(reader->product);
    return which == SOURCE_QUERY_SIBLINGS
               ? link_dialect_siblings(reader->product)
               : TEXT_NONE;
}

static void close_reader(void *self)
{
    struct linked_reader *reader = self;

    reader->link->close(reader->connection);
    mem_free(reader);
}

static const struct source_reader_ops linked_ops = {
    .query = query, .catalog = catalog, .close = close_reader};

enum status source_linked_open(const char *url, struct source_reader *reader,
                               struct diag *diag)
{
    struct linked_reader opened = {.link = link_of(url, diag)}, *self;
    enum status status;

    if (opened.link == NULL)
        return STATUS_CONFIG;
    status = opened.link->open(url, &opened.connection, &opened.product, diag);
    if (status != STATUS_OK)
        return status;
    self = mem_alloc(sizeof(*self));
    *self = opened;
    *reader = (struct source_reader){
        .ops = &linked_ops,
        .self = self,
        .short_values = opened.product == LINK_HSQLDB,
        .scans_for_or = opened.product == LINK_H2,
        .limit = opened.product == LINK_SQL_SERVER ? SOURCE_TOP
                                                   : SOURCE_FETCH_FIRST,
    };
    return STATUS_OK;
}
