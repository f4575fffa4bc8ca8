#include "ops/op_dead_letters.h"

#include "app/optional_tables.h"
#include "consumer/store/failure_trace.h"
#include "ops/op_list.h"
#include "ops/operate_json.h"

static const char *const statuses[] = {
    "FAILED", "WAITING", "HALTED", "DEAD_LETTER_KEY", "DEAD_LETTER", NULL};

static const struct op_param params[] = {
    OP_PARAM_PAYLOADS,
    OP_PARAM_LIMIT,
    OP_PARAM_CURSOR,
    {.name = "id",
     .type = OP_UUID,
     .no_option = true,
     .doc = "the id of a message or of its row"},
    {.name = "position",
     .type = OP_INTEGER,
     .min = 1,
     .max = INT64_MAX,
     .no_option = true,
     .doc = "the position of a message"},
    {.name = "consumer", .argument = "NAME", .doc = "only this consumer"},
    {.name = "type", .argument = "T", .doc = "only messages of this type"},
    {.name = "key", .argument = "K", .doc = "only this key"},
    {.name = "error",
     .argument = "TEXT",
     .doc = "only where the reason contains this text"},
    {.name = "status",
     .argument = "S",
     .choices = statuses,
     .doc = "only this status; WAITING means blocked by an earlier message"},
    {.name = "older_than",
     .type = OP_DURATION,
     .argument = "AGE",
     .doc = "only recorded before this age (90s, 30m, 2h, 7d)"},
    {.name = "newer_than",
     .type = OP_DURATION,
     .argument = "AGE",
     .doc = "only recorded within this age"},
    OP_PARAMS_SEARCH("the key, type or reason", "recorded"),
    {.name = "all", .type = OP_FLAG, .doc = "select all failed messages"},
    {.name = NULL},
};

/* The parameters without the limit, for operations that change every match. */
#define FILTER_PARAMS (params + 3)

static int64_t time_ago(const struct op_call *call, const char *name)
{
    int64_t age = op_integer(call, name);
    int64_t now = clock_now(call->env.clock);

    if (age == 0)
        return 0;
    return age < now ? now - age : 1;
}

static struct dead_letter_filter filter_of(const struct op_call *call)
{
    return (struct dead_letter_filter){
        .id = op_text(call, "id"),
        .position = op_integer(call, "position"),
        .type = op_text(call, "type"),
        .key = op_text(call, "key"),
        .error = op_text(call, "error"),
        .status = op_text(call, "status"),
        .recorded_before = time_ago(call, "older_than"),
        .recorded_after = time_ago(call, "newer_than"),
        .search = op_search_of(call),
    };
}

static enum status check_filter(struct op_call *call, struct diag *diag)
{
    const struct dead_letter_filter filter = filter_of(call);

    /* Reject an empty value, so that an unset shell variable cannot select
     * everything. */
    if (filter.error != NULL && filter.error[0] == '\0')
        return diag_set(
            diag, STATUS_USAGE,
            "--error is empty; use --all to select every failed message");
    if (op_flag(call, "all") && (filter.id != NULL || filter.position != 0))
        return diag_set(diag, STATUS_USAGE,
                        "--all and a single message cannot be combined");
    return op_search_check(call, diag);
}

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    const struct dead_letter_filter filter = filter_of(call);

    if (!op_flag(call, "all") && op_text(call, "consumer") == NULL &&
        !dead_letter_filter_narrows(&filter))
        return diag_set(diag, STATUS_USAGE,
                        "specify which messages: an id, a filter such as "
                        "--consumer, or --all");
    return check_filter(call, diag);
}

static void write_cursor(struct op_call *call, const struct letter *last)
{
    const char *const parts[] = {last->consumer,
                                 last->consumer_type,
                                 last->source,
                                 op_cursor_from_integer(call, last->position),
                                 last->unresolved ? "1" : "0",
                                 arena_string(&call->arena, last->key)};

    op_cursor_write(call, parts, 6);
}

static enum status list(struct op_call *call, bool whole, struct diag *diag)
{
    struct dead_letter_filter filter = filter_of(call);
    struct letters *letters = op_data(call, sizeof(*letters));
    const char *parts[6];
    enum status status = op_cursor_read(call, "sssiis", parts, diag);
    const struct letter after = {
        .consumer = parts[0],
        .consumer_type = parts[1],
        .source = parts[2],
        .position = op_cursor_integer(parts[3]),
        .unresolved = op_cursor_integer(parts[4]) != 0,
        .key = text_of(parts[5]),
    };

    filter.after = after.consumer != NULL ? &after : NULL;
    if (status == STATUS_OK)
        status = operate_list(&call->env, op_text(call, "consumer"), &filter,
                              (size_t)op_integer(call, "limit"),
                              whole ? DEAD_LETTER_WHOLE : DEAD_LETTER_TYPE,
                              &call->arena, letters, diag);
    if (status == STATUS_OK && whole && letters->count > 0 &&
        optional_tables_can_read(call->context.app, TABLE_FAILURE_TRACES))
        status = failure_trace_read(call->env.db, call->env.catalog, letters,
                                    &call->arena, diag);
    if (status != STATUS_OK)
        return status;
    operate_json_letters(&call->json, letters, whole);
    if (letters->more)
        write_cursor(call, &letters->items[letters->count - 1]);
    else
        op_cursor_write(call, NULL, 0);
    return STATUS_OK;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    return list(call, op_flag(call, "payloads"), diag);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    enum status status = list(call, true, diag);
    const struct letters *letters = call->data;

    if (status != STATUS_OK || letters->count > 0)
        return status;
    call->missing = true;
    return diag_set(
        diag, STATUS_FAILED,
        "no undelivered message matches; moontide dead-letters lists them");
}

static enum status change(struct op_call *call, bool deletes, struct diag *diag)
{
    const struct dead_letter_filter filter = filter_of(call);
    struct dead_letters_result *result = op_data(call, sizeof(*result));
    enum status status = (deletes ? operate_delete : operate_retry)(
        &call->env, op_text(call, "consumer"), &filter, result, diag);

    if (status != STATUS_OK)
        return status;
    call->adopted = result->arena;
    operate_json_change(&call->json, result, deletes);
    return STATUS_OK;
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return change(call, false, diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return change(call, true, diag);
}

const struct op op_dead_letters[] = {
    {.name = "dead-letters.list",
     .doc = "List undelivered messages",
     .params = params,
     .needs = OP_DECLARATIONS,
     .check = check_filter,
     .run = run_list},
    {.name = "dead-letters.show",
     .doc = "Show undelivered messages with their payloads",
     .params = params + 1,
     .needs = OP_DECLARATIONS,
     .check = check_selection,
     .run = run_show},
    {.name = "dead-letters.retry",
     .doc = "Retry undelivered messages",
     .params = FILTER_PARAMS,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_selection,
     .run = run_retry},
    {.name = "dead-letters.delete",
     .doc = "Skip undelivered messages permanently",
     .params = FILTER_PARAMS,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_selection,
     .run = run_delete},
    {.name = NULL},
};
