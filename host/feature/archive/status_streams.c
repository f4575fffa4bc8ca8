#include "feature/archive/status_streams.h"

#include "app/status/status_word.h"
#include "sql_statements.h"

static struct status_streams *streams_of(struct status_closed *own,
                                         struct text aggregate)
{
    for (size_t i = 0; i < own->nstreams; i++)
        if (text_equal(text_of(own->streams[i].aggregate), aggregate))
            return &own->streams[i];
    own->streams = arena_grow(&own->report->arena, own->streams, own->nstreams,
                              sizeof(*own->streams));
    own->streams[own->nstreams] = (struct status_streams){
        .aggregate = arena_string(&own->report->arena, aggregate)};
    return &own->streams[own->nstreams++];
}

static enum status take_closed(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    (void)diag;
    streams_of(arg, db_get_text(row, 0))->closed = db_get_int64(row, 1);
    return STATUS_OK;
}

static void add_archive(struct status_closed *own, struct db_rows *row)
{
    const struct status_archive archive = {
        .file = arena_string(&own->report->arena, db_get_text(row, 0)),
        .state = arena_string(&own->report->arena, db_get_text(row, 1))};

    own->archives = arena_grow(&own->report->arena, own->archives,
                               own->narchives, sizeof(archive));
    own->archives[own->narchives++] = archive;
    if (strcmp(archive.state, "archived") == 0)
        return;
    status_word_say(
        own->report, false, CODE_ARCHIVE_UNFINISHED,
        "the archive %s is unfinished (%s); if its command has ended, "
        "run it again",
        archive.file, archive.state);
}

static enum status take_archived(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct status_closed *own = arg;
    const int64_t count = db_get_int64(row, 3);
    struct status_streams *streams;

    (void)diag;
    if (own->narchives == 0 ||
        !text_equal(text_of(own->archives[own->narchives - 1].file),
                    db_get_text(row, 0)))
        add_archive(own, row);
    if (count == 0)
        return STATUS_OK;
    own->archives[own->narchives - 1].streams += count;
    streams = streams_of(own, db_get_text(row, 2));
    if (text_equal(db_get_text(row, 1), TEXT_LITERAL("writing")))
        streams->closed += count;
    else
        streams->archived += count;
    return STATUS_OK;
}

static enum status take_kept(void *arg, struct db_rows *row, struct diag *diag)
{
    struct status_closed *own = arg;

    (void)diag;
    status_word_say(
        own->report, false, CODE_ARCHIVED_ROWS,
        "the last rebuild of projection '" TEXT_FORMAT
        "' did not recompute the rows of archived streams: " TEXT_FORMAT,
        TEXT_ARGS(db_get_text(row, 0)), TEXT_ARGS(db_get_text(row, 1)));
    return STATUS_OK;
}

static enum status read_all(void *self, const struct status_reading *reading,
                            struct diag *diag)
{
    struct status_closed *own = self;
    struct application *app = reading->app;
    int64_t through;
    bool used = false;
    enum status status;

    own->report = reading->report;
    status = db_rows_each(app->db, SQL(CLOSED_STREAMS_COUNT), take_closed, own,
                          diag);
    if (status == STATUS_OK)
        status = db_query_int64(app->db, SQL(ARCHIVE_MARK), &through, &used,
                                diag);
    if (status == STATUS_OK && used)
        status = db_rows_each(app->db, SQL(ARCHIVE_STREAMS_BY_FILE),
                              take_archived, own, diag);
    if (status == STATUS_OK && used)
        status = db_rows_each(app->db, SQL(ARCHIVED_ROWS_KEPT), take_kept, own,
                              diag);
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

static void members(struct result *r, const void *self)
{
    const struct status_closed *own = self;

    if (result_if(r, own->nstreams > 0))
        result_list(r, "streams?", RESULT_OF(*own->streams, stream_members),
                    own->streams, own->nstreams);
    if (result_if(r, own->narchives > 0))
        result_list(r, "archives?", RESULT_OF(*own->archives, archive_members),
                    own->archives, own->narchives);
}

const struct status_part status_streams_part = {
    .size = sizeof(struct status_closed),
    .read[STATUS_TABLES] = read_all,
    .members = members,
    .keys = {"streams", "archives"},
};
