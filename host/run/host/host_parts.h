/*
 * Host parts -- what the files behind run/host/host.h share: the host as a
 * struct, the marks it moves (host_mark.c), what it looks at between batches
 * (host_watch.c), its runs, for good and to idle (host_run.c), and what it says
 * at the end of a run to idle (host_report.c). Nobody else includes this.
 */
#ifndef HOST_RUN_HOST_HOST_PARTS_H
#define HOST_RUN_HOST_HOST_PARTS_H

#include "app/declared_consumer.h"
#include "base/backoff.h"
#include "consumer/batch/pending_commit.h"
#include "run/host/host.h"
#include "run/host/host_inbox.h"
#include "run/host/host_jobs.h"
#include "run/host/host_lease.h"
#include "run/host/host_outbox.h"
#include "run/host/host_shadow.h"
#include "run/host/host_tasks.h"
#include "run/upkeep/compactor.h"
#include "run/upkeep/mark_watch.h"
#include "run/upkeep/pace.h"
#include "run/upkeep/retainer.h"
#include "run/upkeep/saga_retainer.h"
#include "run/upkeep/wake.h"
#include "run/upkeep/wal_growth_watch.h"
#include "topic/high_water_mark.h"
#include "topic/message.h"

/* A topic, or some that share a mark, that consumers read and that a host keeps
 * the mark of. */
struct host_topic {
    struct mark_watch watch; /* its topic is the name below */
    char *name;
    int64_t marked_at; /* monotonic: when the mark was looked at last */
};

/* One declared consumer and the model that applies for it. */
struct host_consumer {
    struct declared_consumer declared;
    struct shadow_watch *watch; /* of a keyed projection */
    struct host_topic *topic;   /* its source */
    size_t lease;               /* index in host_lease.consumers */
    bool started;               /* its consumer is registered and read */
    bool unswitched;            /* its own topic is to be switched on still */
    bool added;                 /* by a reload: the version before had it not */
    struct diag error;          /* of its last step */
    bool stalled;               /* and that does not pass by itself */
    bool stall_logged;
    bool failed_in_rebuild; /* since its last progress */
    struct backoff
        stall_backoff;        /* how long it stands still before it is tried */
    int64_t stalled_until;    /* monotonic */
    bool reload;              /* its row was changed by somebody */
    int64_t fenced;           /* times, since it was told */
    int64_t fenced_logged_at; /* monotonic; 0: never */
};

/* Topics of read models that lack what was there before (host_fill.c). */
struct host_fill {
    const struct declaration **lists; /* of the scripts in use */
    size_t count;
    bool known;   /* else it is asked for */
    bool logged;  /* that one cannot be filled */
    bool empties; /* in this round, one that was switched off before */
    bool left_logged;
    int64_t rests_until; /* monotonic: from the last batch of that */
};

struct host {
    struct application *app;
    struct wal_growth_watch wal_growth; /* not when it is supervised */
    struct host_options options;
    struct consumer_env env;
    struct page_cache pages;
    size_t cached_bytes; /* of the projections' states */
    struct pending_commit pending_commit;
    struct host_lease lease;
    struct host_inbox inbox;
    struct host_jobs *jobs;
    struct host_shadow *shadow;
    struct host_outbox outbox;
    int wakeup; /* an eventfd; -1 until a background thread needs it */
    struct host_consumer *consumers;
    size_t nconsumers;
    struct host_topic **topics; /* the event store first; they stay */
    size_t ntopics;
    struct host_fill fill;
    int64_t poll_at;   /* monotonic: the marks can wait until then */
    struct pace pace;  /* of the looks when there is nothing to do */
    int64_t marked_at; /* monotonic: when they were looked at last */
    bool worked;       /* the newest round applied something */
    bool marks_wait;   /* ... so this one left a mark for the next to look at */
    struct retainer retainer;
    struct saga_retainer saga_retainer;
    struct compactor compactor;
    struct wake *wake;      /* while it runs and nobody else waits for it */
    struct backoff backoff; /* after conflicts and lost connections */
    int64_t refreshed_at;   /* monotonic */
    bool lose_answer;
    bool error_logged;
    int64_t conflicted_at;       /* monotonic: first of a row; 0: none */
    struct host_progress before; /* of workers that were freed */
};

