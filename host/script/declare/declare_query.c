#include "script/declare/declare_query.h"

#include "driver/db/placeholder.h"
#include "driver/db/sql_scan.h"
#include "script/value/sql_names.h"

#include <ctype.h>
#include <strings.h>

static struct text take_text(const struct declare_build *b, bool *is_shared)
{
    lua_getfield(b->L, b->at, "sql");
    *is_shared = !lua_istable(b->L, -1);
    if (!*is_shared) {
        lua_getfield(b->L, -1, b->set->dialect);
        lua_remove(b->L, -2);
    }
    return declare_pop_text(b);
}

static size_t arg_index(const struct query_declaration *q, struct text name)
{
    size_t i = 0;

    while (i < q->nargs && !text_equal(name, text_of(q->args[i].name)))
        i++;
    return i;
}

/* Appends the statement with a `?` for each `:name`. */
static enum status take_places(const struct declare_set *set,
                               struct query_declaration *q, struct text sql,
                               struct buffer *out, struct diag *diag)
{
    const char *copied = sql.data, *end = text_end(sql);
    size_t *places = NULL;
    struct text name;

    q->nplaces = 0;
    while (placeholder_next_name(&sql, set->dialect, &name)) {
        if (arg_index(q, name) == q->nargs)
            return diag_set(diag, STATUS_CONFIG,
                            "sql uses :" TEXT_FORMAT
                            ", which args does not declare",
                            TEXT_ARGS(name));
        places = arena_grow(set->arena, places, q->nplaces, sizeof(*places));
        places[q->nplaces++] = arg_index(q, name);
        buffer_append(out, copied, (size_t)(name.data - 1 - copied));
        buffer_append_char(out, '?');
        copied = sql.data;
    }
    buffer_append(out, copied, (size_t)(end - copied));
    q->places = places;
    return STATUS_OK;
}

/* A caller would take an unused argument for a filter. */
static enum status check_used(const struct query_declaration *q,
                              struct diag *diag)
{
    for (size_t arg = 0; arg < q->nargs; arg++) {
        size_t i = 0;

        while (i < q->nplaces && q->places[i] != arg)
            i++;
        if (i == q->nplaces)
            return diag_set(
                diag, STATUS_CONFIG,
                "sql does not use args.%s; write :%s, outside quotes",
                q->args[arg].name, q->args[arg].name);
    }
    return STATUS_OK;
}

/* PostgreSQL would bind $1 to whichever :name comes first. */
static enum status check_tokens(const char *dialect, struct text sql,
                                struct diag *diag)
{
    static const char *const starts[] = {"select", "with", "values", "table",
                                         "("};
    struct text token;
    bool reads = false, ended = false;

    for (size_t n = 0; sql_scan_next(&sql, dialect, &token); n++) {
        for (size_t i = 0; n == 0 && i < sizeof(starts) / sizeof(*starts); i++)
            reads |= token.len == strlen(starts[i]) &&
                     strncasecmp(token.data, starts[i], token.len) == 0;
        reads &= !ended;
        ended = *token.data == ';';
        if (token.len == 1 && *token.data == '$' && sql.len > 0 &&
            isdigit((unsigned char)*sql.data))
            return diag_set(diag, STATUS_CONFIG,
                            "sql has a numbered parameter, but a query's "
                            "parameters have names, such as :reader");
    }
    return reads ? STATUS_OK
                 : diag_set(diag, STATUS_CONFIG,
                            "sql must be one SELECT statement");
}

static enum status take_sql(const struct declare_set *set,
                            struct query_declaration *q, struct text sql,
                            struct diag *diag)
{
    struct buffer marked = BUFFER_EMPTY, rewritten = BUFFER_EMPTY;
    size_t count = 0;
    enum status status = check_tokens(set->dialect, sql, diag);

    if (status == STATUS_OK)
        status = take_places(set, q, sql, &marked, diag);
    if (status == STATUS_OK)
        status = placeholder_rewrite(buffer_text(&marked), set->dialect,
                                     &rewritten, &count, diag);
    if (status == STATUS_OK && count != q->nplaces)
        status = diag_set(diag, STATUS_CONFIG,
                          "sql has a ?, but a query's parameters have names, "
                          "such as :reader (?? is a question mark)");
    q->sql = db_sql_make(arena_copy(set->arena, buffer_text(&rewritten)),
                         DB_SCRIPT_READ);
    buffer_free(&rewritten);
    buffer_free(&marked);
    return status == STATUS_OK ? check_used(q, diag) : status;
}

static bool uses_tables(struct text sql, const struct declaration *d,
                        const char *dialect)
{
    if (d->kind == DECLARATION_PROJECTION)
        return sql_names_reads(sql, dialect, d->table);
    for (size_t i = 0; i < d->ntables; i++)
        if (sql_names_reads(sql, dialect, d->tables[i]))
            return true;
    return false;
}

static bool has_projection(const struct declare_set *set, const char *table)
{
    for (const struct declaration *d = set->items; d < set->items + set->count;
         d++)
        for (size_t i = 0; declaration_is_projection(d) && i < d->ntables; i++)
            if (strcasecmp(d->tables[i], table) == 0)
                return true;
    return false;
}

/* A listener may share its tables file with the projections that write it. */
static bool uses_listener(const struct declare_set *set, struct text sql,
                          const struct declaration *d)
{
    for (size_t i = 0; i < d->ntables; i++)
        if (sql_names_reads(sql, set->dialect, d->tables[i]) &&
            !has_projection(set, d->tables[i]))
            return true;
    return false;
}

