/*
 * Consumer -- the state of one declared consumer, for one source, in this
 * process. engine/step/step.h runs it.
 */
#ifndef HOST_ENGINE_CORE_CONSUMER_H
#define HOST_ENGINE_CORE_CONSUMER_H

#include "base/backoff.h"
#include "base/log.h"
#include "base/telemetry/metrics.h"
#include "base/telemetry/telemetry.h"
#include "engine/core/alias_index.h"
#include "engine/core/applier.h"
#include "engine/core/batch_target.h"
#include "engine/core/end_readings.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/checkpoint_moves.h"
#include "engine/rows/renewed_ids.h"
#include "engine/rows/replay_skips.h"
#include "engine/rows/skipped.h"
#include "engine/rows/undelivered.h"
#include "store/topic/event_page.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/page_cache.h"

/** Shared by all consumers of a process. Borrowed, and used by one thread. */
struct attempt_slot;   /* engine/core/attempt_slot.h */
struct pending_commit; /* engine/batch/pending_commit.h */

struct consumer_env {
    const char *instance; /* owner of the leases; NULL in a subcommand */
    struct db *db;
    const struct names *names;
    struct topics topics;
    struct uuid_source *ids;
    const struct clock *clock;
    const struct log *log;
    struct telemetry telemetry;
    struct meter *meter; /* base/telemetry/meter.h; may be NULL */
    /* The release that this process runs; its id is NULL in a subcommand. */
    const char *application, *release_id;
    int partitions;
    size_t batch;       /* maximum messages per transaction */
    int64_t time_limit; /* per handler call, in microseconds */
    size_t batch_bytes; /* approximate payload bytes per transaction */
    struct pending_commit *pending_commit; /* the connection's pending commit */
    struct page_cache *pages;              /* may be NULL */
    /* Total size of all appliers' caches; NULL disables caching. */
    size_t *cached_bytes;
    struct attempt_slot *slot; /* shows the supervisor each call; may be NULL */
    bool live;                 /* the host runs until it is stopped */
    bool live_traffic; /* consumers that have caught up are getting messages */
    bool others_wait;  /* a lock wait would delay other work of this round */
    int64_t lock_timeout; /* the usual wait for a lock, in microseconds */
};

/** The progress of a drain (engine/batch/drain.h). */
struct consumer_drain {
    enum { DRAIN_APPLIES, DRAIN_IGNORES, DRAIN_ENDED } phase;
    int64_t clock; /* deadline_clock when it began, or 0 */
    /* No other source can still acquire a message up to `cleared`. That will be
     * true of `awaited` once each has reached its own `sources.awaited`. */
    int64_t cleared, awaited;
};

/** The schedule of retries. Written by retry_turn.c, retry.c and entries.c. */
struct consumer_retries {
    bool any;    /* there may be undelivered messages */
    bool yields; /* the last step retried, so the next step applies a page */
    int64_t next_at;    /* consumer_clock of the next retry, or INT64_MAX */
    int64_t polled_at;  /* consumer_time of the last poll */
    int64_t not_before; /* no poll before this consumer_time; limits the cost of
                           empty polls */
    int64_t
        pages_first_until; /* consumer_time until which pages take priority */
    bool needs_recheck;    /* messages were queued behind a failure that an
                         operator may    have resolved since */
    /* If `bounded`, all rows up to `after` were plain dead letters at the
     * consumer_time `bounded_at`. Only an operator can change that. */
    bool bounded;
    int64_t after, bounded_at;
    bool cut;          /* the last batch did not include all due rows */
    size_t one_by_one; /* rows left to retry in a transaction each */
    int conflicts;     /* number of consecutive conflicts */
    struct consumer_drain drain;
    int64_t level_to; /* see consumer_is_levelling; set by start.c */
    bool none_missed; /* missed.c has no dead letters to write */
    bool none_holds;  /* no missed event holds back a deadline */
};

/** The schedule of a saga's deadlines. Written by fire*.c and step.c. */
struct consumer_fire {
    int64_t allowed_until; /* set by fire_allow; 0: every due deadline fires */
    int64_t next_at; /* deadline_clock of the next deadline; INT64_MAX: none is
                        known; INT64_MIN: poll now */
    int64_t not_before; /* no poll before this consumer_time; limits the cost of
                           empty polls */
    bool yields; /* the last step fired, so the next step applies a page */
    /* For each source: its ends by deadline_clock, the clock_monotonic of the
     * latest, and whether a thread is reading another. */
    struct end_readings ends;
    int64_t read_at;
    bool end_asked;
    /* The turn (fire_schedule.h): the deadlines up to `until` fire once each
     * source is applied up to its `through`. */
    bool has_turn;
    int64_t until, through;
    int64_t turn_at;   /* clock_monotonic at its start */
    size_t limit;      /* deadlines per transaction; adapts to keep it short */
    size_t one_by_one; /* deadlines left to fire in a transaction each */
    int conflicts;     /* number of consecutive conflicts */
    /* Number of due deadlines that are still suspect after a crash. */
    size_t recovering;
    /* The id of the deadline whose attempt was counted in advance, and its
     * number of attempts (0 if there is no such deadline). */
    struct uuid counted;
    int counted_attempts;
};