/** What does not pass by itself stops its consumer only: it is told once, and
 * others may have what it holds until it goes on. */
void host_stall(struct host *host, struct host_consumer *hosted);
/** What to do after a worker's step that ended with `status`, and `trouble`
 * filled: one that passes is the round's, and given back with whose it is; with
 * any other the worker stands still, and the round goes on. */
enum status host_handle_error(struct host *host, struct host_consumer *hosted,
                              enum status status, struct diag *diag) MUST_CHECK;
/** Lets those go on that have stood still for long enough, where what they
 * need to begin is there again. */
enum status host_end_stalls(struct host *host, struct diag *diag) MUST_CHECK;

/** One worker for each source of each declaration. The first source of
 * declaration i has index i. The caller owns them. */
struct host_consumer *host_make_consumers(struct host *host,
                                          const struct script *script,
                                          size_t *count);
/** Links the workers of each consumer and sets their `lease`. Returns the
 * number of consumers. Call it whenever the workers have changed or moved. */
size_t host_link_sources(struct host *host);
/** Whether the other sources of its consumer let the worker take a step. Sets
 * *again if the next round will resolve the wait. */
bool host_sources_allow(struct host *host, struct host_consumer *hosted,
                        bool *again);

/** Whether an error ends the round, because the connection is unusable or
 * retrying would not help. */
static inline bool host_round_ends(enum status status)
{
    return status == STATUS_LOST || status == STATUS_UNAVAILABLE ||
           (status != STATUS_OK && !backoff_helps(status));
}

/** Starts all consumers of a new host, and checks their checkpoints. */
enum status host_open_consumers(struct host *host,
                                struct diag *diag) MUST_CHECK;
/** Starts or reloads the consumer if necessary, then runs at most one batch.
 * Sets *worked if another round should follow. Errors go to hosted->error. */
enum status host_step_consumer(struct host *host, struct host_consumer *hosted,
                               bool *worked) MUST_CHECK;
/** Registers the consumer of one that did not start yet. */
enum status host_start_late(struct host *host, struct host_consumer *hosted,
                            struct diag *diag) MUST_CHECK;
/** Registers the consumers that did not start yet. What goes wrong is the
 * trouble of its worker, and tried again with the next rounds. */
void host_start_consumers(struct host *host);
/** Ends them; what they have counted stays with the host. */
void host_free_consumers(struct host *host);
void host_free_consumer(struct host *host, struct host_consumer *hosted);
/** Reads again where each consumer stands: memory runs ahead of what a lost
 * connection has left. */
enum status host_reload_all(struct host *host, struct diag *diag) MUST_CHECK;
/** Saves the checkpoints that are held in memory. */
enum status host_save(struct host *host, struct diag *diag) MUST_CHECK;

/** The bell lets background threads end the host's wait. Open it before they
 * start; opening it again does nothing. */
enum status host_wakeup_open(struct host *host, struct diag *diag) MUST_CHECK;
void host_wakeup_close(struct host *host);
/** For any thread; takes the struct host. */
void host_wakeup_send(void *host);
/** Whether it has rung since the last call. */
bool host_wakeup_take(struct host *host);

/** Waits at most `us`. True if a notification or a wakeup ended the wait. */
bool host_wait(struct host *host, int64_t us);

/**
 * Waits for the pending commit, if there is one. Only a consumer's step may use
 * the connection while a commit is pending, so all other work calls this just
 * before its first statement. Calling it earlier would end the overlap between
 * handlers and commits.
 *
 * Sets *worked, which may be NULL, if the commit failed and its page must be
 * applied again.
 */
