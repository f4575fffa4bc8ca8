#include "app/ipc/control.h"

#include "app/ipc/control_name.h"
#include "base/memory.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define BACKLOG    16
#define ASKERS_MAX 32 /* concurrent clients */

struct control_asker {
    uv_poll_t poll;
    int fd;
    struct control *control;
    char line[CONTROL_LINE_MAX + 1];
    size_t len;
    struct control_asker *next; /* in the `quiet` list */
};

struct listener {
    uv_poll_t poll;
    int fd;
    struct control *control;
};

struct control {
    uv_loop_t *loop;
    struct listener listeners[CONTROL_NAMES];
    int nlisteners;
    int folder; /* held open, so that no other folder gets its inode number */
    control_ask_fn ask;
    void *arg;
    struct control_asker *quiet; /* clients that have sent no request yet */
    size_t nquiet;
};

/* The process at the other end; its uid is -1 if that is unknown. */
static struct ucred peer_of(int fd)
{
    struct ucred peer = {.uid = (uid_t)-1};
    socklen_t size = sizeof(peer);

    (void)getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size);
    return peer;
}

static bool may_ask(uid_t asker, uid_t host)
{
    return asker == host || asker == 0;
}

/* --- the host's side ------------------------------------------------------ */

static void asker_closed(uv_handle_t *handle)
{
    struct control_asker *asker = handle->data;

    close(asker->fd);
    mem_free(asker);
}

static void take_out(struct control_asker *asker)
{
    struct control_asker **at = &asker->control->quiet;

    while (*at != asker)
        at = &(*at)->next;
    *at = asker->next;
    asker->control->nquiet--;
}

static void hang_up(struct control_asker *asker)
{
    uv_close((uv_handle_t *)&asker->poll, asker_closed);
}

/* The send cannot block, because the answer is short and is the first data sent
 * on the socket. */
void control_answer(struct control_asker *asker, struct text line)
{
    struct buffer out = BUFFER_EMPTY;

    buffer_append_text(&out, line);
    buffer_append_char(&out, '\n');
    (void)!send(asker->fd, out.data, out.len, MSG_NOSIGNAL | MSG_DONTWAIT);
    buffer_free(&out);
    hang_up(asker);
}

static void on_line(uv_poll_t *poll, int status, int events)
{
    struct control_asker *asker = poll->data;
    struct control *control = asker->control;
    ssize_t n = recv(asker->fd, asker->line + asker->len,
                     CONTROL_LINE_MAX - asker->len, MSG_DONTWAIT);
    char *end;

    (void)events;
    if (n < 0 && (errno == EAGAIN || errno == EINTR) && status == 0)
        return;
    if (n <= 0) {
        take_out(asker);
        hang_up(asker);
        return;
    }
    asker->len += (size_t)n;
    asker->line[asker->len] = '\0';
    end = strchr(asker->line, '\n');
    if (end == NULL && asker->len == CONTROL_LINE_MAX) {
        take_out(asker);
        hang_up(asker);
        return;
    }
    if (end == NULL)
        return;
    *end = '\0';
    /* nothing more to read; the answer follows later */
    (void)uv_poll_stop(&asker->poll);
    take_out(asker);
    control->ask(control->arg, asker, asker->line);
}

