#include "app/ops/operate/op_consumers.h"
#include "app/rebuild/rebuild_run.h"
#include "app/rebuild/side_by_side.h"
#include "base/encoding.h"
#include "base/key_list.h"
#include "base/system.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"
#include "front/cli/progress.h"
#include "front/cli/stop.h"

#include <errno.h>
#include <inttypes.h>

/* Interval at which --wait polls the replay's progress. */
#define POLL_EVERY_US (CLOCK_SECOND / 5)
/* --wait reports a replay that has made no progress for this long. */
#define WAIT_TIMEOUT_US (5 * CLOCK_SECOND)

/* The size limit of --keys-from. */
#define KEY_LIST_MAX ((size_t)256 << 20)

static const char *side_by_side_sentence(const struct rebuild_order *order,
                                         const struct rebuild_report *report)
{
    bool changed = report->result.changed;

    if (order->cancel)
        return "keeps its table; the side-by-side rebuild was cancelled";
    if (order->finish)
        return changed ? "no longer keeps its previous table"
                       : "keeps no previous table: nothing changed";
    if (!changed && strcmp(report->phase, shadow_phase_word(SHADOW_KEPT)) == 0)
        return "was already rebuilt with these scripts: nothing changed; use "
               "--restart to "
               "rebuild it again, which drops the previous table";
    if (!changed)
        return "is already being rebuilt side by side: nothing changed";
    return order->rollback ? "will return to its previous table"
                           : "will be rebuilt side by side";
}

static void print_rebuilt(struct buffer *out, const struct rebuild_keys *order,
                          const struct rebuilt *rebuilt)
{
    if (rebuilt->keys == 0) {
        buffer_append_string(out, "was given no keys: nothing changed");
    } else if (rebuilt->keys == 1 &&
               rebuilt->messages + rebuilt->skipped + rebuilt->left_out == 0) {
        buffer_printf(
            out,
            "has no messages with the key '%.*s', so there is no read model",
            TEXT_ARGS(order->keys[0]));
    } else if (rebuilt->keys == 1) {
        buffer_printf(out, "rebuilt '%.*s' from %" PRId64 " %s",
                      TEXT_ARGS(order->keys[0]), rebuilt->messages,
                      rebuilt->messages == 1 ? "message" : "messages");
    } else {
        buffer_append_string(out, "rebuilt ");
        operator_count(out, rebuilt->keys, "key");
        buffer_append_string(out, " from ");
        operator_count(out, rebuilt->messages, "message");
    }
    if (rebuilt->keys > 1 && rebuilt->absent > 0) {
        buffer_append_string(out, "; no read model exists for ");
        operator_count(out, rebuilt->absent, "key");
    }
    if (rebuilt->skipped > 0) {
        buffer_append_string(out, "; on_error skipped ");
        operator_count(out, rebuilt->skipped, "failed message");
    }
    if (rebuilt->left_out > 0) {
        buffer_append_string(out, "; it left out ");
        operator_count(out, rebuilt->left_out, "skipped message");
        buffer_append_string(out, ", which --replay-skipped would replay");
    }
}

static void print_sentence(struct buffer *out,
                           const struct rebuild_order *order,
                           const struct rebuild_report *report)
{
    buffer_printf(out, "projection '%s' ", order->consumer);
    if (report->side_by_side)
        buffer_append_string(out, side_by_side_sentence(order, report));
    else if (order->keys != NULL)
        print_rebuilt(out, order->keys, &report->rebuilt);
    else if (order->cancel && report->result.changed)
        buffer_append_string(out,
                             "continues unchanged; the rebuild was cancelled");
    else if (!report->result.changed)
        buffer_printf(out, "%s: nothing changed", report->result.unchanged);
    else if (report->result.replay_through == CHECKPOINT_NONE)
        buffer_printf(out,
                      "had read nothing: there is nothing to replay (epoch "
                      "%" PRId64 ")",
                      report->result.epoch);
    else
        buffer_printf(out,
                      "is reset and will replay up to position %" PRId64
                      " (epoch %" PRId64 ")",
                      report->result.replay_through, report->result.epoch);
    if (report->table != NULL)
        buffer_printf(out, "; its table was %s", report->table);
}

