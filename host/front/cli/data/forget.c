#include "feature/erasure/events/json_splice.h"
#include "feature/erasure/op_forget.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"
#include "front/cli/stop.h"

#define EXPORT_BYTES ((size_t)256 << 20)

/* --- the report ----------------------------------------------------------- */

static void append_entries(struct buffer *out, const char *heading,
                           const struct erasure_entries *list)
{
    struct buffer line = BUFFER_EMPTY;

    if (list->count > 0 && !list->items[0].advisory)
        buffer_printf(out, "%s:\n", heading);
    for (size_t i = 0; i < list->count; i++) {
        const struct erasure_entry *entry = &list->items[i];

        if (entry->advisory && (i == 0 || !entry[-1].advisory))
            buffer_append_string(out, "no erased value found, but check for "
                                      "data that handlers derived:\n");
        buffer_clear(&line);
        buffer_printf(&line, "  %s", entry->place);
        if (entry->name != NULL)
            buffer_printf(&line, " '%s'", entry->name);
        if (entry->count > 0) {
            buffer_append_string(&line, ", ");
            operator_count(&line, entry->count, "row");
        }
        if (entry->table != NULL)
            buffer_printf(&line, " in %s", entry->table);
        for (size_t n = 0; n < entry->nids; n++)
            buffer_printf(&line, "%s%s", n > 0 ? ", " : " (", entry->ids[n]);
        if (entry->nids > 0)
            buffer_append_string(
                &line, entry->count > ERASURE_IDS_MAX ? ", ...)" : ")");
        /* The heading explains an advisory entry without a remedy. */
        if (entry->reason != NULL &&
            (!entry->advisory || strchr(entry->reason, ';') != NULL))
            buffer_printf(&line, ": %s", entry->reason);
        if (entry->unclear)
            buffer_append_string(&line, " (unclear)");
        output_safe(out, buffer_text(&line));
        buffer_append_char(out, '\n');
    }
    buffer_free(&line);
}

static void append_unsearched(struct buffer *out,
                              const struct erasure_report *report)
{
    for (size_t i = 0; i < report->nunsearched; i++) {
        buffer_append_string(
            out,
            i > 0 ? ", " : "not searched; check these tables yourself:\n  ");
        output_safe(out, text_of(report->unsearched[i]));
    }
    if (report->nunsearched > 0)
        buffer_append_char(out, '\n');
}

static const char *conclusion(const struct erasure_report *report)
{
    if (report->refused)
        return "nothing was changed; remove the obstacles, or use --force";
    if (report->dry_run)
        return "dry run: nothing was changed";
    if (report->partial && !erasure_report_is_open(report, true))
        return "copies may remain; remove them and run `moontide forget "
               "--resume`, or repeat with --accept if they are not the "
               "subject's";
    if (report->partial)
        return "copies remain; when their causes have ended, run `moontide "
               "forget --resume`";
    if (report->remaining.count > 0)
        return "the request is done, but copies may remain in the listed "
               "places";
    return report->erased.count > 0 ? "no copy is known to remain"
                                    : "nothing was left to erase";
}

static void print_report(struct cli *cli, const struct erasure_report *report,
                         size_t index, size_t count)
{
    struct buffer out = BUFFER_EMPTY;

    if (cli->json) {
        result_add(&out, &erasure_report_type, report);
    } else {
        if (cli->nargs == 0) {
            buffer_printf(&out, "%srequest %zu of %zu: ", index > 0 ? "\n" : "",
                          index + 1, count);
            output_safe(&out, text_of(report->subject));
            buffer_append_char(&out, '\n');
        }
        append_entries(&out, report->dry_run ? "would erase" : "erased",
                       &report->erased);
        append_entries(&out,
                       report->dry_run ? "would send " MESSAGE_FORGOTTEN " to"
                                       : "sent " MESSAGE_FORGOTTEN " to",
                       &report->notified);
        append_entries(&out, "not reached", &report->remaining);
        append_entries(&out, "obstacles", &report->obstacles);
        append_entries(&out, "warnings", &report->warnings);
        append_unsearched(&out, report);
        buffer_append_string(&out, "the subject has ");
        operator_count(&out, report->events, "personal event");
        buffer_printf(&out, "; %s", conclusion(report));
    }
    buffer_append_char(&out, '\n');
    fwrite(out.data, 1, out.len, cli->out);
    buffer_free(&out);
}

/* --- orders --------------------------------------------------------------- */

struct orders {
    struct arena arena;
    struct erasure_order *items;
    size_t count;
};

static struct erasure_order *add_order(struct orders *orders)
{
    orders->items = arena_grow(&orders->arena, orders->items, orders->count,
                               sizeof(*orders->items));
    return &orders->items[orders->count++];
}

static enum status run_orders(struct cli *cli, struct application *app,
                              struct orders *orders, struct diag *diag)
{
    const volatile sig_atomic_t *stop = stop_on_signals();
    struct erasure_report *reports = arena_alloc(
        &orders->arena, orders->count * sizeof(*reports) + 1);
    size_t finished = 0;
    enum status status, outcome = STATUS_OK;

