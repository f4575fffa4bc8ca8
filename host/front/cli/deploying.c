#include "front/cli/deploying.h"

#include "app/deploy/apply/followers.h"
#include "app/deploy/facts/script_version.h"
#include "app/deploy/plan/plan.h"
#include "front/cli/output.h"
#include "front/cli/stop.h"

static void print_json(struct cli *cli, const struct rollout *rollout,
                       struct text plan, const struct followers *hosts)
{
    const struct deployment *d = &rollout->deployment;
    struct buffer json = BUFFER_EMPTY;
    struct result r = result_begin(&json);

    result_bool(&r, "deployed", rollout->done);
    result_integer_if(&r, "deployment|null", rollout->done, d->current.number);
    result_string(&r, "release", script_version(d->script));
    result_bool(&r, "changed", rollout->switched);
    result_string(&r, "changes|null",
                  rollout->switched ? rollout->changes.data : NULL);
    result_json(&r, "plan", plan);
    result_list(&r, "hosts", &follower_type, hosts->items, hosts->count);
    result_end(&r);
    fprintf(cli->out, "%s\n", json.data);
    buffer_free(&json);
}

static void describe_outcome(const struct rollout *rollout,
                             const struct followers *hosts, struct buffer *text)
{
    const struct release_row *current = &rollout->deployment.current;
    size_t running = 0;

    for (size_t i = 0; i < hosts->count; i++)
        running += hosts->items[i].state == FOLLOWER_RUNS;
    buffer_printf(text, "release %.*s is %scurrent (deployment %lld): %s\n",
                  SCRIPT_VERSION_SHOWN, current->digest,
                  rollout->switched ? "" : "already ",
                  (long long)current->number,
                  !rollout->switched         ? "nothing changed"
                  : rollout->changes.len > 0 ? rollout->changes.data
                                             : "the files are the same");
    if (running == 0)
        buffer_append_string(text, "no host runs it yet\n");
    else
        buffer_printf(text, "%zu host%s it\n", running,
                      running == 1 ? " runs" : "s run");
}

static void warn_of_hosts(struct cli *cli, const struct followers *hosts)
{
    struct buffer text = BUFFER_EMPTY;

    for (size_t i = 0; i < hosts->count; i++) {
        const struct follower *f = &hosts->items[i];

        if (f->state == FOLLOWER_STANDS_BY)
            buffer_printf(&text, "warning: the host on %s stands by: %s\n",
                          f->machine, f->reason);
        else if (f->state == FOLLOWER_SILENT)
            buffer_printf(&text,
                          "warning: the host on %s sends no heartbeats; it "
                          "runs the current release if it returns\n",
                          f->machine);
    }
    output_lines(cli->err, buffer_text(&text));
    buffer_free(&text);
}

static void print_text(struct cli *cli, const struct rollout *rollout,
                       struct text plan, const struct followers *hosts,
                       FILE *out)
{
    struct buffer text = BUFFER_EMPTY;
    const char *code = plan_write_lines(plan, &text);

    if (rollout->done)
        describe_outcome(rollout, hosts, &text);
    output_lines(out, buffer_text(&text));
    fflush(out);
    if (rollout->done && code != NULL && out == cli->out)
        cli_hint(cli, code);
    buffer_free(&text);
}

static enum status await_hosts(const struct rollout *rollout,
                               const volatile sig_atomic_t *stop,
                               struct followers *hosts, struct diag *diag)
{
    const struct deployment *d = &rollout->deployment;
    const enum status status = followers_await(d->app, d->current.number, stop,
                                               hosts, diag);

    return status == STATUS_OK
               ? status
               : diag_wrap(diag, "release %.*s is current",
                           SCRIPT_VERSION_SHOWN, d->current.digest);
}

/* The report is text on cli->err, unless it is the subcommand's `result`. */
static enum status run(struct cli *cli, struct rollout *rollout, bool result,
                       struct diag *diag)
{
    const volatile sig_atomic_t *stop = stop_on_signals();
    struct log *log = &rollout->deployment.app->log;
    const enum log_level level = log->level;
    struct buffer plan = BUFFER_EMPTY;
    struct followers hosts = {.arena = ARENA_EMPTY};
    enum status status;

    buffer_append_string(&plan, "[]");
    rollout->deployment.findings = &plan;
    log->level = LOG_ERROR; /* the log would repeat the findings */
    status = rollout_run(rollout, stop, diag);
    log->level = level;
    if (status == STATUS_OK && rollout->overtaken) {
        rollout->done = false;
        status = diag_set(diag, STATUS_CONFLICT,
                          "another deployment has made release %.*s current, "
                          "so nothing was changed; see `moontide releases`",
                          SCRIPT_VERSION_SHOWN,
                          rollout->deployment.current.digest);
    }
    if (status == STATUS_OK)
        status = await_hosts(rollout, stop, &hosts, diag);
    if (result && cli->json)
        print_json(cli, rollout, buffer_text(&plan), &hosts);
    else if (!cli->quiet)
        print_text(cli, rollout, buffer_text(&plan), &hosts,
                   result ? cli->out : cli->err);
    warn_of_hosts(cli, &hosts);
    rollout_close(rollout);
    arena_free(&hosts.arena);
    buffer_free(&plan);
    return status;
}

enum status deploying_run(struct cli *cli, struct rollout *rollout,
                          struct diag *diag)
{
    return run(cli, rollout, true, diag);
}

struct operation {
    enum status (*run)(void *arg, struct diag *diag);
    void *arg;
    struct log *log;
    enum log_level level;
};

static enum status run_logged(void *arg, struct diag *diag)
{
    const struct operation *op = arg;
    const enum log_level level = op->log->level;
    enum status status;

    op->log->level = op->level;
    status = op->run(op->arg, diag);
    op->log->level = level;
    return status;
}

/* Live hosts lack these files, and would replace a release that no operator has
 * chosen. */
enum status deploying_with(struct cli *cli, struct application *app,
                           enum status (*operation)(void *arg,
                                                    struct diag *diag),
                           void *arg, struct diag *diag)
{
    struct remedy remedy = {
        .run = run_logged,
        .arg = &(struct operation){operation, arg, &app->log, app->log.level},
        .rebuilds = cli->scripts.rebuilds};
    struct rollout rollout = {
        .deployment = {.app = app,
                       .script = app->script,
                       .origin = cli->scripts.has_hosts ? RELEASE_BY_DEPLOY
                                                        : RELEASE_BY_REBUILD,
                       .accepts = RELEASE_ACCEPTS_HALTS},
        .replaces = ROLLOUT_ANY,
        .had = cli->scripts.files,
        .remedy = &remedy,
    };
    const enum status status = run(cli, &rollout, false, diag);

    /* Another process may have deployed the same files. */
    if (status == STATUS_OK)
        return remedy.done ? status : operation(arg, diag);
    if (remedy.done && !rollout.done)
        return diag_append(diag,
                           "; `%s` has taken effect, so its projection waits "
                           "for these scripts",
                           cli->subcommand->name);
    return remedy.failure != STATUS_OK ? diag->status = remedy.failure : status;
}
