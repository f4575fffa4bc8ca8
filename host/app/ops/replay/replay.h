/*
 * Replay -- feeds a scratch projection exactly the messages that the live
 * projection had applied at one moment.
 */
#ifndef HOST_APP_OPS_REPLAY_REPLAY_H
#define HOST_APP_OPS_REPLAY_REPLAY_H

#include "app/ops/ops.h"
#include "app/ops/replay/scratch_projection.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/dead_letter.h"

struct replay_source {
    const char *topic;
    /* If the source has no stored checkpoints, these are at the topic's end. */
    struct checkpoints checkpoints;
    int64_t lowest, highest, end;
    /* Messages up to this position may have been deleted; 0: none. */
    int64_t deleted_through;
    /* The files of the archived events that the replay needs, or NULL. They
     * reach up to `deleted_through`. */
    const char *archives;
    bool lacks_archived; /* events of this store, or of a source */
    bool is_new, compacts, holds;
};

struct replay {
    /* set by the caller */
    struct op_call *call; /* its arena holds the sources */
    const struct declaration *declaration;
    struct text key; /* only this key; may be TEXT_NONE */
    bool with_held;  /* also apply undelivered messages */
    /* Replay only messages before this dead letter; may be NULL. */
    const struct letter *before;
    void (*failed)(void *arg, const char *topic, const struct unit *unit,
                   const char *reason);
    void *arg;
    /* set by replay_begin */
    struct consumer_row row;
    bool rebuilding;
    struct replay_source *sources;
    size_t nsources;
    /* counted by replay_run, once per message and key */
    int64_t replayed, held, later;
};

/**
 * Begins a read transaction, in which the caller can read the matching tables,
 * and reads the progress. Call db_rollback even after a failure.
 */
enum status replay_begin(struct replay *replay, struct diag *diag) MUST_CHECK;

/** Replays the messages into `scratch`. It may replace the transaction of
 * replay_begin with a newer one. STOPPED on a signal. */
enum status replay_run(struct replay *replay,
                       struct scratch_projection *scratch,
                       struct diag *diag) MUST_CHECK;

/** REFUSED, naming the source's archives. `action` ends "... cannot ". */
enum status replay_refuse_archived(const struct replay *replay,
                                   const struct replay_source *source,
                                   const char *action, struct diag *diag);

/** STOPPED if a signal has arrived. */
enum status replay_check_stop(const struct op_call *call,
                              struct diag *diag) MUST_CHECK;

#endif
