/* `moontide rollback` -- makes an earlier release the current one. */
#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"
#include "engine/rows/release_history.h"
#include "front/cli/deploying.h"
#include "front/cli/scripts.h"

static enum status choose(const struct release_history *history,
                          const char *name, const struct release_entry **entry,
                          struct diag *diag)
{
    const enum status status = release_history_find(history, name, entry, diag);

    if (status != STATUS_OK || name != NULL)
        return status;
    *entry = release_history_undo(history);
    if (*entry != NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "no release is earlier than the current one, %.*s; to "
                    "choose a later one, give its number from `moontide "
                    "releases`",
                    SCRIPT_VERSION_SHOWN, history->items[0].digest);
}

static enum status restore(struct cli *cli, struct application *app,
                           const char *digest, int64_t replaces,
                           struct diag *diag)
{
    struct rollout rollout = {
        .deployment = {.app = app,
                       .origin = RELEASE_BY_ROLLBACK,
                       .accepts = cli_given(cli, "accept")
                                      ? RELEASE_ACCEPTS_ALL
                                      : RELEASE_ACCEPTS_NONE},
        .replaces = replaces,
        .had = cli->scripts.files,
    };
    struct script **script = &rollout.deployment.script;
    enum status status = release_load_scripts(app, digest, rollout.had, script,
                                              diag);

    if (status != STATUS_OK)
        return diag_wrap(diag, "cannot roll back to release %.*s",
                         SCRIPT_VERSION_SHOWN, digest);
    status = deploying_run(cli, &rollout, diag);
    script_close(*script);
    return status;
}

enum status cli_rollback(struct cli *cli, struct diag *diag)
{
    const char *name = cli->nargs > 0 ? cli->args[0] : NULL;
    struct application app;
    struct arena arena = ARENA_EMPTY;
    struct releases all;
    struct release_history history;
    const struct release_entry *entry;
    /* Local files only let this process trust their release. */
    enum status status = scripts_load(cli, &app, diag);

    if (status != STATUS_OK)
        return status;
    status = application_reach(&app, APPLICATION_ROWS, diag);
    all = releases_of(&app);
    if (status == STATUS_OK)
        status = release_history_read(&all, &arena, &history, diag);
    if (status == STATUS_OK)
        status = choose(&history, name, &entry, diag);
    /* Two operators who undo the same deployment must not go back twice. */
    if (status == STATUS_OK)
        status = restore(cli, &app, entry->digest,
                         name != NULL ? ROLLOUT_ANY : history.items[0].number,
                         diag);
    arena_free(&arena);
    application_close(&app);
    return status;
}
