#include "feature/archive/archive.h"

#include "app/deploy/apply/closing_prepare.h"
#include "app/tagging.h"
#include "feature/archive/archive_commit.h"
#include "feature/archive/archive_disk.h"
#include "feature/archive/archive_holds.h"
#include "feature/archive/archive_move.h"
#include "feature/archive/archive_select.h"
#include "feature/archive/archive_writers.h"

#include <sys/stat.h>

static bool exists(const char *path)
{
    struct stat info;

    return lstat(path, &info) == 0;
}

/* Whether the file belongs to work->record. It is then open. */
static bool open_own(struct archive_work *work, const char *path)
{
    struct diag ignored;

    return archive_work_open(work, path, &ignored) == STATUS_OK &&
           uuid_equal(&work->file.header.id, &work->record.id);
}

/* An erasure asks the index of tags whether a file has its subject. */
static enum status index_tags(struct archive_work *work, struct diag *diag)
{
    struct application *app = work->app;
    struct tag_index index = tagging_index(app, app->script);
    bool done = !tagging_is_used(app->script);
    enum status status = tagging_add(app, app->script, diag);

    while (status == STATUS_OK && !done) {
        status = tagging_update(&index, CLOCK_SECOND, &done, diag);
        if (status == STATUS_OK)
            status = archive_work_progress(work, 0, 0, diag);
    }
    return status;
}

static enum status prepare(struct archive_work *work, struct diag *diag)
{
    struct application *app = work->app;
    enum status status = closing_prepare(app, app->script, diag);

    return status == STATUS_OK ? archive_work_check_rights(work, true, diag)
                               : status;
}

/* Takes the open and verified file of work->record to its end. */
static enum status complete(struct archive_work *work, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (work->record.state != ARCHIVE_ARCHIVED)
        status = archive_disk_sync_folder(work, diag);
    if (status == STATUS_OK && work->record.state == ARCHIVE_WRITING) {
        archive_writers_outlast(work);
        status = index_tags(work, diag);
        if (status == STATUS_OK)
            status = archive_commit_file(work, diag);
    }
    if (status == STATUS_OK)
        status = archive_work_compare(work, diag);
    if (status == STATUS_OK && work->record.state == ARCHIVE_DELETING) {
        work->report->changed = true;
        status = archive_move_out(work, diag);
        if (status != STATUS_OK)
            diag_append(diag, "; keep %s, and run the command again to finish",
                        work->file.path);
    }
    return status;
}

static enum status write_file(struct archive_work *work, struct diag *diag)
{
    struct archive_trailer written;
    enum status status = archive_disk_create(work, diag);

    work->file.header.id = work->record.id;
    if (status == STATUS_OK)
        status = archive_work_store(work, &work->file.header.store, diag);
    if (status == STATUS_OK)
        status = archive_file_write_header(&work->file, diag);
    if (status == STATUS_OK)
        status = archive_select(work, diag);
    if (status != STATUS_OK || work->report->streams == 0)
        return status;
    status = archive_file_write_trailer(&work->file, diag);
    written = work->file.trailer;
    if (status == STATUS_OK)
        status = archive_disk_sync(work, diag);
    if (status == STATUS_OK)
        status = archive_work_verify(work, diag);
    if (status == STATUS_OK &&
        strcmp(written.digest, work->file.trailer.digest) != 0)
        return diag_set(diag, STATUS_FAILED, "%s changed while it was written",
                        work->file.path);
    return status == STATUS_OK ? archive_disk_publish(work, diag) : status;
}

static enum status run_new(struct archive_work *work, struct diag *diag)
{
    struct diag ignored;
    enum status status = archive_disk_check(work, diag);

    if (status == STATUS_OK)
        status = archive_work_read_rules(work, diag);
    if (status != STATUS_OK || work->order->dry_run)
        return status == STATUS_OK ? archive_select(work, diag) : status;
    status = archive_commit_begin(work, diag);
    if (status != STATUS_OK)
        return status;
    status = write_file(work, diag);
    if (status == STATUS_OK && work->report->streams > 0)
        return complete(work, diag);
    if (status == STATUS_OK)
        return archive_commit_abandon(work, diag);
    /* If this fails too, the next run cleans up. */
    if (!open_own(work, work->record.path))
        (void)!archive_commit_abandon(work, &ignored);
    return diag_append(diag, "; nothing was deleted");
}

