/*
 * Channel -- frames between the supervisor and one worker, over a socket pair.
 *
 * A frame is the body's length (4 bytes) and the body: a type (1 byte), a
 * number (8 bytes) and a text. Integers are little-endian. Each side accepts
 * only the types that the other may send, with the number and text within that
 * type's bounds. A script may have gained access to the worker's end, so its
 * data is untrusted.
 */
#ifndef HOST_APP_IPC_CHANNEL_H
#define HOST_APP_IPC_CHANNEL_H

#include "base/buffer.h"
#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>

enum channel_side { CHANNEL_SUPERVISOR, CHANNEL_WORKER };

enum channel_type {
    /* Sent by a worker. Each comment gives the meaning and, after the
     * semicolon, the contents of the message's number and text. */
    CHANNEL_READY = 1,   /* running; consumer count, masked database URL */
    CHANNEL_FAILED = 2,  /* exiting; enum status, reason */
    CHANNEL_STOPPED = 3, /* released everything and is exiting */
    /* The worker runs the ordered scripts. The number is 1 if unchanged scripts
     * took consumers back from a later deployment. The text is a line with
     * the plan as JSON, the version, and a note for the operator. */
    CHANNEL_SWITCHED = 4,
    CHANNEL_KEPT = 5,   /* kept the old scripts; enum status, plan, reason */
    CHANNEL_LOADED = 6, /* a script check succeeded */
    CHANNEL_ERROR = 7,  /* database unavailable; enum status, reason */
    CHANNEL_WELL = 8,   /* database available again */
    CHANNEL_WROTE = 9,  /* appended messages; the set of marks that it moved */
    /* From the supervisor. */
    CHANNEL_STOP = 16, /* finish the current batch and exit */
    CHANNEL_WAKE = 17, /* poll now; the set of marks that have moved */
    /*
     * Switch to a script version. The number holds enum channel_switch flags
     * (first worker to switch, accept changed declarations), and the text is
     * the version's place in the script store. In the message to the first
     * worker, the instance ids of all workers follow, one per line.
     */
    CHANNEL_SWITCH = 18,
};

enum channel_switch {
    CHANNEL_SWITCH_FIRST = 1 << 0,
    CHANNEL_SWITCH_ACCEPT = 1 << 1,
    CHANNEL_SWITCH_AGAIN = 1 << 2, /* the scripts are unchanged */
    CHANNEL_SWITCH_ALL = CHANNEL_SWITCH_FIRST | CHANNEL_SWITCH_ACCEPT |
                         CHANNEL_SWITCH_AGAIN,
};

#define CHANNEL_HEAD     4
#define CHANNEL_BODY_MIN 9 /* type and number */
#define CHANNEL_TEXT_MAX (64 * 1024)

struct channel_message {
    enum channel_type type;
    int64_t number;
    struct text text; /* UTF-8 */
};

/** Received bytes that are not parsed yet. Starts as all zeros. */
struct channel_reader {
    struct buffer bytes;
    size_t start; /* offset of the first unread byte */
};

/** Appends a frame. The message must be valid for the sender's side. A text
 * that is too long is truncated. */
void channel_write(struct buffer *out, const struct channel_message *message);

/** Sends one frame, waiting until there is room. LOST when the other side is
 * gone. */
enum status channel_send(int fd, const struct channel_message *message,
                         struct diag *diag) MUST_CHECK;

/** Sends a frame without text, unless there is no room or no receiver. */
void channel_hint(int fd, enum channel_type type, int64_t number);

/** Adds received bytes. */
void channel_reader_add(struct channel_reader *reader, const void *bytes,
                        size_t len);

/**
 * Reads the next message from `from`; *found is false if none is complete. Its
 * text is valid until the next call with this reader. INVALID if the sender
 * broke the protocol, after which nothing more can be read.
 */
enum status channel_reader_next(struct channel_reader *reader,
                                enum channel_side from,
                                struct channel_message *message, bool *found,
                                struct diag *diag) MUST_CHECK;

void channel_reader_free(struct channel_reader *reader);

#endif
