/*
 * Undelivered messages -- messages that a consumer could not apply yet, with
 * one row per message and key. Each row holds a copy of the message, so the
 * topic may delete the original. The consumer engine decides the status changes
 * when it applies a page or a retry.
 */
#ifndef HOST_ENGINE_ROWS_UNDELIVERED_H
#define HOST_ENGINE_ROWS_UNDELIVERED_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "engine/partition/leases.h"
#include "engine/rows/failure.h"
#include "engine/rows/undelivered_keys.h"
#include "store/schema/names.h"
#include "store/topic/message.h"

enum undelivered_status {
    UNDELIVERED_FAILED,          /* retried at next_retry_at */
    UNDELIVERED_WAITING,         /* waits for an earlier message of its key */
    UNDELIVERED_HALTED,          /* the message halted the consumer */
    UNDELIVERED_DEAD_LETTER_KEY, /* blocks its key until an operator acts */
    UNDELIVERED_DEAD_LETTER,     /* blocks nothing */
};

const char *undelivered_status_word(enum undelivered_status status);

/** One row to write. Borrowed during the call. */
struct undelivered_entry {
    const struct message *message;
    struct text key; /* .data is NULL if the key is absent or unknown */
    int partition;
    enum undelivered_status status;
    int failure_count;
    const struct failure *failure; /* NULL: the message itself has not failed */
    int64_t next_retry_at; /* retry time of a FAILED row; 0 means at once */
    bool unresolved;
};

/** A row that was read for a retry. Its slices live in the caller's arena. */
struct undelivered_row {
    char id[UUID_TEXT_LEN + 1];
    struct message message;
    bool has_copy;                /* if false, the retry applies nothing */
    const struct failure *damage; /* not NULL: the copy cannot be read */
    struct text key;
    int partition;
    enum undelivered_status status;
    int failure_count;
    struct text reason; /* reason of the last failure; .data is NULL if none */
    const char *class, *trace; /* of that failure; may be NULL */
    bool unresolved;
    bool counted; /* failure_count already includes the coming attempt */
    bool holds;   /* the row is not due, and blocks later rows */
};

/** Whether both rows belong to the same attempt of one keyless message. */
static inline bool undelivered_is_same_message(const struct undelivered_row *a,
                                               const struct undelivered_row *b)
{
    return a->unresolved && b->unresolved &&
           a->message.position == b->message.position &&
           a->failure_count == b->failure_count;
}

/** The row of a message that a page may still read, because an attempt was
 * recorded before the checkpoint reached the message. Its slices live in the
 * caller's arena. */
struct undelivered_recorded {
    char id[UUID_TEXT_LEN + 1];
    int64_t position;
    int partition;
    struct text key;
    enum undelivered_status status;
    int failure_count;
    struct text reason;        /* .data is NULL if the message never failed */
    const char *class, *trace; /* of that failure; may be NULL */
    int64_t next_retry_at;     /* 0: none */
    bool unresolved;
};

/** Reads the rows of messages in (after, upto], in position order. */
enum status undelivered_recorded(struct db *db, const char *consumer_id,
                                 const char *source, int64_t after,
                                 int64_t upto, struct arena *arena,
                                 struct undelivered_recorded **rows,
                                 size_t *count, struct diag *diag) MUST_CHECK;

/** Reads the rows of messages at these positions whose keys are not known, in
 * position order. */
enum status undelivered_keyless(struct db *db, const char *consumer_id,
                                const char *source, const int64_t *positions,
                                size_t npositions, struct arena *arena,
                                struct undelivered_recorded **rows,
                                size_t *count, struct diag *diag) MUST_CHECK;

/** Returns how a row with this status blocks its key. */
enum key_hold undelivered_hold(enum undelivered_status status);

/** Queues the insert of the rows. `arena` holds them until they are sent. */
enum status undelivered_record(struct db *db, const struct names *names,
                               const char *consumer_id, const char *source,
                               const struct undelivered_entry *entries,
                               size_t count, struct uuid_source *ids,
                               int64_t now_us, struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/** Lowers *after until all rows up to it are plain dead letters. The next two
 * functions need not read those. */
enum status undelivered_bound(struct db *db, const char *consumer_id,
                              const char *source, int64_t *after,
                              struct diag *diag) MUST_CHECK;

/** Reads the rows of the owned partitions that can be retried now, in position
 * order. For each key, it ignores DEAD_LETTER rows and stops at the first row
 * that waits for an operator, a restart or a later time. It reads at most
 * `limit` rows or about `byte_limit` bytes of copies, but at least one row.
 * *whole is true if none remain. *behind is true if some keys have later rows
 * that are still blocked. */
enum status undelivered_due(struct db *db, const char *consumer_id,
                            const char *source, const struct leases *leases,
                            bool has_aliases, int64_t after, int64_t now_us,
                            size_t limit, size_t byte_limit,
                            struct arena *arena, struct undelivered_row **rows,
                            size_t *count, bool *whole, bool *behind,
                            struct diag *diag) MUST_CHECK;

/** Finds the next retry time in the owned partitions, or INT64_MAX. */
enum status undelivered_next(struct db *db, const char *consumer_id,
                             const char *source, const struct leases *leases,
                             int64_t after, int64_t *next_us,
                             struct diag *diag) MUST_CHECK;

/** Queues the deletion of the rows with these ids, in one statement. */
enum status undelivered_delete(struct db *db, const struct text *ids,
                               size_t count, struct diag *diag) MUST_CHECK;

/** Reads the message of a row into `arena`. *message stays NULL if the row or a
 * readable copy is missing. */
enum status undelivered_message(struct db *db, const struct names *names,
                                struct text id, struct arena *arena,
                                const struct message **message,
                                struct diag *diag) MUST_CHECK;

/** A row and its new key. */
struct undelivered_moved {
    struct text id, key;
    int partition;
};

/** Queues one statement that makes the rows WAITING rows of their new keys.
 * CONFLICT if a row is gone. `arena` holds the values until they are sent. */
enum status undelivered_move(struct db *db, const struct names *names,
                             const struct undelivered_moved *rows, size_t count,
                             struct arena *arena, struct diag *diag) MUST_CHECK;

/** Queues the change of a row's id, key and partition. */
enum status undelivered_rekey(struct db *db, const char *id,
                              const struct undelivered_moved *to,
                              struct diag *diag) MUST_CHECK;

/** A row whose retry failed, and its new state. */
struct undelivered_failed {
    const char *id;
    const struct undelivered_entry *entry;
};

/** Queues one statement that updates the status, failure count, next retry time
 * and failure of the rows. CONFLICT if a row is gone. `arena` holds the values
 * until they are sent. */
enum status undelivered_fail(struct db *db, const struct names *names,
                             const struct undelivered_failed *rows,
                             size_t count, struct arena *arena,
                             struct diag *diag) MUST_CHECK;

/** Queues the change to DEAD_LETTER_KEY of the rows that wait for these keys'
 * dead letters. */
enum status undelivered_dead_letter_key(struct db *db, const char *consumer_id,
                                        const char *source,
                                        const struct text *keys, size_t count,
                                        struct diag *diag) MUST_CHECK;

/** Queues the change of HALTED rows to FAILED, due now and with their attempts
 * reset. */
enum status undelivered_revive(struct db *db, const char *consumer_id,
                               struct diag *diag) MUST_CHECK;

#endif
