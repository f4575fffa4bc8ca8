/* Operations on the outbox and its publishers. */
#include "app/first_names.h"
#include "app/ops/op_subject.h"
#include "app/ops/ops.h"
#include "app/tries.h"
#include "feature/outbox/outbox_retry.h"
#include "feature/outbox/pause_warning.h"
#include "feature/outbox/publisher_state.h"

static const char *const statuses[] = {"pending", "processing", "published",
                                       "parked",  "cancelled",  "scheduled",
                                       NULL};

/* clang-format off */
#define FILTER(role_, member)                                                  \
    .role = (role_), OP_INTO(struct outbox_filter, member)
#define FILTER_PARAMS                                                          \
    {.name = "id", .type = OP_UUID, .no_option = true,                         \
     FILTER(OP_FILTER_ONE, id), .doc = "the id of a message or of its row"},   \
    {.name = "publisher", .argument = "NAME", FILTER(OP_FILTER, route),        \
     .doc = "only messages for this publisher"},                               \
    {.name = "type", .argument = "T", FILTER(OP_FILTER, type),                 \
     .doc = "only messages of this type"},                                     \
    {.name = "key", .argument = "K", FILTER(OP_FILTER, key),                   \
     .doc = "only this ordering key"},                                         \
    OP_PARAMS_SEARCH("the key, type or error", "staged"),                      \
    {.name = "from", .argument = "OUTBOX", FILTER(OP_FILTER_PART, from),       \
     .doc = "act on this outbox of another program"},                          \
    {.name = "row", .argument = "ID", FILTER(OP_FILTER_ONE, row),              \
     .doc = "with --from: only this row"},                                     \
    {.name = "status", .argument = "S", .choices = statuses,                   \
     FILTER(OP_FILTER_PART, status), .doc = "only this status"}
/* clang-format on */

static const struct op_param list_params[] = {
    OP_PARAM_PAYLOADS, FILTER_PARAMS,  OP_PARAM_LIMIT,
    OP_PARAM_CURSOR,   OP_PARAM_COUNT, {.name = NULL},
};

static const struct op_param retry_params[] = {
    FILTER_PARAMS,
    OP_PARAMS_ACTION("select all parked messages"),
    {.name = NULL},
};

static const struct op_param pause_params[] = {
    {.name = "publisher",
     .argument = "NAME",
     .required = true,
     .doc = "the publisher"},
    {.name = NULL},
};

static struct outbox_filter filter_of(const struct op_call *call)
{
    struct outbox_filter filter = {.search = op_search_of(call)};

    if ((call->op->needs & OP_WRITES) != 0)
        filter.status = "parked";
    op_filters_read(call, &filter);
    /* The arguments are checked before there is an application. */
    if (call->context.app != NULL)
        filter.from = first_names_stored(call->context.app->script,
                                         FIRST_NAME_OUTBOX, filter.from);
    return filter;
}

static enum status check_filter(struct op_call *call, struct diag *diag)
{
    const struct outbox_filter f = filter_of(call);

    if (f.from == NULL && f.row != NULL)
        return diag_set(diag, STATUS_USAGE, "--row requires --from");
    if (f.from != NULL && (f.id != NULL || f.type != NULL || f.key != NULL ||
                           f.search.since != 0 || f.search.until != 0))
        return diag_set(diag, STATUS_USAGE,
                        "with --from, select messages by --row, --publisher or "
                        "--status, or by --text");
    return op_filters_check(call, diag);
}

static void row_members(struct result *r, const void *value)
{
    const struct outbox_row *row = value;

    result_string(r, "id", row->id);
    result_string(r, "publisher|null", row->route);
    result_string(r, "event_id|null", row->event_id);
    result_string(r, "type|null", row->type);
    result_string(r, "status", row->status);
    result_string(r, "ordering_key|null", row->ordering_key);
    result_string(r, "tenant_id|null", row->tenant_id);
    result_string(r, "execution_id|null", row->execution_id);
    result_string(r, "correlation_id|null", row->correlation_id);
    result_string(r, "causation_id|null", row->causation_id);
    result_document(r, "metadata|null", text_of(row->metadata));
    result_document(r, "payload?", text_of(row->payload));
    result_integer(r, "attempts", row->attempts);
    result_string(r, "last_error|null", row->last_error);
    result_time(r, "occurred_at|null", row->occurred_at);
    result_time(r, "created_at|null", row->created_at);
    result_time(r, "available_at|null", row->available_at);
    result_time(r, "published_at|null", row->published_at);
}

