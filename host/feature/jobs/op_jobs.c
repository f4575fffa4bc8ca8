/* Operations on jobs. For jobs.counts, call->data is a struct job_counts. */
#include "app/ops/op_subject.h"
#include "app/ops/ops.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "feature/erasure/erasure_indexes.h"
#include "feature/jobs/job_calls.h"
#include "feature/jobs/job_history.h"
#include "feature/jobs/job_operate.h"
#include "feature/jobs/job_types.h"
#include "model/typed/typed_history.h"
#include "model/typed/typed_schema.h"

static const char *const statuses[] = {"pending", "running",   "done", "failed",
                                       "blocked", "scheduled", NULL};

/* clang-format off */
#define FILTER(member) .role = OP_FILTER, OP_INTO(struct job_filter, member)
#define ID_PARAM(required_)                                                    \
    {.name = "id", .type = OP_UUID, .no_option = true,                         \
     .doc = "the job's id or delivery id",                                     \
     .required = (required_), .role = OP_FILTER_ONE,                           \
     OP_INTO(struct job_filter, id)}
#define EVENT_PARAMS                                                           \
    {.name = "type", .argument = "T", FILTER(type),                            \
     .doc = "only events of this type"},                                       \
    {.name = "key", .argument = "K", FILTER(key),                              \
     .doc = "only events with this key"},                                      \
    {.name = "event", .type = OP_UUID, .argument = "ID", FILTER(event),        \
     .doc = "only the jobs of this event"}
#define SINCE_PARAM                                                            \
    {.name = "since", .argument = "TIME",                                      \
     .doc = "only events stored since this time or age, like 2h"}
#define FILTER_PARAMS                                                          \
    ID_PARAM(false),                                                           \
    {.name = "listener", .argument = "NAME", FILTER(listener),                 \
     .doc = "only this listener"},                                             \
    EVENT_PARAMS,                                                              \
    OP_PARAMS_SEARCH("the key, type or error", "created"),                     \
    {.name = "payload", .argument = "TEXT", FILTER(payload),                   \
     .doc = "only jobs with this text in their payload; reads every job"},     \
    {.name = "unique", .argument = "TEXT", FILTER(unique),                     \
     .doc = "only the latest jobs with this unique text"},                     \
    {.name = "status", .argument = "S", .choices = statuses,                   \
     .role = OP_FILTER_PART, OP_INTO(struct job_filter, status),               \
     .doc = "only this status"}
/* clang-format on */

