#include "app/command/append_batch.h"
#include "app/deploy/apply/closing_prepare.h"
#include "front/cli/cli.h"
#include "front/cli/output.h"
#include "front/cli/progress.h"
#include "front/cli/stop.h"

#include "base/result.h"
#include "front/cli/data/export_warn.h"
#include "script/record_map.h"
#include "store/topic/message.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

#define BATCH_MAX INT64_C(100000) /* events per transaction */

/* The default batch is small, because other writers wait for the positions and
 * streams that a transaction holds. */
#define BATCH_USUAL INT64_C(500)

/* A subcommand's words for the events it wrote, and the command that shows
 * them. */
struct subcommand_words {
    const char *done;
    const char *look;
};

static const struct subcommand_words words[] = {
    [INPUT_APPEND] = {"appended", "moontide events"},
    [INPUT_EMIT] = {"emitted", "moontide events --topic " TOPIC_EVENT_CAPTURE},
};

/* Totals of the committed events. */
struct totals {
    int64_t written;
    int64_t repeated;
    int64_t first_position; /* 0: none */
    int64_t last_position;
    struct input_place place; /* all events up to this place are committed */
};

struct run {
    enum input_kind kind;
    struct cli *cli;
    struct application *app;
    struct input *reader;
    struct append_batch batch;
    struct totals totals;
    struct map repeats;      /* see export_warn_of_repeats */
    struct map unrevised;    /* see warn_of_revisions */
    struct append_job delay; /* --after or --at */
};

static void count_results(struct run *run)
{
    struct totals *totals = &run->totals;

    for (size_t i = 0; i < run->batch.count; i++) {
        const struct append_result *result = &run->batch.results[i];

        if (result->repeated) {
            totals->repeated++;
            continue;
        }
        totals->written++;
        if (result->position == 0) /* typed events have no position */
            continue;
        if (totals->first_position == 0)
            totals->first_position = result->position;
        totals->last_position = result->position;
    }
    totals->place = input_place(run->reader);
}

/* Adds the progress that was committed to the error message, so that the user
 * knows where to resume. */
static enum status say_what_was_kept(const struct run *run, struct diag *diag)
{
    const struct totals *totals = &run->totals;
    struct diag cause = *diag;
    struct input_place place = input_place(run->reader);
    int64_t line = place.last_line, kept = totals->place.last_line;

    if (run->batch.unknown)
        return diag_set(
            diag, cause.status,
            "%s (%s %" PRId64 " to %" PRId64
            " may or may not be committed: check with `%s --after %" PRId64
            "` before continuing)",
            cause.message, place.by_line ? "lines" : "records",
            (place.by_line ? kept : totals->place.record) + 1,
            place.by_line ? line : place.record, words[run->kind].look,
            totals->last_position);
    if (kept == 0)
        return diag_set(diag, cause.status, "%s (nothing was %s)",
                        cause.message, words[run->kind].done);
    if (!place.by_line)
        return diag_append(diag,
                           " (the first %" PRId64
                           " records are committed, with %" PRId64
                           " events %s; continue with --skip %" PRId64 ")",
                           totals->place.record, totals->written,
                           words[run->kind].done, totals->place.record);
    if (line <= kept)
        line = kept + 1;
    return diag_set(diag, cause.status,
                    "%s (lines %" PRId64 " to %" PRId64
                    " were rolled back; input is committed up to line %" PRId64
                    ", with %" PRId64 " %s and %" PRId64
                    " already stored: continue from line %" PRId64 ")",
                    cause.message, kept + 1, line, kept, totals->written,
                    words[run->kind].done, totals->repeated, kept + 1);
}

/* Stored events may be older than the rules of the scripts. Clients of the HTTP
 * API get no such exception. */
static void take_exported(struct run *run)
{
    for (size_t i = 0; i < run->batch.count; i++) {
        struct append_event *event = &run->batch.events[i];

        event->as_stored = event->exported && event->has_id &&
                           event->has_revision;
        if (event->as_stored && run->app->script != NULL)
            export_warn_of_repeats(&run->repeats, run->app,
                                   run->kind == INPUT_EMIT ? TOPIC_EVENT_CAPTURE
                                                           : TOPIC_EVENT_STORE,
                                   event->type, run->cli->err);
    }
}

/* A seed file is appended again after each reset, when the scripts may be newer
 * than the file. */
