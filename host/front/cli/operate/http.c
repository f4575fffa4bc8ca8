#include "app/ipc/shared_memory.h"
#include "front/cli/cli.h"
#include "front/cli/streams.h"
#include "front/http/server.h"
#include "run/supervisor/http_process.h"
#include "run/worker/worker_telemetry.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <unistd.h>

/* `moontide http` is the server process that `moontide run` starts. */
enum status cli_http(struct cli *cli, struct diag *diag)
{
    struct admin_options options = {
        .settings = &cli->settings,
        .listen_fd = HTTP_LISTEN_FD,
        .quiet = cli->quiet,
    };
    struct shared_memory shared;
    struct worker_telemetry own;
    sigset_t stop;
    int64_t supervisor;
    enum status status = cli_integer(cli, "supervisor", 0, 0, INT_MAX,
                                     &supervisor, diag);

    sigemptyset(&stop);
    sigaddset(&stop, SIGTERM);
    sigprocmask(SIG_BLOCK, &stop, NULL);
    if (status == STATUS_OK)
        status = worker_attach((pid_t)supervisor, diag);
    if (status == STATUS_OK)
        status = cli_inherit_settings(cli, diag);
    if (status == STATUS_OK)
        status = streams_queue_log(cli, diag);
    if (status == STATUS_OK)
        status = shared_memory_open(HTTP_SHARED_FD, sizeof(*options.shared),
                                    false, &shared, diag);
    if (status != STATUS_OK)
        return status;
    options.shared = shared.at;
    options.supervisor = (pid_t)supervisor;
    options.stop_fd = signalfd(-1, &stop, SFD_CLOEXEC);
    if (options.stop_fd < 0) {
        status = diag_set(diag, STATUS_FAILED, "signalfd: %s", strerror(errno));
    } else {
        worker_telemetry_open(&own, options.settings);
        options.telemetry = own.telemetry;
        status = admin_serve(&options, diag);
        worker_telemetry_close(&own);
        close(options.stop_fd);
    }
    shared_memory_close(&shared);
    return status;
}
