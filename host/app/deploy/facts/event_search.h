/*
 * Event search -- finds a stored event that passes a test, in the caller's
 * transaction. A search may read the whole topic.
 */
#ifndef HOST_APP_DEPLOY_FACTS_EVENT_SEARCH_H
#define HOST_APP_DEPLOY_FACTS_EVENT_SEARCH_H

#include "app/application.h"
#include "store/topic/event_page.h"
#include "store/topic/high_water_mark.h"

/** The caller sets the members before `mark`, and zeroes the rest. */
struct event_search {
    struct application *app;
    const char *topic; /* see progress_can_search */
    struct event_filter filter;
    /* If it is NULL, every event of the filter matches. */
    bool (*matches)(void *arg, const struct message *event);
    void *arg;
    bool skips_closed; /* the filter must name exactly one aggregate */
    struct high_water_mark mark;
    int64_t found; /* the position of the match, or 0 */
    bool skipped;  /* a match in a closed stream */
};

#define EVENT_SEARCH_ALL INT64_MAX

/** Finds the first match in the `span` positions that follow `after`. */
enum status event_search_after(struct event_search *search, int64_t after,
                               int64_t span, struct diag *diag) MUST_CHECK;

/** Finds a match in the last `span` positions, and begins near their end. */
enum status event_search_latest(struct event_search *search, int64_t span,
                                struct diag *diag) MUST_CHECK;

#endif
