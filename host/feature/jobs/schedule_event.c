#include "feature/jobs/schedule_event.h"

#include "app/command/append_batch.h"
#include "app/typed_events.h"
#include "base/json_member.h"
#include "feature/jobs/schedules.h"
#include "model/typed/typed_emit.h"
#include "store/input/event_record.h"

/* The id derives from the name and the time, so that a synchronous listener
 * sends the same idempotency keys when its transaction is repeated. */
struct append_event schedule_event_make(const struct schedule_declaration *s,
                                        int64_t time, bool manual,
                                        struct arena *arena)
{
    struct append_event event = {
        .type = text_of(s->type),
        .key = text_of(s->key),
        .payload = s->payload,
        .has_id = true,
        .has_occurred_at = true,
        .occurred_at = time,
    };
    struct buffer metadata = BUFFER_EMPTY;
    char due[CLOCK_TEXT_SIZE];
    bool first = true;

    buffer_append_char(&metadata, '{');
    if (manual)
        json_member_bool(&metadata, &first, "manual", true);
    json_member_string(&metadata, &first, "schedule", s->name);
    buffer_append_char(&metadata, '}');
    event.metadata = arena_copy(arena, buffer_text(&metadata));
    buffer_free(&metadata);
    clock_format(time, due);
    event.id = event_record_id(event.metadata, text_of(due));
    return event;
}

enum status schedule_event_check(struct application *app,
                                 const struct script *script, struct diag *diag)
{
    const struct schedule_declarations *list = script_schedules(script);
    const int64_t limit = app->settings->limit_payload;
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        const struct schedule_declaration *s = &list->items[i];
        struct append_event event = schedule_event_make(s, 0, false, &arena);
        const struct event_type *type = typed_find(env.types, event.type);
        const char *former = s->renamed_from;
        struct typed_event typed;
        size_t bad;

        if (former != NULL && schedules_find(script, former) != NULL)
            status = diag_set(diag, STATUS_CONFIG,
                              "renamed_from: \"%s\" is still declared", former);
        else if (s->skips_overlap && type == NULL)
            status = diag_set(diag, STATUS_CONFIG,
                              "overlap = \"skip\" waits for jobs, so declare "
                              "%s with store = \"typed\"",
                              s->type);
        else
            status = capture_check(&event, limit, diag);
        if (status == STATUS_OK && type != NULL)
            status = typed_emit_make(&env, type, &event, limit, &typed, diag);
        else if (status == STATUS_OK)
            status = script_check_events(script, &event, 1, &bad, diag);
        if (status == STATUS_OK)
            continue;
        diag_wrap(diag, "%s:%d: schedule \"%s\"", s->file, s->line, s->name);
        status = diag->status = STATUS_CONFIG;
    }
    arena_free(&arena);
    return status;
}

enum status schedule_event_emit(struct application *app,
                                const struct schedule_declaration *schedule,
                                struct uuid *id, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    int64_t now = clock_now(&app->clock);
    struct append_event event = schedule_event_make(schedule, now, true,
                                                    &arena);
    struct append_result result;
    struct append_batch batch = {
        .kind = INPUT_EMIT, .events = &event, .results = &result, .count = 1};
    enum status status;
    size_t bad;

    *id = event.id = uuid_v7(&app->ids, now);
    status = append_batch_write(&batch, app, &bad, diag);
    arena_free(&arena);
    return status;
}
