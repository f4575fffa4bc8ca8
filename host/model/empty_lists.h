/*
 * Empty lists -- Lua cannot tell an empty list from an empty object, and
 * encodes both as {}. A declared list or set decides the matter.
 */
#ifndef HOST_MODEL_EMPTY_LISTS_H
#define HOST_MODEL_EMPTY_LISTS_H

#include "base/arena.h"
#include "base/json.h"
#include "model/event_types.h"
#include "store/topic/events/append.h"

/** Whether a checked value is {}, with or without white space. */
bool empty_lists_is_empty_object(struct json_value value);

/** Returns `json`, or a copy in `arena` that has [] for each {} that these
 * fields declare as a list. */
struct text empty_lists_fix(const struct declaration_field *fields,
                            size_t count, struct text json,
                            struct arena *arena);

/** The same for the payloads of events that Lua code has made. */
void empty_lists_fix_events(const struct event_types *types,
                            struct append_event *events, size_t count,
                            struct arena *arena);

#endif
