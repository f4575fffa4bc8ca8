#include "feature/archive/archive_select.h"

#include "base/sizes.h"
#include "feature/archive/archive_holds.h"
#include "feature/archive/archive_writers.h"
#include "sql_statements.h"
#include "store/topic/events/closed_streams.h"
#include "store/topic/events/event_stream.h"
#include "store/topic/topic_mark.h"

struct selection {
    struct archive_work *work;
    struct archive_holds holds;
    int64_t closed_before;
    struct text type;
    int64_t after; /* the closing position of the last candidate */
    /* the current page */
    struct arena arena;
    size_t seen, count;
    struct event_stream streams[SIZE_DEFAULT(ARCHIVE_PAGE_STREAMS)];
    int64_t closings[SIZE_DEFAULT(ARCHIVE_PAGE_STREAMS)];
    bool is_long[SIZE_DEFAULT(ARCHIVE_PAGE_STREAMS)];
};

static enum status take_candidate(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    struct selection *s = arg;
    struct archive_waiting *waiting = &s->work->report->waiting;

    (void)diag;
    s->seen++;
    s->after = db_get_int64(row, 0);
    if (db_get_timestamp(row, 2) > s->closed_before) {
        waiting->recent++;
    } else if (s->after > s->holds.passed) {
        waiting->unread++;
        waiting->slowest = s->holds.slowest;
    } else if (archive_holds_has(&s->holds.undelivered, s->after)) {
        waiting->undelivered++;
    } else if (archive_holds_has(&s->holds.commands, s->after)) {
        waiting->commands++;
    } else {
        s->closings[s->count] = s->after;
        s->streams[s->count++] = (struct event_stream){
            .id = arena_copy(&s->arena, db_get_text(row, 1))};
    }
    return STATUS_OK;
}

static enum status write_events(struct selection *s, size_t index,
                                const struct message *events, size_t count,
                                bool starts, struct diag *diag)
{
    struct archive_work *work = s->work;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const bool stays = (starts && i == 0) ||
                           events[i].position == s->closings[index] ||
                           archive_holds_type(work, events[i].type);

        archive_work_count(work->report, &events[i], stays);
        if (!work->order->dry_run)
            status = archive_file_write(&work->file, &events[i], stays, diag);
    }
    return status == STATUS_OK
               ? archive_work_progress(work, work->report->events, 0, diag)
               : status;
}

static enum status write_long(struct selection *s, size_t index,
                              struct diag *diag)
{
    const struct application *app = s->work->app;
    struct arena page = ARENA_EMPTY;
    size_t count = SIZE(ARCHIVE_PAGE_EVENTS);
    int64_t from = 0;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && count == SIZE(ARCHIVE_PAGE_EVENTS)) {
        struct message *events;

        arena_reset(&page);
        status = event_stream_read(
            app->store, app->db, s->type, s->streams[index].id, from,
            SIZE(ARCHIVE_PAGE_EVENTS), &page, &events, &count, diag);
        if (status != STATUS_OK || count == 0)
            break;
        status = write_events(s, index, events, count, from == 0, diag);
        from = events[count - 1].sequence + 1;
    }
    arena_free(&page);
    return status;
}

/* One read takes a limited number of events, so it is repeated from the first
 * stream that it has left out. */
static enum status write_streams(struct selection *s, struct diag *diag)
{
    const struct application *app = s->work->app;
    struct arena events = ARENA_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < s->count;) {
        const size_t first = i;

        arena_reset(&events);
        for (size_t k = i; k < s->count; k++)
            s->streams[k] = (struct event_stream){.id = s->streams[k].id};
        if (!s->is_long[i])
            status = event_stream_read_short(
                app->store, app->db, s->type, s->streams + i, s->count - i,
                SIZE(ARCHIVE_SHORT_STREAM), &events, diag);
        for (; status == STATUS_OK && i < s->count; i++) {
            const struct event_stream *stream = &s->streams[i];

            if (stream->whole)
                status = write_events(s, i, stream->messages, stream->count,
                                      true, diag);
            else if (s->is_long[i] || i == first)
                status = write_long(s, i, diag);
            else
                break;
        }
    }
    arena_free(&events);
    return status;
}

static enum status take_end(void *arg, struct db_rows *row, struct diag *diag)
{
    struct selection *s = arg;
    const size_t place = (size_t)db_get_int64(row, 0);