static void print_notes(struct buffer *out, const struct rebuild_notes *notes)
{
    if (notes->ndropped > 0) {
        buffer_append_string(out, "note: these scripts no longer handle ");
        for (size_t i = 0; i < notes->ndropped; i++) {
            buffer_append_string(out, i > 0 ? ", '" : "'");
            output_safe(out, notes->dropped[i]);
            buffer_append_char(out, '\'');
        }
        buffer_printf(out,
                      ", so stored events of %s have no effect on the rebuilt "
                      "rows\n",
                      notes->ndropped == 1 ? "that type" : "those types");
    }
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_rebuilt *result = call->data;
    struct buffer out = BUFFER_EMPTY;
    struct buffer line = BUFFER_EMPTY;

    if (!cli->quiet) {
        print_sentence(&line, &result->order, &result->report);
        output_safe(&out, buffer_text(&line));
        buffer_append_char(&out, '\n');
        print_notes(&out, &result->notes);
    }
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&line);
    buffer_free(&out);
}

/* State that --wait keeps between polls. */
struct waiting {
    int64_t done;       /* last seen position of the replay */
    int64_t moved_at;   /* monotonic time when `done` last changed */
    int without_host;   /* consecutive polls that saw no host */
    bool reported_host; /* the missing host was reported */
    bool reported;
};

/* Polls to wait before reporting that no host runs the replay. A host that was
 * just started takes a moment to appear. */
#define POLLS_WITHOUT_HOST 2
/* A running host needs a few polls to notice a new shadow consumer. */
#define POLLS_WITHOUT_SHADOW_HOST 15

static bool is_side_by_side(const struct rebuild_progress *progress)
{
    return progress->id[0] != '\0';
}

static void report_no_host(struct cli *cli, struct waiting *waiting,
                           struct progress *shown,
                           const struct rebuild_progress *now,
                           const char *consumer)
{
    int polls = is_side_by_side(now) ? POLLS_WITHOUT_SHADOW_HOST
                                     : POLLS_WITHOUT_HOST;

    if (now->hosts > 0) {
        waiting->without_host = 0;
        waiting->reported_host = false;
        return;
    }
    if (++waiting->without_host < polls || waiting->reported_host)
        return;
    waiting->reported_host = true;
    progress_end(shown);
    fprintf(
        cli->err,
        "no host runs projection '%s': its replay stays at position %" PRId64
        " of %" PRId64 " until a host starts (`moontide run`); still waiting\n",
        consumer, now->done, now->through);
}

static void report_no_move(struct cli *cli, struct waiting *waiting,
                           struct progress *shown,
                           const struct rebuild_progress *now,
                           const char *consumer)
{
    int64_t at = clock_monotonic();

    if (now->done != waiting->done) {
        waiting->done = now->done;
        waiting->moved_at = at;
    }
    if (waiting->reported || now->hosts == 0 ||
        at - waiting->moved_at < WAIT_TIMEOUT_US)
        return;
    waiting->reported = true;
    progress_end(shown);
    fprintf(cli->err,
            "projection '%s' has not moved from position %" PRId64
            " for %d s; `moontide status %s` shows its state; still waiting\n",
            consumer, now->done, (int)(WAIT_TIMEOUT_US / CLOCK_SECOND),
            consumer);
}

static enum status read_progress(struct application *app, const char *consumer,
                                 struct rebuild_progress *now,
                                 struct diag *diag)
{
    const struct rebuild_progress before = *now;
    const enum status status = side_by_side_progress(app, consumer, now, diag);

    if (status == STATUS_OK && !now->replaying && !is_side_by_side(&before))
        return rebuild_progress_read(app, consumer, now, diag);
    if (status != STATUS_OK)
        *now = before;
    else if (!now->replaying && strcmp(before.id, now->id) != 0)
        return diag_set(diag, STATUS_FAILED,
                        "the rebuild of projection '%s' was cancelled",
                        consumer);
    return status;
}

