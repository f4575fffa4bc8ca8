#include "run/worker/worker_scripts.h"

#include "base/backoff.h"
#include "run/worker/worker.h"

enum status worker_scripts_read(const struct script_place *place,
                                struct buffer *bundle, struct diag *diag)
{
    return script_store_read(WORKER_SCRIPTS_FD, place, bundle, diag);
}

enum status worker_scripts_verify(const struct script *script,
                                  const struct script_place *place,
                                  struct diag *diag)
{
    if (strcmp(script_version(script), place->hash) == 0)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_INVALID,
        "the scripts differ from the checked version (%s instead of %s)",
        script_version(script), place->hash);
}

enum status worker_scripts_order(struct worker_scripts *scripts,
                                 const struct channel_message *message,
                                 struct diag *diag)
{
    struct text *instances = NULL;
    size_t count = 0;
    char *rest, *place;
    enum status status;

    arena_reset(&scripts->arena);
    rest = (char *)arena_string(&scripts->arena, message->text);
    place = strsep(&rest, "\n");
    while (rest != NULL) {
        instances = arena_grow(&scripts->arena, instances, count,
                               sizeof(*instances));
        instances[count++] = text_of(strsep(&rest, "\n"));
    }
    status = script_place_read(place, &scripts->place, diag);
    scripts->ordered = status == STATUS_OK;
    scripts->contest = (struct contest){.since = 0};
    scripts->terms = (struct reload_terms){
        .accept = (message->number & CHANNEL_SWITCH_ACCEPT) != 0,
        .checked = (message->number & CHANNEL_SWITCH_FIRST) == 0,
        .again = (message->number & CHANNEL_SWITCH_AGAIN) != 0,
        .instances = instances,
        .ninstances = count,
        .findings = &scripts->findings,
    };
    buffer_clear(&scripts->findings);
    return status;
}

static enum status load(const struct worker_scripts *scripts,
                        struct application *app, struct script **script_out,
                        struct diag *diag)
{
    struct buffer bundle = BUFFER_EMPTY;
    struct script *script;
    enum status status = worker_scripts_read(&scripts->place, &bundle, diag);

    if (status == STATUS_OK)
        status = application_script(app, buffer_text(&bundle), &script, diag);
    buffer_free(&bundle);
    if (status != STATUS_OK)
        return status;
    status = worker_scripts_verify(script, &scripts->place, diag);
    if (status != STATUS_OK)
        script_close(script);
    else
        *script_out = script;
    return status;
}

static enum status answer(const struct worker_scripts *scripts,
                          enum status status, const struct diag *why,
                          struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct channel_message message = {.type = CHANNEL_KEPT, .number = status};

    buffer_printf(&text, "%s\n", buffer_text(&scripts->findings).data);
    if (status == STATUS_OK) {
        message.type = CHANNEL_SWITCHED;
        message.number = scripts->terms.again &&
                         scripts->contest.verdict == CONTEST_TAKE;
        buffer_printf(&text, "%s%s", scripts->place.hash,
                      scripts->contest.note);
    } else {
        buffer_append_string(&text, why->message);
    }
    message.text = buffer_text(&text);
    status = channel_send(WORKER_CHANNEL_FD, &message, diag);
    buffer_free(&text);
    return status;
}

enum status worker_scripts_follow(struct worker_scripts *scripts,
                                  struct application *app, struct host *host,
                                  struct diag *diag)
{
    struct script *script = NULL;
    struct diag why;
    enum status status;

    if (!scripts->ordered)
        return STATUS_OK;
    if (scripts->terms.again) {
        host_contest(host, scripts->terms.accept, &scripts->contest);
        if (scripts->contest.verdict == CONTEST_WAIT)
            return STATUS_OK;
        if (scripts->contest.verdict == CONTEST_LEAVE) {
            scripts->ordered = false;
            return answer(scripts, STATUS_OK, NULL, diag);
        }
    }
    status = load(scripts, app, &script, &why);
    if (status == STATUS_OK) {
        status = host_switch(host, script, &scripts->terms, &why);
        if (status != STATUS_OK)
            script_close(script);
    }
    if (backoff_helps(status)) {
        *diag = why;
        return status;
    }
    /* The new scripts already own their consumers, so this call only gets the
     * note for the operator. */
    if (status == STATUS_OK && !scripts->terms.again && !scripts->terms.checked)
        host_contest(host, false, &scripts->contest);
    scripts->ordered = false;
    return answer(scripts, status, &why, diag);
}

void worker_scripts_free(struct worker_scripts *scripts)
{
    buffer_free(&scripts->findings);
    arena_free(&scripts->arena);
}
