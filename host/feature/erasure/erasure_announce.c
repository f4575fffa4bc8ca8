#include "feature/erasure/erasure_announce.h"

#include "base/json_member.h"
#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/events/event_stream.h"

#define STREAM_TYPE "moontide.subject"

const struct declaration *erasure_announce_source(const struct declaration *d)
{
    const struct declaration *found = NULL;

    if (!declaration_reads(d, TEXT_LITERAL(MESSAGE_FORGOTTEN)))
        return NULL;
    for (size_t i = 0; i < d->nsources; i++) {
        if (strcmp(d->sources[i], TOPIC_EVENT_STORE) == 0)
            return declaration_source(d, i);
        if (strcmp(d->sources[i], TOPIC_EVENT_CAPTURE) == 0)
            found = declaration_source(d, i);
    }
    return found;
}

struct finding {
    struct erasure_work *work;
    struct message *event;
};

/* Subjects with different tags may have the same id. */
static void consider(const struct finding *f, const struct message *event)
{
    const struct text tag = f->work->subject->tag;
    struct text raw;

    if (event->position > f->event->position &&
        json_find_scalar(event->payload, TEXT_LITERAL("tag"), &raw) &&
        raw.len >= 2 &&
        text_equal((struct text){raw.data + 1, raw.len - 2}, tag))
        *f->event = *event;
}

static enum status take_captured(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    const struct finding *f = arg;
    const struct message event = erasure_work_message(f->work, row);

    (void)diag;
    consider(f, &event);
    return STATUS_OK;
}

enum status erasure_announce_find(struct erasure_work *work, const char *topic,
                                  struct message *event, struct diag *diag)
{
    struct application *app = work->app;
    const struct db_value subject = db_text_value(work->subject->value);
    struct finding f = {work, event};
    size_t count = SIZE(ERASURE_ANNOUNCE_EVENTS);
    enum status status = STATUS_OK;

    *event = (struct message){.position = 0};
    if (strcmp(topic, TOPIC_EVENT_CAPTURE) == 0)
        return db_rows_each(app->db, SQL(ERASURE_ANNOUNCED, subject),
                            take_captured, &f, diag);
    for (int64_t from = 0;
         status == STATUS_OK && count == SIZE(ERASURE_ANNOUNCE_EVENTS);
         from += SIZE(ERASURE_ANNOUNCE_EVENTS)) {
        struct message *page = NULL;

        status = event_stream_read(
            app->store, app->db, TEXT_LITERAL(STREAM_TYPE),
            work->subject->value, from, SIZE(ERASURE_ANNOUNCE_EVENTS),
            &work->arena, &page, &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++)
            consider(&f, &page[i]);
    }
    return status;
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
        const struct declaration *source = erasure_announce_source(&list[i]);

        if (source == NULL)
            continue;
        captures |= strcmp(source->source, TOPIC_EVENT_CAPTURE) == 0;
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
    event.aggregate_type = TEXT_LITERAL(STREAM_TYPE);
    event.aggregate_id = work->subject->value;
    if (status != STATUS_OK)
        return status;
    return append_events(app->store, app->db, &options, &event, 1, &result,
                         &bad, diag);
}
