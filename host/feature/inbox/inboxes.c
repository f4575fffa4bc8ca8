#include "feature/inbox/inboxes.h"

#include "app/tries.h"
#include "base/backoff.h"
#include "driver/net/webhook.h"
#include "feature/inbox/inbox_reader.h"
#include "feature/inbox/inbox_source.h"

static enum status call_map(void *self, const char *inbox,
                            const struct inbox_input *input, struct buffer *out,
                            char trace[FAILURE_TRACE_SIZE], struct diag *diag)
{
    return script_inbox_map(self, inbox, input, out, trace, diag);
}

static enum status call_check(void *self, struct append_event *event,
                              struct diag *diag)
{
    return script_inbox_check(self, event, diag);
}

struct inbox_env inboxes_env(struct application *app)
{
    return (struct inbox_env){
        .db = app->db,
        .names = &app->settings->names,
        .store = app->store,
        .capture = app->capture,
        .append = {.ids = &app->ids,
                   .payload_limit = app->settings->limit_payload,
                   .notify = app->settings->notify},
        .hlc = &app->hlc,
        .clock = &app->clock,
        .log = &app->log,
        .telemetry = app->telemetry,
        .code = {call_map, call_check, app->script},
    };
}

static enum status check_group(const struct inbox_declarations *inboxes,
                               const struct inbox_declaration *inbox,
                               struct diag *diag)
{
    for (const struct inbox_declaration *other = inboxes->items; other < inbox;
         other++)
        if (inbox_source_is_shared(inbox, other))
            return diag_set(diag, STATUS_CONFIG,
                            "inbox \"%s\" at %s:%d has the same source and "
                            "group, so each would miss messages; give each "
                            "inbox its own group",
                            other->name, other->file, other->line);
    return STATUS_OK;
}

enum status inboxes_check(struct application *app, const struct script *script,
                          struct diag *diag)
{
    const struct connector_settings *settings = &app->settings->connectors;
    const struct inbox_declarations *inboxes = script_inboxes(script);

    for (size_t i = 0; app->stand_in == NULL && i < inboxes->count; i++) {
        const struct inbox_declaration *inbox = &inboxes->items[i];
        struct connector *connector = NULL;
        const char *secret;
        enum status status;

        if (inbox->secret != NULL)
            status = connector_settings_secret(settings, inbox->secret,
                                               inbox->signature, &secret, diag);
        else
            status = inbox_reader_connect(settings, inbox, &connector, diag);
        connector_close(connector);
        if (status == STATUS_OK)
            status = check_group(inboxes, inbox, diag);
        if (status != STATUS_OK)
            return diag_wrap(diag, "%s:%d: inbox \"%s\"", inbox->file,
                             inbox->line, inbox->name);
    }
    return STATUS_OK;
}

struct accepting {
    struct inbox_env env;
    struct inbox_batch *batch;
};

static enum status accept_once(void *arg, struct diag *diag)
{
    struct accepting *accepting = arg;

    return inbox_accept(&accepting->env, accepting->batch, diag);
}

enum status inboxes_accept(struct application *app, struct inbox_batch *batch,
                           struct diag *diag)
{
    struct accepting accepting = {inboxes_env(app), batch};

    return tries_run(app->db, accept_once, &accepting, diag);
}

static void item_members(struct result *r, const void *value)
{
    const struct inbox_item *item = value;

    result_string(r, "outcome", inbox_outcome_word(item->outcome));
    result_id(r, "event_id|null",
              item->outcome == INBOX_STORED ? &item->event.id : NULL);
}

const struct result_type inbox_post_type = RESULT(NULL, struct inbox_item,
                                                  item_members);

static enum status respond(const struct inbox_item *item, struct buffer *json,
                           int *http_status, struct diag *diag)
{
    *http_status = item->outcome == INBOX_REFUSED ? 400 : 200;
    if (item->by_database) /* do not reveal a database error to the sender */
        *http_status = 503;
    if (item->outcome == INBOX_REFUSED)
        return diag_set(diag, STATUS_INVALID, "%s", item->reason);
    result_add(json, &inbox_post_type, item);
    return STATUS_OK;
}

enum status inbox_post(struct application *app, const char *name,
                       const struct wire_message *request, struct buffer *json,
                       int *http_status, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct inbox_batch batch = {
        .inbox = inbox_declaration_find(script_inboxes(app->script), name),
        .messages = request,
        .count = 1,
        .arena = &arena,
    };
    const struct inbox_env env = inboxes_env(app);
    const char *secret;
    bool paused = false;
    enum status status;

    *http_status = 404;
    if (batch.inbox == NULL || batch.inbox->secret == NULL)
        return diag_set(diag, STATUS_FAILED, "there is no such HTTP inbox");
    *http_status = 503;
    status = connector_settings_secret(&app->settings->connectors,
                                       batch.inbox->secret,
                                       batch.inbox->signature, &secret, diag);
    if (status != STATUS_OK)
        return status;
    status = webhook_verify(webhook_scheme(batch.inbox->signature), secret,
                            request, clock_now(NULL), diag);
    if (status != STATUS_OK) {
        *http_status = 401;
        return status;
    }
    status = inbox_source_paused(&env, batch.inbox->stored_as, &paused, diag);
    if (status == STATUS_OK && paused)
        return diag_set(diag, STATUS_STOPPED, "the inbox is paused");
    if (status == STATUS_OK)
        status = inboxes_accept(app, &batch, diag);
    if (status == STATUS_OK)
        status = respond(batch.items, json, http_status, diag);
    arena_free(&arena);
    return status;
}
