/*
 * Tag call -- reads the tags of events from their upcast payloads.
 */
#ifndef HOST_SCRIPT_CALL_TAG_CALL_H
#define HOST_SCRIPT_CALL_TAG_CALL_H

#include "script/call/handler_code.h"

/** Distinct tags, which live in `arena`. */
struct tag_list {
    struct arena *arena;
    struct tag *items;
    size_t count;
};

/** Returns a copy of the tag value at `index`, or TEXT_NONE unless it is a
 * string, a finite number or a boolean. */
struct text tag_call_value(struct handler_code *code, lua_State *L, int index,
                           struct arena *arena);

/** Adds the tags of the payload on top of the stack, which has the newest
 * revision of `type`. */
void tag_call_add(struct handler_code *code, lua_State *L, struct text type,
                  struct tag_list *list);

/** Implements handler_ops.event_tags. */
enum status tag_call_event(void *self, const struct message *message,
                           struct arena *arena, struct tag **tags,
                           size_t *count, struct failure *failure) MUST_CHECK;

/** Adds the values of these members of an upcast event, as tags without a name.
 * An unreadable event has none. */
void tag_call_members(void *self, const struct message *message,
                      const struct text *members, size_t count,
                      struct tag_list *list);

#endif
