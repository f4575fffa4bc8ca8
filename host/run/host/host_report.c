#include "app/handler_reads.h"
#include "base/buffer.h"
#include "engine/rows/undelivered.h"
#include "engine/step/retry_turn.h"
#include "run/host/host_parts.h"

static enum status report_halted(const struct host *host, struct diag *diag)
{
    struct buffer list = BUFFER_EMPTY;
    const struct consumer *first = NULL;
    size_t halted = 0,
           stays = 0; /* `stays`: halts that a restart does not end */

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct consumer *c = &host->consumers[i].declared.consumer;

        if (c->row.state != CONSUMER_HALTED || c->sources.first != NULL)
            continue;
        if (first == NULL)
            first = c;
        buffer_printf(&list, "%s%s '%s' is halted with %s",
                      halted++ > 0 ? ", " : "", c->name.type, c->name.name,
                      halt_reason_word(c->row.halt_reason));
        stays += c->row.halt_reason != HALT_APPLY_ERROR;
    }
    if (stays > 0)
        diag_set(diag, STATUS_FAILED,
                 "%.1500s%s; `moontide status` shows why, and what to do",
                 list.data, list.len > 1500 ? " ..." : "");
    else if (halted > 0)
        diag_set(diag, STATUS_FAILED,
                 "%.1500s%s; `moontide status %s` shows the %s and the script "
                 "%s, and `moontide resume` or the next start retries %s",
                 list.data, list.len > 1500 ? " ..." : "",
                 halted == 1 ? first->name.name : "CONSUMER",
                 halted == 1 ? "message" : "messages",
                 halted == 1 ? "line" : "lines", halted == 1 ? "it" : "them");
    buffer_free(&list);
    return halted > 0 ? STATUS_FAILED : STATUS_OK;
}

/* Finds the next retry time in all partitions, including those of other
 * instances, live or dead. */
static enum status next_retry(const struct consumer *c, int64_t *next_at,
                              struct diag *diag)
{
    struct db *db = c->env->db;
    struct leases all;
    enum status status = db_begin_read(db, diag);

    if (status != STATUS_OK)
        return status;
    leases_init(&all, c->leases.partitions);
    for (int p = 0; p < all.partitions; p++)
        all.mine[all.count++] = p;
    status = undelivered_next(db, c->row.id, c->source, &all, CHECKPOINT_NONE,
                              next_at, diag);
    leases_free(&all);
    db_rollback(db);
    return status;
}

/* BUSY if messages wait for a retry that is not due yet. */
static enum status report_waiting(const struct host *host, struct diag *diag)
{
    const struct consumer *first = NULL;
    int64_t first_at = INT64_MAX, wait;
    size_t waiting = 0;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];
        const struct consumer *c = &hosted->declared.consumer;
        int64_t next_at;
        enum status status;

        if (!hosted->started || c->row.state != CONSUMER_RUNNING)
            continue;
        status = next_retry(c, &next_at, diag);
        if (status != STATUS_OK)
            return status;
        /* An attempt that was counted in advance has no stored retry time. */
        if (next_at == INT64_MAX && retry_turn_is_awaited(c))
            next_at = c->retries.next_at;
        if (next_at == INT64_MAX)
            continue;
        waiting++;
        if (first == NULL || next_at < first_at) {
            first = c;
            first_at = next_at;
        }
    }
    if (first == NULL)
        return STATUS_OK;
    wait = first_at - consumer_clock(first->env);
    return diag_set(
        diag, STATUS_BUSY,
        "messages of %s '%s'%s are waiting for a retry, due in %.1f s; see "
        "`moontide status %s`, and run again after that time",
        first->name.type, first->name.name, waiting > 1 ? " and others" : "",
        wait > 0 ? (double)wait / (double)CLOCK_SECOND : 0, first->name.name);
}

enum status host_stalled(const struct host *host, struct diag *diag)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];

        if (hosted->stalled)
            return diag_set(
                diag, hosted->error.status, "%s '%s' is stalled: %s",
                hosted->declared.consumer.name.type,
                hosted->declared.consumer.name.name, hosted->error.message);
    }
    return host_tasks_stalled(host, diag);
}

void host_log_error(struct host *host, const struct diag *why)
{
    const struct host_options *options = &host->options;
    const struct log *log = &host->app->log;

    /* A refused reconnection has another reason than the loss before it. */
    if (host->error_logged && why != NULL && options->error != NULL &&
        (why->status == STATUS_UNAVAILABLE || why->status == STATUS_LOST))
        options->error(options->error_arg, why);
    if (host->error_logged == (why != NULL))
        return;
    host->error_logged = why != NULL;
    if (why == NULL)
        host_tasks_notify(host, HOST_OUTAGE_ENDED);
    if (options->error != NULL)
        options->error(options->error_arg, why);
    else if (why != NULL)
        log_write(log, LOG_ERROR, NULL, "%s; trying again", why->message);
    else
        log_write(log, LOG_INFO, NULL, "the database is available again");
}

enum status host_report(const struct host *host, struct diag *diag)
{
    enum status status = report_halted(host, diag);

    if (status == STATUS_OK)
        status = report_waiting(host, diag);
    if (status == STATUS_OK)
        status = host_tasks_report(host, diag);
    if (status != STATUS_OK &&
        *handler_reads_obstacle(host->app->reads) != '\0')
        diag_append(diag, "; %s", handler_reads_obstacle(host->app->reads));
    return status;
}
