#include "feature/jobs/job_view.h"

#include "base/sizes.h"
#include "feature/jobs/job_calls.h"
#include "feature/jobs/job_lookup.h"
#include "feature/jobs/job_upkeep.h"
#include "model/typed/job_unique.h"
#include "sql_statements.h"

#include <stdlib.h>

static enum job_status shown(const struct event_types *types,
                             const char *listener, enum job_status stored)
{
    if (stored < JOB_BLOCKED && types != NULL &&
        job_listener_named(types, listener) == NULL)
        return JOB_BLOCKED;
    return stored < JOB_RUNNING && stored != JOB_SCHEDULED ? JOB_PENDING
                                                           : stored;
}

const char *job_view_status(const struct event_types *types,
                            const struct job *job)
{
    return job_status_word(shown(types, job->listener, job->status));
}

struct walk {
    struct typed_env env;
    const struct job_filter *filter;
    job_view_fn fn;
    void *arg;
};

static bool fits(const char *wanted, const char *actual)
{
    return wanted == NULL || (actual != NULL && strcmp(wanted, actual) == 0);
}

static bool in_range(const struct walk *w, const struct job *job)
{
    const struct declaration *d = job_listener_named(w->env.types,
                                                     job->listener);

    return (fits(w->filter->listener, job->listener) ||
            (d != NULL && fits(w->filter->listener, d->name))) &&
           fits(w->filter->status, job_view_status(w->env.types, job));
}

/* A job whose event is unreadable does not match. */
static enum status keep_payloads(const struct walk *w, struct jobs *jobs,
                                 struct diag *diag)
{
    struct typed_event *events;
    size_t kept = 0;
    enum status status;

    if (w->env.types == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "--payload needs the scripts, which do not load; see "
                        "`moontide check`");
    status = job_calls_events(&w->env, jobs, &events, diag);
    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++)
        if (search_in_json(w->filter->payload, events[i].message.payload))
            jobs->items[kept++] = jobs->items[i];
    jobs->count = kept;
    return status;
}

static enum status offer(const struct walk *w, struct jobs *jobs,
                         struct diag *diag)
{
    const struct job_filter *f = w->filter;
    enum status status = STATUS_OK;
    size_t kept = 0;

    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];
        const struct text fields[] = {text_of(job->key), text_of(job->type),
                                      text_of(job->error)};

        if (in_range(w, job) &&
            search_matches(&f->search, job->created_at, fields, 3) &&
            fits(f->type, job->type) && fits(f->key, job->key) &&
            (f->id == NULL ||
             fits(f->id, typed_store_id(w->env.arena, &job->id).data)) &&
            (f->unique == NULL || f->status != NULL ||
             job->status != JOB_DONE) &&
            (f->skip_retried_at == 0 ||
             job->retried_at != f->skip_retried_at) &&
            (f->event == NULL ||
             fits(f->event, typed_store_id(w->env.arena, &job->event_id).data)))
            jobs->items[kept++] = *job;
    }
    jobs->count = kept;
    if (kept > 0 && f->payload != NULL)
        status = keep_payloads(w, jobs, diag);
    return status == STATUS_OK && jobs->count > 0
               ? w->fn(w->arg, &w->env, jobs, diag)
               : status;
}

static enum status walk_range(const struct walk *w, struct job after,
                              struct diag *diag)
{
    enum status status = STATUS_OK;
    bool more = in_range(w, &after);

    while (status == STATUS_OK && more &&
           (w->filter->done == NULL || !*w->filter->done)) {
        struct jobs jobs = {.count = 0};

        arena_reset(w->env.arena);
        status = job_store_page(&w->env, &after, &jobs, diag);
        more = jobs.count == SIZE(TYPED_PAGE_ROWS);
        if (more) {
            after.due_at = jobs.items[jobs.count - 1].due_at;
            after.id = jobs.items[jobs.count - 1].id;
        }
        if (status == STATUS_OK)
            status = offer(w, &jobs, diag);
    }
    return status;
}

