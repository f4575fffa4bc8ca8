#include "feature/archive/archive.h"

#include "app/archived_reads.h"
#include "feature/archive/archive_adopt.h"
#include "feature/archive/archive_commit.h"
#include "feature/archive/archive_move.h"
#include "sql_statements.h"

/* A file without a record gets a new one, with the state ARCHIVE_NONE. */
static enum status find_record(struct archive_work *work,
                               const struct archive_adoption *a,
                               struct diag *diag)
{
    const struct archive_file *file = &work->file;
    struct archive_report *report = work->report;
    int64_t store = 0;
    enum status status;

    for (size_t i = 0; i < a->nrecords; i++)
        if (uuid_equal(&a->records[i].id, &file->header.id))
            work->record = a->records[i];
    if (work->record.state != ARCHIVE_NONE)
        return STATUS_OK;
    work->record = (struct archive_record){
        .id = file->header.id,
        .path = report->path,
        .digest = arena_string(report->arena, text_of(file->trailer.digest)),
        .events = report->events};
    status = archive_work_store(work, &store, diag);
    if (status == STATUS_OK && store != file->header.store)
        return diag_set(diag, STATUS_REFUSED,
                        "%s is an archive of another database", file->path);
    return status == STATUS_OK
               ? application_clock(work->app, &work->record.created_at, diag)
               : status;
}

/* Sets *needed if the file has archived streams. It is compared with them,
 * unless they all belong to its own record. */
static enum status find_streams(struct archive_work *work,
                                struct archive_adoption *a, bool *needed,
                                struct diag *diag)
{
    const struct application *app = work->app;
    const struct db_value id = db_uuid(work->record.id);
    int64_t own = 0;
    bool found;
    enum status status = archive_work_compare(work, diag);

    if (status == STATUS_OK && a->nrecords > 0)
        status = db_query_int64(app->db, SQL(ARCHIVE_STREAMS_COUNT, id), &own,
                                &found, diag);
    if (status == STATUS_OK && a->nrecords > 0 && own < work->report->streams)
        status = archive_adopt_survey(work, a, diag);
    *needed = a->count > 0 || (work->record.state != ARCHIVE_NONE &&
                               work->record.state != ARCHIVE_RESTORED);
    if (status != STATUS_OK || *needed || work->record.state != ARCHIVE_NONE)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "%s is not recorded in this database, which has archived "
                    "none of its streams",
                    work->file.path);
}

/* A consumer that has skipped a part of a stream must not receive the rest. */
static enum status check_consumers(struct archive_work *work, bool marks,
                                   struct diag *diag)
{
    const struct application *app = work->app;
    struct archive_report *report = work->report;
    struct archived_streams archived = archived_reads_of(app, report->arena);
    struct archive_subscriber *list = NULL;
    size_t count = 0;
    enum status status = archived_streams_read(&archived, diag);

    if (status == STATUS_OK)
        status = archive_work_subscribers(work, &list, &count, diag);
    report->incomplete = arena_alloc(report->arena,
                                     count * sizeof(struct text) + 1);
    report->nincomplete = 0;
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct archive_subscriber *s = &list[i];

        if (!s->replays && (s->position >= archived.through || s->never_read))
            continue;
        if (!work->order->force)
            return diag_set(diag, STATUS_REFUSED,
                            "%s cannot be restored while '%s' is reading past "
                            "the archived streams; let it catch up, or use "
                            "--force and then rebuild it",
                            work->file.path, s->name);
        report->incomplete[report->nincomplete++] = text_of(s->name);
        if (marks)
            status = archived_replay_flag(app->db, s->id, TOPIC_EVENT_STORE,
                                          archived.through, diag);
    }
    return status;
}

static enum status begin(struct archive_work *work, void *arg,
                         struct diag *diag)
{
    enum status status = archive_work_lock(work, diag);

    (void)arg;
    if (status != STATUS_OK)
        return status;
    if (work->record.state < ARCHIVE_DELETING ||
        work->record.state > ARCHIVE_RESTORING)
        return archive_work_overtaken(work, diag);
    if (work->record.state != ARCHIVE_RESTORING)
        work->record.done = 0;
    work->record.state = ARCHIVE_RESTORING;
    return archive_work_save(work, diag);
}

static enum status end(struct archive_work *work, void *arg, struct diag *diag)
{
    enum status status = archive_work_lock(work, diag);

    (void)arg;
    if (status != STATUS_OK || work->record.state == ARCHIVE_RESTORED)
        return status;
    if (work->record.state != ARCHIVE_RESTORING ||
        work->record.done < work->record.events)
        return archive_work_overtaken(work, diag);
    status = check_consumers(work, true, diag);
    return status == STATUS_OK
               ? archive_work_release(work, ARCHIVE_RESTORED, diag)
               : status;
}

static enum status restore(struct archive_work *work,
                           struct archive_adoption *a, struct diag *diag)
{
    enum status status = archive_work_check_rights(work, false, diag);

    if (status == STATUS_OK)
        status = archive_work_read_rules(work, diag);
    if (status == STATUS_OK)
        status = a->count > 0
                     ? archive_adopt_take(work, a, diag)
                     : archive_work_transact(work, false, begin, NULL, diag);
    if (status != STATUS_OK)
        return status;
    status = archive_move_in(work, diag);
    if (status == STATUS_OK)
        status = archive_work_transact(work, true, end, NULL, diag);
    if (status == STATUS_OK)
        return status;
    return diag_append(diag,
                       "; the streams count as archived until the command "
                       "is run again and finishes");
}

enum status archive_restore(struct application *app,
                            const struct archive_order *order,
                            struct archive_report *report, struct diag *diag)
{
    struct archive_work work = {.app = app, .order = order, .report = report};
    struct archive_adoption adoption;
    bool needed = true;
    enum status status = archive_work_begin(&work, diag);

    if (status == STATUS_OK)
        status = archive_work_open(&work, report->path, diag);
    if (status == STATUS_OK)
        status = archive_work_verify(&work, diag);
    if (status == STATUS_OK)
        status = archive_adopt_open(&work, &adoption, diag);
    if (status == STATUS_OK)
        status = find_record(&work, &adoption, diag);
    if (status == STATUS_OK && work.record.state != ARCHIVE_WRITING)
        status = find_streams(&work, &adoption, &needed, diag);
    if (status == STATUS_OK && needed) {
        report->changed = !order->dry_run;
        if (work.record.state == ARCHIVE_WRITING)
            report->deleted = 0;
        else if (!order->dry_run)
            status = check_consumers(&work, false, diag);
    }
    if (status == STATUS_OK && report->changed)
        status = work.record.state == ARCHIVE_WRITING
                     ? archive_commit_abandon(&work, diag)
                     : restore(&work, &adoption, diag);
    archive_work_close(&work);
    return status;
}
