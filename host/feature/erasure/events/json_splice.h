/*
 * JSON splice -- finds values in checked JSON and replaces them, leaving every
 * other byte unchanged.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_JSON_SPLICE_H
#define HOST_FEATURE_ERASURE_EVENTS_JSON_SPLICE_H

#include "base/arena.h"
#include "base/json.h"

typedef void (*json_splice_fn)(void *arg, struct json_value value);

/** Visits the members of an object or the items of an array. */
void json_splice_children(struct json_value value, json_splice_fn fn,
                          void *arg);

/** The same with the names of members. An item's name is TEXT_NONE. */
void json_splice_parts(struct json_value value,
                       void (*fn)(void *arg, struct text name,
                                  struct json_value part),
                       void *arg);

/** Visits the scalars in a value, or the value itself if it is one. */
void json_splice_leaves(struct json_value value, json_splice_fn fn, void *arg);

/** Visits the values at a path of member names, which are separated by dots. A
 * path that reaches an array continues in each item. */
void json_splice_find(struct json_value value, struct text path,
                      json_splice_fn fn, void *arg);

struct json_edit {
    struct text span; /* points into the document */
    struct text with;
};

struct json_splice {
    struct arena *arena;
    struct json_edit *edits;
    size_t count;
};

void json_splice_add(struct json_splice *splice, struct text span,
                     struct text with);

/** Returns the edited document in the splice's arena, or `json` if there is no
 * edit. An edit inside the span of another one is ignored. */
struct text json_splice_apply(struct json_splice *splice, struct text json);

#endif
