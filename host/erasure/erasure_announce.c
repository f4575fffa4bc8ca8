#include "erasure/erasure_announce.h"

#include "base/json_member.h"

static bool has_source(const struct declaration *d, const char *topic)
{
    for (size_t i = 0; i < d->nsources; i++)
        if (strcmp(d->sources[i], topic) == 0)
            return true;
    return false;
}

bool erasure_announce_list(struct erasure_work *work)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);
    bool captures = false;

    for (size_t i = 0; i < count; i++) {
        const struct erasure_entry entry = {
            .place = declaration_kind_word(list[i].kind), .name = list[i].name};
        const bool stored = has_source(&list[i], TOPIC_EVENT_STORE);

        if (!declaration_reads(&list[i], TEXT_LITERAL(MESSAGE_FORGOTTEN)) ||
            !(stored || has_source(&list[i], TOPIC_EVENT_CAPTURE)))
            continue;
        captures |= !stored;
        erasure_report_add(work->report, &work->report->notified, &entry,
                           TEXT_NONE);
    }
    return captures;
}

/* The member with the tag's name lets moontide.by find the subject. */
static void write_payload(const struct erasure_subject *subject,
                          struct buffer *out)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_text(out, &first, "subject", subject->value);
    json_member_text(out, &first, "tag", subject->tag);
    if (strcmp(subject->tag.data, "subject") != 0 &&
        strcmp(subject->tag.data, "tag") != 0)
        json_member_text(out, &first, subject->tag.data, subject->value);
    buffer_append_char(out, '}');
}

enum status erasure_announce(struct erasure_work *work, struct diag *diag)
{
    struct application *app = work->app;
    const bool captures = erasure_announce_list(work);
    const struct append_options options = {
        .ids = &app->ids,
        .now_us = clock_now(&app->clock),
        .payload_limit = INT32_MAX,
        .notify = app->settings->notify,
    };
    struct append_event event = {.type = TEXT_LITERAL(MESSAGE_FORGOTTEN)};
    struct buffer payload = BUFFER_EMPTY;
    struct append_result result;
    enum status status = STATUS_OK;
    size_t bad;

    write_payload(work->subject, &payload);
    event.payload = arena_copy(&work->arena, buffer_text(&payload));
    buffer_free(&payload);
    work->changed = true;
    if (captures) {
        struct append_event captured = event;

        captured.key = work->subject->value;
        status = capture_append(app->capture, app->db, &options, &captured, 1,
                                &result, &bad, diag);
    }
    event.aggregate_type = TEXT_LITERAL("moontide.subject");
    event.aggregate_id = work->subject->value;
    if (status != STATUS_OK)
        return status;
    return append_events(app->store, app->db, &options, &event, 1, &result,
                         &bad, diag);
}
