#include "model/typed/job_unique.h"

#include "base/map.h"
#include "model/typed/job_cancelled.h"
#include "sql_statements.h"

#include <stdlib.h>

/* A list keeps this many finished jobs, because they can wait again: an
 * operator may retry them. */
#define FINISHED_MAX 8

/* A stored list consists of the ids of jobs, without separators. */
struct unique_list {
    struct text ids;    /* as stored */
    struct jobs stored; /* oldest first */
    struct jobs added;
};

static const struct db_column LOCK[] = {
    {"unique_text", DB_TEXT, DB_KEY},
    {"used_at", DB_TIMESTAMP, DB_SET},
};
static const struct db_column LIST[] = {
    {"unique_text", DB_TEXT, DB_KEY},
    {"job_ids", DB_TEXT, DB_SET},
};

static struct db_table *table_of(const struct typed_env *env,
                                 const struct db_column *columns, size_t count)
{
    struct db_table *table = arena_alloc(env->arena, sizeof(*table));

    *table = (struct db_table){env->names->table[TABLE_JOB_UNIQUES], columns,
                               count, DB_HOST};
    return table;
}

static int compare_texts(const void *a, const void *b)
{
    return text_compare(*(const struct text *)a, *(const struct text *)b);
}

static struct unique_list *list_of(const struct job_uniques *uniques,
                                   struct text text)
{
    const struct text *found = bsearch(&text, uniques->texts, uniques->count,
                                       sizeof(text), compare_texts);

    return &uniques->lists[found - uniques->texts];
}

/* NULL if these scripts do not know the job's listener. */
static const struct declaration *owner_of(const struct event_types *types,
                                          const struct job *job)
{
    for (size_t i = 0; i < types->nlisteners; i++)
        if (job_belongs_to(job->listener, &types->listeners[i]))
            return &types->listeners[i];
    return NULL;
}

void job_unique_want(const struct typed_env *env, struct job_uniques *uniques,
                     struct text text)
{
    if (text.data == NULL)
        return;
    uniques->texts = arena_grow(env->arena, uniques->texts, uniques->count,
                                sizeof(text));
    uniques->texts[uniques->count++] = text;
}

/* --- reading -------------------------------------------------------------- */

struct reading {
    struct arena *arena;
    struct job_uniques *uniques;
    struct text *ids; /* of all lists */
    size_t count;
};

static enum status take_list(void *arg, size_t index, struct db_rows *row,
                             struct diag *diag)
{
    struct reading *r = arg;
    const struct text ids = arena_copy(r->arena, db_get_text(row, 0));

    (void)diag;
    r->uniques->lists[index].ids = ids;
    for (size_t at = 0; at + UUID_TEXT_LEN <= ids.len; at += UUID_TEXT_LEN) {
        r->ids = arena_grow(r->arena, r->ids, r->count, sizeof(*r->ids));
        r->ids[r->count++] = arena_copy(
            r->arena, (struct text){ids.data + at, UUID_TEXT_LEN});
    }
    return STATUS_OK;
}

/* Appends the listed jobs that still exist. */
static enum status read_jobs(const struct typed_env *env,
                             struct job_uniques *uniques, struct jobs *jobs,
                             struct diag *diag)
{
    struct reading r = {.arena = env->arena, .uniques = uniques};
    struct db_value ids;
    enum status status;

    uniques->lists = arena_alloc_zero(env->arena,
                                      uniques->count * sizeof(*uniques->lists));
    status = db_lookup(env->db, table_of(env, LIST, 2), uniques->texts,
                       uniques->count, take_list, &r, diag);
    if (status != STATUS_OK || r.count == 0)
        return status;
    ids = db_texts(r.ids, r.count);
    return job_store_read(env, SQL(JOB_BY_IDS, ids), jobs, diag);
}

/* Replaces the waiting jobs by their locked, current rows. A running job is not
 * locked, because its handler may take long. */
static enum status lock_waiting(const struct typed_env *env, struct jobs *jobs,
                                struct diag *diag)
{
    struct jobs waiting = {.count = 0}, others = {.count = 0};
    struct db_value ids;

    for (size_t i = 0; i < jobs->count; i++)
        job_add(job_is_waiting(&jobs->items[i]) ? &waiting : &others,
                &jobs->items[i], env->arena);
    *jobs = others;
    if (waiting.count == 0)
        return STATUS_OK;
    ids = job_ids(&waiting, env->arena);
    return job_store_read(env, SQL(JOB_LOCK, ids), jobs, diag);
}

