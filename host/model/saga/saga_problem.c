#include "model/saga/saga_problem.h"

#include "model/saga/saga_table.h"
#include "sql_statements.h"

/* The last entry is for the problems of a later release. */
static const struct wording {
    const char *word, *cause, *remedy;
} WORDINGS[] = {
    {"second_success", "has succeeded twice", "undo one success manually"},
    {"late_pivot", "has succeeded after the saga failed", "undo it manually"},
    {"unknown_pivot", "may have run although the saga failed",
     "ask its receiver, and undo a success manually"},
    {"unknown_call", "may have run twice, because its call was replaced",
     "ask its service, and undo the replaced call manually"},
    {SAGA_PROBLEM_LATE_REMOVED, "has succeeded after it was removed",
     "undo it manually (or restore the step, and retry the reply's dead "
     "letter)"},
    {NULL, "has a problem that this release does not know",
     "use the newer release"},
};

static const struct wording *wording_of(const struct saga_problem *problem)
{
    const struct wording *w = WORDINGS;

    while (w->word != NULL && !text_equal(problem->word, text_of(w->word)))
        w++;
    return w;
}

const char *saga_problem_cause(const struct saga_problem *problem)
{
    return wording_of(problem)->cause;
}

const char *saga_problem_remedy(const struct saga_problem *problem)
{
    return wording_of(problem)->remedy;
}

struct reading {
    struct arena *arena;
    struct saga_problems *problems;
};

static int64_t time_of(struct db_rows *row, size_t column)
{
    return db_is_null(row, column) ? 0 : db_get_timestamp(row, column);
}

static enum status take_problem(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct reading *r = arg;
    struct saga_problems *all = r->problems;

    (void)diag;
    all->items = arena_grow(r->arena, all->items, all->count,
                            sizeof(*all->items));
    all->items[all->count++] = (struct saga_problem){
        .instance = db_get_uuid(row, 0),
        .message_id = db_get_uuid(row, 1),
        .step = arena_copy(r->arena, db_get_text(row, 2)),
        .word = arena_copy(r->arena, db_get_text(row, 3)),
        .raised_at = time_of(row, 4),
        .resolved_at = time_of(row, 5),
        .note = db_is_null(row, 6) ? TEXT_NONE
                                   : arena_copy(r->arena, db_get_text(row, 6)),
    };
    return STATUS_OK;
}

enum status saga_problems_read(struct db *db, const struct uuid *instances,
                               size_t count, struct arena *arena,
                               struct saga_problems *problems,
                               struct diag *diag)
{
    struct text *ids = arena_alloc(arena, count * sizeof(*ids));
    struct reading reading = {arena, problems};

    *problems = (struct saga_problems){.count = 0};
    for (size_t i = 0; i < count; i++) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&instances[i], id);
        ids[i] = arena_copy(arena, text_of(id));
    }
    return db_rows_each(db, SQL(SAGA_PROBLEMS_READ, db_texts(ids, count)),
                        take_problem, &reading, diag);
}

const struct saga_problem *
saga_problems_open(const struct saga_problems *problems)
{
    for (size_t i = 0; i < problems->count; i++)
        if (problems->items[i].resolved_at == 0)
            return &problems->items[i];
    return NULL;
}

struct instance {
    struct uuid id;
    bool stored;
};

static enum status take_instance(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    (void)diag;
    *(struct instance *)arg = (struct instance){db_get_uuid(row, 0), true};
    return STATUS_OK;
}

/* The new version makes a batch that has read the saga's rounds repeat. */
static enum status lock(struct db *db, struct text type, struct text id,
                        struct instance *instance, struct diag *diag)
{
    const struct db_value key[] = {db_text_value(type), db_text_value(id)};
    const enum status status = db_execute(
        db, DB_BIND_ALL(saga_table_sql(db, type, SQL_SAGA_INSTANCE_TOUCH), key),
        NULL, diag);

    if (status != STATUS_OK)
        return status;
    return db_rows_each(
        db, DB_BIND_ALL(saga_table_sql(db, type, SQL_SAGA_INSTANCE_LOCK), key),
        take_instance, instance, diag);
}

