#include "engine/core/stand_in.h"

enum status stand_in_stop(struct consumer *c, struct diag *diag)
{
    c->stand_in.stopped = c->declaration.superseded = true;
    c->declaration.unchecked = true;
    return diag_set(diag, STATUS_REFUSED,
                    "%s '%s' has reached an event that only later scripts "
                    "handle, and " OWNER_ABANDONED,
                    c->name.type, c->name.name);
}

enum status stand_in_load(struct consumer *c, const struct owner *owner,
                          struct diag *diag)
{
    struct consumer_stand_in *s = &c->stand_in;
    struct owner_awaited awaited = {.count = 0};
    struct state_table state;
    enum status status;

    if (s->stopped && owner->is_stand_in)
        return stand_in_stop(c, diag);
    arena_free(&s->arena);
    *s = (struct consumer_stand_in){.arena = ARENA_EMPTY};
    if (!owner->is_stand_in)
        return STATUS_OK;
    status = state_table_open(&state, c->env->db, c->env->catalog,
                              c->env->names, diag);
    if (status == STATUS_OK)
        status = owner_awaited_read(&state, owner, &s->arena, &awaited, diag);
    s->types = awaited.types;
    s->count = awaited.count;
    s->clear_through = awaited.after;
    /* A user who cannot read the types must not pass them. */
    return status == STATUS_OK && s->count == 0 ? stand_in_stop(c, diag)
                                                : status;
}

bool stand_in_awaits(const struct consumer *c, struct text name,
                     struct failure *failure)
{
    for (size_t i = 0; i < c->stand_in.count; i++)
        if (text_equal(c->stand_in.types[i], name)) {
            failure_set(failure, false, "held",
                        "only later scripts handle '" TEXT_FORMAT
                        "'; deploy them again",
                        TEXT_ARGS(name));
            failure->waits = true;
            return true;
        }
    return false;
}

enum status stand_in_limit(struct consumer *c, int64_t *upto, struct diag *diag)
{
    struct consumer_stand_in *s = &c->stand_in;
    const struct event_filter filter = {
        .types = s->types,
        .ntypes = s->count,
        .aggregates = c->options.filter.aggregates,
        .naggregates = c->options.filter.naggregates};
    struct event_page page = {.count = 0};
    int64_t lowest = *upto;
    enum status status = STATUS_OK;

    if (s->count == 0)
        return STATUS_OK;
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.reached.position[c->leases.mine[i]] < lowest)
            lowest = c->checkpoints.reached.position[c->leases.mine[i]];
    if (lowest > s->clear_through) {
        s->clear_through = lowest;
        s->found = false;
    }
    while (status == STATUS_OK && !s->found && s->clear_through < *upto) {
        const struct event_range range = {s->clear_through, *upto, 1, 1};

        status = event_page_read(c->topic, c->env->db, &filter, &range, &page,
                                 diag);
        s->found = status == STATUS_OK && page.count > 0;
        if (status == STATUS_OK)
            s->clear_through = s->found ? page.messages[0].position - 1
                                        : page.through;
    }
    event_page_free(&page);
    if (s->clear_through < *upto)
        *upto = s->clear_through;
    return status;
}