/* Continues the run of work->record. Sets *found if its file was complete. */
static enum status resume(struct archive_work *work, bool *found,
                          struct diag *diag)
{
    const struct archive_record *record = &work->record;
    enum status status = STATUS_OK;

    work->selected_at = clock_monotonic();
    if (record->state == ARCHIVE_RESTORING)
        return diag_set(diag, STATUS_REFUSED,
                        "the restore of %s is unfinished; finish it with "
                        "`moontide archive --restore %s`",
                        record->path, record->path);
    *found = open_own(work, work->report->path) || open_own(work, record->path);
    if (!*found && record->state == ARCHIVE_WRITING)
        return work->order->dry_run ? STATUS_OK
                                    : archive_commit_abandon(work, diag);
    if (!*found)
        return diag_set(diag, STATUS_REFUSED,
                        "the archive %s is unfinished, and its file is missing "
                        "or damaged; name a copy of it with --to",
                        record->path);
    if (work->order->dry_run)
        return archive_work_verify(work, diag);
    if (record->state == ARCHIVE_WRITING)
        status = archive_disk_discard(work, diag);
    /* The file may be a copy that is not durable yet. */
    if (status == STATUS_OK && record->state != ARCHIVE_ARCHIVED)
        status = archive_disk_sync(work, diag);
    if (status == STATUS_OK)
        status = archive_work_verify(work, diag);
    return status == STATUS_OK ? complete(work, diag) : status;
}

/* Finishes an interrupted run first. Sets *done if the order's file is that of
 * an earlier run. */
static enum status finish_earlier_runs(struct archive_work *work, bool *done,
                                       struct diag *diag)
{
    struct archive_report *report = work->report;
    struct archive_record *records;
    size_t count;
    enum status status = archive_work_list(work, &records, &count, diag);

    for (size_t i = 0; status == STATUS_OK && !*done && i < count; i++) {
        bool found = false;

        work->record = records[i];
        if (work->record.state == ARCHIVE_RESTORED ||
            (work->record.state == ARCHIVE_ARCHIVED &&
             !open_own(work, report->path)))
            continue;
        status = resume(work, &found, diag);
        *done = found && strcmp(work->file.path, report->path) == 0;
        if (status == STATUS_OK && found && !*done)
            *report = (struct archive_report){.arena = report->arena,
                                              .path = report->path,
                                              .changed = report->changed,
                                              .finished = records[i].path};
    }
    /* Messages identify an archive by its name. */
    for (size_t i = 0; status == STATUS_OK && !*done && i < count; i++)
        if (records[i].state == ARCHIVE_ARCHIVED &&
            strcmp(records[i].path, report->path) == 0)
            return diag_set(diag, STATUS_REFUSED,
                            "an earlier archive is recorded as %s; choose "
                            "another name",
                            report->path);
    return status;
}

/* A file is never extended, so the streams that qualify now need another. */
static enum status count_waiting(const struct archive_work *work,
                                 struct diag *diag)
{
    struct archive_order order = *work->order;
    struct archive_report report = {.arena = work->report->arena};
    struct archive_work trial = {
        .app = work->app, .order = &order, .report = &report};
    enum status status;

    order.dry_run = true;
    order.progress = NULL;
    status = archive_select(&trial, diag);
    work->report->waiting = report.waiting;
    work->report->waiting.name = report.streams;
    return status;
}

enum status archive_run(struct application *app,
                        const struct archive_order *order,
                        struct archive_report *report, struct diag *diag)
{
    struct archive_work work = {.app = app, .order = order, .report = report};
    bool done = false;
    enum status status = archive_work_begin(&work, diag);

    if (status == STATUS_OK && !order->dry_run)
        status = prepare(&work, diag);
    if (status == STATUS_OK)
        status = finish_earlier_runs(&work, &done, diag);
    if (status == STATUS_OK && !done && exists(report->path))
        status = diag_set(diag, STATUS_REFUSED,
                          "%s exists and is never overwritten; choose another "
                          "name",
                          report->path);
    if (status == STATUS_OK)
        status = done ? count_waiting(&work, diag) : run_new(&work, diag);
    for (size_t i = 0; i < report->ntypes; i++)
        report->types[i].tagged = archive_holds_type(
            &work, report->types[i].event_type);
    archive_work_close(&work);
    return status;
}