enum status job_view_each(const struct typed_env *env,
                          const struct job_filter *filter, job_view_fn fn,
                          void *arg, struct diag *diag)
{
    struct job_filter by_row = *filter;
    struct walk w = {.env = *env, .filter = &by_row, .fn = fn, .arg = arg};
    int last = filter->status != NULL ? JOB_DONE : JOB_FAILED;
    struct arena arena = ARENA_EMPTY;
    struct job_heads heads;
    enum status status = job_store_heads(env, &heads, diag);

    if (status == STATUS_OK && heads.count > 0 && filter->id != NULL)
        status = job_lookup_row_id(env, &by_row.id, diag);
    if (status == STATUS_OK && heads.count > 0 && filter->unique != NULL) {
        struct jobs jobs = {.count = 0};

        status = job_unique_find(env, text_of(filter->unique), &jobs, diag);
        return status == STATUS_OK ? offer(&w, &jobs, diag) : status;
    }
    if (status == STATUS_OK && heads.count > 0 &&
        (filter->id != NULL || filter->event != NULL)) {
        const struct text id = text_of(filter->id != NULL ? by_row.id
                                                          : filter->event);
        struct jobs jobs = {.count = 0};

        status = job_store_read(
            env,
            DB_BIND(filter->id != NULL ? SQL_JOB_BY_IDS : SQL_JOB_BY_EVENTS,
                    db_texts(&id, 1)),
            &jobs, diag);
        return status == STATUS_OK ? offer(&w, &jobs, diag) : status;
    }
    w.env.arena = &arena;
    /* Visit pending jobs last, because deleting a job can make its successor
     * pending. */
    for (size_t i = 0; i < heads.count; i++)
        for (int s = last; status == STATUS_OK && s >= JOB_PENDING; s--)
            status = walk_range(
                &w,
                (struct job){.listener = heads.items[i].listener,
                             .status = (enum job_status)s,
                             .due_at = JOB_EARLIEST},
                diag);
    arena_free(&arena);
    return status;
}

static int by_creation(const void *left, const void *right)
{
    const struct job *a = left, *b = right;

    if (a->created_at != b->created_at)
        return a->created_at < b->created_at ? -1 : 1;
    return memcmp(&a->id, &b->id, sizeof(a->id));
}

/* Orders the jobs, and keeps one more than the page holds. */
static void trim(struct job_page *page)
{
    struct jobs *jobs = &page->jobs;
    size_t kept = 0;

    if (jobs->count > 0)
        qsort(jobs->items, jobs->count, sizeof(*jobs->items), by_creation);
    /* A job that changed its status between two queries was read twice. */
    for (size_t i = 0; i < jobs->count && kept <= page->limit; i++)
        if (kept == 0 ||
            by_creation(&jobs->items[kept - 1], &jobs->items[i]) != 0)
            jobs->items[kept++] = jobs->items[i];
    jobs->count = kept;
}

struct collector {
    struct job_page *page;
    struct arena *arena;
};

static enum status collect(void *arg, const struct typed_env *env,
                           struct jobs *jobs, struct diag *diag)
{
    const struct collector *c = arg;
    struct job_page *page = c->page;
    const struct job after = {.created_at = page->after_time,
                              .id = page->after_id};
    const bool full = page->jobs.count > page->limit;

    (void)env, (void)diag;
    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];

        if (by_creation(job, &after) > 0 &&
            (!full || by_creation(job, &page->jobs.items[page->limit]) < 0))
            job_keep(job_add(&page->jobs, job, c->arena), c->arena);
    }
    page->total += (int64_t)jobs->count;
    trim(page);
    return STATUS_OK;
}

struct ids {
    struct arena *arena;
    struct text *items;
    size_t count;
};

static enum status take_id(void *arg, struct db_rows *row, struct diag *diag)
{
    struct ids *ids = arg;

    (void)diag;
    ids->items = arena_grow(ids->arena, ids->items, ids->count,
                            sizeof(*ids->items));
    ids->items[ids->count++] = arena_copy(ids->arena, db_get_text(row, 0));
    return STATUS_OK;
}

/* Adds the first matches of one listener and stored status to the page. */
static enum status read_range(const struct walk *w, const struct job *range,
                              struct job_page *page, struct diag *diag)
{
    const struct typed_env *env = &w->env;
    struct db_value list, params[] = {db_string(range->listener),
                                      db_string(job_status_word(range->status)),
                                      db_string(w->filter->type),
                                      db_string(w->filter->key),
                                      [7] = db_timestamp(page->after_time),
                                      db_uuid(page->after_id),
                                      db_integer((int64_t)page->limit + 1)};
    struct ids ids = {.arena = env->arena};
    int64_t total = 0;
    bool found;
    enum status status;

