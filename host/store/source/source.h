/*
 * Source -- the topic `table:NAME`, whose messages are the rows of another
 * program's table. store/topic/event_page.h and store/topic/topic_mark.h read
 * it like any other topic. The functions here let a host avoid waiting for it.
 *
 * In a host, every error of a source is REFUSED or CONFIG, because it concerns
 * only the source's consumers. Elsewhere, an outage is UNAVAILABLE.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_H
#define HOST_STORE_SOURCE_SOURCE_H

#include "store/schema/names.h"
#include "store/source/source_mark.h"
#include "store/source/source_row.h"
#include "store/topic/event_page.h"

/** The text that follows the topic's name in the error about a restored
 * source. */
#define SOURCE_RESTORED                                                        \
    "was restored from an older copy or replaced, so rows could be skipped; "  \
    "bring back the newer copy and resume the consumer with --accept, or "     \
    "rebuild a projection, `moontide seek` a saga, listener or route, or "     \
    "unsubscribe it"

struct source;      /* store/source/source_parts.h */
struct source_list; /* store/source/source_list.c */

/** What sources need from the application. Everything is borrowed. */
struct source_env {
    struct db *db; /* the host's database */
    const struct names *names;
    int partitions;
    int64_t poll_min_us, poll_max_us;
    bool waits_briefly; /* see source_list_wait_briefly */
    void *arg;
    /** Returns the current declaration, or NULL. */
    const struct source_declaration *(*find)(void *arg, const char *name);
    /** Locates the declaration's database. CONFIG if it is not configured. */
    enum status (*locate)(void *arg, const struct source_declaration *declared,
                          struct arena *arena, struct source_place *place,
                          struct diag *diag);
    /** Calls `map`, which replaces cells of the row with text in `arena`.
     * Clears *keep if the row is not an event. INVALID if `map` fails. */
    enum status (*map)(void *arg, const char *name, struct source_row *row,
                       struct arena *arena, bool *keep, struct diag *diag);
};

struct source_list *source_list_new(const struct source_env *env);
/** For a process that has other work: reads wait only briefly for a source, and
 * not at all while an earlier poll is unanswered. */
void source_list_wait_briefly(struct source_list *list);
/** Closes the connections until the sources are read again. */
void source_list_rest(struct source_list *list);
void source_list_free(struct source_list *list); /* NULL is allowed */
/** For struct topics. A source is created on first use, and connects when it is
 * read. It lives as long as the list, and follows changed declarations. */
struct topic_finder source_list_finder(struct source_list *list);

/** NULL if the topic is not a source. */
struct source *source_of(const struct topic *topic);

/** Polls the source, waiting at most `wait_us` for its answer. */
enum status source_poll(struct source *source, int64_t wait_us,
                        struct source_state *state,
                        struct diag *diag) MUST_CHECK;

/** The state of the latest successful poll. */
const struct source_state *source_last_state(const struct source *source);

/** Disconnects. The next poll starts from the values that hosts have stored. */
void source_close(struct source *source);

/** Reads one row again, without the cache or the check of its order. Clears
 * *found if there is no such event or the filter rejects it. The message's
 * texts are in `arena`. */
enum status source_read_one(struct source *source,
                            const struct event_filter *filter, int64_t position,
                            struct arena *arena, struct message *message,
                            bool *found, struct diag *diag) MUST_CHECK;

/** Checks again the last row for which a host has noted this doubt. Sets
 * *position to 0 if the doubt no longer applies. */
enum status source_find_doubt(struct source *source, enum source_doubt doubt,
                              int64_t *position, struct diag *diag) MUST_CHECK;

/** A flawed message whose key or type is unknown may concern any reader. */
bool source_filter_matches(const struct event_filter *filter,
                           const struct message *message);

/** Whether consumers search their gaps for late rows. Every rule for gaps makes
 * an assumption about the writers, except that of a Moontide store. */
bool source_has_late_rows(const struct source *source);

/* --- in a host ------------------------------------------------------------ */

/** Makes the source poll in the background. Its thread calls `wake` when there
 * is news. A NULL `wake` stops the polling and disconnects. `stays` says that
 * the host runs until it is stopped. */
void source_attach(struct source *source, void (*wake)(void *arg), void *arg,
                   bool stays);

struct source_news {
    struct source_state state;
    int64_t polled_at; /* monotonic start of the latest poll; 0: none yet */
    enum status status;
    struct diag error; /* set unless `status` is OK */
};

/** Whether source_take_news will use the host's database. */
bool source_is_closed(const struct source *source);
/** Takes the result of the latest poll without waiting for the source. Returns
 * only errors of the host's database. */
enum status source_take_news(struct source *source, struct source_news *news,
                             struct diag *diag) MUST_CHECK;

/** Waits at most `wait_us` for the first news of an open source. */
void source_start(struct source *source, int64_t wait_us);

/** Asks for a new poll. `checkpoint` is a position that a consumer has read, or
 * 0. */
void source_ask(struct source *source, int64_t checkpoint);

/** Makes the polls check for locks that block appends, until the state's
 * `unlocked_at` has reached the monotonic time `since`. */
void source_await_unlocked(struct source *source, int64_t since);

/** Whether event_page_read can return this page without waiting. If not, the
 * page is read in the background. True for a topic that is not a source. */
bool source_is_ready(struct topic *topic, const struct event_filter *filter,
                     const struct event_range *range);
/** Drops the cached rows. Does nothing for a topic that is not a source. */
void source_forget_rows(struct topic *topic);
/** Whether source_is_ready returned false since the last news was taken. */
bool source_is_awaited(const struct source *source);

/** Starts a background search for rows in the holes. A source runs one search
 * at a time, so this returns false while another `owner` has one. */
bool source_probe_start(struct source *source, const char *owner,
                        const struct event_hole *holes, size_t count);

enum source_probe {
    SOURCE_PROBE_NONE, /* the owner has no search, or it has failed */
    SOURCE_PROBE_RUNS,
    SOURCE_PROBE_DONE,
};

/** Ends the owner's search if it is done. *positions is then a sorted list in
 * `arena`. */
enum source_probe source_probe_take(struct source *source, const char *owner,
                                    struct arena *arena, int64_t **positions,
                                    size_t *count);

/** Whether the topic is the event store of another Moontide application. Rows
 * below its start are archived, or still exist. */
bool source_is_event_store(const struct topic *topic);

/** REFUSED for such a topic: "'NAME' cannot ACTION, because ... FILES". */
enum status source_refuse_archived(const struct topic *topic, const char *name,
                                   const char *action, struct diag *diag);

#endif
