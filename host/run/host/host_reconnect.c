/*
 * Reconnects a host. After a failover, the new primary may lack the latest
 * commits, so nothing in memory is trusted.
 */
#include "app/deploy/apply/deploy_tables.h"
#include "driver/db/traits.h"
#include "engine/step/checkpoint_cache.h"
#include "run/host/host_parts.h"

/* Whether the prior server may have lacked the consumer too. The database
 * records the removal of a projection, so its start can decide that. */
static bool may_be_unsubscribed(const struct host_consumer *hosted)
{
    return hosted->stalled && hosted->error.status == STATUS_REFUSED &&
           !hosted->declared.consumer.declaration.superseded &&
           !declaration_is_projection(hosted->declared.declaration);
}

/* Each source is registered in a transaction of its own, so a failover can keep
 * the consumer's row and lose the checkpoints of one source. */
static enum status find_rows(const struct consumer *c, bool *registered,
                             bool *replaced, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct consumer_row row;
    struct checkpoints stored;
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = registry_read(env->db, &c->name, &row, diag);

    *registered = false;
    *replaced = status == STATUS_OK && row.exists &&
                strcmp(row.id, c->row.id) != 0;
    if (status != STATUS_OK || !row.exists || *replaced)
        return status;
    checkpoints_init(&stored, env->partitions);
    status = checkpoint_read(env->db, row.id, c->source, &stored, &lock, diag);
    checkpoints_free(&stored);
    *registered = status == STATUS_OK;
    return status == STATUS_REFUSED ? STATUS_OK : status;
}

/* On the same server, a missing row means that an operator has unsubscribed the
 * consumer. On another server, its registration was not replicated. */
static enum status restore_registration(struct host *host,
                                        struct host_consumer *hosted,
                                        struct diag *diag)
{
    struct application *app = host->app;
    struct consumer *c = &hosted->declared.consumer;
    bool registered, replaced;
    enum status status;

    if (hosted->started) {
        status = find_rows(c, &registered, &replaced, diag);
        if (status != STATUS_OK || registered ||
            (!replaced && may_be_unsubscribed(hosted)))
            return status;
        hosted->started = false;
        hosted->added = true;
        log_write(&app->log, LOG_WARN,
                  &(struct log_about){.consumer = c->name.name},
                  "is unknown to the new primary; registering it again");
    }
    consumer_join(c);
    return STATUS_OK;
}

/* The worker then starts the lost consumers as its replacement would. */
static enum status restore_registrations(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    bool lost = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        status = restore_registration(host, &host->consumers[i], diag);
        lost |= host->consumers[i].added && !host->consumers[i].started;
    }
    if (status != STATUS_OK || host_stands_by(host))
        return status;
    host_tasks_notify(host, HOST_ROWS_LOST);
    status = deploy_tables_prepare(app, app->script, app->script, diag);
    if (status == STATUS_OK || backoff_helps(status) || lost)
        return status;
    /* The server may only have restarted, so the running work continues. */
    log_write(&app->log, LOG_ERROR, NULL, "%s", diag->message);
    return STATUS_OK;
}

/* It cannot fail, so no later error leaves a part of the old memory in use. */
static void forget(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        checkpoint_cache_forget(&host->consumers[i].declared.consumer);
    page_cache_clear(&host->pages);
    host_topics_forget(host);
    host_lease_poll_soon(host);
    host_shadow_forget(host);
    host_release_doubt(host);
    host_fill_forget(host);
    host->tags = (struct host_tags){.poll_at = 0};
    cleanup_forget(&host->cleanup);
    compactor_forget(&host->compactor);
    traits_expire(host->app->db);
}

static enum status reload_consumers(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (!hosted->started)
            continue;
        status = checkpoint_cache_reload(&hosted->declared.consumer,
                                         &hosted->error);
        status = host_handle_error(host, hosted, status, diag);
    }
    return status;
}

enum status host_reconnect(struct host *host, struct diag *diag)
{
    struct db *db = host->app->db;
    enum status status = db_reopen(db, diag);

    forget(host);
    if (status != STATUS_OK)
        return status;
    if (db_server_id(db) != host->server_id)
        status = restore_registrations(host, diag);
    if (status == STATUS_OK) {
        host->server_id = db_server_id(db);
        status = host_read_marks(host, diag);
    }
    if (status == STATUS_OK)
        status = reload_consumers(host, diag);
    /* No round may run until all of this has succeeded. */
    return backoff_helps(status) ? db_lose(db, diag) : status;
}
