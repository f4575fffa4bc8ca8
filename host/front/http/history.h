/*
 * History -- samples of the status over the last hour, for the charts of the
 * console. One thread takes them, and they are kept in memory only.
 */
#ifndef HOST_FRONT_HTTP_HISTORY_H
#define HOST_FRONT_HTTP_HISTORY_H

#include "front/http/routes.h"
#include "front/http/session.h"

struct admin_history;

extern const struct admin_route admin_history_routes[];

/** Starts sampling. The arguments are borrowed. Call admin_history_close even
 * after a failure. */
enum status admin_history_open(const struct admin_options *options,
                               struct admin_followers *followers,
                               struct admin_connections *connections,
                               struct admin_history **history,
                               struct diag *diag) MUST_CHECK;
/** Waits for a sample that is being taken. NULL is allowed. */
void admin_history_close(struct admin_history *history);

#endif