static void warn_of_revisions(struct run *run)
{
    const struct event_types *types = script_event_types(run->app->script);

    for (size_t i = 0; i < run->batch.count; i++) {
        const struct append_event *event = &run->batch.events[i];
        const struct event_type *type = event_types_find(types, event->type);
        struct diag warning;
        bool added;

        if (event->has_revision || type == NULL ||
            type->oldest >= type->revision)
            continue;
        (void)map_put(&run->unrevised, text_of(type->name), 0, &added);
        if (!added)
            continue;
        diag_set(&warning, STATUS_INVALID,
                 "%s has no \"revision\", so it counts as revision %d and "
                 "skips the upcast steps; add the revision of its payload to "
                 "each line of this type",
                 type->name, type->revision);
        (void)input_locate(run->reader, run->batch.places[i], &warning);
        fprintf(run->cli->err, "warning: %s\n", warning.message);
    }
}

static enum status write_batch(struct run *run, struct diag *diag)
{
    size_t bad = 0;
    enum status status;

    for (size_t i = 0; i < run->batch.count; i++) {
        struct append_job *job = &run->batch.events[i].job;

        if (job->after_us > 0 || job->has_at)
            continue;
        job->after_us = run->delay.after_us;
        job->at = run->delay.at;
        job->has_at = run->delay.has_at;
    }
    take_exported(run);
    if (cli_given(run->cli, "seed") && run->app->script != NULL)
        warn_of_revisions(run);
    status = append_batch_write(&run->batch, run->app, &bad, diag);
    if (status == STATUS_OK)
        count_results(run);
    else if (bad < run->batch.count)
        input_locate(run->reader, run->batch.places[bad], diag);
    return status;
}

static enum status append_all(struct run *run,
                              const volatile sig_atomic_t *stop,
                              struct diag *diag)
{
    struct progress progress;
    enum status status = STATUS_OK;
    bool ended = false;

    progress_start(&progress, run->cli, "events");
    while (!ended && status == STATUS_OK) {
        if (*stop) {
            status = diag_set(diag, STATUS_STOPPED, "stopped by a signal");
            break;
        }
        status = append_batch_read(&run->batch, run->reader, &ended, diag);
        if (status == STATUS_OK && run->batch.count > 0)
            status = write_batch(run, diag);
        progress_show(&progress, run->totals.written + run->totals.repeated);
    }
    progress_end(&progress);
    return status == STATUS_OK ? status : say_what_was_kept(run, diag);
}

static void print_json(const struct run *run, struct buffer *out)
{
    const struct totals *totals = &run->totals;
    struct result r = result_begin(out);

    result_integer(&r, words[run->kind].done, totals->written);
    result_integer(&r, "repeated", totals->repeated);
    result_integer_if(&r, "first_position|null", totals->first_position > 0,
                      totals->first_position);
    result_integer_if(&r, "last_position|null", totals->last_position > 0,
                      totals->last_position);
    result_end(&r);
    buffer_append_char(out, '\n');
}

static void print_text(const struct run *run, struct buffer *out)
{
    const struct totals *totals = &run->totals;

    buffer_printf(out, "%s ", words[run->kind].done);
    output_grouped(out, totals->written);
    buffer_append_string(out, totals->written == 1 ? " event" : " events");
    if (totals->first_position > 0 && totals->written == 1)
        buffer_printf(out, ", position %" PRId64, totals->first_position);
    else if (totals->first_position > 0)
        buffer_printf(out, ", positions %" PRId64 " to %" PRId64,
                      totals->first_position, totals->last_position);
    if (totals->repeated > 0) {
        buffer_append_string(out, "; ");
        output_grouped(out, totals->repeated);
        buffer_append_string(out, totals->repeated == 1
                                      ? " was already stored"
                                      : " were already stored");
    }
    buffer_append_char(out, '\n');
}

static void print_totals(const struct run *run)
{
    struct buffer out = BUFFER_EMPTY;

    if (run->cli->json)
        print_json(run, &out);
    else if (!run->cli->quiet)
        print_text(run, &out);
    fwrite(buffer_text(&out).data, 1, out.len, run->cli->out);
    buffer_free(&out);
}

static enum status open_input(const struct cli *cli, const char **name, int *fd,
                              struct diag *diag)
{
    struct stat about;

    *name = "standard input";
    *fd = STDIN_FILENO;
    if (cli->nargs == 0 || strcmp(cli->args[0], "-") == 0)
        return STATUS_OK;
    *name = cli->args[0];
    *fd = open(cli->args[0], O_RDONLY | O_CLOEXEC);
    if (*fd >= 0 && fstat(*fd, &about) == 0 && S_ISDIR(about.st_mode)) {
        close(*fd);
        return diag_set(diag, STATUS_USAGE, "%s is a folder; specify a file",
                        *name);
    }
    if (*fd < 0)
        return diag_set(diag, STATUS_USAGE, "cannot open %s: %s", *name,
                        strerror(errno));
    return STATUS_OK;
}

