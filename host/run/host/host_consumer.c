/* Starts, steps and frees the consumers of a host. */
#include "app/declared_table.h"
#include "app/deploy/apply/deploy_tables.h"
#include "app/deploy/apply/renaming.h"
#include "app/deploy/plan/stored_moves.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/rebuild_run.h"
#include "base/memory.h"
#include "engine/core/attempt_slot.h"
#include "engine/core/declared.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/missed.h"
#include "engine/step/rebuild.h"
#include "engine/step/start.h"
#include "engine/step/step.h"
#include "model/http/caller.h"
#include "model/saga/saga_table.h"
#include "run/host/host_parts.h"
#include "run/host/host_reads.h"

/* Minimum interval between a consumer's log lines about being fenced. */
#define FENCED_LOG_US (10 * CLOCK_SECOND)

void host_free_consumer(struct host *host, struct host_consumer *hosted)
{
    struct declared_consumer *declared = &hosted->declared;

    host->before.applied += declared->consumer.counters.applied;
    host->before.failed += declared->consumer.counters.failed;
    host->before.fired += declared->consumer.counters.fired;
    append_lock_free(&hosted->deadlines.lock);
    declared_consumer_free(declared);
}

void host_free_consumers(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        host_free_consumer(host, &host->consumers[i]);
    page_cache_clear(&host->pages);

    mem_free(host->consumers);
    host->consumers = NULL;
    host->nconsumers = 0;
}

/* A checkpoint after the topic's end would skip future messages. It means that
 * the topic was restored from an older copy, or that the row was edited. */
static enum status check_checkpoint(const struct host *host,
                                    const struct host_consumer *hosted,
                                    struct diag *diag)
{
    const struct consumer *c = &hosted->declared.consumer;
    const struct high_water_mark *mark = &hosted->topic->watch.mark;

    /* A mark past the topic's end is reported by the process that advances the
     * mark. */
    if (mark->mark > mark->end || hosted->topic->table != NULL)
        return STATUS_OK;
    for (int p = 0; p < c->checkpoints.stored.partitions; p++)
        if (c->checkpoints.stored.position[p] > mark->end)
            return diag_set(
                diag, STATUS_REFUSED,
                "the checkpoint of %s '%s' in partition %d is at %lld (table "
                "%s), and the topic '%s' ends at position %lld: the events "
                "were restored from an older copy; restore both from one copy, "
                "or reset the consumer",
                c->name.type, c->name.name, p,
                (long long)c->checkpoints.stored.position[p],
                host->env.names->table[TABLE_CHECKPOINTS], c->source,
                (long long)mark->end);
    return STATUS_OK;
}

static enum status check_checkpoints(struct host *host, struct diag *diag)
{
    enum status status = host_read_marks(host, diag);

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (check_checkpoint(host, hosted, diag) == STATUS_OK)
            continue;
        /* Behind a pooler, the mark may be from a new primary. The reload
         * notices that server, and the start is repeated. */
        status = checkpoint_cache_reload(&hosted->declared.consumer, diag);
        if (status == STATUS_OK)
            status = check_checkpoint(host, hosted, diag);
    }
    return status;
}

/* Switches on the consumer's own topic. The consumer may run before that; the
 * read models that it writes meanwhile are added to the topic later. */
static enum status switch_own(struct host *host, struct host_consumer *hosted,
                              struct diag *diag)
{
    bool ready = true;
    enum status status = STATUS_OK;

    if (hosted->unswitched)
        status = host_switch_own(host, hosted->declared.declaration, &ready,
                                 diag);
    hosted->unswitched = status != STATUS_OK || !ready;
    return status;
}

static enum status move_saga(struct application *app, struct consumer *c,
                             struct diag *diag)
{
    const struct names *names = &app->settings->names;
    int64_t moved;
    enum status status = saga_table_move(app->db, names, c->name.name, &moved,
                                         diag);

