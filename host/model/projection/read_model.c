#include "model/projection/read_model.h"

#include "base/buffer.h"
#include "base/memory.h"
#include "driver/db/placeholder.h"
#include "driver/db/shape.h"
#include "model/field_value.h"

#define WHERE_MAX  32
#define VALUES_MAX 1000 /* of all conditions together */

/* A statement while it is written. */
struct query {
    const struct db *db;
    const struct read_model_request *request;
    struct arena arena;
    struct buffer sql;
    struct db_value *params;
    size_t nparams;
};

static void add_param(struct query *q, struct db_value value)
{
    q->params = arena_grow(&q->arena, q->params, q->nparams, sizeof(value));
    q->params[q->nparams++] = value;
}

static enum status add_value(struct query *q,
                             const struct declaration_field *field,
                             const char *text, struct diag *diag)
{
    struct db_value value;
    enum status status = field_value_parse_given(field, text_of(text),
                                                 &q->arena, &value, diag);

    if (status == STATUS_OK)
        add_param(q, db_column_value(q->db, declaration_field_kind(field->type),
                                     value, &q->arena));
    return status;
}

/* Finds a declared field. Returns NULL and sets USAGE, suggesting the nearest
 * name, if there is none. */
static const struct declaration_field *
find_field(const struct declaration *declaration, const char *name,
           struct diag *diag)
{
    const char **names;
    const char *nearest;

    for (size_t i = 0; i < declaration->nfields; i++)
        if (strcmp(declaration->fields[i].name, name) == 0)
            return &declaration->fields[i];
    names = mem_alloc((declaration->nfields + 2) * sizeof(*names));
    for (size_t i = 0; i < declaration->nfields; i++)
        names[i] = declaration->fields[i].name;
    names[declaration->nfields] = "key";
    nearest = text_nearest(name, names);
    (void)diag_set(
        diag, STATUS_USAGE, "projection '%s' declares no field '%s'%s%s%s",
        declaration->name, name, nearest != NULL ? "; did you mean '" : "",
        nearest != NULL ? nearest : "", nearest != NULL ? "'?" : "");
    mem_free(names);
    return NULL;
}

/* SQLite reads an unqualified, quoted name of a missing column as a string. */
static void print_column(struct query *q, const struct declaration_field *field,
                         struct buffer *sql)
{
    buffer_append_string(sql, "t.");
    db_print_name(q->db,
                  db_stored_name(q->db, field->name, field->scale, &q->arena),
                  sql);
}

/* "F=" and "F=null" match an absent field, and also that literal text. */
static bool asks_for_none(const char *value)
{
    return value[0] == '\0' || strcmp(value, "null") == 0;
}

static enum status add_comparison(struct query *q,
                                  const struct declaration_field *field,
                                  const struct read_model_where *where,
                                  struct diag *diag)
{
    const bool range = strchr("<>", where->compare[0]) != NULL;
    const size_t before = q->nparams;
    bool none = false;

    for (size_t i = 0; i < where->count; i++) {
        const bool absent = !range && asks_for_none(where->values[i]);

        none |= absent;
        if (add_value(q, field, where->values[i], diag) != STATUS_OK && !absent)
            return diag->status = STATUS_USAGE;
    }
    if (none) {
        print_column(q, field, &q->sql);
        buffer_append_string(&q->sql, " IS NULL");
    }
    if (q->nparams == before) {
        buffer_append_string(&q->sql, none ? "" : "1 = 0");
        return STATUS_OK;
    }
    buffer_append_string(&q->sql, none ? " OR " : "");
    print_column(q, field, &q->sql);
    if (q->nparams == before + 1) {
        buffer_printf(&q->sql, " %s ?", range ? where->compare : "=");
        return STATUS_OK;
    }
    for (size_t i = before; i < q->nparams; i++)
        buffer_append_string(&q->sql, i == before ? " IN (?" : ", ?");
    buffer_append_char(&q->sql, ')');
    return STATUS_OK;
}

