#include "feature/inbox/status_inbox.h"

#include "app/status/status_word.h"
#include "feature/inbox/inboxes.h"
#include "sql_statements.h"

#include <inttypes.h>

struct counting {
    const struct inbox_declarations *declared;
    struct status_report *report;
};

static enum status on_count(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct counting *counting = arg;
    struct status_report *report = counting->report;
    const char *name = arena_string(&report->arena, db_get_text(row, 0));
    int64_t letters = db_get_int64(row, 1);

    (void)diag;
    if (inbox_declaration_stored(counting->declared, name) != NULL)
        return STATUS_OK;
    status_word_say(
        report, true, CODE_INBOX_DEAD_LETTERS,
        "inbox '%s' is not declared but has %" PRId64
        " dead letter%s; see moontide inbox, then declare the inbox "
        "and retry, or delete",
        name, letters, letters == 1 ? "" : "s");
    status_word_classify(report, name, letters, NULL);
    return STATUS_OK;
}

static enum status read_states(void *self, const struct status_reading *reading,
                               struct diag *diag)
{
    struct status_inboxes *own = self;
    struct status_report *report = reading->report;
    const struct inbox_env env = inboxes_env(reading->app);
    const struct inbox_declarations *list;
    struct arena *arena = &report->arena;
    enum status status;

    if (reading->script == NULL)
        return STATUS_OK;
    list = script_inboxes(reading->script);
    status = db_rows_each(env.db, SQL(INBOX_LETTER_COUNTS), on_count,
                          &(struct counting){list, report}, diag);
    if (status != STATUS_OK || list->count == 0)
        return status;
    own->items = arena_alloc_zero(arena, list->count * sizeof(*own->items));
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        struct inbox_state *state = &own->items[own->count++];

        state->name = arena_string(arena, text_of(list->items[i].name));
        state->stored_as = arena_string(arena,
                                        text_of(list->items[i].stored_as));
        state->from = arena_string(arena, text_of(list->items[i].from));
        state->source.lag = -1;
        status = inbox_state_read(&env, arena, state, diag);
        /* An HTTP inbox ignores the error and lag left by a prior broker
         * source. */
        if (list->items[i].secret != NULL) {
            state->error = NULL;
            state->source = (struct inbox_source){
                .paused_at = state->source.paused_at, .lag = -1};
        }
    }
    return status;
}

static enum status add_problems(void *self,
                                const struct status_reading *reading,
                                struct diag *diag)
{
    const struct status_inboxes *own = self;
    struct status_report *report = reading->report;

    (void)diag;
    for (size_t i = 0; i < own->count; i++) {
        const struct inbox_state *state = &own->items[i];
        int64_t letters = state->dead_letters - state->gaps;

        if (state->error != NULL) {
            status_word_say(report, true, CODE_INBOX_UNAVAILABLE,
                            "inbox '%s' cannot receive: %s", state->name,
                            state->error);
            status_word_classify(report, state->name, 0, state->error);
        }
        if (state->gaps > 0) {
            status_word_say(
                report, true, CODE_INBOX_GAPS,
                "inbox '%s' has %" PRId64 " gap%s: %s; see moontide inbox",
                state->name, state->gaps,
                state->gaps == 1 ? "" : "s, for example", state->gap);
            status_word_classify(report, state->name, state->gaps, state->gap);
        }
        if (letters > 0) {
            status_word_say(report, true, CODE_INBOX_DEAD_LETTERS,
                            "inbox '%s' has %" PRId64
                            " dead letter%s; see moontide inbox",
                            state->name, letters, letters == 1 ? "" : "s");
            status_word_classify(report, state->name, letters, NULL);
        }
    }
    return STATUS_OK;
}

static void inbox_members(struct result *r, const void *value)
{
    const struct inbox_state *state = value;

    result_string(r, "name", state->name);
    result_string(r, "from|null", state->from);
    for (enum inbox_outcome o = INBOX_STORED; o < INBOX_OUTCOMES; o++)
        result_integer(r, inbox_outcome_word(o), state->counts[o]);
    result_integer(r, "dead_letters", state->dead_letters);
    result_time(r, "received_at|null", state->received_at);
    result_string(r, "error|null", state->error);
    result_integer(r, "gaps", state->gaps);
    result_bool(r, "paused", state->source.paused_at != 0);
    result_integer_if(r, "lag|null", state->source.lag >= 0, state->source.lag);
    result_time(r, "lag_at|null", state->source.measured_at);
}

static void members(struct result *r, const void *self)
{
    const struct status_inboxes *own = self;

    result_list(r, "inboxes", RESULT_OF(*own->items, inbox_members), own->items,
                own->count);
}

static void write_inbox(struct exposition *e, const struct inbox_state *inbox)
{
    exposition_metric(e, "inbox_messages_total", "counter",
                      "Messages that all hosts have received");
    for (enum inbox_outcome i = 0; i < INBOX_OUTCOMES; i++) {
        exposition_labels(e, "inbox", inbox->name, "result",
                          inbox_outcome_word(i));
        exposition_integer(e, "", inbox->counts[i]);
    }
    exposition_labels(e, "inbox", inbox->name);
    exposition_gauge(e, "inbox_dead_letters", inbox->dead_letters,
                     "Messages that wait for an operator");
    exposition_gauge(e, "inbox_unavailable", inbox->error != NULL,
                     "1 if the inbox cannot receive");
    exposition_gauge(e, "inbox_paused", inbox->source.paused_at != 0,
                     "1 if the inbox is paused");
    exposition_gauge(e, "inbox_gaps", inbox->gaps,
                     "Ranges of messages that the broker deleted unread");
    if (inbox->source.lag >= 0)
        exposition_gauge(e, "inbox_lag", inbox->source.lag,
                         "Messages that wait in the broker");
}

static void write_metrics(const void *self, const struct status_report *report,
                          const struct script *script, struct exposition *e)
{
    const struct status_inboxes *own = self;

    (void)report, (void)script;
    for (size_t i = 0; i < own->count; i++)
        write_inbox(e, &own->items[i]);
}

static bool uses_names(const struct script *script)
{
    return script_inboxes(script)->count > 0;
}

const struct status_part status_inbox_part = {
    .size = sizeof(struct status_inboxes),
    .read = {[STATUS_SNAPSHOT] = read_states, [STATUS_URGENT] = add_problems},
    .members = members,
    .keys = {"inboxes"},
    .uses_names = uses_names,
    .metrics = write_metrics,
};
