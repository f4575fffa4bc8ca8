/*
 * Relay window -- the rows that one scan found ready, in delivery order.
 *
 * Every scan starts at the oldest unsent row, because a cursor would miss rows
 * that commit late. A window serves many batches and grows with the number of
 * rows that had to be skipped, so held rows cost little per sent message.
 */
#ifndef HOST_FEATURE_OUTBOX_RELAY_WINDOW_H
#define HOST_FEATURE_OUTBOX_RELAY_WINDOW_H

#include "base/map.h"
#include "driver/net/relay_source.h"

struct relay_window_row {
    struct text id, key;
};

struct relay_window_filter {
    const bool *owned; /* per key partition: whether it is owned */
    int partitions;
    bool parked_holds;
    /** Set during an outage: the scan takes one row per key, from two keys if
     * possible. Otherwise a key whose first message always times out could fill
     * every batch. */
    bool probing;
    int64_t now;
};

/** Zero-initialize. */
struct relay_window {
    struct arena arena;
    struct relay_window_row *rows;
    size_t count, taken;
    struct map held; /* keys whose remaining rows are held back */
    size_t skipped;
    int64_t retry_at; /* time of the earliest retry; 0: none */
    bool elsewhere;   /* some rows are claimed, or ready for another host */
    int64_t scanned_at, scan_us; /* monotonic time and duration of the scan */
};

enum status relay_window_scan(struct relay_window *window,
                              const struct relay_source *source,
                              const struct relay_window_filter *filter,
                              struct diag *diag) MUST_CHECK;

/** The next row whose key is not held, or NULL. Valid until the next scan. */
const struct relay_window_row *relay_window_next(struct relay_window *window);

/** Holds back the key's remaining rows until the next scan. */
void relay_window_hold(struct relay_window *window, struct text key);
bool relay_window_holds(const struct relay_window *window, struct text key);

/** Whether the window is used up, or so old that retries and released keys
 * would wait too long. */
bool relay_window_spent(const struct relay_window *window);
void relay_window_drop(struct relay_window *window);
void relay_window_free(struct relay_window *window);

#endif
