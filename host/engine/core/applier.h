/*
 * Applier -- the interface through which the engine runs a batch of a
 * projection, listener, saga or route. The engine owns the transaction, the
 * checkpoints and the undelivered messages. The applier only loads, applies and
 * writes the units that it is given.
 *
 * A unit is one message for one key. Each transaction calls begin, apply for
 * each unit in order, finish, and end. Read those four and `keys` first; the
 * other functions serve rebuilds, caches and saga associations.
 *
 * An undelivered message is one that has failed, or that waits behind a failed
 * message of its key. It is stored as a row, and the checkpoint moves past it.
 *
 * An alias is the key of an event that finds its saga by an association, such
 * as a parcel number. The saga that has that number owns the alias.
 */
#ifndef HOST_ENGINE_CORE_APPLIER_H
#define HOST_ENGINE_CORE_APPLIER_H

#include "base/buffer.h"
#include "driver/db/db.h"
#include "engine/rows/failure.h"
#include "engine/rows/policy.h"
#include "store/topic/message.h"

#include <stdbool.h>

struct deadline;             /* engine/rows/deadline.h */
struct undelivered_recorded; /* engine/rows/undelivered.h */

struct unit {
    const struct message *message;
    struct text key; /* if .data is NULL, the unit has no key */
    int partition;   /* the key's partition */
    int attempt;     /* from 1 */
    size_t origin;   /* the caller's index of the unit's row or message */
    /* An undelivered row that the message already has, or NULL. */
    const struct undelivered_recorded *recorded;
    /* The deadline to fire, or NULL for a message of the topic. For a deadline,
     * `message` is the deadline's and `key` is the saga's id. */
    const struct deadline *deadline;
    /* The alias that determines `key` (engine/batch/alias.h), if any. */
    struct text alias;
    const char *source; /* the message's topic; NULL: that of the batch */
    /* The source that delivers the message, if its consumer has aliases. */
    struct consumer *consumer;
};

/** The index of the unit that applier_ops.add received last. */
#define APPLIER_ADDED SIZE_MAX

#define APPLIER_ALIAS_PREFIX "association:"

/** Whether a key of an applier with `resolve` is an alias. */
static inline bool applier_is_alias(struct text key)
{
    const size_t length = sizeof(APPLIER_ALIAS_PREFIX) - 1;

    return key.len >= length &&
           memcmp(key.data, APPLIER_ALIAS_PREFIX, length) == 0;
}

enum alias_owner {
    ALIAS_OWNED,
    ALIAS_AWAITED,  /* no owner yet; the message waits for one */
    ALIAS_IGNORED,  /* no owner, and the message is skipped */
    ALIAS_RELEASED, /* likewise, once no other source can give it an owner */
};

enum apply_verdict {
    APPLY_DONE,
    /* `failure` gives the reason; the unit's effects are undone */
    APPLY_FAILED,
    APPLY_STUCK, /* failed, and the transaction must be rolled back and repeated
                    unit by unit */
};

/** Whether a consumer may share a transaction with others. */
enum applier_sharing {
    APPLIER_ALONE,
    /* It queues statements of its own, so it needs a group of its own. */
    APPLIER_APART,
    APPLIER_SHARES,
    /* It appends events. Readers cannot pass their positions until the commit,
     * so it runs last. */
    APPLIER_SHARES_LAST,

};

/** Selects the read models that a rebuild has not written again. */
struct applier_stale {
    int64_t epoch; /* epoch of the rebuild */
    bool silent;   /* `publish` follows, and writes the tombstones */
    size_t limit;  /* rows per call */
    /* If `held_by` is NULL, all stale read models are selected. If it is a
     * consumer id, only the keys with undelivered messages of that consumer in
     * `source` are selected, and the keys whose rows are already gone. A NULL
     * `source` means any topic. */
    const char *held_by;
    const char *source;
};

/** Receives a key; its bytes are valid during the call. */
typedef void (*applier_key_fn)(void *arg, struct text key);

