#include "model/typed/typed_layout.h"

#include "base/map.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#define COLUMNS_MAX  300 /* close to the limit set by MariaDB's row size */
#define SQL_NAME_MAX 63
#define SUFFIX_LEN   9

struct builder {
    struct typed_layout *layout;
    struct arena *arena;
    struct digest digest;
};

static const struct db_shape_column EVENT_COLUMNS[] = {
    {.name = "event_id", .kind = DB_KIND_UUID, .primary = true},
    {.name = "event_stored",
     .kind = DB_KIND_TIMESTAMP,
     .not_null = true,
     .indexed = true},
    {.name = "event_key", .kind = DB_KIND_KEY},
    {.name = "event_size", .kind = DB_KIND_INTEGER, .not_null = true},
    {.name = "event_metadata", .kind = DB_KIND_DOCUMENT},
    {.name = "occurred_at", .kind = DB_KIND_TIMESTAMP, .not_null = true},
    {.name = "occurred_at_nanos", .kind = DB_KIND_INTEGER, .not_null = true},
    {.name = NULL},
};

static const struct db_shape_column ITEM_COLUMNS[] = {
    {.name = "event_id", .kind = DB_KIND_UUID, .primary = true},
    {.name = "event_item", .kind = DB_KIND_INTEGER, .primary = true},
    {.name = "event_parent", .kind = DB_KIND_INTEGER, .not_null = true},
    {.name = NULL},
};

/* PostgreSQL or InnoDB refuses these column names. */
static const char *const SYSTEM_COLUMNS[] = {
    "tableoid",  "xmin",      "xmax",        "cmin",       "cmax", "ctid",
    "db_row_id", "db_trx_id", "db_roll_ptr", "fts_doc_id", NULL};

/* Writes a suffix derived from `original`, so that shortened or simplified
 * names stay distinct. Existing table and column names depend on this
 * result. */
static void write_suffix(char *out, const char *original)
{
    unsigned char hash[crypto_generichash_BYTES_MIN];

    crypto_generichash(hash, sizeof(hash), (const unsigned char *)original,
                       strlen(original), NULL, 0);
    *out = '_';
    sodium_bin2hex(out + 1, SUFFIX_LEN, hash, SUFFIX_LEN / 2);
}

const char *typed_layout_name(struct arena *arena, const char *prefix,
                              const char *name)
{
    char *whole = arena_alloc(arena, strlen(prefix) + strlen(name) + 1);

    if (stpcpy(stpcpy(whole, prefix), name) - whole > SQL_NAME_MAX)
        write_suffix(whole + SQL_NAME_MAX - SUFFIX_LEN, name);
    return whole;
}

/* A column's name does not depend on other fields, so adding a field never
 * renames a column. */
static const char *column_name(struct arena *arena, const char *name)
{
    bool reserved = isdigit((unsigned char)*name);

    for (size_t i = 0; EVENT_COLUMNS[i].name != NULL; i++)
        reserved |= strcmp(name, EVENT_COLUMNS[i].name) == 0;
    for (size_t i = 0; SYSTEM_COLUMNS[i] != NULL; i++)
        reserved |= strcmp(name, SYSTEM_COLUMNS[i]) == 0;
    return typed_layout_name(arena, reserved ? "field_" : "", name);
}

/* "typed" and "delivery.StopMoved" give "typed_delivery_stop_moved". */
static const char *join(struct arena *arena, const char *head, const char *tail)
{
    char *name = arena_alloc_zero(arena, strlen(head) + 2 * strlen(tail) +
                                             SUFFIX_LEN + 2);
    char *end = stpcpy(name, head);
    bool ascii = true;

    if (*head != '\0')
        *end++ = '_';
    for (size_t i = 0; tail[i] != '\0'; i++) {
        unsigned char c = (unsigned char)tail[i];

        if (i > 0 && isupper(c) && islower((unsigned char)tail[i - 1]))
            *end++ = '_';
        if (c < 128)
            *end++ = (char)(isalnum(c) ? tolower(c) : '_');
        else
            ascii = false;
    }
    if (!ascii)
        write_suffix(end, tail);
    return name;
}

static size_t add_column(struct builder *b, size_t table,
                         struct db_shape_column column)
{
    struct typed_table *t = &b->layout->tables[table];

    t->columns = arena_grow(b->arena, t->columns, t->ncolumns, sizeof(column));
    t->columns[t->ncolumns] = column;
    return t->ncolumns++;
}

static size_t add_table(struct builder *b, const char *name,
                        const struct db_shape_column *columns)
{
    struct typed_layout *layout = b->layout;

    layout->tables = arena_grow(b->arena, layout->tables, layout->ntables,
                                sizeof(*layout->tables));
    layout->tables[layout->ntables].name = name;
    digest_text(&b->digest, text_of(name));
    for (; columns->name != NULL; columns++)
        add_column(b, layout->ntables, *columns);
    return layout->ntables++;
}

static void add_to_digest(struct digest *digest,
                          const struct declaration_field *field)
{
    digest_text(digest, text_of(field->name));
    digest_text(digest, text_of(declaration_field_word(field->type)));
    digest_integer(digest, field->optional);
    digest_integer(digest, field->precision);
    digest_integer(digest, field->scale);
    digest_integer(digest, (int64_t)field->ninner);
    if (field->max > 0) /* omit max = 0, so digests match earlier versions */
        digest_integer(digest, field->max);
    for (size_t i = 0; field->values != NULL && field->values[i] != NULL; i++)
        digest_text(digest, text_of(field->values[i]));
}

