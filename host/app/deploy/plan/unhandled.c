#include "app/deploy/plan/unhandled.h"

#include "app/deploy/plan/stored_moves.h"

#define SEARCHED_POSITIONS 1000 /* a range can grow without limit */

enum status unhandled_find(const struct plan *plan,
                           const struct progress *progress,
                           const struct missed_range *r, bool whole,
                           struct unhandled *found, struct diag *diag)
{
    const struct checkpoints *left = &r->left.at, *returned = &r->returned.at;
    const bool exact = r->left.key == MISSED_STREAM_KEY;
    const bool paired = r->left.key == r->returned.key &&
                        r->left.key != MISSED_UNKNOWN_KEY &&
                        left->partitions == returned->partitions;
    struct progress s = *progress;
    int64_t searched = INT64_MAX - 1;
    enum status status = STATUS_OK;

    whole |= plan->occasion == PLAN_PREVIEW && !plan->for_status;
    if (!whole)
        searched = checkpoints_lowest(left) + SEARCHED_POSITIONS;
    s.own_key = !exact;
    *found = (struct unhandled){INT64_MAX, checkpoints_highest(returned),
                                false};
    for (int p = 0; status == STATUS_OK && p < left->partitions; p++) {
        const int64_t end = paired ? returned->position[p] : found->upto;
        const int64_t upto = end < searched ? end : searched;
        int64_t first;

        if (end <= left->position[p])
            continue;
        status = progress_find_in(&s, r->events, p, left->position[p],
                                  upto < found->first ? upto : found->first,
                                  &first, diag);
        if (first > end || first >= found->first)
            continue;
        found->first = first;
        found->is_certain = first <= upto && progress_can_search(s.d->source);
    }
    return status;
}

/* The events of a range that this deployment opens, and no consumer takes. */
static struct event_sets dropped_of(const struct moves *m,
                                    const struct reader *r,
                                    const struct missed_range *range)
{
    struct event_sets rest = {.count = 0};

    if (range->is_new)
        rest = event_set_minus(range->events, r->after, m->arena);
    for (size_t i = 0; i < m->count; i++)
        if (m->list[i].from == r)
            event_sets_remove(&rest, m->list[i].events, m->arena);
    return rest;
}

const char *unhandled_types(struct plan *plan, const struct declaration *d)
{
    const struct moves *m = &plan->moves;
    struct event_set all = {.types.except = true}; /* those that it keeps */

    for (size_t i = 0; i < m->nreaders; i++) {
        const struct reader *r = &m->readers[i];

        for (size_t k = 0; r->party->d == d && k < r->ranges.count; k++) {
            const struct event_sets rest = dropped_of(m, r, &r->ranges.list[k]);

            for (size_t s = 0; s < rest.count; s++)
                all.types = aggregate_set_minus(all.types, rest.list[s].types,
                                                m->arena);
        }
    }
    all.types.except = !all.types.except;
    return event_set_describe(all, m->arena);
}

/* For a time, `status` shows what a handler's removal has caused. */
static enum status note_passed(struct plan *plan, const struct reader *r,
                               const struct progress *s,
                               struct missed_range range, const char *title,
                               struct diag *diag)
{
    struct unhandled found;
    enum status status;

    if (range.phase == MISSED_OPEN)
        range.returned = r->at;
    status = unhandled_find(plan, s, &range, false, &found, diag);
    if (status != STATUS_OK || found.first > found.upto)
        return status;
    plan_add(plan, CHANGE_UNHANDLED, s->d->name,
             "%s %s passed events of type %s without a handler, between "
             "positions %lld and %lld of %s; they become dead letters when it "
             "runs with the handler again",
             title, found.is_certain ? "has" : "may have",
             event_set_describe(range.events, &plan->arena),
             (long long)found.first, (long long)found.upto, s->d->source);
    plan->findings[plan->count - 1].is_in_effect = true;
    return STATUS_OK;
}

static bool is_noted(const struct plan *plan, const struct missed_range *range)
{
    return plan->for_status && !range->is_new &&
           (range->phase == MISSED_CLOSED ||
            (range->phase == MISSED_OPEN &&
             !moves_is_old(&plan->moves, range)));
}

/* Sets *waiting if the reader has unread events that lose their handler. */
static enum status inspect_range(struct plan *plan, const struct reader *r,
                                 struct missed_range range, const char *title,
                                 bool *waiting, struct diag *diag)
{
    const struct event_sets rest = dropped_of(&plan->moves, r, &range);
    struct progress s;
    enum status status;

    if (rest.count == 0 && !is_noted(plan, &range))
        return STATUS_OK;
    status = stored_moves_progress(plan->app, r, &s, diag);
    if (status == STATUS_OK && rest.count == 0)
        return note_passed(plan, r, &s, range, title, diag);
    /* Without a host, the mark stays below the latest events. */
    range.returned = missed_edge_level(s.mark.end, &plan->arena);
    for (size_t i = 0; status == STATUS_OK && i < rest.count; i++) {
        struct unhandled found;

        range.events = rest.list[i];
        status = unhandled_find(plan, &s, &range, false, &found, diag);
        *waiting |= found.is_certain;
    }
    return status;
}

enum status unhandled_inspect(struct plan *plan, const struct declaration *d,
                              const char *title, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    const char *dropped = unhandled_types(plan, d);
    bool waiting = false, reads_other = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->nreaders; i++) {
        const struct reader *r = &m->readers[i];
        const struct predecessor *former = &r->party->former;

        if (r->party->d != d)
            continue;
        reads_other = former->known && !predecessor_reads_same(former, d);
        for (size_t k = 0; status == STATUS_OK && k < r->ranges.count; k++)
            if (stored_moves_source(r) != NULL)
                status = inspect_range(plan, r, r->ranges.list[k], title,
                                       &waiting, diag);
    }
    if (reads_other && *dropped != '\0')
        plan_add(plan, CHANGE_UNHANDLED, d->name,
                 "%s reads other sources or aggregates, so it no longer "
                 "handles the messages that only the former ones have",
                 title);
    else if (waiting)
        plan_add(plan, CHANGE_UNHANDLED, d->name,
                 "%s no longer handles %s, so it passes such events, of which "
                 "some are waiting; they become dead letters when the handler "
                 "returns",
                 title, dropped);
    return status;
}
