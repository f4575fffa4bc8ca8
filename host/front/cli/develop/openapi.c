/* moontide openapi */
#include "front/http/openapi.h"
#include "front/cli/cli.h"

enum status cli_openapi(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct admin_routes routes;
    struct buffer out = BUFFER_EMPTY;
    enum status status = cli_open(cli, APPLICATION_SCRIPTS, &app, diag);

    if (status != STATUS_OK)
        return status;
    admin_routes_build(&routes);
    status = admin_openapi_write(&routes, &app, cli_given(cli, "application"),
                                 &out, diag);
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&out);
    arena_free(&routes.arena);
    application_close(&app);
    return status;
}
