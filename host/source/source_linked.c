#include "source/source_linked.h"

#include "base/memory.h"
#include "base/module.h"
#include "db/link/link_dialect.h"

#include <assert.h>
#include <ctype.h>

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

/* Gives each ?N a parameter of its own, because ODBC and HSQLDB bind by
 * position. HSQLDB does so even if the marks have numbers. */
static enum status query(void *self, struct text sql,
                         const struct db_value *params, size_t nparams,
                         source_row_fn fn, void *arg, struct diag *diag)
{
    const struct linked_reader *reader = self;
    struct buffer text = BUFFER_EMPTY;
    struct db_value *ordered = NULL;
    size_t count = 0;
    char quote = '\0';
    enum status status;

    for (size_t i = 0; i < sql.len; i++) {
        const char c = sql.data[i];
        size_t number = 0;

        if (quote == '\0' && (c == '\'' || c == '"'))
            quote = c;
        else if (c == quote)
            quote = '\0';
        while (c == '?' && quote == '\0' && i + 1 < sql.len &&
               isdigit((unsigned char)sql.data[i + 1]))
            number = 10 * number + (size_t)(sql.data[++i] - '0');
        if (number == 0) {
            buffer_append_char(&text, c);
            continue;
        }
        assert(number <= nparams);
        ordered = mem_grow(ordered, count + 1, sizeof(*ordered));
        ordered[count++] = params[number - 1];
        if (reader->link->numbered)
            buffer_printf(&text, "$%zu", count);
        else
            buffer_append_char(&text, '?');
    }
    status = reader->link->query(reader->connection, text.data, ordered, count,
                                 fn, arg, diag);
    mem_free(ordered);
    buffer_free(&text);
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

static const struct source_reader_ops linked_ops = {query, catalog,
                                                    close_reader};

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
        .limit = opened.product == LINK_SQL_SERVER ? SOURCE_TOP
                                                   : SOURCE_FETCH_FIRST,
    };
    return STATUS_OK;
}
