#include "ops/op_deadlines.h"

#include "ops/op_list.h"
#include "ops/op_traces.h"

#include <inttypes.h>

static const char *const statuses[] = {"PENDING", "FAILED", "DEAD_LETTER",
                                       NULL};

static const struct op_param params[] = {
    OP_PARAM_PAYLOADS,
    OP_PARAM_LIMIT,
    OP_PARAM_CURSOR,
    {.name = "id",
     .type = OP_UUID,
     .no_option = true,
     .doc = "the id of a deadline"},
    {.name = "type", .argument = "SAGA", .doc = "only this saga type"},
    {.name = "saga", .argument = "ID", .doc = "only the saga with this id"},
    {.name = "name", .argument = "NAME", .doc = "only deadlines of this name"},
    {.name = "status",
     .argument = "S",
     .choices = statuses,
     .doc = "only this status"},
    {.name = "due_before",
     .argument = "TIME",
     .doc = "only due before this time: RFC 3339, \"now\", or a duration from "
            "now (\"2h\")"},
    OP_PARAMS_SEARCH("the saga id, name or error", "due"),
    {.name = "all", .type = OP_FLAG, .doc = "select all deadlines"},
    {.name = NULL},
};

/* The parameters without the limit, for operations that change every match. */
#define FILTER_PARAMS (params + 3)

static enum status filter_of(const struct op_call *call, int64_t now,
                             struct deadline_filter *filter, struct diag *diag)
{
    const char *due = op_text(call, "due_before");
    int64_t ahead = 0;

    *filter = (struct deadline_filter){
        .id = op_text(call, "id"),
        .type = op_text(call, "type"),
        .saga_id = op_text(call, "saga"),
        .name = op_text(call, "name"),
        .status = op_text(call, "status"),
        .search = op_search_of(call),
    };
    if (due == NULL)
        return STATUS_OK;
    if (clock_parse(text_of(due), &filter->due_before, NULL) != STATUS_OK) {
        if (strcmp(due, "now") != 0 &&
            clock_parse_duration(text_of(due), &ahead, NULL) != STATUS_OK)
            return diag_set(
                diag, STATUS_USAGE,
                "--due-before takes a time like 2027-01-31T12:00:00Z, \"now\", "
                "or a duration like \"2h\", not '%.100s'",
                due);
        filter->due_before = ahead < CLOCK_MAX - now ? now + ahead : CLOCK_MAX;
    }
    if (filter->due_before == 0) /* 0 would select every deadline */
        filter->due_before = -1;
    return STATUS_OK;
}

static enum status check_filter(struct op_call *call, struct diag *diag)
{
    struct deadline_filter filter;

    if (op_flag(call, "all") && op_text(call, "id") != NULL)
        return diag_set(diag, STATUS_USAGE,
                        "--all and a single deadline cannot be combined");
    if (op_search_check(call, diag) != STATUS_OK)
        return STATUS_USAGE;
    return filter_of(call, 0, &filter, diag);
}

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    struct deadline_filter filter;

    if (filter_of(call, 0, &filter, diag) == STATUS_OK &&
        !op_flag(call, "all") && !deadline_filter_narrows(&filter))
        return diag_set(diag, STATUS_USAGE,
                        "specify which deadlines: an id, a filter such as "
                        "--status, or --all");
    return check_filter(call, diag);
}

static enum status check_delete(struct op_call *call, struct diag *diag)
{
    const char *name = op_text(call, "name");

    if (name != NULL &&
        strncmp(name, DEADLINE_OF_HOST, strlen(DEADLINE_OF_HOST)) == 0)
        return diag_set(diag, STATUS_USAGE,
                        "'%.100s' is an internal deadline and cannot be "
                        "deleted: " OP_DEADLINE_ADVICE,
                        name);
    return check_selection(call, diag);
}

enum status op_deadlines_add_traces(struct op_call *call,
                                    struct deadline_list *list,
                                    struct diag *diag)
{
    struct failed_row *rows = arena_alloc(&call->arena,
                                          list->count * sizeof(*rows) + 1);
    enum status status;

