/*
 * Erasure archives -- an erasure cannot change an archive file. It names the
 * files that may hold its subject, and a restore applies it to their events.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_ARCHIVES_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_ARCHIVES_H

#include "app/application.h"
#include "store/topic/events/archived_events.h"

struct erasure_work; /* feature/erasure/erasure_work.h */

struct erasure_stream {
    struct text type, id;
    bool by_number; /* only its id, a number, points to the subject */
};

/** REFUSED if a file may hold one of the subject's events. `streams` are those
 * that the search has read. The transaction must hold archived_streams_hold. */
enum status erasure_archives_check(struct erasure_work *work,
                                   const struct erasure_stream *streams,
                                   size_t count, bool tagged,
                                   struct diag *diag) MUST_CHECK;

/** Events of a file, of which the absent ones are about to be restored. */
struct erasure_restore {
    struct message *events;
    const struct archived_trace *traces;
    size_t count;
    struct arena *arena;
    bool trial; /* nothing is written */
    /* results */
    int64_t erased;  /* they were rewritten */
    int64_t altered; /* the file has an erasure that the database lacks */
};

/** Rewrites the events, in the caller's transaction, for each request that has
 * erased or missed them. It records the erased and the altered ones, and then
 * needs the tables of erasures. REFUSED if an event cannot be erased. */
enum status erasure_archives_apply(struct application *app,
                                   struct erasure_restore *restore,
                                   struct diag *diag) MUST_CHECK;

/** Reports the subject's events that a file has brought back already erased.
 * The database's other tables may hold their values. */
enum status erasure_archives_report(struct erasure_work *work,
                                    struct diag *diag) MUST_CHECK;

#endif
