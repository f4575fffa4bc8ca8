#include "ops/op_outbox.h"

#include "app/optional_tables.h"
#include "app/tries.h"
#include "base/json_member.h"
#include "ops/op_list.h"
#include "outbox/outbox_delay.h"
#include "outbox/outbox_retry.h"
#include "outbox/publisher_state.h"

#include <inttypes.h>

static const char *const statuses[] = {"pending", "processing", "published",
                                       "parked",  "cancelled",  "scheduled",
                                       NULL};

/* clang-format off */
#define FILTER_PARAMS                                                          \
    {.name = "id", .type = OP_UUID, .no_option = true,                         \
     .doc = "the id of a message or of its row"},                              \
    {.name = "publisher", .argument = "NAME",                                  \
     .doc = "only messages for this publisher"},                               \
    {.name = "type", .argument = "T", .doc = "only messages of this type"},    \
    {.name = "key", .argument = "K", .doc = "only this ordering key"},         \
    OP_PARAMS_SEARCH("the key, type or error", "staged"),                      \
    {.name = "from", .argument = "OUTBOX",                                     \
     .doc = "act on this outbox of another program"},                          \
    {.name = "row", .argument = "ID", .doc = "with --from: only this row"},    \
    {.name = "status", .argument = "S", .choices = statuses,                   \
     .doc = "only this status"}
/* clang-format on */

static const struct op_param list_params[] = {
    OP_PARAM_PAYLOADS, FILTER_PARAMS,  OP_PARAM_LIMIT,
    OP_PARAM_CURSOR,   OP_PARAM_COUNT, {.name = NULL},
};

static const struct op_param retry_params[] = {
    FILTER_PARAMS,
    {.name = "all", .type = OP_FLAG, .doc = "select all parked messages"},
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
    return (struct outbox_filter){
        .id = op_text(call, "id"),
        .route = op_text(call, "publisher"),
        .status = op_text(call, "status"),
        .type = op_text(call, "type"),
        .from = op_text(call, "from"),
        .row = op_text(call, "row"),
        .key = op_text(call, "key"),
        .search = op_search_of(call),
    };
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
    return op_search_check(call, diag);
}

static void write_row(struct buffer *out, const struct outbox_row *row)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_string(out, &first, "id", row->id);
    json_member_string(out, &first, "publisher", row->route);
    json_member_string(out, &first, "event_id", row->event_id);
    json_member_string(out, &first, "type", row->type);
    json_member_string(out, &first, "status", row->status);
    json_member_string(out, &first, "ordering_key", row->ordering_key);
    json_member_string(out, &first, "tenant_id", row->tenant_id);
    json_member_string(out, &first, "execution_id", row->execution_id);
    json_member_string(out, &first, "correlation_id", row->correlation_id);
    json_member_string(out, &first, "causation_id", row->causation_id);
    json_member_raw(out, &first, "metadata", text_of(row->metadata));
    if (row->payload != NULL)
        json_member_raw(out, &first, "payload", text_of(row->payload));
    json_member_int64(out, &first, "attempts", row->attempts);
    json_member_string(out, &first, "last_error", row->last_error);
    json_member_time_or_null(out, &first, "occurred_at", row->occurred_at);
    json_member_time_or_null(out, &first, "created_at", row->created_at);
    json_member_time_or_null(out, &first, "available_at", row->available_at);
    json_member_time_or_null(out, &first, "published_at", row->published_at);
    buffer_append_char(out, '}');
}

static bool has_delays(const struct op_call *call)
{
    return optional_tables_can_read(call->context.app, TABLE_OUTBOX_DELAYS);
}

/* Delayed messages are listed after the outbox's rows. A cursor holds the id,
 * the status and the due time of a row. */
static enum status read_rows(struct op_call *call, bool whole,
                             struct outbox_rows *rows, int64_t *total,
                             struct diag *diag)
{
    const struct operate_env *env = &call->env;
    struct outbox_filter filter = filter_of(call);
    size_t limit = (size_t)op_integer(call, "limit");
    bool delays = filter.from == NULL &&
                  (filter.status == NULL ||
                   strcmp(filter.status, "scheduled") == 0) &&
                  has_delays(call);
    const char *parts[3];
    int64_t delayed = 0;
    enum status status = op_cursor_read(
        call, filter.from != NULL ? "sst" : "ust", parts, diag);
    bool in_delays = status == STATUS_OK && parts[1] != NULL &&
                     strcmp(parts[1], "scheduled") == 0;

    filter.after = parts[0];
    filter.after_due = op_cursor_integer(parts[2]);
    if (status == STATUS_OK && !in_delays) {
        status = outbox_list(env->db, env->catalog, &filter, limit, whole,
                             &call->arena, rows, diag);
        filter.after = NULL;
    }
    if (status == STATUS_OK && delays && !rows->more)
        status = outbox_list_delayed(env->db, env->catalog, &filter, limit,
                                     whole, &call->arena, rows, diag);
    if (status != STATUS_OK || !op_flag(call, "count"))
        return status;
    status = outbox_list_total(env->db, env->catalog, &filter, false, total,
                               diag);
    if (status == STATUS_OK && delays)
        status = outbox_list_total(env->db, env->catalog, &filter, true,
                                   &delayed, diag);
    *total += delayed;
    return status;
}

