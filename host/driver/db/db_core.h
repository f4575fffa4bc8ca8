/*
 * Core -- the connection's state, and the steps that begin and end every call.
 * Only the files that implement this folder's headers may look inside struct
 * db.
 */
#ifndef HOST_DRIVER_DB_DB_CORE_H
#define HOST_DRIVER_DB_DB_CORE_H

#include "base/buffer.h"
#include "driver/db/db_guard.h"
#include "driver/db/db_meter.h"
#include "driver/db/db_patience.h"
#include "driver/db/ddl_wait.h"
#include "driver/db/driver.h"
#include "driver/db/queue.h"

/* A transaction whose COMMIT was sent, until its owner collects the outcome. */
struct db_pending_commit {
    bool active;
    bool answered; /* the next three fields are set */
    enum status status;
    struct diag diag;
    int64_t failed_tag;
    int64_t sent_at, ended_at; /* see db_commit_duration; 0: not ended */
    int64_t time;  /* wait limit, a duration in microseconds; 0: none */
    int64_t *tags; /* tags of the statements that were sent */
    size_t ntags, capacity;
    struct meter_account *account; /* is charged for the wait; may be NULL */
};

struct db {
    const struct db_driver *driver;
    const struct db_dialect *dialect;
    struct db_session *session;    /* NULL while another handle has it */
    const struct catalog *catalog; /* borrowed; may be NULL */
    int64_t busy_timeout;
    struct buffer url, url_shown;
    struct db_renewal renewal;
    enum status (*check)(void *arg, struct diag *diag);
    void *check_arg;

    bool vouched, vouched_rows; /* driver/db/db_vouch.c */
    bool in_transaction;
    int depth;         /* open savepoints */
    int written_depth; /* the open savepoints under which something was written
                        */
    int written;       /* all such savepoints of the transaction */
    bool lost;
    struct diag lost_why; /* reason for `lost`; the message may be empty */
    bool doomed;          /* every call returns `failure` */
    bool broken; /* ending a savepoint failed; only db_rollback helps */
    enum db_wait lock_wait;
    enum db_wait yield; /* see driver/db/db_yield.h */
    int64_t deadline;   /* statement deadline, a monotonic time; 0: none */

    int64_t script_limit;                 /* driver/db/db_script_limit.c */
    struct db_script_watch *script_watch; /* or NULL */
    int64_t asked_at;  /* monotonic time of db_clock's last query; 0: never */
    int64_t queued_at; /* of the query of db_clock_queue */
    int64_t ahead_us;  /* database clock minus monotonic clock */
    struct diag failure;
    char missing[DIAG_NAME_SIZE]; /* result of db_missing_table */
    bool malformed;               /* result of db_take_malformed */
    enum db_origin query_origin;  /* of the latest query */
    int64_t failed_tag;
    bool doomed_by_race;
    bool race_failed; /* the call's failure is that of a race's statement */
    int64_t races_lost;

    struct meter *meter; /* driver/db/db_meter.c */
    int64_t metered_trips;
    bool reading; /* a result is being timed */
    bool unread;  /* no row of the latest query was read yet */
    enum meter_item before_reading;

    struct {
        struct db_guard open; /* its judge is NULL once it has its answer */
        bool failed;
        struct diag failure;
    } guard; /* driver/db/db_guard.c */

    struct traits_entry *traits; /* driver/db/traits.c */
    struct ddl_wait ddl_wait;
    struct db_patience patience;
    struct queue queue;
    struct db_pending_commit pending_commit;
    struct db_commit_call *calls; /* driver/db/db_on_commit.c */
    size_t ncalls;
    struct diag unseen; /* used when the caller passes no diag */
};

/** Finds the driver for the URL. CONFIG if there is none. */
enum status db_core_driver(const char *url, const struct db_driver **driver,
                           struct diag *diag) MUST_CHECK;
/** Returns `diag`, or an internal one if it is NULL, so that a failure's
 * message can always be kept. */
struct diag *db_core_diag(struct db *db, struct diag *diag);
/** Checks that a call may proceed. Returns OK, LOST, or the sticky failure of
 * the guard or the transaction. */
enum status db_core_ready(struct db *db, struct diag *diag) MUST_CHECK;
/** Like db_core_ready, but first waits for a pending commit. */
enum status db_core_clear(struct db *db, struct diag *diag) MUST_CHECK;
/** Like db_core_clear, and sends the queue. Call it before a statement that is
 * sent immediately. */
enum status db_core_prepare(struct db *db, struct diag *diag) MUST_CHECK;
/** Sends the queue without any checks. */
enum status db_core_send(struct db *db, enum db_ending end,
                         struct diag *diag) MUST_CHECK;
/** Empties the queue after it was sent. `failed` is the index of the item that
 * failed, or any larger number. */
void db_core_sent(struct db *db, size_t failed, enum status status,
                  struct diag *diag);
/** Sends the queue and runs a statement. `rows` is NULL for db_execute. */
enum status db_core_run(struct db *db, const struct db_sql *sql,
                        const struct db_value *params, size_t nparams,
                        struct db_rows **rows, int64_t *affected,
                        struct diag *diag) MUST_CHECK;
/** Counts a write for db_is_crowded. */
void db_core_writes(struct db *db);
/** Marks an unanswered pending commit as LOST. */
void db_core_lose(struct db *db);
/** Sets diag.blame, unless it is set. db_core_record_status assumes that the
 * statement was the host's, so call this first for any other. */
void db_core_blame(enum db_origin origin, enum status status,
                   struct diag *diag);

/** Returns PERMANENT, saying that `what` happened outside a transaction. */
enum status db_core_outside(const char *what, struct diag *diag);
/** Resets the transaction state after a commit or rollback. */
void db_core_ended(struct db *db);
/** Makes every later call return LOST, with the reason `why` (may be NULL). */
void db_core_lost(struct db *db, const struct diag *why);
/** Records a call's failure, described in `diag`, as the transaction's sticky
 * failure. Returns `status`. */
enum status db_core_record_status(struct db *db, enum status status,
                                  struct diag *diag);

#endif
