#include "feature/archive/status_streams.h"

#include "app/optional_tables.h"
#include "app/status/status_word.h"
#include "base/result.h"
#include "sql_statements.h"

static struct status_streams *streams_of(struct status_report *report,
                                         struct text aggregate)
{
    for (size_t i = 0; i < report->nstreams; i++)
        if (text_equal(text_of(report->streams[i].aggregate), aggregate))
            return &report->streams[i];
    report->streams = arena_grow(&report->arena, report->streams,
                                 report->nstreams, sizeof(*report->streams));
    report->streams[report->nstreams] = (struct status_streams){
        .aggregate = arena_string(&report->arena, aggregate)};
    return &report->streams[report->nstreams++];
}

static enum status take_closed(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    (void)diag;
    streams_of(arg, db_get_text(row, 0))->closed = db_get_int64(row, 1);
    return STATUS_OK;
}

static void add_archive(struct status_report *report, struct db_rows *row)
{
    struct buffer note = BUFFER_EMPTY;
    const struct status_archive archive = {
        .file = arena_string(&report->arena, db_get_text(row, 0)),
        .state = arena_string(&report->arena, db_get_text(row, 1))};

    report->archives = arena_grow(&report->arena, report->archives,
                                  report->narchives, sizeof(archive));
    report->archives[report->narchives++] = archive;
    if (strcmp(archive.state, "archived") == 0)
        return;
    buffer_printf(
        &note,
        "the archive %s is unfinished (%s); if its command has ended, "
        "run it again",
        archive.file, archive.state);
    status_word_keep(&report->arena, &report->notes, &report->nnotes, &note);
    buffer_free(&note);
}

static enum status take_archived(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct status_report *report = arg;
    const int64_t count = db_get_int64(row, 3);
    struct status_streams *streams;

    (void)diag;
    if (report->narchives == 0 ||
        !text_equal(text_of(report->archives[report->narchives - 1].file),
                    db_get_text(row, 0)))
        add_archive(report, row);
    if (count == 0)
        return STATUS_OK;
    report->archives[report->narchives - 1].streams += count;
    streams = streams_of(report, db_get_text(row, 2));
    if (text_equal(db_get_text(row, 1), TEXT_LITERAL("writing")))
        streams->closed += count;
    else
        streams->archived += count;
    return STATUS_OK;
}

static enum status take_kept(void *arg, struct db_rows *row, struct diag *diag)
{
    struct status_report *report = arg;
    struct buffer note = BUFFER_EMPTY;

    (void)diag;
    buffer_printf(
        &note,
        "the last rebuild of projection '" TEXT_FORMAT
        "' did not recompute the rows of archived streams: " TEXT_FORMAT,
        TEXT_ARGS(db_get_text(row, 0)), TEXT_ARGS(db_get_text(row, 1)));
    status_word_keep(&report->arena, &report->notes, &report->nnotes, &note);
    buffer_free(&note);
    return STATUS_OK;
}

static enum status read_rows(struct application *app, enum table_id table,
                             enum sql_statement statement, db_row_fn fn,
                             struct status_report *report, struct diag *diag)
{
    if (!optional_tables_can_read(app, table))
        return STATUS_OK;
    return db_rows_each(app->db, catalog_sql(app->catalog, statement), NULL, 0,
                        fn, report, diag);
}

enum status status_streams_read(struct application *app,
                                struct status_report *report, struct diag *diag)
{
    enum status status = read_rows(app, TABLE_CLOSED_STREAMS,
                                   SQL_CLOSED_STREAMS_COUNT, take_closed,
                                   report, diag);
    int64_t through;
    bool used = false;

    if (status == STATUS_OK)
        status = db_query_int64(app->db,
                                catalog_sql(app->catalog, SQL_ARCHIVE_MARK),
                                NULL, 0, &through, &used, diag);
    if (status == STATUS_OK && used)
        status = read_rows(app, TABLE_ARCHIVES, SQL_ARCHIVE_STREAMS_BY_FILE,
                           take_archived, report, diag);
    if (status == STATUS_OK && used)
        status = read_rows(app, TABLE_STATE, SQL_ARCHIVED_ROWS_KEPT, take_kept,
                           report, diag);
    return status;
}

static void stream_members(struct result *r, const void *value)
{
    const struct status_streams *streams = value;

    result_string(r, "aggregate", streams->aggregate);
    result_integer(r, "closed", streams->closed);
    result_integer(r, "archived", streams->archived);
}

static void archive_members(struct result *r, const void *value)
{
    const struct status_archive *archive = value;

    result_string(r, "file", archive->file);
    result_string(r, "state", archive->state);
    result_integer(r, "streams", archive->streams);
}

void status_streams_write(const struct status_report *report,
                          struct buffer *out)
{
    struct result r = {.out = out};

    if (report->nstreams > 0)
        result_list(&r, "streams",
                    RESULT_OF(struct status_streams, stream_members),
                    report->streams, report->nstreams);
    if (report->narchives > 0)
        result_list(&r, "archives",
                    RESULT_OF(struct status_archive, archive_members),
                    report->archives, report->narchives);
}