enum status saga_problems_resolve(struct db *db, struct text saga_type,
                                  struct text saga_id, int64_t now,
                                  const char *note, int64_t *count,
                                  struct diag *diag)
{
    struct instance instance = {.stored = false};
    enum status status = lock(db, saga_type, saga_id, &instance, diag);
    const struct db_value params[] = {db_uuid(instance.id), db_timestamp(now),
                                      db_string(note)};

    *count = 0;
    if (status != STATUS_OK || !instance.stored)
        return status;
    status = db_execute(db, DB_BIND_N(SQL_SAGA_PROBLEMS_ACCEPT, params, 2),
                        NULL, diag);
    return status == STATUS_OK
               ? db_execute(db, DB_BIND_ALL(SQL_SAGA_PROBLEMS_RESOLVE, params),
                            count, diag)
               : status;
}

struct overtaken {
    struct arena arena;
    struct uuid *ids;
    size_t count;
};

static enum status take_overtaken(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    struct overtaken *all = arg;

    (void)diag;
    all->ids = arena_grow(&all->arena, all->ids, all->count, sizeof(*all->ids));
    all->ids[all->count++] = db_get_uuid(row, 0);
    return STATUS_OK;
}

static enum status end_problems(struct db *db, const struct overtaken *all,
                                struct diag *diag)
{
    enum status status = db_begin(db, diag);

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++)
        status = db_execute(db, SQL(SAGA_PROBLEM_END, db_uuid(all->ids[i])),
                            NULL, diag);
    return db_end(db, status, diag);
}

enum status saga_problems_review(struct db *db, struct diag *diag)
{
    struct overtaken all = {.arena = ARENA_EMPTY};
    enum status status = db_rows_each(db, SQL(SAGA_PROBLEMS_OVERTAKEN),
                                      take_overtaken, &all, diag);

    if (status == STATUS_OK && all.count > 0)
        status = end_problems(db, &all, diag);
    arena_free(&all.arena);
    return status;
}

static enum status store(struct db *db, const struct names *names,
                         const struct uuid *instance,
                         const struct saga_problem *problem, struct diag *diag)
{
    static const struct db_column COLUMNS[] = {
        {"message_id", DB_UUID, DB_KEY},
        {"instance_id", DB_UUID, DB_SET},
        {"step_name", DB_TEXT, DB_SET},
        {"problem", DB_TEXT, DB_SET},
        {"raised_at", DB_TIMESTAMP, DB_SET},
        {"resolved_at", DB_TIMESTAMP, DB_SET},
        {"note", DB_TEXT, DB_SET}};
    const struct db_table table = {names->table[TABLE_SAGA_ROUNDS], COLUMNS,
                                   sizeof(COLUMNS) / sizeof(*COLUMNS), DB_HOST};
    const struct db_value values[] = {db_uuid(problem->message_id),
                                      db_uuid(*instance),
                                      db_text_value(problem->step),
                                      db_text_value(problem->word),
                                      db_timestamp(problem->raised_at),
                                      db_null(),
                                      db_null()};
    const enum status status = db_queue_bulk(db, DB_UPSERT, &table, values, 1,
                                             -1, diag);

    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

enum status saga_problem_raise(struct db *db, const struct names *names,
                               struct text saga_type, struct text saga_id,
                               const struct saga_problem *problem,
                               struct arena *arena, struct diag *diag)
{
    struct instance instance = {.stored = false};
    struct saga_problems known = {.count = 0};
    enum status status = lock(db, saga_type, saga_id, &instance, diag);

    if (status == STATUS_OK && instance.stored)
        status = saga_problems_read(db, &instance.id, 1, arena, &known, diag);
    if (status != STATUS_OK || !instance.stored)
        return status;
    for (size_t i = 0; i < known.count; i++)
        if (uuid_equal(&known.items[i].message_id, &problem->message_id) &&
            text_equal(known.items[i].word, problem->word))
            return STATUS_OK;
    return store(db, names, &instance.id, problem, diag);
}
