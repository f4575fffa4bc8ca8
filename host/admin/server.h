/*
 * Server -- the HTTP connections and their limits. Its thread runs no script
 * and never waits for the database; admin/pool.h does both.
 */
#ifndef HOST_ADMIN_SERVER_H
#define HOST_ADMIN_SERVER_H

#include "admin/session.h"

/** Serves until options->stop_fd is readable and the accepted requests are
 * answered. CONFIG if the TLS files are unusable. */
enum status admin_serve(const struct admin_options *options,
                        struct diag *diag) MUST_CHECK;

#endif
