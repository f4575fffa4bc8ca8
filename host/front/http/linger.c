#include "front/http/linger.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

static void drop(struct admin_linger *linger, size_t index)
{
    (void)epoll_ctl(linger->epoll_fd, EPOLL_CTL_DEL, linger->sockets[index].fd,
                    NULL);
    close(linger->sockets[index].fd);
    linger->count--;
    memmove(&linger->sockets[index], &linger->sockets[index + 1],
            (linger->count - index) * sizeof(linger->sockets[0]));
}

void admin_linger_add(struct admin_linger *linger, int fd, int64_t deadline)
{
    int copy = fcntl(fd, F_DUPFD_CLOEXEC, 0);

    if (copy < 0)
        return;
    if (linger->count == ADMIN_LINGER_MAX)
        drop(linger, 0);
    (void)shutdown(copy, SHUT_WR);
    (void)epoll_ctl(linger->epoll_fd, EPOLL_CTL_ADD, copy,
                    &(struct epoll_event){.events = EPOLLIN});
    linger->sockets[linger->count].fd = copy;
    linger->sockets[linger->count++].deadline = deadline;
}

/* Returns false once the client has closed the connection. */
static bool discard(int fd)
{
    char block[64 << 10];
    ssize_t len = recv(fd, block, sizeof(block), MSG_DONTWAIT);

    return len > 0 || (len < 0 && (errno == EAGAIN || errno == EINTR));
}

void admin_linger_run(struct admin_linger *linger, int64_t now)
{
    for (size_t i = linger->count; i-- > 0;)
        if (now > linger->sockets[i].deadline ||
            !discard(linger->sockets[i].fd))
            drop(linger, i);
}

void admin_linger_close(struct admin_linger *linger)
{
    while (linger->count > 0)
        drop(linger, linger->count - 1);
    if (linger->epoll_fd >= 0)
        close(linger->epoll_fd);
}
