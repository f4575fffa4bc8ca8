#include "app/deploy/plan/saga_ids.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/progress.h"
#include "base/map.h"
#include "model/handler_unit.h"
#include "model/saga/saga_instance.h"

/* The comparison ends at either limit. */
#define RECENT_EVENTS    2000
#define RECENT_POSITIONS 100000

struct comparison {
    struct plan *plan;
    const struct declaration *running, *next;
    size_t events;
    /* The ids that an event loses, and the position of that event. */
    struct map positions;
    struct saga_instance *lost;
    size_t nlost;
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

static bool compare(void *arg, const struct message *event)
{
    struct comparison *c = arg;
    struct plan *plan = c->plan;
    const struct ids was = ids_of(plan->app->script, c->running, event,
                                  &plan->arena);
    const struct ids now = ids_of(plan->script, c->next, event, &plan->arena);

    for (size_t i = 0; now.count > 0 && i < was.count; i++) {
        bool added = false;

        if (!reaches(&now, was.items[i], script_is_strict(plan->script)))
            (void)map_put(&c->positions, was.items[i], event->position, &added);
        if (!added)
            continue;
        c->lost = arena_grow(&plan->arena, c->lost, c->nlost, sizeof(*c->lost));
        c->lost[c->nlost++] = (struct saga_instance){.saga_id = was.items[i]};
    }
    return ++c->events == RECENT_EVENTS;
}

/* The finding names no id, because a refusal is stored and ids may be personal.
 */
static enum status report_active(const struct comparison *c, struct diag *diag)
{
    struct application *app = c->plan->app;
    const struct declaration *d = c->next;
    struct saga_instances instances;
    enum status status;

    saga_instances_init(&instances, c->running->name, &app->settings->names);
    status = saga_instances_load(&instances, app->db, c->lost, c->nlost,
                                 &c->plan->arena, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->nlost; i++) {
        if (!c->lost[i].stored || c->lost[i].completed)
            continue;
        plan_add(c->plan, CHANGE_STRANDED, d->name,
                 "%s:%d: the id function of saga '%s' now gives another id to "
                 "an event of an active saga, at position %lld of %s, so later "
                 "events would miss that saga; keep the ids of active sagas, "
                 "or abandon them with `moontide reload --accept`",
                 d->file, d->line, d->name,
                 (long long)map_get(&c->positions, c->lost[i].saga_id),
                 d->source);
        break;
    }
    return status;
}

static enum status inspect_source(struct plan *plan,
                                  const struct declaration *running,
                                  const struct declaration *next,
                                  struct diag *diag)
{
    struct comparison c = {.plan = plan, .running = running, .next = next};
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
    status = db_begin_read(plan->app->db, diag);
    if (status == STATUS_OK)
        status = event_search_latest(&search, RECENT_POSITIONS, diag);
    if (status == STATUS_OK && c.nlost > 0)
        status = report_active(&c, diag);
    db_rollback(plan->app->db);
    map_free(&c.positions);
    return status;
}

enum status saga_ids_inspect(struct plan *plan, const struct declaration *d,
                             const char *stored_name, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->app->script,
                                                         &count),
                             *running = NULL;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == d->kind && strcmp(list[i].name, stored_name) == 0)
            running = &list[i];
    if (plan->occasion != PLAN_RELOAD || running == NULL)
        return STATUS_OK;
    for (size_t i = 0; i < running->nsources; i++)
        for (size_t k = 0; status == STATUS_OK && k < d->nsources; k++)
            status = inspect_source(plan, declaration_source(running, i),
                                    declaration_source(d, k), diag);
    return status;
}
