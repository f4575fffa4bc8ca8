#include "feature/erasure/events/erasure_search.h"

#include "app/tagging.h"
#include "app/typed_events.h"
#include "base/sizes.h"
#include "feature/erasure/events/erasure_archives.h"
#include "feature/erasure/events/erasure_checks.h"
#include "sql_statements.h"
#include "store/topic/events/event_stream.h"
#include "store/topic/topic_mark.h"

#include <stdlib.h>

struct search {
    struct erasure_work *work;
    struct message *events;
    size_t count;
    struct map streams;            /* those that were read */
    struct erasure_stream *listed; /* the same streams */
    struct text type;              /* the latest aggregate type of a table */
};

static void add(struct search *s, const struct message *event)
{
    s->events = arena_grow(&s->work->arena, s->events, s->count,
                           sizeof(*s->events));
    s->events[s->count++] = *event;
}

enum status erasure_search_all(struct erasure_work *work, const char *topic,
                               const struct event_filter *filter,
                               int64_t *after, erasure_event_fn fn, void *arg,
                               struct diag *diag)
{
    struct application *app = work->app;
    struct event_page page = {.arena = ARENA_EMPTY};
    struct high_water_mark mark = {.end = 0};
    enum status status = topic_mark_read(&app->topics, app->db, app->catalog,
                                         topic, &mark, diag);

    while (status == STATUS_OK && *after < mark.end) {
        const struct event_range range = {*after, mark.end,
                                          SIZE(ERASURE_SEARCH_EVENTS),
                                          SIZE(ERASURE_SEARCH_BYTES)};

        status = event_page_read(topics_find(&app->topics, topic), app->db,
                                 filter, &range, &page, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++)
            status = fn(arg, &page.messages[i], diag);
        if (status != STATUS_OK)
            break;
        *after = page.through;
        status = erasure_work_check_stop(work, diag);
    }
    event_page_free(&page);
    return status;
}

enum status erasure_search_typed(struct erasure_work *work,
                                 const struct event_type *type,
                                 struct typed_entry *after, erasure_event_fn fn,
                                 void *arg, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(work->app, work->app->script,
                                                  &arena);
    struct typed_page page = {.after = *after};
    bool more = false;
    enum status status = erasure_work_has_table(
        work, typed_store_shape(&env, type->layout->tables).name, &more, diag);

    while (status == STATUS_OK && more) {
        struct typed_event *events;

        arena_reset(&arena);
        status = typed_store_page(&env, type, CLOCK_MAX, &page, diag);
        events = arena_alloc(&arena, page.count * sizeof(*events) + 1);
        for (size_t i = 0; i < page.count; i++)
            events[i] = (struct typed_event){.type = type,
                                             .message.id = page.entries[i].id};
        if (status == STATUS_OK)
            status = typed_store_load(&env, events, page.count, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++)
            if (events[i].error == NULL)
                status = fn(arg, &events[i].message, diag);
        if (status != STATUS_OK)
            break;
        *after = (struct typed_entry){.id = page.after.id,
                                      .stored_at = page.after.stored_at};
        more = page.count == SIZE(TYPED_PAGE_ROWS);
        status = erasure_work_check_stop(work, diag);
    }
    arena_free(&arena);
    return status;
}

static enum status read_tagged(struct search *s, struct tag_index *index,
                               struct tag *tag, struct diag *diag)
{
    enum status status = STATUS_OK;
    int64_t after = 0;

    for (size_t count = 1; status == STATUS_OK && count > 0;) {
        struct message *page = NULL;

        status = tag_index_read(index, tag, 1, after,
                                SIZE(ERASURE_SEARCH_EVENTS), &s->work->arena,
                                &page, &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            add(s, &page[i]);
            after = page[i].position;
        }
    }
    return status;
}

static enum status read_stream(struct search *s, struct text type,
                               struct text id, struct diag *diag)
{
    struct erasure_work *work = s->work;
    struct buffer name = BUFFER_EMPTY;
    size_t count = SIZE(ERASURE_SEARCH_EVENTS);
    int64_t from = 0;
    bool added;
    enum status status = STATUS_OK;

