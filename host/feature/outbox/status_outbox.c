#include "feature/outbox/status_outbox.h"

#include "app/optional_tables.h"
#include "app/status/status_word.h"
#include "feature/outbox/foreign_table.h"
#include "feature/outbox/publisher_state.h"
#include "feature/outbox/publishing.h"
#include "sql_statements.h"
#include "store/schema/schema.h"

#include <inttypes.h>

/* If a publisher has no backlog, an outage that no host has observed for this
 * long is considered over. */
#define OUTAGE_STALE_US (60 * CLOCK_SECOND)

static void PRINTF_LIKE(3, 4)
    say(struct status_report *report, bool problem, const char *format, ...)
{
    struct buffer sentence = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&sentence, format, args);
    va_end(args);
    status_word_keep(&report->arena,
                     problem ? &report->problems : &report->notes,
                     problem ? &report->nproblems : &report->nnotes, &sentence);
    buffer_free(&sentence);
}

static struct outbox_pending *entry_of(struct status_report *report,
                                       const char *publisher, bool create)
{
    for (size_t i = 0; i < report->npending; i++)
        if (strcmp(report->pending[i].route, publisher) == 0)
            return &report->pending[i];
    if (!create)
        return NULL;
    report->pending = arena_grow(&report->arena, report->pending,
                                 report->npending, sizeof(*report->pending));
    report->pending[report->npending].route = arena_string(&report->arena,
                                                           text_of(publisher));
    return &report->pending[report->npending++];
}

static void judge_own(const struct application *app,
                      const struct script *script, struct status_report *report)
{
    bool relays = app->settings->outbox_relay;
    int64_t staged = 0;

    for (size_t i = 0; i < report->npending; i++) {
        const struct outbox_pending *entry = &report->pending[i];

        staged += entry->count;
        if (relays && entry->parked > 0) {
            say(report, true,
                "publisher '%s' has %" PRId64 " parked message%s; see "
                "`moontide outbox --status parked`, then retry or delete",
                entry->route, entry->parked, entry->parked == 1 ? "" : "s");
            status_word_classify(report, "parked", entry->route, entry->parked,
                                 NULL);
        }
        if (relays && script != NULL &&
            publishers_find(script_publishers(script), text_of(entry->route)) ==
                NULL)
            say(report, true,
                "publisher '%s' has unsent messages, but no script declares it",
                entry->route);
    }
    if (!relays && staged > 0)
        say(report, false,
            "%" PRId64 " message%s staged in the outbox, and the relay is off; "
            "set outbox.relay = true unless you run your own",
            staged, staged == 1 ? " is" : "s are");
}

static enum status take_summary(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    (void)diag;
    *(struct outbox_pending *)arg = outbox_list_counts(row, 0);
    return STATUS_OK;
}

static enum status count_table(struct application *app,
                               const struct foreign_outbox *declared,
                               struct outbox_pending *found, struct diag *diag)
{
    const struct db_value params[] = {db_string(declared->name),
                                      db_string(declared->route)};
    struct foreign_table table;
    enum status status = foreign_table_open(&app->outbox, declared, &table,
                                            diag);

    if (status == STATUS_OK)
        status = db_rows_each(app->db, &table.summary, params, 2, take_summary,
                              found, diag);
    foreign_table_close(&table);
    return status;
}

static enum status count_collection(const struct application *app,
                                    const struct foreign_outbox *declared,
                                    struct outbox_pending *found,
                                    struct diag *diag)
{
    const struct collection_target target = publishing_collection(declared);
    struct collection_counts counts;
    enum status status = collection_count(&app->settings->connectors, &target,
                                          &counts, diag);

    found->count = counts.pending;
    found->processing = counts.processing;
    found->parked = counts.parked;
    found->oldest_at = counts.oldest_at;
    return status;
}

static void add_foreign(struct application *app,
                        const struct foreign_outbox *declared,
                        struct status_report *report)
{
    struct outbox_pending found = {.count = 0}, *entry;
    struct diag diag;
    enum status status = declared->table != NULL
                             ? count_table(app, declared, &found, &diag)
                             : count_collection(app, declared, &found, &diag);

