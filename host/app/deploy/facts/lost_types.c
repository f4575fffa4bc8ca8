/*
 * Commands fail for a stream with an event that its aggregate can no longer
 * apply. Finding such an event may read the whole event store, so a deployment
 * stores how far it has searched for each lost type.
 *
 * Invariant: the stored position lies just before the first such event that the
 * search saw, or at the high-water mark if it saw none. Later searches continue
 * after that position.
 *
 * Example: `account` loses its apply function for Frozen, whose first event is
 * at 70000. The deployment stores 69999. `status` reads only BRIEF_SPAN
 * positions, and still finds the event. If the function returns and is lost
 * again, the search starts at 0.
 *
 * Closed streams accept no command, so their events do not count. If that
 * event's stream is closed later, `status` must search on for the next one.
 */
#include "app/deploy/facts/lost_types.h"

#include "app/deploy/facts/event_search.h"
#include "model/aggregate/applied_types.h"

#include <stdio.h>
#include <stdlib.h>

#define KIND       "lost-type" /* the name is an aggregate, and the key a type */
#define BRIEF_SPAN 1000

static const struct declaration *find_aggregate(const struct script *script,
                                                const char *name)
{
    size_t count;
    const struct declaration *list = script_aggregates(script, &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0)
            return &list[i];
    return NULL;
}

/* A type that an upcast step turns into others needs no `apply` function. */
static bool is_applied(const struct script *script, const struct declaration *d,
                       struct text type)
{
    const struct event_type *declared = event_types_find(
        script_event_types(script), type);

    return declaration_reads(d, type) ||
           (declared != NULL && declared->ninto > 0);
}

static bool lacks_apply(void *arg, const struct message *event)
{
    const struct lost_types *lost = arg;

    return !is_applied(lost->script, lost->items[lost->count - 1].aggregate,
                       event->type);
}

static enum status add(struct lost_types *lost, const struct state_row *row,
                       bool deployed, struct diag *diag)
{
    const struct declaration *d = find_aggregate(lost->script, row->name);
    const struct text name = text_of(row->name), type = text_of(row->key);
    const bool any = text_equal(type, DECLARATION_ANY_TYPE);
    struct event_search search = {.app = lost->app,
                                  .topic = TOPIC_EVENT_STORE,
                                  .filter = {.types = &type,
                                             .ntypes = !any,
                                             .aggregates = &name,
                                             .naggregates = 1},
                                  .matches = any ? lacks_apply : NULL,
                                  .arg = lost};
    const int64_t after = deployed ? strtoll(row->value, NULL, 10) : 0;
    struct lost_type *item;
    enum status status;

    if (d == NULL || is_applied(lost->script, d, type))
        return STATUS_OK;
    for (size_t i = 0; i < lost->count; i++)
        if (lost->items[i].aggregate == d &&
            strcmp(lost->items[i].type, row->key) == 0)
            return STATUS_OK;
    lost->items = arena_grow(lost->arena, lost->items, lost->count,
                             sizeof(*lost->items));
    item = &lost->items[lost->count++];
    *item = (struct lost_type){
        .aggregate = d, .type = row->key, .deployed = deployed};
    if (lost->brief && !deployed)
        return STATUS_OK;
    search.skips_closed = d->closes;
    status = db_begin_read(lost->app->db, diag);
    if (status == STATUS_OK)
        status = event_search_after(
            &search, after, lost->brief ? BRIEF_SPAN : EVENT_SEARCH_ALL, diag);
    if (status == STATUS_OK && lost->brief && search.skipped &&
        search.found == 0)
        status = event_search_after(&search, after + BRIEF_SPAN,
                                    EVENT_SEARCH_ALL, diag);
    db_rollback(lost->app->db);
    item->found = search.found;
    item->clear = search.found > 0
                      ? search.found - 1
                      : high_water_mark_readable(lost->app->db, &search.mark);
    return status;
}

/* The row of a type that has returned stays, so the applied types take
 * precedence. */
enum status lost_types_find(struct lost_types *lost, struct diag *diag)
{
    struct state_row *rows;
    size_t count;
    enum status status;

    (void)script_aggregates(lost->script, &count);
    if (count == 0)
        return STATUS_OK;
    status = applied_types_read(lost->state, lost->arena, &rows, &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = add(lost, &rows[i], false, diag);
    if (status == STATUS_OK)
        status = state_table_list(lost->state, KIND, NULL, lost->arena, &rows,
                                  &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = add(lost, &rows[i], true, diag);
    return status;
}

static enum status store(const struct lost_types *lost, struct diag *diag)
{
    struct db *db = lost->app->db;
    enum status status = db_begin(db, diag);
    char value[24];

    for (size_t i = 0; status == STATUS_OK && i < lost->count; i++) {
        const struct lost_type *item = &lost->items[i];

        (void)snprintf(value, sizeof(value), "%lld", (long long)item->clear);
        status = state_table_put(lost->state, KIND, item->aggregate->name,
                                 item->type, value, diag);
    }
    return db_end(db, status, diag);
}

enum status lost_types_record(struct application *app,
                              const struct script *script, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct lost_types lost = {
        .app = app, .script = script, .state = &state, .arena = &arena};
    enum status status = lost_types_find(&lost, diag);

    if (status == STATUS_OK && lost.count > 0)
        status = store(&lost, diag);
    arena_free(&arena);
    return status;
}
