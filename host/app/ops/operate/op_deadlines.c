#include "app/ops/operate/op_deadlines.h"

#include "app/ops/op_subject.h"

#define ADVICE                                                                 \
    "the saga would wait forever without it; use `moontide sagas retry TYPE "  \
    "ID` to resend the pending command, or `moontide sagas confirm TYPE ID "   \
    "STEP` to mark it as done"

static const char *const statuses[] = {"PENDING", "FAILED", "DEAD_LETTER",
                                       NULL};

/* clang-format off */
#define FILTER(member)                                                         \
    .role = OP_FILTER, OP_INTO(struct deadline_filter, member)
#define FILTER_PARAMS                                                          \
    {.name = "id", .type = OP_UUID, .no_option = true, .role = OP_FILTER_ONE,  \
     OP_INTO(struct deadline_filter, id), .doc = "the id of a deadline"},      \
    {.name = "type", .argument = "SAGA", FILTER(type),                         \
     .doc = "only this saga type"},                                            \
    {.name = "saga", .argument = "ID", FILTER(saga_id),                        \
     .doc = "only the saga with this id"},                                     \
    {.name = "name", .argument = "NAME", FILTER(name),                         \
     .doc = "only deadlines of this name"},                                    \
    {.name = "status", .argument = "S", .choices = statuses, FILTER(status),   \
     .doc = "only this status"},                                               \
    {.name = "due_before", .argument = "TIME", .role = OP_FILTER,              \
     .doc = "only due before this time: RFC 3339, \"now\", or a duration "     \
            "from now (\"2h\")"},                                              \
    OP_PARAMS_SEARCH("the saga id, name or error", "due")
#define ALL "select all deadlines"
/* clang-format on */

static const struct op_param list_params[] = {
    OP_PARAM_PAYLOADS,
    OP_PARAM_LIMIT,
    OP_PARAM_CURSOR,
    FILTER_PARAMS,
    {.name = "all", .type = OP_FLAG, .doc = ALL},
    {.name = NULL},
};
static const struct op_param change_params[] = {
    FILTER_PARAMS, OP_PARAMS_ACTION(ALL), {.name = NULL}};

static enum status filter_of(const struct op_call *call, int64_t now,
                             struct deadline_filter *filter, struct diag *diag)
{
    const char *due = op_text(call, "due_before");
    int64_t ahead = 0;

    *filter = (struct deadline_filter){.search = op_search_of(call)};
    op_filters_read(call, filter);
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
    enum status status = op_filters_check(call, diag);

    return status == STATUS_OK ? filter_of(call, 0, &filter, diag) : status;
}

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    enum status status = op_selection_check(call, diag);

    return status == STATUS_OK ? check_filter(call, diag) : status;
}

static enum status check_delete(struct op_call *call, struct diag *diag)
{
    const char *name = op_text(call, "name");

    if (name != NULL &&
        strncmp(name, DEADLINE_OF_HOST, strlen(DEADLINE_OF_HOST)) == 0)
        return diag_set(diag, STATUS_USAGE,
                        "'%.100s' is an internal deadline and cannot be "
                        "deleted: " ADVICE,
                        name);
    return check_selection(call, diag);
}

static void deadline_members(struct result *r, const void *value)
{
    const struct deadline_listed *item = value;
    const struct deadline *d = &item->deadline;

    result_id(r, "id", &d->id);
    result_text(r, "saga_type", item->type);
    result_text(r, "saga_id", d->saga_id);
    result_text(r, "name", d->name);
    result_time(r, "due_at|null", d->due_at);
    result_string(r, "status", deadline_status_word(item->status));
    result_integer(r, "attempts", d->attempts);
    result_time(r, "next_retry_at|null", d->next_at);
    result_text(r, "failure_reason|null", d->reason);
    result_integer(r, "partition", d->partition);
    if (!result_details(r))
        return;
    result_string(r, "stack_trace?|null", d->trace);
    result_id(r, "instance_id?", &d->instance);
    result_document(r, "payload?|null", d->payload);
    result_document(r, "metadata?|null", d->message.metadata);
}

