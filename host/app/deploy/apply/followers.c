#include "app/deploy/apply/followers.h"

#include <string.h>

#include "app/deploy/apply/rollout.h"
#include "app/deploy/facts/runners.h"
#include "app/release_load.h"
#include "base/system.h"

static void follower_members(struct result *r, const void *value)
{
    static const char *const STATES[] = {"runs", "silent", "stands-by",
                                         "pending"};
    const struct follower *f = value;

    result_string(r, "machine", f->machine);
    result_string(r, "state", STATES[f->state]);
    result_string(r, "reason|null", f->reason);
}

const struct result_type follower_type = RESULT(NULL, struct follower,
                                                follower_members);

/* A row without a heartbeat belongs to a worker that is starting, or has just
 * died. Its successor takes the current release by itself. */
static enum follower_state state_of(const struct worker_row *w,
                                    int64_t deployment, int64_t silent_before)
{
    if (w->heartbeat < silent_before)
        return FOLLOWER_SILENT;
    if (w->release < deployment)
        return FOLLOWER_PENDING;
    return w->standby != NULL ? FOLLOWER_STANDS_BY : FOLLOWER_RUNS;
}

static void add_worker(struct followers *all, const struct worker_row *w,
                       enum follower_state state)
{
    size_t i = 0;

    while (i < all->count && strcmp(all->items[i].host, w->host) != 0)
        i++;
    if (i == all->count)
        all->items = arena_grow(&all->arena, all->items, all->count++,
                                sizeof(*all->items));
    else if (all->items[i].state >= state || w->heartbeat == 0)
        return;
    all->items[i] = (struct follower){w->host, w->machine, state,
                                      state == FOLLOWER_STANDS_BY ? w->standby
                                                                  : NULL};
}

static enum status poll_hosts(struct application *app, int64_t deployment,
                              struct followers *followers, struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct worker_rows rows = {.count = 0};
    int64_t now = 0;
    enum status status = db_now(app->db, &now, diag);

    arena_free(&followers->arena);
    *followers = (struct followers){.arena = ARENA_EMPTY};
    if (status == STATUS_OK)
        status = worker_row_list(&all, &followers->arena, &rows, diag);
    /* Workers with a heartbeat come first, since only they speak for a host. */
    for (int beats = 1; beats >= 0; beats--)
        WORKER_EACH (w, &rows) {
            if ((w->heartbeat != 0) == beats)
                add_worker(followers, w,
                           state_of(w, deployment, now - runners_silence(app)));
        }
    return status;
}

static const struct follower *first_pending(const struct followers *followers)
{
    for (size_t i = 0; i < followers->count; i++)
        if (followers->items[i].state == FOLLOWER_PENDING)
            return &followers->items[i];
    return NULL;
}

enum status followers_await(struct application *app, int64_t deployment,
                            const volatile sig_atomic_t *stop,
                            struct followers *followers, struct diag *diag)
{
    const int64_t end = clock_monotonic() + application_timeout(app->settings);

    for (;;) {
        const enum status status = poll_hosts(app, deployment, followers, diag);
        const struct follower *pending = first_pending(followers);

        if (status != STATUS_OK || pending == NULL)
            return status;
        if (*stop || clock_monotonic() > end)
            return diag_set(
                diag, *stop ? STATUS_STOPPED : STATUS_BUSY,
                "the host on %s does not run it yet; see `moontide status`",
                pending->machine);
        system_sleep(ROLLOUT_POLL_US);
    }
}