    (void)diag;
    if (place >= s->count || db_is_null(row, 1))
        return STATUS_OK;
    s->is_long[place] = db_get_int64(row, 1) >= SIZE(ARCHIVE_SHORT_STREAM);
    s->streams[place].whole = text_equal(db_get_text(row, 2),
                                         TEXT_LITERAL(MESSAGE_CLOSED));
    return STATUS_OK;
}

/* Drops the streams whose last event is no longer the closing one. */
static enum status check_ends(struct selection *s, struct diag *diag)
{
    const struct names *names = &s->work->app->settings->names;
    struct text ids[SIZE_DEFAULT(ARCHIVE_PAGE_STREAMS)];
    struct db_sql sql;
    size_t kept = 0;
    enum status status = archive_work_sql(
        s->work, SQL_APPEND_STREAMS, TABLE_EVENT_STORE,
        archive_work_table(names, s->type, TABLE_EVENT_STORE), &s->arena, &sql,
        diag);

    for (size_t i = 0; i < s->count; i++)
        ids[i] = s->streams[i].id;
    if (status == STATUS_OK)
        status = db_rows_each(
            s->work->app->db,
            DB_BIND(&sql, db_text_value(s->type), db_texts(ids, s->count)),
            take_end, s, diag);
    for (size_t i = 0; i < s->count; i++) {
        if (!s->streams[i].whole)
            continue;
        s->streams[kept] = s->streams[i];
        s->is_long[kept] = s->is_long[i];
        s->closings[kept++] = s->closings[i];
    }
    s->work->report->waiting.continued += (int64_t)(s->count - kept);
    s->count = kept;
    return status;
}

static enum status reserve(struct archive_work *work, void *arg,
                           struct diag *diag)
{
    const struct selection *s = arg;
    enum status status = archive_work_lock(work, diag);

    if (status != STATUS_OK)
        return status;
    if (work->record.state != ARCHIVE_WRITING)
        return archive_work_overtaken(work, diag);
    return archive_work_assign(work, s->closings, s->count, diag);
}

static enum status select_page(struct selection *s, struct diag *diag)
{
    const struct application *app = s->work->app;
    const struct db_value params[] = {db_text_value(s->type),
                                      db_integer(s->after),
                                      db_integer(SIZE(ARCHIVE_PAGE_STREAMS))};
    enum status status;

    arena_reset(&s->arena);
    s->seen = s->count = 0;
    status = db_rows_each(app->db, DB_BIND_ALL(SQL_ARCHIVE_CANDIDATES, params),
                          take_candidate, s, diag);
    if (status == STATUS_OK && s->count > 0)
        status = check_ends(s, diag);
    if (status == STATUS_OK && s->count > 0 && !s->work->order->dry_run)
        status = archive_work_transact(s->work, false, reserve, s, diag);
    s->work->report->streams += (int64_t)s->count;
    return status == STATUS_OK ? write_streams(s, diag) : status;
}

enum status archive_select(struct archive_work *work, struct diag *diag)
{
    struct application *app = work->app;
    const char *only = work->order->aggregate;
    struct selection s = {.work = work};
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct state_row *types;
    size_t count = 0;
    int64_t end = 0;
    enum status status = state_table_list(&state, CLOSED_STREAMS_KIND, only,
                                          work->report->arena, &types, &count,
                                          diag);

    if (status == STATUS_OK && count == 0)
        return diag_set(diag, STATUS_USAGE,
                        "no aggregate%s%s has been deployed with closes = true",
                        only != NULL ? " named " : "",
                        only != NULL ? only : "");
    if (status == STATUS_OK)
        status = application_clock(app, &s.closed_before, diag);
    s.closed_before -= work->order->age_us;
    /* A stream that closes later could have a command result that is not read.
     */
    if (status == STATUS_OK)
        status = topic_mark_poll(&app->topics, app->db, TOPIC_EVENT_STORE, &end,
                                 diag);
    if (status == STATUS_OK)
        status = archive_holds_read(work, end, &s.holds, diag);
    work->selected_at = clock_monotonic();
    if (status == STATUS_OK && !work->order->dry_run)
        status = archive_writers_await(work, s.holds.passed, s.closed_before,
                                       diag);
    if (status == STATUS_OK)
        status = archive_holds_read_commands(work, &s.holds, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        s.type = text_of(types[i].name);
        s.after = 0;
        do
            status = select_page(&s, diag);
        while (status == STATUS_OK && s.seen == SIZE(ARCHIVE_PAGE_STREAMS));
    }
    archive_holds_free(&s.holds);
    arena_free(&s.arena);
    return status;
}
