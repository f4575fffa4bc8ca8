#include "base/memory.h"
#include "model/projection/read_model_fill.h"
#include "run/host/host_parts.h"
#include "store/topic/models/read_model_off.h"
#include "store/topic/models/read_model_switch.h"

/* How long switching a topic on is retried after conflicts. */
#define SWITCH_FOR_US (2 * CLOCK_SECOND)

/* Maximum pause between two batches of deletions. */
#define REST_MOST_US (CLOCK_SECOND / 20)

/* A topic that was switched off must be empty before it is switched on again.
 * Deletes one batch, then schedules a pause of the same duration. */
static enum status empty_some(struct host *host, const char *projection,
                              bool *left, struct diag *diag)
{
    struct application *app = host->app;
    int64_t began = clock_monotonic();
    int64_t deleted, took;
    enum status status;

    status = read_model_off_empty(app->db, projection, &deleted, left, diag);
    took = clock_monotonic() - began;
    if (*left)
        host->fill.rests_until = began + took +
                                 (took < REST_MOST_US ? took : REST_MOST_US);
    return status;
}

/* Retries for a limited time, because another process may never release its
 * lock. Sets *left if old messages must be deleted first. */
static enum status switch_until(struct host *host, const char *projection,
                                bool *switched, bool *left, struct diag *diag)
{
    struct application *app = host->app;
    int64_t end = clock_monotonic() + SWITCH_FOR_US;
    enum status status, cleared;

    *left = false;
    do {
        status = read_model_switch_on(app->db, projection,
                                      clock_now(&app->clock), switched, diag);
        if (status != STATUS_CONFLICT)
            return status;
        cleared = empty_some(host, projection, left, diag);
        if (cleared != STATUS_CONFLICT && (cleared != STATUS_OK || *left))
            return cleared;
    } while (clock_monotonic() < end);
    return status;
}

static void log_left(struct host *host, const char *projection)
{
    host->fill.empties = true;
    if (!host->fill.left_logged)
        log_write(&host->app->log, LOG_INFO,
                  &(struct log_about){.consumer = projection},
                  "its topic was switched off and still has messages; they are "
                  "deleted before it is on again");
    host->fill.left_logged = true;
}

static enum status switch_on(struct host *host, const char *projection,
                             bool *ready, struct diag *diag)
{
    struct application *app = host->app;
    bool switched = false, left = false;
    enum status status;

    *ready = clock_monotonic() >= host->fill.rests_until;
    host->fill.empties |= !*ready;
    if (!*ready)
        return STATUS_OK;
    status = read_model_positions_mend(app->db, projection, diag);
    if (status == STATUS_OK)
        status = switch_until(host, projection, &switched, &left, diag);
    *ready = status == STATUS_OK && !left;
    if (status == STATUS_OK && left)
        log_left(host, projection);
    if (status != STATUS_OK || !switched)
        return status;
    host->fill.left_logged = false;
    host_fill_forget(host);
    log_write(&app->log, LOG_INFO, &(struct log_about){.consumer = projection},
              "its read models go to the topic " TOPIC_READ_MODEL
              "%s from now on; existing read models are being added",
              projection);
    return STATUS_OK;
}

static enum status is_filled(struct host *host, const char *projection,
                             bool *filled, struct diag *diag)
{
    struct application *app = host->app;
    struct arena arena = ARENA_EMPTY;
    struct read_model_switch state = {.on = false};
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = read_model_switch_read(app->db, projection, &arena, &state,
                                        diag);
    db_rollback(app->db);
    *filled = state.filled;
    arena_free(&arena);
    return status;
}

enum status host_switch_source(struct host *host,
                               const struct declaration *declaration,
                               bool *ready, struct diag *diag)
{
    const char *read = read_model_topic_projection(declaration->source);
    enum status status;

    *ready = true;
    if (read == NULL)
        return STATUS_OK;
    status = switch_on(host, read, ready, diag);
    if (status == STATUS_OK && *ready && declaration->starts_now)
        status = is_filled(host, read, ready, diag);
    return status;
}

enum status host_keep_source(struct host *host,
                             const struct declaration *declaration, bool *ready,
                             struct diag *diag)
{
    struct application *app = host->app;
    const char *read = read_model_topic_projection(declaration->source);
    bool on = true;
    enum status status;

    *ready = true;
    if (read == NULL)
        return STATUS_OK;
    status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = read_model_switch_hold(app->db, read, &on, diag);
    db_rollback(app->db);
    return status != STATUS_OK || on ? status
                                     : switch_on(host, read, ready, diag);
}

enum status host_switch_own(struct host *host,
                            const struct declaration *declaration, bool *ready,
                            struct diag *diag)
{
    *ready = true;
    return declaration->topic ? switch_on(host, declaration->name, ready, diag)
                              : STATUS_OK;
}

bool host_fill_empties(struct host *host, bool rest)
{
    int64_t us = host->fill.rests_until - clock_monotonic();
    bool empties = host->fill.empties;

    host->fill.empties = false;
    if (empties && rest && us > 0)
        host_pause(host, us);
    return empties;
}

void host_fill_forget(struct host *host)
{
    mem_free(host->fill.lists);
    host->fill.lists = NULL;
    host->fill.count = 0;
    host->fill.known = false;
}

/* Notes a projection whose topic needs filling. Projections that this host does
 * not declare are ignored, because their tables are unknown. */
static void take_unfilled(void *arg, struct text projection)
{
    struct host *host = arg;
    struct host_fill *fill = &host->fill;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct declaration *d = host->consumers[i].declared.declaration;

        if (d->kind != DECLARATION_PROJECTION ||
            host->consumers[i].declared.consumer.sources.first != NULL ||
            !text_equal(text_of(d->name), projection))
            continue;
        fill->lists = mem_grow(fill->lists, fill->count + 1,
                               sizeof(const struct declaration *));
        fill->lists[fill->count++] = d;
    }
}

static enum status find_unfilled(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    enum status status;

    host_fill_forget(host);
    status = read_model_switch_unfilled(app->db, take_unfilled, host, diag);
    host->fill.known = status == STATUS_OK;
    return status;
}

/* Logs a lasting error once. The next refresh retries. */
static enum status give_up(struct host *host, const char *projection,
                           const struct diag *diag)
{
    if (!host->fill.logged)
        log_write(&host->app->log, LOG_ERROR,
                  &(struct log_about){.consumer = projection},
                  "its topic cannot be filled: %s", diag->message);
    host->fill.logged = true;
    host->fill.count = 0;
    return STATUS_OK;
}

enum status host_fill_topics(struct host *host, bool *worked, struct diag *diag)
{
    struct application *app = host->app;
    struct host_fill *fill = &host->fill;
    struct read_model_fill one = {
        .names = &app->settings->names,
        .clock = &app->clock,
        .partitions = app->settings->partitions,
        .notify = app->settings->notify,
    };
    bool more = false;
    enum status status = STATUS_OK;

    if (fill->known && fill->count == 0)
        return STATUS_OK;
    if (!fill->known)
        status = find_unfilled(host, diag);
    if (status != STATUS_OK || fill->count == 0)
        return status;
    one.declaration = fill->lists[fill->count - 1];
    status = read_model_fill_batch(&one, app->db, &more, diag);
    if (status != STATUS_OK && !backoff_helps(status))
        return give_up(host, one.declaration->name, diag);
    if (status != STATUS_OK)
        return status;
    fill->logged = false;
    fill->count -= !more;
    *worked = true;
    return STATUS_OK;
}