    for (size_t i = 0; i < list->count; i++)
        rows[i] = (struct failed_row){
            .id = list->items[i].deadline.id,
            .reason = list->items[i].deadline.reason.data};
    status = op_traces_read(call, TRACE_OF_DEADLINE, rows, list->count, diag);
    for (size_t i = 0; i < list->count; i++)
        list->items[i].trace = rows[i].trace;
    return status;
}

static enum status list(struct op_call *call, bool whole, struct diag *diag)
{
    struct op_deadline_list *result = op_data(call, sizeof(*result));
    struct deadline_list *page = &result->list;
    struct deadline_filter filter;
    const char *parts[2];
    enum status status = op_cursor_read(call, "tu", parts, diag);

    if (status == STATUS_OK)
        status = application_clock(call->context.app, &result->now, diag);
    if (status == STATUS_OK)
        status = filter_of(call, result->now, &filter, diag);
    filter.after_due = op_cursor_integer(parts[0]);
    filter.after_id = parts[1];
    if (status == STATUS_OK)
        status = operate_deadlines_list(&call->env, &filter,
                                        (size_t)op_integer(call, "limit"),
                                        &call->arena, page, diag);
    if (status == STATUS_OK && whole)
        status = op_deadlines_add_traces(call, page, diag);
    if (status != STATUS_OK)
        return status;
    operate_deadlines_json(&call->json, page, whole);
    if (page->more) {
        const struct deadline *last = &page->items[page->count - 1].deadline;

        parts[0] = op_cursor_from_integer(call, last->due_at);
        parts[1] = op_cursor_from_id(call, &last->id);
    }
    op_cursor_write(call, page->more ? parts : NULL, 2);
    return STATUS_OK;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    return list(call, op_flag(call, "payloads"), diag);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    enum status status = list(call, true, diag);
    const struct op_deadline_list *result = call->data;

    if (status != STATUS_OK || result->list.count > 0)
        return status;
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "no deadline matches; moontide deadlines lists them");
}

static enum status change(struct op_call *call, enum deadline_order order,
                          struct diag *diag)
{
    struct deadline_changed *changed = op_data(call, sizeof(*changed));
    struct deadline_filter filter;
    int64_t now;
    enum status status = application_clock(call->context.app, &now, diag);

    if (status == STATUS_OK)
        status = filter_of(call, now, &filter, diag);
    if (status == STATUS_OK)
        status = operate_deadlines_change(&call->env, &filter, order, changed,
                                          diag);
    if (status != STATUS_OK)
        return status;
    if (filter.id != NULL && changed->of_host > 0)
        return diag_set(diag, STATUS_FAILED,
                        "%s is an internal deadline and cannot be "
                        "deleted: " OP_DEADLINE_ADVICE,
                        filter.id);
    buffer_printf(&call->json,
                  "{\"changed\":%" PRId64 ",\"dead_letters\":%" PRId64
                  ",\"of_host\":%" PRId64 "}",
                  changed->changed, changed->dead, changed->of_host);
    return STATUS_OK;
}

static enum status run_fire(struct op_call *call, struct diag *diag)
{
    return change(call, DEADLINE_FIRE, diag);
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return change(call, DEADLINE_RETRY, diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return change(call, DEADLINE_DELETE, diag);
}

const struct op op_deadlines[] = {
    {.name = "deadlines.list",
     .doc = "List deadlines by due time",
     .params = params,
     .check = check_filter,
     .run = run_list},
    {.name = "deadlines.show",
     .doc = "Show deadlines with their payloads",
     .params = params + 1,
     .check = check_selection,
     .run = run_show},
    {.name = "deadlines.fire",
     .doc = "Make deadlines due now",
     .params = FILTER_PARAMS,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_selection,
     .run = run_fire},
    {.name = "deadlines.retry",
     .doc = "Retry failed deadlines",
     .params = FILTER_PARAMS,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_selection,
     .run = run_retry},
    {.name = "deadlines.delete",
     .doc = "Delete deadlines without firing them",
     .params = FILTER_PARAMS,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_delete,
     .run = run_delete},
    {.name = NULL},
};
