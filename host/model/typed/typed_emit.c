#include "model/typed/typed_emit.h"

#include "base/map.h"
#include "model/typed/job_subscription.h"
#include "model/typed/job_unique.h"
#include "store/topic/events/capture.h"
#include "store/topic/events/erased_events.h"
#include "store/topic/notify.h"

static enum status check_job(const struct event_types *types,
                             const struct event_type *type,
                             const struct append_job *job, struct diag *diag)
{
    const char *option = append_job_option(job);
    enum status status = append_job_check(job, diag);

    if (status != STATUS_OK || option == NULL)
        return status;
    if (!typed_has_jobs(types, type))
        return diag_set(diag, STATUS_INVALID,
                        "%s applies to jobs, and no deferred listener handles "
                        "\"%s\"; add one, or omit the option",
                        option, type->name);
    return STATUS_OK;
}

static enum status encode(const struct typed_env *env,
                          const struct event_type *type,
                          const struct append_event *from,
                          int64_t payload_limit, struct typed_event *event,
                          struct diag *diag)
{
    struct append_event plain = *from;
    enum status status = check_job(env->types, type, &from->job, diag);

    plain.job = (struct append_job){.priority = 0};
    if (status == STATUS_OK)
        status = capture_check(&plain, payload_limit, diag);
    if (status == STATUS_OK && from->revision != 0)
        status = diag_set(diag, STATUS_INVALID,
                          "a typed event has no revision; omit it");
    if (status != STATUS_OK)
        return status;
    event->rows = typed_rows_new(type->layout, env->arena);
    if (typed_encode(type->layout, from->payload, env->strict, env->arena,
                     event->rows, diag) != STATUS_OK ||
        typed_decode(type->layout, event->rows, env->arena,
                     &event->message.payload, diag) != STATUS_OK)
        return diag_append(diag, "; see event type \"%s\" (%s:%d)", type->name,
                           type->file, type->line);
    return STATUS_OK;
}

enum status typed_emit_check(const struct event_types *types, bool strict,
                             const struct append_event *event,
                             int64_t payload_limit, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = {
        .types = types, .strict = strict, .arena = &arena};
    struct typed_event encoded;
    const enum status status = encode(&env, typed_find(types, event->type),
                                      event, payload_limit, &encoded, diag);

    arena_free(&arena);
    return status;
}

enum status typed_emit_make(const struct typed_env *env,
                            const struct event_type *type,
                            const struct append_event *from,
                            int64_t payload_limit, struct typed_event *event,
                            struct diag *diag)
{
    int64_t now = clock_now(env->clock);

    *event = (struct typed_event){.type = type,
                                  .own_id = from->has_id &&
                                            typed_is_stored(env->types, type),
                                  .own_time = from->has_occurred_at,
                                  .job = from->job};
    event->job.unique = arena_copy(env->arena, from->job.unique);
    event->message = (struct message){
        .id = from->has_id ? from->id : uuid_v7(env->ids, now),
        .key = arena_copy(env->arena, from->key),
        .type = text_of(type->name),
        .metadata = arena_copy(env->arena, from->metadata),
        .occurred_at = from->has_occurred_at || from->occurred_at != 0
                           ? from->occurred_at
                           : now,
        .occurred_nanos = from->occurred_nanos,
        .sequence = MESSAGE_NO_SEQUENCE,
    };
    return encode(env, type, from, payload_limit, event, diag);
}

enum status typed_emit_cancel(const struct typed_env *env, struct text unique,
                              struct typed_event *entry, struct diag *diag)
{
    *entry = (struct typed_event){.job.unique = arena_copy(env->arena, unique),
                                  .cancels = true,
                                  .repeated = true};
    return append_job_check(&entry->job, diag);
}

/* Metadata is not compared: a repeated request has a new trace and cause. */
static bool is_same(const struct typed_event *event, const struct message *b)
{
    const struct message *a = &event->message;

    return text_equal(a->payload, b->payload) && text_equal(a->key, b->key) &&
           (!event->own_time || (a->occurred_at == b->occurred_at &&
                                 a->occurred_nanos == b->occurred_nanos));
}

static const struct typed_event *earlier(const struct typed_event *from,
                                         const struct typed_event *event)
{
    for (; from < event; from++)
        if (from->type == event->type &&
            uuid_equal(&from->message.id, &event->message.id))
            return from;
    return NULL;
}

/* An event that differs from the stored one is a repeat only if an erasure has
 * changed the stored one. */
static enum status refuse_unless_erased(const struct typed_env *env,
                                        const struct typed_event *event,
                                        struct diag *diag)
{
    const struct text id = typed_store_id(env->arena, &event->message.id);
    bool erased = false;
    enum status status = erased_events_find(
        env->db, env->names->table[TABLE_ERASED_EVENTS], &id, 1, &erased, diag);

    if (status != STATUS_OK || erased)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "the %s event %s is already stored with different data; "
                    "use a new id",
                    event->type->name, id.data);
}

