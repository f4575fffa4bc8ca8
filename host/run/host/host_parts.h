/*
 * Host parts -- the state and functions that the files of run/host share.
 * Private to this folder and the features' tasks.
 */
#ifndef HOST_RUN_HOST_HOST_PARTS_H
#define HOST_RUN_HOST_HOST_PARTS_H

#include "app/declared_consumer.h"
#include "app/deploy/apply/deployment.h"
#include "app/feature.h"
#include "base/backoff.h"
#include "engine/batch/pending_commit.h"
#include "run/host/host.h"
#include "run/host/host_deadlines.h"
#include "run/host/host_hold.h"
#include "run/host/host_hurry.h"
#include "run/host/host_lease.h"
#include "run/host/host_live.h"
#include "run/host/host_meter.h"
#include "run/host/host_shadow.h"
#include "run/host/host_tables.h"
#include "run/host/host_tags.h"
#include "run/host/host_tasks.h"
#include "run/upkeep/cleanup.h"
#include "run/upkeep/compactor.h"
#include "run/upkeep/mark_watch.h"
#include "run/upkeep/pace.h"
#include "run/upkeep/wake.h"
#include "run/upkeep/wal_growth_watch.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/message.h"

/* A topic whose mark this host tracks. Several topics may share one mark. */
struct host_topic {
    struct mark_watch watch; /* watch.topic points to `name` */
    char *name;
    int64_t marked_at; /* monotonic time of the last poll */
    int64_t served;    /* the mark of the previous round (host_live.c) */
    bool leaped;       /* the last move was too long for host_live.c */
    bool announced; /* the supervisor has seen the mark move since the last poll
                     */
    struct host_table *table; /* set only for a source */
};

/* A declared consumer, for one source, and its state in this host. */
struct host_consumer {
    struct declared_consumer declared;
    struct shadow_watch *watch; /* set only for a keyed projection */
    struct host_topic *topic;   /* the consumer's source */
    struct host_deadlines deadlines;
    size_t lease;      /* index in host_lease.consumers */
    bool started;      /* registered, with its checkpoints loaded */
    bool unswitched;   /* its read model topic is not enabled yet */
    bool added;        /* new in the latest reload */
    bool table_in_use; /* on_change waits for another session */
    struct diag error; /* error of the last step */
    /* stalled by `error`, which a quick retry cannot fix */
    bool stalled;
    enum status stall_logged; /* the kind of error that was logged, or OK */
    bool advances;            /* its last step did some work */
    bool is_stuck;            /* it did none, although it was behind */
    bool held;                /* see run/host/host_hold.h */
    int64_t level_to;         /* while it is held: it may run up to here */
    /* failed during a rebuild, with no progress since */
    bool failed_in_rebuild;
    struct backoff stall_backoff; /* the wait before each retry */
    int64_t stalled_until;        /* monotonic */
    int64_t yields_until;         /* monotonic; see host_yield */
    bool reload;                  /* its checkpoint cache is outdated */
    int64_t fenced;               /* times fenced since the last log line */
    int64_t fenced_logged_at;     /* monotonic; 0: never */
    struct host_table_reader table_reader;
};

/* Read model topics that still lack the rows from before they were switched on
 * (host_fill.c). */
struct host_fill {
    const struct declaration **lists; /* the projections to fill */
    size_t count;
    bool known;   /* false: `lists` must be read again */
    bool logged;  /* an error was logged */
    bool empties; /* this round found a topic that must be emptied */
    bool left_logged;
    int64_t rests_until; /* monotonic end of the pause between deletions */
};

/* A poll that has traveled with a task's commit. */
struct host_carried {
    int64_t trips;    /* db_round_trips after the commit, or 0 */
    bool mark_rests;  /* the event store had nothing new */
    bool no_requests; /* no job was requested in SQL */
};

