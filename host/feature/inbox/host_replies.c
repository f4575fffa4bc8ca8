#include "feature/inbox/host_replies.h"

#include "engine/rows/deadline.h"
#include "engine/step/fire_schedule.h"
#include "feature/inbox/host_inbox.h"
#include "run/host/host_parts.h"

#define IDLE_POLL_US (CLOCK_SECOND / 4)
#define BUSY_POLL_US (CLOCK_SECOND / 20)

/* If an inbox receives messages but never catches up, deadlines wait for it
 * this many times longer than usual. */
#define BACKLOG_FACTOR 30

static struct consumer *consumer_at(const struct host_inbox *inbox, size_t i)
{
    return &inbox->host->consumers[i].declared.consumer;
}

static bool feeds(const struct host_inbox_lane *lane, const struct consumer *c)
{
    for (; c != NULL; c = c->sources.next)
        if (strcmp(c->source, lane->topic) == 0)
            return true;
    return false;
}

static bool depends(const struct host_inbox *inbox, const struct consumer *c)
{
    for (size_t i = 0; fire_can(c) && i < inbox->count; i++)
        if (feeds(&inbox->lanes[i], c))
            return true;
    return false;
}

void host_replies_open(struct host_inbox *inbox)
{
    for (size_t i = 0; inbox->host->app->settings->inbox_wait_us > 0 &&
                       i < inbox->host->nconsumers;
         i++) {
        struct consumer *c = consumer_at(inbox, i);

        if (!depends(inbox, c))
            continue;
        fire_allow(c, 1);
        if (inbox->replies.poll_at == 0)
            inbox->replies.poll_at = clock_monotonic();
    }
}

bool host_replies_is_idle(const struct host_inbox *inbox)
{
    for (size_t i = 0;
         inbox->replies.poll_at != 0 && i < inbox->host->nconsumers; i++)
        if (fire_is_held(consumer_at(inbox, i)))
            return false;
    return true;
}

int64_t host_replies_due(const struct host_inbox *inbox, int64_t us)
{
    int64_t left = inbox->replies.poll_at - clock_monotonic();

    if (inbox->replies.poll_at == 0 || left > us)
        return us;
    return left > 0 ? left : 0;
}

/* --- the reading worker --------------------------------------------------- */

static void take_first(void *arg, size_t type, int64_t due_at)
{
    int64_t *first = arg;

    (void)type;
    if (due_at < *first)
        *first = due_at;
}

static enum status first_deadline(const struct host_inbox *inbox,
                                  int64_t *first, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct text *types = arena_alloc(&arena,
                                     inbox->host->nconsumers * sizeof(*types));
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < inbox->host->nconsumers; i++)
        if (depends(inbox, consumer_at(inbox, i)))
            types[count++] = text_of(consumer_at(inbox, i)->name.name);
    status = deadline_firsts(inbox->host->app->db, types, count, take_first,
                             first, diag);
    arena_free(&arena);
    return status;
}

/* Stores the inboxes' progress while a deadline is due. A deadline that stays
 * due, as in a paused saga, causes one write per second. */
static enum status share(struct host_inbox *inbox, int64_t now, int64_t *first,
                         struct diag *diag)
{
    int64_t offset = now - clock_monotonic();
    enum status status = STATUS_OK;
    bool polled = false;

    for (size_t i = 0; status == STATUS_OK && i < inbox->count; i++) {
        struct host_inbox_lane *lane = &inbox->lanes[i];
        int64_t through = inbox_reader_read_through(lane->reader);
        int64_t stored = lane->replies.stored;

        if (through == 0)
            continue;
        if (!polled)
            status = first_deadline(inbox, first, diag);
        polled = true;
        through += offset;
        if (status != STATUS_OK || *first > through ||
            (*first <= stored && through < stored + CLOCK_SECOND))
            continue;
        status = inbox_progress_write(&inbox->env, lane->stored_as, through,
                                      diag);
        if (status == STATUS_OK)
            lane->replies.stored = through;
    }
    return status;
}

