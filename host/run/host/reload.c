#include "run/host/reload.h"

#include "app/deploy/apply/deploy_tables.h"
#include "app/deploy/apply/plan_apply.h"
#include "app/tries.h"
#include "base/log_limit.h"
#include "driver/db/traits.h"
#include "engine/core/attempt_slot.h"
#include "run/host/host_parts.h"

void reload_report_free(struct reload_report *report)
{
    buffer_free(&report->changes);
}

static const struct host_consumer *
consumer_of(const struct host *host, const struct declaration *declaration)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];

        if (strcmp(hosted->declared.declaration->name, declaration->name) ==
                0 &&
            strcmp(hosted->declared.declaration->source, declaration->source) ==
                0)
            return hosted;
    }
    return NULL;
}

/* Keeps the learned batch size, so that the first page after a reload is not
 * too long. */
static void follow(struct host_consumer *hosted,
                   const struct host_consumer *prior, bool keeps_halt)
{
    struct consumer *c = &hosted->declared.consumer;

    hosted->added = prior == NULL;
    if (prior == NULL)
        return;
    consumer_inherit(c, &prior->declared.consumer, prior->started);
    if (prior->deadlines.lock.state != APPEND_LOCK_ABSENT)
        append_lock_met(&hosted->deadlines.lock);
    if (keeps_halt && strcmp(prior->declared.declaration->version,
                             hosted->declared.declaration->version) == 0)
        consumer_keep_halt(c);
}

static void take_over(struct host *host, struct script *script,
                      const struct reload_terms *terms)
{
    struct application *app = host->app;
    struct script *old = app->script != script ? app->script : NULL;
    size_t count;
    struct host_consumer *consumers;

    app->script = script;
    host_fill_forget(host);
    script_watch(script, host->options.slot);
    consumers = host_make_consumers(host, script, &count);
    for (size_t i = 0; i < count; i++) {
        if (terms->checked)
            consumer_join(&consumers[i].declared.consumer);
        if (terms->accept)
            consumer_accept_change(&consumers[i].declared.consumer);
        follow(&consumers[i],
               consumer_of(host, consumers[i].declared.declaration),
               old != NULL || terms->checked);
    }
    host_free_consumers(host);
    host->consumers = consumers;
    host->nconsumers = count;
    host_lease_consumers(host);
    host_shadow_open(host, old);
}

void host_contest(struct host *host, bool accept, struct contest *contest)
{
    struct diag ignored; /* the next round gets the same error */

    if (contest_reload(host->app, accept, contest, &ignored) != STATUS_OK)
        *contest = (struct contest){.verdict = CONTEST_LEAVE};
}

struct applying {
    struct deployment *deployment;
    struct attempt_slot *slot;
    enum status status; /* of the last try */
};

static enum status apply_once(void *arg, struct diag *diag)
{
    struct applying *applying = arg;

    /* The tries can outlast a lease, which only an active worker keeps. */
    attempt_slot_tick(applying->slot);
    applying->status = plan_apply(applying->deployment, diag);
    /* A refusal because of a locked table is retried too. */
    if (applying->status == STATUS_REFUSED &&
        strcmp(diag->constraint, DB_LOCK_TIMEOUT) == 0)
        return diag->status = STATUS_CONFLICT;
    return applying->status;
}

static enum status apply(struct host *host, struct deployment *deployment,
                         struct diag *diag)
{
    struct applying applying = {deployment, host->options.slot, STATUS_OK};

    if (tries_schema(apply_once, &applying, diag) != STATUS_OK)
        diag->status = applying.status;
    return applying.status;
}

enum status host_switch(struct host *host, struct script *script,
                        const struct reload_terms *terms, struct diag *diag)
{
    struct application *app = host->app;
    struct deployment deployment = {.app = app,
                                    .script = script,
                                    .instances = terms->instances,
                                    .ninstances = terms->ninstances,
                                    .accept = terms->accept,
                                    .findings = terms->findings};
    enum status status = host_save(host, diag);

    if (status == STATUS_OK)
        status = terms->checked
                     ? deploy_tables_prepare(app, script, app->script, diag)
                     : apply(host, &deployment, diag);
    if (status != STATUS_OK)
        return status;
    host_tasks_close(host, HOST_RELOADS);
    if (!terms->checked)
        status = deployment_activate(&deployment, diag);
    if (status != STATUS_OK)
        return status; /* the next round opens the tasks again */
    /* Errors of the new scripts must not be suppressed as repeats. */
    log_report(&app->log, true);
    if (app->log.limit != NULL)
        log_limit_forget(app->log.limit);

    /* Discard the page that was prefetched with the old filters. */
    db_withdraw(app->db);
    traits_expire(app->db);
    take_over(host, script, terms);
    if (host_shadow_arrange(host, diag) == STATUS_OK)
        host_start_consumers(host);
    return STATUS_OK; /* the next round assigns the consumers' leases */
}

enum status host_redeploy(struct host *host, int64_t newest, struct diag *diag)
{
    struct application *app = host->app;
    struct deployment deployment = {
        .app = app, .script = app->script, .newest = newest};
    struct diag ignored; /* the next round starts the consumers */
    enum status status = host_save(host, diag);

    if (status == STATUS_OK)
        status = apply(host, &deployment, diag);
    if (status != STATUS_OK)
        return status;
    host_tasks_close(host, HOST_RELOADS);
    db_withdraw(app->db);
    traits_expire(app->db);
    take_over(host, app->script, &(struct reload_terms){.checked = false});
    status = host_start_all(host, &deployment, diag);
    if (status == STATUS_OK)
        return status;
    /* The consumers have started as if they were the owners. */
    host_tasks_close(host, HOST_RELOADS);
    take_over(host, app->script, &(struct reload_terms){.checked = true});
    if (host_shadow_arrange(host, &ignored) == STATUS_OK)
        host_start_consumers(host);
    return status;
}

static void fill_report(const struct script *from, const struct script *to,
                        struct reload_report *report)
{
    struct script_version before = {.nfiles = 0}, after = {.nfiles = 0};

    script_version_of(from, &before);
    script_version_of(to, &after);
    memcpy(report->prior, before.hash, sizeof(report->prior));
    memcpy(report->version, after.hash, sizeof(report->version));
    report->changed = strcmp(before.hash, after.hash) != 0;
    script_version_changes(&before, &after, &report->changes);
    script_version_free(&before);
    script_version_free(&after);
}

enum status host_reload(struct host *host, bool accept,
                        struct reload_report *report, struct diag *diag)
{
    struct application *app = host->app;
    const struct reload_terms terms = {.accept = accept};
    struct script *script;
    enum status status;

    *report = (struct reload_report){.changes = BUFFER_EMPTY};
    status = application_script(app, TEXT_NONE, &script, diag);
    if (status != STATUS_OK)
        return status;
    fill_report(app->script, script, report);
    if (!report->changed) {
        script_close(script);
        return STATUS_OK;
    }
    script_log_warnings(script, &app->log);
    status = host_switch(host, script, &terms, diag);
    if (status != STATUS_OK) {
        script_close(script);
        reload_report_free(report);
        *report = (struct reload_report){.changes = BUFFER_EMPTY};
        return status;
    }
    log_write(&app->log, LOG_INFO, NULL,
              "reloaded the scripts, version %.*s: %s", SCRIPT_VERSION_SHOWN,
              report->version, report->changes.data);
    return STATUS_OK;
}
