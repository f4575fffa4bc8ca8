#include "feature/archive/archive_adopt.h"

#include "feature/archive/archive_commit.h"
#include "feature/archive/archive_move.h"
#include "feature/erasure/events/erasure_archives.h"
#include "sql_statements.h"
#include "store/schema/rights.h"

#include <inttypes.h>

struct survey {
    struct archive_adoption *adoption;
    struct archive_report all;
    /* of the current stream; `awaited` is its closing position, or 0 after it
     */
    int64_t awaited, sequence;
};

static enum status read_changes(const struct application *app, int64_t *changes,
                                struct diag *diag)
{
    bool found;

    *changes = 0;
    return db_query_int64(app->db, SQL(ARCHIVE_CHANGES), changes, &found, diag);
}

enum status archive_adopt_open(struct archive_work *work,
                               struct archive_adoption *a, struct diag *diag)
{
    enum status status;

    *a = (struct archive_adoption){.count = 0};
    status = read_changes(work->app, &a->changes, diag);
    return status == STATUS_OK
               ? archive_work_list(work, &a->records, &a->nrecords, diag)
               : status;
}

/* --- the survey ----------------------------------------------------------- */

/* NULL unless the archive's streams count as archived. */
static struct archive_report *share_of(const struct archive_adoption *a,
                                       const struct uuid *id)
{
    for (size_t i = 0; i < a->nrecords; i++)
        if (uuid_equal(&a->records[i].id, id) &&
            a->records[i].state != ARCHIVE_WRITING)
            return &a->shares[i];
    return NULL;
}

static enum status mismatch(const struct archive_work *work, int64_t closing,
                            struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "%s does not have the same events as the archived stream "
                    "that closes at position %" PRId64
                    "; restore the file that `moontide status` lists",
                    work->file.path, closing);
}

/* A file is complete for a stream if it begins with the event that stayed, and
 * reaches the closing without a gap in the sequence numbers. */
static enum status survey_event(struct archive_work *work, struct survey *s,
                                const struct archive_chunk *c, size_t i,
                                const struct archived_trace *trace,
                                struct diag *diag)
{
    struct archive_adoption *a = s->adoption;
    const struct message *event = &c->events[i];
    const bool deleted = trace->digest.data != NULL;
    const bool follows = s->awaited == 0
                             ? c->stays[i] && !deleted
                             : c->closings[i] == s->awaited &&
                                   event->sequence - 1 == s->sequence;

    if (!uuid_equal(&c->archives[i], &work->record.id) &&
        !(follows && (deleted || trace->present)))
        return mismatch(work, s->awaited > 0 ? s->awaited : c->closings[i],
                        diag);
    s->sequence = event->sequence;
    s->awaited = event->position == c->closings[i] ? 0 : c->closings[i];
    archive_work_count(share_of(a, &c->archives[i]), event, !deleted);
    archive_work_count(&s->all, event, c->stays[i] && !deleted);
    if (s->awaited == 0) {
        a->closings = arena_grow(s->all.arena, a->closings, a->count,
                                 sizeof(*a->closings));
        a->closings[a->count++] = event->position;
    }
    return STATUS_OK;
}

static enum status survey_events(struct archive_work *work, struct survey *s,
                                 struct archive_chunk *c, struct diag *diag)
{
    struct application *app = work->app;
    struct archived_trace *traces = arena_alloc(&c->scratch,
                                                c->count * sizeof(*traces));
    size_t *places = arena_alloc(&c->scratch, c->count * sizeof(*places));
    struct erasure_restore e = {
        .events = arena_alloc(&c->scratch, c->count * sizeof(*e.events)),
        .traces = traces,
        .arena = &c->scratch,
        .trial = true};
    enum status status;

    for (size_t i = 0; i < c->count; i++) {
        if (share_of(s->adoption, &c->archives[i]) == NULL)
            continue;
        places[e.count] = i;
        e.events[e.count++] = c->events[i];
    }
    if (e.count == 0)
        return STATUS_OK;
    status = archived_events_trace(app->store, app->db, e.events, e.count,
                                   &c->scratch, traces, diag);
    for (size_t i = 0; status == STATUS_OK && i < e.count; i++)
        status = survey_event(work, s, c, places[i], &traces[i], diag);
    if (status == STATUS_OK)
        status = erasure_archives_apply(app, &e, diag);
    s->adoption->alters |= e.altered > 0;
    return status;
}

static enum status survey_chunk(struct archive_work *work,
                                struct archive_chunk *c, void *arg,
                                struct diag *diag)
{
    enum status status = db_begin_read(work->app->db, diag);

    arena_reset(&c->scratch);
    if (status == STATUS_OK)
        status = archive_move_locate(work, c, diag);
    if (status == STATUS_OK)
        status = survey_events(work, arg, c, diag);
    db_rollback(work->app->db);
    return status;
}

