#include "feature/jobs/cancel_request.h"

#include "app/command/emit.h"
#include "base/json.h"
#include "model/typed/typed_emit.h"

/* Returns the text of {"unique": TEXT}, or TEXT_NONE for any other payload. */
static struct text unique_of(struct text payload, struct arena *arena)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct text key, unique = TEXT_NONE;
    struct json_members members;
    struct json_value value;

    if (json_check(payload, NULL, NULL) != STATUS_OK ||
        json_first(payload).kind != JSON_OBJECT)
        return TEXT_NONE;
    members = json_members_of(json_first(payload));
    if (json_members_next(&members, &scratch, &key, &value) &&
        text_equal(key, TEXT_LITERAL("unique")) && value.kind == JSON_STRING) {
        buffer_clear(&scratch);
        json_decode_string(value, &scratch);
        unique = arena_copy(arena, buffer_text(&scratch));
        if (json_members_next(&members, &scratch, &key, &value))
            unique = TEXT_NONE;
    }
    buffer_free(&scratch);
    return unique;
}

enum status cancel_request_read(const struct typed_env *env,
                                const struct request *request,
                                struct append_event *event, struct diag *diag)
{
    struct typed_event entry;

    *event = (struct append_event){
        .job.unique = unique_of(request->payload, env->arena)};
    if (event->job.unique.len == 0 || request->options.data != NULL)
        return diag_set(diag, STATUS_INVALID,
                        "the payload must be {\"unique\": TEXT}, and the "
                        "options NULL");
    return typed_emit_cancel(env, event->job.unique, &entry, diag);
}

static enum status cancel(const struct typed_env *env, struct text unique,
                          struct diag *diag)
{
    struct typed_event entry;
    enum status status = typed_emit_cancel(env, unique, &entry, diag);

    return status == STATUS_OK ? typed_emit_write(env, &entry, 1, diag)
                               : status;
}

enum status cancel_request_emit(struct application *app,
                                const struct typed_env *env,
                                const struct append_options *options,
                                struct append_event *events, size_t count,
                                struct diag *diag)
{
    struct append_result *results = arena_alloc(env->arena,
                                                count * sizeof(*results));
    enum status status = STATUS_OK;

    for (size_t from = 0, to, bad; status == STATUS_OK && from < count;
         from = to + 1) {
        for (to = from; to < count && events[to].type.data != NULL;)
            to++;
        if (to > from)
            status = emit_write(app, options, events + from, to - from, results,
                                &bad, diag);
        if (status == STATUS_OK && to < count)
            status = cancel(env, events[to].job.unique, diag);
    }
    return status;
}
