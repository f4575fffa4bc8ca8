#include "store/schema/columns.h"

#include "driver/db/catalog.h"
#include "sql_statements.h"

/* These columns are keys in every table, so "A-1", "a-1" and "A-1 " must be
 * distinct. */
static const char *const IDENTITIES[] = {
    "aggregate_id", "aggregate_type", "consumer_name", "consumer_type",
    "event_type",   "instance_id",    "message_key",   "name",
    "ordering_key", "outbox_route",   "projection",    "read_model_key",
    "resolved_key", "saga_id",        "saga_type",     "source_name",
    "step_name",    "topic",          "topic_name",
};

const char *const *columns_wanted(enum table_id id)
{
    return catalog_columns(names_placeholder(id));
}

static void append_lower(struct buffer *out, struct text name)
{
    for (size_t i = 0; i < name.len; i++) {
        char c = name.data[i];

        buffer_append_char(out,
                           c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c);
    }
}

/* Host table names contain no dot, so the two kinds of key cannot collide. */
static void append_key(struct buffer *out, struct text table,
                       struct text column)
{
    append_lower(out, table);
    if (column.data == NULL)
        return;
    buffer_append_char(out, '.');
    append_lower(out, column);
}

struct column_facts {
    const char *merging; /* collation that equates distinct keys, or NULL */
    const char *type;    /* NULL: any value is stored as it is */
};

static const char *copy_or_null(struct columns *columns, struct db_rows *row,
                                size_t column)
{
    return db_is_null(row, column)
               ? NULL
               : arena_string(&columns->arena, db_get_text(row, column));
}

static void remember(struct columns *columns, struct text table,
                     struct text column)
{
    struct buffer key = BUFFER_EMPTY;
    bool added;

    append_key(&key, table, column);
    map_put(&columns->found, arena_copy(&columns->arena, buffer_text(&key)),
            (int64_t)columns->nfacts, &added);
    buffer_free(&key);
}

static enum status take_column(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct columns *columns = arg;

    (void)diag;
    remember(columns, db_get_text(row, 0), TEXT_NONE);
    remember(columns, db_get_text(row, 0), db_get_text(row, 1));
    columns->facts = arena_grow(&columns->arena, columns->facts,
                                columns->nfacts, sizeof(*columns->facts));
    columns->facts[columns->nfacts++] = (struct column_facts){
        copy_or_null(columns, row, 2), copy_or_null(columns, row, 3)};
    return STATUS_OK;
}

enum status columns_read(struct db *db, struct columns *columns,
                         struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(db), SQL_SCHEMA_COLUMNS), DB_HOST);

    return db_rows_each(db, DB_BIND(&sql), take_column, columns, diag);
}

void columns_free(struct columns *columns)
{
    map_free(&columns->found);
    arena_free(&columns->arena);
    *columns = COLUMNS_EMPTY;
}

static const struct column_facts *find(const struct columns *columns,
                                       const char *table, const char *column)
{
    struct buffer key = BUFFER_EMPTY;
    int64_t index;

    append_key(&key, text_of(table), text_of(column));
    index = map_get(&columns->found, buffer_text(&key));
    buffer_free(&key);
    return index != MAP_ABSENT ? &columns->facts[index] : NULL;
}

bool columns_has(const struct columns *columns, const char *table,
                 const char *column)
{
    return find(columns, table, column) != NULL;
}

const char *columns_lacking(const struct columns *columns, const char *table,
                            enum table_id like)
{
    for (const char *const *column = columns_wanted(like); *column != NULL;
         column++)
        if (!columns_has(columns, table, *column))
            return *column;
    return NULL;
}

static bool is_identity(const char *column)
{
    for (size_t i = 0; i < sizeof(IDENTITIES) / sizeof(*IDENTITIES); i++)
        if (strcmp(column, IDENTITIES[i]) == 0)
            return true;
    return false;
}

const char *columns_merging(const struct columns *columns, const char *table,
                            enum table_id like, const char **collation)
{
    for (const char *const *column = columns_wanted(like); *column != NULL;
         column++) {
        const struct column_facts *facts = find(columns, table, *column);

        if (facts != NULL && facts->merging != NULL && is_identity(*column)) {
            *collation = facts->merging;
            return *column;
        }
    }
    return NULL;
}

void columns_describe(const struct columns *columns, const char *dialect,
                      const char *table, enum table_id like,
                      enum column_fit fit, struct buffer *out)
{
    const struct text definition = column_type_definition(dialect, like);

    for (const char *const *column = columns_wanted(like); *column != NULL;
         column++) {
        const struct column_facts *facts = find(columns, table, *column);
        struct text wanted;

        if (facts == NULL || facts->type == NULL)
            continue;
        wanted = column_type_wanted(definition, *column);
        if (wanted.data != NULL &&
            column_type_compare(wanted, text_of(facts->type)) == fit)
            buffer_printf(out, "%s%s.%s is %s instead of %.*s",
                          out->len > 0 ? "; " : "", table, *column, facts->type,
                          (int)wanted.len, wanted.data);
    }
}
