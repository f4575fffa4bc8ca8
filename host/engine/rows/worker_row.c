#include "engine/rows/worker_row.h"

#include "engine/partition/instance.h"
#include "sql_statements.h"

static const char *const ANSWERS[] = {NULL, "drains", "ready", "objects"};

enum status worker_row_write(const struct releases *all,
                             const struct worker_row *row, int64_t counts_until,
                             struct diag *diag)
{
    char machine[INSTANCE_MACHINE_SIZE];

    instance_machine(machine);
    return db_execute(all->db,
                      SQL(WORKER_WRITE, db_string(row->instance),
                          db_string(all->application), db_string(row->host),
                          db_string(machine), db_timestamp(counts_until),
                          db_string(row->files), db_boolean(row->edited),
                          db_string(row->refusal), db_integer(row->release),
                          db_string(row->standby), db_string(row->offer),
                          db_string(ANSWERS[row->answer]),
                          db_string(row->objection)),
                      NULL, diag);
}

enum status worker_row_linger(struct db *db, const char *instance,
                              int64_t counts_until, struct diag *diag)
{
    return db_execute(
        db, SQL(WORKER_LINGER, db_string(instance), db_timestamp(counts_until)),
        NULL, diag);
}

enum status worker_row_delete(struct db *db, const char *instance,
                              struct diag *diag)
{
    return db_execute(db, SQL(WORKER_DELETE, db_string(instance)), NULL, diag);
}

enum status worker_row_prune(struct db *db, int64_t before, struct diag *diag)
{
    return db_execute(db, SQL(WORKER_PRUNE, db_timestamp(before)), NULL, diag);
}

struct listing {
    struct arena *arena;
    struct worker_rows *rows;
};

static const char *text_at(struct db_rows *row, size_t column,
                           struct arena *arena)
{
    return db_is_null(row, column)
               ? NULL
               : arena_string(arena, db_get_text(row, column));
}

static enum worker_answer answer_of(const char *word)
{
    for (enum worker_answer a = WORKER_DRAINS;
         word != NULL && a <= WORKER_OBJECTS; a++)
        if (text_equal(text_of(word), text_of(ANSWERS[a])))
            return a;
    return WORKER_SILENT;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct listing *listing = arg;
    struct arena *arena = listing->arena;
    struct worker_rows *rows = listing->rows;

    (void)diag;
    rows->items = arena_grow(arena, rows->items, rows->count,
                             sizeof(*rows->items));
    rows->items[rows->count++] = (struct worker_row){
        .instance = text_at(row, 0, arena),
        .host = text_at(row, 1, arena),
        .machine = text_at(row, 2, arena),
        .started_at = db_get_timestamp(row, 3),
        .files = text_at(row, 4, arena),
        .edited = db_get_bool(row, 5),
        .refusal = text_at(row, 6, arena),
        .release = db_get_int64(row, 7),
        .standby = text_at(row, 8, arena),
        .offer = text_at(row, 9, arena),
        .answer = answer_of(text_at(row, 10, arena)),
        .objection = text_at(row, 11, arena),
        .heartbeat = db_is_null(row, 12) ? 0 : db_get_timestamp(row, 12),
    };
    return STATUS_OK;
}

enum status worker_row_list(const struct releases *all, struct arena *arena,
                            struct worker_rows *rows, struct diag *diag)
{
    *rows = (struct worker_rows){.count = 0};
    return db_rows_each(all->db, SQL(WORKER_LIST, db_string(all->application)),
                        take_row, &(struct listing){arena, rows}, diag);
}
