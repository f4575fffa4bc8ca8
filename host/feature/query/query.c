#include "feature/query/query.h"

#include "base/clock.h"
#include "base/sizes.h"
#include "driver/db/db_queue_query.h"
#include "driver/db/exact.h"
#include "feature/query/query_decimal.h"
#include "feature/query/query_params.h"
#include "feature/query/query_probe.h"
#include "feature/query/query_row.h"
#include "model/field_value.h"
#include "sql_statements.h"

#include <stdlib.h>

static enum status refuse_unknown(const struct query_declaration *query,
                                  const char *name, struct arena *arena,
                                  struct diag *diag)
{
    const char **names = arena_alloc_zero(arena,
                                          (query->nargs + 1) * sizeof(*names));
    const char *near;

    for (size_t i = 0; i < query->nargs; i++)
        names[i] = query->args[i].name;
    near = text_nearest(name, names);
    return diag_set(diag, STATUS_USAGE,
                    "query '%s' has no argument '%.100s'%s%s%s", query->name,
                    name, near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "");
}

static enum status bind_one(const struct query_declaration *query,
                            const struct declaration_field *field,
                            struct text text, struct arena *arena,
                            struct db_value *value, struct diag *diag)
{
    char uuid[UUID_TEXT_LEN + 1];
    struct exact_digits digits;

    *value = db_null();
    if (text.data == NULL)
        return field->optional ? STATUS_OK
                               : diag_set(diag, STATUS_USAGE,
                                          "query '%s' needs the argument '%s'",
                                          query->name, field->name);
    if (field_value_parse_given(field, text, arena, value, diag) != STATUS_OK) {
        diag->status = STATUS_USAGE;
        return diag_wrap(diag, "query '%s'", query->name);
    }
    /* Text can be compared with a UUID column and with a text column. */
    if (value->type == DB_UUID) {
        uuid_format(&value->as.uuid, uuid);
        *value = db_text_value(arena_copy(arena, text_of(uuid)));
    } else if (value->type == DB_DECIMAL && query->lacks_decimals &&
               query->stored_scale > 0 && exact_scan(value->as.text, &digits) &&
               digits.count > EXACT_DIGITS) {
        return diag_set(diag, STATUS_USAGE,
                        "query '%s': '%s' has more than %d digits, which "
                        "this database cannot compute with",
                        query->name, field->name, EXACT_DIGITS);
    }
    return STATUS_OK;
}

enum status query_bind(const struct query_declaration *query,
                       const struct query_arg *given, size_t count,
                       struct arena *arena, struct db_value **values,
                       struct diag *diag)
{
    const struct query_arg **found = arena_alloc_zero(
        arena, (query->nargs + 1) * sizeof(void *));
    enum status status = STATUS_OK;

    for (const struct query_arg *arg = given; count-- > 0; arg++) {
        size_t i = 0;

        while (i < query->nargs && strcmp(query->args[i].name, arg->name) != 0)
            i++;
        if (i == query->nargs)
            return refuse_unknown(query, arg->name, arena, diag);
        if (found[i] != NULL)
            return diag_set(diag, STATUS_USAGE,
                            "query '%s' got the argument '%s' twice",
                            query->name, arg->name);
        found[i] = arg;
    }
    *values = arena_alloc(arena, (query->nargs + 1) * sizeof(**values));
    for (size_t i = 0; status == STATUS_OK && i < query->nargs; i++)
        status = bind_one(query, &query->args[i],
                          found[i] != NULL ? found[i]->value : TEXT_NONE, arena,
                          &(*values)[i], diag);
    return status;
}

static enum status read_rows(struct query_columns *columns,
                             struct db_rows *rows, struct arena *arena,
                             struct query_result *result, struct diag *diag)
{
    const struct query_declaration *query = columns->query;
    struct arena scratch = ARENA_EMPTY;
    bool more;
    enum status status = db_next(rows, &more, diag);

