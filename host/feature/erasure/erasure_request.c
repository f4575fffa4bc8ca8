#include "feature/erasure/erasure_request.h"

#include "sql_statements.h"

static const char *const STATES[] = {"none", "pending", "partial", "done"};

static const struct db_column COLUMNS[] = {
    {"id", DB_UUID, DB_KEY},
    {"subject_tag", DB_TEXT, DB_SET},
    {"subject_value", DB_TEXT, DB_SET},
    {"state", DB_TEXT, DB_SET},
    {"requested_at", DB_TIMESTAMP, DB_SET},
    {"erased_at", DB_TIMESTAMP, DB_SET},
    {"copies", DB_TEXT, DB_SET},
};

const char *erasure_state_word(enum erasure_state state)
{
    return STATES[state];
}

struct reading {
    struct arena *arena;
    struct erasure_request *items;
    size_t count;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    struct erasure_request request = {
        .tag = arena_copy(r->arena, db_get_text(row, 0)),
        .value = arena_copy(r->arena, db_get_text(row, 1)),
        .state = ERASURE_DONE,
        .requested_at = db_get_timestamp(row, 3),
        .erased_at = db_is_null(row, 4) ? 0 : db_get_timestamp(row, 4),
    };

    (void)diag;
    while (request.state > ERASURE_PENDING &&
           !text_equal(db_get_text(row, 2), text_of(STATES[request.state])))
        request.state--;
    if (!db_is_null(row, 5))
        request.copies = arena_copy(r->arena, db_get_text(row, 5));
    r->items = arena_grow(r->arena, r->items, r->count, sizeof(request));
    r->items[r->count++] = request;
    return STATUS_OK;
}

enum status erasure_request_lock(struct application *app,
                                 const struct erasure_subject *subject,
                                 struct arena *arena,
                                 struct erasure_request *request,
                                 struct diag *diag)
{
    struct reading r = {.arena = arena};
    enum status status = db_rows_each(
        app->db, SQL(ERASURE_LOCK, db_uuid(subject->id)), take_row, &r, diag);

    *request = r.count > 0 ? r.items[0]
                           : (struct erasure_request){.state = ERASURE_NONE};
    return status;
}

enum status erasure_request_write(struct application *app,
                                  const struct erasure_subject *subject,
                                  const struct erasure_request *request,
                                  struct diag *diag)
{
    const bool deletes = request->state == ERASURE_NONE;
    const struct db_value row[] = {
        db_uuid(subject->id),
        db_text_value(subject->tag),
        db_text_value(subject->value),
        db_string(STATES[request->state]),
        db_timestamp(request->requested_at),
        request->erased_at != 0 ? db_timestamp(request->erased_at) : db_null(),
        request->copies.len > 0 ? db_text_value(request->copies) : db_null(),
    };
    const struct db_table table = {app->settings->names.table[TABLE_ERASURES],
                                   COLUMNS, deletes ? 1 : 7, DB_HOST};
    enum status status = db_queue_bulk(app->db, deletes ? DB_DELETE : DB_UPSERT,
                                       &table, row, 1, -1, diag);

    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

enum status erasure_request_list(struct application *app, struct arena *arena,
                                 struct erasure_request **requests,
                                 size_t *count, struct diag *diag)
{
    struct reading r = {.arena = arena};
    enum status status = db_rows_each(app->db, SQL(ERASURE_LIST), take_row, &r,
                                      diag);

    *requests = r.items;
    *count = r.count;
    return status;
}
