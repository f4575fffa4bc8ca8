#include "feature/archive/archive_move.h"

#include "app/tagging.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "base/system.h"
#include "feature/erasure/events/erasure_archives.h"
#include "sql_statements.h"
#include "store/topic/events/archived_events.h"

#define EVENTS_PER_SECOND 40000

/* Consecutive events of the file, all of one aggregate type. */
struct chunk {
    struct arena arena;
    struct arena scratch; /* of one transaction */
    struct message events[SIZE_DEFAULT(ARCHIVE_CHUNK_EVENTS)];
    bool stays[SIZE_DEFAULT(ARCHIVE_CHUNK_EVENTS)];
    size_t count, bytes;
    int64_t after; /* the number of earlier events */
    int64_t erased;
};

static enum status drop_snapshots(struct archive_work *work, struct chunk *c,
                                  struct diag *diag)
{
    const struct text type = c->events[0].aggregate_type;
    struct db_sql *sql = arena_alloc(&c->scratch, sizeof(*sql));
    enum status status = archive_work_sql(
        work, SQL_SNAPSHOT_FORGET, TABLE_SNAPSHOTS,
        archive_work_table(&work->app->settings->names, type, TABLE_SNAPSHOTS),
        &c->scratch, sql, diag);

    for (size_t i = 0; status == STATUS_OK && i < c->count; i++) {
        const struct db_value params[] = {
            db_text_value(type), db_text_value(c->events[i].aggregate_id),
            db_integer(INT32_MAX)};

        if (i == 0 || !text_equal(c->events[i].aggregate_id,
                                  c->events[i - 1].aggregate_id))
            status = db_queue(work->app->db, sql, params, 3, DB_ANY_ROWS, -1,
                              diag);
    }
    return status;
}

static enum status delete_chunk(struct archive_work *work, void *arg,
                                struct diag *diag)
{
    struct archive_record *record = &work->record;
    struct chunk *c = arg;
    const int64_t through = c->after + (int64_t)c->count;
    struct message *gone;
    size_t count = 0;
    enum status status = archive_work_lock(work, diag);

    if (status != STATUS_OK || record->state == ARCHIVE_ARCHIVED)
        return status;
    if (record->state != ARCHIVE_DELETING || record->done < c->after)
        return archive_work_overtaken(work, diag);
    if (record->done >= through)
        return STATUS_OK;
    arena_reset(&c->scratch);
    gone = arena_alloc(&c->scratch, c->count * sizeof(*gone));
    for (size_t i = (size_t)(record->done - c->after); i < c->count; i++)
        if (!c->stays[i])
            gone[count++] = c->events[i];
    status = drop_snapshots(work, c, diag);
    if (status == STATUS_OK && count > 0)
        status = archived_events_delete(work->app->store, work->app->db, gone,
                                        count, &c->scratch, diag);
    record->done = through;
    if (through == record->events)
        record->state = ARCHIVE_ARCHIVED;
    return status == STATUS_OK ? archive_work_save(work, diag) : status;
}

/* The events that stayed are included, in case somebody has deleted them. */
static enum status insert_chunk(struct archive_work *work, void *arg,
                                struct diag *diag)
{
    struct application *app = work->app;
    const struct tag_index index = tagging_index(app, app->script);
    struct chunk *c = arg;
    struct message *events;
    size_t count = c->count;
    enum status status = archive_work_lock(work, diag);

    if (status != STATUS_OK)
        return status;
    /* After a failover, earlier chunks may be missing again. */
    if (work->record.state != ARCHIVE_RESTORING || work->record.done < c->after)
        return archive_work_overtaken(work, diag);
    if (work->record.done >= c->after + (int64_t)count)
        return STATUS_OK;
    work->record.done = c->after + (int64_t)count;
    arena_reset(&c->scratch);
    events = arena_alloc(&c->scratch, count * sizeof(*events));
    memcpy(events, c->events, count * sizeof(*events));
    status = archive_work_save(work, diag);
    if (status == STATUS_OK)
        status = archived_events_reclaim(app->store, app->db, events, &count,
                                         &c->scratch, diag);
    if (status != STATUS_OK || count == 0)
        return status;
    status = erasure_archives_apply(app, events, count, &c->scratch, &c->erased,
                                    diag);
    if (status == STATUS_OK)
        status = archived_events_insert(app->store, app->db, events, count,
                                        &c->scratch, diag);
    if (status == STATUS_UNIQUE)
        status = diag->status = STATUS_REFUSED;
    if (status == STATUS_OK && work->rules.count > 0)
        status = tag_index_replace(&index, events, count, diag);
    return status;
}

/* Hosts get half the time of a database with one writer. Elsewhere, a limit on
 * the rate leaves room for their commits. */
static void yield_to_hosts(struct db *db, size_t events, int64_t spent_us)
{
    const int64_t due_us = (int64_t)events * CLOCK_SECOND / EVENTS_PER_SECOND;

    if ((db_abilities(db) & DB_CAN_MANY_HOSTS) == 0)
        system_sleep(spent_us);
    else if (spent_us < due_us)
        system_sleep(due_us - spent_us);
}

static enum status move_chunk(struct archive_work *work, archive_step *step,
                              struct chunk *c, struct diag *diag)
{
    const int64_t began = clock_monotonic();
    enum status status = archive_work_transact(work, false, step, c, diag);

    yield_to_hosts(work->app->db, c->count, clock_monotonic() - began);
    work->report->erased += c->erased;
    c->after += (int64_t)c->count;
    c->count = c->bytes = 0;
    c->erased = 0;
    arena_reset(&c->arena);
    return status == STATUS_OK ? archive_work_progress(
                                     work, c->after, work->record.events, diag)
                               : status;
}

static enum status move(struct archive_work *work, archive_step *step,
                        struct diag *diag)
{
    struct chunk *c = mem_alloc(sizeof(*c));
    bool more = true;
    enum status status = archive_file_read_header(&work->file, diag);

    while (status == STATUS_OK && more) {
        struct message event;
        bool stays;

        status = archive_file_read(&work->file, &event, &stays, &more, diag);
        if (status == STATUS_OK && !more)
            status = archive_work_compare(work, diag);
        if (status == STATUS_OK && c->count > 0 &&
            (!more || c->count == SIZE(ARCHIVE_CHUNK_EVENTS) ||
             c->bytes >= SIZE(ARCHIVE_CHUNK_BYTES) ||
             !text_equal(event.aggregate_type, c->events[0].aggregate_type)))
            status = move_chunk(work, step, c, diag);
        if (status != STATUS_OK || !more)
            break;
        message_keep(&c->arena, &event);
        c->bytes += event.payload.len + event.metadata.len;
        c->stays[c->count] = stays;
        c->events[c->count++] = event;
    }
    arena_free(&c->arena);
    arena_free(&c->scratch);
    mem_free(c);
    return status;
}

enum status archive_move_out(struct archive_work *work, struct diag *diag)
{
    return move(work, delete_chunk, diag);
}

enum status archive_move_in(struct archive_work *work, struct diag *diag)
{
    return move(work, insert_chunk, diag);
}
