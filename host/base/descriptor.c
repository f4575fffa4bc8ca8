#include "base/descriptor.h"

#include <errno.h>
#include <poll.h>
#include <unistd.h>

static bool can_retry(int fd, short events)
{
    return errno == EAGAIN &&
           poll(&(struct pollfd){.fd = fd, .events = events}, 1, -1) > 0;
}

ssize_t descriptor_read(int fd, char *out, size_t size)
{
    ssize_t got;

    do
        got = read(fd, out, size);
    while (got < 0 && can_retry(fd, POLLIN));
    return got;
}

bool descriptor_write(int fd, struct text bytes)
{
    while (bytes.len > 0) {
        ssize_t written = write(fd, bytes.data, bytes.len);

        if (written < 0 && !can_retry(fd, POLLOUT))
            return false;
        if (written > 0) {
            bytes.data += written;
            bytes.len -= (size_t)written;
        }
    }
    return true;
}
