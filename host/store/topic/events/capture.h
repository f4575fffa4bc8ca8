/*
 * Capture topic -- domain events that are published outside the event store.
 * They belong to no aggregate's stream and have their own positions. This
 * module writes them, store/topic/event_page.h reads them, and
 * store/topic/retention.h deletes them.
 */
#ifndef HOST_STORE_TOPIC_EVENTS_CAPTURE_H
#define HOST_STORE_TOPIC_EVENTS_CAPTURE_H

#include "store/topic/events/append.h"

struct capture; /* store/topic/events/capture.c */

enum status capture_open(const char *dialect, const struct names *names,
                         int partitions, struct capture **capture,
                         struct diag *diag) MUST_CHECK;
/** NULL is allowed. */
void capture_close(struct capture *capture);

/** The topic `event-capture`; lives as long as the capture. */
struct topic *capture_topic(struct capture *capture);

/**
 * Writes `count` events inside the caller's transaction, in at most three round
 * trips. It uses each event's `key` and ignores the stream fields. Statuses and
 * *bad are as for append_events.
 */
enum status capture_append(struct capture *capture, struct db *db,
                           const struct append_options *options,
                           const struct append_event *events, size_t count,
                           struct append_result *results, size_t *bad,
                           struct diag *diag) MUST_CHECK;

/** The checks of one event that need no database. */
enum status capture_check(const struct append_event *event,
                          int64_t payload_limit, struct diag *diag) MUST_CHECK;

#endif
