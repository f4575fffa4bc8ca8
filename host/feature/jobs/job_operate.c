#include "feature/jobs/job_operate.h"

#include "base/map.h"
#include "base/sizes.h"
#include "feature/jobs/job_calls.h"
#include "feature/jobs/job_past.h"
#include "feature/jobs/job_throttle.h"
#include "feature/jobs/job_upkeep.h"
#include "model/typed/job_cancelled.h"
#include "model/typed/job_unique.h"
#include "sql_statements.h"
#include "store/topic/notify.h"

#include <inttypes.h>

static enum status begin(const struct typed_env *env,
                         const struct job_operation *op, struct diag *diag)
{
    if (op->stop != NULL && *op->stop)
        return diag_set(diag, STATUS_STOPPED, "stopped after %" PRId64 " jobs",
                        op->changed);
    return (op->selection.dry_run ? db_begin_read : db_begin)(env->db, diag);
}

static enum status end(const struct typed_env *env, struct job_operation *op,
                       enum status status, size_t count, struct diag *diag)
{
    if (op->selection.dry_run) {
        db_rollback(env->db);
    } else {
        if (status == STATUS_OK && env->notify)
            status = notify_send(env->db, diag);
        status = db_end(env->db, status, diag);
    }
    if (status == STATUS_OK)
        op->changed += (int64_t)count;
    op->done = selection_is_done(&op->selection, op->changed);
    return status;
}

static bool takes(const struct typed_env *env, const struct job_operation *op,
                  const struct job *job)
{
    return selection_takes(&op->selection, typed_store_id(env->arena, &job->id),
                           job);
}

static bool writes(const struct job_operation *op, enum status status)
{
    return status == STATUS_OK && !op->selection.dry_run;
}

static void restart(struct job *job, int64_t now)
{
    job->attempts = 0;
    job->retried_at = now;
    if (job->status == JOB_SCHEDULED && job->created_at > now)
        job->created_at = now;
    job_set(job, JOB_PENDING, 0);
}

/* A retry of a waiting job also ends the wait of its throttled listener. */
static enum status end_waits(const struct typed_env *env,
                             const struct jobs *jobs, int64_t now,
                             struct diag *diag)
{
    const char *done = "";
    enum status status = STATUS_OK;
    bool ended;

    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];

        if (job->status > JOB_HELD || strcmp(job->listener, done) == 0)
            continue;
        done = job->listener;
        status = job_throttle_end(env, job_listener_named(env->types, done),
                                  now, &ended, diag);
    }
    return status;
}

static enum status retry_page(void *arg, const struct typed_env *env,
                              struct jobs *jobs, struct diag *diag)
{
    struct job_operation *op = arg;
    struct jobs retried = {.count = 0};
    enum status status = begin(env, op, diag);

    if (status == STATUS_OK)
        status = end_waits(env, jobs, op->now, diag);
    for (size_t i = 0; i < jobs->count; i++) {
        enum job_status from = jobs->items[i].status;

        if ((from == JOB_FAILED || from == JOB_DELAYED ||
             from == JOB_SCHEDULED ||
             (from == JOB_DONE && op->filter.status != NULL &&
              !job_calls_has(&jobs->items[i]))) &&
            takes(env, op, &jobs->items[i]))
            restart(job_add(&retried, &jobs->items[i], env->arena), op->now);
    }
    if (writes(op, status))
        status = job_store_write(env, JOB_UPDATE_IF_SAME, &retried, diag);
    return end(env, op, status, retried.count, diag);
}

enum status job_operate_retry(const struct typed_env *env,
                              struct job_operation *op, struct diag *diag)
{
    op->filter.skip_retried_at = op->now;
    op->filter.done = &op->done;
    return job_view_each(env, &op->filter, retry_page, op, diag);
}

static enum status delete_page(void *arg, const struct typed_env *env,
                               struct jobs *jobs, struct diag *diag)
{
    struct job_operation *op = arg;
    struct jobs deleted = {.count = 0};
    struct job_call *calls = NULL;
    enum status status = begin(env, op, diag);

    if (status == STATUS_OK)
        status = job_calls_load(env, jobs, &calls, diag);
    /* A compensation waits for a running attempt only while its job exists. */
    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++)
        if (calls[i].open || (calls[i].saga_type != NULL &&
                              jobs->items[i].status == JOB_RUNNING))
            op->kept++;
        else if (takes(env, op, &jobs->items[i]))
            job_add(&deleted, &jobs->items[i], env->arena);
    if (writes(op, status) && deleted.count > 0)
        status = job_unique_delete(env, &deleted, diag);
    if (writes(op, status) && deleted.count > 0)
        status = job_store_pass_keys(env, &deleted, diag);
    return end(env, op, status, deleted.count, diag);
}

enum status job_operate_delete(const struct typed_env *env,
                               struct job_operation *op, struct diag *diag)
{
    op->filter.done = &op->done;
    op->kept = 0;
    return job_view_each(env, &op->filter, delete_page, op, diag);
}

/* All of a listener's names are paused and resumed together, so that a rollback
 * of its rename changes neither. */
