/*
 * Scope warnings -- one for each scope of a token that names something that the
 * scripts do not declare.
 */
#ifndef HOST_FRONT_HTTP_SCOPE_WARNINGS_H
#define HOST_FRONT_HTTP_SCOPE_WARNINGS_H

#include "app/application.h"

/** Returns the warnings of `own`, which may be NULL, and then those about the
 * scopes. Both lists end with NULL. The result lives in `arena`. */
const char *const *admin_scope_warnings(const struct application *app,
                                        const char *const *own,
                                        struct arena *arena);

#endif
