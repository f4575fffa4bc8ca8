#include "engine/rows/checkpoint_moves.h"

#include "base/clock.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdlib.h>

/* With this many dead versions, checkpoints_move_newest is the cheaper move. */
#define BLOATED 2000

/* A busy worker counts them after this many moves, and at most this often. */
#define COUNT_AFTER_MOVES 256
#define COUNT_EVERY_US    CLOCK_SECOND
/* The pause after a failed count. A role may be denied the statistics. */
#define COUNT_RETRY_US (600 * CLOCK_SECOND)

static int by_row(const void *left, const void *right)
{
    const struct checkpoint_move *a = left, *b = right;
    int order = strcmp(a->consumer_id, b->consumer_id);

    return order != 0 ? order : a->partition - b->partition;
}

/* An id is a UUID, so it needs no escapes. */
static void print_moves(const struct checkpoint_move *moves, size_t count,
                        struct buffer *json)
{
    for (size_t i = 0; i < count; i++)
        buffer_printf(json,
                      "%c{\"id\":\"%s\",\"part\":%d,\"former\":%" PRId64
                      ",\"generation\":%" PRId64 ",\"epoch\":%" PRId64
                      ",\"undelivered\":%d,\"topic\":%d}",
                      i == 0 ? '[' : ',', moves[i].consumer_id,
                      moves[i].partition, moves[i].from, moves[i].generation,
                      moves[i].epoch, moves[i].undelivered, moves[i].topic_on);
    buffer_append_char(json, ']');
}

/* The statements' parameters. Without JSON, ?1 has only the ids, and the other
 * members follow as lists. */
enum { COMMON_PARAMS = 4, LISTS = 6 };

static void list_moves(const struct checkpoint_move *moves, size_t count,
                       struct arena *arena, struct db_value *params)
{
    struct text *ids = arena_alloc(arena, count * sizeof(*ids));
    int64_t *numbers = arena_alloc(arena, LISTS * count * sizeof(*numbers));

    for (size_t i = 0; i < count; i++) {
        const int64_t row[LISTS] = {moves[i].partition,   moves[i].from,
                                    moves[i].generation,  moves[i].epoch,
                                    moves[i].undelivered, moves[i].topic_on};

        ids[i] = text_of(moves[i].consumer_id);
        for (size_t list = 0; list < LISTS; list++)
            numbers[list * count + i] = row[list];
    }
    params[0] = db_texts(ids, count);
    for (size_t list = 0; list < LISTS; list++)
        params[COMMON_PARAMS + list] = db_integers(numbers + list * count,
                                                   count);
}

static enum status count_row(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)row;
    (void)diag;
    (*(size_t *)arg)++;
    return STATUS_OK;
}

static enum status verify(struct db *db, const struct db_value *params,
                          size_t nparams, size_t count, struct diag *diag)
{
    size_t valid = 0;
    enum status status;

    /* Only a database with DB_SEES_EARLIER can check the row count of a queued
     * query. */
    if ((db_abilities(db) & DB_SEES_EARLIER) != 0)
        return db_queue(db, DB_BIND_N(SQL_CHECKPOINTS_VERIFY, params, nparams),
                        (int64_t)count, -1, diag);
    status = db_rows_each(db,
                          DB_BIND_N(SQL_CHECKPOINTS_VERIFY, params, nparams),
                          count_row, &valid, diag);
    if (status != STATUS_OK || valid == count)
        return status;
    return diag_set(diag, STATUS_CONFLICT,
                    "a consumer was changed by another process");
}

enum status checkpoint_moves_queue(struct db *db, const char *source,
                                   const char *instance,
                                   struct checkpoint_move *moves, size_t count,
                                   int64_t position,
                                   struct checkpoint_bloat *bloat,
                                   struct diag *diag)
{
    const enum sql_statement move = bloat->dead >= BLOATED
                                        ? SQL_CHECKPOINTS_MOVE_NEWEST
                                        : SQL_CHECKPOINTS_MOVE;
    struct buffer json = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;
    size_t lists = (db_abilities(db) & DB_READS_NO_JSON) != 0 ? LISTS : 0;
    struct db_value params[COMMON_PARAMS + LISTS] = {
        db_null(), db_string(source), db_integer(position),
        db_string(instance)};
    enum status status;

    qsort(moves, count, sizeof(*moves), by_row);
    if (lists > 0) {
        list_moves(moves, count, &arena, params);
    } else {
        print_moves(moves, count, &json);
        params[0] = db_text_value(buffer_text(&json));
    }
    status = db_queue(
        db, DB_BIND_N(move, params, lists > 0 ? COMMON_PARAMS + lists : 3),
        (int64_t)count, -1, diag);
    if (status == STATUS_OK)
        status = verify(db, params, COMMON_PARAMS + lists, count, diag);
    bloat->moved += count;
    arena_free(&arena);
    buffer_free(&json);
    return status;
}

static enum status take_dead(void *arg, struct db_rows *row, struct diag *diag)
{
    struct checkpoint_bloat *bloat = arg;

    bloat->due_at = clock_monotonic() + COUNT_EVERY_US;
    return db_queue_query_int64(&bloat->dead, row, diag);
}

enum status checkpoint_moves_count_dead(struct db *db,
                                        struct checkpoint_bloat *bloat,
                                        struct diag *diag)
{
    if (bloat->moved < COUNT_AFTER_MOVES || clock_monotonic() < bloat->due_at)
        return STATUS_OK;
    bloat->moved = 0;
    bloat->due_at = clock_monotonic() + COUNT_RETRY_US;
    if (catalog_raw(db_dialect(db), SQL_CHECKPOINTS_DEAD).data == NULL)
        return STATUS_OK;
    return db_queue_query(db, SQL(CHECKPOINTS_DEAD), take_dead, bloat, -1,
                          diag);
}
