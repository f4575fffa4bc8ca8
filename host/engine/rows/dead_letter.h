/*
 * Dead letter -- an undelivered message as an operator sees it: one message for
 * one key. A message with unknown keys has rows in several partitions but
 * counts as one dead letter. This module only reads.
 */
#ifndef HOST_ENGINE_ROWS_DEAD_LETTER_H
#define HOST_ENGINE_ROWS_DEAD_LETTER_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "driver/db/search.h"
#include "store/topic/message.h"

/**
 * Selects dead letters; every field that is set must match. Unless id, position
 * or status is set, messages that only wait for another one are excluded.
 */
struct dead_letter_filter {
    const char *consumer_id; /* NULL matches any consumer */
    const char *id;          /* row id or message id, in lower case */
    int64_t position;        /* 0: any */
    const char *type;        /* message type */
    const char *key;
    const char *error;       /* substring of the reason */
    const char *status;      /* FAILED, DEAD_LETTER ... */
    int64_t recorded_before; /* 0: any time */
    int64_t recorded_after;
    struct search search; /* text to find in the key, type and reason, and a
                             range of recording times */
    /* Lists only the dead letters that follow this one; may be NULL. */
    const struct letter *after;
};

struct dead_letter_row {
    const char *id;
    int partition;
};

struct letter {
    const char *consumer_id;
    const char *consumer_type;
    const char *consumer;
    const char *source;
    int64_t position;
    struct text key;
    bool unresolved;
    const char *status;
    int64_t failures;
    int64_t
        next_retry_at; /* 0 if the retry is due at once or there is no retry */
    int64_t recorded_at;
    const char *reason; /* NULL: the message itself has not failed */
    /* Set only with DEAD_LETTER_WHOLE; may be NULL. */
    const char *class, *trace;
    const char *type;       /* message type; "" if unknown */
    struct uuid message_id; /* set with the type */
    /* The message, set only with DEAD_LETTER_WHOLE. Position 0 means that there
     * is no readable copy. */
    struct message message;
    /* The undelivered rows. There are several if the message's keys are
     * unknown. */
    struct dead_letter_row *rows;
    size_t nrows;
};

struct letters {
    struct letter *items;
    size_t count;
    int64_t total; /* number of matches, ignoring the limit */
    bool more;     /* more matches follow the items */
};

enum dead_letter_detail {
    DEAD_LETTER_BARE,  /* without type and message */
    DEAD_LETTER_TYPE,  /* with the type and id only */
    DEAD_LETTER_WHOLE, /* everything */
};

/** Reads the first `limit` dead letters into `arena`, ordered by consumer and
 * position. */
enum status dead_letters_read(struct db *db,
                              const struct dead_letter_filter *filter,
                              size_t limit, enum dead_letter_detail detail,
                              struct arena *arena, struct letters *letters,
                              struct diag *diag) MUST_CHECK;

/** A range of positions of one consumer and topic. Strings are borrowed. */
struct dead_letter_span {
    const char *consumer_id;
    const char *source;
    int64_t after, through; /* positions */
};

/** Shortens a span to about `rows` rows with the status `word` (NULL: any). It
 * never splits the rows of one message. */
enum status dead_letter_span_cut(struct db *db, struct dead_letter_span *span,
                                 const char *word, int64_t rows,
                                 struct diag *diag) MUST_CHECK;

/** Reads a span's dead letters by position. Ignores filter->consumer_id. */
enum status dead_letter_span_read(struct db *db,
                                  const struct dead_letter_filter *filter,
                                  const struct dead_letter_span *span,
                                  enum dead_letter_detail detail,
                                  struct arena *arena, struct letters *letters,
                                  struct diag *diag) MUST_CHECK;

/** Appends the dead letter's row ids at ids[count]. Returns the new count. */
size_t dead_letter_ids(const struct letter *letter, struct text *ids,
                       size_t count);

/** Whether the message itself failed, rather than waiting for another one. */
bool dead_letter_failed(const struct letter *letter);

#endif
