#include "feature/erasure/events/erasure_search.h"

#include "app/tagging.h"
#include "base/sizes.h"
#include "feature/erasure/events/erasure_archives.h"
#include "feature/erasure/events/erasure_checks.h"
#include "model/typed/typed_store.h"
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
};

static void add(struct search *s, const struct message *event)
{
    s->events = arena_grow(&s->work->arena, s->events, s->count,
                           sizeof(*s->events));
    s->events[s->count++] = *event;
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

/* A stream that names only the subject is the subject's. */
static void note_stream(struct search *s, const struct message *events,
                        size_t count, const struct erasure_census *people)
{
    struct erasure_work *work = s->work;
    const enum erasure_link link = people->other.data == NULL ? LINK_OWN
                                                              : LINK_SHARED;

    erasure_work_add_key(work, events->aggregate_id, link);
    erasure_work_add_link(work,
                          erasure_work_pair(&work->arena,
                                            events->aggregate_type,
                                            events->aggregate_id),
                          link);
    for (size_t i = 0; !people->same_tag && i < count; i++) {
        const struct text id = typed_store_id(&work->arena, &events[i].id);
        bool added;

        (void)map_put(&work->adopted, id, 0, &added);
        if (people->other.data != NULL)
            continue;
        erasure_work_add_link(work, id, LINK_OWN);
        erasure_work_add(work, &work->followers,
                         &(struct erasure_change){events[i], events[i], false});
    }
}

static enum status read_stream(struct search *s, struct text type,
                               struct text id, struct diag *diag)
{
    struct erasure_work *work = s->work;
    struct erasure_census people = {.arena = &work->arena};
    struct message *events = NULL;
    const size_t earlier = s->count;
    size_t total = 0, count = SIZE(ERASURE_SEARCH_EVENTS);
    bool added, by_number;
    enum status status = STATUS_OK;

    (void)map_put(&s->streams, erasure_work_pair(&work->arena, type, id), 0,
                  &added);
    if (!added)
        return STATUS_OK;
    s->listed = arena_grow(&work->arena, s->listed, s->streams.count - 1,
                           sizeof(*s->listed));
    while (status == STATUS_OK && count == SIZE(ERASURE_SEARCH_EVENTS)) {
        struct message *page = NULL;

        status = event_stream_read(
            work->app->store, work->app->db, type, id,
            total > 0 ? events[total - 1].sequence + 1 : 0,
            SIZE(ERASURE_SEARCH_EVENTS), &work->arena, &page, &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            events = arena_grow(&work->arena, events, total, sizeof(*events));
            events[total++] = page[i];
            erasure_checks_people(work, &page[i], &people);
            if (erasure_work_lists(work, page[i].type))
                add(s, &page[i]);
        }
    }
    by_number = people.spellings.count == 0 && erasure_work_is_number(id) &&
                event_rewrite_is_subject(work->subject, id);
    s->listed[s->streams.count - 1] = (struct erasure_stream){type, id,
                                                              by_number};
    if (by_number && people.same_tag) /* another customer's order 7 */
        s->count = earlier;
    if (total > 0 && people.spellings.count > 0)
        note_stream(s, events, total, &people);
    return status;
}

enum status erasure_search_all(struct erasure_work *work, const char *topic,
                               const struct event_filter *filter,
                               erasure_event_fn fn, void *arg,
                               struct diag *diag)
{
    struct application *app = work->app;
    struct event_page page = {.arena = ARENA_EMPTY};
    struct high_water_mark mark = {.end = 0};
    enum status status = topic_mark_read(&app->topics, app->db, topic, &mark,
                                         diag);

    for (int64_t after = 0; status == STATUS_OK && after < mark.end;) {
        const struct event_range range = {after, mark.end,
                                          SIZE(ERASURE_SEARCH_EVENTS),
                                          SIZE(ERASURE_SEARCH_BYTES)};

        status = event_page_read(topics_find(&app->topics, topic), app->db,
                                 filter, &range, &page, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++)
            status = fn(arg, &page.messages[i], diag);
        if (status != STATUS_OK)
            break;
        after = page.through;
        status = erasure_work_check_stop(work, diag);
    }
    event_page_free(&page);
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
    struct buffer *type = arg;

    (void)diag;
    buffer_append_text(type, db_get_text(row, 0));
    return STATUS_OK;
}

enum status erasure_search_types(struct erasure_work *work,
                                 struct erasure_names *types, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    struct buffer type = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like), *after = "";

        while (table != NULL && like == TABLE_EVENT_STORE) {
            const struct db_sql sql = erasure_work_sql(
                work, SQL_ERASURE_STREAM_TYPES, table);

            buffer_clear(&type);
            status = db_rows_each(work->app->db,
                                  DB_BIND(&sql, db_string(after)), take_type,
                                  &type, diag);
            if (status != STATUS_OK || type.len == 0)
                break;
            erasure_work_add_name(work, types, buffer_text(&type));
            after = types->items[types->count - 1];
        }
    }
    buffer_free(&type);
    return status;
}

