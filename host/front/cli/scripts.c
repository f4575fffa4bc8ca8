/*
 * The first row that applies decides:
 *
 *   the files are the current release, or there is none    the files
 *   the subcommand deploys the files; see `is_due`         the files
 *   they were never deployed, and no host lives            the files
 *   otherwise                                              the current release
 *
 * In the third row, the next start will deploy the files. A subcommand that
 * writes with them is therefore refused where that start would be. One that can
 * do without scripts takes the release instead, because it may be the remedy.
 */
#include "front/cli/scripts.h"

#include "app/deploy/facts/script_version.h"
#include "app/deploy/plan/plan.h"
#include "app/release_load.h"
#include "app/tagging.h"
#include "base/backoff.h"
#include "engine/rows/worker_row.h"
#include "front/cli/output.h"
#include "store/schema/schema.h"

#define WRITES (APPLICATION_DATABASE | APPLICATION_ROWS)

static bool is_optional(unsigned needs)
{
    return (needs & CLI_OPTIONAL_SCRIPTS) != 0;
}

enum status scripts_load(struct cli *cli, struct application *app,
                         struct diag *diag)
{
    struct cli_scripts *s = &cli->scripts;
    const struct settings *settings;
    size_t count = 0;
    const enum status status = cli_settings(cli, &settings, diag);

    if (status != STATUS_OK)
        return status;
    s->files[0] = '\0';
    s->due = false;
    if (application_load(settings, APPLICATION_EVENT_TYPES, TEXT_NONE, app,
                         &s->error) != STATUS_OK)
        return application_load(settings, 0, TEXT_NONE, app, diag);
    s->error = (struct diag){.status = STATUS_OK};
    if (app->script != NULL)
        (void)script_files(app->script, &count);
    /* An empty folder is no release that could be due. */
    if (count > 0)
        text_clean(text_of(script_version(app->script)), s->files,
                   sizeof(s->files));
    return STATUS_OK;
}

/* Returns the error of scripts that the subcommand needs, but lacks. */
static enum status require(struct cli_scripts *s, unsigned needs,
                           struct application *app, struct diag *diag)
{
    enum status status = s->error.status;

    /* The loader explains a missing folder. */
    if (app->script == NULL && status == STATUS_OK &&
        (needs & APPLICATION_EVENT_TYPES) == 0)
        status = application_script(app, TEXT_NONE, &app->script, &s->error);
    if (app->script != NULL || status == STATUS_OK || is_optional(needs))
        return STATUS_OK;
    *diag = s->error;
    return status;
}

static void print_note(struct cli *cli, const struct release_row *current)
{
    struct cli_scripts *s = &cli->scripts;
    struct buffer note = BUFFER_EMPTY;

    if (s->noted || (s->files[0] == '\0' && s->error.status == STATUS_OK))
        return;
    s->noted = true;
    buffer_printf(&note,
                  "note: using the current release %.*s; the local files ",
                  SCRIPT_VERSION_SHOWN, current->digest);
    if (s->files[0] == '\0')
        buffer_append_string(&note, "do not load (see `moontide check`)");
    else if (s->deploys != CLI_DEPLOYS_NOTHING)
        buffer_printf(&note,
                      "are the earlier release %.*s, which only `deploy` or "
                      "`rebuild --deploy` restores",
                      SCRIPT_VERSION_SHOWN, s->files);
    else
        buffer_append_string(&note, "differ from it");
    output_lines(cli->err, buffer_text(&note));
    buffer_free(&note);
}

static enum status use_release(struct cli *cli, unsigned needs,
                               struct application *app,
                               const struct release_row *current,
                               struct diag *diag)
{
    struct cli_scripts *s = &cli->scripts;
    struct script *script = NULL;
    const enum status status = release_load_scripts(app, current->digest,
                                                    s->files, &script, diag);

    if (backoff_helps(status))
        return status;
    script_close(app->script);
    app->script = script;
    if (status == STATUS_OK) {
        print_note(cli, current);
        if (tagging_is_used(script))
            event_tags_expect(app->store);
        return STATUS_OK;
    }
    diag_wrap(diag, "cannot load the current release %.*s",
              SCRIPT_VERSION_SHOWN, current->digest);
    s->error = *diag;
    if (!is_optional(needs))
        return status;
    fputs("warning: continuing without scripts: ", cli->err);
    output_lines(cli->err, text_of(diag->message));
    return STATUS_OK;
}

