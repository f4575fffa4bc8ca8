#include "front/cli/cli.h"
#include "front/cli/output.h"

#include "app/command/command_run.h"
#include "app/declared_consumer.h"
#include "app/deploy/apply/closing_prepare.h"
#include "app/tagging.h"
#include "base/encoding.h"
#include "base/json.h"

#include <errno.h>
#include <inttypes.h>
#include <unistd.h>

#define READ_STEP 65536

static void print_event(struct buffer *out, const struct aggregate_event *event)
{
    buffer_append_string(out, "  ");
    output_safe(out, event->type);
    buffer_append_string(out, "  ");
    output_safe(out, event->aggregate_type);
    buffer_append_char(out, ' ');
    output_safe(out, event->aggregate_id);
    buffer_printf(out, "  sequence %" PRId64 ", position %" PRId64 "\n",
                  event->sequence, event->position);
}

static void print_accepted(const struct aggregate_outcome *outcome,
                           struct buffer *out)
{
    buffer_append_string(out,
                         outcome->repeated ? "accepted before" : "accepted");
    if (outcome->nevents == 0)
        buffer_append_string(out, ", no event\n");
    else
        buffer_printf(out, ", %zu event%s\n", outcome->nevents,
                      outcome->nevents == 1 ? "" : "s");
    for (size_t i = 0; i < outcome->nevents; i++)
        print_event(out, &outcome->events[i]);
}

/* Formats a rejection as an error message, with `details` as raw JSON. */
static enum status report_rejected(const struct aggregate_outcome *outcome,
                                   struct diag *diag)
{
    bool details = outcome->details.data != NULL;

    return diag_set(diag, STATUS_REFUSED, "rejected%s: %.*s%s%.*s",
                    outcome->repeated ? " before" : "",
                    TEXT_ARGS(outcome->reason), details ? " " : "",
                    TEXT_ARGS(outcome->details));
}

static enum status print(struct cli *cli,
                         const struct aggregate_outcome *outcome,
                         struct diag *diag)
{
    struct buffer out = BUFFER_EMPTY;

    if (cli->json) {
        result_add(&out, &command_outcome_type, outcome);
        buffer_append_char(&out, '\n');
    } else if (!outcome->rejected && !cli->quiet) {
        print_accepted(outcome, &out);
    }
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&out);
    if (!outcome->rejected)
        return STATUS_OK;
    if (cli->json) /* already reported in the JSON */
        cli->exit_code = cli_exit_code(STATUS_REFUSED);
    return report_rejected(outcome, diag);
}

/* --- the request ---------------------------------------------------------- */

/* An invalid command-line argument is a usage error, unlike invalid input. */
static enum status as_usage(enum status status, struct diag *diag)
{
    if (status == STATUS_INVALID)
        diag->status = status = STATUS_USAGE;
    return status;
}

/* Reads the command's arguments from standard input, up to limits.payload. */
static enum status read_arguments(int64_t limit, struct buffer *json,
                                  struct diag *diag)
{
    char bytes[READ_STEP];
    ssize_t got;

    while ((got = read(STDIN_FILENO, bytes, sizeof(bytes))) != 0) {
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return diag_set(diag, STATUS_FAILED,
                            "cannot read the command's arguments from standard "
                            "input: %s",
                            strerror(errno));
        if ((int64_t)json->len + got > limit)
            return diag_set(diag, STATUS_INVALID,
                            "the command's arguments on standard input exceed "
                            "limits.payload (%" PRId64 " bytes)",
                            limit);
        buffer_append(json, bytes, (size_t)got);
    }
    return encoding_normalize(json, "standard input", diag);
}

static enum status take_arguments(struct cli *cli, struct buffer *read_json,
                                  struct aggregate_command *command,
                                  struct diag *diag)
{
    const size_t at = command->by_tags ? 1 : 3;
    const struct settings *settings;
    enum status status;

