/*
 * Type scan -- answers many questions of the form "is there such an event up to
 * this position?" in one pass.
 */
#ifndef HOST_APP_DEPLOY_FACTS_TYPE_SCAN_H
#define HOST_APP_DEPLOY_FACTS_TYPE_SCAN_H

#include "app/application.h"
#include "store/topic/event_page.h"

enum type_scan_answer { TYPE_SCAN_ABSENT, TYPE_SCAN_UNKNOWN, TYPE_SCAN_FOUND };

/** The caller sets the members before `arena`, and zeroes the rest. It frees
 * the arena. */
struct type_scan {
    struct application *app;
    int64_t limit; /* the last position to read; 0 only collects questions */
    struct arena arena;
    struct type_question *questions;
    size_t count;
};

/** Searches for the types and aggregates of `filter`, which must name a type.
 * Earlier questions about the source are answered in the same pass. The answer
 * is UNKNOWN if it lies beyond the limit. It runs in the caller's transaction.
 */
enum status type_scan_ask(struct type_scan *scan, const char *source,
                          const struct event_filter *filter, int64_t upto,
                          enum type_scan_answer *answer,
                          struct diag *diag) MUST_CHECK;

#endif
