/* Operations on the jobs that applications have requested in SQL. */
#include "app/ops/op_subject.h"
#include "app/ops/ops.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "base/sizes.h"
#include "feature/jobs/request_store.h"
#include "model/typed/job_store.h"

#include <inttypes.h>

/* clang-format off */
#define FILTER(member) .role = OP_FILTER, OP_INTO(struct request_filter, member)
#define ID_PARAM(required_)                                                    \
    {.name = "id", .type = OP_UUID, .no_option = true, .role = OP_FILTER_ONE,  \
     OP_INTO(struct request_filter, id),                                       \
     .required = (required_), .doc = "the id of a request"}
#define FILTER_PARAMS                                                          \
    ID_PARAM(false),                                                           \
    {.name = "type", .argument = "TYPE", FILTER(type),                         \
     .doc = "only this event type"},                                           \
    {.name = "status", .argument = "STATUS", .choices = request_store_statuses,\
     FILTER(status), .doc = "only pending, blocked or failed requests"}
/* clang-format on */

static const struct op_param list_params[] = {
    FILTER_PARAMS, OP_PARAM_LIMIT, OP_PARAM_CURSOR, {.name = NULL}};
static const struct op_param show_params[] = {ID_PARAM(true), {.name = NULL}};
static const struct op_param change_params[] = {
    FILTER_PARAMS,
    OP_PARAMS_ACTION("select all dead letters"),
    {.name = NULL},
};

/* A payload is a string, because invalid JSON may be why the request failed. */
static void request_members(struct result *r, const void *value)
{
    const struct request *request = value;

    result_id(r, "id", &request->id);
    result_string(r, "type", request->type);
    result_string(r, "status", request_store_statuses[request->status]);
    result_time(r, "requested_at", request->requested_at);
    result_string(r, "last_error|null", request->error);
    if (!result_details(r))
        return;
    result_text(r, "payload?", request->payload);
    result_text(r, "options?|null", request->options);
}

static const struct result_type request_type = RESULT(
    "JobRequest", struct request, request_members);

static enum status read_requests(struct op_call *call, struct op_page *page,
                                 struct diag *diag)
{
    const struct typed_env env = typed_events_env(call->context.app, NULL,
                                                  &call->arena);
    struct request_filter filter = {.from = op_cursor_integer(page->after[0]),
                                    .limit = (int64_t)page->limit + 1};
    struct requests found = {.count = 0};
    bool more;
    enum status status;

    op_filters_read(call, &filter);
    status = request_store_list(&env, &filter, &found, diag);
    more = found.count > page->limit;
    op_page_fill(page, found.items, found.count - more, more, 0);
    return status;
}

static void position_of(struct op_call *call, const void *row,
                        const char **parts)
{
    parts[0] = op_cursor_from_integer(
        call, ((const struct request *)row)->arrival + 1);
}

static const char *id_of(struct op_call *call, const void *row)
{
    return op_cursor_from_id(call, &((const struct request *)row)->id);
}

static const struct op_subject subject = {
    .member = "requests",
    .row = &request_type,
    .total = OP_TOTAL_NEVER,
    .read = read_requests,
    .order = "i",
    .position = position_of,
    .id = id_of,
    .one = "an id",
    .which = "requests: an id, --type, --status or --all",
};
static const struct result_type page_type = OP_PAGE(NULL, subject);

static enum status missing(struct op_call *call, struct diag *diag)
{
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "there is no job request %s; a request is deleted when its "
                    "jobs are created",
                    op_text(call, "id"));
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    const struct typed_env env = typed_events_env(call->context.app, NULL,
                                                  &call->arena);
    enum status status = op_show(call, diag);
    const struct request *listed = ((const struct op_page *)call->data)->rows;
    struct requests found = {.count = 0};

    if (status == STATUS_OK && !call->missing)
        status = request_store_page(&env, listed, 1, &found, diag);
    if (status != STATUS_OK)
        return status;
    if (found.count == 0 || !uuid_equal(&found.items->id, &listed->id))
        return missing(call, diag);
    call->data = found.items;
    return STATUS_OK;
}

