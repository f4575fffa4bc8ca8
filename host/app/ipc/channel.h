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
#include "base/digest.h"
#include "base/status.h"
#include "base/text.h"
#include "base/uuid.h"

#include <stdbool.h>
#include <stdint.h>

enum channel_side { CHANNEL_SUPERVISOR, CHANNEL_WORKER };

enum channel_type {
    /* Sent by a worker. Each comment gives the meaning and, after the
     * semicolon, the contents of the message's number and text. */
    CHANNEL_READY = 1,   /* running; 0, masked database URL */
    CHANNEL_FAILED = 2,  /* exiting; enum status, reason */
    CHANNEL_STOPPED = 3, /* released everything and is exiting */
    CHANNEL_RELEASE = 4, /* its release has changed; 0, struct channel_report */
    /* A reload has ended; enum status. The fields are "switched" or nothing,
     * the changes or the error, and the plan as JSON. */
    CHANNEL_OUTCOME = 5,
    CHANNEL_LOADED = 6, /* a script check succeeded */
    CHANNEL_ERROR = 7,  /* database unavailable; enum status, reason */
    CHANNEL_WELL = 8,   /* database available again */
    CHANNEL_WROTE = 9,  /* appended messages; the set of marks that it moved */
    /* From the supervisor. */
    CHANNEL_STOP = 16, /* finish the current batch and exit */
    CHANNEL_WAKE = 17, /* poll now; the set of marks that have moved */
    CHANNEL_POLL = 18, /* read the releases now */
    CHANNEL_HAD = 19,  /* the host has had these files; 0, their digests */
    CHANNEL_NOTE = 20, /* other files; 1 if they wait, why they were refused */
    /* The host's files; `since` of struct candidate. The fields are the host's
     * id, the digest and the bundle. A worker waits for it before it starts. */
    CHANNEL_FILES = 21,
    CHANNEL_RELOAD = 22, /* deploy; 1 for --accept, the bundle */
};

#define CHANNEL_HEAD       4
#define CHANNEL_BODY_MIN   9           /* type and number */
#define CHANNEL_TEXT_MAX   (64 * 1024) /* from a worker */
#define CHANNEL_BUNDLE_MAX (512 * 1024 * 1024)

struct channel_message {
    enum channel_type type;
    int64_t number;
    struct text text; /* UTF-8, unless it is a bundle or a report */
};

/** See struct host_release_report. A missing text is empty. */
struct channel_report {
    int64_t number, since;
    size_t consumers;
    size_t readers; /* the consumers that read a topic */
    int ready;
    char id[UUID_TEXT_LEN + 1], offer[UUID_TEXT_LEN + 1];
    char digest[DIGEST_LEN + 1], files[DIGEST_LEN + 1];
    char standby[DIAG_MESSAGE_SIZE], refusal[DIAG_MESSAGE_SIZE];
    char code[32]; /* of the refusal */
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

/** Fields end with a zero byte. Only the last one of a text may contain such
 * bytes, and it has no end mark. */
void channel_add_field(struct buffer *text, struct text field);
/** Removes the first field from `rest`. */
struct text channel_field(struct text *rest);

/** Reads the text of a CHANNEL_RELEASE, and terminates its strings. */
void channel_report_read(struct text text, struct channel_report *report);

#endif
