#include "app/deploy/plan/saga_ids.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/progress.h"
#include "base/map.h"
#include "model/handler_unit.h"
#include "model/saga/saga_instance.h"

/* The comparison ends after this many events, if all have kept their ids. */
#define RECENT_EVENTS 2000

struct comparison {
    struct plan *plan;
    const struct declaration *running, *next;
    size_t events;
    /* The ids that an event loses, and the position of that event. */
    struct map positions;
    struct saga_instance *lost;
    size_t nlost;
    struct arena arena; /* of the lost ids */
    bool differs, stranded;
    enum status status;
    struct diag *diag;
};

struct ids {
    struct arena *arena;
    struct text *items;
    size_t count;
};

static void take_id(void *arg, struct text id)
{
    struct ids *ids = arg;

    ids->items = arena_grow(ids->arena, ids->items, ids->count,
                            sizeof(*ids->items));
    ids->items[ids->count++] = arena_copy(ids->arena, id);
}

static bool is_associated(const struct declaration *d, struct text type)
{
    for (size_t i = 0; i < d->nassociations; i++)
        for (size_t t = 0; t < d->associations[i].ntypes; t++)
            if (text_equal(d->associations[i].types[t], type))
                return true;
    return false;
}

static struct ids ids_of(struct script *script, const struct declaration *d,
                         const struct message *event, struct arena *arena)
{
    const struct handler handler = script_handler(script);
    struct ids ids = {.arena = arena};
    struct failure failure;

    if (declaration_reads(d, event->type) && !is_associated(d, event->type) &&
        handler_unit_keys(&handler, d, event, 1, take_id, &ids, &failure) !=
            STATUS_OK)
        ids.count = 0;
    return ids;
}

/* With `strict`, a UUID reaches its saga in either case. */
static bool reaches(const struct ids *ids, struct text saga, bool strict)
{
    struct uuid a, b;

    for (size_t i = 0; i < ids->count; i++)
        if (text_equal(ids->items[i], saga) ||
            (strict && uuid_parse(ids->items[i], &a) && uuid_parse(saga, &b) &&
             uuid_equal(&a, &b)))
            return true;
    return false;
}

/* The finding names no id, because a refusal is stored and ids may be personal.
 */
static void report_active(struct comparison *c)
{
    struct application *app = c->plan->app;
    const struct declaration *d = c->next;
    struct saga_instances instances;

    saga_instances_init(&instances, c->running->name, &app->settings->names);
    if (c->nlost > 0)
        c->status = saga_instances_load(&instances, app->db, c->lost, c->nlost,
                                        &c->arena, c->diag);
    for (size_t i = 0; c->status == STATUS_OK && !c->stranded && i < c->nlost;
         i++) {
        c->stranded = c->lost[i].stored && !c->lost[i].completed;
        if (c->stranded)
            plan_add(
                c->plan, CHANGE_STRANDED, d->name,
                "%s:%d: the id function of saga '%s' now gives another id to "
                "an event of an active saga, at position %lld of %s, so later "
                "events would miss that saga; keep the ids of active sagas, or "
                "abandon them with `moontide deploy --accept`",
                d->file, d->line, d->name,
                (long long)map_get(&c->positions, c->lost[i].saga_id),
                d->source);
    }
    map_clear(&c->positions);
    arena_reset(&c->arena);
    c->lost = NULL;
    c->nlost = 0;
}

/* Once an id differs, an active saga of any age may be affected. */
static bool compare(void *arg, const struct message *event)
{
    struct comparison *c = arg;
    struct plan *plan = c->plan;
    const struct ids was = ids_of(plan->former, c->running, event, &c->arena);
    const struct ids now = ids_of(plan->script, c->next, event, &c->arena);

    for (size_t i = 0; now.count > 0 && i < was.count; i++) {
        bool added = false;

        if (!reaches(&now, was.items[i], script_is_strict(plan->script)))
            (void)map_put(&c->positions, was.items[i], event->position, &added);
        if (!added)
            continue;
        c->differs = true;
        c->lost = arena_grow(&c->arena, c->lost, c->nlost, sizeof(*c->lost));
        c->lost[c->nlost++] = (struct saga_instance){.saga_id = was.items[i]};
    }
    if (++c->events % RECENT_EVENTS != 0)
        return false;
    report_active(c);
    return !c->differs || c->stranded || c->status != STATUS_OK;
}

static enum status inspect_source(struct plan *plan,
                                  const struct declaration *running,
                                  const struct declaration *next,
                                  struct diag *diag)
{
    struct comparison c = {
        .plan = plan, .running = running, .next = next, .diag = diag};
    struct event_search search = {.app = plan->app,
                                  .topic = next->source,
                                  .filter = declaration_filter(running),
                                  .matches = compare,
                                  .arg = &c};
    enum status status;

    if (strcmp(running->source, next->source) != 0 ||
        !progress_can_search(next->source))
        return STATUS_OK;
    search.filter.firsts |= declaration_filter(next).firsts;
    status = event_search_latest(&search, EVENT_SEARCH_ALL, diag);
    if (status == STATUS_OK && search.found == 0)
        report_active(&c);
    map_free(&c.positions);
    arena_free(&c.arena);
    return status == STATUS_OK ? c.status : status;
}

enum status saga_ids_inspect(struct plan *plan,
                             const struct declaration *running,
                             const struct declaration *d, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < running->nsources; i++)
        for (size_t k = 0; status == STATUS_OK && k < d->nsources; k++)
            status = inspect_source(plan, declaration_source(running, i),
                                    declaration_source(d, k), diag);
    return status;
}
