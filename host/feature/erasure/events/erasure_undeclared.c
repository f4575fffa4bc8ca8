#include "feature/erasure/events/erasure_undeclared.h"

#include "base/sizes.h"
#include "feature/erasure/events/erasure_due.h"
#include "feature/erasure/events/erasure_recall.h"
#include "feature/erasure/events/erasure_streams.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/topic/events/event_stream.h"

#define WORDS "undeclared"

struct search {
    struct erasure_work *work;
    const struct erasure_topic *topic;
    bool own; /* the stream or key is the subject's alone */
    size_t count;
};

/* Such an event is new data, another person's, or reported already. */
static bool is_left_out(const struct search *s, const struct message *event)
{
    bool personal = false;

    for (size_t i = 0; i < s->work->ntypes; i++)
        personal |= text_equal(s->work->types[i], event->type);
    return (personal || !s->own) &&
           erasure_work_at(s->topic, event->position) == NULL;
}

static bool holds(const struct erasure_work *work, struct text json)
{
    struct diag ignored;

    return erased_values_any(work->values, json) &&
           (json_check(json, NULL, &ignored) != STATUS_OK ||
            erased_values_in_json(work->values, json));
}

void erasure_undeclared_add(struct erasure_work *work, struct text id,
                            struct text type)
{
    const struct erasure_entry entry = {
        .place = "events",
        .name = arena_string(&work->arena, type),
        .reason = "a member that is not declared as personal holds an erased "
                  "value; declare it, and forget the subject again",
        .count = 1,
        .unclear = true};

    erasure_report_add(work->report, &work->report->remaining, &entry, id);
    erasure_due_keep(work, id, TEXT_NONE);
}

static void check(struct search *s, const struct message *event)
{
    struct erasure_work *work = s->work;
    const struct text id = typed_store_id(&work->arena, &event->id);
    const char *words = erasure_recall_words(work, WORDS, id);

    if (event->position > 0 && is_left_out(s, event))
        return;
    erasure_recall_find(work, words, event->payload);
    erasure_recall_find(work, words, event->metadata);
    if (!holds(work, event->payload) && !holds(work, event->metadata))
        return;
    erasure_undeclared_add(work, id, event->type);
    if (s->count++ >= ERASURE_RECALL_ROWS)
        return;
    erasure_recall_keep(work, words, event->payload);
    erasure_recall_keep(work, words, event->metadata);
}

static enum status check_stream(struct search *s, const struct message *first,
                                struct diag *diag)
{
    struct application *app = s->work->app;
    struct arena page = ARENA_EMPTY;
    size_t count = SIZE(ERASURE_UNDECLARED_EVENTS);
    int64_t from = 0;
    enum status status = erasure_streams_owns(s->work, first->aggregate_id,
                                              &s->own, diag);

    while (status == STATUS_OK && count == SIZE(ERASURE_UNDECLARED_EVENTS)) {
        struct message *events = NULL;

        arena_reset(&page);
        status = event_stream_read(app->store, app->db, first->aggregate_type,
                                   first->aggregate_id, from,
                                   SIZE(ERASURE_UNDECLARED_EVENTS), &page,
                                   &events, &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            from = events[i].sequence + 1;
            check(s, &events[i]);
        }
    }
    arena_free(&page);
    return status;
}

static enum status check_streams(struct search *s, struct diag *diag)
{
    struct map streams = MAP_EMPTY;
    struct buffer name = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < s->topic->count; i++) {
        const struct message *event = &s->topic->changes[i].before;
        bool added;

        buffer_clear(&name);
        buffer_append_text(&name, event->aggregate_type);
        buffer_append_char(&name, '\0');
        buffer_append_text(&name, event->aggregate_id);
        (void)map_put(&streams, arena_copy(&s->work->arena, buffer_text(&name)),
                      0, &added);
        if (added)
            status = check_stream(s, event, diag);
    }
    buffer_free(&name);
    map_free(&streams);
    return status;
}

static enum status take_captured(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct search *s = arg;
    const struct message event = erasure_work_message(s->work, row);

    (void)diag;
    s->own = event_rewrite_is_subject(s->work->subject, event.key);
    check(s, &event);
    return STATUS_OK;
}

enum status erasure_undeclared_report(struct erasure_work *work,
                                      struct diag *diag)
{
    struct search s = {work, erasure_work_topic(work, TOPIC_EVENT_STORE), false,
                       0};
    const struct text all = TEXT_LITERAL("");
    const bool recalls = erasure_recall_has_rows(work, WORDS);
    const struct db_value params[] = {
        db_texts(work->keys, work->nkeys),
        recalls ? db_texts(&all, 1) : erased_values_param(work->values)};
    enum status status;

    if (work->values->count == 0 && !recalls)
        return STATUS_OK;
    for (size_t i = 0; i < work->typed.count; i++)
        check(&s, &work->typed.changes[i].after);
    status = check_streams(&s, diag);
    s.topic = erasure_work_topic(work, TOPIC_EVENT_CAPTURE);
    if (status != STATUS_OK)
        return status;
    return db_rows_each(work->app->db,
                        catalog_sql(work->app->catalog, SQL_ERASURE_KEYED),
                        params, 2, take_captured, &s, diag);
}