/* The index of streams starts with the type, so each type is tried. */
static enum status read_own_streams(struct search *s, struct diag *diag)
{
    const struct erasure_subject *subject = s->work->subject;
    struct erasure_names types = {.count = 0};
    enum status status = erasure_search_types(s->work, &types, diag);

    for (size_t t = 0; t < types.count; t++)
        for (size_t i = 0; status == STATUS_OK && i < subject->nspellings; i++)
            status = read_stream(s, text_of(types.items[t]),
                                 subject->spellings[i], diag);
    return status;
}

/* A captured event has no aggregate type, so only its subject or its cause
 * shows what its key counts. */
static enum status take_numbered(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct erasure_work *work = arg;
    struct erasure_census people = {.arena = &work->arena};
    struct message event;

    if (!erasure_work_owns(work, db_get_text(row, 2)))
        return erasure_work_check_stop(work, diag);
    event = erasure_work_message(work, row);
    erasure_checks_people(work, &event, &people);
    if (people.other.data == NULL &&
        (people.spellings.count > 0 ||
         erasure_work_owns(work, erasure_work_cause(&work->arena, &event))))
        erasure_work_add_link(work, typed_store_id(&work->arena, &event.id),
                              LINK_OWN);
    else
        erasure_work_add_link(work, event.key, LINK_AMBIGUOUS);
    return STATUS_OK;
}

static enum status check_number(struct erasure_work *work,
                                const struct erasure_names *types,
                                struct text key, struct diag *diag)
{
    struct arena scratch = ARENA_EMPTY;
    size_t linked = 0, unrelated = 0;
    enum status status = STATUS_OK;

    for (size_t t = 0;
         status == STATUS_OK && unrelated == 0 && t < types->count; t++) {
        const struct text type = text_of(types->items[t]);
        struct message *first;

        if (map_get(&work->links, erasure_work_pair(&scratch, type, key)) !=
            MAP_ABSENT)
            linked++;
        else
            status = event_stream_read(work->app->store, work->app->db, type,
                                       key, 0, 1, &scratch, &first, &unrelated,
                                       diag);
    }
    if (linked == 0 || unrelated > 0)
        erasure_work_add_link(work, key, LINK_AMBIGUOUS);
    else if (status == STATUS_OK)
        status = db_rows_each(work->app->db,
                              SQL(ERASURE_CAPTURED_KEY, db_text_value(key)),
                              take_numbered, work, diag);
    arena_free(&scratch);
    return status;
}

enum status erasure_search_numbers(struct erasure_work *work, struct diag *diag)
{
    struct erasure_names types = {.count = 0};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < work->nkeys; i++) {
        if (!erasure_work_is_number(work->keys[i]) ||
            !erasure_work_owns(work, work->keys[i]))
            continue;
        if (types.count == 0)
            status = erasure_search_types(work, &types, diag);
        if (status == STATUS_OK)
            status = check_number(work, &types, work->keys[i], diag);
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
    const struct erasure_subject *subject = work->subject;
    struct tag_index index = tagging_index(work->app, work->app->script);
    struct tag tag = subject->as_tag;
    struct search s = {.work = work};
    const bool tagged = has_tag(work);
    const enum status complete = tagged
                                     ? tag_index_complete(&index, &tag, 1, diag)
                                     : STATUS_OK;
    enum status status = complete == STATUS_REFUSED ? STATUS_OK : complete;

    /* Until the index compares by value, it misses the other spellings. */
    if (status == STATUS_OK && tag.kind != subject->as_tag.kind)
        status = erasure_search_all(
            work, TOPIC_EVENT_STORE,
            &(struct event_filter){.types = work->types,
                                   .ntypes = work->ntypes},
            take_spelled, &s, diag);
    for (size_t i = 0; status == STATUS_OK && tagged && i < subject->nspellings;
         i++) {
        tag = subject->as_tag; /* an unfinished index of values helps too */
        tag.value = subject->spellings[i];
        status = read_tagged(&s, &index, &tag, diag);
    }
    for (size_t i = 0, n = s.count; status == STATUS_OK && i < n; i++)
        status = read_stream(&s, s.events[i].aggregate_type,
                             s.events[i].aggregate_id, diag);
    if (status == STATUS_OK)
        status = read_own_streams(&s, diag);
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
