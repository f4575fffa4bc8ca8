#include "engine/rows/checkpoint.h"

#include "base/memory.h"
#include "engine/rows/hole.h"
#include "sql_statements.h"

void checkpoints_init(struct checkpoints *checkpoints, int partitions)
{
    checkpoints->partitions = partitions;
    checkpoints->position = mem_grow(NULL, (size_t)partitions,
                                     sizeof(*checkpoints->position));
    for (int p = 0; p < partitions; p++)
        checkpoints->position[p] = CHECKPOINT_NONE;
}

void checkpoints_free(struct checkpoints *checkpoints)
{
    mem_free(checkpoints->position);
    *checkpoints = (struct checkpoints){.partitions = 0};
}

int64_t checkpoints_lowest(const struct checkpoints *checkpoints)
{
    int64_t lowest = INT64_MAX;

    for (int p = 0; p < checkpoints->partitions; p++)
        if (checkpoints->position[p] < lowest)
            lowest = checkpoints->position[p];
    return lowest > 0 ? lowest : 0;
}

int64_t checkpoints_highest(const struct checkpoints *checkpoints)
{
    int64_t highest = 0;

    for (int p = 0; p < checkpoints->partitions; p++)
        if (checkpoints->position[p] > highest)
            highest = checkpoints->position[p];
    return highest;
}

/* Columns: partition, position, end of the replay, missing history, state, halt
 * reason, epoch, undelivered flag, skipped flag. */
static enum status row_take_of(struct db_rows *rows, bool first, int expected,
                               struct checkpoints *stored,
                               struct checkpoint_lock *lock, struct diag *diag)
{
    int64_t partition = db_get_int64(rows, 0);

    if (partition != expected || expected >= stored->partitions)
        return diag_set(diag, STATUS_REFUSED,
                        "the checkpoint rows name partition %lld where %d was "
                        "expected; the partition count is %d",
                        (long long)partition, expected, stored->partitions);
    stored->position[partition] = db_is_null(rows, 1) ? CHECKPOINT_NONE
                                                      : db_get_int64(rows, 1);
    if (first) {
        lock->replay_through = CHECKPOINT_NONE;
        lock->incomplete = false;
        lock->incomplete_through = db_is_null(rows, 3) ? 0
                                                       : db_get_int64(rows, 3);
    }
    if (!db_is_null(rows, 2) && db_get_int64(rows, 2) > lock->replay_through)
        lock->replay_through = db_get_int64(rows, 2);
    lock->incomplete |= !db_is_null(rows, 3);
    if (!first)
        return STATUS_OK; /* The remaining columns are the same in every row. */
    lock->epoch = db_is_null(rows, 6) ? 0 : db_get_int64(rows, 6);
    lock->undelivered = db_get_bool(rows, 7);
    lock->skipped = db_get_bool(rows, 8);
    return consumer_state_parse(
        db_is_null(rows, 4) ? TEXT_NONE : db_get_text(rows, 4),
        db_is_null(rows, 5) ? TEXT_NONE : db_get_text(rows, 5), &lock->state,
        &lock->halt_reason, diag);
}

/* Adds the consumer's id to an error, because rows may be edited by hand. */
static enum status row_take(struct db_rows *rows, bool first, int expected,
                            const char *consumer_id, struct checkpoints *stored,
                            struct checkpoint_lock *lock, struct diag *diag)
{
    enum status status = row_take_of(rows, first, expected, stored, lock, diag);

    return status == STATUS_OK ? STATUS_OK
                               : diag_wrap(diag, "consumer %s", consumer_id);
}

static enum status read_all(struct db *db, enum sql_statement sql,
                            const char *consumer_id, const char *source,
                            struct checkpoints *stored,
                            struct checkpoint_lock *lock, struct diag *diag)
{
    struct db_rows *rows;
    int count = 0;
    bool more = false;
    enum status status;

    status = db_query(db,
                      DB_BIND(sql, db_string(consumer_id), db_string(source)),
                      &rows, diag);
    if (status != STATUS_OK)
        return status;
    for (;;) {
        status = db_next(rows, &more, diag);
        if (status != STATUS_OK || !more)
            break;
        status = row_take(rows, count == 0, count, consumer_id, stored, lock,
                          diag);
        if (status != STATUS_OK)
            break;
        count++;
    }
    db_rows_close(rows);
    if (status == STATUS_OK && count != stored->partitions)
        return diag_set(diag, STATUS_REFUSED,
                        "%d of %d checkpoint rows of '%s' are missing: the "
                        "consumer was renamed or unsubscribed while it ran",
                        stored->partitions - count, stored->partitions, source);
    return status;
}