    for (size_t i = 0; i < orders->count; i++) {
        struct erasure_order *order = &orders->items[i];

        order->dry_run = cli_given(cli, "dry-run");
        order->force = cli_given(cli, "force");
        order->accept = cli_given(cli, "accept");
        order->scan = cli_given(cli, "scan");
        order->waits = true;
        order->stop = stop;
        reports[i] = (struct erasure_report){.arena = &orders->arena};
    }
    status = erasure_run(app, orders->items, reports, orders->count, &finished,
                         diag);
    for (size_t i = 0; i < finished; i++) {
        print_report(cli, &reports[i], i, orders->count);
        if (reports[i].obstacles.count > 0 && outcome != STATUS_FAILED)
            outcome = reports[i].refused ? STATUS_REFUSED : STATUS_FAILED;
    }
    if (status == STATUS_OK && orders->count == 0 && !cli->quiet)
        fputs("there is no request to run\n", cli->err);
    if (status != STATUS_OK || outcome == STATUS_OK)
        return status;
    return diag_set(diag, outcome, "the report lists obstacles to the erasure");
}

struct member_search {
    struct arena *arena;
    struct text text;
};

static void take_text(void *arg, struct json_value value)
{
    struct member_search *search = arg;
    struct buffer text = BUFFER_EMPTY;

    if (value.kind == JSON_STRING)
        json_decode_string(value, &text);
    search->text = arena_copy(search->arena, buffer_text(&text));
    buffer_free(&text);
}

static struct text member_of(struct arena *arena, struct text json,
                             const char *name)
{
    struct member_search search = {arena, TEXT_LITERAL("")};

    json_splice_find(json_first(json), text_of(name), take_text, &search);
    return search.text;
}

static bool take_line(struct orders *orders, struct text line)
{
    struct erasure_order *order = add_order(orders);
    struct diag ignored; /* it would quote the line */
    struct text subject;

    if (json_check(line, NULL, &ignored) != STATUS_OK ||
        json_first(line).kind != JSON_OBJECT)
        return false;
    subject = member_of(&orders->arena, line, "subject");
    order->subject = subject.data;
    return subject.len > 0 && strlen(subject.data) == subject.len &&
           clock_parse(member_of(&orders->arena, line, "requested_at"),
                       &order->requested_at, &ignored) == STATUS_OK;
}

/* Reads the whole file first, so that a damaged one erases nothing. */
static enum status read_export(const char *path, struct orders *orders,
                               struct diag *diag)
{
    struct buffer file = BUFFER_EMPTY;
    enum status status = buffer_read_file(&file, path, EXPORT_BYTES, diag);
    const char *at = buffer_text(&file).data, *end = at + file.len;

    for (size_t number = 1; status == STATUS_OK && at < end; number++) {
        const char *stop = memchr(at, '\n', (size_t)(end - at));
        const struct text line = {at, (size_t)((stop ? stop : end) - at)};

        if (strspn(at, " \t\r") < line.len && !take_line(orders, line))
            status = diag_set(diag, STATUS_INVALID,
                              "%s:%zu: expected a line of `moontide forget "
                              "--export`; nothing was erased",
                              path, number);
        at = stop != NULL ? stop + 1 : end;
    }
    buffer_free(&file);
    return status;
}

/* --- recorded requests ---------------------------------------------------- */

static void print_request(struct cli *cli, const char *subject,
                          const struct erasure_request *request)
{
    struct buffer out = BUFFER_EMPTY;
    struct result r = result_begin(&out);

    result_string(&r, "subject", subject);
    result_string(&r, "state", erasure_state_word(request->state));
    result_time(&r, "requested_at", request->requested_at);
    result_time(&r, "erased_at|null", request->erased_at);
    result_end(&r);
    fprintf(cli->out, "%s\n", out.data);
    buffer_free(&out);
}

/* Prints all requests for --export, or else orders the unfinished ones. */
static enum status read_requests(struct cli *cli, struct application *app,
                                 struct orders *orders, struct diag *diag)
{
    struct erasure_request *requests = NULL;
    struct buffer subject = BUFFER_EMPTY;
    size_t count = 0;
    enum status status = erasure_request_list(app, &orders->arena, &requests,
                                              &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        buffer_clear(&subject);
        buffer_printf(&subject, "%s=%s", requests[i].tag.data,
                      requests[i].value.data);
        if (cli_given(cli, "export"))
            print_request(cli, subject.data, &requests[i]);
        else if (requests[i].state != ERASURE_DONE)
            *add_order(orders) = (struct erasure_order){
                .subject = arena_string(&orders->arena, buffer_text(&subject)),
                .resume = true};
    }
    buffer_free(&subject);
    return status;
}

enum status cli_forget(struct cli *cli, struct diag *diag)
{
    const char *file = cli_value(cli, "apply");
    const bool exports = cli_given(cli, "export");
    struct orders orders = {.count = 0};
    struct application app;
    enum status status = STATUS_OK;

    if (cli->nargs + exports + cli_given(cli, "resume") + (file != NULL) != 1)
        return diag_set(diag, STATUS_USAGE,
                        "give one of SUBJECT, --resume, --export and --apply; "
                        "see moontide forget --help");
    if (cli->nargs > 0)
        add_order(&orders)->subject = cli->args[0];
    if (file != NULL)
        status = read_export(file, &orders, diag);
    if (status == STATUS_OK)
        status = cli_open(cli,
                          exports ? APPLICATION_READ_ONLY
                                  : APPLICATION_ROWS | APPLICATION_SCRIPTS,
                          &app, diag);
    if (status == STATUS_OK) {
        if (cli->nargs == 0 && file == NULL)
            status = read_requests(cli, &app, &orders, diag);
        if (status == STATUS_OK && !exports)
            status = run_orders(cli, &app, &orders, diag);
        application_close(&app);
    }
    arena_free(&orders.arena);
    return status;
}
