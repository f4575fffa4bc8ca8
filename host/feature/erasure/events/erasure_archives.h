/*
 * Erasure archives -- an erasure cannot change an archive file. It names the
 * files that may hold its subject, and a restore applies it to their events.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_ARCHIVES_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_ARCHIVES_H

#include "app/application.h"

struct erasure_work; /* feature/erasure/erasure_work.h */

struct erasure_stream {
    struct text type, id;
};

/** REFUSED if a file may hold one of the subject's events. `streams` are those
 * that the search has read. The transaction must hold archived_streams_hold. */
enum status erasure_archives_check(struct erasure_work *work,
                                   const struct erasure_stream *streams,
                                   size_t count, bool tagged,
                                   struct diag *diag) MUST_CHECK;

/** Rewrites events that are about to be restored, in the caller's transaction,
 * for each request that has missed them. Sets *erased to the number of changes.
 * REFUSED if an event cannot be erased. */
enum status erasure_archives_apply(struct application *app,
                                   struct message *events, size_t count,
                                   struct arena *arena, int64_t *erased,
                                   struct diag *diag) MUST_CHECK;

#endif
