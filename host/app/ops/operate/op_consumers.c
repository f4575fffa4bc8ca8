#include "app/ops/operate/op_consumers.h"

#include "app/deploy/apply/align.h"
#include "app/deploy/plan/undeclared.h"
#include "app/feature.h"
#include "app/ops/operate/op_seek.h"
#include "app/rebuild/side_by_side.h"
#include "app/status/status_json.h"
#include "app/status/status_lock.h"
#include "app/status/status_rate.h"
#include "base/system.h"
#include "engine/operate/discard_missed.h"
#include "model/typed/job_store.h"
#include "store/schema/decimal_columns.h"

#define CONSUMER OP_PARAM_REQUIRED("consumer", "the name of the consumer")

static const struct op_param consumer_params[] = {CONSUMER, {.name = NULL}};

static const struct op_param status_params[] = {
    CONSUMER,
    {.name = "sample",
     .type = OP_FLAG,
     .doc = "poll again if necessary, to measure a replay or confirm a stall; "
            "on by default over HTTP"},
    {.name = NULL},
};

static const struct op_param resume_params[] = {
    CONSUMER,
    {.name = "past",
     .type = OP_FLAG,
     .doc = "skip the messages that halted the consumer"},
    {.name = "every_key",
     .type = OP_FLAG,
     .doc = "skip those messages for every key, not only the failed key"},
    {.name = "accept",
     .type = OP_FLAG,
     .doc = "accept a changed declaration or missing history"},
    {.name = NULL},
};

static const struct op_param unsubscribe_params[] = {
    CONSUMER,
    {.name = "source",
     .argument = "TOPIC",
     .doc = "only from this topic (default: all topics)"},
    {.name = "force",
     .type = OP_FLAG,
     .doc = "even if the consumer is declared and not paused"},
    {.name = NULL},
};

static const struct op_param discard_params[] = {
    CONSUMER,
    {.name = "type",
     .argument = "TYPE",
     .doc = "only the events of this type (default: all types)"},
    {.name = "aggregate",
     .argument = "TYPE",
     .repeated = true,
     .doc = "only the events of this aggregate type; repeatable"},
    {.name = NULL},
};

static const struct op_param rebuild_params[] = {
    CONSUMER,
    {.name = "key",
     .argument = "K",
     .repeated = true,
     .one_in_body = true,
     .doc = "rebuild only this read model, immediately; repeatable"},
    {.name = "keys",
     .repeated = true,
     .no_option = true,
     .doc = "rebuild only these read models, immediately"},
    {.name = "cancel",
     .type = OP_FLAG,
     .doc = "cancel a rebuild that has not reset the checkpoints or switched "
            "tables yet"},
    {.name = "restart",
     .type = OP_FLAG,
     .doc = "start again even if a replay is in progress"},
    {.name = "force",
     .type = OP_FLAG,
     .doc = "even if history was deleted, objects on the table are lost, or "
            "erased data returns"},
    {.name = "replay_skipped",
     .type = OP_FLAG,
     .doc = "forget which messages operators have skipped or deleted, and "
            "replay them"},
    {.name = "side_by_side",
     .type = OP_FLAG,
     .doc = "fill a second table, then switch to it (the default for a keyed "
            "projection)"},
    {.name = "in_place",
     .type = OP_FLAG,
     .doc = "replay into the live table, which cannot be read meanwhile"},
    {.name = "rollback",
     .type = OP_FLAG,
     .doc = "return to the table from before a side-by-side rebuild"},
    {.name = "keep",
     .type = OP_DURATION,
     .argument = "AGE",
     .fallback = SIDE_BY_SIDE_KEEP_US,
     .doc = "keep the previous table for this time (default 24h)"},
    {.name = "finish", .type = OP_FLAG, .doc = "drop the previous table now"},
    {.name = NULL},
};

