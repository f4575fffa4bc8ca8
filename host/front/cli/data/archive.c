#include "front/cli/operator.h"

#include <signal.h>

enum status cli_archive(struct cli *cli, struct diag *diag)
{
    signal(SIGXFSZ, SIG_IGN); /* a limit on file size is a write error */
    return operator_run(cli, NULL, NULL, diag);
}
