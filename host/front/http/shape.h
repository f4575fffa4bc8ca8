/*
 * Shapes -- a short notation for the JSON Schema of a result. A shape is JSON
 * that looks like the value that it describes:
 *
 *   "string", "integer", "number", "boolean", "time", "object", "any"
 *   "Job"                  the shape of that name in admin_named_shapes
 *   "=ok"                  exactly this string
 *   "time|null"            one of the above, or null
 *   ["Job"]                an array
 *   {"a": ..., "b?": ...}  an object, in which b may be absent
 *   {"*": ...}             an object with any keys
 *
 * lua/moontide/openapi_schema.lua converts it.
 */
#ifndef HOST_FRONT_HTTP_SHAPE_H
#define HOST_FRONT_HTTP_SHAPE_H

#include <stddef.h>

#define ADMIN_SCHEMAS "#/components/schemas/"

/** A list of shapes ends with a NULL name. */
struct admin_shape {
    const char *name;
    const char *shape;
};

/** These two lists are in result_shapes.c. Results are named by operation. */
extern const struct admin_shape admin_named_shapes[], admin_result_shapes[];

#endif
