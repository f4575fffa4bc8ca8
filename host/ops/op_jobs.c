#include "ops/op_jobs.h"

#include "app/optional_tables.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "base/json.h"
#include "base/json_member.h"
#include "erasure/erasure_indexes.h"
#include "job/job_operate.h"
#include "model/typed/job_detail.h"
#include "model/typed/typed_history.h"
#include "model/typed/typed_schema.h"
#include "ops/op_list.h"
#include "ops/op_traces.h"

#include <inttypes.h>

static const char *const statuses[] = {"pending", "running",   "done", "failed",
                                       "blocked", "scheduled", NULL};

/* clang-format off */
#define EVENT_PARAMS                                                           \
    {.name = "type", .argument = "T", .doc = "only events of this type"},      \
    {.name = "key", .argument = "K", .doc = "only events with this key"}
#define SINCE_PARAM                                                            \
    {.name = "since", .argument = "TIME",                                      \
     .doc = "only events stored since this time or age, like 2h"}
#define FILTER_PARAMS                                                          \
    {.name = "id", .type = OP_UUID, .no_option = true, .doc = "the job's id"}, \
    {.name = "listener", .argument = "NAME", .doc = "only this listener"},     \
    EVENT_PARAMS,                                                              \
    OP_PARAMS_SEARCH("the key, type or error", "created"),                     \
    {.name = "event", .type = OP_UUID, .argument = "ID",                       \
     .doc = "only the jobs of this event"},                                    \
    {.name = "unique", .argument = "TEXT",                                     \
     .doc = "only the latest jobs with this unique text"},                     \
    {.name = "status", .argument = "S", .choices = statuses,                   \
     .doc = "only this status"}
/* clang-format on */

static const struct op_param list_params[] = {
    FILTER_PARAMS,  OP_PARAM_LIMIT,    OP_PARAM_CURSOR,
    OP_PARAM_COUNT, OP_PARAM_PAYLOADS, {.name = NULL},
};
static const struct op_param show_params[] = {
    {.name = "id",
     .type = OP_UUID,
     .required = true,
     .no_option = true,
     .doc = "the job's id"},
    {.name = NULL},
};
static const struct op_param change_params[] = {
    FILTER_PARAMS,
    {.name = "all", .type = OP_FLAG, .doc = "select all failed jobs"},
    {.name = NULL},
};
static const struct op_param pause_params[] = {
    {.name = "listener",
     .argument = "NAME",
     .required = true,
     .doc = "the deferred listener"},
    {.name = NULL},
};
static const struct op_param replay_params[] = {
    {.name = "listener",
     .argument = "NAME",
     .required = true,
     .doc = "the deferred listener"},
    EVENT_PARAMS,
    SINCE_PARAM,
    {.name = NULL},
};
static const struct op_param events_params[] = {
    {.name = "type",
     .argument = "T",
     .required = true,
     .doc = "the typed event"},
    SINCE_PARAM,
    OP_PARAM_LIMIT,
    {.name = NULL},
};

static struct typed_env env_of(struct op_call *call)
{
    return typed_events_env(call->context.app, call->context.app->script,
                            &call->arena);
}

/* The environment of an operation that reads or changes the details of jobs. */
static struct typed_env detailed_env_of(struct op_call *call)
{
    struct typed_env env = env_of(call);
    bool *has_details = arena_alloc(&call->arena, sizeof(*has_details));

    *has_details = *env.has_details ||
                   optional_tables_can_read(call->context.app,
                                            TABLE_JOB_DETAILS);
    env.has_details = has_details;
    return env;
}

static struct job_filter filter_of(const struct op_call *call)
{
    return (struct job_filter){
        .id = op_text(call, "id"),
        .event = op_text(call, "event"),
        .listener = op_text(call, "listener"),
        .type = op_text(call, "type"),
        .key = op_text(call, "key"),
        .unique = op_text(call, "unique"),
        .status = op_text(call, "status"),
        .search = op_search_of(call),
    };
}

/* --- reading -------------------------------------------------------------- */

static void write_errors(const char *lines, struct buffer *out)
{
    buffer_append_string(out, ",\"errors\":[");
    for (const char *at = lines; at != NULL && *at != '\0'; at++) {
        if (*at != '\n')
            buffer_append_char(out, *at);
        else if (at[1] != '\0')
            buffer_append_char(out, ',');
    }
    buffer_append_char(out, ']');
}

static void write_job(const struct op_job_list *list, size_t i,
                      struct buffer *out)
{
    const struct job *job = &list->jobs.items[i];
    bool first = true;

