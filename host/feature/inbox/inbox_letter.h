/*
 * Inbox letter -- refused messages, kept byte for byte so that they can be
 * retried. The id is a digest of the message, so a redelivery adds no letter.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_LETTER_H
#define HOST_FEATURE_INBOX_INBOX_LETTER_H

#include "driver/db/search.h"
#include "feature/inbox/inbox.h"

struct inbox_letter {
    struct uuid id, arrival;
    const char *inbox, *reason;
    const char *trace; /* may be NULL */
    int64_t size;      /* size of the body in bytes */
    int64_t received_at;
};

struct inbox_letters {
    struct inbox_letter *items;
    size_t count;
    bool more;
};

struct inbox_letter_filter {
    const char *inbox, *id; /* NULL: any */
    /* matches text in the reason, and the time of arrival */
    struct search search;
    /* Start after this `arrival`; zero: from the first letter. */
    struct uuid after;
    size_t limit;
};

/** Counts the matching letters, ignoring `after` and `limit`. */
enum status inbox_letter_total(const struct inbox_env *env,
                               const struct inbox_letter_filter *filter,
                               int64_t *total, struct diag *diag) MUST_CHECK;

/** In the open transaction, stores the batch's refused messages, and deletes
 * the letters of retried messages that were not refused. */
enum status inbox_letter_write(const struct inbox_env *env,
                               const struct inbox_batch *batch, int64_t now_us,
                               struct diag *diag) MUST_CHECK;

/** Lists letters in order of arrival, into `arena`. */
enum status inbox_letter_list(const struct inbox_env *env,
                              const struct inbox_letter_filter *filter,
                              struct arena *arena, struct inbox_letters *out,
                              struct diag *diag) MUST_CHECK;

/** Reads a letter's message into `arena`. The body is TEXT_NONE if the letter
 * no longer exists. */
enum status inbox_letter_read(const struct inbox_env *env,
                              const struct inbox_letter *letter,
                              struct arena *arena, struct wire_message *out,
                              struct diag *diag) MUST_CHECK;

/** Queues the deletion in the open transaction. */
enum status inbox_letter_delete(const struct inbox_env *env, struct uuid id,
                                struct diag *diag) MUST_CHECK;

#endif
