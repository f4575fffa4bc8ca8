/*
 * OpenAPI document -- the paths and schemas of a document that is being built.
 */
#ifndef HOST_ADMIN_OPENAPI_DOCUMENT_H
#define HOST_ADMIN_OPENAPI_DOCUMENT_H

#include "admin/routes.h"
#include "base/map.h"

/** Starts as all zero, apart from `routes`. */
struct openapi_document {
    const struct admin_routes *routes;
    struct buffer paths, schemas; /* members of JSON objects, without braces */
    struct map names;
    struct map described; /* the names of results that have a schema */
    struct arena arena;
};

/** A route, or a form of it with some path parameters filled in. A NULL member
 * means that the route's own value applies. */
struct openapi_operation {
    const struct admin_route *route;
    const char *path, *id, *summary;
    const char *body, *result; /* names of schemas */
};

void openapi_document_free(struct openapi_document *document);

/** Formats a string that lives as long as the document. */
const char *openapi_format(struct openapi_document *document,
                           const char *format, ...) PRINTF_LIKE(2, 3);
/** Reserves a name, adding a number if it is taken. Names that differ only in
 * case or punctuation clash, as they do in generated code. */
const char *openapi_reserve(struct openapi_document *document,
                            const char *name);
/** Starts a member of `schemas`, whose value the caller appends. Returns its
 * name: the reserved PascalCase form of `words`. */
const char *openapi_begin_schema(struct openapi_document *document,
                                 const char *words);

/** Returns the shape of an operation's result, or NULL if it is not JSON. Adds
 * the schemas that the shape names. */
const char *openapi_result_shape(struct openapi_document *document,
                                 const struct op *op);

/** Adds a path with the operations that share it. */
void openapi_add_path(struct openapi_document *document,
                      const struct openapi_operation *operations, size_t count);

#endif
