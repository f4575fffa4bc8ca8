/*
 * Holes -- the gaps that a consumer has passed in a source with `settle`. They
 * are stored in the transaction that moves the checkpoints, so they show
 * exactly which partitions have missed a row that appears later.
 */
#ifndef HOST_ENGINE_ROWS_HOLE_H
#define HOST_ENGINE_ROWS_HOLE_H

#include "driver/db/db.h"
#include "store/schema/names.h"
#include "store/topic/event_page.h"

struct hole {
    struct event_hole range;
    struct text
        partitions; /* character N is '1' if partition N passed the hole */
    int64_t passed_at;
};

/** The consumer and source that holes belong to. */
struct hole_owner {
    struct db *db;
    const struct names *names;
    const char *consumer_id, *source;
};

/** Reads the `limit` highest holes, highest first. */
enum status holes_read(const struct hole_owner *owner, size_t limit,
                       struct arena *arena, struct hole **holes, size_t *count,
                       struct diag *diag) MUST_CHECK;

/** Queues the rows' insert with DB_UPSERT, or their deletion with DB_DELETE.
 * The owner's texts, the holes' texts and `arena` must live until they are
 * sent. */
enum status holes_write(const struct hole_owner *owner, enum db_bulk what,
                        const struct hole *holes, size_t count,
                        struct arena *arena, struct diag *diag) MUST_CHECK;

/** Queues the deletion of the holes that begin at or below `through`. Does
 * nothing for a topic that is not a source. Does not use owner->names. */
enum status holes_clear(const struct hole_owner *owner, int64_t through,
                        struct diag *diag) MUST_CHECK;

/** Gives all holes of a consumer to the consumer `to`, or deletes them if `to`
 * is NULL. Call it while `from` still has its checkpoints. */
enum status holes_move(struct db *db, const char *from, const char *to,
                       struct diag *diag) MUST_CHECK;

/** Whether the partition has passed the position in one of the holes. */
bool holes_contain(const struct hole *holes, size_t count, int64_t position,
                   int partition);

#endif
