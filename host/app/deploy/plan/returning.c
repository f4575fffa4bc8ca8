#include "app/deploy/plan/returning.h"

#include "app/deploy/facts/dropped_types.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/plan/missed_rules.h"
#include "base/shell.h"

/* The missed events of one type. */
struct passed {
    struct text type;
    int64_t first, upto;
    bool is_certain; /* one of them was found */
};

/* The command must leave the ranges of the aggregates that stay absent. */
static void write_command(const struct declaration *d, struct text type,
                          struct buffer *out)
{
    const bool looks_like_option = *d->name == '-';

    buffer_append_string(out, "moontide discard-missed ");
    if (!looks_like_option) {
        shell_append_word(out, text_of(d->name));
        buffer_append_char(out, ' ');
    }
    buffer_append_string(out, "--type ");
    shell_append_word(out, type);
    for (size_t i = 0; i < d->naggregates; i++) {
        buffer_append_string(out, " --aggregate ");
        shell_append_word(out, d->aggregates[i]);
    }
    if (looks_like_option) {
        buffer_append_string(out, " -- ");
        shell_append_word(out, text_of(d->name));
    }
}

static void announce(struct plan *plan, const struct party *p,
                     const struct declaration *d, const struct passed *passed,
                     const char *title)
{
    struct buffer command = BUFFER_EMPTY;

    write_command(d, passed->type, &command);
    plan_add(plan, CHANGE_UNHANDLED, d->name,
             "%s handles %s'%s' again, and %s passed such events without a "
             "handler, between positions %lld and %lld of %s; they become dead "
             "letters%s; if they need no handler, first run `%s`",
             title,
             dropped_types_was_read(&p->former, passed->type)
                 ? "further aggregates of "
                 : "",
             passed->type.data, passed->is_certain ? "has" : "may have",
             (long long)passed->first, (long long)passed->upto, d->source,
             d->kind == DECLARATION_SAGA
                 ? ", and its deadlines will not wait for them"
                 : "",
             command.data);
    buffer_free(&command);
}

/* Widens *passed by the events of a range that the deployment would close. */
static enum status search(struct progress s, const struct missed_range *r,
                          int64_t span, struct arena *arena,
                          struct passed *passed, struct diag *diag)
{
    const struct aggregate_set read = aggregate_set_both(
        r->aggregates, scope_declared(s.d, s.d->source), arena);
    const int64_t upto = r->upto - r->after > span ? r->after + span : r->upto;
    int64_t first;
    enum status status;

    s.aggregates = &read;
    s.checkpoints = r->left.at;
    s.own_key = r->left.key != MISSED_STREAM_KEY;
    status = progress_find_unread(&s, r->type, upto, &first, diag);
    if (status != STATUS_OK || first > r->upto)
        return status;
    passed->is_certain |= first <= upto && progress_can_search(s.d->source) &&
                          !missed_range_is_wildcard(r);
    passed->first = first < passed->first ? first : passed->first;
    passed->upto = r->upto > passed->upto ? r->upto : passed->upto;
    return STATUS_OK;
}

static bool closes(const struct missed_action *action)
{
    return !action->deletes && action->range.phase == MISSED_CLOSED &&
           action->range.after < action->range.upto;
}

/* Lets the rules close the ranges in memory, so that the plan agrees with the
 * deployment. */
static enum status try_closing(struct plan *plan, const struct party *p,
                               const struct progress *s,
                               struct missed_holder *h, struct diag *diag)
{
    const struct missed_change change = {&p->former, .role = OWNER_DEPLOYED};
    struct declaration stored = *p->d;
    int64_t *passed = arena_alloc(&plan->arena, sizeof(*passed));
    bool works;
    enum status status;

    stored.name = p->name.name;
    status = runners_are_working(plan->app, &stored, &works, diag);
    /* Running hosts have passed more events than they have saved. */
    *passed = checkpoints_highest(&s->checkpoints);
    if (works && s->mark.mark > *passed)
        *passed = s->mark.mark;
    h->checkpoints = (struct checkpoints){1, passed};
    missed_rules_close(h, &change);
    return status;
}

enum status returning_inspect(struct plan *plan, const struct party *p,
                              const struct progress *s,
                              const struct missed_ranges *ranges, int64_t span,
                              const char *title, struct diag *diag)
{
    struct missed_holder h = {.moves = &plan->moves, .d = s->d};
    enum status status;

    for (size_t i = 0; i < ranges->count; i++) {
        const struct missed_range *r = &ranges->list[i];

        if (r->phase != MISSED_OPEN || !missed_range_is_ordinary(r) ||
            r->deferred || !p->former.known ||
            dropped_types_range_was_read(&p->former, r, s->d->source,
                                         &plan->arena))
            continue;
        h.ranges = arena_grow(&plan->arena, h.ranges, h.count, sizeof(*r));
        h.ranges[h.count++] = *r;
    }
    if (h.count == 0 || owner_is(&p->former.owner, p->d->version))
        return STATUS_OK;
    status = try_closing(plan, p, s, &h, diag);
    for (size_t i = 0; status == STATUS_OK && i < h.nactions; i++) {
        struct passed passed = {h.actions[i].range.type, .first = INT64_MAX};

        if (!closes(&h.actions[i]))
            continue;
        for (size_t k = i; status == STATUS_OK && k < h.nactions; k++) {
            struct missed_action *action = &h.actions[k];

            if (!closes(action) || !text_equal(action->range.type, passed.type))
                continue;
            status = search(*s, &action->range, span, &plan->arena, &passed,
                            diag);
            action->deletes = true; /* each type gets one finding */
        }
        if (status == STATUS_OK && passed.upto > 0)
            announce(plan, p, s->d, &passed, title);
    }
    return status;
}
