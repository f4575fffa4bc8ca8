#include "model/saga/saga_round_store.h"

#include "driver/db/db_queue_query.h"
#include "model/typed/job_store.h"
#include "sql_statements.h"
#include "store/topic/notify.h"

#define COUNT(list) (sizeof(list) / sizeof(*(list)))

static const char *const STATES[] = {
    [SAGA_ROUND_CLOSED] = "closed",
    [SAGA_ROUND_WAITING] = "waiting",
    [SAGA_ROUND_ANSWERED] = "answered",
};
static const char *const OUTCOMES[] = {
    [SAGA_ROUND_SUCCESS] = "success",
    [SAGA_ROUND_REJECTION] = "rejection",
};
static const char *const PROBLEMS[] = {
    [SAGA_ROUND_SECOND_SUCCESS] = "second_success",
    [SAGA_ROUND_LATE_PIVOT] = "late_pivot",
    [SAGA_ROUND_UNKNOWN_PIVOT] = "unknown_pivot",
    [SAGA_ROUND_UNKNOWN_CALL] = "unknown_call",
    [SAGA_ROUND_LATE_REMOVED] = "late_removed",
};

const char *saga_round_store_outcome(enum saga_round_outcome outcome)
{
    return OUTCOMES[outcome];
}

/* --- reading -------------------------------------------------------------- */

/* Returns 0 for NULL, and for an unknown word. */
static int index_of(struct db_rows *row, size_t column,
                    const char *const *words, size_t count)
{
    for (size_t i = 1; i < count; i++)
        if (text_equal(db_get_text(row, column), text_of(words[i])))
            return (int)i;
    return 0;
}

static enum saga_round_job job_of(struct db_rows *row, int64_t now)
{
    const struct text status = db_get_text(row, 13);

    if (status.data == NULL ||
        text_equal(status, text_of(job_status_word(JOB_DONE))))
        return SAGA_ROUND_JOB_OVER;
    if (!text_equal(status, text_of(job_status_word(JOB_RUNNING))))
        return SAGA_ROUND_JOB_IDLE;
    return db_get_timestamp(row, 14) > now ? SAGA_ROUND_JOB_RUNS
                                           : SAGA_ROUND_JOB_EXPIRED;
}

static enum status take_round(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct saga_round_reading *r = arg;
    const struct uuid id = db_get_uuid(row, 1);
    struct saga_steps *steps = r->owners[db_get_int64(row, 0)].steps;
    struct saga_round *round = saga_round_put(
        steps, arena_copy(r->arena, db_get_text(row, 2)), &id);

    (void)diag;
    round->made = false;
    round->version = db_get_int64(row, 3);
    round->state = (enum saga_round_state)index_of(row, 4, STATES,
                                                   COUNT(STATES));
    round->unanswered = (int)db_get_int64(row, 5);
    round->snoozed = (int)db_get_int64(row, 6);
    round->message = arena_copy(r->arena, db_get_text(row, 7));
    round->metadata = arena_copy(r->arena, db_get_text(row, 8));
    round->outcome = (enum saga_round_outcome)index_of(row, 9, OUTCOMES,
                                                       COUNT(OUTCOMES));
    round->result = arena_copy(r->arena, db_get_text(row, 10));
    round->problem = (enum saga_round_problem)index_of(row, 11, PROBLEMS,
                                                       COUNT(PROBLEMS));
    round->resolved = !db_is_null(row, 12);
    if (r->with_jobs)
        round->job = job_of(row, r->now);
    return STATUS_OK;
}

enum status saga_round_store_queue(struct db *db,
                                   struct saga_round_reading reading,
                                   struct diag *diag)
{
    struct saga_round_reading *kept = arena_alloc(reading.arena, sizeof(*kept));
    struct text *ids = arena_alloc(reading.arena,
                                   reading.count * sizeof(*ids) + 1);

    if (reading.count == 0)
        return STATUS_OK;
    *kept = reading;
    for (size_t i = 0; i < reading.count; i++)
        ids[i] = typed_store_id(reading.arena,
                                &reading.owners[i].steps->instance);
    return db_queue_query(
        db,
        DB_BIND(reading.with_jobs ? SQL_SAGA_CALLS_LOAD : SQL_SAGA_ROUNDS_LOAD,
                db_texts(ids, reading.count)),
        take_round, kept, -1, diag);
}