enum status host_wait_commit(struct host *host, bool *worked,
                             struct diag *diag) MUST_CHECK;

/** Waits so long, whatever is told meanwhile; a signal ends it early. */
void host_pause(struct host *host, int64_t us);

/** When there is something to do that nobody tells, in microseconds; `us` at
 * most. */
int64_t host_next_due(struct host *host, int64_t us);

void host_topics_init(struct host *host);
void host_topics_free(struct host *host);
/** The topic of that name, or the one that shares its mark; made when it is
 * first asked for, and there until the host ends. */
struct host_topic *host_topic_of(struct host *host, const char *source);

/** Switches on the topic of read models that a declaration reads, if it does.
 * *ready is false when that was switched off before and holds messages still,
 * of which a batch is deleted then, or when the consumer is to begin where it
 * ends and it is still filled: another round goes on.
 */
enum status host_switch_source(struct host *host,
                               const struct declaration *declaration,
                               bool *ready, struct diag *diag) MUST_CHECK;
/** The same once the declaration's consumer is subscribed: one that was
 * switched off at that moment is on again, and from here on nobody switches it
 * off. */
enum status host_keep_source(struct host *host,
                             const struct declaration *declaration, bool *ready,
                             struct diag *diag) MUST_CHECK;
/** Switches its own topic on, if it says so; *ready as above. */
enum status host_switch_own(struct host *host,
                            const struct declaration *declaration, bool *ready,
                            struct diag *diag) MUST_CHECK;
/** Whether this round met a topic that holds messages from before it was
 * switched off. With `rest` it waits until the next batch of them may be
 * deleted, for a few hundredths of a second at most. */
bool host_fill_empties(struct host *host, bool rest);
/** Fills one batch of read models in that were there before their topic was
 * switched on. */
enum status host_fill_topics(struct host *host, bool *worked,
                             struct diag *diag) MUST_CHECK;
/** Looks anew what is to be filled: others may have switched topics on, or
 * other scripts are in use. */
void host_fill_forget(struct host *host);

/** Moves the marks, unless that can wait, and tells who keeps them back. */
enum status host_advance_marks(struct host *host, struct diag *diag) MUST_CHECK;
/** Whether a mark lies behind its topic's end, as seen last. */
bool host_marks_are_behind(const struct host *host);
/** Whether another host is to move a mark that is behind its topic's end. */
bool host_marks_are_left(const struct host *host);
/** Tells it at once, where it was not told yet. */
void host_log_blocked_now(struct host *host);

/** Deletes a batch of what the capture topic need not keep, and of completed
 * sagas, when that is due; unless a supervisor does that. */
enum status host_retain(struct host *host, bool busy,
                        struct diag *diag) MUST_CHECK;
/** Whether there was more than that. */
bool host_retains_more(const struct host *host);

/** Compacts a batch of a read model's topic, when that is due; unless a
 * supervisor does that. */
enum status host_compact(struct host *host, struct diag *diag) MUST_CHECK;

/** The same for all that is not young, at once. */
enum status host_compact_all(struct host *host,
                             const volatile sig_atomic_t *stop,
                             struct diag *diag) MUST_CHECK;

/** Whether it is time to look again what operators have changed; says so once
 * each time. */
bool host_refresh_is_due(struct host *host);

/** One statement for all consumers: those that somebody changed are marked for
 * a reload. */
enum status host_refresh_states(struct host *host,
                                struct diag *diag) MUST_CHECK;

/** Tells trouble of the whole host once, to whom the options name or else in
 * the log; NULL: it is over, which is told once, too. */
void host_log_error(struct host *host, const struct diag *why);

/** How a run to idle ended for the consumers: FAILED when some are halted, BUSY
 * when messages wait for another attempt. */
enum status host_report(const struct host *host, struct diag *diag) MUST_CHECK;

#endif
