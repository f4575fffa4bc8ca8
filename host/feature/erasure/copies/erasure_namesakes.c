#include "feature/erasure/copies/erasure_namesakes.h"

#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_search.h"
#include "feature/erasure/events/json_splice.h"
#include "model/handler_unit.h"
#include "model/typed/typed_store.h"

/* The reading of one topic, and its current event. */
struct reading {
    struct erasure_work *work;
    const char *topic; /* NULL for typed events */
    struct arena scratch;
    bool *held;    /* by erased value: the event has it */
    bool *claimed; /* a personal member of another person has it */
    struct text saga;
};

static struct text name_of(struct erasure_namesakes *n, struct text kind,
                           struct text id)
{
    buffer_clear(&n->name);
    buffer_append_text(&n->name, kind);
    buffer_append_char(&n->name, '\0');
    buffer_append_text(&n->name, id);
    return buffer_text(&n->name);
}

static void add(const struct reading *r, struct text kind, struct text id)
{
    struct erasure_namesakes *n = r->work->namesakes;
    const struct text name = name_of(n, kind, id);
    const bool *held = text_equal(kind, NAMESAKE_RIVAL) ? r->held : r->claimed;
    int64_t at = map_get(&n->ids, name);
    bool added;

    if (memchr(held, true, n->nvalues) == NULL)
        return;
    if (at == MAP_ABSENT) {
        n->held = arena_grow(&n->arena, n->held, n->ids.count, sizeof(bool *));
        at = map_put(&n->ids, arena_copy(&n->arena, name),
                     (int64_t)n->ids.count, &added);
        n->held[at] = arena_alloc_zero(&n->arena, n->nvalues);
    }
    for (size_t i = 0; i < n->nvalues; i++)
        n->held[at][i] |= held[i];
}

static void take_saga(void *arg, struct text id)
{
    const struct reading *r = arg;

    add(r, r->saga, id);
    add(r, NAMESAKE_RIVAL, id);
}

static enum status add_sagas(struct reading *r, const struct message *event,
                             struct diag *diag)
{
    struct script *script = r->work->app->script;
    const struct handler handler = script_handler(script);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    for (size_t i = 0; i < count; i++) {
        for (size_t s = 0;
             list[i].kind == DECLARATION_SAGA && s < list[i].nsources; s++) {
            const struct declaration *d = declaration_source(&list[i], s);
            struct message linked = *event;
            struct failure ignored;
            enum status status;

            if (strcmp(d->source, r->topic) != 0 ||
                !erasure_work_reads(d, event))
                continue;
            r->saga = text_of(list[i].name);
            status = erasure_work_link(r->work, d, &linked, diag);
            if (status != STATUS_OK)
                return status;
            if (handler_unit_keys(&handler, d, &linked, 1, take_saga, r,
                                  &ignored) != STATUS_OK)
                break; /* the event reached no saga */
        }
    }
    return STATUS_OK;
}

/* Any member may be the key of a row that the event has reached. */
static void take_member(void *arg, struct json_value value)
{
    struct buffer id = BUFFER_EMPTY;

    if (value.kind == JSON_STRING)
        json_decode_string(value, &id);
    else if (value.kind == JSON_NUMBER)
        buffer_append_text(&id, value.raw);
    add(arg, NAMESAKE_RIVAL, buffer_text(&id));
    buffer_free(&id);
}

static bool is_subjects(const struct erasure_work *work,
                        const struct message *event,
                        const struct erasure_names *people)
{
    for (size_t i = 0; i < people->count; i++)
        if (event_rewrite_is_subject(work->subject, text_of(people->items[i])))
            return true;
    return people->count == 0 &&
           (erasure_owners_named(work, event->payload) ||
            (event->key.data != NULL &&
             event_rewrite_is_subject(work->subject, event->key)));
}

static enum status take_event(void *arg, const struct message *event,
                              struct diag *diag)
{
    struct reading *r = arg;
    struct erasure_work *work = r->work;
    const struct erased_values *values = work->values;
    struct erased_values personal = {.arena = &r->scratch};
    struct erasure_names people;
    struct diag ignored;