/* --- the waiting worker --------------------------------------------------- */

static void weigh(const struct host_inbox *inbox, struct host_inbox_lane *lane,
                  const struct inbox_progress *progress, int64_t now)
{
    struct host_replies_lane *r = &lane->replies;
    int64_t wait = inbox->host->app->settings->inbox_wait_us,
            at = clock_monotonic();
    bool received = progress->received_at != r->seen.received_at;
    bool begins = inbox->replies.held_at == 0 ||
                  at - inbox->replies.held_at > wait;
    bool gives_up;

    if (begins || progress->read_through != r->seen.read_through ||
        (received && at - r->received_at >= wait))
        r->advanced_at = r->received_at = at;
    if (received)
        r->received_at = at;
    r->seen = *progress;
    gives_up = at - r->received_at >= wait ||
               at - r->advanced_at >= BACKLOG_FACTOR * wait;
    /* After the clock was set back, the stored progress is in the future. */
    r->allowed = progress->read_through <= now + CLOCK_SECOND
                     ? progress->read_through
                     : 0;
    if (gives_up && r->allowed < now - wait)
        r->allowed = now - wait;
    if (gives_up && !r->gave_up)
        log_write(&inbox->host->app->log, LOG_WARN,
                  &(struct log_about){.alike = lane->name},
                  "inbox '%s' has not caught up within inbox.wait; deadlines "
                  "now fire "
                  "although a reply may be waiting in its broker",
                  lane->name);
    r->gave_up = gives_up;
}

static enum status read_progress(struct host_inbox *inbox, int64_t now,
                                 struct diag *diag)
{
    for (size_t i = 0; i < inbox->count; i++) {
        struct host_inbox_lane *lane = &inbox->lanes[i];
        struct inbox_progress progress = {0, 0};
        enum status status = inbox_progress_read(&inbox->env, lane->stored_as,
                                                 &progress, diag);

        if (status != STATUS_OK)
            return status;
        weigh(inbox, lane, &progress, now);
    }
    inbox->replies.held_at = clock_monotonic();
    return STATUS_OK;
}

static void release(struct host_inbox *inbox)
{
    for (size_t i = 0; i < inbox->host->nconsumers; i++) {
        struct consumer *c = consumer_at(inbox, i);
        int64_t until = INT64_MAX;

        if (!fire_is_held(c))
            continue;
        for (size_t n = 0; n < inbox->count; n++) {
            const struct host_inbox_lane *lane = &inbox->lanes[n];

            if (feeds(lane, c) && lane->replies.allowed < until)
                until = lane->replies.allowed;
        }
        fire_allow(c, until);
        /* Poll again, because a reply may have cancelled the deadline, and the
         * inbox's progress is then no longer stored. */
        if (fire_is_held(c))
            fire_poll_now(c);
    }
}

enum status host_replies_step(struct host_inbox *inbox, bool *worked,
                              struct diag *diag)
{
    struct host_replies *replies = &inbox->replies;
    int64_t now = 0, first = INT64_MAX;
    bool held;
    enum status status;

    if (replies->poll_at == 0 || clock_monotonic() < replies->poll_at)
        return STATUS_OK;
    status = deadline_clock(inbox->host->app->db, &inbox->host->app->clock,
                            &now, diag);
    if (status == STATUS_OK)
        status = share(inbox, now, &first, diag);
    held = !host_replies_is_idle(inbox);
    if (status == STATUS_OK && held)
        status = read_progress(inbox, now, diag);
    if (status == STATUS_OK && held) {
        release(inbox);
        *worked = true;
    }
    replies->poll_at = clock_monotonic() + (held || first <= now + IDLE_POLL_US
                                                ? BUSY_POLL_US
                                                : IDLE_POLL_US);
    return status;
}
