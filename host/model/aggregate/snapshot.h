/*
 * Snapshot -- an aggregate's stored state as of one event, so that loading need
 * not start at the first event. While a stream has all its events, snapshots
 * only save time. If events were deleted, a snapshot stands in for them, even
 * one that other code wrote; see aggregate_load.c. Only snapshots of the
 * declared version are read.
 */
#ifndef HOST_MODEL_AGGREGATE_SNAPSHOT_H
#define HOST_MODEL_AGGREGATE_SNAPSHOT_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "store/schema/names.h"

struct snapshots; /* model/aggregate/snapshot.c: the tables and their statements
                   */

/** `names` is borrowed. */
enum status snapshots_open(const char *dialect, const struct names *names,
                           struct snapshots **snapshots,
                           struct diag *diag) MUST_CHECK;
void snapshots_close(struct snapshots *snapshots); /* NULL is allowed */

/** Identifies an aggregate and a snapshot version. Borrowed. */
struct snapshot_of {
    struct text aggregate_type;
    struct text aggregate_id;
    int version;
    struct text code_digest; /* TEXT_NONE writes a snapshot of unknown code */
};

struct snapshot {
    bool found;
    bool other_code;   /* not known to be written by this code */
    int64_t sequence;  /* sequence number of the last event in the state */
    struct text state; /* JSON; lives in the arena */
};

/** Reads the latest snapshot. */
enum status snapshot_read(struct snapshots *snapshots, struct db *db,
                          const struct snapshot_of *of, struct arena *arena,
                          struct snapshot *snapshot,
                          struct diag *diag) MUST_CHECK;

/** The same for distinct aggregates of the type in `of`, in one round trip per
 * 64 of them. */
enum status snapshot_read_all(struct snapshots *snapshots, struct db *db,
                              const struct snapshot_of *of,
                              const struct text *ids, size_t count,
                              struct arena *arena, struct snapshot *found,
                              struct diag *diag) MUST_CHECK;

/** Queues a snapshot with the given id, and the deletion of the snapshots that
 * it replaces, of this and earlier versions. `arena` holds the queued data. The
 * state must live until the queue is sent. */
enum status snapshot_write(struct snapshots *snapshots, struct db *db,
                           const struct snapshot_of *of,
                           const struct snapshot *snapshot, struct uuid id,
                           int64_t now_us, struct arena *arena,
                           struct diag *diag) MUST_CHECK;

#endif