static const struct result_type row_type = RESULT(
    "OutboxMessage", struct outbox_row, row_members);

/* Delayed messages are listed after the outbox's rows. A cursor holds the id,
 * the status and the due time of a row. */
static enum status read_rows(struct op_call *call, struct op_page *page,
                             struct diag *diag)
{
    const struct operate_env *env = &call->env;
    struct outbox_filter filter = filter_of(call);
    const bool delays = filter.from == NULL &&
                        (filter.status == NULL ||
                         strcmp(filter.status, "scheduled") == 0);
    struct outbox_rows rows = {.count = 0};
    int64_t staged = 0, delayed = 0;
    struct uuid id;
    enum status status = STATUS_OK;

    filter.after = page->after[0];
    filter.after_due = op_cursor_integer(page->after[2]);
    /* Only another program's outbox has ids that are not UUIDs. */
    if (filter.from == NULL && filter.after != NULL &&
        !uuid_parse(text_of(filter.after), &id))
        return diag_set(diag, STATUS_USAGE, OP_CURSOR_INVALID);
    if (page->after[1] == NULL || strcmp(page->after[1], "scheduled") != 0) {
        status = outbox_list(env->db, &filter, page->limit, page->details,
                             &call->arena, &rows, diag);
        filter.after = NULL;
    }
    if (status == STATUS_OK && delays && !rows.more)
        status = outbox_list_delayed(env->db, &filter, page->limit,
                                     page->details, &call->arena, &rows, diag);
    if (status == STATUS_OK && page->counts)
        status = outbox_list_total(env->db, &filter, false, &staged, diag);
    if (status == STATUS_OK && page->counts && delays)
        status = outbox_list_total(env->db, &filter, true, &delayed, diag);
    op_page_fill(page, rows.items, rows.count, rows.more, staged + delayed);
    return status;
}

static const char *id_of(struct op_call *call, const void *row)
{
    (void)call;
    return ((const struct outbox_row *)row)->id;
}

static void position_of(struct op_call *call, const void *value,
                        const char **parts)
{
    const struct outbox_row *row = value;

    parts[0] = row->id;
    parts[1] = row->status;
    parts[2] = op_cursor_from_integer(call, row->available_at);
}

static const struct op_subject subject = {
    .member = "messages",
    .row = &row_type,
    .read = read_rows,
    .order = "sst",
    .position = position_of,
    .id = id_of,
    .one = "a single message",
    .which = "messages: an id, --publisher, --type, or --all",
};
static const struct result_type page_type = OP_PAGE("OutboxPage", subject);

static enum status check_show(struct op_call *call, struct diag *diag)
{
    if (op_text(call, "id") == NULL)
        return diag_set(diag, STATUS_USAGE,
                        "outbox show takes the id of a message; moontide "
                        "outbox lists them");
    return check_filter(call, diag);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    enum status status = op_show(call, diag);

    if (!call->missing)
        return status;
    return diag_set(diag, STATUS_FAILED,
                    "the outbox has no message %s; moontide outbox lists them",
                    op_text(call, "id"));
}

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    enum status status = op_selection_check(call, diag);

    return status == STATUS_OK ? check_filter(call, diag) : status;
}

static bool has_status(const struct op_call *call, const char *word)
{
    return strcmp(filter_of(call).status, word) == 0;
}

static enum status check_retry(struct op_call *call, struct diag *diag)
{
    if (!has_status(call, "parked"))
        return diag_set(diag, STATUS_USAGE,
                        "only parked messages can be retried; omit --status");
    return check_selection(call, diag);
}

