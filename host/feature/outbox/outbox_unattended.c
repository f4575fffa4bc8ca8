#include "feature/outbox/outbox_unattended.h"

#include "app/status/status_unattended.h"
#include "app/status/status_word.h"
#include "feature/outbox/outbox_source.h"
#include "feature/outbox/relay_window.h"
#include "sql_statements.h"

struct check {
    struct application *app;
    const struct publisher *publisher;
    const struct foreign_outbox *foreign;
    const struct outbox_pending *backlog;
    struct buffer first; /* the first ready row of the first poll */
    bool leased;
};

static enum status has_row(const struct check *c, enum sql_statement statement,
                           int64_t since, bool *found, struct diag *diag)
{
    int64_t one;

    return db_query_int64(
        c->app->db,
        DB_BIND(statement, db_string(c->publisher->name), db_timestamp(since)),
        &one, found, diag);
}

/* The relay's own scan decides, so rows that wait for their key do not count.
 * Another first row than in the last poll shows progress. */
static enum status was_ready(struct check *c, int64_t since, bool *ready,
                             struct diag *diag)
{
    const struct relay_source source = outbox_source(&c->app->outbox,
                                                     c->publisher, 0);
    const struct relay_window_filter filter = {
        .owned = &(const bool){true},
        .partitions = 1,
        .parked_holds = !c->publisher->continues,
        .now = since,
    };
    struct relay_window window = {.count = 0};
    enum status status = relay_window_scan(&window, &source, &filter, diag);

    if (window.count > 0 && c->first.len == 0)
        buffer_append_text(&c->first, window.rows[0].id);
    *ready = window.count > 0 &&
             text_equal(window.rows[0].id, buffer_text(&c->first));
    relay_window_free(&window);
    source.ops->close(source.self);
    return status;
}

static bool is_old(const struct outbox_pending *backlog, int64_t since)
{
    return backlog->count + backlog->processing > 0 &&
           backlog->oldest_at != 0 && backlog->oldest_at <= since;
}

static enum status poll_own(void *arg, int64_t since, bool *unattended,
                            struct diag *diag)
{
    struct check *c = arg;
    bool due = false, attempted = false;
    enum status status = STATUS_OK;

    if (c->backlog->scheduled > 0)
        status = has_row(c, SQL_OUTBOX_DELAY_OVERDUE, since, &due, diag);
    if (status == STATUS_OK && (due || is_old(c->backlog, since)))
        status = has_row(c, SQL_OUTBOX_ACTIVE_SINCE, since, &attempted, diag);
    if (status == STATUS_OK && !due && !attempted && is_old(c->backlog, since))
        status = was_ready(c, since, &due, diag);
    *unattended = due && !attempted;
    return status;
}

void outbox_unattended_check(const struct status_reading *reading,
                             const struct publisher *publisher,
                             const struct outbox_pending *backlog)
{
    struct check check = {
        .app = reading->app, .publisher = publisher, .backlog = backlog};

    if (status_unattended_confirm(reading, poll_own, &check)) {
        status_unattended_say(reading->report, CODE_OUTBOX_OVERDUE, "publisher",
                              backlog->route, "messages");
        status_word_classify(reading->report, backlog->route, backlog->count,
                             NULL);
    }
    buffer_free(&check.first);
}

static enum status take_owner(void *arg, struct db_rows *row, struct diag *diag)
{
    struct check *c = arg;

    (void)diag;
    c->leased |= text_equal(db_get_text(row, 0), TEXT_LITERAL("outbox")) &&
                 text_equal(db_get_text(row, 1), text_of(c->foreign->lease)) &&
                 db_get_bool(row, 5);
    return STATUS_OK;
}

static enum status poll_foreign(void *arg, int64_t since, bool *unattended,
                                struct diag *diag)
{
    struct check *c = arg;
    enum status status = STATUS_OK;

    if (is_old(c->backlog, since))
        status = db_rows_each(c->app->db, SQL(STATUS_OWNERS), take_owner, c,
                              diag);
    *unattended = is_old(c->backlog, since) && !c->leased;
    return status;
}

void outbox_unattended_check_foreign(const struct status_reading *reading,
                                     const struct foreign_outbox *declared,
                                     const struct outbox_pending *backlog)
{
    struct check check = {
        .app = reading->app, .foreign = declared, .backlog = backlog};
    struct status_report *report = reading->report;

    if (!status_unattended_confirm(reading, poll_foreign, &check))
        return;
    status_word_say(
        report, true, CODE_FOREIGN_OVERDUE,
        "outbox '%s' has waiting messages, but no running host relays it",
        declared->title);
    status_word_classify(report,
                         arena_string(&report->arena, text_of(declared->name)),
                         backlog->count, NULL);
}
