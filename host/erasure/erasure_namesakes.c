#include "erasure/erasure_namesakes.h"

#include "erasure/erasure_checks.h"
#include "erasure/erasure_search.h"
#include "model/handler_unit.h"
#include "model/typed/typed_store.h"

/* The reading of one topic, and its current event. */
struct reading {
    struct erasure_work *work;
    const char *topic;
    struct arena scratch;
    bool *held;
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
    int64_t at = map_get(&n->ids, name);
    bool added;

    if (at == MAP_ABSENT) {
        n->held = arena_grow(&n->arena, n->held, n->ids.count, sizeof(bool *));
        at = map_put(&n->ids, arena_copy(&n->arena, name),
                     (int64_t)n->ids.count, &added);
        n->held[at] = arena_alloc_zero(&n->arena, n->nvalues);
    }
    for (size_t i = 0; i < n->nvalues; i++)
        n->held[at][i] |= r->held[i];
}

static void take_saga(void *arg, struct text id)
{
    const struct reading *r = arg;

    add(r, r->saga, id);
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

static enum status take_event(void *arg, const struct message *event,
                              struct diag *diag)
{
    struct reading *r = arg;
    struct erasure_work *work = r->work;
    struct erased_values personal = {.arena = &r->scratch};
    struct erasure_names people;
    bool any = false;

    if (!erased_values_any(work->values, event->payload) &&
        !erased_values_any(work->values, event->metadata))
        return STATUS_OK;
    arena_reset(&r->scratch);
    people = erasure_checks_people(work, event, &personal);
    r->held = arena_alloc_zero(&r->scratch, work->namesakes->nvalues);
    for (size_t i = 0; i < work->namesakes->nvalues; i++)
        for (size_t k = 0; k < personal.count; k++)
            if (erased_values_holds(work->values, i, personal.items[k]))
                any = r->held[i] = true;
    erased_values_free(&personal);
    for (size_t i = 0; i < people.count; i++)
        any &= !event_rewrite_is_subject(work->subject,
                                         text_of(people.items[i]));
    if (!any || people.count == 0)
        return STATUS_OK;
    for (size_t i = 0; i < people.count; i++)
        add(r, NAMESAKE_PERSON, text_of(people.items[i]));
    add(r, NAMESAKE_ANY, TEXT_NONE);
    add(r, NAMESAKE_EVENT, typed_store_id(&r->scratch, &event->id));
    if (event->key.data != NULL)
        add(r, NAMESAKE_KEY, event->key);
    return add_sagas(r, event, diag);
}

enum status erasure_namesakes_update(struct erasure_work *work,
                                     struct diag *diag)
{
    static const char *const topics[] = {TOPIC_EVENT_STORE,
                                         TOPIC_EVENT_CAPTURE};
    struct erasure_namesakes *n = work->namesakes;
    struct reading r = {.work = work};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && n->nvalues > 0 && i < 2; i++) {
        r.topic = topics[i];
        status = erasure_search_all(work, r.topic, &n->through[i], take_event,
                                    &r, diag);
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