static enum status read_facts(struct cli_scripts *s, struct application *app,
                              bool *is_new, struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct arena arena = ARENA_EMPTY;
    struct worker_rows workers = {.count = 0};
    int64_t first;
    enum status status = release_read_first(&all, s->files, &first, diag);

    if (status == STATUS_OK)
        status = worker_row_list(&all, &arena, &workers, diag);
    arena_free(&arena);
    *is_new = first == 0;
    s->has_hosts = workers.count > 0;
    return status;
}

/* Files of an earlier release may only be outdated. They are deployed if the
 * operator asks for that, or if the next start would deploy them. */
static bool is_due(const struct cli_scripts *s, bool is_new,
                   const struct release_row *current)
{
    if (s->deploys == CLI_DEPLOYS_NOTHING)
        return false;
    return is_new || s->deploys == CLI_DEPLOYS_ANY ||
           (s->deploys == CLI_DEPLOYS_RESTORED &&
            current->origin != RELEASE_BY_ROLLBACK) ||
           (!s->has_hosts && !release_is_chosen(current));
}

static enum status check_start(struct application *app, struct diag *diag)
{
    struct plan plan = {.app = app,
                        .script = app->script,
                        .occasion = PLAN_START,
                        .skips_sources = true};
    enum status status = plan_make(&plan, diag);

    /* A starting host levels the partitions for a new key by itself. */
    for (size_t i = 0; i < plan.count; i++)
        if (plan.findings[i].change == CHANGE_KEY)
            plan.findings[i].verdict = VERDICT_ALLOW;
    if (status == STATUS_OK)
        status = plan_refusal(&plan, diag);
    plan_free(&plan);
    if (status != STATUS_REFUSED && status != STATUS_CONFIG)
        return status;
    return diag_wrap(diag, "nothing was written, because a start would refuse "
                           "the local files");
}

enum status scripts_choose(struct cli *cli, unsigned needs,
                           struct application *app, struct diag *diag)
{
    struct cli_scripts *s = &cli->scripts;
    const struct releases all = releases_of(app);
    struct release_head head;
    const struct release_row *current = &head.current;
    bool is_new;
    enum status status = release_read_head(&all, &head, diag);

    if (status != STATUS_OK)
        return status;
    /* The operator may have meant to deploy the files that do not load. */
    if (app->script == NULL &&
        (current->number == 0 ||
         (s->error.status != STATUS_OK && s->deploys != CLI_DEPLOYS_NOTHING &&
          !is_optional(needs))))
        return require(s, needs, app, diag);
    if (s->files[0] == '\0' && current->number > 0)
        return use_release(cli, needs, app, current, diag);
    if (strcmp(s->files, current->digest) == 0)
        return STATUS_OK;
    status = read_facts(s, app, &is_new, diag);
    s->due = is_due(s, is_new, current);
    if (status != STATUS_OK || s->due || current->number == 0)
        return status;
    if (!is_new || s->has_hosts)
        return use_release(cli, needs, app, current, diag);
    status = (needs & WRITES) != 0 ? check_start(app, diag) : STATUS_OK;
    return status != STATUS_OK && !backoff_helps(status) && is_optional(needs)
               ? use_release(cli, needs, app, current, diag)
               : status;
}

enum status scripts_open(struct cli *cli, unsigned needs,
                         struct application *app, struct diag *diag)
{
    struct cli_scripts *s = &cli->scripts;
    enum status status = scripts_load(cli, app, diag);
    bool needs_release;

    if (status != STATUS_OK)
        return status;
    /* Missing or broken files must leave no new database behind. */
    needs_release = app->script == NULL && !is_optional(needs) &&
                    (s->error.status != STATUS_OK ||
                     (needs & APPLICATION_SCRIPTS) != 0);
    if (needs_release && (needs & APPLICATION_DATABASE) != 0)
        needs = (needs & ~(unsigned)APPLICATION_DATABASE) | APPLICATION_ROWS;
    status = application_reach(app, needs, diag);
    if (status == STATUS_OK)
        status = scripts_choose(cli, needs, app, diag);
    else if (needs_release &&
             (s->error.status != STATUS_OK || schema_is_absent(diag)) &&
             require(s, needs, app, diag) != STATUS_OK)
        status = diag->status;
    if (status != STATUS_OK)
        application_close(app);
    return status;
}