    /* A streamed result has no columns before its first row. */
    if (status == STATUS_OK && more)
        status = query_row_match(columns, rows, arena, diag);
    while (status == STATUS_OK && more) {
        result->truncated = result->count == query->max_rows ||
                            result->rows.len >= SIZE(READ_PAGE_BYTES);
        if (result->truncated)
            break;
        buffer_append_string(&result->rows, result->count++ > 0 ? ",\n" : "");
        status = query_row_write(columns, rows, &scratch, &result->rows, diag);
        arena_reset(&scratch);
        if (status == STATUS_OK)
            status = db_next(rows, &more, diag);
    }
    arena_free(&scratch);
    return result->truncated ? db_rows_stop(rows, diag) : status;
}

/* A large amount is right unless a number has lost digits on the way. */
static enum status check_losses(struct db *db,
                                const struct query_columns *columns,
                                int64_t before, struct diag *diag)
{
    int64_t losses;
    const enum status status = exact_losses(db, &losses, diag);

    return status == STATUS_OK &&
                   (losses > before || columns->adapted->has_long_number)
               ? query_row_too_long(columns->large, diag)
               : status;
}

static enum status take_replaying(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    struct query_result *result = arg;

    (void)diag;
    result->replaying = true;
    text_clean(db_get_text(row, 0), result->projection,
               sizeof(result->projection));
    return STATUS_OK;
}

/* It shares the query's snapshot and round trip. */
static enum status queue_replaying(struct db *db,
                                   const struct query_declaration *query,
                                   struct arena *arena,
                                   struct query_result *result,
                                   struct diag *diag)
{
    struct text *names = arena_alloc(arena, query->nreads * sizeof(*names));

    for (size_t i = 0; i < query->nreads; i++)
        names[i] = text_of(query->reads[i]);
    return db_queue_query(db,
                          SQL(READ_REPLAYING, db_texts(names, query->nreads)),
                          take_replaying, result, -1, diag);
}

static enum status run_once(struct db *db,
                            const struct query_declaration *query,
                            struct query_params params, int64_t time_limit_us,
                            struct query_result *result, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct query_adapted adapted = {.sql = params.sql};
    struct query_columns columns = {.query = query, .adapted = &adapted};
    struct db_rows *rows = NULL;
    int64_t losses = 0;
    enum status status = db_begin_read(db, diag);

    if (status == STATUS_OK && query->lacks_decimals)
        status = query_decimal_adapt(db, query, params.values, &arena, &adapted,
                                     diag);
    if (status == STATUS_OK && query->lacks_decimals)
        status = exact_losses(db, &losses, diag);
    if (status == STATUS_OK)
        status = query_probe_quotes(db, query, diag);
    if (status == STATUS_OK && result != NULL && query->nreads > 0)
        status = queue_replaying(db, query, &arena, result, diag);
    adapted.sql.large = result != NULL;
    db_deadline(db, clock_monotonic() + time_limit_us);
    if (status == STATUS_OK)
        status = db_query(db,
                          DB_BIND_N(&adapted.sql, params.values, params.count),
                          &rows, diag);
    if (status == STATUS_OK)
        status = result != NULL
                     ? read_rows(&columns, rows, &arena, result, diag)
                     : query_row_match(&columns, rows, &arena, diag);
    db_rows_close(rows);
    if (status == STATUS_OK && columns.large != NULL)
        status = check_losses(db, &columns, losses, diag);
    db_deadline(db, 0);
    db_rollback(db);
    arena_free(&arena);
    return status;
}

enum status query_run(struct db *db, const struct query_declaration *query,
                      const struct db_value *values, int64_t time_limit_us,
                      struct query_result *result, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct query_params params;
    enum status status;

    if (query->problem != NULL)
        return diag_set(diag, STATUS_CONFIG, "%s", query->problem);
    params = query_params_make(db, query, values, false, &arena);
    status = run_once(db, query, params, time_limit_us, result, diag);
    if (status == STATUS_PERMANENT && params.could_share &&
        (result == NULL || result->count == 0)) {
        const struct diag first = *diag;

        params = query_params_make(db, query, values, true, &arena);
        status = run_once(db, query, params, time_limit_us, result, diag);
        /* The second error may stem from the sharing. */
        if (status == STATUS_PERMANENT &&
            (result == NULL || result->count == 0))
            *diag = first;
    }
    arena_free(&arena);
    return status;
}
