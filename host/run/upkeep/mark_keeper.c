#include "run/upkeep/mark_keeper.h"

#include "base/sizes.h"

/* The minimum interval between two moves of a mark is GATHER_EACH_US per
 * consumer, up to GATHER_MAX_US. A message that follows a pause is never
 * delayed. */
#define GATHER_EACH_US 100
#define GATHER_MAX_US  (5 * CLOCK_SECOND / 1000)

void mark_keeper_init(struct mark_keeper *keeper,
                      const struct settings *settings, const char *owner)
{
    *keeper = (struct mark_keeper){
        .pace = pace_make(settings->poll_min_us, settings->poll_max_us)};
    for (enum high_water_mark_kind i = 0; i < HIGH_WATER_MARK_KINDS; i++)
        keeper->watches[i] = (struct mark_watch){
            .topic = high_water_mark_name(i),
            .detector.may_repair = settings->schema_create,
            .detector.owner = owner,
            .detector.lease_us = settings->lease_heartbeat_us,
        };
    mark_keeper_forget(keeper);
}

void mark_keeper_forget(struct mark_keeper *keeper)
{
    for (size_t i = 0; i < HIGH_WATER_MARK_KINDS; i++)
        mark_watch_forget(&keeper->watches[i]);
    keeper->due_at = 0;
}

void mark_keeper_set_consumers(struct mark_keeper *keeper, size_t count)
{
    int64_t us = (int64_t)count * GATHER_EACH_US;

    keeper->gather_us = us < GATHER_MAX_US ? us : GATHER_MAX_US;
}

int64_t mark_keeper_gather(const struct mark_keeper *keeper)
{
    return keeper->gather_us;
}

/* A notified event may become visible only a moment later, so a notification
 * also resets the poll interval. */
void mark_keeper_notified(struct mark_keeper *keeper)
{
    pace_begin(&keeper->pace);
    keeper->due_at = 0;
    keeper->notified = true;
}

void mark_keeper_expect(struct mark_keeper *keeper)
{
    pace_begin(&keeper->pace);
    if (keeper->due_at != 0)
        keeper->due_at = keeper->polled_at + pace_next(&keeper->pace, false);
}

int64_t mark_keeper_due(const struct mark_keeper *keeper)
{
    int64_t earliest = keeper->moved_at + keeper->gather_us;

    return keeper->due_at > earliest ? keeper->due_at : earliest;
}

static bool is_unchanged(const struct high_water_mark *known,
                         const struct high_water_mark *seen)
{
    return seen->end == seen->mark && known->mark == seen->mark &&
           known->end == seen->end;
}

/* Whether the glance has left nothing for a full poll. A gap is usually an
 * append that commits before the next one. */
static bool has_followed(const struct high_water_mark *known,
                         const struct high_water_mark *seen)
{
    return seen->mark > known->mark && seen->end >= seen->mark &&
           seen->end - seen->mark <= SIZE(MARK_FOLLOW_POSITIONS) &&
           seen->mark - known->mark < SIZE(MARK_FOLLOW_POSITIONS);
}

static void schedule(struct mark_keeper *keeper, bool moved, bool held)
{
    if (moved)
        pace_begin(&keeper->pace);
    /* The writers send notifications, so skip the two shortest waits: those
     * polls would rarely find anything. */
    for (int i = 0; moved && !held && keeper->notified && i < 2; i++)
        (void)pace_next(&keeper->pace, false);
    keeper->notified = false;
    keeper->polled_at = clock_monotonic();
    keeper->due_at = keeper->polled_at + pace_next(&keeper->pace, held);
}

enum status mark_keeper_poll(struct mark_keeper *keeper,
                             struct application *app,
                             void (*moved)(void *arg, unsigned marks),
                             void *arg, struct diag *diag)
{
    struct high_water_mark seen[HIGH_WATER_MARK_KINDS];
    int64_t began = clock_monotonic();
    struct mark_watch *events = &keeper->watches[HIGH_WATER_MARK_EVENTS];
    const bool follows = keeper->notified && events->detector.follows &&
                         events->detector.blocked[0] == '\0';
    bool held = false;
    enum status status = high_water_mark_glance(
        app->db, follows ? &events->detector : NULL, seen, diag);

    for (size_t i = 0; status == STATUS_OK && i < HIGH_WATER_MARK_KINDS; i++) {
        struct mark_watch *watch = &keeper->watches[i];
        int64_t before = watch->mark.mark;

        if (is_unchanged(&watch->mark, &seen[i]))
            continue;
        watch->detector.seen = seen[i];
        if (follows && watch == events && has_followed(&watch->mark, &seen[i]))
            watch->mark = seen[i];
        else
            status = mark_watch_poll(watch, app, diag);
        held |= watch->mark.mark < watch->mark.end;
        if (watch->mark.mark == before)
            continue;
        moved(arg, 1U << i);
        keeper->moved_at = began;
    }
    if (status == STATUS_OK)
        schedule(keeper, keeper->moved_at == began, held);
    return status;
}