static enum status run_status(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    struct status_request request = {
        .consumer = op_text(call, "consumer"),
        .script_error = call->context.script_error,
    };
    struct status_report report, before;
    enum status status;

    if (app->script != NULL)
        request.declarations = script_declarations(app->script,
                                                   &request.ndeclarations);
    status = status_read(app, &request, &report, diag);
    request.before = &before;
    for (int polls = 1; status == STATUS_OK && op_flag(call, "sample");
         polls++) {
        int64_t us = status_rate_pause(&report, polls);

        if (us == 0)
            break;
        system_sleep(us);
        before = report;
        status = status_read(app, &request, &report, diag);
        status_report_free(&before);
    }
    call->missing = status == STATUS_USAGE;
    if (status != STATUS_OK)
        return status;
    if (status_lock_failure(&report, diag) != STATUS_OK) {
        status_report_free(&report);
        return diag->status;
    }
    call->adopted = report.arena;
    *(struct status_report *)op_data(call, sizeof(report)) = report;
    return STATUS_OK;
}

static void change_members(struct result *r, const void *value)
{
    const struct operate_result *c = value;

    result_string(r, "consumer", c->name);
    result_string(r, "type", c->type);
    result_bool(r, "changed", c->changed);
    result_string(r, "state_before", consumer_state_word(c->before));
    if (result_if(r, c->reason_before != HALT_NONE))
        result_string(r, "halt_reason_before?",
                      halt_reason_word(c->reason_before));
    result_string(r, "state?", c->gone ? NULL : consumer_state_word(c->after));
    if (result_if(r, !c->gone && c->reason_after != HALT_NONE))
        result_string(r, "halt_reason?", halt_reason_word(c->reason_after));
    result_bool(r, "gone", c->gone);
    result_integer(r, "retried", c->retried);
    result_integer(r, "undelivered_removed", c->undelivered);
    result_integer(r, "skips", c->skipped);
    result_integer(r, "checkpoints_removed", c->checkpoints);
    result_string(r, "unread_topic?", c->unread);
    if (result_if(r, c->declaration_accepted))
        result_bool(r, "declaration_accepted?", true);
    result_integer_if(r, "incomplete_through?", c->incomplete_through > 0,
                      c->incomplete_through);
}

static const struct result_type change_type = RESULT(
    "ConsumerChange", struct operate_result, change_members);

static enum status finish(struct op_call *call, enum status status)
{
    const struct operate_result *result = call->data;

    call->missing = status == STATUS_USAGE;
    if (status != STATUS_OK)
        return status;
    call->adopted = result->arena;
    return STATUS_OK;
}

/* Adds a hint about `moontide jobs` to the error if the name is a deferred
 * listener. Deferred listeners are not consumers, but operators try consumer
 * commands on them. */
static enum status hint_at_jobs(const struct op_call *call, const char *action,
                                enum status status, struct diag *diag)
{
    const struct script *script = call->context.app->script;
    const char *name = op_text(call, "consumer");

    if (status != STATUS_USAGE || script == NULL ||
        job_listener_named(script_event_types(script), name) == NULL)
        return status;
    return diag_set(diag, status,
                    "'%s' is a deferred listener; use `moontide jobs %s`", name,
                    action);
}

static enum status run_pause(struct op_call *call, struct diag *diag)
{
    struct operate_result *result = op_data(call, sizeof(*result));
    enum status status = operate_pause(&call->env, op_text(call, "consumer"),
                                       result, diag);

    return finish(call, hint_at_jobs(call, "pause", status, diag));
}

static enum status check_resume(struct op_call *call, struct diag *diag)
{
    if (op_flag(call, "every_key") && !op_flag(call, "past"))
        return diag_set(diag, STATUS_USAGE, "--every-key requires --past");
    if (op_flag(call, "past") && op_flag(call, "accept"))
        return diag_set(diag, STATUS_USAGE,
                        "--past and --accept cannot be combined; use --past if "
                        "a message halted the consumer");
    return STATUS_OK;
}

static enum status admit(void *app, const struct consumer_row *row,
                         const char *name, struct diag *diag)
{
    struct shadow shadow = shadow_step_of(app, name);
    enum status status = shadow_read(&shadow, diag);

    if (status == STATUS_OK && shadow.phase == SHADOW_BUILDING)
        status = diag_set(
            diag, STATUS_REFUSED,
            "projection '%s' is being rebuilt side by side; wait for the "
            "switch, or run `moontide rebuild %s --cancel` first",
            name, name);
    shadow_free(&shadow);
    return status == STATUS_OK ? align_for_accept(app, row, name, diag)
                               : status;
}

