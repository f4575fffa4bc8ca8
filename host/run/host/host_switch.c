#include "run/host/host_switch.h"

#include <string.h>

#include "app/deploy/apply/deploy_tables.h"
#include "base/log_limit.h"
#include "driver/db/traits.h"
#include "run/host/host_parts.h"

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
                   const struct host_consumer *prior)
{
    struct consumer *c = &hosted->declared.consumer;

    hosted->added = prior == NULL;
    if (prior == NULL)
        return;
    consumer_inherit(c, &prior->declared.consumer, prior->started);
    if (prior->deadlines.lock.state != APPEND_LOCK_ABSENT)
        append_lock_met(&hosted->deadlines.lock);
    if (strcmp(prior->declared.declaration->version,
               hosted->declared.declaration->version) == 0)
        consumer_keep_halt(c);
}

enum status host_leave_release(struct host *host, struct diag *diag)
{
    const enum status status = host_save(host, diag);

    if (status == STATUS_OK)
        host_tasks_close(host, 0);
    return status;
}

static void take_over(struct host *host, struct script *script)
{
    struct application *app = host->app;
    struct script *old = script != NULL ? app->script : NULL;
    struct host_consumer *consumers = NULL;
    size_t count = 0;

    host_fill_forget(host);
    if (script != NULL) {
        app->script = script;
        script_watch(script, host->options.slot);
        consumers = host_make_consumers(host, script, &count);
    }
    for (size_t i = 0; i < count; i++)
        follow(&consumers[i],
               consumer_of(host, consumers[i].declared.declaration));
    host_free_consumers(host);
    host->consumers = consumers;
    host->nconsumers = count;
    host_lease_consumers(host);
    host_shadow_open(host, old);
}

void host_enter_release(struct host *host, struct script *script)
{
    struct application *app = host->app;
    struct diag ignored; /* the next round gets the same error */

    /* Errors of the new scripts must not be suppressed as repeats. */
    log_report(&app->log, true);
    if (app->log.limit != NULL)
        log_limit_forget(app->log.limit);
    /* Discard the page that was prefetched with the old filters. */
    db_withdraw(app->db);
    traits_expire(app->db);
    take_over(host, script);
    host->release.prepared = script == NULL;
    if (script != NULL && host_prepare(host, &ignored) == STATUS_OK &&
        host_shadow_arrange(host, &ignored) == STATUS_OK)
        host_start_consumers(host);
}

enum status host_prepare(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    const enum status status = host->release.prepared
                                   ? STATUS_OK
                                   : deploy_tables_prepare(app, app->script,
                                                           app->script, diag);

    host->release.prepared = status == STATUS_OK;
    return status;
}
