#include "store/source/source_table.h"

#include <ctype.h>

/* The result of SOURCE_QUERY_COLUMNS. */
enum { FOUND_TABLE, FOUND_NAME, FOUND_CONTENT, FOUND_KIND, FOUND_INDEXED };

struct found_column {
    const char *name, *content;
    bool is_json, is_text, is_long, is_object, indexed;
};

struct found_table {
    struct arena *arena;
    const char *name; /* quoted; NULL if there is no such table */
    struct found_column *columns;
    size_t count;
};

/* Removes the next item from a list. Returns false at the end. */
static bool next_item(struct text *list, char separator, struct text *item)
{
    const char *end = list->len > 0 ? memchr(list->data, separator, list->len)
                                    : NULL;

    *item = *list;
    *list = TEXT_NONE;
    if (end != NULL) {
        *list = (struct text){end + 1, (size_t)(text_end(*item) - end - 1)};
        item->len = (size_t)(end - item->data);
    }
    return item->len > 0;
}

/* Keeps the first table, because names that differ in case may all match. */
static enum status take_column(void *arg, const struct text *cells,
                               struct diag *diag)
{
    struct found_table *found = arg;

    (void)diag;
    if (found->name == NULL)
        found->name = arena_string(found->arena, cells[FOUND_TABLE]);
    if (!text_equal(text_of(found->name), cells[FOUND_TABLE]))
        return STATUS_OK;
    found->columns = arena_grow(found->arena, found->columns, found->count,
                                sizeof(*found->columns));
    found->columns[found->count++] = (struct found_column){
        .name = arena_string(found->arena, cells[FOUND_NAME]),
        .content = arena_string(found->arena, cells[FOUND_CONTENT]),
        .is_json = text_equal(cells[FOUND_KIND], TEXT_LITERAL("json")),
        .is_text = text_equal(cells[FOUND_KIND], TEXT_LITERAL("text")),
        .is_long = text_equal(cells[FOUND_KIND], TEXT_LITERAL("long")),
        .is_object = text_equal(cells[FOUND_KIND], TEXT_LITERAL("object")),
        .indexed = text_equal(cells[FOUND_INDEXED], TEXT_LITERAL("1")),
    };
    return STATUS_OK;
}

static enum status find_table(struct source_table *table, struct text names,
                              struct found_table *found, struct diag *diag)
{
    struct text rest = names, name;
    enum status status = STATUS_OK;

    *found = (struct found_table){.arena = &table->arena};
    while (status == STATUS_OK && found->name == NULL &&
           next_item(&rest, '|', &name)) {
        struct text schema;
        struct db_value params[2];

        (void)next_item(&name, '.', &schema);
        params[0] = name.len > 0 ? db_text_value(schema) : db_null();
        params[1] = db_text_value(name.len > 0 ? name : schema);
        status = source_table_ask(table, SOURCE_QUERY_COLUMNS, params, 2,
                                  take_column, found, diag);
    }
    if (status != STATUS_OK || found->name != NULL)
        return status;
    (void)next_item(&names, '|', &name);
    return diag_set(diag, STATUS_CONFIG,
                    "the database has no table %.*s that this user may read; "
                    "check the source's `database` and `table`, and grant "
                    "SELECT",
                    TEXT_ARGS(name));
}

/* Ignores case and underscores, because object-relational mappers store
 * globalIndex as globalindex or as global_index. */
static bool is_alike(struct text wanted, const char *name)
{
    for (size_t i = 0; i < wanted.len; i++) {
        if (wanted.data[i] == '_')
            continue;
        name += strspn(name, "_");
        if (tolower((unsigned char)*name++) !=
            tolower((unsigned char)wanted.data[i]))
            return false;
    }
    return *name == '\0';
}

static const struct found_column *find_column(const struct found_table *found,
                                              struct text names)
{
    struct text name;

    while (next_item(&names, '|', &name)) {
        for (size_t i = 0; i < found->count; i++)
            if (text_equal(name, text_of(found->columns[i].name)))
                return &found->columns[i];
        for (size_t i = 0; i < found->count; i++)
            if (is_alike(name, found->columns[i].name))
                return &found->columns[i];
    }
    return NULL;
}