static enum status run_resume(struct op_call *call, struct diag *diag)
{
    const struct operate_resume how = {
        .past = op_flag(call, "past"),
        .every_key = op_flag(call, "every_key"),
        .accept = op_flag(call, "accept"),
        .admit = admit,
        .arg = call->context.app,
    };
    struct operate_result *result = op_data(call, sizeof(*result));
    enum status status = operate_resume(&call->env, op_text(call, "consumer"),
                                        &how, result, diag);

    return finish(call, hint_at_jobs(call, "resume", status, diag));
}

/* Without its registration, `status` no longer mentions these instances. The
 * count is only advice, so its failure does not fail the finished operation. */
static void warn_of_sagas(struct application *app,
                          const struct operate_result *result)
{
    struct diag ignored;
    int64_t active = 0;

    if (db_begin_read(app->db, &ignored) == STATUS_OK &&
        undeclared_sagas(app, result->type, result->name, &active, &ignored) ==
            STATUS_OK &&
        active > 0)
        log_write(&app->log, LOG_WARN,
                  &(struct log_about){.consumer = result->name},
                  "leaves %lld saga%s in progress, which no event or deadline "
                  "reaches now; `moontide sagas list %s` shows them, and "
                  "`moontide sagas delete --force` removes one",
                  (long long)active, active == 1 ? "" : "s", result->name);
    db_rollback(app->db);
}

static enum status run_unsubscribe(struct op_call *call, struct diag *diag)
{
    const struct operate_unsubscribe how = {
        .source = op_text(call, "source"),
        .force = op_flag(call, "force"),
    };
    struct operate_result *result = op_data(call, sizeof(*result));
    struct application *app = call->context.app;
    const char *name = op_text(call, "consumer");
    enum status status = STATUS_OK;

    FEATURE_EACH (f, app->settings, status == STATUS_OK && !result->changed)
        if (f->unsubscribe != NULL && how.source == NULL)
            status = f->unsubscribe(app, name, result, diag);
    if (status != STATUS_OK || result->changed)
        return status;
    status = side_by_side_check_unsubscribe(app, name, diag);
    /* An earlier call may have been interrupted before its last step. */
    if (status == STATUS_OK)
        status = side_by_side_drop_orphan(app, name, diag);
    if (status != STATUS_OK)
        return status;
    status = operate_unsubscribe(&call->env, name, &how, result, diag);
    if (status == STATUS_OK)
        status = side_by_side_drop_orphan(app, name, diag);
    if (status == STATUS_USAGE && app->script != NULL &&
        job_listener_named(script_event_types(app->script), name) != NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "deferred listener '%s' is declared; deploy scripts "
                        "without it first",
                        name);
    if (status == STATUS_OK && result->gone && result->changed)
        warn_of_sagas(app, result);
    return finish(call, status);
}

static void discard_members(struct result *r, const void *value)
{
    const struct discard_missed *discard = value;

    result_string(r, "consumer", discard->consumer);
    result_string(r, "type", discard->consumer_type);
    result_bool(r, "changed", discard->ranges > 0);
}

static enum status run_discard(struct op_call *call, struct diag *diag)
{
    struct discard_missed *discard = op_data(call, sizeof(*discard));
    struct text *aggregates = NULL;
    enum status status;

    *discard = (struct discard_missed){op_text(call, "consumer"),
                                       .event_type = op_text(call, "type")};
    op_texts(call, "aggregate", &aggregates, &discard->naggregates);
    discard->aggregates = aggregates;
    /* A range cannot store an empty name. */
    if (discard->event_type != NULL && *discard->event_type == '\0')
        return diag_set(diag, STATUS_USAGE, "the event type must not be empty");
    for (size_t i = 0; i < discard->naggregates; i++)
        if (aggregates[i].len == 0)
            return diag_set(diag, STATUS_USAGE,
                            "an aggregate type must not be empty");
    status = discard_missed_run(&call->env, discard, diag);
    call->missing = status == STATUS_USAGE;
    return status;
}