    buffer_append_string(out, i > 0 ? ",{" : "{");
    json_member_id(out, &first, "id", &job->id);
    json_member_string(out, &first, "listener", job->listener);
    json_member_string(out, &first, "type", job->type);
    json_member_id(out, &first, "event_id", &job->event_id);
    json_member_string(out, &first, "key", job->key);
    json_member_string(out, &first, "status",
                       job_view_status(list->types, job));
    json_member_int64(out, &first, "attempts", job->attempts);
    json_member_string(out, &first, "last_error", job->error);
    json_member_time(out, &first, "created_at", job->created_at);
    json_member_time_or_null(out, &first, "last_attempt_at", job->attempted_at);
    json_member_time_or_null(
        out, &first, "next_attempt_at",
        job->status == JOB_DELAYED || job->status == JOB_SCHEDULED ? job->due_at
                                                                   : 0);
    json_member_time_or_null(out, &first, "completed_at",
                             job->status == JOB_DONE ? job->due_at : 0);
    json_member_time_or_null(out, &first, "failed_at",
                             job->status == JOB_FAILED ? job->due_at : 0);
    json_member_time_or_null(out, &first, "retried_at", job->retried_at);
    json_member_int64(out, &first, "priority", job->priority);
    json_member_string(out, &first, "unique", job->unique);
    if (list->events != NULL) {
        const struct message *event = &list->events[i].message;

        json_member_time_or_null(out, &first, "occurred_at",
                                 event->occurred_at);
        json_member_document(out, &first, "metadata", event->metadata);
        json_member_raw(out, &first, "payload", event->payload);
        json_member_string(out, &first, "payload_error", list->events[i].error);
        json_member_string(out, &first, "stack_trace", job->trace);
        write_errors(job->errors, out);
    }
    buffer_append_char(out, '}');
}

/* A job is shown even if its table awaits a migration. */
static enum status add_events(const struct typed_env *env,
                              struct op_job_list *list, struct diag *diag)
{
    enum status status = job_store_events(env, &list->jobs, &list->events,
                                          diag);
    const char *why = status == STATUS_OK
                          ? "no loaded script declares its type"
                          : arena_string(env->arena, text_of(diag->message));

    for (size_t i = 0; i < list->jobs.count; i++)
        if (list->events[i].message.payload.data == NULL &&
            list->events[i].error == NULL)
            list->events[i].error = why;
    return status == STATUS_PERMANENT ? STATUS_OK : status;
}

static enum status add_traces(struct op_call *call, struct jobs *jobs,
                              struct diag *diag)
{
    struct failed_row *rows = arena_alloc(&call->arena,
                                          jobs->count * sizeof(*rows) + 1);
    enum status status;

    for (size_t i = 0; i < jobs->count; i++)
        rows[i] = (struct failed_row){.id = jobs->items[i].id,
                                      .reason = jobs->items[i].error};
    status = op_traces_read(call, TRACE_OF_JOB, rows, jobs->count, diag);
    for (size_t i = 0; i < jobs->count; i++)
        jobs->items[i].trace = rows[i].trace;
    return status;
}

static enum status list_jobs(struct op_call *call, struct job_filter filter,
                             size_t limit, bool payloads, struct diag *diag)
{
    const struct typed_env env = detailed_env_of(call);
    struct op_job_list *list = op_data(call, sizeof(*list));
    const char *parts[2];
    enum status status = op_cursor_read(call, "tu", parts, diag);
    struct job_page page = {.after_time = op_cursor_integer(parts[0]),
                            .after_id = op_cursor_id(parts[1]),
                            .limit = limit,
                            .counts = op_flag(call, "count")};

    if (status == STATUS_OK)
        status = job_view_page(&env, &filter, &page, diag);
    *list = (struct op_job_list){
        .jobs = page.jobs, .more = page.more, .types = env.types};
    if (status == STATUS_OK)
        status = job_detail_load(&env, &list->jobs, diag);
    if (status == STATUS_OK && payloads)
        status = job_detail_load_errors(&env, &list->jobs, diag);
    if (status == STATUS_OK && payloads)
        status = add_traces(call, &list->jobs, diag);
    if (status == STATUS_OK && payloads)
        status = add_events(&env, list, diag);
    if (status != STATUS_OK)
        return status;
    call->missing = filter.id != NULL && list->jobs.count == 0;
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "there is no job %s; `moontide jobs` lists them",
                        filter.id);
    buffer_append_string(&call->json, "{\"jobs\":[");
    for (size_t i = 0; i < list->jobs.count; i++)
        write_job(list, i, &call->json);
    buffer_printf(&call->json, "],\"more\":%s}", list->more ? "true" : "false");
    if (page.counts)
        op_total_write(call, page.total);
    if (page.more) {
        parts[0] = op_cursor_from_integer(
            call, page.jobs.items[limit - 1].created_at);
        parts[1] = op_cursor_from_id(call, &page.jobs.items[limit - 1].id);
    }
    op_cursor_write(call, page.more ? parts : NULL, 2);
    return STATUS_OK;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    return list_jobs(call, filter_of(call), (size_t)op_integer(call, "limit"),
                     op_flag(call, "payloads"), diag);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    return list_jobs(call, (struct job_filter){.id = op_text(call, "id")}, 1,
                     true, diag);
}