static enum status check_delete(struct op_call *call, struct diag *diag)
{
    if (has_status(call, "processing"))
        return diag_set(diag, STATUS_USAGE,
                        "messages that are being sent cannot be deleted; pause "
                        "the publisher and use --status pending");
    if (op_text(call, "from") != NULL && !has_status(call, "parked"))
        return diag_set(diag, STATUS_USAGE,
                        "with --from, only parked messages can be deleted");
    return check_selection(call, diag);
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    const struct outbox_filter filter = filter_of(call);
    int64_t *changed = op_data(call, sizeof(*changed));
    enum status status = op_select(call, &row_type, diag);

    return status == STATUS_OK
               ? outbox_retry(&call->env, &filter, changed, diag)
               : status;
}

struct deleting {
    struct op_call *call;
    int64_t *deleted;
};

static enum status delete_delayed(void *arg, struct diag *diag)
{
    const struct deleting *deleting = arg;
    struct op_call *call = deleting->call;
    const struct outbox_filter filter = filter_of(call);

    return outbox_retry_delete_delayed(&call->context.app->outbox, &filter,
                                       &call->env.selection, deleting->deleted,
                                       diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    const struct outbox_filter filter = filter_of(call);
    int64_t *changed = op_data(call, sizeof(*changed));
    struct deleting deleting = {call, changed};
    enum status status = op_select(call, &row_type, diag);

    if (status != STATUS_OK)
        return status;
    if (!has_status(call, "scheduled"))
        return outbox_delete(&call->env, &filter, changed, diag);
    /* A repeated dry run would report its messages twice. */
    return call->env.selection.dry_run
               ? delete_delayed(&deleting, diag)
               : tries_change(call->env.db, delete_delayed, &deleting, diag);
}

static enum status set_paused(struct op_call *call, bool paused,
                              struct diag *diag)
{
    struct application *app = call->context.app;
    const char *name = op_text(call, "publisher");
    int64_t *changed = op_data(call, sizeof(*changed));
    struct publisher_states states;
    enum status status;

    call->missing = app->script != NULL &&
                    publishers_find(script_publishers(app->script),
                                    text_of(name)) == NULL;
    if (call->missing)
        return diag_set(
            diag, STATUS_USAGE,
            "no publisher is called '%.255s'; `moontide check` lists them",
            name);
    status = publisher_states_read(&app->outbox, &call->arena, &states, diag);
    if (status != STATUS_OK)
        return status;
    *changed = publisher_states_find(&states, name).paused != paused;
    return *changed
               ? publisher_state_pause(&app->outbox, name, paused, NULL, diag)
               : STATUS_OK;
}

static enum status run_pause(struct op_call *call, struct diag *diag)
{
    const struct application *app = call->context.app;
    struct buffer warning = BUFFER_EMPTY;
    enum status status = set_paused(call, true, diag);

    if (status == STATUS_OK)
        pause_warning_write(app->script, op_text(call, "publisher"), &warning);
    if (warning.len > 0)
        log_write(&app->log, LOG_WARN, NULL, "%s", warning.data);
    buffer_free(&warning);
    return status;
}

static enum status run_resume(struct op_call *call, struct diag *diag)
{
    return set_paused(call, false, diag);
}

const struct op op_outbox[] = {
    {.name = "outbox.list",
     .needs = OP_DECLARATIONS,
     .doc = "List outbox messages in staging order",
     .params = list_params,
     .check = check_filter,
     .run = op_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "outbox.show",
     .needs = OP_DECLARATIONS,
     .doc = "Show an outbox message with its payload",
     .params = list_params + 1,
     .check = check_show,
     .run = run_show,
     .result = &page_type,
     .subject = &subject},
    {.name = "outbox.retry",
     .doc = "Make parked messages pending again",
     .params = retry_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_retry,
     .run = run_retry,
     .result = &op_changed,
     .subject = &subject},
    {.name = "outbox.delete",
     .doc = "Delete outbox messages, by default parked ones",
     .params = retry_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_delete,
     .run = run_delete,
     .result = &op_changed,
     .subject = &subject},
    {.name = "outbox.pause",
     .doc = "Stop sending to a publisher",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause,
     .result = &op_changed},
    {.name = "outbox.resume",
     .doc = "Continue sending to a publisher",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume,
     .result = &op_changed},
    {.name = NULL},
};
