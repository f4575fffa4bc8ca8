/*
 * Chain walk -- counts the hops that led to an event, by following the stored
 * causation ids. A chain begins at a delayed job, or at a cause that is no
 * stored event, such as a deadline.
 */
#ifndef HOST_FEATURE_NOTES_CHAIN_WALK_H
#define HOST_FEATURE_NOTES_CHAIN_WALK_H

#include "app/application.h"

struct chain_walk {
    struct uuid id; /* the next event to read */
    int hops;
    bool ended;
    size_t place,
        misses; /* the next topic or type to search, and those tried */
};

/** Searches one topic or event type for walk->id. */
enum status chain_walk_step(struct chain_walk *walk, struct application *app,
                            struct diag *diag) MUST_CHECK;

#endif
