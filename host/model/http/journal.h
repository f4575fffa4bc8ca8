/*
 * Journal -- the HTTP calls of one attempt of a handler.
 *
 * A handler does not wait for a response. Its run is suspended: it is aborted
 * and undone like a failed one. When the response has arrived, the handler
 * runs again from the start, and the journal answers the calls that it has
 * already made.
 *
 * A call after a write blocks instead, because its request may depend on the
 * write. Such a run needs a transaction of its own, so that no other handler's
 * failure can roll the write back.
 */
#ifndef HOST_MODEL_HTTP_JOURNAL_H
#define HOST_MODEL_HTTP_JOURNAL_H

#include "model/http/call_store.h"

/** Starts as zero. */
struct journal {
    struct journal_call *calls;
    size_t count;
    size_t next;    /* the number of calls in the current run */
    size_t reached; /* the most calls that any run has reached */
    bool suspended; /* the last run ended in a new call */
    bool alone;     /* the current run has its own transaction */
    bool blocks;    /* a run has reached a blocking call */
    bool lacks;     /* a run has ended with FAILURE_CONFIG */
    int64_t *times; /* results of ctx:now() */
    size_t ntimes, next_time;
    struct call_store *store; /* may be NULL */
    struct call_keys *keys;   /* one for each delivery id */
    size_t nkeys;
    const char *unsafe; /* why the attempt must fail permanently, or NULL */
};

/** The place of a call in its handler. */
struct journal_site {
    struct call_keys *keys; /* from journal_keys */
    int position;           /* from 1 */
    const char *stack;
    bool blocks;
};

void journal_clear(struct journal *journal);

/** Prepares the next call of a handler that is never suspended. It needs the
 * keys of its earlier calls, but not their responses. */
void journal_continue(struct journal *journal, struct call_store *store);

/** Whether the response that suspended the handler is still outstanding. */
bool journal_waits(const struct journal *journal);
/** Whether a request may have reached its service. */
bool journal_has_sent(const struct journal *journal);

/** Whether the running code has already run in this attempt. NULL is allowed.
 */
bool journal_replays(const struct journal *journal);

/** The result of ctx:now(): the same as in the previous run, or else `now`. */
int64_t journal_now(struct journal *journal, int64_t now);

/** The Retry-After of the last call in microseconds, or 0. */
int64_t journal_retry_after(const struct journal *journal, int64_t now);

/** The HTTP status of the last call, or 0. */
int journal_status(const struct journal *journal);

/** Whether the last run stopped before a blocking call, and must run alone. */
bool journal_needs_isolation(const struct journal *journal);

/** After a complete run, describes in `out` a call that only an earlier run
 * made, and sets *has_effect unless all such calls only read. Returns false if
 * there is no such call. */
bool journal_unused(const struct journal *journal, bool *has_effect, char *out,
                    size_t size);

/** The number of calls with an effect that the service has confirmed. */
int journal_confirmed(const struct journal *journal);

/** Prepares a run; pass the result to listener_set_scope. */
struct effects_scope journal_begin(struct journal *journal,
                                   struct call_store *store,
                                   const struct uuid *delivery_id, bool alone);

/** The attempt has committed, so no later one needs its keys. */
void journal_complete(const struct journal *journal);

/** Adds the keys of a delivery from call_store_queue_read. */
void journal_add_keys(struct journal *journal, const struct uuid *delivery_id,
                      const char *calls);

/** Finds or loads the keys of a delivery. *keys is valid until the next call.
 * Statuses as db_lookup. */
enum status journal_keys(struct journal *journal,
                         const struct uuid *delivery_id,
                         struct call_keys **keys, struct diag *diag) MUST_CHECK;

/** Finds or starts the next call, with its idempotency key; the journal owns
 * *transfer. Unless the call blocks and the run is alone, a new call sets
 * journal->suspended. INVALID, CONFIG: see http_client_start. REFUSED: it
 * differs from the previous run's. PERMANENT: a retry could repeat an effect
 * under another key. */
enum status journal_call(struct journal *journal, struct http_client *client,
                         const struct http_request *request,
                         const struct journal_site *site,
                         struct http_transfer **transfer,
                         struct diag *diag) MUST_CHECK;

#endif
