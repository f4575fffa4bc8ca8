/*
 * Queue -- a transaction's unsent statements, in order. A point is a count of
 * statements since the connection's first, so points stay comparable after part
 * of the queue was sent. Parameters are copied into an arena that is reset with
 * the queue. The rows of bulk statements are borrowed. Only the db core uses
 * the queue; drivers see its array of items.
 */
#ifndef HOST_DRIVER_DB_QUEUE_H
#define HOST_DRIVER_DB_QUEUE_H

#include "base/arena.h"
#include "driver/db/driver.h"

struct queue {
    struct db_queued *items;
    size_t count;
    size_t capacity;
    size_t sent; /* statements sent, skipped or discarded so far */
    struct arena arena;
};

void queue_statement(struct queue *queue, const struct db_sql *sql,
                     const struct db_value *params, size_t nparams,
                     int64_t expect, int64_t tag);
void queue_bulk(struct queue *queue, enum db_bulk what,
                const struct db_table *table, const struct db_value *values,
                size_t nrows, int64_t tag);

/** Records that all items were sent, so they can no longer be dropped. */
void queue_sent(struct queue *queue);
/** Counts a statement that ran without being queued. */
void queue_skip(struct queue *queue);
/** Discards all items. queue_holds becomes false for earlier points. */
void queue_clear(struct queue *queue);
void queue_free(struct queue *queue);

size_t queue_point(const struct queue *queue);
bool queue_holds(const struct queue *queue, size_t point);
/** Drops the items after `point`. queue_holds must be true for it. */
void queue_drop(struct queue *queue, size_t point);

#endif
