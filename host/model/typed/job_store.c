#include "model/typed/job_store.h"

#include "base/sizes.h"
#include "driver/db/db_queue_query.h"
#include "engine/rows/deadline.h"
#include "model/cause.h"
#include "sql_statements.h"

static const char *const STATUSES[] = {"pending",   "delayed", "held",
                                       "scheduled", "failing", "running",
                                       "blocked",   "failed",  "done"};

const char *job_status_word(enum job_status status)
{
    return STATUSES[status];
}

struct job *job_add(struct jobs *jobs, const struct job *job,
                    struct arena *arena)
{
    jobs->items = arena_grow(arena, jobs->items, jobs->count, sizeof(*job));
    jobs->items[jobs->count] = *job;
    return &jobs->items[jobs->count++];
}

void job_keep(struct job *job, struct arena *arena)
{
    job->listener = arena_string(arena, text_of(job->listener));
    job->type = arena_string(arena, text_of(job->type));
    job->key = arena_string(arena, text_of(job->key));
    job->error = arena_string(arena, text_of(job->error));
    job->trace = arena_string(arena, text_of(job->trace));
    job->unique = arena_string(arena, text_of(job->unique));
    job->gave_up = arena_string(arena, text_of(job->gave_up));
    job->errors = arena_string(arena, text_of(job->errors));
}

struct job job_make(const struct typed_env *env, const char *listener,
                    const struct event_type *type,
                    const struct typed_entry *event, int64_t now)
{
    return (struct job){
        .id = uuid_v7(env->ids, now),
        .listener = listener,
        .type = type->name,
        .event_id = event->id,
        .size = event->size,
        .key = event->key.data,
        .created_at = now,
        .due_at = now,
    };
}

/* XOR keeps the listeners of one event distinct. A writer may give one id to
 * events of several types, whereas a cause already includes the type. */
void job_mark(struct job *job, const struct typed_event *event)
{
    const struct uuid listener = uuid_v5(&(struct uuid){{0}},
                                         text_of(job->listener));
    const bool has_cause = event->stamped || event->cause_bits != 0;
    const struct uuid handler = has_cause
                                    ? listener
                                    : uuid_v5(&listener, text_of(job->type));
    const struct uuid context = event->stamped ? cause_of_stamp(&job->event_id)
                                               : job->event_id;

    job->id = cause_mark(job->id, &context,
                         cause_bits(&handler) ^ event->cause_bits);
}

/* Unlike `created_at`, the time in a job's id never changes. */
static int64_t time_of(const struct uuid *id)
{
    int64_t ms = 0;

    for (size_t i = 0; id->bytes[6] >> 4 == 7 && i < 6; i++)
        ms = ms << 8 | id->bytes[i];
    return ms * 1000;
}

struct uuid job_delivery_id(const struct job *job,
                            const struct installation *installation)
{
    const struct uuid stamp = cause_of_stamp(&job->event_id);
    const struct uuid space = installation_space(installation,
                                                 time_of(&job->id));
    struct uuid id = job->id;

    if (uuid_equal(&id, &job->event_id)) /* the message id of a saga's call */
        return id;
    if (!cause_of_mark(&job->id, &stamp, &space, &id))
        (void)cause_of_mark(&job->id, &job->event_id, &space, &id);
    return id;
}

static bool is_queued(enum job_status status)
{
    return status == JOB_PENDING || status == JOB_HELD || status == JOB_BLOCKED;
}

void job_set(struct job *job, enum job_status status, int64_t time)
{
    job->status = status;
    job->due_at = is_queued(status)
                      ? job->created_at + job->priority * JOB_PRIORITY_US
                      : time;
}

bool job_is_waiting(const struct job *job)
{
    return is_queued(job->status) || job->status == JOB_DELAYED ||
           job->status == JOB_SCHEDULED;
}

bool job_is_expired(const struct job *job, const struct declaration *listener,
                    int64_t now)
{
    int64_t age = now -
                  (job->retried_at != 0 ? job->retried_at : job->created_at);

    return listener->delivery.max_age_us > 0 &&
           age > listener->delivery.max_age_us;
}

