#include "model/projection/read_model.h"

#include "base/buffer.h"
#include "base/memory.h"
#include "db/placeholder.h"
#include "db/shape.h"
#include "model/field_value.h"

#define WHERE_MAX 32

/* Finds a declared field. Returns NULL and sets USAGE, suggesting the nearest
 * name, if there is none. */
static const struct declaration_field *
find_field(const struct declaration *declaration, const char *name,
           bool key_too, struct diag *diag)
{
    const char **names;
    const char *nearest;

    for (size_t i = 0; i < declaration->nfields; i++)
        if (strcmp(declaration->fields[i].name, name) == 0)
            return &declaration->fields[i];
    names = mem_alloc((declaration->nfields + 2) * sizeof(*names));
    for (size_t i = 0; i < declaration->nfields; i++)
        names[i] = declaration->fields[i].name;
    if (key_too)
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
static void print_column(const struct db *db,
                         const struct declaration_field *field,
                         struct buffer *sql)
{
    buffer_append_string(sql, "t.");
    db_print_name(db, field->name, sql);
}

/* "F=" and "F=null" match an absent field, and also that literal text. */
static bool asks_for_none(const char *value)
{
    return value[0] == '\0' || strcmp(value, "null") == 0;
}

static enum status add_conditions(const struct db *db,
                                  const struct read_model_request *request,
                                  struct arena *arena, struct buffer *sql,
                                  struct db_value *params, size_t *nparams,
                                  struct diag *diag)
{
    for (size_t i = 0; i < request->nwhere; i++) {
        const struct read_model_where *where = &request->where[i];
        const struct declaration_field *field = find_field(
            request->declaration, where->field, false, diag);
        enum status status;
        bool negated = where->compare != NULL && where->compare[0] == '!';
        bool range = where->compare != NULL && !negated;
        bool none;

        if (field == NULL)
            return STATUS_USAGE;
        none = !range && asks_for_none(where->value);
        status = field_value_parse(field, text_of(where->value), arena,
                                   &params[*nparams], diag);
        if (status != STATUS_OK && !none) {
            if (diag != NULL)
                diag->status = STATUS_USAGE;
            return STATUS_USAGE;
        }
        buffer_append_string(sql, i == 0 ? " WHERE (" : " AND (");
        print_column(db, field, sql);
        if (none)
            buffer_append_string(sql, " IS NULL");
        if (status == STATUS_OK) {
            if (none) {
                buffer_append_string(sql, " OR ");
                print_column(db, field, sql);
            }
            params[*nparams] = db_column_value(
                db, declaration_field_kind(field->type), params[*nparams],
                arena);
            buffer_printf(sql, " %s ?", range ? where->compare : "=");
            ++*nparams;
        }
        buffer_append_string(sql, negated ? ") IS NOT TRUE" : ")");
    }
    if (request->key != NULL) {
        params[*nparams] = db_string(request->key);
        buffer_append_string(sql, request->nwhere == 0 ? " WHERE " : " AND ");
        buffer_append_string(sql, "\"read_model_id\" = ?");
        ++*nparams;
    }
    return STATUS_OK;
}

static enum status add_cursor(const struct db *db,
                              const struct read_model_request *request,
                              struct arena *arena, struct buffer *sql,
                              struct db_value *params, size_t *nparams,
                              struct diag *diag)
{
    bool descending = request->order[0] == '-';
    const char *after = descending ? "<" : ">";
    const struct declaration_field *field = NULL;
    struct buffer name = BUFFER_EMPTY;

    if (strcmp(request->order + descending, "key") != 0) {
        field = find_field(request->declaration, request->order + descending,
                           true, diag);
        if (field == NULL)
            return STATUS_USAGE;
        if (request->after_value != NULL &&
            field_value_parse(field, text_of(request->after_value), arena,
                              &params[*nparams], diag) != STATUS_OK)
            return diag_wrap(diag, "cursor");
        print_column(db, field, &name);
    }
    buffer_append_string(sql, request->nwhere > 0 || request->key != NULL
                                  ? " AND ("
                                  : " WHERE (");
    if (field == NULL) {
        buffer_printf(sql, "\"read_model_id\" %s ?", after);
    } else if (request->after_value == NULL) {
        buffer_printf(sql, "%s IS NULL AND \"read_model_id\" > ?", name.data);
    } else {
        params[*nparams] = db_column_value(
            db, declaration_field_kind(field->type), params[*nparams], arena);
        params[*nparams + 1] = params[*nparams];
        *nparams += 2;
        buffer_printf(sql, "%s %s= ? AND (%s %s ? OR \"read_model_id\" > ?)",
                      name.data, after, name.data, after);
        if (field->optional)
            buffer_printf(sql, " OR %s IS NULL", name.data);
    }
    buffer_append_char(sql, ')');
    params[(*nparams)++] = db_string(request->after_key);
    buffer_free(&name);
    return STATUS_OK;
}

static enum status add_order(const struct db *db,
                             const struct read_model_request *request,
                             struct buffer *sql, struct diag *diag)
{
    const char *order = request->order != NULL ? request->order : "key";
    bool falling = order[0] == '-';
    const struct declaration_field *field;

    order += falling;
    buffer_append_string(sql, " ORDER BY ");
    if (strcmp(order, "key") != 0) {
        field = find_field(request->declaration, order, true, diag);
        if (field == NULL)
            return STATUS_USAGE;
        if (request->paged && field->optional) {
            print_column(db, field, sql);
            buffer_append_string(sql, " IS NULL, ");
        }
        print_column(db, field, sql);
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

static enum status run(struct db *db, struct text sql,
                       const struct db_value *params, size_t nparams,
                       read_model_fn fn, void *arg, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct taker taker = {fn, arg};
    size_t count;
    enum status status = placeholder_rewrite(sql, db_dialect(db), &text, &count,
                                             diag);
    /* With DB_PERSON, a text parameter takes the column's type, such as date or
     * time. */
    const struct db_sql statement = db_sql_make(buffer_text(&text), DB_PERSON);

    if (status == STATUS_OK)
        status = db_rows_each(db, &statement, params, nparams, take_row, &taker,
                              diag);
    /* SQLSTATE class 22 means that the database cannot represent a caller's
     * value. */
    if (status == STATUS_PERMANENT && diag != NULL &&
        strstr(diag->message, "(SQLSTATE 22") != NULL)
        status = diag->status = STATUS_USAGE;
    buffer_free(&text);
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
    struct db_value params[WHERE_MAX + 5];
    struct arena arena = ARENA_EMPTY;
    struct buffer sql = BUFFER_EMPTY;
    size_t nparams = 0;
    enum status status;

    if (read_model_check(request->declaration, diag) != STATUS_OK)
        return STATUS_USAGE;
    if (request->nwhere > WHERE_MAX)
        return diag_set(diag, STATUS_USAGE, "more than %d conditions",
                        WHERE_MAX);
    buffer_append_string(&sql, "SELECT \"read_model_id\", \"state\" FROM ");
    db_print_name(db, request->declaration->table, &sql);
    buffer_append_string(&sql, " AS t");
    status = add_conditions(db, request, &arena, &sql, params, &nparams, diag);
    if (status == STATUS_OK && request->after_key != NULL)
        status = add_cursor(db, request, &arena, &sql, params, &nparams, diag);
    if (status == STATUS_OK)
        status = add_order(db, request, &sql, diag);
    if (status == STATUS_OK && request->limit > 0) {
        params[nparams] = db_integer(request->limit);
        buffer_append_string(&sql, " LIMIT ?");
        ++nparams;
    }
    if (status == STATUS_OK)
        status = run(db, buffer_text(&sql), params, nparams, fn, arg, diag);
    buffer_free(&sql);
    arena_free(&arena);
    return status;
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
