#include "engine/operate/discard_missed.h"

#include "engine/operate/operation.h"
#include "engine/rows/missed_range.h"

#include <stdio.h>

static enum status discard_source(struct missed_ranges *all,
                                  struct discard_missed *discard,
                                  struct diag *diag)
{
    const char *type = discard->event_type;
    const struct aggregate_set chosen = aggregate_set_of(discard->aggregates,
                                                         discard->naggregates);
    enum status status = missed_ranges_read_all(all, diag);

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        struct missed_range *r = &all->list[i];

        if (aggregate_set_is_empty(
                aggregate_set_both(r->aggregates, chosen, all->arena)))
            continue;
        /* Only a narrowed range ends aggregate by aggregate. */
        if (type == NULL || text_equal(r->type, text_of(type)))
            r->aggregates = r->narrowed ? aggregate_set_minus(
                                              r->aggregates, chosen, all->arena)
                                        : (struct aggregate_set){.count = 0};
        else if (r->phase == MISSED_INEXACT ||
                 !missed_range_exclude(r, text_of(type), all->arena))
            continue;
        status = missed_range_put(all, r, diag);
        discard->ranges++;
    }
    return status;
}

static enum status discard_all(struct operation *op, void *arg,
                               struct diag *diag)
{
    struct discard_missed *discard = arg;
    struct state_table state;
    enum status status = state_table_open(&state, op->env->db, op->env->names,
                                          diag);

    discard->ranges = 0;
    (void)snprintf(discard->consumer_type, sizeof(discard->consumer_type), "%s",
                   op->type);
    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++)
        status = discard_source(&(struct missed_ranges){&state, &op->row,
                                                        op->sources[i].name,
                                                        .arena = &op->arena},
                                discard, diag);
    return status;
}

enum status discard_missed_run(const struct operate_env *env,
                               struct discard_missed *discard,
                               struct diag *diag)
{
    return operation_run(env, discard->consumer, false, discard_all, discard,
                         diag);
}