/* Returns the next character in the database's order, or 0 after the last. */
static uint32_t code_after(uint32_t code, bool utf16)
{
    if (code == 0xD7FF) /* the surrogates follow */
        return utf16 ? 0x10000 : 0xE000;
    if (code == 0x10FFFF)
        return utf16 ? 0xE000 : 0;
    return utf16 && code == 0xFFFF ? 0 : code + 1;
}

/* Returns the first text after all that start with the prefix, or NULL if there
 * is none. The prefix is valid UTF-8. */
static const char *text_after(const char *prefix, bool utf16,
                              struct arena *arena)
{
    const size_t chars = text_utf8_length(text_of(prefix));
    char *next = arena_alloc_zero(arena, strlen(prefix) + 5);

    for (size_t kept = chars; kept-- > 0;) {
        const size_t at = text_utf8_prefix_chars(text_of(prefix), kept);
        const unsigned char *last = (const unsigned char *)prefix + at;
        size_t size = *last < 0x80   ? 1
                      : *last < 0xE0 ? 2
                      : *last < 0xF0 ? 3
                                     : 4;
        uint32_t code = size == 1 ? *last : *last & (0xFFU >> (size + 1));

        for (size_t i = 1; i < size; i++)
            code = code << 6 | (last[i] & 0x3FU);
        code = code_after(code, utf16);
        if (code == 0)
            continue;
        memcpy(next, prefix, at);
        size = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
        for (size_t i = size - 1; i > 0; i--, code >>= 6)
            next[at + i] = (char)(0x80 | (code & 0x3F));
        next[at] = (char)(size == 1 ? code : (0xF00U >> size & 0xFF) | code);
        return next;
    }
    return NULL;
}

/* Text columns sort by character, so a range can use their index. */
static enum status add_prefix(struct query *q,
                              const struct declaration_field *field,
                              const char *prefix, struct diag *diag)
{
    const char *after;

    if (field->type != FIELD_TEXT && field->type != FIELD_ENUM)
        return diag_set(diag, STATUS_USAGE,
                        READ_MODEL_PREFIX " needs text, and '%s' has the type "
                                          "%s; use >= and <",
                        field->name, declaration_field_word(field->type));
    if (!text_utf8_valid(text_of(prefix)))
        return diag_set(diag, STATUS_USAGE, "the prefix is not valid UTF-8");
    print_column(q, field, &q->sql);
    buffer_append_string(&q->sql, " >= ?");
    add_param(q, db_string(prefix));
    after = text_after(prefix, (db_abilities(q->db) & DB_SORTS_UTF16) != 0,
                       &q->arena);
    if (after != NULL) {
        buffer_append_string(&q->sql, " AND ");
        print_column(q, field, &q->sql);
        buffer_append_string(&q->sql, " < ?");
        add_param(q, db_string(after));
    }
    return STATUS_OK;
}

static enum status add_conditions(struct query *q, struct diag *diag)
{
    static const struct declaration_field key = {.name = "read_model_id",
                                                 .type = FIELD_TEXT};
    const struct read_model_request *request = q->request;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < request->nwhere; i++) {
        const struct read_model_where *where = &request->where[i];
        const struct declaration_field *field = strcmp(where->field, "key") == 0
                                                    ? &key
                                                    : find_field(
                                                          request->declaration,
                                                          where->field, diag);

        if (field == NULL)
            return STATUS_USAGE;
        if (q->nparams + where->count > VALUES_MAX)
            return diag_set(diag, STATUS_USAGE,
                            "the conditions have more than %d values",
                            VALUES_MAX);
        buffer_append_string(&q->sql, i == 0 ? " WHERE (" : " AND (");
        /* Not every database evaluates IS NOT TRUE correctly. */
        if (where->compare[0] == '!')
            buffer_append_string(&q->sql, "CASE WHEN ");
        status = strcmp(where->compare, READ_MODEL_PREFIX) == 0
                     ? add_prefix(q, field, where->values[0], diag)
                     : add_comparison(q, field, where, diag);
        buffer_append_string(&q->sql, where->compare[0] == '!'
                                          ? " THEN 1 ELSE 0 END = 0)"
                                          : ")");
    }
    if (request->key != NULL) {
        buffer_append_string(&q->sql,
                             request->nwhere == 0 ? " WHERE " : " AND ");
        buffer_append_string(&q->sql, "\"read_model_id\" = ?");
        add_param(q, db_string(request->key));
    }
    return status;
}