    search_bind(&w->filter->search, params + 4);
    status = db_rows_each(env->db,
                          DB_BIND_N(range->status == JOB_SCHEDULED
                                        ? SQL_JOB_LIST_SCHEDULED
                                        : SQL_JOB_LIST,
                                    params, 10),
                          take_id, &ids, diag);
    if (status == STATUS_OK && page->counts)
        status = db_query_int64(env->db, DB_BIND_N(SQL_JOB_MATCHES, params, 7),
                                &total, &found, diag);
    page->total += total;
    if (status != STATUS_OK || ids.count == 0)
        return status;
    list = db_texts(ids.items, ids.count);
    return job_store_read(env, SQL(JOB_BY_IDS, list), &page->jobs, diag);
}

static enum status read_ranges(const struct walk *w, struct job_page *page,
                               struct diag *diag)
{
    int last = w->filter->status != NULL ? JOB_DONE : JOB_FAILED;
    struct job_heads heads;
    enum status status = job_store_heads(&w->env, &heads, diag);

    for (size_t i = 0; i < heads.count; i++)
        for (int s = JOB_PENDING; status == STATUS_OK && s <= last; s++) {
            const struct job range = {.listener = heads.items[i].listener,
                                      .status = (enum job_status)s};

            if (in_range(w, &range))
                status = read_range(w, &range, page, diag);
        }
    return status;
}

enum status job_view_page(const struct typed_env *env,
                          const struct job_filter *filter,
                          struct job_page *page, struct diag *diag)
{
    const struct walk w = {.env = *env, .filter = filter};
    struct collector collector = {page, env->arena};
    enum status status = filter->id != NULL || filter->event != NULL ||
                                 filter->unique != NULL ||
                                 filter->payload != NULL
                             ? job_view_each(env, filter, collect, &collector,
                                             diag)
                             : read_ranges(&w, page, diag);

    trim(page);
    page->more = page->jobs.count > page->limit;
    page->jobs.count -= page->more;
    return status;
}

enum status job_view_counts(const struct typed_env *env,
                            struct job_counts *counts, struct diag *diag)
{
    struct job_heads heads;
    enum status status = job_store_heads(env, &heads, diag);

    *counts = (struct job_counts){
        arena_alloc(env->arena, heads.count * sizeof(*counts->items) + 1), 0};
    for (size_t i = 0; status == STATUS_OK && i < heads.count; i++) {
        const struct job_head *head = &heads.items[i];
        const struct declaration *d = job_listener_named(env->types,
                                                         head->listener);
        int64_t sum[JOB_DONE] = {0}, oldest = 0;

        if (head->due_at[JOB_PENDING] != JOB_NEVER)
            status = job_store_oldest(env, head->listener, &oldest, diag);
        for (enum job_status s = 0; status == STATUS_OK && s < JOB_DONE; s++) {
            int64_t count = 0;

            if (head->due_at[s] != JOB_NEVER)
                status = job_store_count(env, head->listener, s, &count, diag);
            sum[shown(env->types, head->listener, s)] += count;
        }
        if (job_upkeep_has_jobs(head) ||
            (d != NULL && fits(d->name, head->listener)))
            counts->items[counts->count++] = (struct job_count){
                head->listener,   sum[JOB_PENDING], sum[JOB_SCHEDULED],
                sum[JOB_RUNNING], sum[JOB_FAILED],  sum[JOB_BLOCKED],
                oldest,           head->paused,     head};
    }
    return status;
}

static void count_members(struct result *r, const void *value)
{
    const struct job_count *count = value;

    result_string(r, "listener", count->listener);
    result_integer(r, "pending", count->pending);
    result_integer(r, "scheduled", count->scheduled);
    result_integer(r, "running", count->running);
    result_integer(r, "failed", count->failed);
    result_integer(r, "blocked", count->blocked);
    result_time(r, "oldest_at|null", count->oldest_at);
    result_bool(r, "paused", count->paused);
}

void job_view_counts_member(struct result *r, const void *value)
{
    const struct job_counts *counts = value;

    result_list(r, "jobs", RESULT_AS("JobCount", *counts->items, count_members),
                counts->items, counts->count);
}
