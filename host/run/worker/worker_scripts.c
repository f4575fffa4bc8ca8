#include "run/worker/worker_scripts.h"

#include "base/backoff.h"
#include "run/worker/worker.h"

static void replace(struct buffer *buffer, struct text text)
{
    buffer_clear(buffer);
    buffer_append_text(buffer, text);
}

void worker_scripts_take(struct worker_scripts *s,
                         const struct channel_message *message)
{
    struct text rest = message->text;

    s->pending = true;
    switch (message->type) {
    case CHANNEL_HAD:
        buffer_printf(&s->had, "%s" TEXT_FORMAT, s->had.len > 0 ? " " : "",
                      TEXT_ARGS(rest));
        break;
    case CHANNEL_NOTE:
        s->edited = message->number != 0;
        replace(&s->refusal, rest);
        break;
    case CHANNEL_FILES:
        s->has_files = true;
        s->since = message->number;
        text_clean(channel_field(&rest), s->host_id, sizeof(s->host_id));
        text_clean(channel_field(&rest), s->digest, sizeof(s->digest));
        replace(&s->bundle, rest);
        break;
    case CHANNEL_RELOAD:
        s->reloads = true;
        s->accept = message->number != 0;
        replace(&s->reload, rest);
        break;
    default:
        break;
    }
}

/* The next read of the channel detects a failure. */
static void send_message(enum channel_type type, int64_t number,
                         struct text text)
{
    struct diag gone;

    (void)!channel_send(WORKER_CHANNEL_FD,
                        &(struct channel_message){type, number, text}, &gone);
}

static void send_outcome(const struct host_release_outcome *outcome)
{
    const enum status status = outcome->error.status;
    struct buffer text = BUFFER_EMPTY;

    channel_add_field(&text, text_of(outcome->switched ? "switched" : ""));
    channel_add_field(&text, status == STATUS_OK
                                 ? buffer_text(&outcome->changes)
                                 : text_of(outcome->error.message));
    buffer_append_text(&text, buffer_text(&outcome->findings));
    send_message(CHANNEL_OUTCOME, status, buffer_text(&text));
    buffer_free(&text);
}

static enum status begin_reload(struct worker_scripts *s,
                                struct application *app, struct host *host,
                                struct diag *diag)
{
    struct script *script;
    const enum status status = application_script(app, buffer_text(&s->reload),
                                                  &script, diag);

    if (backoff_helps(status))
        return status;
    if (status == STATUS_OK)
        host_release_reload(host, script, s->accept);
    else
        send_outcome(&(struct host_release_outcome){.error = *diag});
    s->reloads = false;
    buffer_free(&s->reload);
    return STATUS_OK;
}

enum status worker_scripts_apply(struct worker_scripts *s,
                                 struct application *app, struct host *host,
                                 struct diag *diag)
{
    enum status status;

    if (!s->pending)
        return STATUS_OK;
    if (s->had.len > 0)
        host_release_remember(host, s->had.data);
    if (s->has_files)
        host_release_set_files(host, s->digest, buffer_text(&s->bundle),
                               s->since == CANDIDATE_ARRIVES);
    host_release_note_files(host, s->edited,
                            s->refusal.len > 0 ? s->refusal.data : NULL);
    s->has_files = false;
    buffer_free(&s->had);
    buffer_free(&s->bundle);
    status = s->reloads ? begin_reload(s, app, host, diag) : STATUS_OK;
    s->pending = status != STATUS_OK;
    return status;
}

void worker_scripts_answer(struct host *host)
{
    const struct host_release_outcome *outcome = host_release_take_outcome(
        host);

    if (outcome != NULL)
        send_outcome(outcome);
}

void worker_scripts_report(void *arg, const struct host_release_report *from)
{
    const struct application *app = arg;
    struct channel_report report;

    memset(&report, 0, sizeof(report)); /* its padding is sent too */
    report.number = from->current->number;
    report.since = from->since;
    report.ready = from->ready;
    report.consumers = from->consumers;
    if (app->script != NULL)
        (void)script_declarations(app->script, &report.readers);
    memcpy(report.id, from->current->id, sizeof(report.id));
    memcpy(report.digest, from->current->digest, sizeof(report.digest));
    text_clean(text_of(from->offer), report.offer, sizeof(report.offer));
    text_clean(text_of(from->files), report.files, sizeof(report.files));
    text_clean(text_of(from->standby), report.standby, sizeof(report.standby));
    text_clean(text_of(from->refusal), report.refusal, sizeof(report.refusal));
    text_clean(text_of(from->code), report.code, sizeof(report.code));
    send_message(CHANNEL_RELEASE, 0,
                 (struct text){(const char *)&report, sizeof(report)});
}

void worker_scripts_free(struct worker_scripts *s)
{
    buffer_free(&s->bundle);
    buffer_free(&s->had);
    buffer_free(&s->refusal);
    buffer_free(&s->reload);
}