static const struct op_param list_params[] = {
    FILTER_PARAMS,  OP_PARAM_LIMIT,    OP_PARAM_CURSOR,
    OP_PARAM_COUNT, OP_PARAM_PAYLOADS, {.name = NULL},
};
static const struct op_param show_params[] = {ID_PARAM(true), {.name = NULL}};
static const struct op_param change_params[] = {
    FILTER_PARAMS,
    OP_PARAMS_ACTION("select all failed jobs"),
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
    {.name = "until",
     .argument = "TIME",
     .doc = "only events stored before this time or age"},
    {.name = "missing",
     .type = OP_FLAG,
     .doc = "replay: only events without a job; completed jobs do not repeat"},
    {.name = "skip_cancelled",
     .type = OP_FLAG,
     .doc = "replay: leave out jobs that were cancelled, replaced or dropped"},
    OP_PARAM_DRY_RUN,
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

static struct job_filter filter_of(const struct op_call *call)
{
    struct job_filter filter = {.search = op_search_of(call)};

    op_filters_read(call, &filter);
    if ((call->op->needs & OP_WRITES) != 0 && filter.status == NULL &&
        filter.id == NULL)
        filter.status = "failed";
    return filter;
}

/* --- results -------------------------------------------------------------- */

struct listed_job {
    struct job job;
    struct typed_event event; /* only with details */
};

static int64_t due_if(const struct job *job, enum job_status status)
{
    return job->status == status ? job->due_at : 0;
}

static void job_members(struct result *r, const void *value)
{
    const struct op_call *call = r->context;
    const struct script *script = call != NULL ? call->context.app->script
                                               : NULL;
    const struct job *job = value;
    const struct uuid delivery = call != NULL
                                     ? job_delivery_id(
                                           job,
                                           &call->context.app->installation)
                                     : job->id;

    result_id(r, "id", &job->id);
    result_id(r, "delivery_id", &delivery);
    result_string(r, "listener", job->listener);
    result_string(r, "type", job->type);
    result_id(r, "event_id", &job->event_id);
    result_string(r, "key|null", job->key);
    result_string(r, "status",
                  job_view_status(
                      script != NULL ? script_event_types(script) : NULL, job));
    result_integer(r, "attempts", job->attempts);
    result_string(r, "last_error|null", job->error);
    result_time(r, "created_at", job->created_at);
    result_time(r, "last_attempt_at|null", job->attempted_at);
    result_time(r, "next_attempt_at|null",
                due_if(job, JOB_DELAYED) + due_if(job, JOB_SCHEDULED));
    result_time(r, "completed_at|null", due_if(job, JOB_DONE));
    result_time(r, "failed_at|null", due_if(job, JOB_FAILED));
    result_time(r, "retried_at|null", job->retried_at);
    result_integer(r, "priority", job->priority);
    result_string(r, "unique|null", job->unique);
}

/* `lines` has one JSON object per line. */
static void errors_member(struct result *r, const char *lines)
{
    if (!result_member(
            r, "errors?",
            "[{\"attempt\":\"integer\",\"at\":\"time\",\"error\":\"string\"}]",
            false))
        return;
    buffer_append_char(r->out, '[');
    for (const char *at = lines; at != NULL && *at != '\0'; at++) {
        if (*at != '\n')
            buffer_append_char(r->out, *at);
        else if (at[1] != '\0')
            buffer_append_char(r->out, ',');
    }
    buffer_append_char(r->out, ']');
}

/* While on_failed is postponed or has crashed, the last error is not the one
 * that the trace belongs to. */
static const char *trace_of(const struct job *job)
{
    return job->gave_up == NULL ||
                   text_equal(text_of(job->gave_up), text_of(job->error))
               ? job->trace
               : NULL;
}

static void listed_members(struct result *r, const void *value)
{
    static const char *const waits[JOB_DONE + 1] = {
        [JOB_HELD] = "key", [JOB_FAILING] = "on_failed"};
    const struct listed_job *row = value;

    job_members(r, &row->job);
    if (!result_details(r))
        return;
    result_time(r, "occurred_at?|null", row->event.message.occurred_at);
    result_document(r, "metadata?|null", row->event.message.metadata);
    result_document(r, "payload?|null", row->event.message.payload);
    result_string(r, "payload_error?|null", row->event.error);
    result_string(r, "stack_trace?|null", trace_of(&row->job));
    errors_member(r, row->job.errors);
    result_string(r, "waits_for?", waits[row->job.status]);
    result_time(r, "lease_until?", due_if(&row->job, JOB_RUNNING));
}

static void replayed_members(struct result *r, const void *value)
{
    const struct job *job = value;

    result_id(r, "id|null", job->status == JOB_DONE ? &job->id : NULL);
    result_string(r, "type", job->type);
    result_id(r, "event_id", &job->event_id);
    result_string(r, "key|null", job->key);
}

static void event_members(struct result *r, const void *value)
{
    const struct typed_event *event = value;

    result_id(r, "id", &event->message.id);
    result_string(r, "type", event->type != NULL ? event->type->name : NULL);
    result_text(r, "key|null", event->message.key);
    result_time(r, "occurred_at", event->message.occurred_at);
    result_document(r, "metadata|null", event->message.metadata);
    result_document(r, "payload|null", event->message.payload);
    result_string(r, "payload_error|null", event->error);
}

static const struct result_type job_type = RESULT(NULL, struct job,
                                                  job_members);
static const struct result_type listed_type = RESULT("Job", struct listed_job,
                                                     listed_members);
static const struct result_type replayed_type = RESULT(NULL, struct job,
                                                       replayed_members);
static const struct result_type event_type = RESULT(NULL, struct typed_event,
                                                    event_members);

static void history_members(struct result *r, const void *value)
{
    const struct typed_history *history = value;

    result_list(r, "events", &event_type, history->events, history->count);
    result_bool(r, "more", history->more);
}

struct replay_counts {
    int64_t changed; /* first, so that op_changed describes it too */
    int64_t cancelled;
};

static void replay_members(struct result *r, const void *value)
{
    const struct replay_counts *counts = value;

    op_changed.members(r, counts);
    /* Released specs may compare the whole result. */
    if (result_if(r, counts->cancelled > 0))
        result_integer(r, "cancelled?", counts->cancelled);
}

static void checked_members(struct result *r, const void *count)
{
    result_integer(r, "checked", *(const int64_t *)count);
}

static void migration_members(struct result *r, const void *sql)
{
    result_text(r, "sql", *(const struct text *)sql);
}

static const struct result_type history_type = RESULT(
    NULL, struct typed_history, history_members);
static const struct result_type checked_type = RESULT(NULL, int64_t,
                                                      checked_members);
static const struct result_type migration_type = RESULT(NULL, struct text,
                                                        migration_members);

/* --- reading -------------------------------------------------------------- */

/* A job is shown even if its table awaits a migration. */
static enum status add_events(const struct typed_env *env, struct jobs *jobs,
                              struct listed_job *rows, struct diag *diag)
{
    struct typed_event *events;
    enum status status = job_calls_events(env, jobs, &events, diag);
    const char *why = status == STATUS_OK
                          ? "no loaded script declares its type"
                          : arena_string(env->arena, text_of(diag->message));

    for (size_t i = 0; i < jobs->count; i++) {
        rows[i].event = events[i];
        if (events[i].message.payload.data == NULL && events[i].error == NULL)
            rows[i].event.error = why;
    }
    return status == STATUS_PERMANENT ? STATUS_OK : status;
}

static enum status read_jobs(struct op_call *call, struct op_page *page,
                             struct diag *diag)
{
    const struct typed_env env = env_of(call);
    const struct job_filter filter = filter_of(call);
    struct job_page found = {.after_time = op_cursor_integer(page->after[0]),
                             .after_id = op_cursor_id(page->after[1]),
                             .limit = page->limit,
                             .counts = page->counts};
    enum status status = job_view_page(&env, &filter, &found, diag);
    struct listed_job *rows = arena_alloc_zero(
        &call->arena, found.jobs.count * sizeof(*rows) + 1);

    if (status == STATUS_OK && page->details)
        status = job_history_load(&env, &found.jobs, diag);
    if (status == STATUS_OK && page->details)
        status = add_events(&env, &found.jobs, rows, diag);
    for (size_t i = 0; i < found.jobs.count; i++)
        rows[i].job = found.jobs.items[i];
    op_page_fill(page, rows, found.jobs.count, found.more, found.total);
    return status;
}

static const char *id_of(struct op_call *call, const void *row)
{
    return op_cursor_from_id(call, &((const struct listed_job *)row)->job.id);
}

static void position_of(struct op_call *call, const void *row,
                        const char **parts)
{
    parts[0] = op_cursor_from_integer(
        call, ((const struct listed_job *)row)->job.created_at);
    parts[1] = id_of(call, row);
}

static const struct op_subject subject = {
    .member = "jobs",
    .row = &listed_type,
    .read = read_jobs,
    .order = "tu",
    .position = position_of,
    .id = id_of,
    .one = "a single job",
    .which =
        "jobs: an id, --listener, --type, --key, --event, --unique or --all",
};
static const struct result_type page_type = OP_PAGE("JobPage", subject);

/* For jobs.list too, an unknown id is an error. */
static enum status run_list(struct op_call *call, struct diag *diag)
{
    enum status status = (call->op->params == show_params ? op_show : op_list)(
        call, diag);
    const struct op_page *page = call->data;

    call->missing = status == STATUS_OK && page->count == 0 &&
                    op_given(call, "id");
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "there is no job %s; `moontide jobs` lists them",
                        op_text(call, "id"));
    return status;
}