/* Polls until the replay ends. A signal stops the wait, but not the replay. */
static enum status wait_for_end(struct cli *cli, struct application *app,
                                const char *consumer, struct diag *diag)
{
    const volatile sig_atomic_t *stop = stop_on_signals();
    struct rebuild_progress now = {.replaying = true};
    struct waiting waiting = {.done = -1, .moved_at = clock_monotonic()};
    struct progress shown;
    enum status status = STATUS_OK;

    progress_start(&shown, cli, "positions");
    while (status == STATUS_OK && !*stop) {
        status = read_progress(app, consumer, &now, diag);
        if (status == STATUS_CONFLICT)
            status = STATUS_OK;
        else if (!now.replaying && now.state != CONSUMER_REBUILDING)
            break;
        if (status == STATUS_OK &&
            (now.state == CONSUMER_HALTED || now.state == CONSUMER_PAUSED))
            status = diag_set(diag, STATUS_FAILED,
                              "projection '%s' is %s and its replay has "
                              "stopped; `moontide status %s` shows why",
                              consumer, consumer_state_word(now.state),
                              consumer);
        progress_part(&shown, now.done, now.through);
        if (status == STATUS_OK && !cli->quiet) {
            report_no_host(cli, &waiting, &shown, &now, consumer);
            report_no_move(cli, &waiting, &shown, &now, consumer);
        }
        system_sleep(POLL_EVERY_US);
    }
    progress_end(&shown);
    if (status == STATUS_OK && !*stop && now.failed > 0)
        return diag_set(
            diag, STATUS_FAILED,
            "the replay of projection '%s' has ended, but %" PRId64
            " %s failed, so "
            "its data is incomplete; see `moontide dead-letters --consumer %s`",
            consumer, now.failed,
            now.failed == 1 ? "message has" : "messages have", consumer);
    if (status == STATUS_OK && !*stop && !cli->quiet && !cli->json)
        fprintf(cli->out,
                "projection '%s' is rebuilt: its replay is complete\n",
                consumer);
    if (status != STATUS_OK || !*stop)
        return status;
    return diag_set(diag, STATUS_BUSY,
                    "stopped waiting at position %" PRId64 " of %" PRId64
                    "; the replay continues on the hosts",
                    now.done, now.through);
}

static enum status read_input(struct buffer *list, struct diag *diag)
{
    char block[8192];
    size_t len;

    while ((len = fread(block, 1, sizeof(block), stdin)) > 0) {
        if (list->len + len > KEY_LIST_MAX)
            return diag_set(diag, STATUS_INVALID,
                            "standard input has more than %zu bytes; rebuild "
                            "the whole projection",
                            KEY_LIST_MAX);
        buffer_append(list, block, len);
    }
    if (ferror(stdin))
        return diag_set(diag, STATUS_INVALID, "cannot read standard input: %s",
                        strerror(errno));
    return encoding_normalize(list, "standard input", diag);
}

static enum status take_key(void *arg, struct text key, struct diag *diag)
{
    return op_set(arg, "keys", key, diag);
}

/* Adds the keys of a file to the call. An empty file selects no key, and never
 * the whole projection. */
static enum status add_keys(struct op_call *call, const char *path,
                            struct diag *diag)
{
    bool piped = strcmp(path, "-") == 0;
    struct buffer list = BUFFER_EMPTY;
    enum status status = op_set_list(call, "keys", diag);

    if (status == STATUS_OK)
        status = piped ? read_input(&list, diag)
                       : encoding_read_file(&list, path, KEY_LIST_MAX, diag);
    if (status == STATUS_OK &&
        key_list_each(buffer_text(&list), take_key, call, diag) != STATUS_OK)
        status = diag_wrap(diag, "%s", piped ? "standard input" : path);
    buffer_free(&list);
    return status == STATUS_OK ? op_check(call, diag) : status;
}

static enum status run_operation(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"consumer", NULL};
    struct op_call call;
    const char *path;
    enum status status = operator_begin(cli, positional, &call, diag);

    for (size_t n = 0; status == STATUS_OK &&
                       (path = cli_value_at(cli, "keys-from", n)) != NULL;
         n++)
        status = add_keys(&call, path, diag);
    if (status == STATUS_OK)
        status = operator_call(cli, &call, print_result, diag);
    op_end(&call);
    return status;
}

enum status cli_rebuild(struct cli *cli, struct diag *diag)
{
    bool wait = cli_given(cli, "wait");
    const bool immediate = cli_given(cli, "cancel") || cli_given(cli, "key") ||
                           cli_given(cli, "keys-from");
    struct application app;
    enum status status;

    if (wait && immediate)
        return diag_set(diag, STATUS_USAGE,
                        "--wait cannot be combined with --cancel, --key or "
                        "--keys-from, which take effect immediately");
    if (!immediate && !cli_given(cli, "finish"))
        cli->scripts.rebuilds = cli->args[0];
    cli->scripts.deploys = cli_given(cli, "deploy")     ? CLI_DEPLOYS_ANY
                           : cli_given(cli, "rollback") ? CLI_DEPLOYS_RESTORED
                                                        : CLI_DEPLOYS_NEW;
    status = run_operation(cli, diag);
    cli->scripts.deploys = CLI_DEPLOYS_NOTHING;
    if (status != STATUS_OK || !wait)
        return status;
    status = cli_open(cli, APPLICATION_ROWS | APPLICATION_SCRIPTS, &app, diag);
    if (status != STATUS_OK)
        return status;
    status = wait_for_end(cli, &app, cli->args[0], diag);
    application_close(&app);
    return status;
}