static enum status take_options(const struct cli *cli,
                                struct input_options *options,
                                struct diag *diag)
{
    const char *format = cli_value(cli, "format");
    const char *delimiter = cli_value(cli, "delimiter");

    if (format != NULL && strcmp(format, "csv") == 0)
        options->format = INPUT_CSV;
    if (delimiter != NULL) {
        if (options->format != INPUT_CSV)
            return diag_set(diag, STATUS_USAGE,
                            "--delimiter requires --format csv");
        if (strcmp(delimiter, "tab") == 0 || strcmp(delimiter, "\\t") == 0)
            delimiter = "\t";
        if (strlen(delimiter) != 1 || strchr("\"\r\n", *delimiter) != NULL)
            return diag_set(diag, STATUS_USAGE,
                            "--delimiter must be `tab` or one ASCII character "
                            "other than a quote or a line break");
        options->delimiter = *delimiter;
    }
    return cli_integer(cli, "skip", 0, 0, INT64_MAX, &options->skip, diag);
}

static enum status take_delay(const struct cli *cli, struct append_job *delay,
                              struct diag *diag)
{
    const char *after = cli_value(cli, "after"), *at = cli_value(cli, "at");

    if ((after != NULL &&
         append_job_after(delay, text_of(after), diag) != STATUS_OK) ||
        (at != NULL && append_job_at(delay, text_of(at), diag) != STATUS_OK) ||
        append_job_check(delay, diag) != STATUS_OK)
        return diag->status = STATUS_USAGE;
    return STATUS_OK;
}

static enum status open_map(const struct run *run, struct input_options *input,
                            struct diag *diag)
{
    const char *path = cli_value(run->cli, "map");
    const struct settings *settings = run->app->settings;
    const struct script_options options = {
        .app_dir = settings->app_dir,
        .scripts = run->app->script != NULL ? settings->scripts : NULL,
        .limits = {.time_us = settings->limit_time_us,
                   .memory = settings->limit_memory},
        .grants = (const char *const *)settings->grants,
        .inputs = settings->inputs,
        .log = &run->app->log,
    };
    struct record_map *map = NULL;
    enum status status;

    if (path == NULL)
        return STATUS_OK;
    status = record_map_open(path, &options, &map, diag);
    input->map = record_map_apply;
    input->map_arg = map;
    return status;
}

static enum status run_subcommand(struct cli *cli, enum input_kind kind,
                                  struct diag *diag)
{
    const struct settings *settings;
    struct application app;
    struct run run = {.kind = kind, .cli = cli, .app = &app};
    int64_t batch;
    struct input_options options = {.kind = kind};
    enum status status;

    status = take_options(cli, &options, diag);
    if (status == STATUS_OK && kind == INPUT_EMIT)
        status = take_delay(cli, &run.delay, diag);
    if (status == STATUS_OK)
        status = cli_settings(cli, &settings, diag);
    if (status != STATUS_OK)
        return status;
    status = cli_integer(cli, "batch",
                         settings->batch < BATCH_USUAL ? settings->batch
                                                       : BATCH_USUAL,
                         1, BATCH_MAX, &batch, diag);
    if (status != STATUS_OK)
        return status;
    status = open_input(cli, &options.source.name, &options.source.fd, diag);
    if (status != STATUS_OK)
        return status;
    status = cli_open(cli, APPLICATION_DATABASE | APPLICATION_EVENT_TYPES, &app,
                      diag);
    if (status != STATUS_OK)
        goto close_input;
    if (kind != INPUT_EMIT)
        status = closing_prepare(&app, app.script, diag);
    if (status == STATUS_OK)
        status = open_map(&run, &options, diag);
    if (status != STATUS_OK)
        goto close_application;

    options.payload_limit = settings->limit_payload;
    options.log = &app.log;
    options.source.stop = stop_on_signals();
    run.totals.place.record = options.skip;
    run.reader = input_open(&options);
    append_batch_init(&run.batch, kind, (size_t)batch);
    status = append_all(&run, options.source.stop, diag);
    if (status == STATUS_OK)
        print_totals(&run);
    map_free(&run.unrevised);
    map_free(&run.repeats);
    append_batch_free(&run.batch);
    input_close(run.reader);
    record_map_close(options.map_arg);

close_application:
    application_close(&app);
close_input:
    if (options.source.fd != STDIN_FILENO)
        close(options.source.fd);
    return status;
}

enum status cli_append(struct cli *cli, struct diag *diag)
{
    return run_subcommand(cli, INPUT_APPEND, diag);
}

enum status cli_emit(struct cli *cli, struct diag *diag)
{
    return run_subcommand(cli, INPUT_EMIT, diag);
}
