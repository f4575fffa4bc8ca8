/*
 * Erasure search -- finds the stored events that may be the subject's: by its
 * tag, and in its streams, whose events need not repeat the subject.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_SEARCH_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_SEARCH_H

#include "feature/erasure/erasure_work.h"
#include "store/topic/event_page.h"

/** Lists distinct events in position order, in the work's arena, and notes
 * whose their streams are. REFUSED if the index of tags is incomplete; the list
 * is then still valid. */
enum status erasure_search_store(struct erasure_work *work, bool with_archives,
                                 struct message **events, size_t *count,
                                 struct diag *diag) MUST_CHECK;

/** Marks each of the subject's keys that is a number as ambiguous, unless it is
 * the id of a stream, and all streams and captured events with it are the
 * subject's. */
enum status erasure_search_numbers(struct erasure_work *work,
                                   struct diag *diag) MUST_CHECK;

/** Lists the aggregate types of all event tables, in the work's arena. */
enum status erasure_search_types(struct erasure_work *work,
                                 struct erasure_names *types,
                                 struct diag *diag) MUST_CHECK;

typedef enum status (*erasure_event_fn)(void *arg, const struct message *event,
                                        struct diag *diag);

/** Visits everybody's events of a topic. They are borrowed. */
enum status erasure_search_all(struct erasure_work *work, const char *topic,
                               const struct event_filter *filter,
                               erasure_event_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

#endif
