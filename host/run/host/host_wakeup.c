#include "run/host/host_parts.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

enum status host_wakeup_open(struct host *host, struct diag *diag)
{
    if (host->wakeup < 0)
        host->wakeup = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (host->wakeup >= 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED, "cannot create an eventfd: %s",
                    strerror(errno));
}

void host_wakeup_close(struct host *host)
{
    if (host->wakeup >= 0)
        close(host->wakeup);
    host->wakeup = -1;
}

int host_wakeup_fd(const struct host *host)
{
    return host->wakeup;
}

void host_wakeup_send(void *host)
{
    (void)eventfd_write(host_wakeup_fd(host), 1);
}

bool host_wakeup_take(struct host *host)
{
    eventfd_t count;

    return host->wakeup >= 0 && eventfd_read(host->wakeup, &count) == 0;
}
