/*
 * Inbox source -- an inbox's pause, its lag, and the cursors of its reader.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_SOURCE_H
#define HOST_FEATURE_INBOX_INBOX_SOURCE_H

#include "feature/inbox/inbox.h"

struct inbox_source {
    int64_t paused_at;   /* 0: not paused */
    int64_t lag;         /* -1: unknown */
    int64_t measured_at; /* 0: never */
    bool stored;         /* the inbox has a row */
};

enum status inbox_source_read(const struct inbox_env *env, const char *inbox,
                              struct inbox_source *out,
                              struct diag *diag) MUST_CHECK;
enum status inbox_source_paused(const struct inbox_env *env, const char *inbox,
                                bool *paused, struct diag *diag) MUST_CHECK;

/** Whether the two inboxes would split one source between them. */
bool inbox_source_is_shared(const struct inbox_declaration *a,
                            const struct inbox_declaration *b);
enum inbox_overlap { INBOX_OTHER_SOURCE, INBOX_SAME_SOURCE, INBOX_SAME_GROUP };
/** Compares the inbox with the address in a stored cursor. */
enum inbox_overlap inbox_source_overlap(const struct inbox_declaration *inbox,
                                        struct text address);
/** REFUSED if another inbox has cursors for the same source and group. */
enum status inbox_source_check_group(const struct inbox_env *env,
                                     const struct inbox_declaration *inbox,
                                     struct diag *diag) MUST_CHECK;

/** inbox_source_pause and inbox_source_report use the open transaction, or
 * their own. A `paused_at` of 0 resumes the inbox. */
enum status inbox_source_pause(const struct inbox_env *env, const char *inbox,
                               int64_t paused_at, struct diag *diag) MUST_CHECK;
enum status inbox_source_report(const struct inbox_env *env, const char *inbox,
                                int64_t lag, struct diag *diag) MUST_CHECK;

/** The cursors are allocated in `arena`. */
enum status inbox_source_read_cursors(const struct inbox_env *env,
                                      const struct inbox_declaration *inbox,
                                      struct arena *arena,
                                      struct connector_cursor **cursors,
                                      size_t *count,
                                      struct diag *diag) MUST_CHECK;
/** Queues the batch's cursors in the open transaction. */
enum status inbox_source_queue_cursors(const struct inbox_env *env,
                                       const struct inbox_batch *batch,
                                       struct diag *diag) MUST_CHECK;
/** Stores the cursors of a batch without messages, in a transaction of its own.
 */
enum status inbox_source_store_cursors(const struct inbox_env *env,
                                       const struct inbox_batch *batch,
                                       struct diag *diag) MUST_CHECK;

#endif
