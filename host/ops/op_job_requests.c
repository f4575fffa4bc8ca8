#include "ops/op_job_requests.h"

#include "app/tries.h"
#include "app/typed_events.h"
#include "base/json_member.h"
#include "model/typed/job_store.h"
#include "ops/op_list.h"
#include "schema/schema.h"

#include <inttypes.h>

#define PAGE 1000

/* clang-format off */
#define ID_PARAM(required_)                                                    \
    {.name = "id", .type = OP_UUID, .no_option = true,                         \
     .required = (required_), .doc = "the id of a request"}
#define FILTER_PARAMS                                                          \
    ID_PARAM(false),                                                           \
    {.name = "type", .argument = "TYPE", .doc = "only this event type"},       \
    {.name = "status", .argument = "STATUS", .choices = request_store_statuses,\
     .doc = "only pending, blocked or failed requests"}
/* clang-format on */

static const struct op_param list_params[] = {
    FILTER_PARAMS, OP_PARAM_LIMIT, OP_PARAM_CURSOR, {.name = NULL}};
static const struct op_param show_params[] = {ID_PARAM(true), {.name = NULL}};
static const struct op_param change_params[] = {
    FILTER_PARAMS,
    {.name = "all", .type = OP_FLAG, .doc = "select all dead letters"},
    {.name = NULL},
};

struct walk {
    struct typed_env env;
    struct request_filter filter;
    struct op_job_requests_result *result;
    enum db_bulk change;
    size_t changed; /* requests changed in the current page */
};

/* Reads the first page of the requests that match the call's arguments. */
static enum status begin(struct walk *w, struct op_call *call, int64_t limit,
                         struct diag *diag)
{
    bool exists = false;
    const char *from;
    enum status status = op_cursor_read(call, "i", &from, diag);

    w->env = typed_events_env(call->context.app, NULL, &call->adopted);
    w->filter = (struct request_filter){.id = op_text(call, "id"),
                                        .from = op_cursor_integer(from),
                                        .limit = limit};
    if (op_param_find(call->op, "type") != NULL) {
        w->filter.type = op_text(call, "type");
        w->filter.status = op_text(call, "status");
    }
    w->result = op_data(call, sizeof(*w->result));
    if (status == STATUS_OK)
        status = schema_has_table(w->env.db, w->env.names, TABLE_JOB_REQUESTS,
                                  &exists, diag);
    if (status == STATUS_OK && exists)
        status = request_store_list(&w->env, &w->filter, &w->result->requests,
                                    diag);
    return status;
}

static enum status missing(struct op_call *call, struct diag *diag)
{
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "there is no job request %s; a request is deleted when its "
                    "jobs are created",
                    op_text(call, "id"));
}

/* Writes a request as a JSON object, without the closing brace. */
static void write_request(struct buffer *out, const struct request *request)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_id(out, &first, "id", &request->id);
    json_member_string(out, &first, "type", request->type);
    json_member_string(out, &first, "status",
                       request_store_statuses[request->status]);
    json_member_time(out, &first, "requested_at", request->requested_at);
    json_member_string(out, &first, "last_error", request->error);
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    const int64_t limit = op_integer(call, "limit");
    struct walk w;
    enum status status = begin(&w, call, limit + 1, diag);
    struct requests *list = &w.result->requests;
    const char *next = NULL;

    w.result->more = (int64_t)list->count > limit;
    list->count -= w.result->more;
    buffer_append_string(&call->json, "{\"requests\":[");
    for (size_t i = 0; i < list->count; i++) {
        write_request(&call->json, &list->items[i]);
        buffer_append_string(&call->json, i + 1 < list->count ? "}," : "}");
    }
    buffer_printf(&call->json, "],\"more\":%s}",
                  w.result->more ? "true" : "false");
    if (w.result->more)
        next = op_cursor_from_integer(call, list->items[limit - 1].arrival + 1);
    op_cursor_write(call, w.result->more ? &next : NULL, 1);
    return status;
}

/* The text may be invalid JSON, which may be the reason why the request
 * failed. */
static void write_document(struct op_call *call, const char *key,
                           struct text text)
{
    bool first = false;
    char *clean = arena_alloc(&call->arena, text.len + 1);