static void on_asker(uv_poll_t *poll, int status, int events)
{
    const struct listener *listener = poll->data;
    struct control *control = listener->control;
    struct control_asker *asker;
    int fd;

    (void)events;
    if (status != 0)
        return;
    fd = accept4(listener->fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (fd < 0)
        return;
    if (!may_ask(peer_of(fd).uid, geteuid()) || control->nquiet >= ASKERS_MAX) {
        close(fd);
        return;
    }
    asker = mem_alloc(sizeof(*asker));
    asker->fd = fd;
    asker->control = control;
    asker->poll.data = asker;
    if (uv_poll_init(control->loop, &asker->poll, fd) != 0) {
        close(fd);
        mem_free(asker);
        return;
    }
    asker->next = control->quiet;
    control->quiet = asker;
    control->nquiet++;
    (void)uv_poll_start(&asker->poll, UV_READABLE, on_line);
}

static int listen_on(const char *name, struct diag *diag)
{
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    int number = 0;

    while (fd >= 0 && number < CONTROL_HOSTS_MAX) {
        struct sockaddr_un address;
        socklen_t size = control_name_address(name, number, &address);

        if (bind(fd, (const struct sockaddr *)&address, size) == 0)
            break;
        if (errno != EADDRINUSE)
            number = CONTROL_HOSTS_MAX;
        number++;
    }
    if (fd >= 0 && number < CONTROL_HOSTS_MAX && listen(fd, BACKLOG) == 0)
        return fd;
    diag_set(diag, STATUS_FAILED,
             "`moontide reload` will not find this host: cannot create its "
             "socket: %s",
             number == CONTROL_HOSTS_MAX ? "too many hosts of this application"
                                         : strerror(errno));
    if (fd >= 0)
        close(fd);
    return -1;
}

static enum status add_listener(struct control *control, const char *name,
                                struct diag *diag)
{
    struct listener *listener = &control->listeners[control->nlisteners];

    listener->fd = listen_on(name, diag);
    if (listener->fd < 0)
        return STATUS_FAILED;
    if (uv_poll_init(control->loop, &listener->poll, listener->fd) != 0) {
        close(listener->fd);
        return diag_set(diag, STATUS_FAILED, "cannot watch a socket");
    }
    listener->control = control;
    listener->poll.data = listener;
    control->nlisteners++;
    (void)uv_poll_start(&listener->poll, UV_READABLE, on_asker);
    return STATUS_OK;
}

enum status control_open(uv_loop_t *loop, const char *app_dir,
                         control_ask_fn ask, void *arg,
                         struct control **control_out, struct diag *diag)
{
    struct control *control = mem_alloc(sizeof(*control));
    struct buffer names = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    *control = (struct control){
        .loop = loop,
        .folder = open(app_dir, O_PATH | O_CLOEXEC),
        .ask = ask,
        .arg = arg,
    };
    control_name_own(app_dir, &names);
    for (size_t at = 0; at < names.len && status == STATUS_OK;
         at += strlen(names.data + at) + 1)
        status = add_listener(control, names.data + at, diag);
    buffer_free(&names);
    if (status == STATUS_OK)
        *control_out = control;
    else
        control_close(control);
    return status;
}

static void listener_closed(uv_handle_t *handle)
{
    const struct listener *listener = handle->data;
    struct control *control = listener->control;

    close(listener->fd);
    if (--control->nlisteners == 0)
        mem_free(control);
}

void control_close(struct control *control)
{
    if (control == NULL)
        return;
    while (control->quiet != NULL) {
        struct control_asker *asker = control->quiet;

        take_out(asker);
        hang_up(asker);
    }
    if (control->folder >= 0)
        close(control->folder);
    for (int i = 0; i < control->nlisteners; i++)
        uv_close((uv_handle_t *)&control->listeners[i].poll, listener_closed);
    if (control->nlisteners == 0)
        mem_free(control);
}

/* --- the client's side ---------------------------------------------------- */

struct reached {
    struct {
        int fd;
        pid_t pid;
    } * hosts;
    int count;
    bool denied; /* a running host belongs to another user */
    uid_t other_user;
};

static bool is_reached(const struct reached *reached, pid_t pid)
{
    /* Hosts in other containers all have pid 0, so that pid identifies no
     * host. */
    for (int i = 0; pid != 0 && i < reached->count; i++)
        if (reached->hosts[i].pid == pid)
            return true;
    return false;
}

static void reach(const char *name, int number, struct reached *reached)
{
    struct sockaddr_un address;
    socklen_t size = control_name_address(name, number, &address);
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

    if (fd < 0)
        return;
    if (connect(fd, (const struct sockaddr *)&address, size) == 0) {
        struct ucred peer = peer_of(fd);

        if (!may_ask(geteuid(), peer.uid)) {
            reached->denied = true;
            reached->other_user = peer.uid;
        } else if (!is_reached(reached, peer.pid)) {
            reached->hosts = mem_grow(reached->hosts,
                                      (size_t)reached->count + 1,
                                      sizeof(*reached->hosts));
            reached->hosts[reached->count].fd = fd;
            reached->hosts[reached->count++].pid = peer.pid;
            return;
        }
    }
    close(fd);
}

static void reach_all(const char *app_dir, struct reached *reached)
{
    struct buffer names = BUFFER_EMPTY;

    control_name_find(app_dir, &names);
    for (size_t at = 0; at < names.len; at += strlen(names.data + at) + 1)
        for (int number = 0; number < CONTROL_HOSTS_MAX; number++)
            reach(names.data + at, number, reached);
    buffer_free(&names);
}

static enum status hear(int fd, struct buffer *answer, struct diag *diag)
{
    char bytes[4096];
    ssize_t n;

    while ((n = recv(fd, bytes, sizeof(bytes), 0)) != 0) {
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            break;
        buffer_append(answer, bytes, (size_t)n);
    }
    if (answer->len == 0 || answer->data[answer->len - 1] != '\n')
        return diag_set(diag, STATUS_FAILED,
                        "the host exited without responding");
    answer->data[--answer->len] = '\0';
    return STATUS_OK;
}

enum status control_ask(const char *app_dir, const char *line,
                        control_answer_fn fn, void *arg, int *hosts,
                        struct diag *diag)
{
    struct reached reached = {.count = 0};
    enum status status = STATUS_OK;
    struct buffer out = BUFFER_EMPTY;

    reach_all(app_dir, &reached);
    *hosts = reached.count;
    buffer_printf(&out, "%s\n", line);
    assert(out.len <= CONTROL_LINE_MAX);
    /* send all requests first, so that the hosts work in parallel */
    for (int i = 0; i < *hosts; i++)
        (void)!send(reached.hosts[i].fd, out.data, out.len, MSG_NOSIGNAL);
    for (int i = 0; i < *hosts; i++) {
        struct diag own;
        enum status one;

        buffer_clear(&out);
        one = hear(reached.hosts[i].fd, &out, &own);
        if (one == STATUS_OK)
            one = fn(arg, buffer_text(&out), &own);
        if (one != STATUS_OK && status == STATUS_OK) {
            status = one;
            if (diag != NULL)
                *diag = own;
        }
        close(reached.hosts[i].fd);
    }
    buffer_free(&out);
    mem_free(reached.hosts);
    if (*hosts == 0 && reached.denied)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "the host of this application runs as user %lu; run "
                        "this command as that user or as root",
                        (unsigned long)reached.other_user);
    if (*hosts == 0)
        return diag_set(
            diag, STATUS_UNAVAILABLE,
            "no host of this application runs on this machine; "
            "`moontide run` starts one (a host with workers = 0 "
            "cannot reload, and `moontide dev` applies each save by itself)");
    return status;
}