static enum status check_change(struct op_call *call, struct diag *diag)
{
    const char *type = op_text(call, "type");

    /* The store reads an empty type as any type. */
    if (type != NULL && type[0] == '\0')
        return diag_set(diag, STATUS_USAGE,
                        "--type is empty; use --all to select every type");
    return op_selection_check(call, diag);
}

struct walk {
    struct typed_env env;
    struct request_filter filter;
    const struct row_selection *selection;
    enum db_bulk change;
    struct requests page;
    size_t changed; /* requests changed in the current page */
};

/* A pending request is deleted only if its id or status is given. */
static enum status change_page(void *arg, struct diag *diag)
{
    struct walk *w = arg;
    const bool pending_too = w->change == DB_DELETE &&
                             (w->filter.id != NULL || w->filter.status != NULL);
    struct requests chosen = {.count = 0};
    enum status status;

    arena_reset(w->env.arena);
    w->changed = 0;
    status = request_store_list(&w->env, &w->filter, &w->page, diag);
    if (status != STATUS_OK)
        return status;
    chosen.items = arena_alloc(w->env.arena,
                               w->page.count * sizeof(*chosen.items) + 1);
    for (size_t i = 0; i < w->page.count; i++) {
        const struct request *request = &w->page.items[i];

        if ((request->status == REQUEST_PENDING && !pending_too) ||
            !selection_takes(w->selection,
                             typed_store_id(w->env.arena, &request->id),
                             request))
            continue;
        chosen.items[chosen.count] = *request;
        chosen.items[chosen.count].status = REQUEST_PENDING;
        chosen.items[chosen.count].retried = true;
        chosen.items[chosen.count++].error = NULL;
    }
    w->changed = chosen.count;
    if (chosen.count == 0 || w->selection->dry_run)
        return STATUS_OK;
    status = db_begin(w->env.db, diag);
    if (status == STATUS_OK)
        status = request_store_write(&w->env, w->change, &chosen, diag);
    return db_end(w->env.db, status, diag);
}

static enum status change(struct op_call *call, enum db_bulk how,
                          struct diag *diag)
{
    struct walk w = {
        .env = typed_events_env(call->context.app, NULL, &call->adopted),
        .filter.limit = SIZE(REQUEST_OPERATION_ROWS),
        .selection = &call->env.selection,
        .change = how,
    };
    int64_t *changed = op_data(call, sizeof(*changed));
    struct op_page first = {.limit = 1};
    enum status status = op_select(call, &request_type, diag);

    op_filters_read(call, &w.filter);
    if (status == STATUS_OK)
        status = read_requests(call, &first, diag);
    if (status == STATUS_OK && first.count == 0 && w.filter.id != NULL)
        return missing(call, diag);
    for (bool more = first.count > 0; status == STATUS_OK && more;) {
        if (call->context.stop != NULL && *call->context.stop)
            return diag_set(diag, STATUS_STOPPED,
                            "stopped after %" PRId64 " requests", *changed);
        status = tries_change(w.env.db, change_page, &w, diag);
        *changed += (int64_t)w.changed;
        more = status == STATUS_OK &&
               w.page.count == SIZE(REQUEST_OPERATION_ROWS) &&
               !selection_is_done(w.selection, *changed);
        if (more)
            w.filter.from = w.page.items[SIZE(REQUEST_OPERATION_ROWS) - 1]
                                .arrival +
                            1;
    }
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
     .run = op_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "job-requests.show",
     .doc = "Show a job request with its payload and options",
     .params = show_params,
     .run = run_show,
     .result = &request_type,
     .subject = &subject},
    {.name = "job-requests.retry",
     .doc = "Make failed and blocked job requests pending again",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_change,
     .run = run_retry,
     .result = &op_changed,
     .subject = &subject},
    {.name = "job-requests.delete",
     .doc = "Delete job requests",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_change,
     .run = run_delete,
     .result = &op_changed,
     .subject = &subject},
    {.name = NULL},
};
