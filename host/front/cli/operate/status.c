#include "app/status/status_code.h"
#include "app/status/status_json.h"
#include "base/system.h"
#include "front/cli/cli.h"
#include "front/cli/operate/status_print.h"
#include "front/cli/stop.h"

#include "app/status/status_lock.h"
#include "app/status/status_plan.h"
#include "app/status/status_rate.h"
#include "base/backoff.h"
#include "front/cli/scripts.h"

#define WATCH_DEFAULT (2 * CLOCK_SECOND)
#define WATCH_MIN     (CLOCK_SECOND / 10)
#define WATCH_MAX     (86400 * CLOCK_SECOND)
/* longest delay in noticing a signal */
#define NAP (CLOCK_SECOND / 20)

struct poll_state {
    struct cli *cli;
    struct application *app;
    struct status_request request;
    const volatile sig_atomic_t *stop;
};

static void sleep_us(int64_t us, const volatile sig_atomic_t *stop)
{
    int64_t end = clock_monotonic() + us;
    int64_t left;

    while (!*stop && (left = end - clock_monotonic()) > 0)
        system_sleep(left < NAP ? left : NAP);
}

static enum status print_report(struct cli *cli,
                                const struct status_report *report, bool alone,
                                struct diag *diag)
{
    struct buffer json = BUFFER_EMPTY;

    if (cli->json) {
        status_json_write(report, &json);
        fwrite(json.data, 1, json.len, cli->out);
        buffer_free(&json);
    } else {
        status_print(report, alone, !cli->quiet, cli->color_out, cli->out);
    }
    return cli_flush(cli, diag);
}

static enum status show_once(struct poll_state *poll_state, struct diag *diag)
{
    struct status_request request = poll_state->request;
    struct status_report report, before;
    enum status status = status_read(poll_state->app, &request, &report, diag);

    request.before = &before;
    for (int polls = 1; status == STATUS_OK; polls++) {
        int64_t pause = status_rate_pause(&report, polls);

        sleep_us(pause, poll_state->stop);
        if (pause == 0 || *poll_state->stop)
            break;
        before = report;
        status = status_read(poll_state->app, &request, &report, diag);
        status_report_free(&before);
    }
    if (status != STATUS_OK)
        return status;
    if (request.script != NULL && request.consumer == NULL)
        status_plan_add(poll_state->app, &poll_state->request, &report);
    status = print_report(poll_state->cli, &report, request.consumer != NULL,
                          diag);
    if (status == STATUS_OK)
        status = status_lock_failure(&report, diag);
    status_report_free(&report);
    return status;
}

/* Parses the watch interval, such as "2", "0.5" or "500ms". */
static enum status watch_interval(const struct cli *cli, int64_t *interval,
                                  struct diag *diag)
{
    const char *text = cli_value(cli, "watch");

    *interval = WATCH_DEFAULT;
    if (text == NULL)
        return STATUS_OK;
    if (clock_parse_duration(text_of(text), interval, diag) == STATUS_OK &&
        *interval >= WATCH_MIN && *interval <= WATCH_MAX)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_USAGE,
        "--watch takes seconds from 0.1 to 86400 or text like \"2m\", not "
        "'%.100s'",
        text);
}

/* Clears the terminal first, so that nothing of the previous report remains. */
static enum status redraw(struct poll_state *poll_state,
                          const struct status_report *report, struct diag *diag)
{
    struct cli *cli = poll_state->cli;

    if (cli->terminal_out && !cli->json)
        fputs("\033[H\033[2J", cli->out);
    return print_report(cli, report, poll_state->request.consumer != NULL,
                        diag);
}

/* Shows a report whose only content is the database error, and reconnects for
 * the next poll. */
static enum status show_away(struct poll_state *poll_state, enum status why,
                             struct diag *diag)
{
    const struct diag reason = *diag;
    const char *problem = reason.message;
    const char *code = status_code_name(CODE_UNREADABLE);
    struct status_report report = {
        .arena = ARENA_EMPTY,
        .problems = &problem,
        .problem_codes = &code,
        .nproblems = 1,
    };
    enum status status;

    status_report_init(&report, poll_state->app);
    status = redraw(poll_state, &report, diag);
    status_report_free(&report);
    if (status == STATUS_OK &&
        (why == STATUS_LOST || why == STATUS_UNAVAILABLE)) {
        status = db_reopen(poll_state->app->db, diag);
        if (backoff_helps(status))
            status = STATUS_OK;
    }
    return status;
}

static enum status watch(struct poll_state *poll_state, int64_t interval,
                         struct diag *diag)
{
    struct status_report reports[2]; /* the previous and the current one */
    struct status_request request = poll_state->request;
    enum status status = STATUS_OK;
    size_t npolls = 0;

    while (status == STATUS_OK && !*poll_state->stop) {
        struct status_report *now = &reports[npolls % 2];
        struct status_report *before = &reports[(npolls + 1) % 2];

        request.before = npolls > 0 ? before : NULL;
        status = status_read(poll_state->app, &request, now, diag);
        if (status == STATUS_OK) {
            if (npolls > 0)
                status_report_free(before);
            npolls++;
            status = redraw(poll_state, now, diag);
        } else if (backoff_helps(status)) {
            status = show_away(poll_state, status, diag);
        }
        if (status == STATUS_OK)
            sleep_us(interval, poll_state->stop);
    }
    if (npolls > 0)
        status_report_free(&reports[(npolls - 1) % 2]);
    return status;
}

/* The checks of the usual opening read several tables. */
static enum status open_database(struct cli *cli, struct application *app,
                                 struct diag *diag)
{
    const unsigned needs = APPLICATION_READ_ONLY | CLI_OPTIONAL_SCRIPTS;
    struct diag ignored; /* the report then uses the local files */
    enum status status = cli_open(cli, needs, app, diag);

    if (status == STATUS_OK || !db_is_lock_timeout(diag))
        return status;
    status = scripts_load(cli, app, diag);
    if (status != STATUS_OK)
        return status;
    status = status_lock_connect(app, diag);
    if (status == STATUS_OK)
        (void)!scripts_choose(cli, needs, app, &ignored);
    else
        application_close(app);
    return status;
}

enum status cli_status(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct poll_state poll_state = {
        .cli = cli,
        .app = &app,
        .request = {.consumer = cli->nargs > 0 ? cli->args[0] : NULL,
                    .lacks_names = true,
                    .checks_disk = true},
        .stop = stop_on_signals(),
    };
    int64_t interval;
    enum status status = watch_interval(cli, &interval, diag);

    cli->scripts.noted = true; /* the report has that note */
    if (status == STATUS_OK)
        status = open_database(cli, &app, diag);
    if (status != STATUS_OK)
        return status;
    if (cli->scripts.files[0] != '\0' ||
        (app.script != NULL && cli->scripts.error.status != STATUS_OK))
        poll_state.request.files = cli->scripts.files;
    /* a broken script is shown as a problem and does not prevent the report */
    poll_state.request.script = app.script;
    if (app.script != NULL)
        poll_state.request.declarations = script_declarations(
            app.script, &poll_state.request.ndeclarations);
    else
        poll_state.request.script_error = cli->scripts.error.message;

    status = cli_given(cli, "watch") ? watch(&poll_state, interval, diag)
                                     : show_once(&poll_state, diag);

    application_close(&app);
    return status;
}