#define RECOVERY_UNKNOWN INT64_MAX

/** The recovery of a partition whose previous owner expired, possibly because
 * one of its messages crashed that process. */
struct recovery_partition {
    int64_t through; /* last suspect position; CHECKPOINT_NONE: no recovery;
                        RECOVERY_UNKNOWN: not yet determined */
    bool counted;    /* this process wrote the partition's page count */
};

/** Identifies the row of the attempt that was counted in advance
 * (engine/recovery/recovery.h). */
struct consumer_counted {
    int64_t position; /* 0 if no attempt is counted */
    int partition;
    struct buffer key;
    bool unresolved;
    bool retried;         /* counted in the row of an earlier failure */
    int failures;         /* including this attempt */
    int64_t page_through; /* end of a page counted as a whole, or 0 */

    /* The state of the current step. */
    int64_t began;              /* clock_monotonic when `through` was set */
    const struct message *next; /* the message after the current one, or NULL */
    bool
        with_batch; /* the open transaction also counts the attempt of `next` */
};

/** Fixed after consumer_init. */
struct consumer_options {
    int64_t *epoch; /* receives the epoch before each batch; may be NULL */
    struct failure_policy policy;
    struct event_filter
        filter;   /* the event types and aggregates that the consumer handles */
    bool own_key; /* has a key function, so it reads all partitions */
    bool stable_key;    /* see declaration.stable_key */
    bool states_start;  /* a new saga need not warn of existing events */
    bool starts_now;    /* the first start begins at the end of the topic */
    bool takes_keyless; /* applies messages without a key independently */
    bool retracts;      /* holds back the compaction of read model topics */
    bool passes_gaps;   /* continues after missing history */
    const char *stream_table;       /* see declaration_stream_table */
    size_t named_types;             /* see struct archived_rebuild */
    struct corrections corrections; /* they end the skips of a replay */
    /* Earlier names under which it has the same effects; borrowed. */
    const struct text *renamed_from;
    size_t nrenamed_from;
};

/** The sources of the declaration. Written by sources.c. */
struct consumer_sources {
    const char *const *names;
    size_t count;
    /* The consumer of the first source; NULL in that consumer itself. */
    struct consumer *first;
    struct consumer *next;
    /* the source's mark; owned by the host */
    const struct high_water_mark *mark;
    int64_t awaited; /* see struct consumer_drain */
};

/** The loaded declaration. Written by declared.c, start.c, checkpoint_cache.c
 * and rebuild.c. */
struct consumer_declaration {
    const char *version;                   /* see fingerprint_version */
    const struct fingerprint *fingerprint; /* NULL: nothing to compare */
    bool rebuild_on_change;
    bool asks_rebuild; /* halted for a rebuild that this process must start */
    bool keeps_halt;   /* the next start does not retry a halted message */
    bool unchecked;    /* must be compared with the stored declaration again */
    bool joins;        /* see consumer_join */
    bool superseded;   /* a deployment has renamed the consumer */
    bool outdated; /* this process has yet to switch to the current release */
};

/** The cached checkpoints. Written by checkpoint_cache.c, page.c,
 * pending_commit.c and step.c. */
struct consumer_checkpoints {
    struct checkpoints stored; /* as committed */
    /* `stored`, plus unsaved progress past irrelevant messages */
    struct checkpoints reached;
    struct checkpoints before; /* `stored` before the latest batch */
    int64_t saved_at;          /* consumer_time of the latest save */
    struct checkpoint_bloat bloat;
};

/** The replay of a rebuild. Written by checkpoint_cache.c and rebuild.c. */
struct consumer_replay {
    int64_t through; /* last position to replay, or CHECKPOINT_NONE */
    /* consumer_time at which to poll the progress of other instances */
    int64_t finish_at;
    bool incomplete;        /* missing history was skipped */
    bool publishes;         /* `swept` belongs to applier_ops.publish */
    int64_t accepted_start; /* of a table source; see gap_is_met */
    /* see archived_replay_read */
    int64_t archived_through;
    bool lacks_archived;
    struct buffer swept; /* last key that the final deletion has examined */
};