/* Collects `key` and `keys`. Returns NULL if neither is given. */
static const struct rebuild_keys *keys_of(struct op_call *call)
{
    struct rebuild_keys *order;
    struct text *keys = NULL;
    size_t count = 0;

    if (!op_given(call, "key") && !op_given(call, "keys"))
        return NULL;
    op_texts(call, "key", &keys, &count);
    op_texts(call, "keys", &keys, &count);
    order = arena_alloc(&call->arena, sizeof(*order));
    *order = (struct rebuild_keys){
        .keys = keys,
        .count = count,
        .single = count == 1 && !op_given(call, "keys"),
        .replay_skipped = op_flag(call, "replay_skipped"),
    };
    return order;
}

static enum status check_keys(const struct rebuild_keys *order,
                              struct diag *diag)
{
    for (size_t i = 0; i < order->count; i++) {
        if (order->keys[i].len == 0)
            return diag_set(diag, STATUS_USAGE, "--key must not be empty");
        if (text_utf8_length(order->keys[i]) > MESSAGE_KEY_MAX)
            return diag_set(
                diag, STATUS_USAGE,
                "key %zu is too long: a key has at most %d characters", i + 1,
                MESSAGE_KEY_MAX);
    }
    return STATUS_OK;
}

static enum status check_rebuild(struct op_call *call, struct diag *diag)
{
    const struct rebuild_keys *key = keys_of(call);
    const int ways = op_flag(call, "side_by_side") + op_flag(call, "in_place");

    if (key != NULL && check_keys(key, diag) != STATUS_OK)
        return STATUS_USAGE;
    if ((key != NULL) + op_flag(call, "cancel") + op_flag(call, "restart") > 1)
        return diag_set(diag, STATUS_USAGE,
                        "--key, --cancel and --restart cannot be combined");
    if ((key != NULL) + op_flag(call, "cancel") + op_flag(call, "rollback") +
            op_flag(call, "finish") +
            (ways > 0 ? ways : op_flag(call, "restart")) >
        1)
        return diag_set(
            diag, STATUS_USAGE,
            "use only one of --key, --cancel, --rollback, --finish, --in-place "
            "and "
            "--side-by-side; --restart can accompany only the last two");
    if (op_flag(call, "force") &&
        (key != NULL || op_flag(call, "cancel") || op_flag(call, "finish")))
        return diag_set(
            diag, STATUS_USAGE,
            "--force cannot be combined with --key, --cancel or --finish");
    if (op_flag(call, "replay_skipped") &&
        (op_flag(call, "cancel") || op_flag(call, "rollback") ||
         op_flag(call, "finish")))
        return diag_set(diag, STATUS_USAGE,
                        "--replay-skipped cannot be combined with --cancel, "
                        "--rollback or --finish");
    if (op_text(call, "keep") != NULL && !op_flag(call, "side_by_side") &&
        !op_flag(call, "rollback"))
        return diag_set(diag, STATUS_USAGE,
                        "--keep requires --side-by-side or --rollback");
    return STATUS_OK;
}

static void rebuild_members(struct result *r, const void *value)
{
    const struct op_rebuilt *rebuilt = value;
    const struct rebuild_report *report = &rebuilt->report;
    const struct rebuild_result *result = &report->result;
    const bool by_key = !report->side_by_side && rebuilt->order.keys != NULL;

    result_string(r, "consumer", rebuilt->order.consumer);
    result_text(r, "key?",
                by_key && rebuilt->order.keys->single
                    ? rebuilt->order.keys->keys[0]
                    : TEXT_NONE);
    result_bool(r, "changed",
                by_key ? report->rebuilt.keys > 0 : result->changed);
    result_string(r, "phase?", report->side_by_side ? report->phase : NULL);
    result_integer_if(r, "messages?", by_key, report->rebuilt.messages);
    result_integer_if(r, "keys?", by_key, report->rebuilt.keys);
    result_integer_if(r, "absent?", by_key, report->rebuilt.absent);
    result_integer_if(r, "skipped?", by_key, report->rebuilt.skipped);
    if (result_if(r, rebuilt->notes.ndropped > 0))
        result_texts(r, "dropped_types?", rebuilt->notes.dropped,
                     rebuilt->notes.ndropped);
    if (by_key || report->side_by_side)
        return;
    result_string(r, "state_before?", consumer_state_word(result->was));
    result_string(
        r, "state?",
        consumer_state_word(result->changed ? CONSUMER_RUNNING : result->was));
    result_integer(r, "epoch?", result->epoch);
    result_integer_if(r, "replay_through?",
                      result->replay_through != CHECKPOINT_NONE,
                      result->replay_through);
    result_string(r, "table?", report->table);
}

