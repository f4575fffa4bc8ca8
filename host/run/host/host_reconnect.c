/*
 * Reconnects a host. After a failover, the new primary may lack the latest
 * commits, so nothing in memory is trusted.
 */
#include "run/host/host_parts.h"

/* On the same server, a missing row means that an operator has unsubscribed the
 * consumer. On another server, its registration was not replicated. */
static enum status restore_registrations(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    bool has_tables = false;

    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        const struct consumer_name *name = &hosted->declared.consumer.name;
        struct consumer_row row;
        enum status status;

        if (!hosted->started || hosted->stalled)
            continue;
        status = registry_read(app->db, app->catalog, name, &row, diag);
        if (status == STATUS_OK && row.exists)
            continue;
        if (status == STATUS_OK && !has_tables)
            status = application_tables(app, app->script, NULL, diag);
        if (backoff_helps(status))
            return status;
        if (status != STATUS_OK) { /* the consumer will stall */
            log_write(&app->log, LOG_ERROR, NULL, "%s", diag->message);
            continue;
        }
        has_tables = true;
        hosted->started = false;
        hosted->added = true;
        log_write(&app->log, LOG_WARN,
                  &(struct log_about){.consumer = name->name},
                  "is unknown to the new primary; registering it again");
    }
    return STATUS_OK;
}

enum status host_reconnect(struct host *host, struct diag *diag)
{
    struct db *db = host->app->db;
    enum status status;

    if (host->server_id == 0)
        host->server_id = db_server_id(db);
    status = db_reopen(db, diag);
    host_lease_poll_soon(host);
    page_cache_clear(&host->pages); /* positions may be assigned again */
    if (status == STATUS_OK && db_server_id(db) != host->server_id)
        status = restore_registrations(host, diag);
    if (status != STATUS_OK)
        return status;
    host->server_id = db_server_id(db);
    return host_reload_all(host, diag);
}
