#include "feature/jobs/request_store.h"

#include "base/sizes.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

#define TYPE_SIZE (4 * 255 + 1)

const char *const request_store_statuses[] = {"pending", "blocked", "failed",
                                              NULL};

static enum request_status status_of(struct text word)
{
    if (text_equal(word, text_of(request_store_statuses[REQUEST_PENDING])))
        return REQUEST_PENDING;
    if (text_equal(word, text_of(request_store_statuses[REQUEST_BLOCKED])))
        return REQUEST_BLOCKED;
    return REQUEST_FAILED;
}

static enum status take_first(void *arg, struct db_rows *row, struct diag *diag)
{
    struct request *first = arg;

    (void)diag;
    first->status = db_is_null(row, 1) ? REQUEST_PENDING : REQUEST_BLOCKED;
    if (!db_is_null(row, first->status))
        first->arrival = db_get_int64(row, first->status);
    return STATUS_OK;
}

static struct db_value served_types(const struct typed_env *env)
{
    struct text *names = arena_alloc(env->arena,
                                     (env->types->count + 1) * sizeof(*names));
    struct db_value param = db_texts(names, 1);

    names[0] = TEXT_LITERAL(REQUEST_CANCEL_TYPE);
    for (size_t i = 0; i < env->types->count; i++)
        if (env->types->items[i].layout != NULL)
            names[param.as.texts.count++] = text_of(env->types->items[i].name);
    return param;
}

enum status request_store_queue_first(const struct typed_env *env,
                                      struct request *first, int64_t tag,
                                      struct diag *diag)
{
    const struct db_value param = served_types(env);

    *first = (struct request){.arrival = 0};
    return db_queue_query(env->db, SQL(JOB_REQUEST_FIRST, param), take_first,
                          first, tag, diag);
}

enum status request_store_first(const struct typed_env *env,
                                struct request *first, struct diag *diag)
{
    const struct db_value param = served_types(env);

    *first = (struct request){.arrival = 0};
    return db_rows_each(env->db, SQL(JOB_REQUEST_FIRST, param), take_first,
                        first, diag);
}

enum status request_store_lock(const struct typed_env *env,
                               const struct request *request, bool *locked,
                               struct diag *diag)
{
    int64_t arrival;

    return db_query_int64(
        env->db,
        SQL(JOB_REQUEST_LOCK, db_integer(request->arrival),
            db_string(request_store_statuses[request->status])),
        &arrival, locked, diag);
}

struct reading {
    struct arena *arena;
    struct requests *page;
    size_t bytes;
};

static enum status take_request(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct reading *r = arg;
    struct request request;
    char type[TYPE_SIZE];

    (void)diag;
    if (r->bytes >= SIZE(REQUEST_PAGE_BYTES))
        return STATUS_OK;
    text_clean(db_get_text(row, 2), type, sizeof(type));
    request = (struct request){
        .arrival = db_get_int64(row, 0),
        .id = db_get_uuid(row, 1),
        .type = arena_string(r->arena, text_of(type)),
        .requested_at = db_get_timestamp(row, 3),
        .status = status_of(db_get_text(row, 4)),
        .error = arena_string(r->arena, db_get_text(row, 5)),
    };
    request.read_as = request.status;
    if (db_columns(row) > 6) {
        request.payload = arena_copy(r->arena, db_get_text(row, 6));
        request.options = arena_copy(r->arena, db_get_text(row, 7));
        request.attempts = db_get_int64(row, 8);
        request.claimed_at = db_is_null(row, 9) ? 0 : db_get_timestamp(row, 9);
        request.retried = db_get_bool(row, 10);
        r->bytes += request.payload.len + request.options.len;
    }
    r->page->items = arena_grow(r->arena, r->page->items, r->page->count,
                                sizeof(request));
    r->page->items[r->page->count++] = request;
    return STATUS_OK;
}

enum status request_store_page(const struct typed_env *env,
                               const struct request *first, int64_t limit,
                               struct requests *page, struct diag *diag)
{
    const struct db_value params[] = {
        db_string(request_store_statuses[first->status]),
        db_integer(first->arrival), db_integer(limit)};
    struct db_sql sql = *db_sql_of(env->db, SQL_JOB_REQUEST_PAGE);
    struct reading reading = {env->arena, page, 0};

    sql.large = true;
    *page = (struct requests){.count = 0};
    return db_rows_each(env->db, DB_BIND_ALL(&sql, params), take_request,
                        &reading, diag);
}

static struct db_value or_empty(const char *string)
{
    return db_string(string != NULL ? string : "");
}

enum status request_store_list(const struct typed_env *env,
                               const struct request_filter *filter,
                               struct requests *page, struct diag *diag)
{
    const struct db_value params[] = {
        or_empty(filter->status), db_integer(filter->from),
        db_integer(filter->limit), or_empty(filter->id),
        or_empty(filter->type)};
    struct reading reading = {env->arena, page, 0};

    *page = (struct requests){.count = 0};
    return db_rows_each(env->db, DB_BIND_ALL(SQL_JOB_REQUEST_LIST, params),
                        take_request, &reading, diag);
}

static enum status take_count(void *arg, struct db_rows *row, struct diag *diag)
{
    struct request_counts *counts = arg;
    enum request_status status = status_of(db_get_text(row, 0));

    (void)diag;
    counts->count[status] += db_get_int64(row, 1);
    if (status == REQUEST_PENDING)
        counts->oldest_at = db_get_timestamp(row, 2);
    return STATUS_OK;
}

enum status request_store_counts(const struct typed_env *env,
                                 struct request_counts *counts,
                                 struct diag *diag)
{
    *counts = (struct request_counts){.oldest_at = 0};
    return db_rows_each(env->db, SQL(JOB_REQUEST_COUNTS), take_count, counts,
                        diag);
}

enum status request_store_write(const struct typed_env *env, enum db_bulk how,
                                const struct requests *requests,
                                struct diag *diag)
{
    static const struct db_column columns[] = {
        {"arrival", DB_INT64, DB_KEY},
        {"id", DB_UUID,
         DB_GUARD}, /* SQLite reuses the arrival of a deleted row */
        {"status", DB_TEXT, DB_GUARD},
        {"status", DB_TEXT, DB_SET},
        {"last_error", DB_TEXT, DB_SET},
        {"attempts", DB_INT64, DB_SET},
        {"claimed_at", DB_TIMESTAMP, DB_SET},
        {"retried", DB_BOOL, DB_SET},
    };
    const size_t width = how == DB_DELETE ? 3 : 8;
    struct db_table *table = arena_alloc(env->arena, sizeof(*table));
    struct db_value *values = arena_alloc(
        env->arena, requests->count * width * sizeof(*values) + 1);

    if (requests->count == 0)
        return STATUS_OK;
    for (size_t i = 0; i < requests->count; i++) {
        const struct request *r = &requests->items[i];
        const struct db_value row[] = {
            db_integer(r->arrival),
            db_uuid(r->id),
            db_string(request_store_statuses[r->read_as]),
            db_string(request_store_statuses[r->status]),
            db_string(r->error),
            db_integer(r->attempts),
            r->claimed_at != 0 ? db_timestamp(r->claimed_at) : db_null(),
            db_boolean(r->retried)};

        memcpy(values + i * width, row, width * sizeof(*row));
    }
    *table = (struct db_table){env->names->table[TABLE_JOB_REQUESTS], columns,
                               width, DB_HOST};
    return db_queue_bulk(env->db, how, table, values, requests->count, -1,
                         diag);
}