static enum status run_rebuild(struct op_call *call, struct diag *diag)
{
    struct op_rebuilt *result = op_data(call, sizeof(*result));
    const struct rebuild_order *order = &result->order;
    struct rebuild_notes notes = {.ndropped = 0};
    enum status status;

    result->order = (struct rebuild_order){
        .consumer = op_text(call, "consumer"),
        .keys = keys_of(call),
        .cancel = op_flag(call, "cancel"),
        /* A running replay may have passed the skipped messages. */
        .restart = op_flag(call, "restart") || op_flag(call, "replay_skipped"),
        .replay_skipped = op_flag(call, "replay_skipped"),
        .force = op_flag(call, "force"),
        .side_by_side = op_flag(call, "side_by_side"),
        .in_place = op_flag(call, "in_place"),
        .rollback = op_flag(call, "rollback"),
        .finish = op_flag(call, "finish"),
        .keep_us = op_integer(call, "keep"),
    };
    /* A rebuild would convert a table, and nobody has accepted that. */
    status = decimal_columns_check(call->context.app->db,
                                   call->context.app->settings->schema_create,
                                   diag);
    if (status == STATUS_OK && order->keys == NULL && !order->cancel &&
        !order->finish)
        status = rebuild_notes_read(call->context.app, order->consumer,
                                    &call->arena, &notes, diag);
    if (status == STATUS_OK)
        status = rebuild_run(call->context.app, order, &result->report, diag);
    if (status == STATUS_OK && result->report.result.changed)
        result->notes = notes;
    return status;
}

const struct op op_consumers[] = {
    {.name = "status",
     .doc = "Report problems, topics and consumers",
     .params = status_params + 1,
     .needs = OP_DECLARATIONS,
     .run = run_status,
     .result = &status_json_type},
    {.name = "consumers.show",
     .doc = "Report the status of one consumer",
     .path = "/v1/consumers/{consumer}",
     .params = status_params,
     .needs = OP_DECLARATIONS,
     .run = run_status,
     .result = &status_json_type},
    {.name = "consumers.pause",
     .doc = "Pause a consumer",
     .path = "/v1/consumers/{consumer}/pause",
     .params = consumer_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause,
     .result = &change_type},
    {.name = "consumers.resume",
     .doc = "Resume a paused or halted consumer",
     .path = "/v1/consumers/{consumer}/resume",
     .params = resume_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_resume,
     .run = run_resume,
     .result = &change_type},
    {.name = "consumers.seek",
     .doc = "Move a paused or halted consumer to another position",
     .path = "/v1/consumers/{consumer}/seek",
     .params = op_seek_params,
     .needs = OP_WRITES | OP_SCRIPTS,
     .run = op_seek_run,
     .result = &op_seek_result},
    {.name = "consumers.rebuild",
     .doc = "Rebuild a projection by replaying its events",
     .path = "/v1/consumers/{consumer}/rebuild",
     .params = rebuild_params,
     .needs = OP_WRITES | OP_SCRIPTS | OP_BULK,
     .check = check_rebuild,
     .run = run_rebuild,
     .result = RESULT_OF(struct op_rebuilt, rebuild_members)},
    {.name = "consumers.discard-missed",
     .doc = "Forget the events that a consumer has passed without a handler",
     .path = "/v1/consumers/{consumer}/discard-missed",
     .params = discard_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_discard,
     .result = RESULT_OF(struct discard_missed, discard_members)},
    {.name = "consumers.unsubscribe",
     .doc = "Remove a consumer's progress",
     .path = "/v1/consumers/{consumer}/unsubscribe",
     .params = unsubscribe_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_unsubscribe,
     .result = &change_type},
    {.name = NULL},
};
