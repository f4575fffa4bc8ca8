/*
 * High-water mark -- the position up to which every position of a topic is
 * committed or provably abandoned. Readers never read past it, and it never
 * decreases. With a counter, it follows the committed counter. With a sequence,
 * it waits for the transactions that may hold a position (mark_horizon.h).
 */
#ifndef HOST_STORE_TOPIC_HIGH_WATER_MARK_H
#define HOST_STORE_TOPIC_HIGH_WATER_MARK_H

#include "base/buffer.h"
#include "driver/db/db.h"

struct high_water_mark {
    int64_t mark;  /* the stored mark */
    int64_t end;   /* the committed counter, or the last position handed out */
    int64_t start; /* topic_start: positions up to here are deleted */
};

#define MARK_BLOCKED_SIZE 512
#define MARK_MOMENT_SIZE  64

/** A name for all read model topics together. If they share one sequence, it
 * names their shared mark. Otherwise it names a value that changes whenever any
 * of their marks moves. */
#define HIGH_WATER_MARK_READ_MODELS "read-model-topics"

/** The marks that a supervisor advances. Each is one bit of a set. */
enum high_water_mark_kind {
    HIGH_WATER_MARK_EVENTS,
    HIGH_WATER_MARK_CAPTURED,
    HIGH_WATER_MARK_MODELS,
    HIGH_WATER_MARK_KINDS
};
#define HIGH_WATER_MARK_ALL ((1 << HIGH_WATER_MARK_KINDS) - 1)

/** Returns the topic name that the functions below take for this kind. */
const char *high_water_mark_name(enum high_water_mark_kind kind);
/** Returns HIGH_WATER_MARK_KINDS if no supervisor advances the topic's mark. */
enum high_water_mark_kind high_water_mark_kind_of(const char *topic);

/** Returns the name under which a topic's mark is stored, which read model
 * topics may share. The functions below accept either name. */
const char *high_water_mark_of(const struct db *db, const char *topic);

/** State kept between detection cycles. Starts as all zeros. */
struct mark_detector {
    bool may_repair; /* the host owns the schema (schema.create) */
    /* The id under which this host leases the right to move the mark. If NULL,
     * the host moves the mark only while no other host has a lease. */
    const char *owner;
    int64_t lease_us; /* duration of that lease after each move */
    bool left;        /* result: another owner holds the lease */
    bool follows;     /* result: a sequence in order, and no other owner */
    bool repaired;    /* result: a sequence was reset to CACHE 1 */
    int64_t asked_at; /* monotonic time of the last lock check */
    /* Optional input of one cycle: the result of high_water_mark_glance. */
    struct high_water_mark seen;
    int64_t free_at; /* monotonic time when nothing blocked the mark, or 0 */
    /** Time of the last reset to CACHE 1 for which all older sessions are known
     * to have ended. */
    char outlived[MARK_MOMENT_SIZE];
    /** A sentence naming what keeps the mark below the end, or "". */
    char blocked[MARK_BLOCKED_SIZE];
};

/** Reads the mark and end of all kinds in one round trip. An entry that was not
 * read has a negative end. With `follower`, which may be NULL, that round trip
 * first moves the event store's mark over gapless events, if positions come
 * from a sequence. */
enum status
high_water_mark_glance(struct db *db, const struct mark_detector *follower,
                       struct high_water_mark seen[HIGH_WATER_MARK_KINDS],
                       struct diag *diag) MUST_CHECK;

/** Reads a topic's mark row with db_queue_query. The end stays negative until
 * the row arrives, and if high_water_mark_read would return CONFIG. */
enum status high_water_mark_queue(struct db *db, const char *topic,
                                  struct high_water_mark *mark,
                                  struct diag *diag) MUST_CHECK;

/** Reads a topic's mark row. CONFIG if the topic has no row. */
enum status high_water_mark_read(struct db *db, const char *topic,
                                 struct high_water_mark *mark,
                                 struct diag *diag) MUST_CHECK;

/** REFUSED when the end lies below the mark: the database was restored from an
 * older copy; the message has both numbers. */
enum status high_water_mark_check(const char *topic,
                                  const struct high_water_mark *mark,
                                  struct diag *diag) MUST_CHECK;

/**
 * Reads the row and, if the mark is below the end, moves it there by
 * compare-and-set in its own short transaction. *mark is the resulting state,
 * even if another host moved it first. REFUSED as for high_water_mark_check.
 */
enum status high_water_mark_advance(struct db *db, const char *topic,
                                    struct high_water_mark *mark,
                                    struct diag *diag) MUST_CHECK;

/** Like high_water_mark_advance, but keeps state for the next cycle and for the
 * log in `detector`. While another owner has the lease, it only reads the mark
 * and sets detector->left. */
enum status high_water_mark_detect(struct db *db, const char *topic,
                                   struct mark_detector *detector,
                                   struct high_water_mark *mark,
                                   struct diag *diag) MUST_CHECK;

/** Releases an owner's leases on all topics. */
enum status high_water_mark_leave(struct db *db, const char *owner,
                                  struct diag *diag) MUST_CHECK;

/**
 * Returns the position up to which a read-only client may read: the mark, or
 * the committed end where that is equally safe.
 */
int64_t high_water_mark_readable(const struct db *db,
                                 const struct high_water_mark *mark);

/** Like high_water_mark_readable, but outside a transaction it also returns the
 * end if no open transaction could hold a position up to it. */
enum status high_water_mark_poll(struct db *db, const char *topic,
                                 int64_t *upto, struct diag *diag) MUST_CHECK;

/** Appends a description of what keeps the mark below the end, if anything.
 * Writes nothing to the database. */
enum status high_water_mark_blocker(struct db *db, const char *topic,
                                    struct buffer *out,
                                    struct diag *diag) MUST_CHECK;

#endif