bool job_limits_keys(const struct declaration *listener)
{
    return listener->delivery.ordered || listener->delivery.key_concurrency > 0;
}

bool job_belongs_to(const char *name, const struct declaration *listener)
{
    for (size_t i = 0; i < listener->delivery.nformer; i++)
        if (text_equal(listener->delivery.former[i], text_of(name)))
            return true;
    return listener->delivery.mode == DELIVERY_DEFERRED &&
           strcmp(listener->name, name) == 0;
}

const struct declaration *job_listener_named(const struct event_types *types,
                                             const char *name)
{
    for (size_t i = 0; types != NULL && i < types->nlisteners; i++)
        if (job_belongs_to(name, &types->listeners[i]))
            return &types->listeners[i];
    return NULL;
}

struct db_value job_ids(const struct jobs *jobs, struct arena *arena)
{
    struct text *ids = arena_alloc(arena, jobs->count * sizeof(*ids) + 1);

    for (size_t i = 0; i < jobs->count; i++)
        ids[i] = typed_store_id(arena, &jobs->items[i].id);
    return db_texts(ids, jobs->count);
}

/* --- reading -------------------------------------------------------------- */

struct reading {
    struct arena *arena;
    void *list;
};

/* For a queued query, which outlives its caller's frame. */
static struct reading *reading_new(const struct typed_env *env, void *list)
{
    struct reading *reading = arena_alloc(env->arena, sizeof(*reading));

    *reading = (struct reading){env->arena, list};
    return reading;
}

static int64_t time_or(struct db_rows *row, size_t column, int64_t otherwise)
{
    return db_is_null(row, column) ? otherwise : db_get_timestamp(row, column);
}

static enum status take_job(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *r = arg;
    struct job job = {
        .id = db_get_uuid(row, 0),
        .listener = arena_string(r->arena, db_get_text(row, 1)),
        .type = arena_string(r->arena, db_get_text(row, 2)),
        .event_id = db_get_uuid(row, 3),
        .size = db_get_int64(row, 4),
        .key = arena_string(r->arena, db_get_text(row, 5)),
        .created_at = db_get_timestamp(row, 6),
        .due_at = db_get_timestamp(row, 8),
        .attempts = (int)db_get_int64(row, 9),
        .error = arena_string(r->arena, db_get_text(row, 11)),
        .attempted_at = time_or(row, 12, 0),
        .retried_at = time_or(row, 13, 0),
        .priority = (int)db_get_int64(row, 14),
        .unique = arena_string(r->arena, db_get_text(row, 15)),
        .gave_up = arena_string(r->arena, db_get_text(row, 16)),
        .hook_tries = (int)db_get_int64(row, 17),
        .trace = arena_string(r->arena, db_get_text(row, 18)),
        .lock_waits = (int)db_get_int64(row, 19),
        .confirmed_calls = (int)db_get_int64(row, 20),
        .lease_expired = db_get_bool(row, 21),
    };

    if (!db_is_null(row, 10))
        job.token = db_get_uuid(row, 10);
    while (!text_equal(db_get_text(row, 7), text_of(STATUSES[job.status])))
        if (job.status++ == JOB_DONE)
            return diag_set(diag, STATUS_PERMANENT,
                            "a job of '%s' has an unknown status",
                            job.listener);
    job.read_as = job.status;
    job.has_failed = job.error != NULL || job.gave_up != NULL;
    job_add(r->list, &job, r->arena);
    return STATUS_OK;
}

enum status job_store_read(const struct typed_env *env,
                           struct db_statement statement, struct jobs *jobs,
                           struct diag *diag)
{
    struct reading reading = {env->arena, jobs};

    return db_rows_each(env->db, statement, take_job, &reading, diag);
}

static enum status send_queued(const struct typed_env *env, enum status queued,
                               struct diag *diag)
{
    return queued == STATUS_OK ? db_flush(env->db, NULL, diag) : queued;
}

