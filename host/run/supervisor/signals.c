#include "run/supervisor/signals.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

enum status signals_open_hangup(int *fd, struct diag *diag)
{
    sigset_t hangup;

    sigemptyset(&hangup);
    sigaddset(&hangup, SIGHUP);
    sigprocmask(SIG_BLOCK, &hangup, NULL);
    *fd = signalfd(-1, &hangup, SFD_CLOEXEC | SFD_NONBLOCK);
    if (*fd < 0)
        return diag_set(diag, STATUS_FAILED, "cannot watch signals: %s",
                        strerror(errno));
    return STATUS_OK;
}

bool signals_take_hangup(int fd)
{
    struct signalfd_siginfo info;

    return read(fd, &info, sizeof(info)) > 0;
}

void signals_reap_orphans(bool (*is_awaited)(void *arg, pid_t pid), void *arg)
{
    for (;;) {
        siginfo_t info = {.si_signo = 0};

        /* WNOWAIT leaves the exit status to whoever started the process. */
        if (waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
            info.si_pid == 0 || is_awaited(arg, info.si_pid))
            return;
        (void)waitpid(info.si_pid, NULL, WNOHANG);
    }
}
