/*
 * Orders a saga's deadlines after the messages that were stored in time.
 *
 * Invariant: a deadline fires only after its saga has reached, in each source,
 * an end position that was read at or after the due time. The host reports no
 * end while a lock keeps replies from being appended (host_deadlines.h).
 *
 * A "turn" chooses one such reading per source. It waits for the high-water
 * mark and the saga to reach that end, and then fires the deadlines up to the
 * time of the earliest reading. Later messages cannot prolong the wait. The
 * next due time is cached from the last poll and from this process's own
 * deadlines.
 *
 * Example: a payment timeout is due at 12:00:00. PaymentReceived was stored at
 * 11:59:58 at position 88, but the saga is only at 70. The end is 90 when it is
 * read at 12:00:01. The saga applies 71 to 90 first, and the payment cancels
 * the timeout. Firing by the clock alone would cancel a paid order.
 */
#include "engine/step/fire_schedule.h"

#include "base/sizes.h"
#include "engine/core/sources.h"
#include "engine/step/poll_rest.h"

/* While a turn waits for a mark, the end is read this often for later turns. */
#define READ_AGAIN_US (CLOCK_SECOND / 4)

void fire_poll_now(struct consumer *c)
{
    c->fire.next_at = INT64_MIN;
    c->fire.not_before = 0;
    sources_first(c)->fire.has_turn = false;
}

void fire_begin_recovery(struct consumer *c)
{
    c->fire.recovering = SIZE(RECOVERY_DEADLINES);
}

void fire_set_next(struct consumer *c, int64_t due_at)
{
    if (due_at < c->fire.next_at)
        c->fire.next_at = due_at;
}

void fire_expect(struct consumer *c, int64_t due_at)
{
    if (due_at < c->fire.next_at)
        c->fire.not_before = 0;
    fire_set_next(c, due_at);
}

void fire_note(struct consumer *c)
{
    if (c->applier.ops->earliest != NULL)
        fire_expect(sources_first(c),
                    c->applier.ops->earliest(c->applier.self));
}

void fire_allow(struct consumer *c, int64_t until)
{
    if (until <= c->fire.allowed_until)
        return;
    c->fire.allowed_until = until;
    c->fire.not_before = 0;
    c->fire.has_turn = false;
    for (; c != NULL; c = c->sources.next)
        c->fire.ends.count = 0;
}

static bool is_allowed(const struct consumer *c, int64_t due_at)
{
    return c->fire.allowed_until == 0 || due_at <= c->fire.allowed_until;
}

static int64_t time_left(const struct consumer *c)
{
    const struct consumer_env *env = c->env;
    int64_t now;

    if (!fire_can(c) || c->row.state != CONSUMER_RUNNING ||
        c->leases.count == 0 || c->fire.next_at == INT64_MAX)
        return INT64_MAX;
    if (c->fire.next_at == INT64_MIN || !db_clock_known(env->db, &now))
        return 0;
    return c->fire.next_at - clock_shift(env->clock, now);
}

bool fire_is_held(const struct consumer *c)
{
    return !is_allowed(c, c->fire.next_at) && time_left(c) <= 0;
}

static int64_t due_in(const struct consumer *c)
{
    int64_t left = time_left(c);
    int64_t pause = c->fire.not_before - consumer_time(c->env);

    if (left <= 0 && !is_allowed(c, c->fire.next_at))
        return INT64_MAX;
    return left > pause ? left : pause;
}

/* --- the ends of the sources ---------------------------------------------- */

static bool lacks_end(const struct consumer *c, const struct consumer *source)
{
    return !c->fire.has_turn && c->fire.next_at != INT64_MIN &&
           end_readings_find(&source->fire.ends, c->fire.next_at) == NULL;
}

bool fire_needs_end(struct consumer *source)
{
    const struct consumer *c = sources_first(source);

    if (fire_mark_wait(source) >= 0)
        return clock_monotonic() - source->fire.read_at >= READ_AGAIN_US;
    return fire_can(c) && lacks_end(c, source) && due_in(c) <= 0;
}

bool fire_expects_end(struct consumer *source)
{
    const struct consumer *c = sources_first(source);

    return c->fire.yields && !c->fire.has_turn && due_in(c) <= 0;
}

void fire_end_asked(struct consumer *source)
{
    source->fire.end_asked = true;
}

static int64_t end_of(const struct consumer *source)
{
    const struct high_water_mark *mark = source->sources.mark;

    return mark->end > mark->mark ? mark->end : mark->mark;
}

void fire_end_read(struct consumer *source, int64_t at)
{
    if (!fire_can(sources_first(source)))
        return;
    end_readings_add(&source->fire.ends,
                     (struct end_reading){at, end_of(source)},
                     source->sources.mark->mark);
    source->fire.read_at = clock_monotonic();
    source->fire.end_asked = false;
}

/* The end of another program's table falls if its last rows are deleted. */
static int64_t goal_of(const struct consumer *source)
{
    return source->fire.through < end_of(source) ? source->fire.through
                                                 : end_of(source);
}

/* --- turns ---------------------------------------------------------------- */

/* Whether no step can help until a mark moves or an end arrives. */
static bool awaits_source(const struct consumer *c)
{
    for (const struct consumer *s = c; s != NULL; s = s->sources.next)
        if (c->fire.has_turn ? goal_of(s) > s->sources.mark->mark
                             : s->fire.end_asked && lacks_end(c, s))
            return true;
    return false;
}

int64_t fire_left(const struct consumer *c)
{
    const int64_t left = due_in(c);

    return left <= 0 && awaits_source(c) ? INT64_MAX : left;
}

int64_t fire_mark_wait(const struct consumer *source)
{
    const struct consumer *c = source->sources.first != NULL
                                   ? source->sources.first
                                   : source;

    return c->fire.has_turn && goal_of(source) > source->sources.mark->mark
               ? clock_monotonic() - c->fire.turn_at
               : -1;
}

static void begin_turn(struct consumer *c)
{
    struct consumer_fire *f = &c->fire;
    bool only_polls = false;

    f->until = f->allowed_until != 0 ? f->allowed_until : INT64_MAX;
    for (struct consumer *s = c; s != NULL; s = s->sources.next) {
        const struct end_reading *reading = end_readings_find(&s->fire.ends,
                                                              f->next_at);

        if (lacks_end(c, s))
            return;
        /* Only a deadline that is known to be due is worth a wait. */
        only_polls = reading == NULL || (f->next_at == INT64_MIN &&
                                         reading->end > s->sources.mark->mark);
        if (only_polls)
            break;
        if (reading->at < f->until)
            f->until = reading->at;
        s->fire.through = reading->end;
    }
    for (struct consumer *s = c; only_polls && s != NULL; s = s->sources.next)
        s->fire.through = f->until = 0;
    f->has_turn = true;
    f->turn_at = clock_monotonic();
}

bool fire_may(struct consumer *c)
{
    if (due_in(c) > 0)
        return false;
    if (!c->fire.has_turn)
        begin_turn(c);
    if (!c->fire.has_turn || awaits_source(c))
        return false;
    for (const struct consumer *s = c; s != NULL; s = s->sources.next)
        if (!s->held_known || consumer_is_behind(s, goal_of(s)))
            return false;
    return true;
}

void fire_found_none(struct consumer *c, int64_t began, int64_t polled_at)
{
    int64_t now = consumer_time(c->env);

    c->fire.has_turn = false;
    if (c->fire.next_at > polled_at)
        c->fire.recovering = 0;
    else if (c->fire.next_at > c->fire.until)
        return; /* the next turn will not be empty */
    c->fire.not_before = now + poll_rest(now - began);
}
