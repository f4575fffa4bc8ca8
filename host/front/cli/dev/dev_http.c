#include "front/cli/dev/dev_http.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define FIRST_PORT 7780
#define PORTS      20

enum status dev_http_listen(struct dev_http *http,
                            const struct settings *settings,
                            const char *address, struct diag *diag)
{
    const bool has_tokens = settings_admin_has_tokens(&settings->admin);
    enum status status = STATUS_BUSY;
    char own[32];

    /* The socket may be open to other machines only because of the tokens. */
    if (http->needs_tokens && !has_tokens)
        return diag_set(diag, STATUS_CONFIG,
                        "the server on %s was started with tokens; restart "
                        "`moontide dev` to remove them",
                        address);
    if (http->listener.fd >= 0)
        return settings_admin_check(&settings->admin, diag);
    if (address != NULL) {
        http->needs_tokens = has_tokens;
        return admin_listener_open(settings, address, &http->listener, diag);
    }
    for (int i = 0; status == STATUS_BUSY && i < PORTS; i++) {
        admin_listener_close(&http->listener);
        (void)snprintf(own, sizeof(own), "127.0.0.1:%d", FIRST_PORT + i);
        status = admin_listener_open(settings, own, &http->listener, diag);
    }
    return status;
}

static void *serve(void *arg)
{
    struct dev_http *http = arg;
    struct diag diag;

    if (admin_serve(&http->options, &diag) != STATUS_OK) {
        diag_wrap(&diag, "error: the HTTP server cannot start");
        dev_screen_add(http->screen, DEV_ERROR, diag.message);
    }
    return NULL;
}

static enum status start_thread(struct dev_http *http, struct diag *diag)
{
    int failure;

    http->options.stop_fd = eventfd(0, EFD_CLOEXEC);
    failure = http->options.stop_fd < 0
                  ? errno
                  : pthread_create(&http->thread, NULL, serve, http);
    if (failure == 0)
        return STATUS_OK;
    if (http->options.stop_fd >= 0)
        close(http->options.stop_fd);
    return diag_set(diag, STATUS_FAILED, "cannot start the HTTP server: %s",
                    strerror(failure));
}

enum status dev_http_start(struct dev_http *http, const struct application *app,
                           struct diag *diag)
{
    struct admin_release release = {.ready = true};
    enum status status;

    if (http->runs)
        return STATUS_OK;
    memcpy(release.digest, script_version(app->script), sizeof(release.digest));
    memcpy(release.had, release.digest, sizeof(release.digest));
    admin_shared_write(&http->shared, &release);
    http->options = (struct admin_options){.settings = app->settings,
                                           .shared = &http->shared,
                                           .telemetry = app->telemetry,
                                           .listen_fd = http->listener.fd};
    status = start_thread(http, diag);
    http->runs = status == STATUS_OK;
    return status;
}

/* The error is not sent, because no token is checked. */
void dev_http_refuse(struct dev_http *http, const struct settings *settings)
{
    struct diag ignored;

    if (http->runs)
        return;
    http->options = (struct admin_options){
        .settings = settings,
        .shared = &http->shared,
        .listen_fd = http->listener.fd,
        .unavailable = "the application has not started; see the error that "
                       "`moontide dev` has printed"};
    http->runs = start_thread(http, &ignored) == STATUS_OK;
}

void dev_http_stop(struct dev_http *http)
{
    if (!http->runs)
        return;
    (void)eventfd_write(http->options.stop_fd, 1);
    pthread_join(http->thread, NULL);
    close(http->options.stop_fd);
    http->runs = false;
}
