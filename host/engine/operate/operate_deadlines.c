#include "engine/operate/operate_deadlines.h"

#include "engine/operate/operation.h"
#include "engine/operate/operation_walk.h"
#include "engine/rows/failure_columns.h"
#include "sql_statements.h"

enum { FILTER_PARAMS = 6 + SEARCH_PARAMS };

static void bind(const struct deadline_filter *f,
                 struct db_value params[FILTER_PARAMS + 1])
{
    params[0] = db_string(f->id);
    params[1] = db_string(f->type);
    params[2] = db_string(f->saga_id);
    params[3] = db_string(f->name);
    params[4] = db_string(f->status);
    params[5] = f->due_before != 0 ? db_timestamp(f->due_before) : db_null();
    search_bind(&f->search, params + 6);
}

static enum status count(const struct operate_env *env,
                         enum sql_statement statement,
                         const struct deadline_filter *filter, int64_t *count,
                         struct diag *diag)
{
    struct db_value params[FILTER_PARAMS + 1];
    bool found;

    *count = 0;
    bind(filter, params);
    return db_query_int64(env->db, DB_BIND_N(statement, params, FILTER_PARAMS),
                          count, &found, diag);
}

enum status operate_deadlines_count(const struct operate_env *env,
                                    const struct deadline_filter *filter,
                                    int64_t *total, struct diag *diag)
{
    return count(env, SQL_DEADLINES_COUNT, filter, total, diag);
}

/* --- list ----------------------------------------------------------------- */

struct listing {
    struct deadline_list *list;
    struct arena *arena;
    const struct deadline_filter *filter;
    size_t limit;
};

static struct text take(struct arena *arena, struct db_rows *row, size_t column)
{
    return db_is_null(row, column)
               ? TEXT_NONE
               : arena_copy(arena, db_get_text(row, column));
}

/* Only the ids and the status are validated, so that rows edited by hand are
 * listed too. */
static enum status read_row(struct db_rows *row, struct arena *arena,
                            struct deadline_listed *item, struct diag *diag)
{
    struct deadline *d = &item->deadline;
    struct text status;

    if (!uuid_parse(db_get_text(row, 0), &d->id) ||
        !uuid_parse(db_get_text(row, 1), &d->instance))
        return diag_set(diag, STATUS_PERMANENT,
                        "the id of a saga deadline is not a UUID");
    item->type = take(arena, row, 2);
    d->saga_id = take(arena, row, 3);
    d->name = take(arena, row, 4);
    d->partition = (int)db_get_int64(row, 5);
    d->due_at = db_get_timestamp(row, 6);
    status = db_get_text(row, 7);
    if (!deadline_status_parse(status, &item->status))
        return diag_set(diag, STATUS_PERMANENT,
                        "a saga deadline has the unknown status '" TEXT_FORMAT
                        "'",
                        TEXT_ARGS(status));
    d->attempts = (int)db_get_int64(row, 8);
    d->next_at = db_is_null(row, 9) ? 0 : db_get_timestamp(row, 9);
    d->reason = take(arena, row, 10);
    d->payload = take(arena, row, 11);
    d->message.metadata = take(arena, row, 12);
    d->trace = failure_column(row, 13, arena);
    return STATUS_OK;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct listing *l = arg;
    struct deadline_list *list = l->list;

    list->more = list->count == l->limit;
    if (list->more)
        return STATUS_OK;
    list->items = arena_grow(l->arena, list->items, list->count,
                             sizeof(*list->items));
    return read_row(row, l->arena, &list->items[list->count++], diag);
}

static enum status read_list(struct operation *op, void *arg, struct diag *diag)
{
    struct listing *l = arg;
    struct db_value params[FILTER_PARAMS + 3];
    enum status status;