    if ((size_t)cli->nargs <= at)
        return STATUS_OK;
    if (strcmp(cli->args[at], "-") != 0) {
        command->args = text_of(cli->args[at]);
        status = json_check(command->args, NULL, diag);
        if (status != STATUS_OK)
            diag_wrap(diag, "the command's arguments");
        return as_usage(status, diag);
    }
    status = cli_settings(cli, &settings, diag);
    if (status == STATUS_OK)
        status = read_arguments(settings->limit_payload, read_json, diag);
    command->args = buffer_text(read_json);
    return status;
}

static enum status take_metadata(const struct cli *cli,
                                 struct aggregate_command *command,
                                 struct diag *diag)
{
    const char *metadata = cli_value(cli, "metadata");
    enum status status;

    if (metadata == NULL)
        return STATUS_OK;
    command->metadata = text_of(metadata);
    status = json_check(command->metadata, NULL, diag);
    if (status == STATUS_OK &&
        json_first(command->metadata).kind != JSON_OBJECT)
        status = diag_set(diag, STATUS_USAGE, "expected a JSON object");
    if (status != STATUS_OK)
        diag_wrap(diag, "--metadata");
    return as_usage(status, diag);
}

static enum status take_id(const struct cli *cli,
                           struct aggregate_command *command, struct diag *diag)
{
    const char *id = cli_value(cli, "id");

    command->has_command_id = id != NULL;
    if (id != NULL && !uuid_parse(text_of(id), &command->command_id))
        return diag_set(diag, STATUS_USAGE, "--id %.100s is not a UUID", id);
    return STATUS_OK;
}

static enum status take_command(struct cli *cli, struct buffer *read_json,
                                struct aggregate_command *command,
                                struct diag *diag)
{
    const char *expected = cli_value(cli, "expected");
    enum status status = take_id(cli, command, diag);

    command->has_expected = !command->by_tags && expected != NULL &&
                            strcmp(expected, "any") != 0;
    if (command->has_expected && strcmp(expected, "none") == 0)
        command->expected = MESSAGE_NO_SEQUENCE;
    else if (status == STATUS_OK && command->has_expected)
        status = cli_integer(cli, "expected", 0, -1, INT64_MAX,
                             &command->expected, diag);
    if (status == STATUS_OK)
        status = as_usage(aggregate_check_id(command->id, diag), diag);
    if (status == STATUS_OK)
        status = take_metadata(cli, command, diag);
    if (status == STATUS_OK)
        status = take_arguments(cli, read_json, command, diag);
    return status;
}

/* --- the subcommand ------------------------------------------------------- */

static enum status dispatch(struct cli *cli,
                            const struct aggregate_command *command,
                            struct diag *diag)
{
    struct aggregate_outcome outcome;
    struct aggregates *aggregates;
    struct application app;
    enum status status = cli_open(
        cli, APPLICATION_DATABASE | APPLICATION_SCRIPTS, &app, diag);

    if (status != STATUS_OK)
        return status;
    if (command->by_tags)
        status = tagging_catch_up(&app, diag);
    if (status == STATUS_OK)
        status = closing_prepare(&app, app.script, diag);
    if (status == STATUS_OK)
        status = command_open(&app, &aggregates, diag);
    if (status == STATUS_OK) {
        status = command_run(&app, aggregates, command, &outcome, diag);
        if (status == STATUS_OK)
            status = print(cli, &outcome, diag);
        aggregates_close(aggregates);
    }
    application_close(&app);
    return status;
}

static enum status run(struct cli *cli, struct aggregate_command command,
                       struct diag *diag)
{
    struct buffer read_json = BUFFER_EMPTY;
    enum status status = take_command(cli, &read_json, &command, diag);

    if (status == STATUS_OK)
        status = dispatch(cli, &command, diag);
    buffer_free(&read_json);
    return status;
}

enum status cli_command(struct cli *cli, struct diag *diag)
{
    const struct aggregate_command command = {
        .aggregate = text_of(cli->args[0]),
        .id = text_of(cli->args[1]),
        .name = text_of(cli->args[2]),
    };

    return run(cli, command, diag);
}

enum status cli_decide(struct cli *cli, struct diag *diag)
{
    return run(cli, aggregate_decision(text_of(cli->args[0])), diag);
}
