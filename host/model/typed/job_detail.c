#include "model/typed/job_detail.h"

#include "base/json_member.h"

#define KEY                                                                    \
    {                                                                          \
        "job_id", DB_UUID, DB_KEY                                              \
    }

/* The columns, in the groups that are read or written together. */
static const struct db_column DETAILS[] = {
    KEY,
    {"priority", DB_INT64, DB_SET},
    {"unique_text", DB_TEXT, DB_SET},
    {"gave_up", DB_TEXT, DB_SET},
    {"hook_tries", DB_INT64, DB_SET},
};
static const struct db_column HOOK[] = {
    KEY,
    {"gave_up", DB_TEXT, DB_SET},
    {"hook_tries", DB_INT64, DB_SET},
};
static const struct db_column ERRORS[] = {
    KEY,
    {"errors", DB_TEXT, DB_SET},
};

/* Rows that are collected for one bulk statement. */
struct rows {
    struct db_table *table;
    struct db_value *values;
    size_t count;
};

static struct rows rows_new(const struct typed_env *env,
                            const struct db_column *columns, size_t ncolumns)
{
    struct rows rows = {.table = arena_alloc(env->arena, sizeof(*rows.table))};

    *rows.table = (struct db_table){env->names->table[TABLE_JOB_DETAILS],
                                    columns, ncolumns, DB_HOST};
    return rows;
}

/* Adds the job's row, and returns its values. The first value is the key. */
static struct db_value *rows_add(const struct typed_env *env, struct rows *rows,
                                 const struct job *job)
{
    size_t width = rows->table->ncolumns;
    struct db_value *row;

    rows->values = arena_grow(env->arena, rows->values, rows->count,
                              width * sizeof(*row));
    row = rows->values + width * rows->count++;
    row[0] = db_uuid(job->id);
    return row;
}

static enum status rows_queue(const struct typed_env *env, enum db_bulk what,
                              const struct rows *rows, struct diag *diag)
{
    if (rows->count == 0 || !*env->has_details)
        return STATUS_OK;
    return db_queue_bulk(env->db, what, rows->table, rows->values, rows->count,
                         -1, diag);
}

enum status job_detail_require(const struct typed_env *env, const char *feature,
                               struct diag *diag)
{
    if (*env->has_details)
        return STATUS_OK;
    return diag_set(diag, STATUS_INVALID,
                    "%s requires the tables %s and %s, and the privileges to "
                    "read and write them; run `moontide schema upgrade`, then "
                    "restart the hosts",
                    feature, env->names->table[TABLE_JOB_DETAILS],
                    env->names->table[TABLE_JOB_UNIQUES]);
}

/* --- reading -------------------------------------------------------------- */

struct loading {
    struct arena *arena;
    struct jobs *jobs;
};

static const char *string_at(const struct loading *l, struct db_rows *row,
                             size_t column)
{
    return arena_string(l->arena, db_get_text(row, column));
}

static int integer_at(struct db_rows *row, size_t column)
{
    return db_is_null(row, column) ? 0 : (int)db_get_int64(row, column);
}

static enum status take_details(void *arg, size_t index, struct db_rows *row,
                                struct diag *diag)
{
    const struct loading *l = arg;
    struct job *job = &l->jobs->items[index];

    (void)diag;
    job->has_detail = true;
    job->priority = integer_at(row, 0);
    job->unique = string_at(l, row, 1);
    job->gave_up = string_at(l, row, 2);
    job->hook_tries = integer_at(row, 3);
    return STATUS_OK;
}

static enum status take_errors(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    const struct loading *l = arg;

    (void)diag;
    l->jobs->items[index].errors = string_at(l, row, 0);
    return STATUS_OK;
}

static enum status load(const struct typed_env *env, struct rows rows,
                        db_lookup_fn fn, struct jobs *jobs, struct diag *diag)
{
    if (jobs->count == 0 || !*env->has_details)
        return STATUS_OK;
    return db_lookup(env->db, rows.table,
                     job_ids(jobs, env->arena).as.texts.items, jobs->count, fn,
                     &(struct loading){env->arena, jobs}, diag);
}

enum status job_detail_load(const struct typed_env *env, struct jobs *jobs,
                            struct diag *diag)
{
    return load(env, rows_new(env, DETAILS, 5), take_details, jobs, diag);
}

enum status job_detail_load_errors(const struct typed_env *env,
                                   struct jobs *jobs, struct diag *diag)
{
    return load(env, rows_new(env, ERRORS, 2), take_errors, jobs, diag);
}

/* --- writing -------------------------------------------------------------- */

enum status job_detail_insert(const struct typed_env *env,
                              const struct jobs *jobs, struct diag *diag)
{
    struct rows rows = rows_new(env, DETAILS, 3);

    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];
        struct db_value *row;

        if (job->priority == 0 && job->unique == NULL)
            continue;
        row = rows_add(env, &rows, job);
        row[1] = db_integer(job->priority);
        row[2] = db_string(job->unique);
    }
    return rows_queue(env, DB_INSERT, &rows, diag);
}

/* Returns the job's latest errors, followed by its new one. */
static const char *add_error(const struct job *job, int64_t now,
                             struct arena *arena)
{
    const char *kept = job->errors != NULL ? job->errors : "";
    struct buffer out = BUFFER_EMPTY;
    size_t lines = 0;
    bool first = true;

    for (const char *at = kept; *at != '\0'; at++)
        lines += *at == '\n';
    for (; lines >= JOB_ERRORS_MAX; lines--)
        kept = strchr(kept, '\n') + 1;
    buffer_printf(&out, "%s{", kept);
    json_member_int64(&out, &first, "attempt", job->attempts);
    json_member_time(&out, &first, "at", now);
    json_member_string(&out, &first, "error", job->error);
    buffer_append_string(&out, "}\n");
    kept = arena_string(arena, buffer_text(&out));
    buffer_free(&out);
    return kept;
}

enum status job_detail_update(const struct typed_env *env,
                              const struct jobs *jobs, struct diag *diag)
{
    struct rows hooks = rows_new(env, HOOK, 3);
    struct rows errors = rows_new(env, ERRORS, 2);
    struct jobs erred = {.count = 0};
    int64_t now = 0;
    enum status status;

    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];
        struct db_value *row;

        if (job->erred)
            job_add(&erred, job, env->arena);
        if (job->gave_up == NULL)
            continue;
        row = rows_add(env, &hooks, job);
        row[1] = db_string(job->status != JOB_FAILED ? job->gave_up : NULL);
        row[2] = db_integer(job->hook_tries);
    }
    status = job_detail_load_errors(env, &erred, diag);
    if (status == STATUS_OK && erred.count > 0)
        status = job_store_now(env, &now, diag);
    for (size_t i = 0; i < erred.count; i++)
        rows_add(env, &errors, &erred.items[i])[1] = db_string(
            add_error(&erred.items[i], now, env->arena));
    if (status == STATUS_OK)
        status = rows_queue(env, DB_UPSERT, &errors, diag);
    return status == STATUS_OK ? rows_queue(env, DB_UPSERT, &hooks, diag)
                               : status;
}

enum status job_detail_delete(const struct typed_env *env, struct jobs *jobs,
                              struct diag *diag)
{
    struct rows rows = rows_new(env, DETAILS, 1);
    enum status status = job_detail_load(env, jobs, diag);

    for (size_t i = 0; i < jobs->count; i++)
        if (jobs->items[i].has_detail)
            rows_add(env, &rows, &jobs->items[i]);
    return status == STATUS_OK ? rows_queue(env, DB_DELETE, &rows, diag)
                               : status;
}
