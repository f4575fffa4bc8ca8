/*
 * Inbox -- stores each received message once, as an event or a dead letter.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_H
#define HOST_FEATURE_INBOX_INBOX_H

#include "base/log.h"
#include "base/telemetry/telemetry.h"
#include "driver/net/connector.h"
#include "engine/rows/failure.h"
#include "model/inbox_declaration.h"
#include "model/publish/hlc.h"
#include "store/topic/events/capture.h"

/** The user's code. Any failure refuses the message. */
struct inbox_code {
    /** Appends the result of `map` as a JSON object, or nothing to ignore the
     * message. Fills `trace` if it fails. */
    enum status (*map)(void *self, const char *inbox,
                       const struct inbox_input *input, struct buffer *out,
                       char trace[FAILURE_TRACE_SIZE], struct diag *diag);
    /** Checks the event against the declared types and aggregates. */
    enum status (*check)(void *self, struct append_event *event,
                         struct diag *diag);
    void *self;
};

/** Shared by all inboxes. Everything is borrowed. */
struct inbox_env {
    struct db *db;
    const struct names *names;
    struct event_store *store;
    struct capture *capture;
    struct append_options append;
    struct hlc *hlc;
    const struct clock *clock;
    const struct log *log;
    struct telemetry telemetry;
    struct inbox_code code;
};

enum inbox_outcome {
    INBOX_STORED,
    INBOX_DUPLICATE,
    INBOX_EXPIRED, /* a request whose sender has stopped waiting */
    INBOX_IGNORED, /* `map` returned nothing */
    INBOX_REFUSED,
    INBOX_OUTCOMES
};

const char *inbox_outcome_word(enum inbox_outcome outcome);

#define INBOX_REASON_SIZE 1000

struct inbox_item {
    const struct wire_message *message;
    enum inbox_outcome outcome;
    const char *reason; /* REFUSED only */
    const char *trace;  /* NULL unless `map` failed */
    bool by_database;   /* the reason quotes the database */
    /* set unless the outcome is REFUSED or IGNORED */
    struct uuid id; /* id of the message's row in INBOX */
    struct cloudevent attributes;
    struct append_event event;
    int64_t expires_at;
};

struct inbox_batch {
    const struct inbox_declaration *inbox;
    const struct wire_message *messages;
    size_t count;
    /* Ids of the dead letters that are retried; NULL for new messages. */
    const struct uuid *retried;
    struct arena *arena; /* holds the results */
    /** Cursors to store in the same transaction as the batch's last message. */
    const struct connector_cursor *cursors;
    size_t cursor_count;
    /* results */
    struct inbox_item *items;
    size_t taken; /* at least 1; fewer than `count` if `map` is slow, or if the
                   * database refuses one of the messages */
};

/**
 * Stores the first `taken` messages in one transaction of its own. Refused
 * messages become dead letters, except in an HTTP inbox. A message also counts
 * as refused if the database rejects it while accepting other messages. The
 * statuses are the database's, and the call can be repeated after any failure.
 */
enum status inbox_accept(const struct inbox_env *env, struct inbox_batch *batch,
                         struct diag *diag) MUST_CHECK;

/** Forgets up to `limit` message ids that are older than `keep_us`. */
enum status inbox_expire(const struct inbox_env *env, int64_t keep_us,
                         int64_t limit, bool *more,
                         struct diag *diag) MUST_CHECK;

#endif
