#include "app/ipc/listen.h"

#include <errno.h>
#include <netdb.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define UNIX_PREFIX "unix:"
#define SOCKET_TYPE (SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK)

static enum status bind_to(struct admin_listener *listener,
                           const struct sockaddr *address, socklen_t len,
                           struct diag *diag)
{
    const int on = 1;

    listener->fd = socket(address->sa_family, SOCKET_TYPE, 0);
    if (listener->fd < 0 ||
        setsockopt(listener->fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) !=
            0 ||
        bind(listener->fd, address, len) != 0 ||
        listen(listener->fd, SOMAXCONN) != 0)
        return diag_set(diag, errno == EADDRINUSE ? STATUS_BUSY : STATUS_CONFIG,
                        "%s", strerror(errno));
    return STATUS_OK;
}

/* Removes the socket file that a killed host has left behind. */
static void remove_stale(const struct sockaddr_un *address)
{
    struct stat about;
    int fd;

    if (lstat(address->sun_path, &about) != 0 || !S_ISSOCK(about.st_mode))
        return;
    fd = socket(AF_UNIX, SOCKET_TYPE, 0);
    if (fd < 0)
        return;
    if (connect(fd, (const struct sockaddr *)address, sizeof(*address)) != 0 &&
        errno == ECONNREFUSED)
        (void)unlink(address->sun_path);
    close(fd);
}

static enum status open_unix(const struct settings *settings, const char *path,
                             struct admin_listener *listener, struct diag *diag)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    bool relative = path[0] != '/';
    int len = snprintf(address.sun_path, sizeof(address.sun_path), "%s%s%s",
                       relative ? settings->app_dir : "", relative ? "/" : "",
                       path);
    enum status status;

    if (path[0] == '\0' || (size_t)len >= sizeof(address.sun_path))
        return diag_set(diag, STATUS_CONFIG,
                        "the path must have 1 to %zu bytes",
                        sizeof(address.sun_path) - 1);
    remove_stale(&address);
    status = bind_to(listener, (const struct sockaddr *)&address,
                     sizeof(address), diag);
    if (status != STATUS_OK)
        return status;
    buffer_append_string(&listener->file, address.sun_path);
    buffer_printf(&listener->url, UNIX_PREFIX "%s", address.sun_path);
    return STATUS_OK;
}

static bool is_loopback(const struct sockaddr *address)
{
    const struct sockaddr_in *v4 = (const void *)address;
    const struct sockaddr_in6 *v6 = (const void *)address;

    if (address->sa_family == AF_INET6)
        return IN6_IS_ADDR_LOOPBACK(&v6->sin6_addr);
    return ntohl(v4->sin_addr.s_addr) >> 24 == IN_LOOPBACKNET;
}

static bool parse(const char *address, const char *colon,
                  struct addrinfo **found)
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
                                   .ai_socktype = SOCK_STREAM};
    int len = (int)(colon - address);
    char host[NI_MAXHOST];

    if (colon[1] == '\0' || strtoul(colon + 1, NULL, 10) > UINT16_MAX)
        return false;
    if (len > 2 && address[0] == '[' && colon[-1] == ']') {
        address++;
        len -= 2;
    }
    snprintf(host, sizeof(host), "%.*s", len, address);
    return getaddrinfo(strcmp(host, "localhost") == 0 ? "127.0.0.1" : host,
                       colon + 1, &hints, found) == 0;
}

static enum status open_tcp(const struct admin_settings *admin,
                            const char *address,
                            struct admin_listener *listener, struct diag *diag)
{
    const char *colon = strrchr(address, ':');
    struct addrinfo *found;
    char port[NI_MAXSERV] = "";
    enum status status;

    if (colon == NULL || !parse(address, colon, &found))
        return diag_set(
            diag, STATUS_CONFIG,
            "expected an address like 127.0.0.1:7780, [::1]:7780 or unix:PATH");
    if (is_loopback(found->ai_addr) || settings_admin_has_tokens(admin))
        status = bind_to(listener, found->ai_addr, found->ai_addrlen, diag);
    else
        status = diag_set(diag, STATUS_CONFIG,
                          "set admin.token, or use a loopback address");
    if (status == STATUS_OK &&
        getsockname(listener->fd, found->ai_addr, &found->ai_addrlen) == 0)
        (void)getnameinfo(found->ai_addr, found->ai_addrlen, NULL, 0, port,
                          sizeof(port), NI_NUMERICSERV);
    freeaddrinfo(found);
    buffer_printf(&listener->url, "%s://%.*s:%s%s",
                  admin->certificate[0] != '\0' ? "https" : "http",
                  (int)(colon - address), address, port, admin->base_path);
    return status;
}

enum status admin_listener_open(const struct settings *settings,
                                const char *address,
                                struct admin_listener *listener,
                                struct diag *diag)
{
    enum status status = settings_admin_check(&settings->admin, diag);

    *listener = (struct admin_listener){.fd = -1};
    if (status != STATUS_OK)
        return status;
    if (strncmp(address, UNIX_PREFIX, strlen(UNIX_PREFIX)) == 0)
        status = open_unix(settings, address + strlen(UNIX_PREFIX), listener,
                           diag);
    else
        status = open_tcp(&settings->admin, address, listener, diag);
    return status == STATUS_OK
               ? status
               : diag_wrap(diag, "cannot listen on '%s'", address);
}

void admin_listener_close(struct admin_listener *listener)
{
    if (listener->file.len > 0)
        (void)unlink(listener->file.data);
    if (listener->fd >= 0)
        close(listener->fd);
    buffer_free(&listener->url);
    buffer_free(&listener->file);
}

void admin_shared_write(struct admin_shared *shared,
                        const struct admin_release *release)
{
    shared->generation++;
    atomic_thread_fence(memory_order_release);
    shared->release = *release;
    shared->generation++;
}

unsigned admin_shared_read(struct admin_shared *shared,
                           struct admin_release *release)
{
    for (;;) {
        const unsigned generation = shared->generation;

        *release = shared->release;
        atomic_thread_fence(memory_order_acquire);
        if (generation % 2 == 0 && generation == shared->generation)
            return generation;
        sched_yield();
    }
}