struct host {
    struct application *app;
    struct wal_growth_watch wal_growth; /* only without a supervisor */
    struct host_options options;
    struct consumer_env env;
    struct page_cache pages;
    size_t cached_bytes; /* size of the projections' cached states */
    struct pending_commit pending_commit;
    struct host_lease lease;
    struct host_live live;
    struct host_hurry hurry;
    struct host_tasks tasks;
    struct host_tags tags;
    struct host_release release;
    struct host_hold hold;
    struct host_shadow *shadow;
    struct host_meter *meter; /* NULL until host_run */
    int wakeup; /* an eventfd; -1 until a background thread needs it */
    struct host_consumer *consumers;
    size_t nconsumers;
    struct host_topic **topics; /* the event store first; never removed */
    size_t ntopics;
    struct host_fill fill;
    int64_t poll_at;   /* monotonic time of the next poll of the marks */
    struct pace pace;  /* the polling interval when idle */
    int64_t marked_at; /* monotonic time of the last poll of the marks */
    bool idle;         /* the last round succeeded, and left no work */
    bool worked;       /* the last round applied something */
    bool marks_wait;   /* this round postponed the poll of a mark */
    bool resumes;      /* only a background thread has ended the last wait */
    struct host_carried carried;
    struct cleanup cleanup;
    struct compactor compactor;
    struct wake *wake;      /* during host_run, unless options.wait is set */
    struct backoff backoff; /* after conflicts and lost connections */
    int64_t refreshed_at;   /* monotonic */
    bool refresh_owed;      /* due, but postponed (host_hurry.h) */
    uint64_t server_id;     /* the server that has the registrations */
    bool lose_answer;
    bool error_logged;
    int64_t conflicted_at; /* monotonic start of consecutive conflicts, or 0 */
    struct host_progress before; /* counters of tasks and freed consumers */
};

/** Whether no statement, wait or notification has followed host->carried. */
bool host_carried_is_current(const struct host *host);

/** Stalls one consumer after a lasting error. Logs each new kind of error, and
 * lets other instances take its partitions until it is retried. */
void host_stall(struct host *host, struct host_consumer *hosted);
/** For a listener whose call this host cannot make. Returns CONFIG, which
 * stalls it, while another host runs it, and for one lease at most. */
enum status host_yield(struct host *host, struct host_consumer *hosted,
                       struct diag *diag) MUST_CHECK;

/** Handles the status of a consumer's step; hosted->error has the details. A
 * transient error is returned with the consumer's name. Any other error stalls
 * the consumer, and OK is returned. */
enum status host_handle_error(struct host *host, struct host_consumer *hosted,
                              enum status status, struct diag *diag) MUST_CHECK;
/** Retries the stalled consumers whose wait is over. */
enum status host_end_stalls(struct host *host, struct diag *diag) MUST_CHECK;

/** Creates one consumer for each source of each declaration. The first source
 * of declaration i has index i. The caller owns the array. */
struct host_consumer *host_make_consumers(struct host *host,
                                          const struct script *script,
                                          size_t *count);
/** Links the sources of each declaration and sets their `lease`. Returns the
 * number of declarations. Call it whenever host->consumers has changed or
 * moved. */
size_t host_link_sources(struct host *host);
/** Whether the declaration's other sources allow this consumer to take a step.
 * Sets *again if the consumer must wait only until the next round. */
bool host_sources_allow(struct host *host, struct host_consumer *hosted,
                        bool *again);

/** Whether an error ends the round, because the connection is unusable or
 * retrying would not help. */
static inline bool host_round_ends(enum status status)
{
    return status == STATUS_LOST || status == STATUS_UNAVAILABLE ||
           (status != STATUS_OK && !backoff_helps(status));
}

/** Whether the database lacks a privilege, table or column, and the host waits
 * for the repair. A start and a run until idle fail instead. */
static inline bool host_awaits_repair(const struct host *host,
                                      enum status status,
                                      const struct diag *diag)
{
    return host->env.live && status == STATUS_PERMANENT &&
           diag->blame == BLAME_HOST;
}

/** Starts all consumers of a new host, and checks their checkpoints. */
enum status host_open_consumers(struct host *host,
                                struct diag *diag) MUST_CHECK;
/** Starts or reloads the consumer if necessary, then runs at most one batch.
 * Sets *worked if another round should follow. Errors go to hosted->error. */
enum status host_step_consumer(struct host *host, struct host_consumer *hosted,
                               bool *worked) MUST_CHECK;
/** Starts a consumer after the host has opened. */
enum status host_start_late(struct host *host, struct host_consumer *hosted,
                            struct diag *diag) MUST_CHECK;
/** Starts all consumers that have not started. Later rounds retry those that
 * fail. */
void host_start_consumers(struct host *host);
/** Frees the consumers, and adds their counters to the host's. */
void host_free_consumers(struct host *host);
void host_free_consumer(struct host *host, struct host_consumer *hosted);
/** Opens a lost connection again, possibly to another primary, and replaces all
 * that was read from the database. After an error, the connection stays lost.
 */
