#include "front/cli/operator.h"

enum status cli_archive(struct cli *cli, struct diag *diag)
{
    return operator_run(cli, NULL, NULL, diag);
}