enum status saga_round_store_read(struct db *db, struct saga_steps *steps,
                                  struct diag *diag)
{
    const struct saga_step_owner owner = {.steps = steps};
    const struct text id = typed_store_id(steps->arena, &steps->instance);
    struct saga_round_reading reading = {
        .owners = &owner, .count = 1, .arena = steps->arena};

    return db_rows_each(db, SQL(SAGA_ROUNDS_LOAD, db_texts(&id, 1)), take_round,
                        &reading, diag);
}

/* --- writing -------------------------------------------------------------- */

/* The statements of a save, in their order. A worker also locks a job before
 * its record. */
enum write { JOB_STARTS, JOB_ENDS, MADE, CHANGED, PROBLEM, WRITES };

static const struct db_column JOB_START_COLUMNS[] = {
    {"id", DB_UUID, DB_KEY},           {"status", DB_TEXT, DB_SET},
    {"due_at", DB_TIMESTAMP, DB_SET},  {"claim_token", DB_UUID, DB_SET},
    {"listener", DB_TEXT, DB_SET},     {"event_type", DB_TEXT, DB_SET},
    {"event_id", DB_UUID, DB_SET},     {"event_size", DB_INT64, DB_SET},
    {"ordering_key", DB_TEXT, DB_SET}, {"created_at", DB_TIMESTAMP, DB_SET}};
static const struct db_column MADE_COLUMNS[] = {
    {"message_id", DB_UUID, DB_KEY},    {"state", DB_TEXT, DB_SET},
    {"unanswered", DB_INT64, DB_SET},   {"message_json", DB_TEXT, DB_SET},
    {"outcome", DB_TEXT, DB_SET},       {"result_json", DB_TEXT, DB_SET},
    {"instance_id", DB_UUID, DB_SET},   {"step_name", DB_TEXT, DB_SET},
    {"undoes", DB_UUID, DB_SET},        {"snoozed", DB_INT64, DB_SET},
    {"metadata_json", DB_TEXT, DB_SET}, {"problem", DB_TEXT, DB_SET}};
static const struct db_column CHANGED_COLUMNS[] = {
    {"message_id", DB_UUID, DB_KEY},  {"state", DB_TEXT, DB_SET},
    {"unanswered", DB_INT64, DB_SET}, {"message_json", DB_TEXT, DB_SET},
    {"outcome", DB_TEXT, DB_SET},     {"result_json", DB_TEXT, DB_SET},
    {"version", DB_INT64, DB_GUARD},  {"version", DB_INT64, DB_SET}};
static const struct db_column PROBLEM_COLUMNS[] = {
    {"message_id", DB_UUID, DB_KEY},       {"problem", DB_TEXT, DB_SET},
    {"raised_at", DB_TIMESTAMP, DB_SET},   {"instance_id", DB_UUID, DB_SET},
    {"resolved_at", DB_TIMESTAMP, DB_SET}, {"note", DB_TEXT, DB_SET},
    {"step_name", DB_TEXT, DB_SET}};

/* A job outlives its saga, and a batch does not load every record, so either
 * may exist already. A restart may have deleted the record of a problem. */
static const struct {
    enum db_bulk what;
    enum table_id table;
    const struct db_column *columns;
    size_t ncolumns;
} STATEMENTS[WRITES] = {
    [JOB_STARTS] = {DB_UPSERT, TABLE_JOBS, JOB_START_COLUMNS,
                    COUNT(JOB_START_COLUMNS)},
    [JOB_ENDS] = {DB_UPDATE, TABLE_JOBS, JOB_START_COLUMNS, 3},
    [MADE] = {DB_UPSERT, TABLE_SAGA_ROUNDS, MADE_COLUMNS, COUNT(MADE_COLUMNS)},
    [CHANGED] = {DB_UPDATE, TABLE_SAGA_ROUNDS, CHANGED_COLUMNS,
                 COUNT(CHANGED_COLUMNS)},
    [PROBLEM] = {DB_UPSERT, TABLE_SAGA_ROUNDS, PROBLEM_COLUMNS,
                 COUNT(PROBLEM_COLUMNS)},
};