static enum status run_counts(struct op_call *call, struct diag *diag)
{
    const struct typed_env env = env_of(call);

    return job_view_counts(&env, op_data(call, sizeof(struct job_counts)),
                           diag);
}

static enum status run_events(struct op_call *call, struct diag *diag)
{
    const struct typed_env env = env_of(call);
    const char *name = op_text(call, "type");
    const struct event_type *type = typed_find(env.types, text_of(name));
    struct typed_history *history = op_data(call, sizeof(*history));

    call->missing = type == NULL;
    if (type == NULL)
        return diag_set(diag, STATUS_USAGE, "no typed event is called '%.255s'",
                        name);
    if (!typed_is_stored(env.types, type))
        return diag_set(
            diag, STATUS_USAGE,
            "'%s' events are not stored; set recorded = true to list them",
            name);
    return typed_history_read(&env, type, op_search_of(call).since,
                              (size_t)op_integer(call, "limit"), history, diag);
}

/* --- changing ------------------------------------------------------------- */

static enum status check_retry(struct op_call *call, struct diag *diag)
{
    const char *status = op_text(call, "status");

    if (status != NULL &&
        (strcmp(status, "running") == 0 || strcmp(status, "blocked") == 0))
        return diag_set(diag, STATUS_USAGE,
                        "%s jobs cannot be retried; use --status failed, "
                        "pending, scheduled or done",
                        status);
    return op_selection_check(call, diag);
}