enum status checkpoint_lock(struct db *db, const char *consumer_id,
                            const char *source, struct checkpoints *stored,
                            struct checkpoint_lock *lock, struct diag *diag)
{
    return read_all(db, SQL_CHECKPOINT_LOCK, consumer_id, source, stored, lock,
                    diag);
}

/* Columns after those that row_take reads. */
enum { COLUMN_INSTANCE = 9, COLUMN_GENERATION, COLUMN_TOPIC };

static bool is_held(struct db_rows *rows, const char *instance)
{
    return !db_is_null(rows, COLUMN_INSTANCE) &&
           text_equal(db_get_text(rows, COLUMN_INSTANCE), text_of(instance));
}

enum status checkpoint_take(struct db *db, const char *consumer_id,
                            const char *source, const struct leases *leases,
                            const char *instance, int64_t undelivered_after,
                            struct checkpoints *stored,
                            struct checkpoint_lock *lock, int *lost,
                            struct diag *diag)
{
    struct db_rows *rows;
    size_t count = 0;
    bool more = false;
    enum status status = db_query(db,
                                  SQL(CHECKPOINT_TAKE, db_string(consumer_id),
                                      db_string(source),
                                      db_integers(leases->mine, leases->count),
                                      db_integer(undelivered_after)),
                                  &rows, diag);

    *lost = -1;
    lock->interrupted = false;
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        int partition = (int)leases->mine[count];
        /* A missing row means that the lease was released or the consumer was
         * deleted. */
        bool held = db_get_int64(rows, 0) == partition &&
                    is_held(rows, instance);

        if (!held || db_get_int64(rows, COLUMN_GENERATION) !=
                         leases->generations[count]) {
            lock->interrupted = held;
            *lost = partition;
            break;
        }
        status = row_take(rows, count == 0, partition, consumer_id, stored,
                          lock, diag);
        lock->topic_on = db_get_bool(rows, COLUMN_TOPIC);
        if (status != STATUS_OK || ++count == leases->count)
            break;
    }
    db_rows_close(rows);
    if (status == STATUS_OK && *lost < 0 && count < leases->count)
        *lost = (int)leases->mine[count];
    return status;
}

enum status checkpoint_still(struct db *db, const char *consumer_id,
                             int64_t epoch, bool topic_on, struct diag *diag)
{
    if ((db_abilities(db) & DB_SEES_EARLIER) == 0)
        return STATUS_OK;
    return db_queue(db,
                    SQL(CONSUMER_STILL, db_string(consumer_id),
                        db_integer(epoch), db_boolean(topic_on)),
                    1, -1, diag);
}

enum status checkpoint_read(struct db *db, const char *consumer_id,
                            const char *source, struct checkpoints *stored,
                            struct checkpoint_lock *lock, struct diag *diag)
{
    return read_all(db, SQL_CHECKPOINT_READ, consumer_id, source, stored, lock,
                    diag);
}

enum status checkpoint_reset(struct db *db, const char *consumer_id,
                             const char *source, int64_t epoch,
                             int64_t replay_through, struct diag *diag)
{
    const struct db_value params[] = {
        db_string(consumer_id), db_string(source), db_integer(epoch),
        replay_through == CHECKPOINT_NONE ? db_null()
                                          : db_integer(replay_through)};
    const struct hole_owner owner = {db, NULL, consumer_id, source};
    enum status status = holes_clear(&owner, INT64_MAX, diag);

    if (status != STATUS_OK)
        return status;
    return db_write(db, DB_BIND_ALL(SQL_CHECKPOINT_RESET, params), diag);
}

enum status checkpoint_replayed(struct db *db, const char *consumer_id,
                                const char *source, struct diag *diag)
{
    return db_write(
        db, SQL(CHECKPOINT_REPLAYED, db_string(consumer_id), db_string(source)),
        diag);
}

enum status checkpoint_advance(struct db *db, const char *consumer_id,
                               const char *source, const int64_t *partitions,
                               size_t count, int64_t position,
                               struct diag *diag)
{
    return db_queue(db,
                    SQL(CHECKPOINT_ADVANCE, db_string(consumer_id),
                        db_string(source), db_integers(partitions, count),
                        db_integer(position)),
                    (int64_t)count, -1, diag);
}

static enum status skip_row(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)arg;
    (void)row;
    (void)diag;
    return STATUS_OK;
}

enum status checkpoint_lock_all(struct db *db, const char *consumer_id,
                                struct diag *diag)
{
    return db_rows_each(db, SQL(OPERATE_LOCK, db_string(consumer_id)), skip_row,
                        NULL, diag);
}
