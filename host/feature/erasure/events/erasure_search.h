/*
 * Erasure search -- finds the stored events that may be the subject's: by its
 * tag, and in its streams, whose events need not repeat the subject.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_SEARCH_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_SEARCH_H

#include "feature/erasure/erasure_work.h"
#include "model/typed/typed_store.h"
#include "store/topic/event_page.h"

/** Lists distinct events in position order, in the work's arena. REFUSED if the
 * index of tags is incomplete; the list is then still valid. */
enum status erasure_search_store(struct erasure_work *work, bool with_archives,
                                 struct message **events, size_t *count,
                                 struct diag *diag) MUST_CHECK;

typedef enum status (*erasure_event_fn)(void *arg, const struct message *event,
                                        struct diag *diag);

/** Visits everybody's events after a position, and advances it. The
 * events are borrowed. */
enum status erasure_search_all(struct erasure_work *work, const char *topic,
                               const struct event_filter *filter,
                               int64_t *after, erasure_event_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

/** The same for a typed event type. It skips events that cannot be read. */
enum status erasure_search_typed(struct erasure_work *work,
                                 const struct event_type *type,
                                 struct typed_entry *after, erasure_event_fn fn,
                                 void *arg, struct diag *diag) MUST_CHECK;

#endif