struct job_change {
    struct typed_env env;
    struct job_operation op;
    struct job_replay replay;
    bool deletes, pauses, resumes;
};

static enum status change_once(void *arg, struct diag *diag)
{
    struct job_change *c = arg;

    if (c->pauses || c->resumes)
        return job_operate_pause(&c->env, &c->op, c->pauses, diag);
    if (c->replay.listener != NULL)
        return job_operate_replay(&c->env, &c->op, &c->replay, diag);
    return c->deletes ? job_operate_delete(&c->env, &c->op, diag)
                      : job_operate_retry(&c->env, &c->op, diag);
}

static enum status change_jobs(struct op_call *call, struct job_change *c,
                               struct diag *diag)
{
    const int64_t keep = call->context.app->settings->jobs_keep_us;
    enum status status = op_select(
        call, c->replay.listener != NULL ? &replayed_type : &job_type, diag);

    c->env = env_of(call);
    c->op.stop = call->context.stop;
    c->op.selection = call->env.selection;
    if (status == STATUS_OK)
        status = job_store_now(&c->env, &c->op.now, diag);
    if (c->replay.missing && keep > 0)
        c->replay.kept_since = c->op.now - keep;
    /* A repeated dry run would report its jobs twice. */
    if (status == STATUS_OK)
        status = c->op.selection.dry_run
                     ? change_once(c, diag)
                     : tries_change(c->env.db, change_once, c, diag);
    if (c->op.kept > 0)
        log_write(&call->context.app->log, LOG_WARN, NULL,
                  "kept %lld job%s, because sagas await those calls; see "
                  "`moontide sagas cancel` and `moontide sagas confirm`",
                  (long long)c->op.kept, c->op.kept == 1 ? "" : "s");
    *(struct replay_counts *)op_data(
        call, sizeof(struct replay_counts)) = (struct replay_counts){
        c->op.changed, c->op.cancelled};
    return status;
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return change_jobs(call, &(struct job_change){.op.filter = filter_of(call)},
                       diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return change_jobs(
        call,
        &(struct job_change){.op.filter = filter_of(call), .deletes = true},
        diag);
}

static enum status set_paused(struct op_call *call, bool paused,
                              struct diag *diag)
{
    struct job_change c = {.op.filter.listener = op_text(call, "listener"),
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
    struct job_change c = {
        .op.filter = filter_of(call),
        .replay = {.listener = job_listener_named(
                       script_event_types(app->script),
                       op_text(call, "listener")),
                   .missing = op_flag(call, "missing"),
                   .skips_cancelled = op_flag(call, "skip_cancelled")},
    };
    enum status status;

