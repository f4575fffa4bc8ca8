/*
 * Inbox progress -- the time up to which an inbox has read its broker, shared
 * with other workers. It is a second row of INBOX_STATE, named "NAME#read", so
 * that it needs no new table or column.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_PROGRESS_H
#define HOST_FEATURE_INBOX_INBOX_PROGRESS_H

#include "feature/inbox/inbox.h"

/** The times are 0 if unknown. */
struct inbox_progress {
    /* all messages that had arrived by this time are stored */
    int64_t read_through;
    int64_t received_at; /* time of the last message */
};

/** Runs its own transaction. */
enum status inbox_progress_write(const struct inbox_env *env, const char *inbox,
                                 int64_t read_through,
                                 struct diag *diag) MUST_CHECK;

enum status inbox_progress_read(const struct inbox_env *env, const char *inbox,
                                struct inbox_progress *progress,
                                struct diag *diag) MUST_CHECK;

#endif
