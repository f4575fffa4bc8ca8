#include "run/supervisor/http_process.h"

#include "base/memory.h"
#include "run/supervisor/supervisor_parts.h"

#include <sysexits.h>
#include <unistd.h>

#define RESTART_FIRST_US (CLOCK_SECOND / 50)
#define RESTART_CAP_US   (5 * CLOCK_SECOND)

struct http_process {
    struct supervisor *supervisor;
    void (*ended)(struct supervisor *);
    struct admin_listener listener;
    struct shared_memory shared;
    uv_process_t process;
    uv_timer_t restart;
    uv_signal_t wrote;
    struct backoff backoff;
    int64_t started_at;
    bool alive; /* true until the process handle is closed */
};

static void spawn(uv_timer_t *timer);

static void on_closed(uv_handle_t *handle)
{
    struct http_process *http = handle->data;

    http->alive = false;
    if (clock_monotonic() - http->started_at > RESTART_CAP_US)
        backoff_reset(&http->backoff);
    if (http->supervisor->stopping)
        http->ended(http->supervisor);
    else
        (void)uv_timer_start(&http->restart, spawn,
                             (uint64_t)backoff_next(&http->backoff) / 1000, 0);
}

static void on_ended(uv_process_t *process, int64_t code, int number)
{
    struct http_process *http = process->data;
    struct supervisor *supervisor = http->supervisor;
    bool clean = code == 0 &&
                 (number == 0 || number == SIGTERM || number == SIGINT);
    struct diag diag;

    uv_close((uv_handle_t *)process, on_closed);
    diag_set(&diag, code == EX_CONFIG ? STATUS_CONFIG : STATUS_FAILED,
             "the HTTP server exited with %s %d",
             number != 0 ? "signal" : "status",
             number != 0 ? number : (int)code);
    if (code == EX_CONFIG || (supervisor->stopping && !clean))
        supervisor_stop(supervisor, &diag);
    else if (!supervisor->stopping)
        log_write(&supervisor->log, LOG_ERROR, NULL, "%s and is restarted",
                  diag.message);
}

static void on_wrote(uv_signal_t *handle, int number)
{
    (void)number;
    supervisor_wrote(handle->data, NULL, 0);
}

static void spawn(uv_timer_t *timer)
{
    struct http_process *http = timer->data;
    struct supervisor *supervisor = http->supervisor;
    char self[16];
    char *arguments[6] = {"moontide", "http", "--supervisor", self};
    int failure;
    uv_stdio_container_t stdio[] = {
        [STDOUT_FILENO] = {UV_INHERIT_FD, {.fd = STDOUT_FILENO}},
        [STDERR_FILENO] = {UV_INHERIT_FD, {.fd = STDERR_FILENO}},
        [HTTP_LISTEN_FD] = {UV_INHERIT_FD, {.fd = http->listener.fd}},
        [HTTP_SHARED_FD] = {UV_INHERIT_FD, {.fd = http->shared.fd}},
        [WORKER_METRICS_FD] = {UV_INHERIT_FD, {.fd = supervisor->metrics.fd}},
        [WORKER_CONFIG_FD] = {UV_INHERIT_FD, {.fd = supervisor->config.fd}},
    };
    const uv_process_options_t how = {
        .exit_cb = on_ended,
        .file = "/proc/self/exe",
        .args = arguments,
        .stdio = stdio,
        .stdio_count = sizeof(stdio) / sizeof(stdio[0]),
    };

    (void)snprintf(self, sizeof(self), "%d", (int)getpid());
    if (supervisor->options->quiet)
        arguments[4] = "--quiet";
    http->alive = true;
    http->started_at = clock_monotonic();
    failure = uv_spawn(&supervisor->loop, &http->process, &how);
    if (failure == 0)
        return;
    log_write(&supervisor->log, LOG_ERROR, NULL,
              "cannot start the HTTP server: %s", uv_strerror(failure));
    uv_close((uv_handle_t *)&http->process, on_closed);
}

enum status http_process_open(struct supervisor *supervisor,
                              void (*ended)(struct supervisor *),
                              struct http_process **http_out, struct diag *diag)
{
    const struct supervisor_options *options = supervisor->options;
    struct http_process *http;
    enum status status;

    if (options->listen == NULL)
        return STATUS_OK;
    *http_out = http = mem_alloc(sizeof(*http));
    http->supervisor = supervisor;
    http->ended = ended;
    http->shared = SHARED_MEMORY_NONE;
    http->backoff = backoff_make(RESTART_FIRST_US, RESTART_CAP_US);
    (void)uv_timer_init(&supervisor->loop, &http->restart);
    http->restart.data = http->process.data = http;
    (void)uv_signal_init(&supervisor->loop, &http->wrote);
    http->wrote.data = supervisor;
    status = admin_listener_open(options->settings, options->listen,
                                 &http->listener, diag);
    if (status != STATUS_OK)
        return status;
    return shared_memory_make("moontide-http", sizeof(struct admin_shared),
                              false, &http->shared, diag);
}

void http_process_start(struct http_process *http)
{
    if (http == NULL)
        return;
    (void)uv_signal_start(&http->wrote, on_wrote, ADMIN_WROTE_SIGNAL);
    spawn(&http->restart);
    log_write(&http->supervisor->log, LOG_INFO, NULL, "listening on %s",
              http->listener.url.data);
}

void http_process_publish(struct http_process *http,
                          const struct admin_release *release)
{
    struct admin_shared *shared = http != NULL ? http->shared.at : NULL;

    if (shared != NULL &&
        memcmp(&shared->release, release, sizeof(*release)) != 0)
        admin_shared_write(shared, release);
}

bool http_process_alive(const struct http_process *http)
{
    return http != NULL && http->alive;
}

void http_process_stop(struct http_process *http, int number)
{
    if (http == NULL)
        return;
    (void)uv_timer_stop(&http->restart);
    if (http->alive && !uv_is_closing((uv_handle_t *)&http->process))
        (void)uv_process_kill(&http->process, number);
}

void http_process_close(struct http_process *http)
{
    if (http == NULL)
        return;
    uv_close((uv_handle_t *)&http->restart, NULL);
    uv_close((uv_handle_t *)&http->wrote, NULL);
}

void http_process_free(struct http_process *http)
{
    if (http == NULL)
        return;
    admin_listener_close(&http->listener);
    shared_memory_close(&http->shared);
    mem_free(http);
}
