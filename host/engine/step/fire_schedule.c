#include "engine/step/fire_schedule.h"

#include "base/sizes.h"
#include "engine/step/poll_rest.h"

/* Maximum time that deadlines wait for the high-water mark to reach the end of
 * the topic. */
#define MARK_FOR_US (CLOCK_SECOND / 2)

void fire_poll_now(struct consumer *c)
{
    c->fire.next_at = INT64_MIN;
    c->fire.not_before = 0;
    c->fire.through = CHECKPOINT_NONE;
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

/* The poll for a deadline that this process has set is not delayed, because
 * that poll will not be empty. */
void fire_note(struct consumer *c)
{
    int64_t due_at;

    if (c->applier.ops->earliest == NULL)
        return;
    due_at = c->applier.ops->earliest(c->applier.self);
    if (c->sources.first != NULL)
        c = c->sources.first;
    if (due_at < c->fire.next_at)
        c->fire.not_before = 0;
    fire_set_next(c, due_at);
}

void fire_allow(struct consumer *c, int64_t until)
{
    if (until <= c->fire.allowed_until)
        return;
    c->fire.allowed_until = until;
    c->fire.not_before = 0;
    c->fire.through = CHECKPOINT_NONE;
}

bool fire_is_allowed(const struct consumer *c, int64_t due_at)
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
    return !fire_is_allowed(c, c->fire.next_at) && time_left(c) <= 0;
}

int64_t fire_left(const struct consumer *c)
{
    int64_t left = time_left(c);
    int64_t pause = c->fire.not_before - consumer_time(c->env);

    if (left <= 0 && !fire_is_allowed(c, c->fire.next_at))
        return INT64_MAX;
    return left > pause ? left : pause;
}

static bool has_caught_up(struct consumer *c,
                          const struct high_water_mark *mark, bool *waits)
{
    struct consumer_fire *f = &c->fire;
    int64_t now = clock_monotonic();

    if (f->through == CHECKPOINT_NONE) {
        f->through = mark->end > mark->mark ? mark->end : mark->mark;
        f->noticed_at = now;
    }
    /* Limit the wait for the mark, so that an open transaction cannot delay
     * deadlines forever. */
    if (f->through > mark->mark && now - f->noticed_at >= MARK_FOR_US)
        f->through = mark->mark;
    *waits = f->through > mark->mark;
    /* An empty topic needs no catching up. */
    return !*waits && (f->through == 0 || !consumer_is_behind(c, f->through));
}

bool fire_may(struct consumer *c, const struct high_water_mark *mark,
              bool *waits)
{
    bool noticed = c->fire.through != CHECKPOINT_NONE;
    bool may, other_waits;

    *waits = false;
    if (fire_left(c) > 0)
        return false;
    may = has_caught_up(c, mark, waits);
    for (struct consumer *s = c->sources.next; s != NULL; s = s->sources.next) {
        if (!noticed)
            s->fire.through = CHECKPOINT_NONE;
        may &= has_caught_up(s, s->sources.mark, &other_waits) && s->held_known;
        *waits |= other_waits;
    }
    return may;
}

void fire_found_none(struct consumer *c, int64_t began)
{
    int64_t now = consumer_time(c->env);

    c->fire.through = CHECKPOINT_NONE;
    if (!fire_is_held(c))
        c->fire.recovering = 0;
    c->fire.not_before = now + poll_rest(now - began);
}