/* A consumer that `reads` omits would make `wait` return too early. */
static void take_reads(const struct declare_build *b,
                       struct query_declaration *q, struct text sql,
                       bool projections)
{
    const struct declare_set *set = b->set;
    size_t count;
    const struct text *listed = declare_texts(b, "reads", &count);

    for (const struct declaration *d = set->items; d < set->items + set->count;
         d++) {
        bool reads = !projections ? uses_listener(set, sql, d)
                                  : uses_tables(sql, d, set->dialect);
        bool named = false;

        for (size_t i = 0; i < count; i++)
            named |= text_equal(listed[i], text_of(d->name));
        if (!(reads || named) || declaration_is_projection(d) != projections)
            continue;
        q->listed = arena_grow(set->arena, q->listed, q->nreads,
                               sizeof(*q->listed));
        q->listed[q->nreads] = named;
        q->reads = arena_grow(set->arena, q->reads, q->nreads,
                              sizeof(*q->reads));
        q->reads[q->nreads++] = d->name;
    }
}

static void take_scale(const struct declare_set *set,
                       struct query_declaration *q,
                       const struct declaration_field *f)
{
    bool used = sql_names_has(q->sql.text, set->dialect, f->name);

    for (size_t i = 0; i < q->nfields; i++)
        used |= strcasecmp(q->fields[i].name, f->name) == 0;
    if (used && f->type == FIELD_DECIMAL && f->scale > q->stored_scale)
        q->stored_scale = f->scale;
}

static void take_scales(const struct declare_set *set,
                        struct query_declaration *q)
{
    for (const struct declaration *d = set->items; d < set->items + set->total;
         d++)
        if (d->kind == DECLARATION_PROJECTION &&
            sql_names_reads(q->sql.text, set->dialect, d->table))
            for (size_t i = 0; i < d->nfields; i++)
                take_scale(set, q, &d->fields[i]);
}

static bool reads_a_table(const struct declare_set *set, const char *statement)
{
    for (size_t i = 0; i < set->count; i++)
        if (uses_tables(text_of(statement), &set->items[i], set->dialect))
            return true;
    return false;
}

/* A plan would find the former table, which the same deployment renames. */
static enum status check_renamed(const struct declare_set *set, struct text sql,
                                 struct diag *diag)
{
    char former[TABLE_NAME_MAX + 1], probe[TABLE_NAME_MAX + 16];

    for (const struct declaration *d = set->items; d < set->items + set->count;
         d++)
        for (size_t i = 0;
             d->kind == DECLARATION_PROJECTION && i < d->nrenamed_from; i++) {
            if (query_table_name(d->renamed_from[i].data, former,
                                 sizeof(former), diag) != STATUS_OK)
                continue;
            snprintf(probe, sizeof(probe), "TABLE %s", former);
            if (sql_names_reads(sql, set->dialect, former) &&
                !reads_a_table(set, probe))
                return diag_set(diag, STATUS_CONFIG,
                                "sql reads %s, but the table of the renamed "
                                "projection is %s",
                                former, d->table);
        }
    return STATUS_OK;
}

static void take_query(const struct declare_build *b,
                       struct query_declaration *q)
{
    bool is_shared;
    const struct text sql = take_text(b, &is_shared);
    struct diag diag;
    enum status status;

    *q = (struct query_declaration){
        .name = declare_text(b, "name").data,
        .file = declare_text(b, "file").data,
        .line = (int)declare_integer(b, b->at, "line"),
        .max_rows = declare_integer(b, b->at, "max_rows"),
        .time_limit_us = declare_integer(b, b->at, "time_limit"),
        .lacks_decimals = !placeholder_has_decimals(b->set->dialect),
        .is_shared = is_shared,
    };
    lua_getfield(b->L, b->at, "args");
    q->args = declare_fields(b, &q->nargs);
    lua_getfield(b->L, b->at, "fields");
    q->fields = declare_fields(b, &q->nfields);
    status = sql.data != NULL
                 ? take_sql(b->set, q, sql, &diag)
                 : diag_set(&diag, STATUS_CONFIG, "sql has no text for %s",
                            b->set->dialect);
    if (status == STATUS_OK)
        status = check_renamed(b->set, sql, &diag);
    /* A spec may use another dialect than the application, or no database. */
    if (status != STATUS_OK && script_state_of(b->L)->inputs.in_spec) {
        q->problem = arena_string(b->set->arena, text_of(diag.message));
        return;
    }
    if (status != STATUS_OK) {
        lua_pushfstring(b->L, "%s:%d: query \"%s\": %s", q->file, q->line,
                        q->name, diag.message);
        lua_error(b->L);
    }
    take_scales(b->set, q);
    take_reads(b, q, sql, true);
    /* Listeners come last, so that projections determine the default topic. */
    take_reads(b, q, sql, false);
}

void declare_queries(struct declare_build *b, int at)
{
    struct query_declaration *items;
    size_t count;

    lua_getfield(b->L, at, "queries");
    count = lua_objlen(b->L, -1);
    items = arena_alloc(b->set->arena, count * sizeof(*items) + 1);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(b->L, -1, (int)i + 1);
        b->at = lua_gettop(b->L);
        take_query(b, &items[i]);
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    b->set->queries = (struct query_declarations){items, count};
}
