/*
 * Read where -- parses a condition on read models, such as `balance>=100`,
 * `name^=Al` or `status in open,paid`.
 */
#ifndef HOST_APP_OPS_READ_READ_WHERE_H
#define HOST_APP_OPS_READ_READ_WHERE_H

#include "model/projection/read_model.h"

/** The result lives in `arena` and in `given`. USAGE if it is malformed. */
enum status read_where_parse(const char *given, struct arena *arena,
                             struct read_model_where *where,
                             struct diag *diag) MUST_CHECK;

#endif