static enum status add_cursor(struct query *q, struct diag *diag)
{
    const struct read_model_request *request = q->request;
    bool descending = request->order[0] == '-';
    const char *after = descending ? "<" : ">";
    const struct declaration_field *field = NULL;
    struct buffer name = BUFFER_EMPTY, *sql = &q->sql;

    if (strcmp(request->order + descending, "key") != 0) {
        field = find_field(request->declaration, request->order + descending,
                           diag);
        if (field == NULL)
            return STATUS_USAGE;
        if (request->after_value != NULL &&
            add_value(q, field, request->after_value, diag) != STATUS_OK)
            return diag_wrap(diag, "cursor");
        print_column(q, field, &name);
    }
    buffer_append_string(sql, request->nwhere > 0 || request->key != NULL
                                  ? " AND ("
                                  : " WHERE (");
    if (field == NULL) {
        buffer_printf(sql, "\"read_model_id\" %s ?", after);
    } else if (request->after_value == NULL) {
        buffer_printf(sql, "%s IS NULL AND \"read_model_id\" > ?", name.data);
    } else {
        add_param(q, q->params[q->nparams - 1]);
        buffer_printf(sql, "%s %s= ? AND (%s %s ? OR \"read_model_id\" > ?)",
                      name.data, after, name.data, after);
        if (field->optional)
            buffer_printf(sql, " OR %s IS NULL", name.data);
    }
    buffer_append_char(sql, ')');
    add_param(q, db_string(request->after_key));
    buffer_free(&name);
    return STATUS_OK;
}

static enum status add_order(struct query *q, struct diag *diag)
{
    const struct read_model_request *request = q->request;
    struct buffer *sql = &q->sql;
    const char *order = request->order != NULL ? request->order : "key";
    bool falling = order[0] == '-';
    const struct declaration_field *field;

    order += falling;
    buffer_append_string(sql, " ORDER BY ");
    if (strcmp(order, "key") != 0) {
        field = find_field(request->declaration, order, diag);
        if (field == NULL)
            return STATUS_USAGE;
        if (request->paged && field->optional) {
            print_column(q, field, sql);
            buffer_append_string(sql, " IS NULL, ");
        }
        print_column(q, field, sql);
        buffer_append_string(sql, falling ? " DESC, " : ", ");
        falling = false;
    }
    buffer_append_string(sql, "\"read_model_id\"");
    buffer_append_string(sql, falling ? " DESC" : "");
    return STATUS_OK;
}

struct taker {
    read_model_fn fn;
    void *arg;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct taker *taker = arg;

    return taker->fn(taker->arg, db_get_text(row, 0), db_get_text(row, 1),
                     diag);
}

static enum status begin(struct query *q, const char *columns,
                         struct diag *diag)
{
    if (read_model_check(q->request->declaration, diag) != STATUS_OK)
        return STATUS_USAGE;
    if (q->request->nwhere > WHERE_MAX)
        return diag_set(diag, STATUS_USAGE, "more than %d conditions",
                        WHERE_MAX);
    buffer_printf(&q->sql, "SELECT %s FROM ", columns);
    db_print_name(q->db, q->request->declaration->table, &q->sql);
    buffer_append_string(&q->sql, " AS t");
    return add_conditions(q, diag);
}

