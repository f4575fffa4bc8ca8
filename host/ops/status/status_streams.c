#include "ops/status/status_streams.h"

#include "app/optional_tables.h"
#include "base/result.h"
#include "sql_statements.h"

static enum status take_closed(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct status_report *report = arg;

    (void)diag;
    report->streams = arena_grow(&report->arena, report->streams,
                                 report->nstreams, sizeof(*report->streams));
    report->streams[report->nstreams++] = (struct status_streams){
        .aggregate = arena_string(&report->arena, db_get_text(row, 0)),
        .closed = db_get_int64(row, 1),
    };
    return STATUS_OK;
}

enum status status_streams_read(struct application *app,
                                struct status_report *report, struct diag *diag)
{
    if (!optional_tables_can_read(app, TABLE_CLOSED_STREAMS))
        return STATUS_OK;
    return db_rows_each(app->db,
                        catalog_sql(app->catalog, SQL_CLOSED_STREAMS_COUNT),
                        NULL, 0, take_closed, report, diag);
}

static void members(struct result *r, const void *value)
{
    const struct status_streams *streams = value;

    result_string(r, "aggregate", streams->aggregate);
    result_integer(r, "closed", streams->closed);
}

void status_streams_write(const struct status_report *report,
                          struct buffer *out)
{
    for (size_t i = 0; i < report->nstreams; i++) {
        buffer_append_string(out, i > 0 ? "," : ",\"streams\":[");
        result_write(&(struct result){.out = out},
                     RESULT_OF(struct status_streams, members),
                     &report->streams[i]);
    }
    buffer_append_string(out, report->nstreams > 0 ? "]" : "");
}
