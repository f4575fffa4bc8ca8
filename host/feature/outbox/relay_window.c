#include "feature/outbox/relay_window.h"

#include "base/clock.h"
#include "base/hash.h"
#include "base/sizes.h"

#define SCAN_US_PER_ROW 10

/* A window is valid for one second, plus this many times the duration of its
 * scan. */
#define LIFE_FACTOR 20

struct scan {
    struct relay_window *window;
    const struct relay_window_filter *filter;
    size_t seen;
};

bool relay_window_holds(const struct relay_window *window, struct text key)
{
    return key.data != NULL && map_get(&window->held, key) != MAP_ABSENT;
}

void relay_window_hold(struct relay_window *window, struct text key)
{
    bool added;

    if (key.data != NULL && !relay_window_holds(window, key))
        map_put(&window->held, arena_copy(&window->arena, key), 0, &added);
}

static bool is_ready(const struct scan *scan, const struct relay_candidate *row)
{
    const struct relay_window_filter *filter = scan->filter;
    struct relay_window *window = scan->window;
    struct text lane = row->key.data != NULL ? row->key : row->id;

    if (relay_window_holds(window, row->key))
        return false;
    if (row->state == RELAY_PARKED) {
        if (filter->parked_holds)
            relay_window_hold(window, row->key);
        return false;
    }
    if (row->due_at > filter->now) {
        relay_window_hold(window, row->key);
        if (row->state == RELAY_CLAIMED)
            window->elsewhere = true;
        else if (window->retry_at == 0 || row->due_at < window->retry_at)
            window->retry_at = row->due_at;
        return false;
    }
    if (filter->owned[hash_partition(lane, filter->partitions)])
        return true;
    window->elsewhere = true;
    return false;
}

static void take_candidate(void *arg, const struct relay_candidate *row)
{
    struct scan *scan = arg;
    struct relay_window *window = scan->window;

    scan->seen++;
    if (window->count == SIZE(RELAY_WINDOW_ROWS))
        return;
    if (!is_ready(scan, row)) {
        window->skipped += !scan->filter->probing;
        return;
    }
    if (scan->filter->probing)
        relay_window_hold(window, row->key);
    window->rows = arena_grow(&window->arena, window->rows, window->count,
                              sizeof(*window->rows));
    window->rows[window->count++] = (struct relay_window_row){
        arena_copy(&window->arena, row->id),
        arena_copy(&window->arena, row->key),
    };
}

enum status relay_window_scan(struct relay_window *window,
                              const struct relay_source *source,
                              const struct relay_window_filter *filter,
                              struct diag *diag)
{
    struct scan scan = {.window = window, .filter = filter};
    /* A slow scan probably had to sort the backlog, so read more rows and scan
     * less often. */
    size_t extra = (size_t)window->scan_us / SCAN_US_PER_ROW +
                   window->skipped / 2;
    size_t limit = window->skipped + SIZE(RELAY_SCAN_ROWS) +
                   (extra < SIZE(RELAY_WINDOW_ROWS) ? extra
                                                    : SIZE(RELAY_WINDOW_ROWS));
    size_t enough = filter->probing ? 2 : 1;
    int64_t began;
    enum status status;

    for (;; limit *= 4) {
        began = clock_monotonic();
        arena_reset(&window->arena);
        *window = (struct relay_window){.arena = window->arena,
                                        .held = window->held};
        scan.seen = 0;
        map_clear(&window->held);
        status = source->ops->scan(source->self, limit, take_candidate, &scan,
                                   diag);
        if (status != STATUS_OK || window->count >= enough || scan.seen < limit)
            break;
    }
    /* A held row blocks only the later rows of its key, and the scan has
     * already left those rows out. */
    map_clear(&window->held);
    window->scanned_at = clock_monotonic();
    window->scan_us = window->scanned_at - began;
    return status;
}

const struct relay_window_row *relay_window_next(struct relay_window *window)
{
    while (window->taken < window->count) {
        const struct relay_window_row *row = &window->rows[window->taken++];

        if (!relay_window_holds(window, row->key))
            return row;
    }
    return NULL;
}

bool relay_window_spent(const struct relay_window *window)
{
    return window->taken == window->count ||
           clock_monotonic() - window->scanned_at >
               CLOCK_SECOND + LIFE_FACTOR * window->scan_us;
}

void relay_window_drop(struct relay_window *window)
{
    window->taken = window->count;
}

void relay_window_free(struct relay_window *window)
{
    map_free(&window->held);
    arena_free(&window->arena);
}