    if (status != STATUS_OK || moved < 0)
        return status;
    if (moved > 0)
        log_write(&app->log, LOG_INFO,
                  &(struct log_about){.consumer = c->name.name},
                  "moved %lld instances to table %s", (long long)moved,
                  names_saga_table(names, c->name.name));
    return checkpoint_cache_reload(c, diag);
}

/* Prepares the tables of a projection that a failover has lost. If that fails,
 * only this projection stalls. */
static enum status restore_lost(struct host *host, struct host_consumer *hosted,
                                struct diag *diag)
{
    struct consumer *c = &hosted->declared.consumer;
    bool lost = false;
    enum status status = STATUS_OK;

    if (c->declaration.joins && !host_shadow_may_switch(hosted))
        status = deploy_tables_restore(host->app, hosted->declared.declaration,
                                       &lost, diag);
    if (lost) {
        host_tasks_notify(host, HOST_ROWS_LOST);
        c->declaration.superseded = status != STATUS_OK &&
                                    !backoff_helps(status);
    }
    return status;
}

/* An older host may have registered the earlier name since the deployment, or a
 * failover may have lost the rename. */
static enum status start_or_rename(struct application *app,
                                   struct declared_consumer *declared,
                                   struct diag *diag)
{
    struct consumer *c = &declared->consumer;
    enum status status = start_consumer(c, diag);

    if (status != STATUS_REFUSED || c->options.nrenamed_from == 0 ||
        c->row.exists)
        return status;
    if (declaration_is_projection(declared->declaration))
        status = projection_rename(app, app->script, diag);
    else if (!c->declaration.superseded)
        status = renaming_restore(app, declared->declaration, diag);
    return status == STATUS_OK ? start_consumer(c, diag) : status;
}

/* Turns a lock timeout into a stall, so that the other consumers run. */
static enum status wait_for_table(const struct host *host,
                                  struct host_consumer *hosted,
                                  enum status status, struct diag *diag)
{
    hosted->table_in_use = status == STATUS_CONFLICT && host->options.stays &&
                           db_is_lock_timeout(diag);
    if (!hosted->table_in_use)
        return status;
    /* The waits of several consumers together can outlast a lease. */
    attempt_slot_tick(host->options.slot);
    diag->status = STATUS_REFUSED;
    return diag_wrap(diag, "its table is in use, and will be changed when "
                           "it is free; `moontide status` names the session");
}

/* A table that on_change recreates is handled first, because every later step
 * needs it. */
static enum status start_hosted(struct host *host, struct host_consumer *hosted,
                                struct diag *diag)
{
    struct declared_consumer *declared = &hosted->declared;
    bool recreate = false, ready = true;
    enum status status;

    if (!host_shadow_allows(hosted))
        return STATUS_OK;
    status = host_table_may_start(host, hosted, &ready, diag);
    if (status != STATUS_OK || !ready)
        return status;
    hosted->table_in_use = false;
    status = declared_is_current(&declared->consumer, diag);
    if (status != STATUS_OK)
        return status;
    status = projection_rename_for(host->app, declared->declaration, diag);
    if (backoff_helps(status)) /* the next steps report a refusal */
        return wait_for_table(host, hosted, status, diag);
    status = restore_lost(host, hosted, diag);
    if (status == STATUS_OK)
        status = declared_table_on_change(host->app, declared->declaration,
                                          &recreate, diag);

    if (status == STATUS_OK)
        status = host_switch_source(host, declared->declaration, &ready, diag);
    if (status != STATUS_OK || !ready)
        return status;
    if (recreate)
        status = rebuild_run_on_change(host->app, declared, diag);
    if (status != STATUS_OK)
        return wait_for_table(host, hosted, status, diag);
    status = host_shadow_may_switch(hosted)
                 ? start_open(&declared->consumer, diag)
                 : start_or_rename(host->app, declared, diag);
    if (status == STATUS_OK)
        status = declared_consumer_load_name(declared, diag);
    if (status == STATUS_OK && declared->saga != NULL)
        status = move_saga(host->app, &declared->consumer, diag);
    if (status == STATUS_OK)
        status = host_keep_source(host, declared->declaration, &ready, diag);
    if (status != STATUS_OK || !ready)
        return status;
    hosted->unswitched = declared->declaration->topic;
    status = switch_own(host, hosted, diag);
    hosted->started = status == STATUS_OK;
    return status;
}