static enum status refuse_column(const struct found_table *found,
                                 const char *names, enum source_role role,
                                 struct diag *diag)
{
    (void)diag_set(diag, STATUS_CONFIG,
                   "table %s has no column %.*s; set columns.%s to one of",
                   found->name, (int)strcspn(names, "|"), names,
                   source_role_names[role]);
    for (size_t i = 0; i < found->count; i++)
        (void)diag_append(diag, "%s %s", i > 0 ? "," : "",
                          found->columns[i].name);
    return STATUS_CONFIG;
}

static const char *quote(struct arena *arena, const char *name)
{
    struct buffer text = BUFFER_EMPTY;
    const char *quoted;

    buffer_printf(&text, "\"%s\"", name);
    quoted = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return quoted;
}

/* A layout maps such columns itself, or the user has turned them off. */
static const char *find_ignored(const struct source_declaration *d,
                                const struct found_table *found)
{
    static const struct {
        enum source_role role;
        const char *names;
    } telling[] = {
        {SOURCE_TENANT, "tenant|tenant_id"},
        {SOURCE_ARCHIVED, "archived|is_archived|deleted|is_deleted"},
        {SOURCE_SKIPPED, "skipped|is_skipped"},
    };

    for (size_t i = 0; i < sizeof(telling) / sizeof(*telling); i++) {
        const struct found_column *column = find_column(
            found, text_of(telling[i].names));

        if (column != NULL && d->text[SOURCE_LAYOUT] == NULL &&
            d->columns[telling[i].role] == NULL)
            return column->name;
    }
    return NULL;
}

/* The stream's column is usually the key's, and is then read only once. */
static void choose_stream(struct source_part *part)
{
    const char **stream = &part->content[SOURCE_STREAM];

    part->stream_declared = *stream != NULL;
    if (*stream == part->content[SOURCE_KEY])
        *stream = NULL;
    part->stream = *stream != NULL ? SOURCE_STREAM : SOURCE_KEY;
}

static enum status add_part(struct source_table *table, struct text names,
                            struct diag *diag)
{
    const struct source_declaration *d = table->declared;
    struct source_part part = {.name = NULL};
    struct found_table found;
    enum status status = find_table(table, names, &found, diag);

    if (status != STATUS_OK)
        return status;
    part.name = found.name;
    table->found_any = true;
    for (enum source_role role = 0; role < SOURCE_ROLES; role++) {
        const struct found_column *column = find_column(
            &found, text_of(d->columns[role]));

        if (column == NULL && d->required[role])
            return refuse_column(&found, d->columns[role], role, diag);
        if (column == NULL)
            continue;
        part.content[role] = column->content;
        part.quoted[role] = quote(&table->arena, column->name);
        part.leads[role] = column->indexed;
        part.has_objects |= column->is_object;
        part.checked_json[role] = column->is_json;
        part.plain_text[role] = column->is_text;
        part.unbounded[role] = column->is_long && role != SOURCE_POSITION;
        if (role == SOURCE_POSITION) {
            part.position_column = column->name;
            part.indexed = column->indexed;
        }
    }
    choose_stream(&part);
    part.ignored = find_ignored(d, &found);
    table->indexed &= part.indexed;
    table->parts = arena_grow(&table->arena, table->parts, table->nparts,
                              sizeof(part));
    table->parts[table->nparts++] = part;
    return STATUS_OK;
}

enum status source_table_find(struct source_table *table, const char *name,
                              const char **quoted, struct diag *diag)
{
    struct found_table found;
    enum status status = find_table(table, text_of(name), &found, diag);

    *quoted = found.name;
    return status;
}

static enum status find_named(struct source_table *table, enum source_text text,
                              const char **quoted, struct diag *diag)
{
    const char *name = table->declared->text[text];
    enum status status = name != NULL
                             ? source_table_find(table, name, quoted, diag)
                             : STATUS_OK;

    return status == STATUS_CONFIG
               ? diag_wrap(diag, "%s", source_text_names[text])
               : status;
}

enum status source_table_open(const struct source_declaration *declared,
                              const struct source_place *place,
                              struct source_table *table, struct diag *diag)
{
    struct text names = text_of(declared->text[SOURCE_TABLES]), name;
    enum status status;

    *table = (struct source_table){.declared = declared, .indexed = true};
    status = source_reader_open(place, &table->reader, diag);
    while (status == STATUS_OK && next_item(&names, ',', &name))
        status = add_part(table, name, diag);
    if (status == STATUS_OK)
        status = find_named(table, SOURCE_MARKS, &table->marks, diag);
    /* On a database with sequences, a Moontide store has no counter table. */
    if (status == STATUS_OK &&
        (table->marks == NULL ||
         !source_table_has(table, SOURCE_QUERY_SEQUENCE)))
        status = find_named(table, SOURCE_COUNTER, &table->counter, diag);
    return status;
}

