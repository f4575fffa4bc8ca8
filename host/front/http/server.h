/*
 * Server -- the HTTP connections and their limits. Its thread runs no script
 * and never waits for the database; front/http/pool.h does both.
 */
#ifndef HOST_FRONT_HTTP_SERVER_H
#define HOST_FRONT_HTTP_SERVER_H

#include "front/http/session.h"

/** Serves until options->stop_fd is readable and the accepted requests are
 * answered. CONFIG if the TLS files are unusable. */
enum status admin_serve(const struct admin_options *options,
                        struct diag *diag) MUST_CHECK;

#endif
