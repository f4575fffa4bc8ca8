/*
 * Deadline -- reads the due rows of SAGA_DEADLINES for a saga's consumer, finds
 * the next due time, and records failures. Handlers set and cancel deadlines
 * through model/saga/saga_deadline.h. fire_schedule.c decides when to
 * fire them.
 *
 * Times come from the database's clock plus the clock_offset (deadline_clock),
 * so hosts agree even if their own clocks differ or jump.
 */
#ifndef HOST_ENGINE_ROWS_DEADLINE_H
#define HOST_ENGINE_ROWS_DEADLINE_H

#include "base/arena.h"
#include "base/clock.h"
#include "driver/db/db.h"
#include "engine/partition/leases.h"
#include "engine/rows/failure.h"
#include "store/schema/names.h"
#include "store/topic/message.h"

/** Name prefix of the host's internal deadlines. Scripts cannot set them and
 * operators cannot delete them, because the saga would then wait forever. The
 * statements deadlines_delete and deadlines_count_host repeat this prefix. */
#define DEADLINE_OF_HOST "moontide:"

enum deadline_status {
    DEADLINE_PENDING,     /* not fired yet */
    DEADLINE_FAILED,      /* failed; retried at next_at */
    DEADLINE_DEAD_LETTER, /* waits for an operator */
};

/** "PENDING", "FAILED", "DEAD_LETTER". */
const char *deadline_status_word(enum deadline_status status);
/** Returns false for an unknown word. */
bool deadline_status_parse(struct text word, enum deadline_status *status);

/** A row that was read for firing. Its slices live in the caller's arena. */
struct deadline {
    struct uuid id;       /* changes each time the deadline is set */
    struct uuid instance; /* id of the saga row that set the deadline */
    struct text saga_id;
    struct text name;
    int partition;
    int64_t due_at;
    int64_t next_at;     /* due_at, or the time of the next retry */
    int attempts;        /* failed attempts so far */
    struct text payload; /* JSON; .data is NULL if there is no payload */
    struct text reason;  /* reason of the last failure; .data is NULL if none */
    const char *class, *trace; /* of that failure; may be NULL */
    /** The deadline as handlers, limits and effects see it. The id is the
     * deadline's id, the position is 0, the type is the name, and occurred_at
     * is the due time. Payload ("null" if absent) and metadata are those that
     * it was set with. */
    struct message message;
};

/** Returns the time that deadlines are compared with: the database's clock,
 * queried at most every few seconds, plus the offset. */
enum status deadline_clock(struct db *db, const struct clock *clock,
                           int64_t *now_us, struct diag *diag) MUST_CHECK;

/** Reads the deadlines of the owned partitions that are due at `now_us`, oldest
 * first. It stops after `limit` rows or about `byte_limit` bytes, but reads at
 * least one row. *whole is true if none remain. */
enum status deadline_due(struct db *db, const char *saga_type,
                         const struct leases *leases, int64_t now_us,
                         size_t limit, size_t byte_limit, struct arena *arena,
                         struct deadline **rows, size_t *count, bool *whole,
                         struct diag *diag) MUST_CHECK;

/** Finds the earliest due time in the owned partitions, or INT64_MAX. */
enum status deadline_next(struct db *db, const char *saga_type,
                          const struct leases *leases, int64_t *next_us,
                          struct diag *diag) MUST_CHECK;

/** Called for each saga type that has deadlines, with its index in the list and
 * its earliest due time in any partition. */
typedef void (*deadline_first_fn)(void *arg, size_t type, int64_t due_at);
/** Reads the earliest due time of all the saga types in one statement. */
enum status deadline_firsts(struct db *db, const struct text *types,
                            size_t count, deadline_first_fn fn, void *arg,
                            struct diag *diag) MUST_CHECK;

/** The new state of a deadline that failed. */
struct deadline_failed {
    const struct deadline *deadline;
    enum deadline_status status;
    int attempts;
    int64_t next_at;               /* ignored for DEAD_LETTER */
    const struct failure *failure; /* NULL: no reason to record */
};

/** Queues the updates as one statement. CONFLICT if a row was deleted or set
 * again in the meantime. `arena` holds the values until they are sent. */
enum status deadline_fail(struct db *db, const struct names *names,
                          const struct deadline_failed *rows, size_t count,
                          struct arena *arena, struct diag *diag) MUST_CHECK;

#endif
