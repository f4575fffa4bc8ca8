#include "feature/archive/archive_move.h"

#include "app/tagging.h"
#include "base/map.h"
#include "base/memory.h"
#include "base/system.h"
#include "feature/erasure/events/erasure_archives.h"
#include "sql_statements.h"
#include "store/topic/events/archived_events.h"

#define EVENTS_PER_SECOND 40000

static enum status drop_snapshots(struct archive_work *work,
                                  struct archive_chunk *c, struct diag *diag)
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
            status = db_write(work->app->db, DB_BIND_ALL(sql, params), diag);
    }
    return status;
}

static enum status delete_chunk(struct archive_work *work, void *arg,
                                struct diag *diag)
{
    struct archive_record *record = &work->record;
    struct archive_chunk *c = arg;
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

struct locating {
    struct archive_chunk *chunk;
    struct map firsts; /* aggregate id -> index of its first event */
};

static enum status take_stream(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    const struct locating *l = arg;
    const int64_t i = map_get(&l->firsts, db_get_text(row, 0));

    (void)diag;
    if (i != MAP_ABSENT) {
        l->chunk->closings[i] = db_get_int64(row, 1);
        l->chunk->archives[i] = db_get_uuid(row, 2);
    }
    return STATUS_OK;
}

enum status archive_move_locate(struct archive_work *work,
                                struct archive_chunk *c, struct diag *diag)
{
    const struct application *app = work->app;
    struct locating l = {c, MAP_EMPTY};
    struct text *ids = arena_alloc(&c->scratch, c->count * sizeof(*ids));
    enum status status;

    for (size_t i = 0; i < c->count; i++) {
        bool added;

        (void)map_put(&l.firsts, c->events[i].aggregate_id, (int64_t)i, &added);
        if (added)
            ids[l.firsts.count - 1] = c->events[i].aggregate_id;
        c->closings[i] = 0;
        c->archives[i] = (struct uuid){{0}};
    }
    status = db_rows_each(app->db,
                          SQL(ARCHIVE_STREAMS_AMONG,
                              db_text_value(c->events[0].aggregate_type),
                              db_texts(ids, l.firsts.count)),
                          take_stream, &l, diag);
    for (size_t i = 0; i < c->count; i++) {
        const int64_t first = map_get(&l.firsts, c->events[i].aggregate_id);

        c->closings[i] = c->closings[first];
        c->archives[i] = c->archives[first];
    }
    map_free(&l.firsts);
    return status;
}

/* The events that stayed are included, in case somebody has deleted them. */
static enum status insert_events(struct archive_work *work,
                                 struct archive_chunk *c,
                                 struct message *events, size_t count,
                                 struct diag *diag)
{
    struct application *app = work->app;
    const struct tag_index index = tagging_index(app, app->script);
    struct archived_trace *traces = arena_alloc(&c->scratch,
                                                count * sizeof(*traces));
    struct erasure_restore erasure = {events, traces, count,
                                      .arena = &c->scratch};
    size_t absent = 0;
    enum status status = archived_events_trace(
        app->store, app->db, events, count, &c->scratch, traces, diag);

    if (status == STATUS_OK)
        status = archived_events_reclaim(app->store, app->db, events, traces,
                                         count, &c->scratch, diag);
    if (status == STATUS_OK)
        status = erasure_archives_apply(app, &erasure, diag);
    c->erased = erasure.erased;
    c->altered = erasure.altered;
    for (size_t i = 0; i < count; i++)
        if (!traces[i].present)
            events[absent++] = events[i];
    if (status != STATUS_OK || absent == 0)
        return status;
    status = archived_events_insert(app->store, app->db, events, absent,
                                    &c->scratch, diag);
    if (status == STATUS_UNIQUE)
        status = diag->status = STATUS_REFUSED;
    if (status == STATUS_OK && work->rules.count > 0)
        status = tag_index_replace(&index, events, absent, diag);
    return status;
}

static enum status insert_chunk(struct archive_work *work, void *arg,
                                struct diag *diag)
{
    struct archive_chunk *c = arg;
    struct message *events;
    size_t count = 0;
    enum status status = archive_work_lock(work, diag);

    if (status != STATUS_OK)
        return status;
    /* After a failover, earlier chunks may be missing again. */
    if (work->record.state != ARCHIVE_RESTORING || work->record.done < c->after)
        return archive_work_overtaken(work, diag);
    if (work->record.done >= c->after + (int64_t)c->count)
        return STATUS_OK;
    work->record.done = c->after + (int64_t)c->count;
    arena_reset(&c->scratch);
    events = arena_alloc(&c->scratch, c->count * sizeof(*events));
    status = archive_work_save(work, diag);
    if (status == STATUS_OK)
        status = archive_move_locate(work, c, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->count; i++)
        if (uuid_equal(&c->archives[i], &work->record.id))
            events[count++] = c->events[i];
    return count > 0 ? insert_events(work, c, events, count, diag) : status;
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

static enum status move_chunk(struct archive_work *work,
                              struct archive_chunk *c, void *arg,
                              struct diag *diag)
{
    archive_step *const *step = arg;
    const int64_t began = clock_monotonic();
    enum status status = archive_work_transact(work, false, *step, c, diag);

    yield_to_hosts(work->app->db, c->count, clock_monotonic() - began);
    work->report->erased += c->erased;
    work->report->altered += c->altered;
    return status;
}

static enum status pass_chunk(struct archive_work *work, archive_chunk_fn *fn,
                              void *arg, struct archive_chunk *c,
                              struct diag *diag)
{
    enum status status = fn(work, c, arg, diag);

    c->after += (int64_t)c->count;
    c->count = c->bytes = 0;
    c->erased = c->altered = 0;
    arena_reset(&c->arena);
    return status == STATUS_OK ? archive_work_progress(
                                     work, c->after, work->record.events, diag)
                               : status;
}

enum status archive_move_each(struct archive_work *work, archive_chunk_fn *fn,
                              void *arg, struct diag *diag)
{
    struct archive_chunk *c = mem_alloc(sizeof(*c));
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
            status = pass_chunk(work, fn, arg, c, diag);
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
    return archive_move_each(work, move_chunk, &(archive_step *){delete_chunk},
                             diag);
}

enum status archive_move_in(struct archive_work *work, struct diag *diag)
{
    return archive_move_each(work, move_chunk, &(archive_step *){insert_chunk},
                             diag);
}
