#include "model/typed/typed_layout.h"

#include "base/map.h"

#include <ctype.h>
#include <stdio.h>

#define COLUMNS_MAX 300 /* MariaDB's row size allows little more */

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

/* "typed" and "delivery.StopMoved" give "typed_delivery_stop_moved". */
static const char *join(struct arena *arena, const char *head, const char *tail)
{
    char *name = arena_alloc_zero(arena, strlen(head) + 2 * strlen(tail) + 2);
    char *end = stpcpy(name, head);

    if (*head != '\0')
        *end++ = '_';
    for (size_t i = 0; tail[i] != '\0'; i++) {
        unsigned char c = (unsigned char)tail[i];

        if (i > 0 && isupper(c) && islower((unsigned char)tail[i - 1]))
            *end++ = '_';
        *end++ = (char)(c < 128 && isalnum(c) ? tolower(c) : '_');
    }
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
    for (size_t i = 0; field->values != NULL && field->values[i] != NULL; i++)
        digest_text(digest, text_of(field->values[i]));
}

/* Required fields are nullable too, so that optionality needs no migration. */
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
    index = add_column(b, table, column);
    if (field->type == FIELD_TIME || field->type == FIELD_TIMESTAMP)
        add_column(
            b, table,
            (struct db_shape_column){.name = join(b->arena, name, "nanos"),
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

        if (strlen(name) > 63 || isdigit((unsigned char)*name))
            return diag_set(diag, STATUS_CONFIG,
                            "the column name %s starts with a digit or exceeds "
                            "63 characters; rename the field",
                            name);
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

bool typed_is_stored(const struct event_types *types,
                     const struct event_type *type)
{
    return type->recorded || typed_has_listener(types, type, DELIVERY_DEFERRED);
}