static void fill_lists(const struct typed_env *env, struct job_uniques *uniques,
                       const struct jobs *jobs)
{
    struct map places = MAP_EMPTY;
    bool added;

    for (size_t i = 0; i < jobs->count; i++)
        map_put(&places, typed_store_id(env->arena, &jobs->items[i].id),
                (int64_t)i, &added);
    for (size_t i = 0; i < uniques->count; i++) {
        struct unique_list *list = &uniques->lists[i];

        for (size_t at = 0; at + UUID_TEXT_LEN <= list->ids.len;
             at += UUID_TEXT_LEN) {
            int64_t place = map_get(
                &places, (struct text){list->ids.data + at, UUID_TEXT_LEN});

            if (place != MAP_ABSENT)
                job_add(&list->stored, &jobs->items[place], env->arena);
        }
    }
    map_free(&places);
}

enum status job_unique_open(const struct typed_env *env,
                            struct job_uniques *uniques, struct diag *diag)
{
    struct jobs jobs = {.count = 0};
    struct db_value *rows;
    size_t count = 0;
    enum status status;

    if (uniques->count == 0)
        return STATUS_OK;
    /* All transactions lock the texts in the same order. */
    qsort(uniques->texts, uniques->count, sizeof(struct text), compare_texts);
    rows = arena_alloc(env->arena, 2 * uniques->count * sizeof(*rows));
    for (size_t i = 0; i < uniques->count; i++) {
        if (count > 0 &&
            text_equal(uniques->texts[i], uniques->texts[count - 1]))
            continue;
        rows[2 * count] = db_text_value(uniques->texts[i]);
        rows[2 * count + 1] = db_timestamp(clock_now(env->clock));
        uniques->texts[count++] = uniques->texts[i];
    }
    uniques->count = count;
    status = db_queue_bulk(env->db, DB_UPSERT, table_of(env, LOCK, 2), rows,
                           count, -1, diag);
    if (status == STATUS_OK)
        status = read_jobs(env, uniques, &jobs, diag);
    if (status == STATUS_OK)
        status = lock_waiting(env, &jobs, diag);
    if (status == STATUS_OK)
        fill_lists(env, uniques, &jobs);
    return status;
}

enum status job_unique_find(const struct typed_env *env, struct text text,
                            struct jobs *jobs, struct diag *diag)
{
    struct job_uniques one = {.texts = &text, .count = 1};

    return read_jobs(env, &one, jobs, diag);
}

/* --- changing ------------------------------------------------------------- */

/* A NULL listener stands for all listeners. */
static bool waits_for(const struct job *job, const struct declaration *listener)
{
    return job_is_waiting(job) &&
           (listener == NULL || job_belongs_to(job->listener, listener));
}

static bool has_waiting(const struct jobs *jobs,
                        const struct declaration *listener)
{
    for (size_t i = 0; i < jobs->count; i++)
        if (waits_for(&jobs->items[i], listener))
            return true;
    return false;
}

static void move_waiting(const struct typed_env *env, struct jobs *from,
                         const struct declaration *listener, struct jobs *to)
{
    size_t kept = 0;

    for (size_t i = 0; i < from->count; i++) {
        if (!waits_for(&from->items[i], listener))
            from->items[kept++] = from->items[i];
        else
            job_add(to, &from->items[i], env->arena);
    }
    from->count = kept;
}

static void drop(const struct typed_env *env, struct job_uniques *uniques,
                 struct unique_list *list, const struct declaration *listener)
{
    move_waiting(env, &list->stored, listener, &uniques->dropped);
    move_waiting(env, &list->added, listener, &uniques->omitted);
}

void job_unique_add(const struct typed_env *env, struct job_uniques *uniques,
                    const struct declaration *listener, const struct job *job,
                    bool replace)
{
    struct unique_list *list = list_of(uniques, text_of(job->unique));

    if (replace)
        drop(env, uniques, list, listener);
    if (!has_waiting(&list->stored, listener) &&
        !has_waiting(&list->added, listener))
        job_add(&list->added, job, env->arena);
    else
        job_add(&uniques->omitted, job, env->arena);
}

void job_unique_cancel(const struct typed_env *env, struct job_uniques *uniques,
                       struct text text)
{
    drop(env, uniques, list_of(uniques, text), NULL);
}

