#include "engine/batch/drain.h"

#include "engine/batch/alias.h"
#include "engine/core/sources.h"

void drain_begin(struct consumer *c)
{
    c->retries.drain.phase = DRAIN_APPLIES;
}

/* The batch may have removed a row for which another source's messages wait. */
void drain_continue(struct consumer *c)
{
    for (struct consumer *s = sources_first(c); s != NULL; s = s->sources.next)
        if (s->retries.drain.phase == DRAIN_ENDED)
            drain_begin(s);
}

void drain_end(struct consumer *c)
{
    c->retries.drain.phase = DRAIN_ENDED;
    c->retries.drain.clock = 0;
}

static bool others_have_caught_up(struct consumer *c)
{
    for (struct consumer *s = sources_first(c); s != NULL; s = s->sources.next)
        if (s != c && consumer_is_behind(s, s->sources.awaited))
            return false;
    return true;
}

/* Ends the wait for the other sources, if they have caught up. */
static bool ends_wait(struct consumer *c)
{
    struct consumer_drain *d = &c->retries.drain;

    if (d->awaited <= d->cleared || !others_have_caught_up(c))
        return false;
    d->cleared = d->awaited;
    return true;
}

bool drain_is_due(struct consumer *c)
{
    if (!alias_is_used(c))
        return false;
    if (ends_wait(c))
        drain_begin(c);
    return c->retries.any && c->retries.drain.phase != DRAIN_ENDED;
}

bool drain_is_due_anywhere(struct consumer *c)
{
    for (struct consumer *s = sources_first(c); s != NULL; s = s->sources.next)
        if (drain_is_due(s))
            return true;
    return false;
}

int64_t drain_clock(struct consumer *c, int64_t now)
{
    if (!alias_is_used(c) || c->retries.drain.clock == 0)
        c->retries.drain.clock = now;
    return c->retries.drain.clock;
}

/* The host may have read a source's mark before this source's, so the end is
 * read again. During a wait it is only lowered: new messages must not prolong
 * the wait, and the batch that began it may have been rolled back. */
static enum status read_ends(struct consumer *c, bool waits, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (struct consumer *s = sources_first(c);
         status == STATUS_OK && s != NULL; s = s->sources.next) {
        struct high_water_mark mark = {.end = s->sources.mark->mark};

        if (s == c)
            continue;
        if (topic_table_source(s->source) == NULL)
            status = high_water_mark_read(c->env->db, s->source, &mark, diag);
        if (status == STATUS_OK && (!waits || mark.end < s->sources.awaited))
            s->sources.awaited = mark.end;
    }
    return status;
}

bool drain_awaits(const struct consumer *c, int64_t position)
{
    const struct consumer_drain *d = &c->retries.drain;

    return d->awaited > d->cleared && position > d->cleared;
}

enum status drain_await_sources(struct consumer *c, int64_t wanted,
                                int64_t *upto, struct diag *diag)
{
    struct consumer_drain *d = &c->retries.drain;
    bool waits = drain_awaits(c, wanted);
    enum status status = STATUS_OK;

    *upto = INT64_MAX;
    if (sources_first(c)->sources.next == NULL)
        return STATUS_OK;
    if (wanted > d->cleared)
        status = read_ends(c, waits, diag);
    if (status == STATUS_OK && wanted > d->cleared && !waits) {
        d->awaited = c->sources.mark->mark > wanted ? c->sources.mark->mark
                                                    : wanted;
        (void)ends_wait(c);
    }
    *upto = d->cleared;
    return status;
}
