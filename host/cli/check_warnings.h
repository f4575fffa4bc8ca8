/*
 * The warnings of `moontide check`: those of the scripts, and one for each
 * scope of a token that names something that the scripts do not declare.
 */
#ifndef HOST_CLI_CHECK_WARNINGS_H
#define HOST_CLI_CHECK_WARNINGS_H

#include "app/application.h"

/** Returns a list that ends with NULL. It lives in `arena` and the scripts. */
const char *const *check_warnings(const struct application *app,
                                  struct arena *arena);

#endif
