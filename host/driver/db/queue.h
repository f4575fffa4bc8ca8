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
    struct arena arena;
    bool *race; /* of new items; see driver/db/db_race.h */
};

void queue_statement(struct queue *queue, const struct db_sql *sql,
                     const struct db_value *params, size_t nparams,
                     int64_t expect, int64_t tag);
void queue_bulk(struct queue *queue, enum db_bulk what,
                const struct db_table *table, const struct db_value *values,
                size_t nrows, int64_t tag);
/** Copies the table and the rows of the last item, a bulk statement. */
void queue_keep(struct queue *queue);

void queue_step(struct queue *queue, enum db_step step, int depth);

/** Forgets all items, after they were sent or to discard them. */
void queue_clear(struct queue *queue);
void queue_free(struct queue *queue);

#endif
