/*
 * Notify systemd -- datagrams to the service manager that started the host
 * (NOTIFY_SOCKET): ready, reloading, stopping and watchdog pings. Without a
 * service manager, these functions do nothing.
 */
#ifndef HOST_RUN_SUPERVISOR_NOTIFY_SYSTEMD_H
#define HOST_RUN_SUPERVISOR_NOTIFY_SYSTEMD_H

#include "base/status.h"

#include <stdint.h>

struct notify_systemd {
    int fd;              /* -1: no service manager */
    int64_t watchdog_us; /* interval between pings; 0: no watchdog */
};

/**
 * Reads the environment variables and unsets them, so that no child can notify
 * on behalf of the host. CONFIG if the socket name is invalid.
 */
enum status notify_systemd_open(struct notify_systemd *notify,
                                struct diag *diag) MUST_CHECK;
/** Sends lines such as "READY=1\nSTATUS=...". Never blocks. */
void notify_systemd_send(const struct notify_systemd *notify,
                         const char *format, ...) PRINTF_LIKE(2, 3);
/** Sends the status of a host that has started, and READY=1 if it is ready. */
void notify_systemd_ready(const struct notify_systemd *notify, bool ready,
                          size_t consumers);
void notify_systemd_close(struct notify_systemd *notify);

#endif
