/*
 * JSON tags -- the metatables by which a state tells arrays and objects apart.
 */
#ifndef HOST_SCRIPT_VALUE_JSON_TAGS_H
#define HOST_SCRIPT_VALUE_JSON_TAGS_H

#include "base/buffer.h"
#include "script/value/table_set.h"

#include <lua.h>

/** One per state, kept in its registry. */
struct json_tags {
    const void *array; /* addresses of the metatables */
    const void *object;
    const void *hidden; /* counts as no metatable; may be NULL */
    /* the encoder's memory, freed by __gc */
    struct buffer scratch;
    struct table_set seen;
    uintptr_t stack_floor; /* 0: not determined yet */
    /* The decoder calls it now and then, to end at a limit. May be NULL. */
    void (*check_limits)(lua_State *L);
    bool wide; /* the last decoded text had an int64 or a big number */
};

/** Creates the metatables. Call from protected code. */
void json_tags_register(lua_State *L);
struct json_tags *json_tags_get(lua_State *L);
/** Whether the table at `index` is tagged as an array or has an item 1. */
bool json_tags_is_list(lua_State *L, int index);
/**
 * Tags the non-empty lists in the table at `index`, as storing and loading it
 * would. A list that a later event empties then stays an array, regardless of
 * batch boundaries. Only the 1,000 values nearest to the root are visited, so
 * that the cost per event does not grow with the state. The encoder of states
 * recognizes the other lists with json_tags_was_list.
 */
void json_tags_tag_lists(lua_State *L, int index);
/** Whether the empty table at the positive `index` was a list that a handler
 * has emptied. Needs three free stack slots, and can raise a memory error. */
bool json_tags_was_list(lua_State *L, int index);
/** These two functions push the metatable of arrays and of objects. */
void json_tags_push_array(lua_State *L);
void json_tags_push_object(lua_State *L);

/** Whether the C stack has no room for another level of nesting. */
bool json_tags_stack_is_full(lua_State *L);

#endif