void source_table_forget(struct source_table *table)
{
    struct source_memory *memory = &table->memory;

    map_free(&memory->disorder);
    map_free(&memory->streams);
    arena_free(&memory->arena);
    *memory = (struct source_memory){.checked = NULL};
}

void source_table_close(struct source_table *table)
{
    source_table_forget(table);
    source_reader_close(&table->reader);
    arena_free(&table->arena);
    buffer_free(&table->sql);
    *table = (struct source_table){.declared = NULL};
}

enum status source_table_begin(struct source_table *table, struct diag *diag)
{
    const struct source_reader *reader = &table->reader;

    return table->nparts > 1 && reader->ops->begin != NULL
               ? reader->ops->begin(reader->self, diag)
               : STATUS_OK;
}

void source_table_end(struct source_table *table)
{
    if (table->nparts > 1 && table->reader.ops->end != NULL)
        table->reader.ops->end(table->reader.self);
}

bool source_table_may_tear(const struct source_table *table)
{
    return table->nparts > 1 && table->reader.ops->begin == NULL;
}

bool source_table_has(const struct source_table *table, enum source_query query)
{
    return table->reader.ops->catalog(table->reader.self, query).data != NULL;
}

enum status source_table_ask(struct source_table *table,
                             enum source_query query,
                             const struct db_value *params, size_t nparams,
                             source_row_fn fn, void *arg, struct diag *diag)
{
    const struct source_reader *reader = &table->reader;

    return reader->ops->query(reader->self,
                              reader->ops->catalog(reader->self, query), params,
                              nparams, fn, arg, diag);
}

void source_table_select(struct source_table *table, size_t limit)
{
    buffer_clear(&table->sql);
    buffer_append_string(&table->sql, "SELECT ");
    if (table->reader.limit == SOURCE_TOP)
        buffer_printf(&table->sql, "TOP %zu ", limit);
}

void source_table_order(struct source_table *table,
                        const struct source_part *part, size_t limit)
{
    buffer_printf(&table->sql, " ORDER BY %s", part->content[SOURCE_POSITION]);
    if (table->reader.limit == SOURCE_LIMIT)
        buffer_printf(&table->sql, " LIMIT %zu", limit);
    else if (table->reader.limit == SOURCE_FETCH_FIRST)
        buffer_printf(&table->sql, " FETCH FIRST %zu ROWS ONLY", limit);
}

void source_table_ranges(struct source_table *table,
                         const struct source_part *part, size_t count)
{
    struct buffer *sql = &table->sql, next = BUFFER_EMPTY;

    buffer_printf(sql, " FROM %s t WHERE", part->name);
    if (table->reader.scans_for_or && part->indexed)
        buffer_printf(&next, " UNION ALL %s", sql->data);
    else
        buffer_append_string(&next, " OR");
    for (size_t i = 0; i < count; i++)
        buffer_printf(sql, "%s %s BETWEEN ?%zu AND ?%zu",
                      i > 0 ? next.data : "", part->content[SOURCE_POSITION],
                      2 * i + 1, 2 * i + 2);
    buffer_free(&next);
}

enum status source_table_run(struct source_table *table,
                             const struct db_value *params, size_t nparams,
                             source_row_fn fn, void *arg, struct diag *diag)
{
    enum status status = table->reader.ops->query(
        table->reader.self, buffer_text(&table->sql), params, nparams, fn, arg,
        diag);

    if (status == STATUS_PERMANENT && table->parts[0].has_objects)
        return diag_append(diag,
                           "; SELECT on the table does not cover its large "
                           "objects, so grant this user the role that owns "
                           "them, or set lo_compat_privileges for it");
    return status;
}

enum status source_table_position(struct text cell, int64_t *position,
                                  struct diag *diag)
{
    char shown[64];

    if (source_reader_integer(cell, position))
        return STATUS_OK;
    text_clean(cell, shown, sizeof(shown));
    return diag_set(diag, STATUS_CONFIG,
                    "a row has the position '%s'; columns.position must name a "
                    "column of 64-bit integers",
                    shown);
}