enum status host_reconnect(struct host *host, struct diag *diag) MUST_CHECK;
/** Saves the checkpoints that are held in memory. */
enum status host_save(struct host *host, struct diag *diag) MUST_CHECK;

/** The wakeup lets background threads end the host's wait. Open it before they
 * start; opening it again does nothing. */
enum status host_wakeup_open(struct host *host, struct diag *diag) MUST_CHECK;
void host_wakeup_close(struct host *host);
/** Ends the host's wait. Safe on any thread; the argument is the struct
 * host. */
void host_wakeup_send(void *host);
/** Whether a wakeup was sent since the last call. */
bool host_wakeup_take(struct host *host);

/** Waits at most `us`. True if a notification or a wakeup ended the wait. */
bool host_wait(struct host *host, int64_t us);

/** Waits for `us` microseconds, ignoring notifications. A signal ends the wait
 * early. */
void host_pause(struct host *host, int64_t us);

/** Microseconds until the next timed work, at most `us`. */
int64_t host_next_due(struct host *host, int64_t us);

void host_topics_init(struct host *host);
void host_topics_free(struct host *host);
/** Forgets the marks. host_read_marks must follow. */
void host_topics_forget(struct host *host);
/** Reads the stored marks, without advancing them. */
enum status host_read_marks(struct host *host, struct diag *diag) MUST_CHECK;
/** Finds or creates the entry that tracks the source's mark. It lives as long
 * as the host. */
struct host_topic *host_topic_of(struct host *host, const char *source);

/**
 * Switches on the read model topic that a declaration reads, if any. *ready is
 * false if a later round must call this again: the topic still has old messages
 * (one batch is deleted), or it is being filled and the consumer starts at its
 * end.
 */
enum status host_switch_source(struct host *host,
                               const struct declaration *declaration,
                               bool *ready, struct diag *diag) MUST_CHECK;
/** Call it after the consumer has subscribed. Switches the topic on again if it
 * was switched off meanwhile. The subscription then keeps it on. */
enum status host_keep_source(struct host *host,
                             const struct declaration *declaration, bool *ready,
                             struct diag *diag) MUST_CHECK;
/** Switches on the declaration's own topic, if it declares one. Sets *ready as
 * host_switch_source does. */
enum status host_switch_own(struct host *host,
                            const struct declaration *declaration, bool *ready,
                            struct diag *diag) MUST_CHECK;
/** Whether this round found a topic that must be emptied. With `rest`, also
 * waits until the next batch may be deleted, for 50 ms at most. */
bool host_fill_empties(struct host *host, bool rest);
/** Adds one batch of existing read models to a topic that was switched on
 * later. */
enum status host_fill_topics(struct host *host, bool *worked,
                             struct diag *diag) MUST_CHECK;
/** Makes the next round read again which topics need filling. */
void host_fill_forget(struct host *host);

/** Polls the marks that are due, and logs transactions that block them. */
enum status host_advance_marks(struct host *host, struct diag *diag) MUST_CHECK;

/** Whether a mark was behind its topic's end at the last poll. */
bool host_marks_are_behind(const struct host *host);
/** Whether a mark is behind its topic's end and another host is responsible for
 * advancing it. */
bool host_marks_are_left(const struct host *host);
/** Logs every blocked mark that has not been logged yet. */
void host_log_blocked_now(struct host *host);

/** Compacts one batch of a read model topic, if due. Does nothing under a
 * supervisor. */
enum status host_compact(struct host *host, struct diag *diag) MUST_CHECK;

/** Compacts all messages that are old enough. */
enum status host_compact_all(struct host *host,
                             const volatile sig_atomic_t *stop,
                             struct diag *diag) MUST_CHECK;

/** Returns true once per refresh interval. */
bool host_refresh_is_due(struct host *host);

/** Reads all consumer rows in one statement, and marks the changed consumers
 * for a reload. */
enum status host_refresh_states(struct host *host,
                                struct diag *diag) MUST_CHECK;

/** Reports a database outage once, to options.error or the log. NULL reports
 * its end. */
void host_log_error(struct host *host, const struct diag *why);

/** The result of a run until idle: FAILED if consumers are halted, and BUSY if
 * messages wait for a retry. */
enum status host_report(const struct host *host, struct diag *diag) MUST_CHECK;

#endif
