#include "feature/archive/archive_commit.h"

#include "app/archived_reads.h"
#include "app/tagging.h"
#include "feature/archive/archive_disk.h"
#include "feature/archive/archive_holds.h"
#include "model/tags/tag_trigger.h"
#include "sql_statements.h"

static enum status begin(struct archive_work *work, void *arg,
                         struct diag *diag)
{
    const struct application *app = work->app;
    struct archived_streams archived = archived_reads_of(app,
                                                         work->report->arena);
    struct archive_record *records;
    size_t count = 0;
    enum status status = archive_work_list(work, &records, &count, diag);

    (void)arg;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (records[i].state != ARCHIVE_ARCHIVED &&
            records[i].state != ARCHIVE_RESTORED &&
            !uuid_equal(&records[i].id, &work->record.id))
            return diag_set(diag, STATUS_BUSY,
                            "another `moontide archive` is working on %s",
                            records[i].path);
    if (status == STATUS_OK)
        status = archived_streams_read(&archived, diag);
    if (status == STATUS_OK && !archived.used)
        status = db_execute(app->db, SQL(ARCHIVE_MARK_ADD), NULL, diag);
    return status == STATUS_OK ? archive_work_save(work, diag) : status;
}

enum status archive_commit_begin(struct archive_work *work, struct diag *diag)
{
    struct application *app = work->app;
    int64_t now;
    enum status status = application_clock(app, &now, diag);

    if (status != STATUS_OK)
        return status;
    work->record = (struct archive_record){.id = uuid_v7(&app->ids, now),
                                           .path = work->report->path,
                                           .digest = "",
                                           .state = ARCHIVE_WRITING,
                                           .created_at = now};
    return archive_work_transact(work, true, begin, NULL, diag);
}

/* The file was written without a lock, so each condition is checked again. */
static enum status check_streams(struct archive_work *work, struct diag *diag)
{
    const struct application *app = work->app;
    const struct archive_report *report = work->report;
    struct archive_holds holds = {.passed = 0};
    int64_t reserved = 0;
    bool found;
    enum status status = db_query_int64(
        app->db, SQL(ARCHIVE_STREAMS_COUNT, db_uuid(work->record.id)),
        &reserved, &found, diag);

    if (status == STATUS_OK)
        status = archive_holds_read(work, INT64_MAX, &holds, diag);
    archive_holds_free(&holds);
    if (status != STATUS_OK)
        return status;
    if (reserved != report->streams)
        return diag_set(diag, STATUS_REFUSED,
                        "the database has lost commits since the file was "
                        "written");
    if (holds.passed < report->last_position)
        return diag_set(diag, STATUS_REFUSED,
                        "'%s' has begun to read the streams again",
                        holds.slowest);
    if (holds.holds_reserved)
        return diag_set(diag, STATUS_REFUSED,
                        "one of the streams has an undelivered message again");
    return STATUS_OK;
}

enum status archive_commit_types(struct archive_work *work, bool indexed,
                                 struct diag *diag)
{
    static const struct db_column columns[] = {
        {"archive_id", DB_UUID, DB_KEY}, {"aggregate_type", DB_TEXT, DB_KEY},
        {"event_type", DB_TEXT, DB_KEY}, {"events", DB_INT64, DB_SET},
        {"deleted", DB_INT64, DB_SET},   {"tag_rules", DB_TEXT, DB_SET},
    };
    const struct application *app = work->app;
    const struct archive_report *report = work->report;
    const struct db_table table = {
        app->settings->names.table[TABLE_ARCHIVED_TYPES], columns, 6, DB_HOST};
    struct db_value *rows = arena_alloc(report->arena,
                                        report->ntypes * 6 * sizeof(*rows));
    enum status status;

    for (size_t i = 0; i < report->ntypes; i++) {
        const struct archive_type *t = &report->types[i];
        struct db_value *row = rows + 6 * i;

        row[0] = db_uuid(work->record.id);
        row[1] = db_text_value(t->aggregate_type);
        row[2] = db_text_value(t->event_type);
        row[3] = db_integer(t->events);
        row[4] = db_integer(t->deleted);
        row[5] = indexed ? db_text_value(archived_reads_tag_rules(
                               app, &work->rules, t->event_type,
                               report->last_position, false, report->arena))
                         : db_string("");
    }
    status = db_queue_bulk(app->db, DB_INSERT, &table, rows, report->ntypes, -1,
                           diag);
    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

static enum status store_types(struct archive_work *work, struct diag *diag)
{
    const struct archive_report *report = work->report;
    const struct tag_index index = tagging_index(work->app, work->app->script);
    struct tag_trigger_survey triggers = {.state = TAG_TRIGGER_SOUND};
    enum status status = archive_work_read_rules(work, diag);

    if (status == STATUS_OK && work->rules.count > 0)
        status = tag_trigger_survey(&index, TAG_TRIGGER_READ, &triggers, diag);
    for (size_t i = 0; status == STATUS_OK && i < report->ntypes; i++)
        if (report->types[i].deleted > 0 &&
            archive_holds_type(work, report->types[i].event_type))
            return diag_set(diag, STATUS_REFUSED,
                            "event type '" TEXT_FORMAT "' has been given tags",
                            TEXT_ARGS(report->types[i].event_type));
    return status == STATUS_OK
               ? archive_commit_types(work, triggers.state == TAG_TRIGGER_SOUND,
                                      diag)
               : status;
}

static enum status commit(struct archive_work *work, void *arg,
                          struct diag *diag)
{
    const struct application *app = work->app;
    struct archive_record *record = &work->record;
    enum status status = archive_work_lock(work, diag);

    (void)arg;
    record->digest = arena_string(work->report->arena,
                                  text_of(work->file.trailer.digest));
    record->events = work->report->events;
    record->first_position = work->report->first_position;
    record->last_position = work->report->last_position;
    if (status != STATUS_OK || record->state == ARCHIVE_DELETING ||
        record->state == ARCHIVE_ARCHIVED)
        return status;
    if (record->state != ARCHIVE_WRITING)
        return archive_work_overtaken(work, diag);
    status = check_streams(work, diag);
    if (status == STATUS_OK)
        status = store_types(work, diag);
    record->state = ARCHIVE_DELETING;
    if (status == STATUS_OK)
        status = archive_work_save(work, diag);
    if (status != STATUS_OK)
        return status;
    return db_execute(app->db, SQL(ARCHIVE_MARK_SET), NULL, diag);
}

enum status archive_commit_file(struct archive_work *work, struct diag *diag)
{
    enum status status = archive_work_transact(work, true, commit, NULL, diag);

    if (status != STATUS_REFUSED)
        return status;
    diag_wrap(diag, "%s is written, but nothing was deleted", work->file.path);
    return diag_append(diag,
                       "; run the command again later, or give the file up "
                       "with `moontide archive --restore %s`",
                       work->file.path);
}

static enum status abandon(struct archive_work *work, void *arg,
                           struct diag *diag)
{
    enum status status = archive_work_lock(work, diag);

    (void)arg;
    if (status != STATUS_OK || work->record.state == ARCHIVE_NONE)
        return status;
    return work->record.state == ARCHIVE_WRITING
               ? archive_work_release(work, ARCHIVE_NONE, diag)
               : archive_work_overtaken(work, diag);
}

enum status archive_commit_abandon(struct archive_work *work, struct diag *diag)
{
    enum status status;

    archive_work_close(work);
    status = archive_disk_discard(work, diag);
    return status == STATUS_OK
               ? archive_work_transact(work, true, abandon, NULL, diag)
               : status;
}