    call->missing = c.replay.listener == NULL;
    if (call->missing)
        return diag_set(diag, STATUS_USAGE,
                        "no deferred listener is called '%.255s'; `moontide "
                        "check` lists them",
                        op_text(call, "listener"));
    status = op_flag(call, "dry_run")
                 ? STATUS_OK
                 : typed_events_prepare(app, app->script, diag);
    return status == STATUS_OK ? change_jobs(call, &c, diag) : status;
}

/* --- changed types -------------------------------------------------------- */

static enum status run_check(struct op_call *call, struct diag *diag)
{
    return job_types_check(call->context.app, op_data(call, sizeof(int64_t)),
                           diag);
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
    *(struct text *)op_data(call, sizeof(struct text)) = arena_copy(
        &call->arena, buffer_text(&sql));
    buffer_free(&sql);
    return status;
}

const struct op op_jobs[] = {
    {.name = "jobs.list",
     .doc = "List jobs, by default the unfinished ones",
     .params = list_params,
     .needs = OP_DECLARATIONS,
     .check = op_search_check,
     .run = run_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "jobs.show",
     .doc = "Show a job with its event",
     .params = show_params,
     .needs = OP_DECLARATIONS,
     .run = run_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "jobs.counts",
     .doc = "Count the unfinished jobs of each listener",
     .params = op_no_params,
     .needs = OP_DECLARATIONS,
     .run = run_counts,
     .result = RESULT_OF(struct job_counts, job_view_counts_member)},
    {.name = "jobs.events",
     .doc = "List the stored events of one typed event type",
     .params = events_params,
     .needs = OP_SCRIPTS,
     .check = op_search_check,
     .run = run_events,
     .result = &history_type},
    {.name = "jobs.retry",
     .doc = "Run jobs again, by default failed ones",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_retry,
     .run = run_retry,
     .result = &op_changed,
     .subject = &subject},
    {.name = "jobs.delete",
     .doc = "Delete jobs, by default failed ones",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = op_selection_check,
     .run = run_delete,
     .result = &op_changed,
     .subject = &subject},
    {.name = "jobs.pause",
     .doc = "Stop starting the jobs of a listener",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause,
     .result = &op_changed},
    {.name = "jobs.resume",
     .doc = "Resume a paused deferred listener",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume,
     .result = &op_changed},
    {.name = "jobs.replay",
     .doc = "Deliver recorded events to one listener",
     .params = replay_params,
     .needs = OP_WRITES | OP_SCRIPTS | OP_STOPPABLE,
     .check = op_search_check,
     .run = run_replay,
     .result = RESULT_OF(struct replay_counts, replay_members)},
    {.name = "jobs.check",
     .doc = "Read every waiting job with the current declarations",
     .params = op_no_params,
     .needs = OP_SCRIPTS | OP_NEXT_SCRIPTS,
     .run = run_check,
     .result = &checked_type},
    {.name = "jobs.migration",
     .doc = "Print a migration candidate for the tables of typed events",
     .params = op_no_params,
     .needs = OP_SCRIPTS | OP_NEXT_SCRIPTS,
     .run = run_migration,
     .result = &migration_type},
    {.name = NULL},
};