static enum status run_counts(struct op_call *call, struct diag *diag)
{
    const struct typed_env env = env_of(call);
    struct job_counts *counts = op_data(call, sizeof(*counts));
    enum status status = job_view_counts(&env, counts, diag);

    buffer_append_string(&call->json, "{\"jobs\":[");
    job_view_write_counts(counts, &call->json);
    buffer_append_string(&call->json, "]}");
    return status;
}

static enum status run_events(struct op_call *call, struct diag *diag)
{
    const struct typed_env env = env_of(call);
    const char *name = op_text(call, "type");
    const struct event_type *type = typed_find(env.types, text_of(name));
    struct typed_history *history = op_data(call, sizeof(*history));
    enum status status;

    call->missing = type == NULL;
    if (type == NULL)
        return diag_set(diag, STATUS_USAGE, "no typed event is called '%.255s'",
                        name);
    if (!typed_is_stored(env.types, type))
        return diag_set(
            diag, STATUS_USAGE,
            "'%s' events are not stored; set recorded = true to list them",
            name);
    status = typed_history_read(&env, type, op_search_of(call).since,
                                (size_t)op_integer(call, "limit"), history,
                                diag);
    if (status == STATUS_OK)
        typed_history_write(history, &call->json);
    return status;
}

/* --- changing ------------------------------------------------------------- */

static enum status check_selection(struct op_call *call, struct diag *diag)
{
    const struct job_filter f = filter_of(call);

    if (op_flag(call, "all") && f.id != NULL)
        return diag_set(diag, STATUS_USAGE,
                        "--all and a single job cannot be combined");
    if (op_flag(call, "all") || f.id != NULL || f.event != NULL ||
        f.listener != NULL || f.type != NULL || f.key != NULL ||
        f.unique != NULL || search_narrows(&f.search))
        return op_search_check(call, diag);
    return diag_set(diag, STATUS_USAGE,
                    "specify which jobs: an id, --listener, --type, --key, "
                    "--event, --unique or --all");
}

static enum status check_retry(struct op_call *call, struct diag *diag)
{
    const char *status = op_text(call, "status");

    if (status != NULL &&
        (strcmp(status, "running") == 0 || strcmp(status, "blocked") == 0))
        return diag_set(diag, STATUS_USAGE,
                        "%s jobs cannot be retried; use --status failed, "
                        "pending, scheduled or done",
                        status);
    return check_selection(call, diag);
}

struct change {
    struct typed_env env;
    struct job_operation op;
    const struct declaration *replays_to;
    int64_t since;
    bool deletes, pauses, resumes;
};

static enum status change_once(void *arg, struct diag *diag)
{
    struct change *c = arg;

    if (c->pauses || c->resumes)
        return job_operate_pause(&c->env, &c->op, c->pauses, diag);
    if (c->replays_to != NULL)
        return job_operate_replay(&c->env, &c->op, c->replays_to, c->since,
                                  diag);
    return c->deletes ? job_operate_delete(&c->env, &c->op, diag)
                      : job_operate_retry(&c->env, &c->op, diag);
}

static enum status change_jobs(struct op_call *call, struct change *c,
                               struct diag *diag)
{
    enum status status;

    c->env = detailed_env_of(call);
    c->op.stop = call->context.stop;
    if (c->op.filter.status == NULL && c->op.filter.id == NULL)
        c->op.filter.status = "failed";
    status = job_store_now(&c->env, &c->op.now, diag);
    if (status == STATUS_OK)
        status = tries_run(c->env.db, change_once, c, diag);
    *(int64_t *)op_data(call, sizeof(int64_t)) = c->op.changed;
    buffer_printf(&call->json, "{\"changed\":%" PRId64 "}", c->op.changed);
    return status;
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return change_jobs(call, &(struct change){.op.filter = filter_of(call)},
                       diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return change_jobs(
        call, &(struct change){.op.filter = filter_of(call), .deletes = true},
        diag);
}

static enum status set_paused(struct op_call *call, bool paused,
                              struct diag *diag)
{
    struct change c = {.op.filter.listener = op_text(call, "listener"),
                       .pauses = paused,
                       .resumes = !paused};
    enum status status = change_jobs(call, &c, diag);

