#include "engine/batch/blocked.h"

/* After a lock wait times out, the consumer rests this many times as long as
 * the attempt took. The other consumers then have the worker for most of the
 * time. */
#define REST_FACTOR 4

#define LOG_AFTER_US (2 * CLOCK_SECOND)

enum db_wait blocked_wait(const struct consumer *c)
{
    if (c->live.may_be_blocked)
        return DB_WAIT_SHORT;
    return c->env->others_wait ? DB_WAIT_BATCH : DB_WAIT_USUAL;
}

/* A run that ends when it is idle would mistake a rest for idleness. */
void blocked_suspect(struct consumer *c, enum status status,
                     const struct diag *why)
{
    if (c->env->live && status == STATUS_CONFLICT && db_is_lock_timeout(why))
        c->live.may_be_blocked = true;
}

bool blocked_note(struct consumer *c, int64_t took_us, const struct diag *why)
{
    struct consumer_live *live = &c->live;
    int64_t now = clock_monotonic();
    int64_t waited;

    if (live->blocked_at == 0)
        live->blocked_at = now - took_us;
    waited = now - live->blocked_at;
    live->rests_until = now +
                        REST_FACTOR *
                            (took_us < CLOCK_SECOND ? took_us : CLOCK_SECOND);
    /* A shorter timeout starts the count again before LOG_AFTER_US. */
    if ((waited >= LOG_AFTER_US || waited >= c->env->lock_timeout) &&
        !live->block_logged) {
        live->block_logged = true;
        log_write(
            c->env->log, LOG_WARN,
            &(struct log_about){.consumer = c->name.name, .topic = c->source},
            "waits for a lock that another program holds: %s", why->message);
    }
    if (waited < c->env->lock_timeout)
        return false;
    live->blocked_at = now;
    return true;
}

void blocked_end(struct consumer *c)
{
    /* Pages, retries and deadlines take turns, and another may be blocked. */
    if (c->batch.conflicts > 0 || c->fire.conflicts > 0 ||
        (c->retries.any && c->retries.conflicts > 0))
        return;
    c->live.may_be_blocked = c->live.block_logged = false;
    c->live.blocked_at = c->live.rests_until = 0;
}

int64_t blocked_left(const struct consumer *c)
{
    int64_t left = c->live.rests_until != 0
                       ? c->live.rests_until - clock_monotonic()
                       : 0;

    return left > 0 ? left : 0;
}