enum status job_store_queue_take(const struct typed_env *env,
                                 const char *listener, enum job_status status,
                                 int64_t until, int64_t limit,
                                 struct jobs *jobs, struct diag *diag)
{
    return db_queue_query(env->db,
                          SQL(JOB_TAKE, db_string(listener),
                              db_string(STATUSES[status]), db_timestamp(until),
                              db_integer(limit)),
                          take_job, reading_new(env, jobs), -1, diag);
}

enum status job_store_take(const struct typed_env *env, const char *listener,
                           enum job_status status, int64_t until, int64_t limit,
                           struct jobs *jobs, struct diag *diag)
{
    return send_queued(
        env,
        job_store_queue_take(env, listener, status, until, limit, jobs, diag),
        diag);
}

static enum status read_after(const struct typed_env *env,
                              const struct job *after, int64_t limit,
                              struct jobs *jobs, struct diag *diag)
{
    return job_store_read(env,
                          SQL(JOB_PAGE, db_string(after->listener),
                              db_string(STATUSES[after->status]),
                              db_timestamp(after->due_at), db_uuid(after->id),
                              db_integer(limit)),
                          jobs, diag);
}

enum status job_store_page(const struct typed_env *env, const struct job *after,
                           struct jobs *jobs, struct diag *diag)
{
    return read_after(env, after, SIZE(TYPED_PAGE_ROWS), jobs, diag);
}

/* Reads the first job of each priority that is in use. */
enum status job_store_oldest(const struct typed_env *env, const char *listener,
                             int64_t *oldest_at, struct diag *diag)
{
    struct job after = {.listener = listener, .due_at = JOB_EARLIEST};

    *oldest_at = 0;
    for (;;) {
        struct jobs first = {.count = 0};
        enum status status = read_after(env, &after, 1, &first, diag);

        if (status != STATUS_OK || first.count == 0)
            return status;
        if (*oldest_at == 0 || first.items->created_at < *oldest_at)
            *oldest_at = first.items->created_at;
        after.due_at = first.items->due_at + JOB_PRIORITY_US / 2;
    }
}

enum status job_store_queue_count(const struct typed_env *env,
                                  const char *listener, enum job_status status,
                                  int64_t *count, struct diag *diag)
{
    const struct db_value params[] = {db_string(listener),
                                      db_string(STATUSES[status])};

    *count = 0;
    return db_queue_query(env->db, DB_BIND_ALL(SQL_JOB_COUNT, params),
                          db_queue_query_int64, count, -1, diag);
}

enum status job_store_count(const struct typed_env *env, const char *listener,
                            enum job_status status, int64_t *count,
                            struct diag *diag)
{
    return send_queued(
        env, job_store_queue_count(env, listener, status, count, diag), diag);
}

static enum status take_head(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *r = arg;
    struct job_heads *heads = r->list;
    struct job_head head = {
        .listener = arena_string(r->arena, db_get_text(row, 0)),
        .paused = !db_is_null(row, JOB_DONE + 1),
        .rate_at = time_or(row, JOB_DONE + 2, 0)};

    (void)diag;
    for (size_t i = 0; i < JOB_DONE; i++)
        head.due_at[i] = time_or(row, i + 1, JOB_NEVER);
    heads->items = arena_grow(r->arena, heads->items, heads->count,
                              sizeof(head));
    heads->items[heads->count++] = head;
    return STATUS_OK;
}

enum status job_store_queue_heads(const struct typed_env *env,
                                  struct job_heads *heads, int64_t tag,
                                  struct diag *diag)
{
    *heads = (struct job_heads){.count = 0};
    return db_queue_query(env->db, SQL(JOB_HEADS), take_head,
                          reading_new(env, heads), tag, diag);
}

enum status job_store_heads(const struct typed_env *env,
                            struct job_heads *heads, struct diag *diag)
{
    struct reading reading = {env->arena, heads};

    *heads = (struct job_heads){.count = 0};
    return db_rows_each(env->db, SQL(JOB_HEADS), take_head, &reading, diag);
}