/** The current batch, whose memory is reused. Written by engine/batch, and by
 * page.c, retry.c and fire.c. */
struct consumer_batch {
    struct renewed_ids renewed;
    struct arena renewed_units; /* the applier's copies, if ids are renewed */
    size_t limit; /* messages per page; adapts to keep transactions short */
    struct batch_target target;
    size_t one_by_one; /* messages left to apply in a transaction each */
    int conflicts;     /* consecutive conflicts of the current page */
    int64_t began;     /* clock_monotonic before the first handler call */
    /* The previous page contained no skipped message and `retries.any` is
     * known, so the next page need not read the checkpoints first. */
    bool may_pipeline;
    bool per_unit; /* the next page starts with one savepoint per unit */

    /* By message of the page: whether this batch counts it as handled. NULL:
     * it counts all. See observe_page. */
    bool *counts;
    struct unit *units;
    size_t nunits, units_capacity;
    struct undelivered_entry *entries; /* rows to record */
    size_t nentries, entries_capacity;
    struct skip *skipping; /* skips to record */
    size_t nskipping, skipping_capacity;
    struct skips skips;            /* stored skips within the page */
    struct undelivered_keys newly; /* keys that this batch blocks */
    int64_t after; /* the position before the page, or ATTEMPT_RETRY */
    /* For aliases: the first undelivered position, or -1 until it is read. */
    int64_t blocker;
    struct parked *parked; /* engine/batch/parked.h; NULL without aliases */
    struct alias_rows *contenders; /* see contender.h; NULL until needed */
    size_t parked_listed, parked_tried, parked_done;
    bool halts;        /* `row` shows a halt that is not committed yet */
    bool met_recorded; /* some message already had a row */
    /* Failure of the handler whose statement ended the transaction, or NULL. */
    const struct failure *ended;
};

/* Messages count as a steady stream while their gaps are shorter than this. */
#define CONSUMER_BUSY_US (CLOCK_SECOND / 2)

/** How a consumer of a live host follows its topic. Written by shared.c,
 * blocked.c and step.c. Times are clock_monotonic. */
struct consumer_live {
    bool cache_aged;   /* the applier's cache has outlived an idle period */
    bool partly_saved; /* a shared transaction left some checkpoints behind */
    /* The time of the first, and the end of the last, of the pages that left
     * checkpoints unwritten (engine/step/narrow.h). */
    int64_t narrowed_at, narrowed_to;
    int64_t loaded_at;  /* when the checkpoints were last read */
    int64_t applied_at; /* time of the last page */
    /* After a shared transaction that failed or was slow, the projection has
     * transactions of its own for a while. */
    int64_t alone_until;
    struct backoff alone;
    /* A lock wait or a shared transaction has failed since the last commit. */
    bool may_be_blocked;
    int64_t blocked_at;  /* start of the current wait for a lock, or 0 */
    int64_t rests_until; /* no page is read before this time */
    bool block_logged;
};

/** Crash recovery. Written by engine/recovery. */
struct consumer_recovery {
    struct recovery_partition *at; /* by partition */
    size_t retries;                /* due retries that are still suspect */
    int64_t retries_through;       /* their last position, once it is known */
    bool retries_seen; /* the due retries were read since the takeover */
    bool turn;         /* the current page is for recovering partitions */
    bool one_by_one;   /* after a second crash: one message per transaction */
    bool logged;
    size_t acquisitions; /* of aliases with suspect parked messages */
    struct consumer_counted counted;
};

/** Totals since consumer_init. Written by observe.c, retry.c and fire.c. */
struct consumer_counters {
    struct metrics_histogram durations; /* durations of handler calls */
    struct meter_account *account;      /* borrowed; may be NULL */
    int64_t applied; /* messages passed by pages, and successful retries */
    /* Position of the latest keyless retry that was counted in `applied`. */
    int64_t retried;
    int64_t failed; /* recorded failures */
    int64_t fired;  /* deadlines fired */
};

/** Code outside host/engine may read the fields, but does not assign them. */
struct consumer {
    const struct consumer_env *env;
    struct consumer_name name;
    struct topic *topic;
    const char *source; /* name of the topic */
    struct applier applier;
    struct consumer_options options;
    struct consumer_sources sources;
    struct consumer_declaration declaration;

