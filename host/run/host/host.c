#include "run/host/host.h"

#include "app/declared_table.h"
#include "app/rebuild_run.h"
#include "app/side_by_side.h"
#include "base/buffer.h"
#include "base/memory.h"
#include "consumer/batch/pending_commit.h"
#include "consumer/core/sources.h"
#include "consumer/run/checkpoint_cache.h"
#include "consumer/run/rebuild.h"
#include "consumer/run/start.h"
#include "consumer/run/step.h"
#include "model/saga/saga_table.h"
#include "outbox/route.h"
#include "outcall/caller.h"
#include "run/host/host_parts.h"
#include "topic/notify.h"

/* One that is fenced again and again says so at most this often. */
#define FENCED_LOG_US (10 * CLOCK_SECOND)

/* The first wait after a conflict or a lost connection, however far apart the
 * looks for new events are: nobody tells when the trouble is over. */
#define RECOVER_FIRST_US (CLOCK_SECOND / 200)

/* So long a stop that has no limit waits for what others hold. */
#define CLOSE_TIMEOUT_US (5 * CLOCK_SECOND)

/* --- open and close ------------------------------------------------------- */

void host_free_consumer(struct host *host, struct host_consumer *hosted)
{
    struct declared_consumer *declared = &hosted->declared;

    host->before.applied += declared->consumer.counters.applied;
    host->before.failed += declared->consumer.counters.failed;
    host->before.fired += declared->consumer.counters.fired;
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

static void host_free(struct host *host)
{
    host_inbox_close(host);
    publishing_close(&host->outbox.publishing);
    host_wakeup_close(host);
    host_free_consumers(host);
    host_shadow_free(host);
    host_lease_free(host);
    compactor_free(&host->compactor);
    host_topics_free(host);
    host_fill_forget(host);
    mem_free(host);
}

/* A checkpoint behind the topic's end would pass over what comes there: the
 * topic was restored from an older copy, or the row was changed by hand. */
static enum status check_checkpoint(const struct host *host,
                                    const struct host_consumer *hosted,
                                    struct diag *diag)
{
    const struct consumer *c = &hosted->declared.consumer;
    const struct high_water_mark *mark = &hosted->topic->watch.mark;

    /* a mark above the end is told by whoever moves the mark */
    if (mark->mark > mark->end)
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

static enum status read_marks(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->ntopics; i++)
        status = high_water_mark_read(host->app->db, host->app->catalog,
                                      host->topics[i]->name,
                                      &host->topics[i]->watch.mark, diag);
    return status;
}

static enum status check_checkpoints(struct host *host, struct diag *diag)
{
    enum status status = read_marks(host, diag);

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++)
        status = check_checkpoint(host, &host->consumers[i], diag);
    return status;
}

/* It applies meanwhile: what it tells no topic then is filled in later. */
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
    enum status status = saga_table_move(app->db, app->catalog, names,
                                         c->name.name, &moved, diag);

    if (status != STATUS_OK || moved < 0)
        return status;
    if (moved > 0)
        log_write(&app->log, LOG_INFO,
                  &(struct log_about){.consumer = c->name.name},
                  "moved %lld instances to table %s", (long long)moved,
                  names_saga_table(names, c->name.name));
    return checkpoint_cache_reload(c, diag);
}

/* A table that on_change lets be made anew comes first: nothing else can. */
static enum status start_hosted(struct host *host, struct host_consumer *hosted,
                                struct diag *diag)
{
    struct declared_consumer *declared = &hosted->declared;
    struct rebuild_report report;
    bool recreate, ready = true;
    enum status status;

    if (!host_shadow_allows(hosted))
        return STATUS_OK;
    status = declared_table_on_change(host->app, declared->declaration,
                                      &recreate, diag);

