/*
 * Recorded -- undelivered rows ahead of a partition's checkpoint. A supervisor
 * writes one after a worker's crash, and recovery writes one to count an
 * attempt in advance. A page does not apply such a message, and its row blocks
 * the key from that position on.
 */
#ifndef HOST_ENGINE_CORE_RECORDED_H
#define HOST_ENGINE_CORE_RECORDED_H

#include "engine/core/poll.h"
#include "engine/rows/undelivered.h"

struct recorded {
    struct undelivered_recorded *rows; /* in the consumer's arena */
    size_t count;
};

/** Reads the rows that a page of `poll` can meet, up to position `upto`. */
enum status recorded_read(struct consumer *consumer, const struct poll *poll,
                          int64_t upto, struct recorded *recorded,
                          struct diag *diag) MUST_CHECK;

/** Ends the page at the first row whose message has been compacted out of the
 * topic. Later messages of its key must wait, or its retry would overwrite them
 * with older data. Returns whether the page ends there. */
bool recorded_end_page(struct consumer *consumer, const struct poll *poll,
                       const struct recorded *recorded);

/** The row of a message for a key, or NULL. */
const struct undelivered_recorded *recorded_of(const struct recorded *recorded,
                                               const struct message *message,
                                               struct text key, int partition);

/** The row of a keyless message in a polled partition, or NULL. A row that
 * records a crash matches in any partition, so that the key function is not
 * called again. */
const struct undelivered_recorded *
recorded_without_key(const struct recorded *recorded,
                     const struct message *message, const struct poll *poll);

/** Whether a keyless message has a row in the partition. */
bool recorded_in(const struct recorded *recorded, const struct message *message,
                 int partition);

/** Whether the row is a page count (engine/recovery/recovery_page.h). */
bool recorded_counts_page(const struct undelivered_recorded *row);

#endif
