/*
 * Append -- writes events inside the caller's transaction, and gives each its
 * id, sequence number, partition and position.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_APPEND_H
#define HOST_STORE_TOPIC_EVENTS_APPEND_H

#include "base/uuid.h"
#include "driver/db/db.h"
#include "store/topic/events/append_job.h"
#include "store/topic/events/event_store.h"

enum append_expect { APPEND_ANY, APPEND_NONE, APPEND_AT };

/** One event to write. Slices are borrowed for the call. The aggregate and the
 * expectation apply to the event store, and the key to the capture topic
 * (store/topic/events/capture.h). */
struct append_event {
    struct text aggregate_type; /* 1 to 255 characters, no NUL */
    struct text aggregate_id;   /* 1 to 255 characters, no NUL */
    struct text key;      /* 1 to 255 characters, no NUL; .data may be NULL */
    struct text type;     /* 1 to 255 characters, no NUL */
    struct text payload;  /* any JSON value */
    struct text metadata; /* a JSON object; .data may be NULL */
    bool checked;         /* payload and metadata already passed json_check */
    int revision;         /* 0 unless given */
    bool has_revision;    /* false: use the newest declared revision, if any */
    bool exported;        /* it says that it comes from `events --export` */
    bool as_stored;       /* its fields are not checked against the scripts */
    bool has_id;
    bool id_chosen;   /* by append_choose_id */
    struct uuid id;   /* a UUIDv7 is generated unless has_id */
    uint64_t id_tail; /* unless 0, the last 56 bits of that UUIDv7 */
    bool has_occurred_at;
    int64_t occurred_at;
    int64_t decided_at; /* unless 0, it replaces append_options.now_us */
    int occurred_nanos; /* stored only for typed events */
    /** Checked against the stream just before this event, including earlier
     * events of the same call. APPEND_NONE requires an empty stream. */
    enum append_expect expect;
    int64_t expected;      /* APPEND_AT: the stream's last sequence number */
    struct append_job job; /* refused unless the event is typed */
};

struct append_result {
    struct uuid id;
    int64_t sequence;
    int64_t position;
    int64_t occurred_at;
    bool repeated; /* already stored, with the same content */
};

struct append_options {
    struct uuid_source *ids;
    int64_t now_us;
    int64_t payload_limit; /* bytes, limits.payload */
    bool notify;           /* wake waiting hosts; see store/topic/notify.h */
    bool tags_locked;      /* the caller has locked the tags of all events */
    bool counter_locked;   /* the caller has locked the position counter */
    bool any_content; /* a stored id is a repeat even if the content differs */
};

/**
 * Writes `count` events. The number of round trips depends on the number of
 * aggregate types, not on `count`.
 *
 * INVALID if a field is too long, has a NUL or is not JSON (with the offset).
 * REFUSED if the expected sequence number differs (naming both), if an id is
 * stored with other content, if a stream is closed, or if the topic ends below
 * its high-water mark. CONFIG if the table lacks a unique key. CONFLICT if
 * another writer won a race. On failure, *bad is the index of the faulty event,
 * or `count` if there is none, and the caller must roll back.
 */
enum status append_events(struct event_store *store, struct db *db,
                          const struct append_options *options,
                          const struct append_event *events, size_t count,
                          struct append_result *results, size_t *bad,
                          struct diag *diag) MUST_CHECK;

/** Generates the event's id before its append. Unlike a given id, it is known
 * to be new. */
void append_choose_id(struct append_event *event, struct uuid_source *ids,
                      int64_t now_us);

/** The checks of one event that need no database. */
enum status append_check(const struct append_event *event,
                         int64_t payload_limit, struct diag *diag) MUST_CHECK;

#endif