    if (status == STATUS_OK)
        status = host_switch_source(host, declared->declaration, &ready, diag);
    if (status != STATUS_OK || !ready)
        return status;
    if (recreate)
        status = sources_subscribe(&declared->consumer, diag);
    if (status == STATUS_OK && recreate)
        status = start_open(&declared->consumer, diag);
    if (status == STATUS_OK && recreate)
        status = rebuild_changed(host->app, declared, &report, diag);
    if (status != STATUS_OK)
        return status;
    if (recreate)
        log_write(&host->app->log, LOG_INFO,
                  &(struct log_about){.consumer = declared->declaration->name},
                  "is being rebuilt because of on_change: its table had a "
                  "different shape and was recreated");
    status = host_shadow_may_switch(hosted)
                 ? start_open(&declared->consumer, diag)
                 : start_consumer(&declared->consumer, diag);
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

/* Whoever is read comes first, so that its batches are known when its topic is
 * switched on. Nobody reads in a circle. */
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
    return start_hosted(host, hosted, diag);
}

/* One that came with a reload. Nobody has looked at the checkpoints of a new
 * consumer yet, when the others' were. */
enum status host_start_late(struct host *host, struct host_consumer *hosted,
                            struct diag *diag)
{
    enum status status = start_hosted(host, hosted, diag);

    if (status != STATUS_OK || !hosted->added || !hosted->started)
        return status;
    status = read_marks(host, diag);
    if (status == STATUS_OK)
        status = check_checkpoint(host, hosted, diag);
    hosted->started = status == STATUS_OK;
    return status;
}

enum status host_open(struct application *app,
                      const struct host_options *options,
                      struct host **host_out, struct diag *diag)
{
    struct host *host = mem_alloc(sizeof(*host));
    enum status status = STATUS_OK;

    host->app = app;
    host->wakeup = -1;
    if (options != NULL)
        host->options = *options;
    host->env = declared_consumer_env(app);
    host->env.pending_commit = &host->pending_commit;
    host->env.pages = &host->pages;
    host->env.cached_bytes = &host->cached_bytes;
    host->env.slot = host->options.slot;
    script_watch(app->script, host->options.slot);
    host->env.instance = host->lease.coordinator.id;
    coordinator_init(&host->lease.coordinator, app->db, app->catalog,
                     &(struct coordinator_times){
                         .duration = app->settings->lease_duration_us,
                         .heartbeat = app->settings->lease_heartbeat_us,
                         .rebalance = app->settings->lease_rebalance_us,
                     },
                     app->settings->partitions, &app->ids,
                     host->options.instance_id);
    host->backoff = backoff_make(RECOVER_FIRST_US, CLOCK_SECOND);
    host->pace = pace_make(app->settings->poll_min_us,
                           app->settings->poll_max_us);
    host_topics_init(host);
    host->consumers = host_make_consumers(host, app->script, &host->nconsumers);
    for (size_t i = 0; host->options.replaces && i < host->nconsumers; i++)
        consumer_keep_halt(&host->consumers[i].declared.consumer);
    host_shadow_open(host, NULL);
    status = side_by_side_on_change(app, app->script, diag);
    if (status == STATUS_OK)
        status = host_shadow_arrange(host, diag);
    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++)
        status = start_in_order(host, &host->consumers[i], diag);
    if (status == STATUS_OK)
        status = check_checkpoints(host, diag);
    if (status == STATUS_OK)
        status = host_outbox_open(host, diag);
    if (status == STATUS_OK)
        status = host_inbox_open(host, diag);
    if (status == STATUS_OK)
        status = host_lease_open(host, diag);
    if (status != STATUS_OK) {
        host_free(host);
        return status;
    }
    *host_out = host;
    return STATUS_OK;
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

static enum status leave(struct host *host, struct diag *diag)
{
    enum status status = host_save(host, diag);
    enum status left = host_lease_close(host,
                                        status == STATUS_OK ? diag : NULL);

    return status == STATUS_OK ? left : status;
}

/* Half of the time for a stop: the other one is for what was in hand. */
static int64_t close_timeout(const struct host *host)
{
    int64_t limit = host->app->settings->stop_timeout_us;

    return limit > 0 ? limit / 2 : CLOSE_TIMEOUT_US;
}

