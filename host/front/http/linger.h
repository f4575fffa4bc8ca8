/*
 * Linger -- discards the rest of a request after its connection has ended.
 * Closing a socket with unread data resets it, and a client that is still
 * sending would then lose the response.
 */
#ifndef HOST_FRONT_HTTP_LINGER_H
#define HOST_FRONT_HTTP_LINGER_H

#include <stddef.h>
#include <stdint.h>

#define ADMIN_LINGER_MAX 128

/** Initialize to zero, except for `epoll_fd`, which the struct owns. */
struct admin_linger {
    int epoll_fd; /* readable when admin_linger_run has data to discard */
    struct {
        int fd;
        int64_t deadline; /* monotonic time at which the socket is closed */
    } sockets[ADMIN_LINGER_MAX];
    size_t count;
};

/** Keeps a duplicate of `fd` open until the client closes it or the deadline
 * passes. If the list is full, the oldest socket is closed. */
void admin_linger_add(struct admin_linger *linger, int fd, int64_t deadline);
void admin_linger_run(struct admin_linger *linger, int64_t now);
void admin_linger_close(struct admin_linger *linger);

#endif
