/* Operations on undelivered messages. */
#include "app/ops/op_subject.h"
#include "app/ops/ops.h"
#include "engine/operate/operate_dead_letters.h"

static const char *const statuses[] = {
    "FAILED", "WAITING", "HALTED", "DEAD_LETTER_KEY", "DEAD_LETTER", NULL};

/* clang-format off */
#define FILTER(member)                                                         \
    .role = OP_FILTER, OP_INTO(struct dead_letter_filter, member)
#define FILTER_PARAMS                                                          \
    {.name = "id", .type = OP_UUID, .no_option = true, .role = OP_FILTER_ONE,  \
     OP_INTO(struct dead_letter_filter, id),                                   \
     .doc = "the id of a message or of its row"},                              \
    {.name = "position", .type = OP_INTEGER, .min = 1, .max = INT64_MAX,       \
     .no_option = true, .role = OP_FILTER_ONE,                                 \
     .doc = "the position of a message"},                                      \
    {.name = "consumer", .argument = "NAME", .role = OP_FILTER,                \
     .doc = "only this consumer"},                                             \
    {.name = "type", .argument = "T", FILTER(type),                            \
     .doc = "only messages of this type"},                                     \
    {.name = "key", .argument = "K", FILTER(key), .doc = "only this key"},     \
    {.name = "error", .argument = "TEXT", FILTER(error),                       \
     .doc = "only where the reason contains this text"},                       \
    {.name = "status", .argument = "S", .choices = statuses, FILTER(status),   \
     .doc = "only this status; WAITING means blocked by an earlier message"},  \
    {.name = "older_than", .type = OP_DURATION, .argument = "AGE",             \
     .role = OP_FILTER,                                                        \
     .doc = "only recorded before this age (90s, 30m, 2h, 7d)"},               \
    {.name = "newer_than", .type = OP_DURATION, .argument = "AGE",             \
     .role = OP_FILTER, .doc = "only recorded within this age"},               \
    OP_PARAMS_SEARCH("the key, type or reason", "recorded")
#define ALL "select all failed messages"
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
    struct dead_letter_filter filter = {
        .position = op_integer(call, "position"),
        .recorded_before = time_ago(call, "older_than"),
        .recorded_after = time_ago(call, "newer_than"),
        .search = op_search_of(call),
    };

    op_filters_read(call, &filter);
    return filter;
}

static enum status check_filter(struct op_call *call, struct diag *diag)
{
    const char *error = op_text(call, "error");

    /* Reject an empty value, so that an unset shell variable cannot select
     * everything. */
    if (error != NULL && error[0] == '\0')
        return diag_set(
            diag, STATUS_USAGE,
            "--error is empty; use --all to select every failed message");
    return op_filters_check(call, diag);
}

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    enum status status = op_selection_check(call, diag);

    return status == STATUS_OK ? check_filter(call, diag) : status;
}

/* --- results -------------------------------------------------------------- */

static void message_members(struct result *r, const void *value)
{
    const struct message *m = value;

    result_id(r, "id", &m->id);
    result_text(r, "type|null", m->type);
    result_integer(r, "revision", m->revision);
    result_text(r, "key|null", m->key);
    result_text(r, "aggregate_type|null", m->aggregate_type);
    result_text(r, "aggregate_id|null", m->aggregate_id);
    result_integer(r, "sequence", m->sequence);
    result_document(r, "payload|null", m->payload);
    result_document(r, "metadata|null", m->metadata);
    result_time(r, "occurred_at", m->occurred_at);
}

static const struct result_type message_type = RESULT(
    "DeadLetterMessage", struct message, message_members);

static void letter_members(struct result *r, const void *value)
{
    const struct letter *l = value;

    result_string(r, "id", l->nrows > 0 ? l->rows[0].id : NULL);
    result_string(r, "consumer", l->consumer);
    result_string(r, "consumer_type", l->consumer_type);
    result_string(r, "topic", l->source);
    result_integer(r, "position", l->position);
    result_text(r, "key|null", l->key);
    result_string(r, "type", l->type);
    result_string(r, "status", l->status);
    result_integer(r, "failures", l->failures);
    result_time(r, "next_retry_at?", l->next_retry_at);
    result_time(r, "recorded_at", l->recorded_at);
    result_string(r, "reason|null", l->reason);
    result_bool(r, "unresolved", l->unresolved);
    if (result_member(r, "partitions", "[\"integer\"]", false)) {
        for (size_t i = 0; i < l->nrows; i++)
            buffer_printf(r->out, "%s%d", i > 0 ? "," : "[",
                          l->rows[i].partition);
        buffer_append_char(r->out, ']');
    }
    if (!result_details(r))
        return;
    result_string(r, "stack_trace?|null", l->trace);
    result_object(r, "message?|null", &message_type,
                  l->message.position != 0 ? &l->message : NULL);
}

static const struct result_type letter_type = {.name = "DeadLetter",
                                               .size = sizeof(struct letter),
                                               .members = letter_members,
                                               .own_line = true};

static enum status run_delete(struct op_call *call, struct diag *diag);