enum status job_operate_pause(const struct typed_env *env,
                              struct job_operation *op, bool paused,
                              struct diag *diag)
{
    struct job_heads heads;
    struct job_past past;
    bool known = false, changed = false;
    enum status status = job_store_heads(env, &heads, diag);

    if (status == STATUS_OK)
        status = job_past_read(env, op->filter.listener, &past, diag);
    if (status != STATUS_OK)
        return status;
    status = begin(env, op, diag);
    if (status == STATUS_OK && !paused && heads.count > 0)
        status = job_throttle_end(
            env, job_listener_named(env->types, op->filter.listener), op->now,
            &changed, diag);
    for (size_t i = 0; status == STATUS_OK && i < past.count; i++) {
        const struct job_head *head = job_upkeep_head(&heads, past.names[i]);

        known |= head != NULL;
        if (head == NULL || head->paused == paused)
            continue;
        changed = true;
        status = job_store_set_paused(env, head->listener, paused ? op->now : 0,
                                      diag);
    }
    if (status == STATUS_OK && !known)
        status = diag_set(diag, STATUS_USAGE,
                          "the database has no deferred listener '%.255s'; "
                          "`moontide jobs counts` lists them",
                          op->filter.listener);
    return end(env, op, status, changed, diag);
}

/* --- replay --------------------------------------------------------------- */

struct replay {
    struct typed_env env;
    struct job_operation *op;
    const struct job_replay *how;
    struct job_past past;
    struct jobs added, again;
    int64_t cancelled; /* in the current transaction */
};

/* The events of one type. All types are read together, to keep the order of
 * their events. */
struct stream {
    const struct event_type *type;
    struct typed_page page;
    struct typed_entry start;
};

static bool is_wanted(const struct job_filter *filter,
                      const struct typed_entry *event, struct text id)
{
    return (filter->key == NULL ||
            text_equal(event->key, text_of(filter->key))) &&
           (filter->event == NULL || text_equal(id, text_of(filter->event))) &&
           search_matches(&filter->search, event->stored_at, NULL, 0);
}

#define UNTIL "set --until to the time at which the listener was added"

/* Refuses an event that may only appear to have no job of the listener.
 * `stranger` is its job under a name that the scripts lack, or NULL. */
static enum status check_missing(const struct replay *r,
                                 const struct typed_entry *event,
                                 const struct job *stranger, struct diag *diag)
{
    if (event->stored_at < r->how->kept_since ||
        event->stored_at < r->past.kept_since)
        return diag_set(diag, STATUS_REFUSED,
                        "some events are older than jobs.keep is or was, so "
                        "their completed jobs may have been deleted and would "
                        "run again; exclude them with --since, or " UNTIL);
    if (r->past.reused)
        return diag_set(diag, STATUS_REFUSED,
                        "two listeners have had the same name, so their jobs "
                        "cannot be told apart; " UNTIL);
    if (stranger != NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "some events have a job of '%s', which these scripts "
                        "lack; if it is the same listener, add it to "
                        "renamed_from; otherwise " UNTIL,
                        stranger->listener);
    return STATUS_OK;
}

/* `known` is the listener's job for the event, or NULL. */
static void plan_job(struct replay *r, const struct event_type *type,
                     const struct typed_entry *event, const struct job *known)
{
    struct job job;

    if (known != NULL && (r->how->missing || known->status != JOB_DONE ||
                          known->retried_at == r->op->now))
        return;
    job = known != NULL ? *known
                        : job_make(&r->env, r->how->listener->name, type, event,
                                   event->stored_at);
    if (takes(&r->env, r->op, &job))
        restart(
            job_add(known != NULL ? &r->again : &r->added, &job, r->env.arena),
            r->op->now);
}

static const struct job *job_of(const struct jobs *jobs,
                                const struct map *places,
                                const struct typed_entry *event)
{
    int64_t place = map_get(places, uuid_bytes(&event->id));

    return place != MAP_ABSENT ? &jobs->items[place] : NULL;
}

/* Sets *own to the listener's cancelled job for each event of the page. The
 * other events have no `listener`. */
static enum status read_cancelled(const struct replay *r,
                                  const struct stream *s,
                                  struct job_cancelled **own, struct diag *diag)
{
    struct job_cancelled *all = NULL;
    size_t count;
    enum status status = job_cancelled_list(&r->env, s->type, &s->page, &all,
                                            &count, diag);

    *own = arena_alloc_zero(r->env.arena, s->page.count * sizeof(**own));
    for (size_t i = 0; i < count; i++)
        if (job_past_has_name(&r->past, all[i].listener))
            (*own)[all[i].event] = all[i];
    return status;
}

static enum status plan_jobs(struct replay *r, const struct stream *s,
                             struct diag *diag)
{
    struct jobs known = {.count = 0};
    struct job_cancelled *cancelled = NULL;
    struct map own = MAP_EMPTY, strangers = MAP_EMPTY;
    enum status status = job_store_read(
        &r->env, SQL(JOB_BY_EVENTS, db_texts(s->page.ids, s->page.count)),
        &known, diag);
    bool added;

