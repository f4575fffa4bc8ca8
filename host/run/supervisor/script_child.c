#include "run/supervisor/script_child.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

/* Time for loading all scripts, on top of the time limit of a handler call. A
 * slower check is considered hung. */
#define LOAD_US (10 * CLOCK_SECOND)

void script_child_init(struct script_child *child, uv_loop_t *loop,
                       const struct supervisor_options *options, int config,
                       script_child_fn done, void *arg)
{
    *child = (struct script_child){
        .loop = loop,
        .options = options,
        .config = config,
        .done = done,
        .arg = arg,
        .out = -1,
    };
    (void)uv_timer_init(loop, &child->limit);
    child->limit.data = child;
}

/* --- exit ----------------------------------------------------------------- */

static void fail(struct script_child *child, enum status status,
                 const char *why)
{
    if (child->failed)
        return;
    child->failed = true;
    diag_set(&child->failure, status, "%s", why);
}

static void notify(struct script_child *child)
{
    struct checked_files checked = {.nfiles = 0};
    struct diag diag;

    if (!child->failed && !child->loaded)
        fail(child, STATUS_CONFIG,
             "the process that loaded the scripts has crashed: check the "
             "top-level code of the scripts");
    if (!child->failed &&
        script_check_take(child->out, &checked, &diag) != STATUS_OK)
        fail(child, STATUS_FAILED, diag.message);
    close(child->out);
    child->out = -1;
    child->running = false;
    if (child->done != NULL)
        child->done(child->arg, child->failed ? &child->failure : NULL,
                    &checked);
    else
        checked_files_free(&checked);
}

static void on_closed(uv_handle_t *handle)
{
    struct script_child *child = handle->data;

    if (--child->handles > 0)
        return;
    channel_reader_free(&child->reader);
    notify(child);
}

static void close_handles(struct script_child *child)
{
    (void)uv_timer_stop(&child->limit);
    if (child->handles > 1)
        uv_close((uv_handle_t *)&child->process, on_closed);
    uv_close((uv_handle_t *)&child->channel, on_closed);
}

static void take_bytes(struct script_child *child, const char *bytes,
                       size_t len)
{
    struct channel_message message;
    struct diag diag;
    bool found = true;

    channel_reader_add(&child->reader, bytes, len);
    while (found) {
        if (channel_reader_next(&child->reader, CHANNEL_WORKER, &message,
                                &found, &diag) != STATUS_OK) {
            fail(child, STATUS_FAILED, diag.message);
            return;
        }
        if (found && message.type == CHANNEL_LOADED)
            child->loaded = true;
        if (!found || message.type != CHANNEL_FAILED || child->failed)
            continue;
        child->failed = true;
        diag_set(&child->failure, (enum status)message.number, TEXT_FORMAT,
                 TEXT_ARGS(message.text));
    }
}

/* Drains the channel, which holds all that the child sent before it exited. */
static void on_ended(uv_process_t *process, int64_t code, int number)
{
    struct script_child *child = process->data;
    char bytes[4096];
    uv_os_fd_t fd;
    ssize_t n = 1;

    (void)code;
    while (n > 0 && uv_fileno((uv_handle_t *)&child->channel, &fd) == 0) {
        n = recv(fd, bytes, sizeof(bytes), MSG_DONTWAIT);
        if (n > 0)
            take_bytes(child, bytes, (size_t)n);
    }
    /* no script is known to be at fault, so the start may be retried */
    if (!child->loaded &&
        (number == SIGKILL || number == SIGTERM || number == SIGHUP))
        fail(child, STATUS_BUSY,
             "the process that loaded the scripts was killed, possibly for "
             "lack of memory: try again");
    close_handles(child);
}

static void on_limit(uv_timer_t *timer)
{
    struct script_child *child = timer->data;

    fail(child, STATUS_CONFIG,
         "the scripts took too long to load: the top-level code of a file "
         "loops or blocks");
    (void)uv_process_kill(&child->process, SIGKILL);
}

/* --- start ---------------------------------------------------------------- */

static int spawn(struct script_child *child)
{
    char self[16];
    char *arguments[] = {"moontide", "load", "--supervisor", self, NULL};
    uv_stdio_container_t stdio[] = {
        {.flags = UV_IGNORE},
        {.flags = UV_INHERIT_FD, .data.fd = STDERR_FILENO},
        {.flags = UV_INHERIT_FD, .data.fd = STDERR_FILENO},
        {.flags = UV_CREATE_PIPE | UV_READABLE_PIPE | UV_WRITABLE_PIPE,
         .data.stream = (uv_stream_t *)&child->channel},
        {.flags = UV_INHERIT_FD, .data.fd = child->out},
        {.flags = UV_IGNORE},
        {.flags = UV_INHERIT_FD, .data.fd = child->config},
    };
    uv_process_options_t how = {
        .exit_cb = on_ended,
        .file = "/proc/self/exe",
        .args = arguments,
        .cwd = child->options->folder,
        .stdio = stdio,
        .stdio_count = sizeof(stdio) / sizeof(stdio[0]),
    };

    (void)snprintf(self, sizeof(self), "%d", (int)getpid());
    return uv_spawn(child->loop, &child->process, &how);
}

void script_child_start(struct script_child *child)
{
    int64_t limit = child->options->settings->limit_time_us + LOAD_US;
    int failure = 0;

    child->running = true;
    child->loaded = child->failed = false;
    child->out = memfd_create("moontide load", MFD_CLOEXEC);
    if (child->out < 0)
        failure = uv_translate_sys_error(errno);
    (void)uv_pipe_init(child->loop, &child->channel, 0);
    child->channel.data = child->process.data = child;
    child->handles = 1;
    if (failure == 0) {
        /* the process handle needs closing even if spawning fails */
        child->handles = 2;
        failure = spawn(child);
    }
    if (failure == 0) {
        (void)uv_timer_start(&child->limit, on_limit, (uint64_t)limit / 1000,
                             0);
        return;
    }
    fail(child, STATUS_FAILED, uv_strerror(failure));
    diag_wrap(&child->failure, "cannot start a process to load the scripts");
    close_handles(child);
}

void script_child_close(struct script_child *child)
{
    child->done = NULL;
    if (child->running && child->handles > 1)
        (void)uv_process_kill(&child->process, SIGKILL);
    uv_close((uv_handle_t *)&child->limit, NULL);
}
