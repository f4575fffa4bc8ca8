#include "run/host/host_parts.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

enum status host_bell_open(struct host *host, struct diag *diag)
{
    if (host->bell < 0)
        host->bell = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (host->bell >= 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED, "cannot create an eventfd: %s",
                    strerror(errno));
}

void host_bell_close(struct host *host)
{
    if (host->bell >= 0)
        close(host->bell);
    host->bell = -1;
}

int host_bell_fd(const struct host *host)
{
    return host->bell;
}

void host_bell_ring(void *host)
{
    (void)eventfd_write(host_bell_fd(host), 1);
}

bool host_bell_take(struct host *host)
{
    eventfd_t count;

    return host->bell >= 0 && eventfd_read(host->bell, &count) == 0;
}