    if (text.data != NULL)
        text_clean(text, clean, text.len + 1);
    json_member_string(&call->json, &first, key,
                       text.data != NULL ? clean : NULL);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    struct walk w;
    enum status status = begin(&w, call, 1, diag);
    struct requests *list = &w.result->requests;
    const struct request *listed = list->items;

    if (status == STATUS_OK && list->count > 0)
        status = request_store_page(&w.env, listed, 1, list, diag);
    if (status != STATUS_OK)
        return status;
    if (list->count == 0 || !uuid_equal(&list->items->id, &listed->id))
        return missing(call, diag);
    write_request(&call->json, list->items);
    write_document(call, "payload", list->items->payload);
    write_document(call, "options", list->items->options);
    buffer_append_char(&call->json, '}');
    return STATUS_OK;
}

static enum status check_change(struct op_call *call, struct diag *diag)
{
    bool one = op_text(call, "id") != NULL;

    if (one && op_flag(call, "all"))
        return diag_set(diag, STATUS_USAGE,
                        "--all and an id cannot be combined");
    if (one || op_flag(call, "all") || op_text(call, "type") != NULL ||
        op_text(call, "status") != NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "specify which requests: an id, --type, --status or --all");
}

/* A pending request is deleted only if its id or status is given. */
static enum status change_page(void *arg, struct diag *diag)
{
    struct walk *w = arg;
    const struct requests *page = &w->result->requests;
    const bool pending_too = w->change == DB_DELETE &&
                             (w->filter.id != NULL || w->filter.status != NULL);
    struct requests chosen = {.count = 0};
    enum status status;

    arena_reset(w->env.arena);
    status = request_store_list(&w->env, &w->filter, &w->result->requests,
                                diag);
    chosen.items = arena_alloc(w->env.arena,
                               page->count * sizeof(*page->items) + 1);
    for (size_t i = 0; i < page->count; i++) {
        if (page->items[i].status == REQUEST_PENDING && !pending_too)
            continue;
        chosen.items[chosen.count] = page->items[i];
        chosen.items[chosen.count].status = REQUEST_PENDING;
        chosen.items[chosen.count].retried = true;
        chosen.items[chosen.count++].error = NULL;
    }
    w->changed = chosen.count;
    if (status == STATUS_OK)
        status = db_begin(w->env.db, diag);
    if (status == STATUS_OK)
        status = request_store_write(&w->env, w->change, &chosen, diag);
    return job_store_end(&w->env, status, diag);
}

static enum status change(struct op_call *call, enum db_bulk how,
                          struct diag *diag)
{
    struct walk w = {.change = how};
    enum status status = begin(&w, call, PAGE, diag);
    const struct requests *page = &w.result->requests;

    if (status == STATUS_OK && page->count == 0 && w.filter.id != NULL)
        return missing(call, diag);
    for (bool more = page->count > 0; status == STATUS_OK && more;) {
        if (call->context.stop != NULL && *call->context.stop)
            return diag_set(diag, STATUS_STOPPED,
                            "stopped after %" PRId64 " requests",
                            w.result->changed);
        status = tries_run(w.env.db, change_page, &w, diag);
        w.result->changed += (int64_t)w.changed;
        more = page->count == PAGE;
        if (more)
            w.filter.from = page->items[PAGE - 1].arrival + 1;
    }
    buffer_printf(&call->json, "{\"changed\":%" PRId64 "}", w.result->changed);
    return status;
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return change(call, DB_UPDATE, diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return change(call, DB_DELETE, diag);
}

const struct op op_job_requests[] = {
    {.name = "job-requests.list",
     .doc = "List the job requests from SQL that have not become jobs",
     .params = list_params,
     .run = run_list},
    {.name = "job-requests.show",
     .doc = "Show a job request with its payload and options",
     .params = show_params,
     .run = run_show},
    {.name = "job-requests.retry",
     .doc = "Make failed and blocked job requests pending again",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_change,
     .run = run_retry},
    {.name = "job-requests.delete",
     .doc = "Delete job requests",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_change,
     .run = run_delete},
    {.name = NULL},
};
