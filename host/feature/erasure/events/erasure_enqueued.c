#include "feature/erasure/events/erasure_enqueued.h"

#include "sql_statements.h"

static enum status take_request(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct erasure_work *work = arg;
    struct message after, event = {.type = erasure_work_text(work, row, 0),
                                   .payload = erasure_work_text(work, row, 1)};
    const struct event_type *type = event_types_find(
        script_event_types(work->app->script), event.type);
    struct diag ignored;
    bool concerns;

    (void)diag;
    if (type == NULL || event.payload.data == NULL)
        return STATUS_OK;
    event.revision = type->revision;
    if (event_rewrite(work->app->script, work->subject, &event, &after,
                      &concerns, work->values, &ignored) != STATUS_OK)
        erasure_work_remaining(
            work, "job-requests", NULL, type->name,
            "a request names the subject, but cannot be read; delete it");
    return STATUS_OK;
}

enum status erasure_enqueued_read(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    const struct db_value subject = db_texts(work->subject->parts,
                                             work->subject->nparts);

    return db_rows_each(app->db, SQL(ERASURE_JOB_REQUESTS, subject),
                        take_request, work, diag);
}
