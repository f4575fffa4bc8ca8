/*
 * Dev HTTP -- runs the HTTP server on a thread. The socket stays open between
 * two versions of the scripts, so new connections wait during a save.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_HTTP_H
#define HOST_FRONT_CLI_DEV_DEV_HTTP_H

#include "app/ipc/listen.h"
#include "front/cli/dev/dev_screen.h"
#include "front/http/server.h"

/** The caller sets `screen`, sets listener.fd to -1, and zeroes the rest. */
struct dev_http {
    struct dev_screen *screen;
    struct admin_listener listener;
    bool needs_tokens;
    bool runs;
    pthread_t thread;
    struct admin_shared shared;
    struct admin_options options;
};

/** Binds the address, or with NULL the first free port from 7780 on loopback.
 * Later calls only check the settings. The caller closes `listener`. */
enum status dev_http_listen(struct dev_http *http,
                            const struct settings *settings,
                            const char *address, struct diag *diag) MUST_CHECK;

/** Does nothing if the server runs. The settings must outlive the server. */
enum status dev_http_start(struct dev_http *http, const struct application *app,
                           struct diag *diag) MUST_CHECK;
/** Like dev_http_start, but answers every request with 503. */
void dev_http_refuse(struct dev_http *http, const struct settings *settings);
void dev_http_stop(struct dev_http *http);

#endif