enum status job_store_events(const struct typed_env *env,
                             const struct jobs *jobs,
                             struct typed_event **events, struct diag *diag)
{
    *events = arena_alloc_zero(env->arena, jobs->count * sizeof(**events) + 1);
    for (size_t i = 0; i < jobs->count; i++) {
        (*events)[i].type = typed_find(env->types,
                                       text_of(jobs->items[i].type));
        (*events)[i].message.id = jobs->items[i].event_id;
    }
    return typed_store_load(env, *events, jobs->count, diag);
}

static enum status take_time(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = time_or(row, 0, 0);
    return STATUS_OK;
}

enum status job_store_queue_lock(const struct typed_env *env,
                                 const char *listener, int64_t *rate_at,
                                 struct diag *diag)
{
    *rate_at = 0;
    return db_queue_query(env->db, SQL(JOB_LISTENER_LOCK, db_string(listener)),
                          take_time, rate_at, -1, diag);
}

enum status job_store_lock(const struct typed_env *env, const char *listener,
                           int64_t *rate_at, struct diag *diag)
{
    return send_queued(env, job_store_queue_lock(env, listener, rate_at, diag),
                       diag);
}

enum status job_store_now(const struct typed_env *env, int64_t *now,
                          struct diag *diag)
{
    return deadline_clock(env->db, env->clock, now, diag);
}

/* --- writing -------------------------------------------------------------- */

#define COLUMNS_MAX 16

struct row {
    struct db_column *columns;
    struct db_value *values;
    size_t count;
};

static void put(struct row *row, enum db_role role, const char *name,
                enum db_type type, struct db_value value)
{
    row->columns[row->count] = (struct db_column){name, type, role};
    row->values[row->count++] = value;
}

static void put_time(struct row *row, const char *name, int64_t time)
{
    put(row, DB_SET, name, DB_TIMESTAMP,
        time != 0 ? db_timestamp(time) : db_null());
}

/* Most jobs have no options and never fail. Their statements omit the columns
 * for both, which keeps them small. */
static bool are_plain(enum job_write how, const struct jobs *jobs)
{
    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];

        if (how == JOB_INSERT ? job->priority != 0 || job->unique != NULL
                              : job->has_failed)
            return false;
    }
    return true;
}

static void put_failure(struct row *row, const struct job *job)
{
    put(row, DB_SET, "last_error", DB_TEXT, db_string(job->error));
    put(row, DB_SET, "stack_trace", DB_TEXT, db_string(job->trace));
    put(row, DB_SET, "gave_up", DB_TEXT,
        db_string(job->status != JOB_FAILED ? job->gave_up : NULL));
    put(row, DB_SET, "hook_tries", DB_INT64, db_integer(job->hook_tries));
    put(row, DB_SET, "lock_waits", DB_INT64, db_integer(job->lock_waits));
    put(row, DB_SET, "confirmed_calls", DB_INT64,
        db_integer(job->confirmed_calls));
    put(row, DB_SET, "lease_expired", DB_BOOL, db_boolean(job->lease_expired));
}

static void put_job(struct row *row, enum job_write how, bool plain,
                    const struct job *job)
{
    put(row, DB_KEY, "id", DB_UUID, db_uuid(job->id));
    if (how == JOB_UPDATE_IF_OWNED)
        put(row, DB_GUARD, "claim_token", DB_UUID, db_uuid(job->token));
    if (how == JOB_UPDATE_IF_SAME || how == JOB_DELETE_IF_SAME)
        put(row, DB_GUARD, "status", DB_TEXT,
            db_string(STATUSES[job->read_as]));
    if (how == JOB_DELETE_IF_SAME)
        return;
    put(row, DB_SET, "status", DB_TEXT, db_string(STATUSES[job->status]));
    put_time(row, "due_at", job->due_at);
    put_time(row, "retried_at", job->retried_at);
    if (how == JOB_INSERT || how == JOB_UPDATE_IF_SAME)
        put_time(row, "created_at", job->created_at);
    if (how == JOB_INSERT) {
        put(row, DB_SET, "listener", DB_TEXT, db_string(job->listener));
        put(row, DB_SET, "event_type", DB_TEXT, db_string(job->type));
        put(row, DB_SET, "event_id", DB_UUID, db_uuid(job->event_id));
        put(row, DB_SET, "event_size", DB_INT64, db_integer(job->size));
        put(row, DB_SET, "ordering_key", DB_TEXT, db_string(job->key));
        if (plain)
            return;
        put(row, DB_SET, "priority", DB_INT64, db_integer(job->priority));
        put(row, DB_SET, "unique_text", DB_TEXT, db_string(job->unique));
        return;
    }
    put(row, DB_SET, "attempts", DB_INT64, db_integer(job->attempts));
    put(row, DB_SET, "claim_token", DB_UUID,
        job->status == JOB_RUNNING ? db_uuid(job->token) : db_null());
    put_time(row, "last_attempt_at", job->attempted_at);
    if (!plain)
        put_failure(row, job);
}

