#include "app/status/status_scripts.h"

#include "app/deploy/facts/release.h"
#include "app/deploy/facts/script_record.h"
#include "app/deploy/facts/script_version.h"
#include "app/status/status_word.h"
#include "sql_statements.h"

/* Number of newest rows to read. */
#define ROWS 200

struct reading {
    struct status_report *report;
    /* a host that was last seen before this time has stopped */
    int64_t gone_at;
};

static struct status_script *host_of(struct status_report *report,
                                     struct text id)
{
    for (size_t i = 0; i < report->nscripts; i++)
        if (text_equal(text_of(report->scripts[i].host_id), id))
            return &report->scripts[i];
    report->scripts = arena_grow(&report->arena, report->scripts,
                                 report->nscripts, sizeof(*report->scripts));
    report->scripts[report->nscripts].host_id = arena_string(&report->arena,
                                                             id);
    return &report->scripts[report->nscripts++];
}

/* The rows are ordered newest first. */
static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct arena *arena = &reading->report->arena;
    struct status_script *host = host_of(reading->report, db_get_text(row, 0));
    bool live = text_equal(db_get_text(row, 3), TEXT_LITERAL("LIVE"));

    (void)diag;
    host->host = arena_string(arena, db_get_text(row, 1));
    if (live && host->version == NULL) {
        host->version = arena_string(arena, db_get_text(row, 2));
        host->since = db_get_timestamp(row, 4);
        host->changes = arena_string(arena, db_get_text(row, 6));
        host->runs = !db_is_null(row, 5) &&
                     db_get_timestamp(row, 5) > reading->gone_at;
    } else if (!live && host->version == NULL && host->error == NULL) {
        host->refused_at = db_get_timestamp(row, 4);
        host->error = arena_string(arena, db_get_text(row, 7));
    }
    return STATUS_OK;
}

enum status status_scripts_read(struct status_reading *reading,
                                struct diag *diag)
{
    struct application *app = reading->app;
    struct status_report *report = reading->report;
    struct reading own = {.report = report};
    size_t running = 0;
    enum status status = db_now(app->db, &own.gone_at, diag);

    own.gone_at -= running_hosts_timeout(app);
    if (status == STATUS_OK)
        status = db_rows_each(app->db,
                              SQL(SCRIPT_VERSIONS_READ, db_integer(ROWS)),
                              take_row, &own, diag);
    for (size_t i = 0; i < report->nscripts; i++)
        if (report->scripts[i].runs)
            report->scripts[running++] = report->scripts[i];
    report->nscripts = running;
    return status;
}

static bool all_hosts_run(const struct status_report *report,
                          const char *version)
{
    for (size_t i = 0; i < report->nscripts; i++)
        if (strcmp(report->scripts[i].version, version) != 0)
            return false;
    return report->nscripts > 0;
}

enum status status_scripts_compare(struct status_reading *reading,
                                   struct diag *diag)
{
    struct status_report *report = reading->report;
    const struct script *script = reading->script;
    struct manifest manifest;
    struct release release;
    const char *deployed;
    enum status status;

    /* Hosts may run these files before their rollback is recorded. */
    if (!reading->request->local_files || script == NULL ||
        all_hosts_run(report, script_version(script)))
        return STATUS_OK;
    status = manifest_read(&report->state, &report->arena, &manifest, diag);
    if (status == STATUS_OK)
        status = release_read(&report->state, &manifest, script, &report->arena,
                              &release, diag);
    if (status != STATUS_OK)
        return status;
    deployed = release_deployed_version(&release);
    if (deployed != NULL && strcmp(deployed, script_version(script)) != 0)
        status_word_say(
            report, false, CODE_FILES_DIFFER,
            "these files (version %.*s) differ from the scripts that were "
            "deployed last (version %.*s), and this report describes what "
            "would happen with these files; run `moontide status` with the "
            "deployed files, or `moontide plan` to see what deploying these "
            "would do",
            SCRIPT_VERSION_SHOWN, script_version(script), SCRIPT_VERSION_SHOWN,
            deployed);
    return STATUS_OK;
}

void status_scripts_problems(struct status_report *report)
{
    for (size_t i = 0; i < report->nscripts; i++) {
        const struct status_script *host = &report->scripts[i];

        if (host->error == NULL)
            continue;
        status_word_say(report, true, CODE_RELOAD_REFUSED,
                        "the host on %s refused the saved scripts and is still "
                        "running version %.*s: %s",
                        host->host, SCRIPT_VERSION_SHOWN, host->version,
                        host->error);
        status_word_classify(report, host->host, 0, host->error);
    }
}
