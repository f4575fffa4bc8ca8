#include "feature/inbox/status_inbox.h"

#include "app/status/status_word.h"
#include "base/json_member.h"
#include "feature/inbox/inboxes.h"
#include "sql_statements.h"
#include "store/schema/schema.h"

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
    struct buffer sentence = BUFFER_EMPTY;

    (void)diag;
    if (inbox_declaration_find(counting->declared, name) != NULL)
        return STATUS_OK;
    buffer_printf(&sentence,
                  "inbox '%s' is not declared but has %" PRId64
                  " dead letter%s; see moontide inbox, then declare the inbox "
                  "and retry, or delete",
                  name, letters, letters == 1 ? "" : "s");
    status_word_keep(&report->arena, &report->problems, &report->nproblems,
                     &sentence);
    status_word_classify(report, "inbox_dead_letters", name, letters, NULL);
    buffer_free(&sentence);
    return STATUS_OK;
}

static enum status report_undeclared(const struct inbox_env *env,
                                     struct counting *counting,
                                     struct diag *diag)
{
    bool exists = false;
    enum status status = schema_has_table(env->db, env->names,
                                          TABLE_INBOX_LETTERS, &exists, diag);

    if (status != STATUS_OK || !exists)
        return status;
    status = db_savepoint(env->db, diag);
    if (status == STATUS_OK)
        status = db_rows_each(
            env->db, catalog_sql(env->catalog, SQL_INBOX_LETTER_COUNTS), NULL,
            0, on_count, counting, diag);
    /* An application without inboxes needs no privilege on the table. */
    if (status == STATUS_PERMANENT)
        return db_rollback_to(env->db, diag);
    return status == STATUS_OK ? db_release(env->db, diag) : status;
}

enum status status_inbox_read(struct application *app,
                              const struct status_request *request,
                              struct status_report *report, struct diag *diag)
{
    const struct inbox_env env = inboxes_env(app);
    const struct script *script = request->script != NULL ? request->script
                                                          : app->script;
    const struct inbox_declarations *list;
    struct arena *arena = &report->arena;
    bool exists = false;
    enum status status;

    if (script == NULL)
        return STATUS_OK;
    list = script_inboxes(script);
    status = report_undeclared(&env, &(struct counting){list, report}, diag);
    if (status != STATUS_OK || list->count == 0)
        return status;
    report->inboxes = arena_alloc_zero(arena,
                                       list->count * sizeof(*report->inboxes));
    status = schema_has_table(env.db, env.names, TABLE_INBOX_STATE, &exists,
                              diag);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        struct inbox_state *state = &report->inboxes[report->ninboxes++];

        state->name = arena_string(arena, text_of(list->items[i].name));
        state->from = arena_string(arena, text_of(list->items[i].from));
        state->source.lag = -1;
        if (exists)
            status = inbox_state_read(&env, arena, state, diag);
        /* An HTTP inbox ignores the error and lag left by a prior broker
         * source. */
        if (list->items[i].secret != NULL) {
            state->error = NULL;
            state->source = (struct inbox_source){state->source.paused_at, -1,
                                                  0};
        }
    }
    return status;
}

void status_inbox_problems(struct status_report *report)
{
    struct buffer sentence = BUFFER_EMPTY;

    for (size_t i = 0; i < report->ninboxes; i++) {
        const struct inbox_state *state = &report->inboxes[i];
        int64_t letters = state->dead_letters - state->gaps;

        if (state->error != NULL) {
            buffer_printf(&sentence, "inbox '%s' cannot receive: %s",
                          state->name, state->error);
            status_word_keep(&report->arena, &report->problems,
                             &report->nproblems, &sentence);
            status_word_classify(report, "inbox_unavailable", state->name, 0,
                                 state->error);
        }
        if (state->gaps > 0) {
            buffer_printf(&sentence,
                          "inbox '%s' has %" PRId64
                          " gap%s: %s; see moontide inbox",
                          state->name, state->gaps,
                          state->gaps == 1 ? "" : "s, for example", state->gap);
            status_word_keep(&report->arena, &report->problems,
                             &report->nproblems, &sentence);
            status_word_classify(report, "inbox_gaps", state->name, state->gaps,
                                 state->gap);
        }
        if (letters > 0) {
            buffer_printf(&sentence,
                          "inbox '%s' has %" PRId64
                          " dead letter%s; see moontide inbox",
                          state->name, letters, letters == 1 ? "" : "s");
            status_word_keep(&report->arena, &report->problems,
                             &report->nproblems, &sentence);
            status_word_classify(report, "inbox_dead_letters", state->name,
                                 letters, NULL);
        }
    }
    buffer_free(&sentence);
}

void status_inbox_write(const struct status_report *report, struct buffer *out)
{
    for (size_t i = 0; i < report->ninboxes; i++) {
        const struct inbox_state *state = &report->inboxes[i];
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        json_member_string(out, &first, "name", state->name);
        json_member_string(out, &first, "from", state->from);
        for (enum inbox_outcome o = INBOX_STORED; o < INBOX_OUTCOMES; o++)
            json_member_int64(out, &first, inbox_outcome_word(o),
                              state->counts[o]);
        json_member_int64(out, &first, "dead_letters", state->dead_letters);
        json_member_time_or_null(out, &first, "received_at",
                                 state->received_at);
        json_member_string(out, &first, "error", state->error);
        json_member_int64(out, &first, "gaps", state->gaps);
        json_member_bool(out, &first, "paused", state->source.paused_at != 0);
        json_member_int64_if(out, &first, "lag", state->source.lag >= 0,
                             state->source.lag);
        json_member_time_or_null(out, &first, "lag_at",
                                 state->source.measured_at);
        buffer_append_char(out, '}');
    }
}