    if (!erased_values_any(values, event->payload) &&
        !erased_values_any(values, event->metadata))
        return STATUS_OK;
    arena_reset(&r->scratch);
    people = erasure_checks_people(work, event, &personal);
    r->held = arena_alloc(&r->scratch, values->count);
    r->claimed = arena_alloc_zero(&r->scratch, values->count);
    for (size_t i = 0; i < values->count; i++) {
        for (size_t k = 0; people.count > 0 && k < personal.count; k++)
            r->claimed[i] |= erased_values_holds(values, i, personal.items[k]);
        r->held[i] = r->claimed[i] ||
                     erased_values_holds(values, i, event->payload) ||
                     erased_values_holds(values, i, event->metadata);
    }
    erased_values_free(&personal);
    if (is_subjects(work, event, &people))
        return STATUS_OK;
    for (size_t i = 0; i < people.count; i++)
        add(r, NAMESAKE_PERSON, text_of(people.items[i]));
    add(r, NAMESAKE_ANY, TEXT_NONE);
    add(r, NAMESAKE_EVENT, typed_store_id(&r->scratch, &event->id));
    if (event->key.data != NULL)
        add(r, NAMESAKE_KEY, event->key);
    add(r, NAMESAKE_RIVAL, TEXT_NONE);
    add(r, NAMESAKE_RIVAL, event->key);
    if (json_check(event->payload, NULL, &ignored) == STATUS_OK)
        json_splice_children(json_first(event->payload), take_member, r);
    return r->topic != NULL ? add_sagas(r, event, diag) : STATUS_OK;
}

struct type_list {
    struct arena *arena;
    struct text *items;
    size_t count;
    bool all;
};

static void add_type(struct type_list *list, struct text type)
{
    for (size_t i = 0; i < list->count; i++)
        if (text_equal(list->items[i], type))
            return;
    list->items = arena_grow(list->arena, list->items, list->count,
                             sizeof(type));
    list->items[list->count++] = type;
}

/* Lists the personal types of every tag, and the types that sagas read. A fold
 * sees the other events of a projection. */
static struct type_list list_types(struct erasure_work *work, const char *topic)
{
    const struct event_types *types = script_event_types(work->app->script);
    struct type_list list = {.arena = &work->arena};
    size_t count;
    const struct declaration *all = script_declarations(work->app->script,
                                                        &count);

    for (size_t i = 0; i < work->ntypes; i++)
        add_type(&list, work->types[i]);
    for (size_t i = 0; i < types->count; i++)
        if (types->items[i].personal != NULL && types->items[i].layout == NULL)
            add_type(&list, text_of(types->items[i].name));
    for (const struct declaration *d = all; d < all + count; d++) {
        for (size_t s = 0; d->kind == DECLARATION_SAGA && s < d->nsources;
             s++) {
            const struct event_filter read = declaration_filter(
                declaration_source(d, s));

            if (strcmp(d->sources[s], topic) != 0)
                continue;
            list.all |= read.ntypes == 0;
            for (size_t i = 0; i < read.ntypes; i++)
                add_type(&list, read.types[i]);
        }
    }
    return list;
}

enum status erasure_namesakes_update(struct erasure_work *work,
                                     struct diag *diag)
{
    static const char *const topics[] = {TOPIC_EVENT_STORE,
                                         TOPIC_EVENT_CAPTURE};
    const struct event_types *types = script_event_types(work->app->script);
    struct erasure_namesakes *n = work->namesakes;
    struct reading r = {.work = work};
    enum status status = STATUS_OK;

    if (n->nvalues == 0)
        return STATUS_OK;
    if (n->typed == NULL)
        n->typed = arena_alloc_zero(&n->arena,
                                    types->count * sizeof(*n->typed));
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++)
        if (types->items[i].personal != NULL && types->items[i].layout != NULL)
            status = erasure_search_typed(work, &types->items[i], &n->typed[i],
                                          take_event, &r, diag);
    for (size_t i = 0; status == STATUS_OK && i < 2; i++) {
        const struct type_list list = list_types(work, topics[i]);
        const struct event_filter filter = {
            .types = list.items, .ntypes = list.all ? 0 : list.count};

        r.topic = topics[i];
        if (list.all || list.count > 0)
            status = erasure_search_all(work, r.topic, &filter, &n->through[i],
                                        take_event, &r, diag);
    }
    arena_free(&r.scratch);
    return status;
}

bool erasure_namesakes_missed(const struct erasure_work *work)
{
    return work->namesakes->needed &&
           work->namesakes->nvalues < work->values->count;
}

enum status erasure_namesakes_read(struct erasure_work *work, struct diag *diag)
{
    erasure_namesakes_free(work->namesakes);
    *work->namesakes = (struct erasure_namesakes){
        .nvalues = work->values->count};
    return erasure_namesakes_update(work, diag);
}

bool erasure_namesakes_find(struct erasure_namesakes *namesakes,
                            struct text kind, struct text id, bool *held)
{
    const int64_t at = map_get(&namesakes->ids, name_of(namesakes, kind, id));

    for (size_t i = 0; at != MAP_ABSENT && i < namesakes->nvalues; i++)
        held[i] |= namesakes->held[at][i];
    return at != MAP_ABSENT;
}

void erasure_namesakes_free(struct erasure_namesakes *namesakes)
{
    map_free(&namesakes->ids);
    buffer_free(&namesakes->name);
    arena_free(&namesakes->arena);
}