static struct row rows_new(struct arena *arena, size_t count)
{
    return (struct row){
        arena_alloc(arena, COLUMNS_MAX * sizeof(struct db_column)),
        arena_alloc(arena, count * COLUMNS_MAX * sizeof(struct db_value)), 0};
}

static enum status queue(const struct typed_env *env, enum db_bulk what,
                         enum table_id id, const struct row *first,
                         size_t count, struct diag *diag)
{
    struct db_table *table = arena_alloc(env->arena, sizeof(*table));

    *table = (struct db_table){env->names->table[id], first->columns,
                               first->count, DB_HOST};
    return db_queue_bulk(env->db, what, table, first->values, count, -1, diag);
}

enum status job_store_write(const struct typed_env *env, enum job_write how,
                            const struct jobs *jobs, struct diag *diag)
{
    enum db_bulk change = how == JOB_DELETE_IF_SAME ? DB_DELETE : DB_UPDATE;
    const bool plain = are_plain(how, jobs);
    struct row first;

    if (jobs->count == 0)
        return STATUS_OK;
    first = rows_new(env->arena, jobs->count);
    put_job(&first, how, plain, jobs->items);
    for (size_t i = 1; i < jobs->count; i++)
        put_job(&(struct row){first.columns, first.values + i * first.count, 0},
                how, plain, &jobs->items[i]);
    return queue(env, how == JOB_INSERT ? DB_INSERT : change, TABLE_JOBS,
                 &first, jobs->count, diag);
}

enum status job_store_change(const struct typed_env *env,
                             enum sql_statement statement, const char *listener,
                             const char *argument, struct diag *diag)
{
    return db_write(
        env->db, DB_BIND(statement, db_string(listener), db_string(argument)),
        diag);
}

enum status job_store_set_rate(const struct typed_env *env,
                               const char *listener, int64_t rate_at,
                               struct diag *diag)
{
    struct row row = rows_new(env->arena, 1);

    put(&row, DB_KEY, "listener", DB_TEXT, db_string(listener));
    put_time(&row, "rate_at", rate_at);
    return queue(env, DB_UPSERT, TABLE_JOB_LISTENERS, &row, 1, diag);
}

enum status job_store_set_paused(const struct typed_env *env,
                                 const char *listener, int64_t paused_at,
                                 struct diag *diag)
{
    struct row row = rows_new(env->arena, 1);

    put(&row, DB_KEY, "listener", DB_TEXT, db_string(listener));
    put_time(&row, "paused_at", paused_at);
    return queue(env, DB_UPSERT, TABLE_JOB_LISTENERS, &row, 1, diag);
}

/* Locks the listener's row, so that a concurrent claim cannot put the next job
 * of the same key on hold at the same moment. */
enum status job_store_pass_keys(const struct typed_env *env,
                                const struct jobs *jobs, struct diag *diag)
{
    const char *locked = "";
    int64_t *unused = arena_alloc(env->arena, sizeof(*unused));
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];

        if (job->key == NULL)
            continue;
        if (strcmp(locked, job->listener) != 0)
            status = job_store_queue_lock(env, job->listener, unused, diag);
        locked = job->listener;
        if (status == STATUS_OK)
            status = job_store_change(env, SQL_JOB_UNHOLD, job->listener,
                                      job->key, diag);
    }
    return status;
}
