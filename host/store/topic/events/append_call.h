/*
 * Append call -- the state of one running append, and the steps that the event
 * store and the capture topic share. All memory comes from the topic's scratch
 * arena. Only this folder includes it.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_APPEND_CALL_H
#define HOST_STORE_TOPIC_EVENTS_APPEND_CALL_H

#include "store/topic/events/append.h"
#include "store/topic/topic_parts.h"

#define APPEND_NOWHERE SIZE_MAX

/** One stream that new events go to. */
struct append_stream {
    struct text aggregate_type;
    struct text aggregate_id;
    size_t table;
    int partition;
    int64_t last; /* sequence number of its last event, -1: none */
    bool read;    /* `last` was read from the table */
    bool closed;  /* its last event is stream.Closed */
};

/** What happens to one event of the call. */
struct append_item {
    bool stored;    /* stored before the call; its result is filled */
    size_t same_as; /* earlier event of the call with this id, or NOWHERE */
    size_t stream;  /* index in `streams`, for a new event of the event store */
    bool closes;    /* the new event closes its stream */
    bool leads;     /* it is the first of its stream in a queued append */
};

struct append_call {
    struct topic *topic;
    struct event_store *store; /* NULL: the capture topic, without streams */
    struct db *db;
    const struct append_options *options;
    const struct append_event *events;
    size_t count;
    struct append_result *results;
    size_t *bad;
    struct append_item *items; /* one per event */
    struct append_stream *streams;
    size_t nstreams;
    size_t nnew;     /* events to write */
    int64_t counter; /* its value if it is locked and was read, or else 0 */
    /* The last aggregate type that was looked up as closable, and the result.
     */
    struct text asked_type;
    bool closable;
};

/**
 * Checks the events, finds those that are already stored, and gives the new
 * ones their ids.
 */
enum status append_call_begin(struct append_call *call,
                              struct diag *diag) MUST_CHECK;

/**
 * Gives the new events their positions and writes them. Events of the event
 * store must already have their sequence numbers.
 */
enum status append_call_write(struct append_call *call,
                              struct diag *diag) MUST_CHECK;

/** The steps of append_call_write. They check the mark and the unique keys on
 * first use, draw the positions, and queue the rows. */
enum status append_call_check(struct append_call *call,
                              struct diag *diag) MUST_CHECK;
enum status append_call_draw(struct append_call *call,
                             struct diag *diag) MUST_CHECK;
enum status append_call_queue(struct append_call *call,
                              struct diag *diag) MUST_CHECK;

static inline bool append_is_new(const struct append_item *item)
{
    return !item->stored && item->same_as == APPEND_NOWHERE;
}

/** The time that is stored for an event of the call. */
static inline int64_t append_time(const struct append_call *call,
                                  const struct append_event *event)
{
    if (event->has_occurred_at)
        return event->occurred_at;
    return event->decided_at != 0 ? event->decided_at : call->options->now_us;
}

/**
 * In append_repeat.c. Finds the events whose caller-supplied id is already
 * stored or occurs earlier in the call, and fills the results of the stored
 * ones. REFUSED if the id belongs to other content.
 */
enum status append_repeat_find(struct append_call *call,
                               struct diag *diag) MUST_CHECK;

/**
 * append_stream.c: groups the new events by stream, reads where each stream
 * ends and gives the events their sequence numbers. REFUSED when an expected
 * sequence number differs, or a stream is closed.
 */
enum status append_stream_number(struct append_call *call,
                                 struct diag *diag) MUST_CHECK;

/** The same without the read: each stream ends where its first event expects.
 */
enum status append_stream_assume(struct append_call *call,
                                 struct diag *diag) MUST_CHECK;

/** After the write. CONFLICT if the events have taken sequence numbers that an
 * archive has freed since the streams were read. */
enum status append_stream_confirm(struct append_call *call,
                                  struct diag *diag) MUST_CHECK;

/** append_next.c: writes a few events of one stream with one round trip each,
 * if they state their sequence numbers or there is only one. *done is false if
 * nothing was written. The general steps then write the events or explain the
 * refusal. */
enum status append_next(struct append_call *call, bool *done,
                        struct diag *diag) MUST_CHECK;

/** Turns the UNIQUE in `diag` into CONFLICT. */
enum status append_call_lost_race(const struct append_call *call,
                                  struct diag *diag);

/** closed_streams.c: lists the streams that the written events close. */
enum status append_closing_list(struct append_call *call,
                                struct diag *diag) MUST_CHECK;

/** Returns the id as text, allocated in `arena`. */
struct text append_id_text(struct arena *arena, const struct uuid *id);

#endif