struct saving {
    const struct typed_env *env;
    int64_t now; /* 0 until it is needed */
    struct db_value *values[WRITES];
    size_t rows[WRITES];
};

/* Takes as many of the values as the statement has columns. */
static void add(struct saving *s, enum write write,
                const struct db_value *values)
{
    const size_t size = STATEMENTS[write].ncolumns * sizeof(*values);

    s->values[write] = arena_grow(s->env->arena, s->values[write],
                                  s->rows[write], size);
    memcpy((char *)s->values[write] + size * s->rows[write]++, values, size);
}

static void add_job(struct saving *s, struct text saga_id,
                    const struct saga_round *r)
{
    const bool starts = r->listener.data != NULL;

    if (!starts &&
        (r->state == SAGA_ROUND_WAITING || r->job != SAGA_ROUND_JOB_IDLE))
        return;
    add(s, starts ? JOB_STARTS : JOB_ENDS,
        (const struct db_value[]){
            db_uuid(r->id),
            db_string(job_status_word(starts ? JOB_PENDING : JOB_DONE)),
            db_timestamp(s->now), db_null(), db_text_value(r->listener),
            db_string(SAGA_ROUND_CALL), db_uuid(r->id),
            db_integer((int64_t)r->message.len), db_text_value(saga_id),
            db_timestamp(s->now)});
}

static void add_round(struct saving *s, const struct saga_step_owner *owner,
                      const struct saga_round *r)
{
    const struct db_value instance = db_uuid(owner->steps->instance);
    struct db_value v[COUNT(MADE_COLUMNS)] = {
        db_uuid(r->id),
        db_string(STATES[r->state]),
        db_integer(r->unanswered),
        db_text_value(r->message),
        db_string(OUTCOMES[r->outcome]),
        db_text_value(r->result),
        r->made ? instance : db_integer(r->version),
        r->made ? db_text_value(r->step) : db_integer(r->version + 1),
        r->compensates ? db_uuid(r->undoes) : db_null(),
        db_integer(0),
        db_text_value(r->metadata),
        db_null()};

    if (r->changed) {
        add_job(s, owner->saga_id, r);
        add(s, r->made ? MADE : CHANGED, v);
    }
    if (r->problem_changed)
        add(s, PROBLEM,
            (const struct db_value[]){db_uuid(r->id),
                                      db_string(PROBLEMS[r->problem]),
                                      db_timestamp(s->now), instance, db_null(),
                                      db_null(), db_text_value(r->step)});
}

enum status saga_round_store_save(const struct typed_env *env,
                                  const struct saga_step_owner *owners,
                                  size_t count, int64_t tag, struct diag *diag)
{
    struct saving s = {.env = env};
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++)
        for (size_t r = 0; r < owners[i].steps->nrounds; r++) {
            if (s.now == 0)
                status = job_store_now(env, &s.now, diag);
            if (status != STATUS_OK)
                return status;
            add_round(&s, &owners[i], &owners[i].steps->rounds[r]);
        }
    for (enum write w = 0; status == STATUS_OK && w < WRITES; w++) {
        struct db_table *table;

        if (s.rows[w] == 0)
            continue;
        table = arena_alloc(env->arena, sizeof(*table));
        *table = (struct db_table){env->names->table[STATEMENTS[w].table],
                                   STATEMENTS[w].columns,
                                   STATEMENTS[w].ncolumns, DB_HOST};
        status = db_queue_bulk(env->db, STATEMENTS[w].what, table, s.values[w],
                               s.rows[w], tag, diag);
    }
    return status == STATUS_OK && s.rows[JOB_STARTS] > 0 && env->notify
               ? notify_send(env->db, diag)
               : status;
}

enum status saga_round_store_pass(struct db *db, const struct uuid *from,
                                  const struct uuid *to, struct diag *diag)
{
    return db_write(db, SQL(SAGA_ROUNDS_PASS, db_uuid(*from), db_uuid(*to)),
                    diag);
}
