#include "feature/outbox/status_outbox.h"

#include "app/publisher_use.h"
#include "app/status/status_json.h"
#include "app/status/status_word.h"
#include "feature/outbox/foreign_table.h"
#include "feature/outbox/outbox_unattended.h"
#include "feature/outbox/pause_warning.h"
#include "feature/outbox/publisher_state.h"
#include "feature/outbox/publishing.h"
#include "sql_statements.h"

#include <inttypes.h>

/* If a publisher has no backlog, an outage that no host has observed for this
 * long is considered over. */
#define OUTAGE_STALE_US (60 * CLOCK_SECOND)

static struct outbox_pending *entry_of(struct status_outbox *own,
                                       const char *publisher, bool create)
{
    for (size_t i = 0; i < own->count; i++)
        if (strcmp(own->pending[i].route, publisher) == 0)
            return &own->pending[i];
    if (!create)
        return NULL;
    own->pending = arena_grow(&own->report->arena, own->pending, own->count,
                              sizeof(*own->pending));
    own->pending[own->count].route = arena_string(&own->report->arena,
                                                  text_of(publisher));
    return &own->pending[own->count++];
}

static void judge_own(const struct application *app,
                      const struct script *script, struct status_outbox *own)
{
    bool relays = app->settings->outbox_relay;
    int64_t staged = 0;

    for (size_t i = 0; i < own->count; i++) {
        const struct outbox_pending *entry = &own->pending[i];

        staged += entry->count;
        if (relays && entry->parked > 0) {
            status_word_say(
                own->report, true, CODE_PARKED,
                "publisher '%s' has %" PRId64 " parked message%s; see "
                "`moontide outbox --status parked`, then retry or delete",
                entry->route, entry->parked, entry->parked == 1 ? "" : "s");
            status_word_classify(own->report, entry->route, entry->parked,
                                 NULL);
        }
        if (relays && script != NULL &&
            publishers_find(script_publishers(script), text_of(entry->route)) ==
                NULL)
            status_word_say(
                own->report, true, CODE_PUBLISHER_UNDECLARED,
                "publisher '%s' has unsent messages, but no script declares it",
                entry->route);
    }
    if (!relays && staged > 0)
        status_word_say(
            own->report, false, CODE_RELAY_OFF,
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
    const struct db_value params[] = {db_string(declared->stored_as),
                                      db_string(declared->route)};
    struct foreign_table table;
    enum status status = foreign_table_open(&app->outbox, declared, &table,
                                            diag);

    if (status == STATUS_OK)
        status = db_rows_each(app->db, DB_BIND_ALL(&table.summary, params),
                              take_summary, found, diag);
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

/* A pause and an outage have reports of their own. */
static bool should_send(const struct publisher_states *states, const char *name)
{
    const struct publisher_state state = publisher_states_find(states, name);

    return !state.paused && state.outage == NULL;
}

static void check_own(const struct status_reading *reading,
                      const struct publisher *publisher,
                      const struct publisher_states *states,
                      struct status_outbox *own)
{
    const struct outbox_pending *backlog = entry_of(own, publisher->name,
                                                    false);

    if (backlog != NULL && publisher_use_relays(reading->app, publisher) &&
        should_send(states, publisher->name))
        outbox_unattended_check(reading, publisher, backlog);
}

static void add_foreign(const struct status_reading *reading,
                        const struct foreign_outbox *declared,
                        const struct publisher_states *states,
                        struct status_outbox *own)
{
    struct application *app = reading->app;
    struct outbox_pending found = {.count = 0}, *entry;
    struct diag diag;
    enum status status;

    if (app->settings->isolated)
        return;
    status = declared->table != NULL
                 ? count_table(app, declared, &found, &diag)
                 : count_collection(app, declared, &found, &diag);

    if (status != STATUS_OK)
        status_word_say(own->report, true, CODE_UNREADABLE,
                        "outbox '%s' cannot be read: %s", declared->title,
                        diag.message);
    if (found.count + found.processing + found.parked == 0)
        return;
    if (!app->stages_only && should_send(states, declared->publisher->name))
        outbox_unattended_check_foreign(reading, declared, &found);
    entry = entry_of(own, declared->publisher->name, true);
    entry->count += found.count;
    entry->processing += found.processing;
    entry->parked += found.parked;
    if (found.oldest_at != 0 &&
        (entry->oldest_at == 0 || found.oldest_at < entry->oldest_at))
        entry->oldest_at = found.oldest_at;
    if (found.parked > 0 && declared->table == NULL) {
        status_word_say(
            own->report, true, CODE_FOREIGN_PARKED,
            "outbox '%s' has %" PRId64
            " parked document%s; read last_error in MongoDB, then set status "
            "to pending or delete",
            declared->title, found.parked, found.parked == 1 ? "" : "s");
    } else if (found.parked > 0) {
        status_word_say(
            own->report, true, CODE_FOREIGN_PARKED,
            "outbox '%s' has %" PRId64 " parked message%s; see `moontide "
            "outbox --from %s --status parked`, then retry or delete",
            declared->title, found.parked, found.parked == 1 ? "" : "s",
            declared->name);
        status_word_classify(own->report, declared->name, found.parked, NULL);
    }
}

static void note_timeouts(const struct script *script, const char *publisher,
                          struct status_report *report)
{
    struct buffer warning = BUFFER_EMPTY;

    pause_warning_write(script, publisher, &warning);
    if (warning.len > 0)
        status_word_keep(report, false, CODE_PUBLISHER_PAUSED, &warning);
    buffer_free(&warning);
}

static void add_state(const struct script *script,
                      const struct publisher_state *state,
                      struct status_outbox *own)
{
    bool failing = state->outage != NULL &&
                   own->report->now_us - state->retry_at < OUTAGE_STALE_US;
    bool gone = state->pause_reason != NULL;
    struct outbox_pending *entry = entry_of(own, state->name,
                                            state->paused || failing);

    if (entry == NULL)
        return;
    entry->paused = state->paused;
    entry->error = state->paused ? state->pause_reason : state->outage;
    if (state->paused)
        status_word_say(
            own->report, gone, CODE_PUBLISHER_PAUSED,
            "publisher '%s' is paused%s%s; continue with `moontide outbox "
            "resume %s`",
            state->name, gone ? ": " : "", gone ? state->pause_reason : "",
            state->name);
    else if (state->outage != NULL)
        status_word_say(own->report, true, CODE_PUBLISHER_UNAVAILABLE,
                        "publisher '%s' is unavailable: %s", state->name,
                        state->outage);
    if (state->paused ? gone : state->outage != NULL)
        status_word_classify(own->report, state->name, entry->count,
                             entry->error);
    if (state->paused)
        note_timeouts(script, state->name, own->report);
}

static enum status take_delayed(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct status_outbox *own = arg;
    const char *publisher = arena_string(&own->report->arena,
                                         db_get_text(row, 0));

    (void)diag;
    entry_of(own, publisher, true)->scheduled = db_get_int64(row, 1);
    return STATUS_OK;
}

static void add_delayed(struct application *app, struct status_outbox *own)
{
    struct diag diag;

    if (db_rows_each(app->db, SQL(OUTBOX_DELAY_COUNTS), take_delayed, own,
                     &diag) != STATUS_OK)
        status_word_say(own->report, true, CODE_UNREADABLE,
                        "the delayed messages cannot be read: %s",
                        diag.message);
}

static enum status read_pending(void *self,
                                const struct status_reading *reading,
                                struct diag *diag)
{
    struct status_outbox *own = self;

    own->report = reading->report;
    return outbox_list_pending(reading->app->db, &own->report->arena,
                               &own->pending, &own->count, diag);
}

/* Runs outside a transaction, because a foreign table that cannot be read is
 * only a problem to report. */
static enum status read_rest(void *self, const struct status_reading *reading,
                             struct diag *diag)
{
    struct status_outbox *own = self;
    struct application *app = reading->app;
    const struct script *script = reading->script;
    const struct publishers *publishers = script != NULL
                                              ? script_publishers(script)
                                              : NULL;
    struct publisher_states states = {.count = 0};
    enum status status = STATUS_OK;

    if (publishers == NULL || publishers->count > 0)
        add_delayed(app, own);
    judge_own(app, script, own);
    if (app->settings->outbox_relay ||
        (script != NULL && publisher_use_any(app, script)))
        status = publisher_states_read(&app->outbox, &own->report->arena,
                                       &states, diag);
    if (status != STATUS_OK)
        status_word_say(own->report, true, CODE_UNREADABLE,
                        "the states of the publishers cannot be read: %s",
                        diag->message);
    for (size_t i = 0; publishers != NULL && i < publishers->count; i++)
        check_own(reading, &publishers->items[i], &states, own);
    for (size_t i = 0; publishers != NULL && i < publishers->noutboxes; i++)
        if (!publishing_skips(app, &publishers->outboxes[i]))
            add_foreign(reading, &publishers->outboxes[i], &states, own);
    for (size_t i = 0; i < states.count; i++)
        if (publishers == NULL ||
            publishers_find(publishers, text_of(states.items[i].name)) != NULL)
            add_state(script, &states.items[i], own);
    return STATUS_OK;
}

static void pending_members(struct result *r, const void *value)
{
    const struct outbox_pending *pending = value;

    result_string(r, "publisher", pending->route);
    result_integer(r, "pending", pending->count);
    result_integer(r, "processing", pending->processing);
    result_integer(r, "parked", pending->parked);
    result_integer(r, "scheduled", pending->scheduled);
    result_bool(r, "paused", pending->paused);
    result_string(r, "error|null", pending->error);
    result_time(r, "oldest_at|null", pending->oldest_at);
    status_json_age(r, "seconds", pending->oldest_at);
}

static void members(struct result *r, const void *self)
{
    const struct status_outbox *own = self;

    result_list(r, "outbox", RESULT_OF(*own->pending, pending_members),
                own->pending, own->count);
}

static void write_publisher(struct exposition *e,
                            const struct outbox_pending *p, int64_t now)
{
    exposition_labels(e, "publisher", p->route);
    exposition_gauge(e, "outbox_pending", p->count + p->processing,
                     "Messages that wait or are being sent");
    exposition_gauge(e, "outbox_scheduled", p->scheduled,
                     "Messages that are not due yet");
    exposition_gauge(e, "outbox_parked", p->parked,
                     "Messages that wait for an operator");
    exposition_fraction(e, "outbox_oldest_seconds",
                        p->oldest_at != 0 ? now - p->oldest_at : 0,
                        "Age of the oldest unsent message");
    exposition_gauge(e, "outbox_paused", p->paused,
                     "1 if the publisher is paused");
    exposition_gauge(e, "outbox_unavailable", p->error != NULL,
                     "1 if the destination is unavailable");
}

static void write_metrics(const void *self, const struct status_report *report,
                          const struct script *script, struct exposition *e)
{
    const struct status_outbox *own = self;
    const struct publishers *declared = script != NULL
                                            ? script_publishers(script)
                                            : NULL;

    for (size_t i = 0; i < own->count; i++)
        write_publisher(e, &own->pending[i], report->now_us);
    for (size_t i = 0; declared != NULL && i < declared->count; i++) {
        const struct outbox_pending idle = {.route = declared->items[i].name};
        bool listed = false;

        for (size_t k = 0; k < own->count; k++)
            listed |= strcmp(own->pending[k].route, idle.route) == 0;
        if (!listed)
            write_publisher(e, &idle, report->now_us);
    }
}

static bool uses_names(const struct script *script)
{
    return script_publishers(script)->noutboxes > 0;
}

const struct status_part status_outbox_part = {
    .size = sizeof(struct status_outbox),
    .read = {[STATUS_ALWAYS] = read_pending, [STATUS_LAST] = read_rest},
    .members = members,
    .keys = {"outbox"},
    .uses_names = uses_names,
    .leads = true,
    .metrics = write_metrics,
};