static void change_members(struct result *r, const void *value)
{
    const struct deadline_changed *changed = value;

    result_integer(r, "changed", changed->changed);
    result_integer(r, "dead_letters", changed->dead);
    result_integer(r, "of_host", changed->of_host);
    op_dry_run_members(r);
}

const struct result_type op_deadline_type = {
    .name = "Deadline",
    .size = sizeof(struct deadline_listed),
    .members = deadline_members,
    .own_line = true};
static const struct result_type change_type = RESULT(
    "DeadlineChange", struct deadline_changed, change_members);

/* Also sets call->now. */
static enum status current_filter(struct op_call *call,
                                  struct deadline_filter *filter,
                                  struct diag *diag)
{
    enum status status = application_clock(call->context.app, &call->now, diag);

    return status == STATUS_OK ? filter_of(call, call->now, filter, diag)
                               : status;
}

static enum status read_deadlines(struct op_call *call, struct op_page *page,
                                  struct diag *diag)
{
    struct deadline_list list = {.count = 0};
    struct deadline_filter filter;
    enum status status = current_filter(call, &filter, diag);

    filter.after_due = op_cursor_integer(page->after[0]);
    filter.after_id = page->after[1];
    if (status == STATUS_OK)
        status = operate_deadlines_list(&call->env, &filter, page->limit,
                                        &call->arena, &list, diag);
    op_page_fill(page, list.items, list.count, list.more, list.total);
    return status;
}

static const char *id_of(struct op_call *call, const void *row)
{
    return op_cursor_from_id(
        call, &((const struct deadline_listed *)row)->deadline.id);
}

static void position_of(struct op_call *call, const void *row,
                        const char **parts)
{
    parts[0] = op_cursor_from_integer(
        call, ((const struct deadline_listed *)row)->deadline.due_at);
    parts[1] = id_of(call, row);
}

static const struct op_subject subject = {
    .member = "deadlines",
    .row = &op_deadline_type,
    .total = OP_TOTAL_ALWAYS,
    .read = read_deadlines,
    .order = "tu",
    .position = position_of,
    .id = id_of,
    .one = "a single deadline",
    .which = "deadlines: an id, a filter such as --status, or --all",
};
static const struct result_type page_type = OP_PAGE("DeadlinePage", subject);

static enum status run_show(struct op_call *call, struct diag *diag)
{
    enum status status = op_show(call, diag);

    if (!call->missing)
        return status;
    return diag_set(diag, STATUS_FAILED,
                    "no deadline matches; moontide deadlines lists them");
}

static enum status change(struct op_call *call, enum deadline_order order,
                          struct diag *diag)
{
    struct deadline_changed *changed = op_data(call, sizeof(*changed));
    struct deadline_filter filter;
    enum status status = op_select(call, &op_deadline_type, diag);

    if (status == STATUS_OK)
        status = current_filter(call, &filter, diag);
    if (status == STATUS_OK)
        status = operate_deadlines_change(&call->env, &filter, order, changed,
                                          diag);
    if (status == STATUS_OK && filter.id != NULL && changed->of_host > 0)
        return diag_set(diag, STATUS_FAILED,
                        "%s is an internal deadline and cannot be "
                        "deleted: " ADVICE,
                        filter.id);
    return status;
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
     .params = list_params,
     .check = check_filter,
     .run = op_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "deadlines.show",
     .doc = "Show deadlines with their payloads",
     .params = list_params + 1,
     .check = check_selection,
     .run = run_show,
     .result = &page_type,
     .subject = &subject},
    {.name = "deadlines.fire",
     .doc = "Make deadlines due now",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_selection,
     .run = run_fire,
     .result = &change_type,
     .subject = &subject},
    {.name = "deadlines.retry",
     .doc = "Retry failed deadlines",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_selection,
     .run = run_retry,
     .result = &change_type,
     .subject = &subject},
    {.name = "deadlines.delete",
     .doc = "Delete deadlines without firing them",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_delete,
     .run = run_delete,
     .result = &change_type,
     .subject = &subject},
    {.name = NULL},
};