/* Starts a projection before the readers of its topic, so that it is registered
 * when they switch the topic on. Declarations cannot form a cycle. */
static enum status start_in_order(struct host *host,
                                  struct host_consumer *hosted,
                                  struct diag *diag)
{
    const char *read = read_model_topic_projection(
        hosted->declared.declaration->source);
    enum status status = STATUS_OK;

    for (size_t i = 0; read != NULL && i < host->nconsumers; i++) {
        struct host_consumer *other = &host->consumers[i];

        if (strcmp(other->declared.declaration->name, read) == 0)
            status = start_in_order(host, other, diag);
    }
    if (status != STATUS_OK || hosted->started)
        return status;
    status = start_hosted(host, hosted, diag);
    if (hosted->declared.consumer.declaration.outdated)
        return STATUS_OK; /* the first round switches */
    hosted->stalled = hosted->declared.consumer.declaration.superseded;
    /* A superseded consumer or a locked table does not fail the start. The
     * first round stalls the consumer, and the others run. */
    return hosted->declared.consumer.declaration.superseded ||
                   (status == STATUS_REFUSED && hosted->table_in_use)
               ? STATUS_OK
               : status;
}

enum status host_open_consumers(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++)
        status = start_in_order(host, &host->consumers[i], diag);
    return status == STATUS_OK ? check_checkpoints(host, diag) : status;
}

/* Also checks the checkpoints of a consumer that a reload added. host_open has
 * checked those of all other consumers. */
enum status host_start_late(struct host *host, struct host_consumer *hosted,
                            struct diag *diag)
{
    enum status status = start_hosted(host, hosted, diag);

    if (status != STATUS_OK || !hosted->added || !hosted->started)
        return status;
    status = host_read_marks(host, diag);
    if (status == STATUS_OK)
        status = check_checkpoint(host, hosted, diag);
    hosted->started = status == STATUS_OK;
    return status;
}

void host_start_consumers(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        enum status status = STATUS_OK;

        if (!hosted->started)
            status = host_start_late(host, hosted, &hosted->error);
        if (!backoff_helps(status))
            status = host_handle_error(host, hosted, status, NULL);
        if (host_round_ends(status))
            return; /* the next round continues */
    }
}

enum status host_save(struct host *host, struct diag *diag)
{
    enum status first = STATUS_OK;

    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        enum status status = checkpoint_cache_save(&hosted->declared.consumer,
                                                   &hosted->error);

        status = host_handle_error(host, hosted, status,
                                   first == STATUS_OK ? diag : NULL);
        if (first == STATUS_OK)
            first = status;
    }
    return first;
}

/* Testing kit: treats the finished commit as if its reply had been lost. */
static enum status drop_answer(struct host *host, struct diag *diag)
{
    enum status status;
    bool undone;

    host->lose_answer = false;
    status = pending_commit_wait(&host->pending_commit, &undone, diag);
    if (status != STATUS_OK)
        return status;
    host_forget_last_batch(host);
    return host_reconnect(host, diag);
}

static void log_fenced(struct host *host, struct host_consumer *hosted,
                       const struct diag *diag)
{
    int64_t now = clock_monotonic();

    hosted->fenced++;
    if (hosted->fenced_logged_at != 0 &&
        now - hosted->fenced_logged_at < FENCED_LOG_US)
        return;
    log_write(
        &host->app->log, LOG_WARN,
        &(struct log_about){.consumer = hosted->declared.consumer.name.name},
        "%s (%lld times since the last report)", diag->message,
        (long long)hosted->fenced);
    hosted->fenced = 0;
    hosted->fenced_logged_at = now;
}