/* --- writing -------------------------------------------------------------- */

static bool is_finished(const struct job *job)
{
    return job->status == JOB_DONE || job->status == JOB_FAILED;
}

static struct text format_list(const struct typed_env *env,
                               const struct unique_list *list)
{
    struct buffer out = BUFFER_EMPTY;
    size_t finished = 0;
    struct text ids;

    for (size_t i = 0; i < list->stored.count; i++)
        finished += is_finished(&list->stored.items[i]);
    for (size_t i = 0; i < list->stored.count; i++) {
        const struct job *job = &list->stored.items[i];

        if (!is_finished(job) || finished-- <= FINISHED_MAX)
            buffer_append_text(&out, typed_store_id(env->arena, &job->id));
    }
    for (size_t i = 0; i < list->added.count; i++)
        buffer_append_text(
            &out, typed_store_id(env->arena, &list->added.items[i].id));
    ids = arena_copy(env->arena, buffer_text(&out));
    buffer_free(&out);
    return ids;
}

static enum status write_lists(const struct typed_env *env,
                               const struct job_uniques *uniques,
                               struct diag *diag)
{
    struct db_value *changed = arena_alloc(env->arena, 3 * uniques->count *
                                                           sizeof(*changed));
    struct db_value *empty = changed + 2 * uniques->count;
    size_t nchanged = 0, nempty = 0;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < uniques->count; i++) {
        const struct text ids = format_list(env, &uniques->lists[i]);

        if (ids.len == 0) {
            empty[nempty++] = db_text_value(uniques->texts[i]);
        } else if (!text_equal(ids, uniques->lists[i].ids)) {
            changed[2 * nchanged] = db_text_value(uniques->texts[i]);
            changed[2 * nchanged++ + 1] = db_text_value(ids);
        }
    }
    if (nchanged > 0)
        status = db_queue_bulk(env->db, DB_UPDATE, table_of(env, LIST, 2),
                               changed, nchanged, -1, diag);
    if (status == STATUS_OK && nempty > 0)
        status = db_queue_bulk(env->db, DB_DELETE, table_of(env, LIST, 1),
                               empty, nempty, -1, diag);
    return status;
}

/* Whether other jobs may be held until this waiting job has run. */
static bool holds_key(const struct event_types *types, const struct job *job,
                      int64_t now)
{
    const struct declaration *owner = owner_of(types, job);

    return (job->status != JOB_SCHEDULED || job->due_at <= now) &&
           owner != NULL && job_limits_keys(owner);
}

enum status job_unique_close(const struct typed_env *env,
                             struct job_uniques *uniques, int64_t now,
                             struct jobs *added, struct diag *diag)
{
    struct jobs holders = {.count = 0};
    enum status status;

    if (uniques->count == 0)
        return STATUS_OK;
    for (size_t i = 0; i < uniques->count; i++)
        for (size_t j = 0; j < uniques->lists[i].added.count; j++)
            job_add(added, &uniques->lists[i].added.items[j], env->arena);
    for (size_t i = 0; i < uniques->dropped.count; i++)
        if (holds_key(env->types, &uniques->dropped.items[i], now))
            job_add(&holders, &uniques->dropped.items[i], env->arena);
    status = job_store_write(env, JOB_DELETE_IF_SAME, &uniques->dropped, diag);
    if (status == STATUS_OK)
        status = job_store_pass_keys(env, &holders, diag);
    if (status == STATUS_OK)
        status = job_cancelled_record(env, &uniques->dropped, diag);
    if (status == STATUS_OK)
        status = job_cancelled_record(env, &uniques->omitted, diag);
    return status == STATUS_OK ? write_lists(env, uniques, diag) : status;
}

enum status job_unique_delete(const struct typed_env *env, struct jobs *jobs,
                              struct diag *diag)
{
    struct job_uniques uniques = {.count = 0};
    enum status status = job_store_write(env, JOB_DELETE_IF_SAME, jobs, diag);

    for (size_t i = 0; i < jobs->count; i++)
        job_unique_want(env, &uniques, text_of(jobs->items[i].unique));
    if (status == STATUS_OK)
        status = job_unique_open(env, &uniques, diag);
    if (status != STATUS_OK || uniques.count == 0)
        return status;
    return write_lists(env, &uniques, diag);
}