/* Columns of required fields are nullable too, so making a field optional needs
 * no migration. */
static size_t add_field(struct builder *b, size_t table, const char *name,
                        const struct declaration_field *field)
{
    struct db_shape_column column = {.name = name,
                                     .kind = DB_KIND_DOCUMENT,
                                     .precision = field->precision,
                                     .scale = field->scale};
    size_t index;

    if (field->ninner > 0) {
        column.name = join(b->arena, name, "present");
        column.kind = DB_KIND_BOOLEAN;
    } else if (field->type != FIELD_TEXT && field->type != FIELD_ENUM) {
        column.kind = declaration_field_kind(field->type);
    }
    column.name = column_name(b->arena, column.name);
    index = add_column(b, table, column);
    if (field->type == FIELD_TIME || field->type == FIELD_TIMESTAMP)
        add_column(
            b, table,
            (struct db_shape_column){
                .name = column_name(b->arena, join(b->arena, name, "nanos")),
                .kind = DB_KIND_INTEGER});
    return index;
}

static struct typed_node *add_fields(struct builder *b, size_t table,
                                     const char *prefix,
                                     const struct declaration_field *fields,
                                     size_t count)
{
    struct typed_node *nodes = arena_alloc_zero(b->arena,
                                                count * sizeof(*nodes) + 1);

    for (size_t i = 0; i < count; i++) {
        const struct declaration_field *field = &fields[i];
        const char *name = join(b->arena, prefix,
                                *field->name != '\0' ? field->name : "item");
        struct typed_node *node = &nodes[i];

        if (*prefix != '\0' && strcasecmp(field->name, "present") == 0)
            name = join(b->arena, prefix, "field_present");
        add_to_digest(&b->digest, field);
        node->field = field;
        node->column = add_field(b, table, name, field);
        if (field->type == FIELD_RECORD) {
            node->inner = add_fields(b, table, name, field->inner,
                                     field->ninner);
        } else if (field->ninner > 0) {
            node->items = add_table(
                b, join(b->arena, b->layout->tables[table].name, name),
                ITEM_COLUMNS);
            node->inner = add_fields(b, node->items, "", field->inner, 1);
        }
    }
    return nodes;
}

static enum status check_columns(const struct typed_table *table,
                                 struct diag *diag)
{
    if (table->ncolumns > COLUMNS_MAX)
        return diag_set(diag, STATUS_CONFIG,
                        "table %s would have %zu columns; the limit is %d",
                        table->name, table->ncolumns, COLUMNS_MAX);
    for (size_t i = 0; i < table->ncolumns; i++) {
        const char *name = table->columns[i].name;

        for (size_t j = 0; j < i; j++)
            if (strcmp(name, table->columns[j].name) == 0)
                return diag_set(
                    diag, STATUS_CONFIG,
                    "table %s would have the column %s twice; rename the field",
                    table->name, name);
    }
    return STATUS_OK;
}

enum status typed_layout_build(struct event_type *type, const char *table,
                               struct arena *arena, struct diag *diag)
{
    struct typed_layout *layout = arena_alloc_zero(arena, sizeof(*layout));
    struct builder b = {.layout = layout, .arena = arena};
    enum status status = STATUS_OK;

    digest_begin(&b.digest);
    add_table(&b, table != NULL ? table : join(arena, "typed", type->name),
              EVENT_COLUMNS);
    layout->fields = add_fields(&b, 0, "", type->fields, type->nfields);
    layout->nfields = type->nfields;
    digest_end(&b.digest, layout->digest);
    type->layout = layout;
    for (size_t i = 0; status == STATUS_OK && i < layout->ntables; i++)
        status = check_columns(&layout->tables[i], diag);
    return status;
}

const char *typed_layout_clash(const struct event_type *types, size_t count)
{
    struct map seen = MAP_EMPTY;
    const char *clash = NULL;
    bool added;

    for (size_t i = 0; i < count; i++) {
        const struct typed_layout *layout = types[i].layout;

        for (size_t t = 0; layout != NULL && t < layout->ntables; t++) {
            map_put(&seen, text_of(layout->tables[t].name), 0, &added);
            if (!added)
                clash = layout->tables[t].name;
        }
    }
    map_free(&seen);
    return clash;
}

const struct event_type *typed_find(const struct event_types *types,
                                    struct text name)
{
    const struct event_type *type = types != NULL
                                        ? event_types_find(types, name)
                                        : NULL;

    return type != NULL && type->layout != NULL ? type : NULL;
}

bool typed_has_listener(const struct event_types *types,
                        const struct event_type *type, enum delivery_mode mode)
{
    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].delivery.mode == mode &&
            declaration_reads(&types->listeners[i], text_of(type->name)))
            return true;
    return false;
}

bool typed_has_jobs(const struct event_types *types,
                    const struct event_type *type)
{
    return typed_has_listener(types, type, DELIVERY_DEFERRED) ||
           (type->layout != NULL && type->layout->subscribed);
}

bool typed_is_stored(const struct event_types *types,
                     const struct event_type *type)
{
    return type->recorded || typed_has_jobs(types, type);
}

bool typed_uses_jobs(const struct event_types *types)
{
    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].delivery.saga != NULL)
            return true;
    for (size_t i = 0; i < types->count; i++)
        if (typed_is_stored(types, &types->items[i]))
            return true;
    return false;
}