/* What became of the last commit is not known before it is read back. */
static enum status leave_again(struct host *host, bool *lost, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (*lost)
        status = db_reopen(host->app->db, diag);
    if (*lost && status == STATUS_OK)
        status = host_reload_all(host, diag);
    if (status == STATUS_OK) {
        *lost = false;
        status = leave(host, diag);
    }
    *lost |= status == STATUS_LOST;
    return status;
}

/* What another program holds for a moment, or a connection that is lost just
 * then, is no reason to leave leases behind, which others would have to wait
 * for. A server that is away is. */
enum status host_close(struct host *host, struct diag *diag)
{
    int64_t until = clock_monotonic() + close_timeout(host);
    bool lost = false;
    enum status status;

    host_inbox_close(host);
    host_jobs_close(host, close_timeout(host) / 2);
    host_outbox_close(host, close_timeout(host) / 2);
    status = leave_again(host, &lost, diag);
    while ((status == STATUS_CONFLICT || status == STATUS_LOST) &&
           clock_monotonic() < until) {
        host_pause(host, backoff_next(&host->backoff));
        status = leave_again(host, &lost, diag);
    }
    host_free(host);
    return status;
}

/* --- one round
 * -------------------------------------------------------------------- */

enum status host_reload_all(struct host *host, struct diag *diag)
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

/* The commit is done, its answer thrown away: find out as after a real loss. */
static enum status drop_answer(struct host *host, struct diag *diag)
{
    bool undone;
    enum status status;

    host->lose_answer = false;
    status = pending_commit_wait(&host->pending_commit, &undone, diag);
    if (status != STATUS_OK)
        return status;
    host_forget_last_batch(host);
    host_lease_poll_soon(host);
    status = db_reopen(host->app->db, diag);
    if (status == STATUS_OK)
        status = host_reload_all(host, diag);
    return status;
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
    enum status status = rebuild_reset_if_asked(consumer, worked, diag);

    if (declared_table_made(host->app, hosted->declared.declaration, &status,
                            diag))
        status = rebuild_reset_if_asked(consumer, worked, diag);
    if (status != STATUS_OK || *worked)
        return status;
    if (hosted->declared.route != NULL)
        status = route_step(hosted->declared.route, consumer,
                            &hosted->topic->watch.mark, worked, diag);
    else if (hosted->declared.caller != NULL)
        status = caller_step(hosted->declared.caller, consumer,
                             &hosted->topic->watch.mark, worked, diag);
    else
        status = step_consumer(consumer, &hosted->topic->watch.mark, worked,
                               diag);

    if (status == STATUS_OK && *worked && host->lose_answer)
        return drop_answer(host, diag);
    if (status == STATUS_FENCED) {
        if (!host_shadow_may_explain(hosted))
            log_fenced(host, hosted, diag);
        host_lease_poll_soon(host);
        *worked = true; /* there is more to look at from where it stands */
        return checkpoint_cache_reload(consumer, diag);
    }
    return status;
}

/* The connection is no good any more: nobody else need try. */
static bool ends_round(enum status status)
{
    return status == STATUS_LOST || status == STATUS_UNAVAILABLE ||
           (status != STATUS_OK && !backoff_helps(status));
}

void host_start_consumers(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        enum status status = STATUS_OK;

        if (!hosted->started)
            status = host_start_late(host, hosted, &hosted->error);
        if (status != STATUS_OK && !backoff_helps(status))
            host_stall(host, hosted);
        if (ends_round(status))
            return; /* the next round goes on with it */
    }
}

enum status host_step(struct host *host, struct host_progress *progress,
                      struct diag *diag)
{
    struct application *app = host->app;
    bool refresh = host_refresh_is_due(host);
    bool any = false;
    enum status status = refresh ? host_end_stalls(host, diag) : STATUS_OK;

