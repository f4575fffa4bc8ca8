#include "run/host/reload.h"

#include <string.h>

#include "app/release_load.h"
#include "run/host/host_deploy.h"
#include "run/host/host_parts.h"

void reload_report_free(struct reload_report *report)
{
    buffer_free(&report->changes);
}

enum status host_reload(struct host *host, bool accept,
                        struct reload_report *report, struct diag *diag)
{
    struct application *app = host->app;
    const struct host_release_outcome *outcome = NULL;
    struct script *script;
    enum status status = release_load_files(app, &script, diag);

    *report = (struct reload_report){.changes = BUFFER_EMPTY};
    if (status != STATUS_OK)
        return status;
    memcpy(report->prior, script_version(app->script), DIGEST_LEN);
    memcpy(report->version, script_version(script), DIGEST_LEN);
    if (strcmp(report->prior, report->version) != 0)
        script_log_warnings(script, &app->log);
    host_release_reload(host, script, accept);
    for (int step = 0; status == STATUS_OK && outcome == NULL; step++) {
        /* One step offers, one switches, and one follows. */
        if (step > 2)
            host_pause(host, ROLLOUT_POLL_US);
        host_release_poll_soon(host);
        status = host_release_step(host, diag);
        outcome = host_release_take_outcome(host);
    }
    if (outcome == NULL) {
        host_deploy_free(host);
        return status;
    }
    if (outcome->error.status != STATUS_OK) {
        *diag = outcome->error;
        return diag->status;
    }
    report->changed = outcome->switched;
    buffer_append_text(&report->changes, buffer_text(&outcome->changes));
    return STATUS_OK;
}