    bind(l->filter, params);
    params[FILTER_PARAMS] = db_integer((int64_t)l->limit + 1);
    params[FILTER_PARAMS + 1] = l->filter->after_id != NULL
                                    ? db_timestamp(l->filter->after_due)
                                    : db_null();
    params[FILTER_PARAMS + 2] = db_string(l->filter->after_id);
    status = db_rows_each(
        op->env->db, DB_BIND_N(SQL_DEADLINES_LIST, params, FILTER_PARAMS + 3),
        take_row, l, diag);
    if (status != STATUS_OK)
        return status;
    return count(op->env, SQL_DEADLINES_COUNT, l->filter, &l->list->total,
                 diag);
}

enum status operate_deadlines_list(const struct operate_env *env,
                                   const struct deadline_filter *filter,
                                   size_t limit, struct arena *arena,
                                   struct deadline_list *list,
                                   struct diag *diag)
{
    struct listing listing = {list, arena, filter, limit};

    *list = (struct deadline_list){.count = 0};
    return operation_check(env, read_list, &listing, diag);
}

/* --- change --------------------------------------------------------------- */

static enum status read_changed(struct db_rows *row, struct arena *arena,
                                void **item, struct diag *diag)
{
    *item = arena_alloc_zero(arena, sizeof(struct deadline_listed));
    return read_row(row, arena, *item, diag);
}

static enum status change(const struct operate_env *env,
                          const struct deadline_filter *filter,
                          enum deadline_order order, int64_t *changed,
                          struct diag *diag)
{
    static const enum sql_statement statements[] = {
        [DEADLINE_FIRE] = SQL_DEADLINES_FIRE,
        [DEADLINE_RETRY] = SQL_DEADLINES_RETRY,
        [DEADLINE_DELETE] = SQL_DEADLINES_DELETE,
    };
    struct db_value find[FILTER_PARAMS + 2], values[FILTER_PARAMS + 1];
    const struct operation_walk walk = {
        .last = SQL_DEADLINES_LAST,
        .page = SQL_DEADLINES_PAGE,
        .read = read_changed,
        .find = find,
        .nfind = FILTER_PARAMS + 2,
        .change = statements[order],
        .values = values,
        .nvalues = FILTER_PARAMS + (order == DEADLINE_DELETE ? 0 : 1),
        .done = order == DEADLINE_DELETE ? "deadlines were deleted"
                                         : "deadlines were made due",
    };
    int64_t now;
    enum status status = deadline_clock(env->db, env->clock, &now, diag);

    if (status != STATUS_OK)
        return status;
    bind(filter, find);
    find[FILTER_PARAMS] = db_integer(order);
    find[FILTER_PARAMS + 1] = db_timestamp(now);
    bind(filter, values);
    values[FILTER_PARAMS] = db_timestamp(now);
    return operation_walk_run(env, &walk, changed, diag);
}

struct left_alone {
    const struct deadline_filter *filter;
    enum deadline_order order;
    struct deadline_changed *changed;
};

/* Counts the matching deadlines that the requested action leaves unchanged. */
static enum status count_left(struct operation *op, void *arg,
                              struct diag *diag)
{
    const struct left_alone *left = arg;
    struct deadline_filter dead = *left->filter;

    if (left->order == DEADLINE_DELETE)
        return count(op->env, SQL_DEADLINES_COUNT_HOST, left->filter,
                     &left->changed->of_host, diag);
    if (left->order != DEADLINE_FIRE)
        return STATUS_OK;
    if (dead.status == NULL)
        dead.status = deadline_status_word(DEADLINE_DEAD_LETTER);
    else if (strcmp(dead.status, deadline_status_word(DEADLINE_DEAD_LETTER)) !=
             0)
        return STATUS_OK;
    return count(op->env, SQL_DEADLINES_COUNT, &dead, &left->changed->dead,
                 diag);
}

enum status operate_deadlines_change(const struct operate_env *env,
                                     const struct deadline_filter *filter,
                                     enum deadline_order order,
                                     struct deadline_changed *changed,
                                     struct diag *diag)
{
    struct left_alone left = {filter, order, changed};
    enum status status;

    *changed = (struct deadline_changed){.changed = 0};
    status = change(env, filter, order, &changed->changed, diag);
    return status == STATUS_OK ? operation_check(env, count_left, &left, diag)
                               : status;
}