static void consumer_members(struct result *r, const void *value)
{
    const struct op_call *call = r->context;
    const struct dead_letters_consumer *c = value;
    const bool deleted = call != NULL && call->op->run == run_delete;

    result_string(r, "consumer", c->name);
    result_string(r, "type", c->type);
    result_string(r, "state", consumer_state_word(c->state));
    result_string(r, "halt_reason?",
                  c->halt_reason != HALT_NONE ? halt_reason_word(c->halt_reason)
                                              : NULL);
    if (result_if(r, !deleted))
        result_integer(r, "retried?", c->changed);
    if (result_if(r, deleted))
        result_integer(r, "deleted?", c->changed);
    if (result_if(r, c->due > 0))
        result_integer(r, "due?", c->due);
    if (result_if(r, c->waiting > 0))
        result_integer(r, "waiting?", c->waiting);
}

static const struct result_type consumer_type = RESULT(
    "DeadLetterConsumer", struct dead_letters_consumer, consumer_members);

static void retried_members(struct result *r, const void *value)
{
    const struct dead_letters_result *result = value;

    result_integer(r, "retried", result->changed);
    result_integer(r, "due", result->due);
    result_integer(r, "waiting", result->waiting);
    result_list(r, "consumers", &consumer_type, result->consumers,
                result->nconsumers);
    op_dry_run_members(r);
}

static void deleted_members(struct result *r, const void *value)
{
    const struct dead_letters_result *result = value;

    result_integer(r, "deleted", result->changed);
    result_list(r, "consumers", &consumer_type, result->consumers,
                result->nconsumers);
    op_dry_run_members(r);
}

static const struct result_type retried_type = RESULT(
    NULL, struct dead_letters_result, retried_members);
static const struct result_type deleted_type = RESULT(
    NULL, struct dead_letters_result, deleted_members);

/* --- operations ----------------------------------------------------------- */

static enum status read_letters(struct op_call *call, struct op_page *page,
                                struct diag *diag)
{
    struct dead_letter_filter filter = filter_of(call);
    const struct letter after = {
        .consumer = page->after[0],
        .consumer_type = page->after[1],
        .source = page->after[2],
        .position = op_cursor_integer(page->after[3]),
        .unresolved = op_cursor_integer(page->after[4]) != 0,
        .key = text_of(page->after[5]),
    };
    struct letters letters;
    enum status status;

    filter.after = after.consumer != NULL ? &after : NULL;
    status = operate_list(&call->env, op_text(call, "consumer"), &filter,
                          page->limit,
                          page->details ? DEAD_LETTER_WHOLE : DEAD_LETTER_TYPE,
                          &call->arena, &letters, diag);
    op_page_fill(page, letters.items, letters.count, letters.more,
                 letters.total);
    return status;
}

static void position_of(struct op_call *call, const void *row,
                        const char **parts)
{
    const struct letter *letter = row;

    parts[0] = letter->consumer;
    parts[1] = letter->consumer_type;
    parts[2] = letter->source;
    parts[3] = op_cursor_from_integer(call, letter->position);
    parts[4] = letter->unresolved ? "1" : "0";
    parts[5] = arena_string(&call->arena, letter->key);
}

static const char *id_of(struct op_call *call, const void *row)
{
    (void)call;
    return ((const struct letter *)row)->rows[0].id;
}

static const struct op_subject subject = {
    .member = "messages",
    .row = &letter_type,
    .total = OP_TOTAL_ALWAYS,
    .read = read_letters,
    .order = "sssiis",
    .position = position_of,
    .id = id_of,
    .one = "a single message",
    .which = "messages: an id, a filter such as --consumer, or --all",
};
static const struct result_type page_type = OP_PAGE("DeadLetterPage", subject);

static enum status run_show(struct op_call *call, struct diag *diag)
{
    enum status status = op_show(call, diag);

    if (!call->missing)
        return status;
    return diag_set(
        diag, STATUS_FAILED,
        "no undelivered message matches; moontide dead-letters lists them");
}

static enum status change(struct op_call *call, bool deletes, struct diag *diag)
{
    const struct dead_letter_filter filter = filter_of(call);
    struct dead_letters_result *result = op_data(call, sizeof(*result));
    enum status status = op_select(call, &letter_type, diag);

    if (status == STATUS_OK)
        status = (deletes ? operate_delete : operate_retry)(
            &call->env, op_text(call, "consumer"), &filter, result, diag);
    if (status == STATUS_OK)
        call->adopted = result->arena;
    return status;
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
     .params = list_params,
     .needs = OP_DECLARATIONS,
     .check = check_filter,
     .run = op_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "dead-letters.show",
     .doc = "Show undelivered messages with their payloads",
     .params = list_params + 1,
     .needs = OP_DECLARATIONS,
     .check = check_selection,
     .run = run_show,
     .result = &page_type,
     .subject = &subject},
    {.name = "dead-letters.retry",
     .doc = "Retry undelivered messages",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_selection,
     .run = run_retry,
     .result = &retried_type,
     .subject = &subject},
    {.name = "dead-letters.delete",
     .doc = "Skip undelivered messages permanently",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_selection,
     .run = run_delete,
     .result = &deleted_type,
     .subject = &subject},
    {.name = NULL},
};