static enum status check_changes(const struct archive_work *work,
                                 const struct archive_adoption *a,
                                 struct diag *diag)
{
    int64_t changes;
    enum status status = read_changes(work->app, &changes, diag);

    return status == STATUS_OK && changes != a->changes
               ? archive_work_overtaken(work, diag)
               : status;
}

enum status archive_adopt_survey(struct archive_work *work,
                                 struct archive_adoption *a, struct diag *diag)
{
    struct archive_report *report = work->report;
    struct survey s = {a,
                       .all = {.arena = report->arena, .path = report->path}};
    enum status status;

    a->shares = arena_alloc_zero(report->arena,
                                 (a->nrecords + 1) * sizeof(*a->shares));
    for (size_t i = 0; i < a->nrecords; i++)
        a->shares[i].arena = report->arena;
    status = archive_move_each(work, survey_chunk, &s, diag);
    if (status == STATUS_OK && s.awaited > 0)
        status = mismatch(work, s.awaited, diag);
    /* Another run may be the cause of a mismatch. */
    if ((status == STATUS_OK || status == STATUS_REFUSED) &&
        check_changes(work, a, diag) != STATUS_OK)
        return diag->status;
    if (status == STATUS_OK && a->count > 0) {
        s.all.streams = (int64_t)a->count;
        s.all.skipped = report->streams - s.all.streams;
        *report = s.all;
    }
    return status;
}

/* --- taking the streams --------------------------------------------------- */

/* `former->record` has lost the streams that `share` counts. */
static enum status reduce(struct archive_work *former,
                          const struct archive_report *share, struct diag *diag)
{
    const struct application *app = former->app;
    struct archive_record *record = &former->record;
    const struct db_value id = db_uuid(record->id);
    int64_t end = 0;
    bool found;
    enum status status = db_query_int64(app->db, SQL(ARCHIVE_STREAMS_END, id),
                                        &end, &found, diag);

    if (status == STATUS_OK && end == 0)
        return archive_work_release(former, ARCHIVE_RESTORED, diag);
    for (size_t i = 0; status == STATUS_OK && i < share->ntypes; i++) {
        const struct archive_type *t = &share->types[i];

        status = db_execute(app->db,
                            SQL(ARCHIVE_TYPES_REDUCE, id,
                                db_text_value(t->aggregate_type),
                                db_text_value(t->event_type),
                                db_integer(t->events), db_integer(t->deleted)),
                            NULL, diag);
    }
    record->last_position = end;
    /* An unfinished deletion would delete the restored events again. */
    if (record->state == ARCHIVE_DELETING)
        record->state = ARCHIVE_ARCHIVED;
    return status == STATUS_OK ? archive_work_save(former, diag) : status;
}

static enum status take(struct archive_work *work, void *arg, struct diag *diag)
{
    const struct archive_adoption *a = arg;
    const struct application *app = work->app;
    struct archive_record *record = &work->record;
    const struct db_value id = db_uuid(record->id);
    enum status status = check_changes(work, a, diag);

    if (status == STATUS_OK)
        status = archive_work_assign(work, a->closings, a->count, diag);
    for (size_t i = 0; status == STATUS_OK && i < a->nrecords; i++) {
        struct archive_work former = {work->app, .record = a->records[i]};

        if (a->shares[i].events == 0 ||
            uuid_equal(&former.record.id, &record->id))
            continue;
        status = archive_work_lock(&former, diag);
        if (status == STATUS_OK)
            status = reduce(&former, &a->shares[i], diag);
    }
    record->path = work->report->path;
    record->state = ARCHIVE_RESTORING;
    record->done = 0;
    record->first_position = work->report->first_position;
    record->last_position = work->report->last_position;
    if (status == STATUS_OK)
        status = archive_work_save(work, diag);
    if (status == STATUS_OK)
        status = db_execute(app->db, SQL(ARCHIVE_TYPES_DELETE, id), NULL, diag);
    if (status == STATUS_OK)
        status = archive_commit_types(work, false, diag);
    if (status != STATUS_OK)
        return status;
    return db_execute(app->db, SQL(ARCHIVE_MARK_SET), NULL, diag);
}

enum status archive_adopt_take(struct archive_work *work,
                               struct archive_adoption *a, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    const struct rights_wanted wanted[] = {
        {names->table[TABLE_ERASURES], RIGHT_ALL},
        {names->table[TABLE_ERASED_EVENTS], RIGHT_ALL}};
    const enum status status = a->alters ? rights_check(work->app->db, wanted,
                                                        2, diag)
                                         : STATUS_OK;

    return status == STATUS_OK
               ? archive_work_transact(work, true, take, a, diag)
               : status;
}
