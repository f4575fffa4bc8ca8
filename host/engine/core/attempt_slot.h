/*
 * Attempt slot -- a page of memory in which a worker shows its supervisor that
 * it is alive, and which message its user code is handling since when. If the
 * worker dies or hangs, the supervisor records a failed attempt for that
 * message (engine/recovery/crash_record.h).
 *
 * The page is a memfd, so it outlives the worker. Readers do not trust its
 * contents. With workers = 0 there is no slot, and every writing function
 * accepts NULL.
 */
#ifndef HOST_ENGINE_CORE_ATTEMPT_SLOT_H
#define HOST_ENGINE_CORE_ATTEMPT_SLOT_H

#include "engine/rows/policy.h"
#include "store/topic/message.h"

#include <stdatomic.h>

/** Bytes to map. A zeroed slot is empty. */
#define ATTEMPT_SLOT_SIZE 4096

/** The value of `after` for a batch of retries or deadlines. */
#define ATTEMPT_RETRY INT64_MIN

/* Maximum bytes of a 255-character column in UTF-8. */
#define ATTEMPT_TEXT_MAX  1020
#define ATTEMPT_TYPE_MAX  32
#define ATTEMPT_WHERE_MAX 160

/** Which of the user's functions runs. */
enum attempt_kind {
    ATTEMPT_HANDLER,  /* a message handler */
    ATTEMPT_KEY,      /* the key function */
    ATTEMPT_ON_ERROR, /* the on_error function */
    ATTEMPT_RESET,    /* the reset function, which has no message */
    ATTEMPT_DEADLINE, /* a deadline handler; the message id is the deadline's */
};

/** The shared page. Only attempt_slot.c uses the fields. `version` is odd while
 * the fields after it are being written. */
struct attempt_slot {
    _Atomic int64_t ticked_at;
    _Atomic int64_t started_at;
    _Atomic uint32_t version;
    _Atomic uint32_t waits;
    _Atomic uint32_t kept_alive; /* set by the supervisor */
    int32_t kind;
    int32_t partition;
    int32_t attempt;
    int64_t position;
    int64_t epoch;
    int64_t after;
    int64_t delay_us, max_delay_us;
    double factor, jitter;
    int32_t attempts;
    uint8_t message_id[16];
    char consumer_id[UUID_TEXT_LEN];
    uint16_t type_len, name_len, source_len, key_len, where_len;
    uint8_t has_key;
    char type[ATTEMPT_TYPE_MAX];
    char name[ATTEMPT_TEXT_MAX];
    char source[ATTEMPT_TEXT_MAX];
    char key[ATTEMPT_TEXT_MAX];
    char where[ATTEMPT_WHERE_MAX];
};

_Static_assert(sizeof(struct attempt_slot) <= ATTEMPT_SLOT_SIZE,
               "the slot is one page");

/** Identifies the consumer that makes the following handler calls. The strings
 * are borrowed during attempt_slot_consumer. */
struct attempt_consumer {
    const char *type, *name, *source;
    const char *id; /* the consumer's row id, UUID_TEXT_LEN characters */
    int64_t epoch;
    int64_t after; /* position before the page, or ATTEMPT_RETRY */
    struct retry_policy retry;
};

/** One call of a user function. Borrowed during attempt_slot_start. */
struct attempt_call {
    enum attempt_kind kind;
    const struct message *message; /* for ATTEMPT_RESET, any message */
    struct text key;               /* if .data is NULL, there is no key */
    int partition;
    int attempt; /* from 1; ON_ERROR: the number of failures */
    /* Location of the function, such as "handlers/x.lua:12"; NULL if
     * unknown. */
    const char *where;
};

/** The worker's side; `slot` may be NULL. The main loop ticks between steps and
 * while it waits. */
void attempt_slot_tick(struct attempt_slot *slot);
void attempt_slot_consumer(struct attempt_slot *slot,
                           const struct attempt_consumer *consumer);
void attempt_slot_start(struct attempt_slot *slot,
                        const struct attempt_call *call);
void attempt_slot_end(struct attempt_slot *slot);
/** Marks the call as waiting for the database, which has its own time limit. */
void attempt_slot_wait(struct attempt_slot *slot, bool waits);

/** These return the monotonic time of the last tick and of the start of the
 * current call, or 0 if there is no tick or call. */
int64_t attempt_slot_ticked_at(const struct attempt_slot *slot);
int64_t attempt_slot_started_at(const struct attempt_slot *slot);
/** Whether the worker says that its call waits for the database. */
bool attempt_slot_waits(const struct attempt_slot *slot);

/** The supervisor sets this flag once it sends the instance's heartbeats. */
void attempt_slot_keep_alive(struct attempt_slot *slot);
bool attempt_slot_is_kept_alive(const struct attempt_slot *slot);

/** A validated copy of the slot. Texts end with a NUL. */
struct attempt {
    int64_t started_at;
    enum attempt_kind kind;
    char consumer_id[UUID_TEXT_LEN + 1];
    char type[ATTEMPT_TYPE_MAX + 1];
    char name[ATTEMPT_TEXT_MAX + 1];
    char source[ATTEMPT_TEXT_MAX + 1];
    int64_t epoch;
    int64_t after;
    struct retry_policy retry;
    int64_t position;
    struct uuid message_id;
    int partition;
    int attempt;
    bool has_key;
    char key[ATTEMPT_TEXT_MAX + 1];
    char where[ATTEMPT_WHERE_MAX + 1];
};

/** False if no call is running, if the slot keeps changing because the worker
 * is making progress, or if its contents are invalid. The result is final once
 * the worker has exited. */
bool attempt_slot_read(const struct attempt_slot *slot,
                       struct attempt *attempt);

#endif