    buffer_append_text(&name, type);
    buffer_append_char(&name, '\0');
    buffer_append_text(&name, id);
    (void)map_put(&s->streams, arena_copy(&work->arena, buffer_text(&name)), 0,
                  &added);
    buffer_free(&name);
    if (added) {
        s->listed = arena_grow(&work->arena, s->listed, s->streams.count - 1,
                               sizeof(*s->listed));
        s->listed[s->streams.count - 1] = (struct erasure_stream){type, id};
    }
    while (status == STATUS_OK && added &&
           count == SIZE(ERASURE_SEARCH_EVENTS)) {
        struct message *page = NULL;

        status = event_stream_read(work->app->store, work->app->db, type, id,
                                   from, SIZE(ERASURE_SEARCH_EVENTS),
                                   &work->arena, &page, &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            from = page[i].sequence + 1;
            if (erasure_work_lists(work, page[i].type))
                add(s, &page[i]);
        }
    }
    return status;
}

static enum status take_spelled(void *arg, const struct message *event,
                                struct diag *diag)
{
    struct search *s = arg;
    struct arena *arena = &s->work->arena;

    if (!erasure_checks_concerns(s->work, event))
        return STATUS_OK;
    return read_stream(s, arena_copy(arena, event->aggregate_type),
                       arena_copy(arena, event->aggregate_id), diag);
}

static enum status take_type(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;

    (void)diag;
    s->type = erasure_work_text(s->work, row, 0);
    return STATUS_OK;
}

/* The index of streams starts with the type, so each type is tried. */
static enum status read_own_streams(struct search *s, const char *table,
                                    struct diag *diag)
{
    const struct erasure_subject *subject = s->work->subject;
    const struct db_sql sql = erasure_work_sql(s->work,
                                               SQL_ERASURE_STREAM_TYPES, table);
    enum status status = STATUS_OK;

    for (s->type = TEXT_LITERAL(""); status == STATUS_OK && s->type.data;) {
        const struct db_value after = db_text_value(s->type);

        s->type = TEXT_NONE;
        status = db_rows_each(s->work->app->db, &sql, &after, 1, take_type, s,
                              diag);
        for (size_t i = 0;
             status == STATUS_OK && s->type.data && i < subject->nspellings;
             i++)
            status = read_stream(s, s->type, subject->spellings[i], diag);
    }
    return status;
}

static bool has_tag(const struct erasure_work *work)
{
    const struct event_types *types = script_event_types(work->app->script);

    for (size_t i = 0; i < types->count; i++)
        if (erasure_work_erases(work, &types->items[i]) &&
            types->items[i].layout == NULL && !types->items[i].personal->stream)
            return true;
    return false;
}

static int by_position(const void *a, const void *b)
{
    const int64_t left = ((const struct message *)a)->position;
    const int64_t right = ((const struct message *)b)->position;

    return left < right ? -1 : left > right;
}

enum status erasure_search_store(struct erasure_work *work, bool with_archives,
                                 struct message **events, size_t *count,
                                 struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    const struct erasure_subject *subject = work->subject;
    struct tag_index index = tagging_index(work->app, work->app->script);
    struct tag tag = subject->as_tag;
    const struct event_filter filter = {.types = work->types,
                                        .ntypes = work->ntypes};
    struct search s = {.work = work};
    const bool tagged = has_tag(work);
    const enum status complete = tagged
                                     ? tag_index_complete(&index, &tag, 1, diag)
                                     : STATUS_OK;
    enum status status = complete == STATUS_REFUSED ? STATUS_OK : complete;

    /* Until the index compares by value, it misses the other spellings. */
    if (status == STATUS_OK && tag.kind != subject->as_tag.kind)
        status = erasure_search_all(work, TOPIC_EVENT_STORE, &filter,
                                    &(int64_t){0}, take_spelled, &s, diag);

    for (size_t i = 0; status == STATUS_OK && tagged && i < subject->nspellings;
         i++) {
        tag = subject->as_tag; /* an unfinished index of values helps too */
        tag.value = subject->spellings[i];
        status = read_tagged(&s, &index, &tag, diag);
    }
    for (size_t i = 0, n = s.count; status == STATUS_OK && i < n; i++)
        status = read_stream(&s, s.events[i].aggregate_type,
                             s.events[i].aggregate_id, diag);
    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (table != NULL && like == TABLE_EVENT_STORE)
            status = read_own_streams(&s, table, diag);
    }
    if (status == STATUS_OK && complete == STATUS_OK && with_archives)
        status = erasure_archives_check(work, s.listed, s.streams.count, tagged,
                                        diag);
    map_free(&s.streams);
    if (s.count > 0)
        qsort(s.events, s.count, sizeof(*s.events), by_position);
    *events = s.events;
    *count = 0;
    for (size_t i = 0; i < s.count; i++)
        if (*count == 0 || s.events[i].position > s.events[*count - 1].position)
            s.events[(*count)++] = s.events[i];
    return status == STATUS_OK ? complete : status;
}
