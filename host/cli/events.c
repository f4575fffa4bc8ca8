#include "app/tagging.h"
#include "base/system.h"
#include "cli/event_print.h"
#include "cli/operator.h"
#include "cli/stop.h"
#include "ops/op_events.h"

#define FOLLOW_PAUSE_US (CLOCK_SECOND / 4)

/* Prints the messages after request->after, up to the current end of the
 * topic. */
static enum status print_what_is_there(struct cli *cli, struct application *app,
                                       struct op_event_reader *request,
                                       struct event_page *page,
                                       struct event_print *print,
                                       const volatile sig_atomic_t *stop,
                                       struct diag *diag)
{
    enum status status = op_events_refresh(request, app, diag);

    while (status == STATUS_OK && request->after < request->upto &&
           request->limit > 0 && !*stop) {
        status = op_events_next(request, app, page, diag);
        if (status != STATUS_OK)
            return status;
        event_print_page(print, page);
        status = cli_flush(cli, diag);
    }
    return status;
}

static enum status print_events(struct cli *cli, struct application *app,
                                struct op_event_reader *request,
                                struct diag *diag)
{
    const volatile sig_atomic_t *stop = stop_on_signals();
    struct event_page page = {.arena = ARENA_EMPTY};
    struct event_print print;
    enum status status;

    event_print_start(&print, cli);
    for (;;) {
        status = print_what_is_there(cli, app, request, &page, &print, stop,
                                     diag);
        if (status != STATUS_OK || !cli_given(cli, "follow") ||
            request->limit == 0 || *stop)
            break;
        system_sleep(FOLLOW_PAUSE_US);
    }
    event_print_end(&print);
    event_page_free(&page);
    return status;
}

enum status cli_events(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct op_call call;
    struct op_event_reader request;
    const bool tags = cli_given(cli, "tag"); /* the index may need an update */
    enum status status = operator_begin(cli, NULL, &call, diag);

    if (status == STATUS_OK)
        status = cli_open(cli,
                          tags ? APPLICATION_ROWS | APPLICATION_SCRIPTS
                               : APPLICATION_READ_ONLY,
                          &app, diag);
    if (status == STATUS_OK) {
        status = op_events_open(&call, &app, &request, diag);
        if (status == STATUS_OK && tags)
            status = tagging_catch_up(&app, diag);
        if (!cli_given(cli, "limit"))
            request.limit = INT64_MAX;
        if (status == STATUS_OK)
            status = print_events(cli, &app, &request, diag);
        application_close(&app);
    }
    op_end(&call);
    return status;
}