    call->missing = status == STATUS_USAGE;
    return status;
}

static enum status run_pause(struct op_call *call, struct diag *diag)
{
    return set_paused(call, true, diag);
}

static enum status run_resume(struct op_call *call, struct diag *diag)
{
    return set_paused(call, false, diag);
}

static enum status run_replay(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    struct change c = {
        .op.filter = {.type = op_text(call, "type"),
                      .key = op_text(call, "key")},
        .replays_to = job_view_listener(script_event_types(app->script),
                                        op_text(call, "listener")),
    };
    enum status status;

    call->missing = c.replays_to == NULL;
    if (call->missing)
        return diag_set(diag, STATUS_USAGE,
                        "no deferred listener is called '%.255s'; `moontide "
                        "check` lists them",
                        op_text(call, "listener"));
    c.since = op_search_of(call).since;
    status = typed_events_prepare(app, app->script, diag);
    return status == STATUS_OK ? change_jobs(call, &c, diag) : status;
}

/* --- changed types -------------------------------------------------------- */

static enum status run_check(struct op_call *call, struct diag *diag)
{
    int64_t *checked = op_data(call, sizeof(*checked));
    enum status status = typed_events_check(call->context.app, checked, diag);

    buffer_printf(&call->json, "{\"checked\":%" PRId64 "}", *checked);
    return status;
}

static enum status run_migration(struct op_call *call, struct diag *diag)
{
    const struct typed_env env = env_of(call);
    struct buffer sql = BUFFER_EMPTY;
    enum status status = typed_events_check_names(
        call->context.app, call->context.app->script, diag);

    buffer_append_string(&sql, TYPED_SCHEMA_NOTICE);
    for (size_t i = 0; status == STATUS_OK && i < env.types->count; i++)
        if (typed_is_stored(env.types, &env.types->items[i]))
            status = typed_schema_migration(&env, &env.types->items[i], &sql,
                                            diag);
    if (status == STATUS_OK)
        status = erasure_indexes_migration(call->context.app, &sql, diag);
    if (sql.len == strlen(TYPED_SCHEMA_NOTICE))
        buffer_clear(&sql);
    call->data = arena_string(&call->arena, buffer_text(&sql));
    buffer_append_string(&call->json, "{\"sql\":");
    json_write_string(&call->json, buffer_text(&sql));
    buffer_append_char(&call->json, '}');
    buffer_free(&sql);
    return status;
}

const struct op op_jobs[] = {
    {.name = "jobs.list",
     .doc = "List jobs, by default the unfinished ones",
     .params = list_params,
     .needs = OP_DECLARATIONS,
     .check = op_search_check,
     .run = run_list},
    {.name = "jobs.show",
     .doc = "Show a job with its event",
     .params = show_params,
     .needs = OP_DECLARATIONS,
     .run = run_show},
    {.name = "jobs.counts",
     .doc = "Count the unfinished jobs of each listener",
     .params = op_no_params,
     .needs = OP_DECLARATIONS,
     .run = run_counts},
    {.name = "jobs.events",
     .doc = "List the stored events of one typed event type",
     .params = events_params,
     .needs = OP_SCRIPTS,
     .check = op_search_check,
     .run = run_events},
    {.name = "jobs.retry",
     .doc = "Run jobs again, by default failed ones",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_retry,
     .run = run_retry},
    {.name = "jobs.delete",
     .doc = "Delete jobs, by default failed ones",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_selection,
     .run = run_delete},
    {.name = "jobs.pause",
     .doc = "Stop starting the jobs of a listener",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause},
    {.name = "jobs.resume",
     .doc = "Resume a paused deferred listener",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume},
    {.name = "jobs.replay",
     .doc = "Deliver recorded events to one listener",
     .params = replay_params,
     .needs = OP_WRITES | OP_SCRIPTS | OP_STOPPABLE,
     .check = op_search_check,
     .run = run_replay},
    {.name = "jobs.check",
     .doc = "Read every waiting job with the current declarations",
     .params = op_no_params,
     .needs = OP_SCRIPTS,
     .run = run_check},
    {.name = "jobs.migration",
     .doc = "Print a migration candidate for the tables of typed events",
     .params = op_no_params,
     .needs = OP_SCRIPTS,
     .run = run_migration},
    {.name = NULL},
};