    if (status != STATUS_OK)
        say(report, true, "outbox '%s' cannot be read: %s", declared->lease,
            diag.message);
    if (found.count + found.processing + found.parked == 0)
        return;
    entry = entry_of(report, declared->publisher->name, true);
    entry->count += found.count;
    entry->processing += found.processing;
    entry->parked += found.parked;
    if (found.oldest_at != 0 &&
        (entry->oldest_at == 0 || found.oldest_at < entry->oldest_at))
        entry->oldest_at = found.oldest_at;
    if (found.parked > 0 && declared->table == NULL) {
        say(report, true,
            "outbox '%s' has %" PRId64
            " parked document%s; read last_error in MongoDB, then set status "
            "to pending or delete",
            declared->lease, found.parked, found.parked == 1 ? "" : "s");
    } else if (found.parked > 0) {
        say(report, true,
            "outbox '%s' has %" PRId64 " parked message%s; see `moontide "
            "outbox --from %s --status parked`, then retry or delete",
            declared->lease, found.parked, found.parked == 1 ? "" : "s",
            declared->name);
        status_word_classify(report, "foreign_parked", declared->name,
                             found.parked, NULL);
    }
}

static void add_state(const struct publisher_state *state,
                      struct status_report *report)
{
    bool failing = state->outage != NULL &&
                   report->now_us - state->retry_at < OUTAGE_STALE_US;
    bool gone = state->pause_reason != NULL;
    struct outbox_pending *entry = entry_of(report, state->name,
                                            state->paused || failing);

    if (entry == NULL)
        return;
    entry->paused = state->paused;
    entry->error = state->paused ? state->pause_reason : state->outage;
    if (state->paused)
        say(report, gone,
            "publisher '%s' is paused%s%s; continue with `moontide outbox "
            "resume %s`",
            state->name, gone ? ": " : "", gone ? state->pause_reason : "",
            state->name);
    else if (state->outage != NULL)
        say(report, true, "publisher '%s' is unavailable: %s", state->name,
            state->outage);
    if (state->paused ? gone : state->outage != NULL)
        status_word_classify(report,
                             state->paused ? "publisher_paused"
                                           : "publisher_unavailable",
                             state->name, entry->count, entry->error);
}

static enum status take_delayed(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct status_report *report = arg;
    const char *publisher = arena_string(&report->arena, db_get_text(row, 0));

    (void)diag;
    entry_of(report, publisher, true)->scheduled = db_get_int64(row, 1);
    return STATUS_OK;
}

static void add_delayed(struct application *app, struct status_report *report)
{
    struct diag diag;

    if ((app->outbox.has_delays ||
         optional_tables_can_read(app, TABLE_OUTBOX_DELAYS)) &&
        db_rows_each(app->db,
                     catalog_sql(app->catalog, SQL_OUTBOX_DELAY_COUNTS), NULL,
                     0, take_delayed, report, &diag) != STATUS_OK)
        say(report, true, "the delayed messages cannot be read: %s",
            diag.message);
}

void status_outbox_add(struct application *app, const struct script *script,
                       struct status_report *report)
{
    const struct publishers *publishers = script != NULL
                                              ? script_publishers(script)
                                              : NULL;
    struct publisher_states states = {.count = 0};
    bool exists = false;
    struct diag diag;
    enum status status = STATUS_OK;

    if (publishers == NULL || publishers->count > 0)
        add_delayed(app, report);
    judge_own(app, script, report);
    for (size_t i = 0; publishers != NULL && i < publishers->noutboxes; i++)
        if (!publishing_skips(app, &publishers->outboxes[i]))
            add_foreign(app, &publishers->outboxes[i], report);
    if (app->settings->outbox_relay ||
        (script != NULL && publishing_sends(app, script)))
        status = schema_has_table(app->db, &app->settings->names,
                                  TABLE_OUTBOX_PUBLISHERS, &exists, &diag);
    if (status == STATUS_OK && exists)
        status = publisher_states_read(&app->outbox, &report->arena, &states,
                                       &diag);
    if (status != STATUS_OK)
        say(report, true, "the states of the publishers cannot be read: %s",
            diag.message);
    for (size_t i = 0; i < states.count; i++)
        if (publishers == NULL ||
            publishers_find(publishers, text_of(states.items[i].name)) != NULL)
            add_state(&states.items[i], report);
}