struct applier_ops {
    /** Handlers may act outside the database, so they must not run before the
     * checkpoints are locked and verified. */
    bool has_effects;
    /** The checkpoints of all partitions must move together (see
     * engine/step/narrow.h), so that a page that could not be committed is
     * read again with the newer messages of every partition. */
    bool needs_whole_pages;
    /** Optional. Checks that the declaration fits the stored data, before the
     * first batch and after each takeover. Runs in a transaction. REFUSED:
     * nothing may be applied. */
    enum status (*fits)(void *self, struct db *db, struct diag *diag);
    /** Optional. Whether the consumer declares this table. If a declared table
     * is missing, the error is not attributed to a message. */
    bool (*owns)(void *self, const char *table);
    /** Calls `emit` for each key of a message. Returns FAILED and sets *failure
     * if the key function fails. */
    enum status (*keys)(void *self, const struct message *message, int attempt,
                        applier_key_fn emit, void *arg,
                        struct failure *failure);
    /** Optional, before begin. Sets whether read models are also written to
     * their topic. */
    void (*topic)(void *self, bool on);
    /**
     * Optional, before begin. Lets this batch use and extend a cache of earlier
     * writes; any other batch empties the cache. `used` counts the bytes of the
     * worker's caches, and `first` says that the batch starts the topic. An
     * outdated entry fails the transaction. `aged` says that the cache has
     * outlived an idle period, in which a person may have edited rows.
     */
    void (*use_cache)(void *self, size_t *used, bool first, bool aged);
    /** Optional. Whether the consumer may share a transaction, judged by what
     * its handlers have done so far. */
    enum applier_sharing (*shares)(void *self);
    /** Optional. The table of its read models. */
    const char *(*table)(void *self);
    /** Optional, before and after a batch. Says whether the batch runs in a
     * group's transaction (engine/step/group.h). */
    void (*join)(void *self, bool on);
    /** Empties the cache. Returns whether the latest batch relied on it. */
    bool (*drop_cache)(void *self);
    /** Loads the states of the units in bulk. The units are borrowed until end.
     * `replay_epoch` is the epoch of a running replay, or 0. During a replay,
     * rows of older epochs count as absent. */
    enum status (*begin)(void *self, struct db *db, const struct unit *units,
                         size_t count, int64_t replay_epoch, struct diag *diag);
    /** Optional, after begin. Sets *key if the unit's alias has an owner now.
     * The key's bytes live until the next begin. */
    enum alias_owner (*resolve)(void *self, const struct unit *unit,
                                struct text *key);
    /** Required with `resolve`. Iterates from *at = 0 over the aliases whose
     * owner the last applied unit changed. *since is the first position whose
     * messages belong to the unit's key. */
    bool (*next_acquired)(void *self, size_t *at, struct text *alias,
                          int64_t *since);
    /** Required with `resolve`. Loads a further unit, whose alias the batch
     * has already used. */
    enum status (*add)(void *self, struct db *db, const struct unit *unit,
                       struct diag *diag);
    /** Applies units[index]. A status other than OK is a database error. */
    enum status (*apply)(void *self, struct db *db, size_t index,
                         enum apply_verdict *verdict, struct failure *failure,
                         struct diag *diag);
    /** Queues the batch's writes, with tags that are not negative. Returns
     * FAILED and sets *failure if some unit's state cannot be written; the
     * batch is then repeated unit by unit. */
    enum status (*finish)(void *self, struct db *db, struct failure *failure,
                          struct diag *diag);
    /** Calls the script's on_error function for a message without attempts
     * left. Returns FAILED and sets *refused if it raises or returns an invalid
     * policy. NULL if the policy is a constant. */
    enum status (*on_error)(void *self, const struct unit *unit, int failures,
                            const struct failure *failure,
                            enum error_policy *policy, struct failure *refused);
    /** Empties the tables that a rebuild will fill. Can return FAILED with
     * *failure. NULL if epochs make that unnecessary. */
    enum status (*reset)(void *self, struct db *db, struct failure *failure,
                         struct diag *diag);
    /** Optional. Queues the deletion of stale read models after the key in
     * `after`, and advances that key. Sets *more if some remain. */
    enum status (*sweep)(void *self, struct db *db,
                         const struct applier_stale *stale,
                         struct buffer *after, bool *more, struct diag *diag);
    /** Required with `sweep`, and called likewise after it. A replay writes no
     * topic, so this appends the states that it has changed in the end. */
    enum status (*publish)(void *self, struct db *db, struct buffer *after,
                           bool *more, struct diag *diag);
    /** Returns the earliest due time (deadline_clock) of the deadlines set
     * since the last call, or INT64_MAX. NULL if the consumer has no
     * deadlines. */
    int64_t (*earliest)(void *self);
    /** "script:line" of a queued statement by its tag, or "". */
    const char *(*where)(void *self, int64_t tag);
    /** Ends the batch. A group calls it before the commit, so it must not free
     * memory that queued statements still point to. */
    void (*end)(void *self);
    /** Optional, after end. Frees the memory that the next batch would reuse.
     * The engine then frees the units and their messages. */
    void (*trim)(void *self);
};

/** Whether an error was caused by a unit, rather than by the database or
 * another process. */
static inline bool applier_is_fault(enum status status)
{
    return status == STATUS_UNIQUE || status == STATUS_PERMANENT ||
           status == STATUS_INVALID || status == STATUS_LIMIT ||
           status == STATUS_FAILED;
}

struct applier {
    const struct applier_ops *ops;
    void *self;
};

static inline enum applier_sharing
applier_sharing(const struct applier *applier)
{
    return applier->ops->shares != NULL ? applier->ops->shares(applier->self)
                                        : APPLIER_ALONE;
}

static inline bool applier_drop_cache(const struct applier *applier)
{
    return applier->ops->drop_cache != NULL &&
           applier->ops->drop_cache(applier->self);
}

#endif