/* Runs the query if `status` is OK, and frees it. */
static enum status finish(struct db *db, struct query *q, enum status status,
                          db_row_fn fn, void *arg, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    size_t count;

    if (status == STATUS_OK)
        status = placeholder_rewrite(buffer_text(&q->sql), db_dialect(db),
                                     &text, &count, diag);
    if (status == STATUS_OK) {
        /* With DB_PERSON, a text parameter takes the column's type, such as
         * date or time. */
        const struct db_sql statement = db_sql_make(buffer_text(&text),
                                                    DB_PERSON);

        status = db_rows_each(db, DB_BIND_N(&statement, q->params, q->nparams),
                              fn, arg, diag);
    }
    /* The values are the caller's. */
    if (status == STATUS_PERMANENT && diag->bad_value)
        status = diag->status = STATUS_USAGE;
    buffer_free(&text);
    buffer_free(&q->sql);
    arena_free(&q->arena);
    return status;
}

enum status read_model_check(const struct declaration *declaration,
                             struct diag *diag)
{
    if (declaration->kind != DECLARATION_PROJECTION)
        return diag_set(diag, STATUS_USAGE,
                        "'%s' keeps no read models: it writes tables of its "
                        "own; query them with SQL",
                        declaration->name);
    return STATUS_OK;
}

struct lookup {
    struct arena *arena;
    struct text *states;
};

static enum status take_state(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    const struct lookup *lookup = arg;

    (void)diag;
    lookup->states[index] = arena_copy(lookup->arena, db_get_text(row, 0));
    return STATUS_OK;
}

enum status read_model_lookup(struct db *db,
                              const struct declaration *declaration,
                              const struct text *keys, size_t count,
                              struct arena *arena, struct text *states,
                              struct diag *diag)
{
    static const struct db_column columns[] = {
        {"read_model_id", DB_TEXT, DB_KEY}, {"state", DB_TEXT, DB_SET}};
    const struct db_table table = {.name = declaration->table,
                                   .columns = columns,
                                   .ncolumns = 2,
                                   .origin = DB_HOST};
    struct lookup lookup = {arena, states};

    memset(states, 0, count * sizeof(*states));
    return db_lookup(db, &table, keys, count, take_state, &lookup, diag);
}

enum status read_model_read(struct db *db,
                            const struct read_model_request *request,
                            read_model_fn fn, void *arg, struct diag *diag)
{
    struct query q = {.db = db, .request = request};
    struct taker taker = {fn, arg};
    enum status status = begin(&q, "\"read_model_id\", \"state\"", diag);

    if (status == STATUS_OK && request->after_key != NULL)
        status = add_cursor(&q, diag);
    if (status == STATUS_OK)
        status = add_order(&q, diag);
    if (request->limit > 0) {
        buffer_append_string(&q.sql, " LIMIT ?");
        add_param(&q, db_integer(request->limit));
    }
    return finish(db, &q, status, take_row, &taker, diag);
}

static enum status take_count(void *count, struct db_rows *row,
                              struct diag *diag)
{
    (void)diag;
    *(int64_t *)count = db_get_int64(row, 0);
    return STATUS_OK;
}

enum status read_model_count(struct db *db,
                             const struct read_model_request *request,
                             int64_t *count, struct diag *diag)
{
    struct query q = {.db = db, .request = request};
    enum status status = begin(&q, "count(*)", diag);

    return finish(db, &q, status, take_count, count, diag);
}

enum status read_model_explain(struct db *db,
                               const struct declaration *declaration, bool ran,
                               enum status failed, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct db_shape shape;
    bool exists = true;
    enum status status;

    if (failed != STATUS_PERMANENT && failed != STATUS_INVALID)
        return failed;
    status = db_describe_table(db, declaration->table, &arena, &shape, &exists,
                               NULL);
    arena_free(&arena);
    if (status != STATUS_OK || exists)
        return failed;
    if (ran)
        return diag_set(diag, STATUS_FAILED,
                        "the table %s of projection '%s' is missing, although "
                        "its messages were applied: `moontide rebuild %s` "
                        "recreates it and a running host fills it",
                        declaration->table, declaration->name,
                        declaration->name);
    return diag_set(
        diag, STATUS_FAILED,
        "projection '%s' has not run on this database yet; `moontide run "
        "--until-idle` creates its table %s and fills it",
        declaration->name, declaration->table);
}
