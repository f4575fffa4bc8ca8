/*
 * Trace book -- the lines of a trace (front/kit/trace.h), in one block for each
 * message. Its size is bounded. Any thread may add lines.
 */
#ifndef HOST_FRONT_KIT_TRACE_BOOK_H
#define HOST_FRONT_KIT_TRACE_BOOK_H

#include "base/uuid.h"

#include <pthread.h>
#include <stdbool.h>

enum trace_tone {
    TRACE_PLAIN,
    TRACE_TITLE,
    TRACE_FAINT,
    TRACE_WARNING,
    TRACE_ERROR,
    /* These two hold the place of a line that may follow. */
    TRACE_UNCOMMITTED, /* any other line of its subject replaces it */
    TRACE_AWAITED,     /* any other line of its owner replaces it */
};

/** Each string but `text` may be NULL. */
struct trace_line {
    enum trace_tone tone;
    const char *text;
    const char *owner;   /* the name of a consumer */
    const char *subject; /* the consumer and its key */
    const char *key;     /* a later line with this key replaces the line */
};

struct trace_block {
    struct uuid id;
    char *title; /* NULL: its line belongs to no message */
    struct trace_line *lines;
    size_t count, omitted;
    size_t burst; /* the number of the burst that began it */
};

struct trace_book {
    pthread_mutex_t lock;
    size_t burst_max;  /* further messages of a burst get no block */
    size_t blocks_max; /* further blocks displace the oldest */
    struct trace_block *blocks;
    size_t count;
    size_t dropped; /* displaced blocks */
    size_t section; /* earlier blocks receive no more lines */
    size_t burst, nmessages, bytes;
    bool overflowed; /* the burst had too many messages */
};

void trace_book_open(struct trace_book *book, size_t burst_max,
                     size_t blocks_max);
void trace_book_close(struct trace_book *book);

/** Whether the message has a block, or could get one. */
bool trace_book_admits(struct trace_book *book, const struct uuid *id);

/** Starts the block of a message, unless it has one. False if the burst is
 * full, unless `always` is set. */
bool trace_book_begin(struct trace_book *book, const struct uuid *id,
                      const char *title, bool always);

/** Copies a line to a message's block, or returns false if there is none. */
bool trace_book_put(struct trace_book *book, const struct uuid *id,
                    struct trace_line line);

/** Removes the subject's TRACE_PLAIN lines from a message's block. */
void trace_book_retract(struct trace_book *book, const struct uuid *id,
                        const char *subject);

/** Adds a line that belongs to no message. */
void trace_book_add(struct trace_book *book, enum trace_tone tone,
                    const char *text);

/** Adds to the bytes of states that the burst has compared. Returns false once
 * they exceed the limit. */
bool trace_book_spend(struct trace_book *book, size_t bytes);

/** Starts a new burst. Returns whether the last one had too many messages. */
bool trace_book_end_burst(struct trace_book *book);

/** Lets later messages reuse the ids of earlier ones. `text` separates them. */
void trace_book_divide(struct trace_book *book, const char *text);

/** Calls `fn`, which may be NULL, with the book locked. With `clears`, it then
 * empties the book. */
void trace_book_read(struct trace_book *book,
                     void (*fn)(void *arg, const struct trace_book *book),
                     void *arg, bool clears);

#endif