static enum status run_consumer(struct host *host, struct host_consumer *hosted,
                                bool *worked, struct diag *diag)
{
    struct consumer *consumer = &hosted->declared.consumer;
    struct high_water_mark mark = hosted->topic->watch.mark;
    const int64_t limit = host_reads_limit(host, hosted);
    bool steps;
    enum status status = host_table_step(hosted, &steps, worked, diag);

    if (status == STATUS_FENCED)
        return checkpoint_cache_reload(consumer, diag);
    if (status != STATUS_OK || !steps || *worked)
        return status;
    status = rebuild_reset_if_asked(consumer, worked, diag);
    if (declared_table_made(host->app, hosted->declared.declaration, &status,
                            diag))
        status = rebuild_reset_if_asked(consumer, worked, diag);
    if (status != STATUS_OK || *worked)
        return status;
    if (hosted->level_to > 0 && hosted->level_to < mark.mark)
        mark.mark = hosted->level_to;
    if (limit < mark.mark)
        mark.mark = limit;
    if (hosted->declared.route != NULL)
        status = hosted->declared.routing->step(hosted->declared.route,
                                                consumer, &mark, worked, diag);
    else if (hosted->declared.caller != NULL)
        status = caller_step(hosted->declared.caller, consumer, &mark, worked,
                             diag);
    else
        status = step_consumer(consumer, &mark, worked, diag);
    if (status == STATUS_OK && missed_is_due(consumer))
        status = missed_step(consumer,
                             stored_moves_key(hosted->declared.declaration),
                             worked, diag);

    if (status == STATUS_OK && *worked && host->lose_answer)
        return drop_answer(host, diag);
    if (status == STATUS_FENCED) {
        if (!host_shadow_may_explain(hosted))
            log_fenced(host, hosted, diag);
        host_lease_poll_soon(host);
        *worked = true; /* continue from the reloaded checkpoints */
        return checkpoint_cache_reload(consumer, diag);
    }
    return status;
}

enum status host_step_consumer(struct host *host, struct host_consumer *hosted,
                               bool *worked)
{
    struct consumer *consumer = &hosted->declared.consumer;
    enum status status = host_table_check(hosted, &hosted->error);
    bool applied = false;

    if (status == STATUS_OK && !hosted->started)
        status = host_start_late(host, hosted, &hosted->error);
    if (status == STATUS_OK && !hosted->started)
        return STATUS_OK; /* the topic is being emptied or filled */
    if (status == STATUS_OK && hosted->unswitched)
        status = switch_own(host, hosted, &hosted->error);
    hosted->reload |= consumer->leases.changed;
    if (status == STATUS_OK && hosted->reload) {
        status = checkpoint_cache_reload(consumer, &hosted->error);
        hosted->reload = status != STATUS_OK;
    }
    if (status == STATUS_OK && host_shadow_allows(hosted) &&
        host_sources_allow(host, hosted, worked))
        status = run_consumer(host, hosted, &applied, &hosted->error);
    *worked |= applied;
    hosted->advances = applied;
    hosted->is_stuck = !applied &&
                       consumer_is_behind(consumer,
                                          hosted->topic->watch.mark.mark);
    if (status == STATUS_OK && hosted->declared.caller != NULL &&
        caller_take_lack(hosted->declared.caller)) {
        hosted->yields_until = clock_monotonic() +
                               host->app->settings->lease_duration_us;
        status = host_yield(host, hosted, &hosted->error);
    }
    if (status == STATUS_OK && applied) {
        hosted->stall_logged = STATUS_OK;
        hosted->failed_in_rebuild = false;
        backoff_reset(&hosted->stall_backoff);
    }
    return status;
}