enum status typed_emit_compare(const struct typed_env *env,
                               struct typed_event *events, size_t first,
                               size_t count, size_t *bad, struct diag *diag)
{
    struct typed_event *stored = arena_alloc_zero(
        env->arena, (count - first) * sizeof(*stored) + 1);
    struct map seen = MAP_EMPTY;
    enum status status;

    for (size_t i = first; i < count; i++) {
        stored[i - first].type = events[i].own_id ? events[i].type : NULL;
        stored[i - first].message.id = events[i].message.id;
    }
    status = typed_store_load(env, stored, count - first, diag);
    for (size_t i = first; status == STATUS_OK && i < count; i++) {
        const struct typed_event *other = &stored[i - first];
        struct typed_event *event = &events[i];
        int64_t start;
        bool added;

        if (!event->own_id)
            continue;
        start = map_put(&seen, uuid_bytes(&event->message.id), (int64_t)i,
                        &added);
        if (other->rows->count == 0)
            other = earlier(first > 0 ? events : events + start, event);
        /* After this check, a concurrent emit of the same id must cause a
         * conflict, because the listeners may already have run. */
        event->own_id = false;
        event->repeated = other != NULL;
        if (other == NULL || is_same(event, &other->message))
            continue;
        status = refuse_unless_erased(env, event, diag);
        if (status == STATUS_REFUSED)
            *bad = i;
    }
    map_free(&seen);
    return status;
}

static void add_job(const struct typed_env *env,
                    const struct typed_event *event,
                    const struct declaration *listener, int64_t now,
                    struct job_uniques *uniques, struct jobs *jobs)
{
    const struct message *m = &event->message;
    const struct typed_entry entry = {
        m->id, now, m->key, (int64_t)(m->payload.len + m->metadata.len)};
    struct job job = job_make(env, listener->name, event->type, &entry, now);

    job_mark(&job, event);
    job.created_at = append_job_due(&event->job, now);
    job.priority = event->job.priority;
    job.unique = event->job.unique.data;
    job_set(&job, job.created_at > now ? JOB_SCHEDULED : JOB_PENDING,
            job.created_at);
    if (job.unique != NULL)
        job_unique_add(env, uniques, listener, &job, event->job.replace);
    else
        job_add(jobs, &job, env->arena);
}

/* An emitter on the former release creates a renamed listener's job only under
 * the new name. */
static bool is_renamed(const struct declaration *d, const char *type,
                       const struct job_subscriptions *owed)
{
    JOB_SUBSCRIPTION_EACH (s, owed, true)
        if (strcmp(s->type, type) == 0 && job_belongs_to(d->name, &s->listener))
            return true;
    return false;
}

static void add_jobs(const struct typed_env *env,
                     const struct typed_event *event,
                     const struct job_subscriptions *owed, int64_t now,
                     struct job_uniques *uniques, struct jobs *jobs)
{
    for (size_t i = 0; i < env->types->nlisteners; i++) {
        const struct declaration *d = &env->types->listeners[i];

        if (d->delivery.mode == DELIVERY_DEFERRED &&
            declaration_reads(d, event->message.type) &&
            !is_renamed(d, event->type->name, owed))
            add_job(env, event, d, now, uniques, jobs);
    }
    JOB_SUBSCRIPTION_EACH (s, owed, true)
        if (strcmp(s->type, event->type->name) == 0)
            add_job(env, event, &s->listener, now, uniques, jobs);
}

/* Appends the jobs to insert, and deletes the replaced and cancelled ones. */
static enum status plan_jobs(const struct typed_env *env,
                             const struct typed_event *events, size_t count,
                             const struct job_subscriptions *owed, int64_t now,
                             struct jobs *jobs, struct diag *diag)
{
    struct job_uniques uniques = {.count = 0};
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (events[i].cancels || !events[i].repeated)
            job_unique_want(env, &uniques, events[i].job.unique);
    status = job_unique_open(env, &uniques, diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < count; i++) {
        if (events[i].cancels)
            job_unique_cancel(env, &uniques, events[i].job.unique);
        else if (!events[i].repeated)
            add_jobs(env, &events[i], owed, now, &uniques, jobs);
    }
    return job_unique_close(env, &uniques, now, jobs, diag);
}

enum status typed_emit_write(const struct typed_env *env,
                             const struct typed_event *events, size_t count,
                             struct diag *diag)
{
    struct jobs jobs = {.count = 0};
    struct job_subscriptions owed;
    int64_t now;
    /* Read the database's clock, because an estimate could reorder the jobs of
     * consecutive emitters. */
    enum status status = job_subscription_read_owed(env, &owed, &now, diag);

    if (status != STATUS_OK)
        return status;
    now = clock_shift(env->clock, now);
    status = plan_jobs(env, events, count, &owed, now, &jobs, diag);
    if (status == STATUS_OK)
        status = typed_store_insert(env, events, count, now, diag);
    if (status == STATUS_OK)
        status = job_store_write(env, JOB_INSERT, &jobs, diag);
    if (status == STATUS_OK && env->notify && jobs.count > 0)
        status = notify_send(env->db, diag);
    if (status == STATUS_OK)
        status = db_flush(env->db, NULL, diag);
    if (status == STATUS_UNIQUE)
        status = diag->status = STATUS_CONFLICT;
    return status;
}