    if (status == STATUS_OK)
        status = read_cancelled(r, s, &cancelled, diag);
    for (size_t i = 0; i < known.count; i++) {
        const struct job *job = &known.items[i];
        const struct declaration *d = job_listener_named(r->env.types,
                                                         job->listener);
        const bool is_own = d == r->how->listener ||
                            (r->how->missing &&
                             job_past_has_name(&r->past, job->listener));

        if (strcmp(job->type, s->type->name) == 0 && (is_own || d == NULL))
            map_put(is_own ? &own : &strangers, uuid_bytes(&job->event_id),
                    (int64_t)i, &added);
    }
    for (size_t i = 0; status == STATUS_OK && i < s->page.count; i++) {
        const struct typed_entry *event = &s->page.entries[i];
        const struct job *job = job_of(&known, &own, event);
        const bool is_cancelled = job == NULL && cancelled[i].listener != NULL;

        if (!is_wanted(&r->op->filter, event, s->page.ids[i]))
            continue;
        r->cancelled += is_cancelled;
        if (is_cancelled && r->how->skips_cancelled)
            continue;
        if (r->how->missing && r->op->filter.search.until == 0 &&
            (job == NULL || r->past.reused))
            status = check_missing(r, event, job_of(&known, &strangers, event),
                                   diag);
        if (status == STATUS_OK)
            plan_job(r, s->type, event, job);
        if (is_cancelled && writes(r->op, status))
            status = job_cancelled_forget(&r->env, &cancelled[i], diag);
    }
    map_free(&own);
    map_free(&strangers);
    return status;
}

/* Reads a page of each type, and truncates all pages at the earliest end of a
 * full page. */
static enum status read_pages(struct replay *r, struct stream *streams,
                              size_t count, bool *more, struct diag *diag)
{
    int64_t until =
        r->op->now +
        CLOCK_SECOND; /* the times within a batch run slightly ahead */
    enum status status = STATUS_OK;

    *more = false;
    if (r->op->filter.search.until != 0 && r->op->filter.search.until < until)
        until = r->op->filter.search.until;
    for (struct stream *s = streams; status == STATUS_OK && s < streams + count;
         s++) {
        s->page.after = s->start;
        status = typed_store_page(&r->env, s->type, until, &s->page, diag);
        if (s->page.count == SIZE(TYPED_PAGE_ROWS)) {
            until = s->page.after.stored_at;
            *more = true;
        }
    }
    for (struct stream *s = streams; status == STATUS_OK && s < streams + count;
         s++) {
        while (s->page.count > 0 &&
               s->page.entries[s->page.count - 1].stored_at > until)
            s->page.count--;
        if (s->page.count == 0)
            continue;
        s->start = s->page.entries[s->page.count - 1];
        status = plan_jobs(r, s, diag);
    }
    return status;
}

/* The lock keeps two replays from creating the same job. */
static enum status replay_page(struct replay *r, struct stream *streams,
                               size_t count, bool *more, struct diag *diag)
{
    enum status status = begin(&r->env, r->op, diag);
    int64_t unused;

    arena_reset(r->env.arena);
    r->added = r->again = (struct jobs){.count = 0};
    r->cancelled = 0;
    if (writes(r->op, status))
        status = job_store_lock(&r->env, r->how->listener->name, &unused, diag);
    if (status == STATUS_OK)
        status = read_pages(r, streams, count, more, diag);
    if (writes(r->op, status))
        status = job_store_write(&r->env, JOB_INSERT, &r->added, diag);
    if (writes(r->op, status))
        status = job_store_write(&r->env, JOB_UPDATE_IF_SAME, &r->again, diag);
    status = end(&r->env, r->op, status, r->added.count + r->again.count, diag);
    if (status == STATUS_OK)
        r->op->cancelled += r->cancelled;
    return status;
}

enum status job_operate_replay(const struct typed_env *env,
                               struct job_operation *op,
                               const struct job_replay *how, struct diag *diag)
{
    const struct declaration *listener = how->listener;
    struct stream *streams = arena_alloc(env->arena,
                                         listener->ntypes * sizeof(*streams));
    struct replay r = {.env = *env, .op = op, .how = how};
    struct arena arena = ARENA_EMPTY;
    enum status status;
    size_t count = 0;
    bool more = true;

    for (size_t i = 0; i < listener->ntypes; i++) {
        const struct event_type *type = typed_find(env->types,
                                                   listener->types[i]);

        if (type != NULL && type->recorded &&
            (op->filter.type == NULL ||
             strcmp(op->filter.type, type->name) == 0))
            streams[count++] = (struct stream){
                .type = type, .start.stored_at = op->filter.search.since};
    }
    if (count == 0)
        return diag_set(diag, STATUS_USAGE,
                        "listener '%s' handles no %sevent type with recorded = "
                        "true, so there is nothing to replay",
                        listener->name, op->filter.type != NULL ? "such " : "");
    if (how->skips_cancelled)
        op->cancelled = 0; /* a repeated call finds the skipped jobs again */
    status = job_past_read(env, listener->name, &r.past, diag);
    r.env.arena = &arena;
    while (status == STATUS_OK && more)
        status = replay_page(&r, streams, count, &more, diag);
    arena_free(&arena);
    return status;
}
