/*
 * Declared value -- gives the declared members of decoded arguments and
 * payloads the form in which handlers receive them. Stored JSON is not changed.
 *
 * A t.double() becomes a number even if it is written as a large integer. With
 * `strict`, null for an optional member becomes nil, and times, UUIDs and
 * decimals become canonical. A member that does not have its declared type is
 * left as it is.
 */
#ifndef HOST_SCRIPT_VALUE_DECLARED_VALUE_H
#define HOST_SCRIPT_VALUE_DECLARED_VALUE_H

#include "model/declaration.h"

#include <lua.h>

/** Converts the members of the record on top of the stack in place. Call from
 * protected code. */
void declared_value_convert(lua_State *L,
                            const struct declaration_field *fields,
                            size_t count, bool strict);

/** Replaces the value on top of the stack. Null stays, because a list cannot
 * hold nil. */
void declared_value_convert_item(lua_State *L,
                                 const struct declaration_field *field,
                                 bool strict);

#endif