    /* The partitions of this process, written by the coordinator. Cached values
     * of other partitions may be outdated. */
    struct leases leases;
    struct consumer_row row;
    bool topic_on; /* its read models are also written to their topic */
    struct consumer_checkpoints checkpoints;
    struct undelivered_keys held; /* keys that committed failures block */
    bool held_known;              /* false: `held` must be read again */
    struct alias_index aliases;
    struct consumer_replay replay;

    struct event_page page; /* the messages that were read last */
    struct arena arena;     /* reset for each batch */
    struct consumer_batch batch;
    struct consumer_live live;
    struct consumer_recovery recovery;
    struct consumer_retries retries;
    struct consumer_fire fire;
    struct consumer_counters counters;
};

static inline bool consumer_runs(const struct consumer *consumer)
{
    return consumer->row.state == CONSUMER_RUNNING;
}

/** `run --until-idle` brings the partitions of a halted consumer to one
 * position before it retries or halts again, because only then can a new key
 * function be deployed. */
static inline bool consumer_is_levelling(const struct consumer *consumer)
{
    return consumer->retries.level_to > 0 && !consumer->env->live;
}

/** The clock for retry times, which all hosts must agree on: the database's
 * clock plus a test's offset. It is the local clock until the database's has
 * been read. */
int64_t consumer_clock(const struct consumer_env *env);
/** A monotonic clock for intervals, which a test's clock also advances. */
int64_t consumer_time(const struct consumer_env *env);

/** The applier is borrowed; it and the env must outlive the consumer. */
void consumer_init(struct consumer *consumer, const struct consumer_env *env,
                   const struct consumer_name *name, struct topic *topic,
                   const struct consumer_options *options,
                   const struct applier *applier);
void consumer_free(struct consumer *consumer);

/** Sets the version and fingerprint that engine/core/declared.h compares with
 * the stored declaration. The arguments are borrowed, and `fingerprint` may be
 * NULL. */
void consumer_declare(struct consumer *consumer, const char *version,
                      const struct fingerprint *fingerprint,
                      bool rebuild_on_change);

/** Adapts the page size after `count` messages took `took_us`. `backlog` is the
 * number of positions left to read. */
void consumer_adapt(struct consumer *consumer, size_t count, int64_t took_us,
                    int64_t backlog);

/** Whether the consumer runs, is not replaying, and has reached `position` in
 * all partitions of this process. */
bool consumer_follows(const struct consumer *consumer, int64_t position);

/** Whether the consumer is running and has messages to read up to `mark`. */
bool consumer_is_behind(const struct consumer *consumer, int64_t mark);

/** Call it after each commit of messages. Records the time, and logs a halt if
 * there was one. */
void consumer_committed(struct consumer *consumer);

/** Resets all that was derived from a batch that did not commit, or whose
 * commit is in doubt: its halt, the cached states, and the trust in the cached
 * checkpoints. Returns whether the applier had cached states. */
bool consumer_abandon(struct consumer *consumer);

/** Whether this process's partitions have reached the end of the replay, so
 * that rebuild_finish must follow. */
bool consumer_has_replayed(const struct consumer *consumer);

/** Whether `other` equals the cached checkpoints in this process's
 * partitions. */
bool consumer_is_at(const struct consumer *consumer,
                    const struct checkpoints *other);

/** The lowest stored checkpoint of this process's partitions. */
int64_t consumer_lowest_stored(const struct consumer *consumer);

/** The position after which a batch must look for undelivered rows. Only the
 * holder of a lease adds rows at or below its checkpoint. */
int64_t consumer_undelivered_after(const struct consumer *consumer);

/** Prevents the next start from retrying a halted message, because the code
 * that failed has not changed. */
void consumer_keep_halt(struct consumer *consumer);

/** After a reload: copies the batch size and the recovery state of the consumer
 * that this one replaces. */
void consumer_inherit(struct consumer *consumer, const struct consumer *prior,
                      bool prior_started);

/** Lowers the size of the next pages to at most `limit` messages. */
void consumer_limit_batch(struct consumer *consumer, size_t limit);

/** For a start that follows a deployment: a projection must be registered,
 * unless a failover has lost it. Otherwise a later deployment has renamed it,
 * and it would replay its events onto the renamed projection's rows. */
void consumer_join(struct consumer *consumer);

/** Lets an outdated consumer step again, which repeats the check. */
void consumer_check_release(struct consumer *consumer);

/** Limits the next batch of retries to one message. */
void consumer_retry_one(struct consumer *consumer);

/** Gives the next message, of a page or a retry, a transaction of its own. */
void consumer_isolate(struct consumer *consumer);

#endif
