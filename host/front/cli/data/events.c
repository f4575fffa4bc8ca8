#include "app/ops/read/op_events.h"
#include "app/tagging.h"
#include "base/system.h"
#include "front/cli/data/event_print.h"
#include "front/cli/data/export_warn.h"
#include "front/cli/operator.h"
#include "front/cli/stop.h"
#include "store/topic/events/archived_streams.h"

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

/* An export without the archived events would recreate their streams with other
 * contents. */
static enum status check_archives(struct cli *cli, struct application *app,
                                  const struct op_event_reader *request,
                                  struct diag *diag)
{
    struct buffer files = BUFFER_EMPTY;
    enum status status = cli_given(cli, "partial")
                             ? STATUS_OK
                             : op_events_files(request, app, &files, diag);

    if (status == STATUS_OK && files.len > 0 && cli_given(cli, "export")) {
        (void)archived_streams_refuse(&files, diag,
                                      "the export cannot be complete");
        status = diag_append(diag, ", or use --partial to do without them");
    } else if (files.len > 0 && !cli->quiet) {
        fprintf(cli->err, "note: further events are archived in %s\n",
                files.data);
    }
    buffer_free(&files);
    return status;
}

/* An archive can begin during an export, which is therefore checked twice. */
static enum status print_checked(struct cli *cli, struct application *app,
                                 const struct op_event_reader *request,
                                 struct diag *diag)
{
    struct op_event_reader reader = *request;
    enum status status = check_archives(cli, app, request, diag);

    if (status == STATUS_OK && cli_given(cli, "export"))
        export_warn_of_rest(app, cli->err);
    if (status == STATUS_OK)
        status = print_events(cli, app, &reader, diag);
    return status == STATUS_OK && cli_given(cli, "export") &&
                   !cli_given(cli, "follow")
               ? check_archives(cli, app, request, diag)
               : status;
}

enum status cli_events(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct op_call call;
    struct op_event_reader request;
    const bool tags = cli_given(cli, "tag"); /* the index may need an update */
    const char *topic = cli_value(cli, "topic");
    unsigned needs = tags ? APPLICATION_ROWS : APPLICATION_READ_ONLY;
    enum status status = operator_begin(cli, NULL, &call, diag);

    if (tags || (topic != NULL && topic_table_source(topic) != NULL))
        needs |= APPLICATION_SCRIPTS;
    if (status == STATUS_OK)
        status = cli_open(cli, needs, &app, diag);
    if (status == STATUS_OK) {
        status = op_events_open(&call, &app, &request, diag);
        if (status == STATUS_OK && tags)
            status = tagging_catch_up(&app, diag);
        if (!cli_given(cli, "limit"))
            request.limit = INT64_MAX;
        if (status == STATUS_OK)
            status = print_checked(cli, &app, &request, diag);
        application_close(&app);
    }
    op_end(&call);
    return status;
}
