#include "feature/jobs/job_history.h"

#include "base/json_member.h"

/* A job keeps this many of its latest errors. */
#define ERRORS_MAX 20

static struct db_table *table_of(const struct typed_env *env)
{
    static const struct db_column columns[] = {{"id", DB_UUID, DB_KEY},
                                               {"errors", DB_TEXT, DB_SET}};
    struct db_table *table = arena_alloc(env->arena, sizeof(*table));

    *table = (struct db_table){env->names->table[TABLE_JOBS], columns, 2,
                               DB_HOST};
    return table;
}

struct loading {
    struct arena *arena;
    struct jobs *jobs;
};

static enum status take_errors(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    const struct loading *l = arg;

    (void)diag;
    l->jobs->items[index].errors = arena_string(l->arena, db_get_text(row, 0));
    return STATUS_OK;
}

enum status job_history_load(const struct typed_env *env, struct jobs *jobs,
                             struct diag *diag)
{
    if (jobs->count == 0)
        return STATUS_OK;
    return db_lookup(env->db, table_of(env),
                     job_ids(jobs, env->arena).as.texts.items, jobs->count,
                     take_errors, &(struct loading){env->arena, jobs}, diag);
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
    for (; lines >= ERRORS_MAX; lines--)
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

enum status job_history_record(const struct typed_env *env,
                               const struct jobs *jobs, struct diag *diag)
{
    struct jobs erred = {.count = 0};
    struct db_value *rows;
    int64_t now = 0;
    enum status status;

    for (size_t i = 0; i < jobs->count; i++)
        if (jobs->items[i].erred)
            job_add(&erred, &jobs->items[i], env->arena);
    if (erred.count == 0)
        return STATUS_OK;
    status = job_history_load(env, &erred, diag);
    if (status == STATUS_OK)
        status = job_store_now(env, &now, diag);
    if (status != STATUS_OK)
        return status;
    rows = arena_alloc(env->arena, 2 * erred.count * sizeof(*rows));
    for (size_t i = 0; i < erred.count; i++) {
        rows[2 * i] = db_uuid(erred.items[i].id);
        rows[2 * i + 1] = db_string(
            add_error(&erred.items[i], now, env->arena));
    }
    return db_queue_bulk(env->db, DB_UPDATE, table_of(env), rows, erred.count,
                         -1, diag);
}