    if (status == STATUS_OK)
        status = host_outbox_open(host, diag);
    if (status == STATUS_OK)
        status = host_inbox_open(host, diag);
    if (status == STATUS_OK)
        status = host_jobs_open(host, diag);
    if (status == STATUS_OK)
        status = host_lease_step(host, diag);
    if (status == STATUS_OK)
        status = host_advance_marks(host, diag);
    if (refresh)
        log_report(&app->log, false);
    if (refresh && status == STATUS_OK)
        status = host_refresh_states(host, diag);
    if (refresh && status == STATUS_OK)
        status = publishing_refresh(&host->outbox.publishing, app, diag);
    if (refresh)
        host_fill_forget(host);
    if (status == STATUS_OK)
        status = host_fill_topics(host, &any, diag);
    host->pages.enabled = host->nconsumers > 1;
    for (size_t i = 0; i < host->nconsumers && !ends_round(status); i++) {
        struct host_consumer *hosted = &host->consumers[i];
        enum status own = STATUS_OK;
        bool worked = false;

        if (hosted->stalled)
            continue;
        if (!hosted->started)
            own = host_start_late(host, hosted, &hosted->error);
        if (own == STATUS_OK && !hosted->started)
            continue; /* it waits for its topic to be emptied or filled */
        if (own == STATUS_OK && hosted->unswitched)
            own = switch_own(host, hosted, &hosted->error);
        hosted->reload |= hosted->declared.consumer.leases.changed;
        if (own == STATUS_OK && hosted->reload) {
            own = checkpoint_cache_reload(&hosted->declared.consumer,
                                          &hosted->error);
            hosted->reload = own != STATUS_OK;
        }
        if (own == STATUS_OK && host_shadow_allows(hosted) &&
            host_sources_allow(host, hosted, &any))
            own = run_consumer(host, hosted, &worked, &hosted->error);
        any |= worked;
        if (own == STATUS_OK && worked) {
            hosted->stall_logged = hosted->failed_in_rebuild = false;
            backoff_reset(&hosted->stall_backoff);
        }
        /* one consumer's trouble is not another's: they all get their turn */
        own = host_handle_error(host, hosted, own,
                                status == STATUS_OK ? diag : NULL);
        if (status == STATUS_OK)
            status = own;
    }
    if (!any)
        page_cache_clear(&host->pages);
    if (!ends_round(status)) {
        struct diag other;
        enum status own = host_outbox_step(host, &any,
                                           status == STATUS_OK ? diag : &other);

        if (own == STATUS_OK)
            own = host_shadow_step(host, &any,
                                   status == STATUS_OK ? diag : &other);
        if (own == STATUS_OK)
            own = host_inbox_step(host, &any,
                                  status == STATUS_OK ? diag : &other);
        if (own == STATUS_OK)
            own = host_jobs_step(host, &any,
                                 status == STATUS_OK ? diag : &other);
        if (status == STATUS_OK)
            status = own;
    }
    progress->sent = host->outbox.sent;
    progress->applied = host->before.applied;
    progress->failed = host->before.failed;
    progress->fired = host->before.fired;
    for (size_t i = 0; i < host->nconsumers; i++) {
        progress->applied += host->consumers[i]
                                 .declared.consumer.counters.applied;
        progress->failed += host->consumers[i]
                                .declared.consumer.counters.failed;
        progress->fired += host->consumers[i].declared.consumer.counters.fired;
    }
    if (status == STATUS_OK)
        status = host_retain(host, any, diag);
    if (status == STATUS_OK)
        status = host_compact(host, diag);
    any |= host_fill_empties(host, !any);
    host->worked = status == STATUS_OK && any;
    progress->idle = status == STATUS_OK && !any && !host->marks_wait &&
                     !host_retains_more(host);
    return status;
}

/* --- testing kit
 * ------------------------------------------------------------------------ */

void host_lose_next_answer(struct host *host)
{
    host->lose_answer = true;
}

void host_forget_last_batch(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        checkpoint_cache_forget_last_batch(
            &host->consumers[i].declared.consumer);
}
