/*
 * Event personal -- the members of an event type that hold personal data, and
 * the values that replace them when their subject is forgotten.
 */
#ifndef HOST_MODEL_EVENT_PERSONAL_H
#define HOST_MODEL_EVENT_PERSONAL_H

#include "base/arena.h"

/** In a replacement, this text stands for a token that differs by subject. */
#define PERSONAL_TOKEN     "{token}"
#define PERSONAL_TOKEN_LEN 16

struct personal_member {
    struct text path;        /* member names, separated by dots */
    struct text replacement; /* JSON */
};

struct personal_members {
    const struct personal_member *items;
    size_t count;
};

struct personal_revision {
    int revision;
    struct personal_members erase;
};

struct event_personal {
    /* The subject's tag and the member that holds it. Both are TEXT_NONE in a
     * type that only lists `revisions`. */
    struct text subject, member;
    bool stream; /* the stream's id is the subject; `member` is TEXT_NONE */
    struct personal_members erase, metadata;
    const struct personal_revision *revisions;
    size_t nrevisions;
};

/** One event as handlers see it, after its upcast. */
struct event_part {
    struct text type, payload;
};

/** Returns the member's replacement with each PERSONAL_TOKEN filled in. */
struct text event_personal_replacement(const struct personal_member *member,
                                       const char *token, struct arena *arena);

#endif