static void write_cursor(struct op_call *call, const struct outbox_row *last)
{
    const char *const parts[] = {
        last->id, last->status,
        op_cursor_from_integer(call, last->available_at)};

    op_cursor_write(call, parts, 3);
}

static enum status list(struct op_call *call, bool whole, struct diag *diag)
{
    struct outbox_rows *rows = op_data(call, sizeof(*rows));
    int64_t total = 0;
    enum status status = read_rows(call, whole, rows, &total, diag);

    if (status != STATUS_OK)
        return status;
    buffer_append_string(&call->json, "{\"messages\":[");
    for (size_t i = 0; i < rows->count; i++) {
        buffer_append_string(&call->json, i > 0 ? "," : "");
        write_row(&call->json, &rows->items[i]);
    }
    buffer_printf(&call->json, "],\"more\":%s}", rows->more ? "true" : "false");
    if (op_flag(call, "count"))
        op_total_write(call, total);
    if (rows->more)
        write_cursor(call, &rows->items[rows->count - 1]);
    else
        op_cursor_write(call, NULL, 0);
    return STATUS_OK;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    return list(call, op_flag(call, "payloads"), diag);
}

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
    enum status status = list(call, true, diag);
    const struct outbox_rows *rows = call->data;

    if (status != STATUS_OK || rows->count > 0)
        return status;
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "the outbox has no message %s; moontide outbox lists them",
                    op_text(call, "id"));
}

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    const struct outbox_filter f = filter_of(call);
    bool all = op_flag(call, "all");

    if (all && (f.id != NULL || f.row != NULL))
        return diag_set(diag, STATUS_USAGE,
                        "--all and a single message cannot be combined");
    if (all || f.id != NULL || f.route != NULL || f.type != NULL ||
        f.row != NULL || f.key != NULL || search_narrows(&f.search))
        return check_filter(call, diag);
    return diag_set(
        diag, STATUS_USAGE,
        "specify which messages: an id, --publisher, --type, or --all");
}

static bool has_status(const struct op_call *call, const char *word)
{
    const char *status = op_text(call, "status");

    return strcmp(status != NULL ? status : "parked", word) == 0;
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
    enum status status = outbox_retry(&call->env, &filter, changed, diag);

    buffer_printf(&call->json, "{\"changed\":%" PRId64 "}", *changed);
    return status;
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

    return has_delays(call)
               ? outbox_delay_delete(&call->context.app->outbox, &filter,
                                     deleting->deleted, diag)
               : STATUS_OK;
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    const struct outbox_filter filter = filter_of(call);
    int64_t *changed = op_data(call, sizeof(*changed));
    enum status status = has_status(call, "scheduled")
                             ? tries_run(call->env.db, delete_delayed,
                                         &(struct deleting){call, changed},
                                         diag)
                             : outbox_delete(&call->env, &filter, changed,
                                             diag);

    buffer_printf(&call->json, "{\"changed\":%" PRId64 "}", *changed);
    return status;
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
    status = optional_tables_require(app, TABLE_BIT(TABLE_OUTBOX_PUBLISHERS),
                                     diag);
    if (status == STATUS_OK)
        status = publisher_states_read(&app->outbox, &call->arena, &states,
                                       diag);
    if (status != STATUS_OK)
        return status;
    *changed = publisher_states_find(&states, name).paused != paused;
    buffer_printf(&call->json, "{\"changed\":%" PRId64 "}", *changed);
    return *changed
               ? publisher_state_pause(&app->outbox, name, paused, NULL, diag)
               : STATUS_OK;
}

static enum status run_pause(struct op_call *call, struct diag *diag)
{
    return set_paused(call, true, diag);
}

static enum status run_resume(struct op_call *call, struct diag *diag)
{
    return set_paused(call, false, diag);
}

const struct op op_outbox[] = {
    {.name = "outbox.list",
     .doc = "List outbox messages in staging order",
     .params = list_params,
     .check = check_filter,
     .run = run_list},
    {.name = "outbox.show",
     .doc = "Show an outbox message with its payload",
     .params = list_params + 1,
     .check = check_show,
     .run = run_show},
    {.name = "outbox.retry",
     .doc = "Make parked messages pending again",
     .params = retry_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_retry,
     .run = run_retry},
    {.name = "outbox.delete",
     .doc = "Delete outbox messages, by default parked ones",
     .params = retry_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_delete,
     .run = run_delete},
    {.name = "outbox.pause",
     .doc = "Stop sending to a publisher",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause},
    {.name = "outbox.resume",
     .doc = "Continue sending to a publisher",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume},
    {.name = NULL},
};
