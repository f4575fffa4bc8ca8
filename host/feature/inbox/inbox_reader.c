#include "feature/inbox/inbox_reader.h"

#include "base/backoff.h"
#include "base/memory.h"
#include "driver/net/connector_thread.h"
#include "feature/inbox/inbox_fetch.h"
#include "feature/inbox/inbox_state.h"

#include <unistd.h>

#define RETRY_FIRST_US (CLOCK_SECOND / 10)
#define RETRY_MAX_US   (5 * CLOCK_SECOND)
#define PAUSED_POLL_US (CLOCK_SECOND / 2)

struct inbox_reader {
    struct inbox_reader_options options;
    struct connector_thread *thread;
    struct inbox_fetch fetch;
    bool started;  /* a fetch has used the connector */
    bool fetched;  /* a fetch was started, and its result is not stored yet */
    size_t stored; /* messages of the current fetch that are stored */
    struct arena arena;
    /* The connector's cursors. They are read from the database, or kept only
     * here if the database has no table for them. */
    struct arena cursor_arena;
    struct connector_cursor *cursors;
    size_t cursor_count;
    bool paused;
    bool shared;
    struct leases leases;
    /* Generation of the lease under which the connector was opened. */
    int64_t generation;
    bool drained;
    struct backoff backoff;
    int64_t retry_at; /* monotonic time of the next retry */
    char error[1000]; /* "": none */
    bool reported;    /* the database has the same error */
};

enum status inbox_reader_connect(const struct connector_settings *connectors,
                                 const struct inbox_declaration *inbox,
                                 struct connector **out, struct diag *diag)
{
    const struct connector_target target = {
        .address = inbox->from, .broker = inbox->broker, .group = inbox->group};

    return connector_open(connectors, &target, out, diag);
}

static void set_error(struct inbox_reader *r, const char *error);

void inbox_reader_watch(struct inbox_reader *r)
{
    if (!r->fetched || !connector_is_stuck(r->fetch.connector))
        return;
    set_error(r, CONNECTOR_STUCK);
    _exit(1);
}

static void disconnect(struct inbox_reader *r)
{
    if (r->fetched) {
        atomic_store(&r->fetch.stop, true);
        connector_interrupt(r->fetch.connector);
        while (!connector_thread_wait(r->thread, CLOCK_SECOND))
            inbox_reader_watch(r);
        atomic_store(&r->fetch.stop, false);
    }
    connector_close(r->fetch.connector);
    r->fetch.connector = NULL;
    r->fetch.batch.count = r->cursor_count = 0;
    r->fetch.batch.wants_cursors = r->fetch.batch.has_stored = false;
    r->fetch.read_through = r->fetch.measured_at = r->fetch.reported_at = 0;
    r->fetched = r->drained = r->fetch.drained = r->reported = false;
    r->started = false;
    r->cursors = NULL;
    r->error[0] = '\0';
}

enum status inbox_reader_open(const struct inbox_reader_options *options,
                              struct inbox_reader **out, struct diag *diag)
{
    struct inbox_reader *r = mem_alloc(sizeof(*r));
    enum status status = inbox_reader_connect(
        options->connectors, options->inbox, &r->fetch.connector, diag);

    r->options = *options;
    r->fetch.batch = (struct connector_batch){
        .messages = mem_alloc(options->batch * sizeof(struct wire_message)),
        .max = options->batch,
        .arena = &r->fetch.arena,
    };
    r->backoff = backoff_make(RETRY_FIRST_US, RETRY_MAX_US);
    r->generation = LEASE_NONE;
    leases_init(&r->leases, options->partitions);
    if (status == STATUS_OK)
        status = connector_thread_open(options->wake, options->wake_data,
                                       &r->thread, diag);
    if (status != STATUS_OK) {
        inbox_reader_close(r);
        return status;
    }
    r->shared = connector_shares_source(r->fetch.connector);
    *out = r;
    return STATUS_OK;
}

void inbox_reader_close(struct inbox_reader *r)
{
    disconnect(r);
    connector_thread_close(r->thread);
    leases_free(&r->leases);
    arena_free(&r->arena);
    arena_free(&r->fetch.arena);
    arena_free(&r->cursor_arena);
    mem_free(r->fetch.batch.messages);
    mem_free(r);
}

struct leases *inbox_reader_leases(struct inbox_reader *r)
{
    return r->shared ? NULL : &r->leases;
}

static bool may_read(const struct inbox_reader *r)
{
    return r->shared || leases_hold(&r->leases, 0);
}

int64_t inbox_reader_delay(struct inbox_reader *r)
{
    int64_t left = r->retry_at - clock_monotonic();

    if (r->generation != r->leases.generation[0])
        return 0;
    if (!may_read(r) || connector_thread_busy(r->thread))
        return INT64_MAX;
    return left > 0 ? left : 0;
}

/* `error` is NULL after a success. */
static void set_error(struct inbox_reader *r, const char *error)
{
    const struct inbox_env *env = r->options.env;
    const char *name = r->options.inbox->name;
    char text[sizeof(r->error)] = "";
    struct diag ignored;

    if (error != NULL) {
        text_clean(text_of(error), text, sizeof(text));
        r->retry_at = clock_monotonic() + backoff_next(&r->backoff);
    } else {
        backoff_reset(&r->backoff);
    }
    if (strcmp(text, r->error) != 0) {
        log_write(env->log, error != NULL ? LOG_WARN : LOG_INFO,
                  &(struct log_about){.alike = name}, "inbox '%s' %s%s", name,
                  error != NULL ? "cannot receive and will retry: "
                                : "is receiving again",
                  text);
        memcpy(r->error, text, sizeof(text));
        r->reported = false;
    }
    if (!r->reported)
        r->reported = inbox_state_report(env, r->options.inbox->stored_as,
                                         error != NULL ? text : NULL,
                                         &ignored) == STATUS_OK;
}

static enum status check_paused(struct inbox_reader *r, struct diag *diag)
{
    const char *name = r->options.inbox->name;
    bool paused = false;
    enum status status = inbox_source_paused(
        r->options.env, r->options.inbox->stored_as, &paused, diag);

    if (status != STATUS_OK || paused == r->paused)
        return status;
    /* Disconnecting returns the unacknowledged messages to the broker. */
    disconnect(r);
    r->paused = paused;
    log_write(r->options.env->log, LOG_INFO, NULL, "inbox '%s' is %s", name,
              paused ? "paused" : "resumed");
    return STATUS_OK;
}

static enum status give_cursors(struct inbox_reader *r, struct diag *diag)
{
    struct connector_batch *batch = &r->fetch.batch;
    enum status status;

    arena_reset(&r->cursor_arena);
    status = inbox_source_read_cursors(r->options.env, r->options.inbox,
                                       &r->cursor_arena, &r->cursors,
                                       &r->cursor_count, diag);
    batch->has_stored = status == STATUS_OK;
    batch->stored = r->cursors;
    batch->stored_count = r->cursor_count;
    return status;
}

static void remember_cursors(struct inbox_reader *r)
{
    const struct inbox_declaration *inbox = r->options.inbox;

    for (size_t i = 0; i < r->fetch.batch.cursor_count; i++) {
        const struct connector_cursor *cursor = &r->fetch.batch.cursors[i];
        size_t at = 0;

        while (at < r->cursor_count &&
               r->cursors[at].partition != cursor->partition)
            at++;
        if (at == r->cursor_count)
            r->cursors = arena_grow(&r->cursor_arena, r->cursors,
                                    r->cursor_count++, sizeof(*cursor));
        if ((cursor->recreated || cursor->epoch > r->cursors[at].epoch) &&
            !r->cursors[at].moved)
            log_write(
                r->options.env->log, LOG_WARN,
                &(struct log_about){.alike = inbox->name},
                "inbox '%s' found that %s was recreated and reads it from "
                "the start; unread messages of the old one are lost",
                inbox->name, inbox->from);
        r->cursors[at] = *cursor;
        r->cursors[at].recreated = false;
    }
}

static enum status store(struct inbox_reader *r, struct diag *diag)
{
    const struct connector_batch *fetched = &r->fetch.batch;
    struct inbox_batch batch = {
        .inbox = r->options.inbox,
        .messages = fetched->messages + r->stored,
        .count = fetched->count - r->stored,
        .cursors = fetched->cursors,
        .cursor_count = fetched->cursor_count,
        .arena = &r->arena,
    };
    enum status status = STATUS_OK;

    arena_reset(&r->arena);
    if (batch.count > 0)
        status = inbox_accept(r->options.env, &batch, diag);
    else if (batch.cursor_count > 0)
        status = inbox_source_store_cursors(r->options.env, &batch, diag);
    if (status != STATUS_OK)
        return status;
    r->stored += batch.taken;
    for (size_t i = 0; i < batch.taken; i++)
        if (batch.items[i].outcome == INBOX_REFUSED)
            log_write(r->options.env->log, LOG_WARN,
                      &(struct log_about){.alike = batch.inbox->name},
                      "inbox '%s' stored a dead letter: %s", batch.inbox->name,
                      batch.items[i].reason);
    return STATUS_OK;
}

/* Stores the lag, the messages and the cursors of a fetch. A large batch may
 * need several calls. */
static enum status use_fetch(struct inbox_reader *r, struct diag *diag)
{
    struct inbox_fetch *f = &r->fetch;
    enum status status = STATUS_OK;

    if (inbox_fetch_lag_is_due(f)) {
        status = inbox_source_report(r->options.env,
                                     r->options.inbox->stored_as, f->lag, diag);
        f->reported_lag = f->lag;
        f->reported_at = status == STATUS_OK ? clock_monotonic() : 0;
    }
    if (status == STATUS_OK)
        status = store(r, diag);
    if (status != STATUS_OK || r->stored < f->batch.count)
        return status;
    remember_cursors(r);
    return f->batch.wants_cursors ? give_cursors(r, diag) : STATUS_OK;
}

static enum status finish_fetch(struct inbox_reader *r, bool *worked,
                                struct diag *diag)
{
    const struct connector_batch *batch = &r->fetch.batch;
    enum status status = STATUS_OK;

    if (r->fetch.status != STATUS_OK) {
        r->fetched = r->drained = r->fetch.drained = false;
        set_error(r, r->fetch.diag.message);
        return STATUS_OK;
    }
    r->drained = r->fetch.drained;
    if (batch->count > 0)
        status = check_paused(r, diag);
    if (!r->fetched)
        return status;
    if (status == STATUS_OK)
        status = use_fetch(r, diag);
    *worked |= status == STATUS_OK && batch->count > 0;
    if (status != STATUS_OK && backoff_helps(status))
        return status;
    /* An empty result clears the error only if the source is drained or paused.
     * Otherwise the outage may not be over. */
    if (status != STATUS_OK || batch->count > 0 || r->drained || r->paused)
        set_error(r, status != STATUS_OK ? diag->message : NULL);
    r->fetched = status != STATUS_OK || r->stored < batch->count;
    if (r->paused && status == STATUS_OK)
        r->retry_at = clock_monotonic() + PAUSED_POLL_US;
    /* If the error state could not be stored, make the next fetch return soon,
     * so that storing it is retried. */
    r->fetch.drained &= r->reported;
    return STATUS_OK;
}

static enum status start_fetch(struct inbox_reader *r, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (r->paused || !r->started || r->error[0] != '\0')
        status = check_paused(r, diag);
    if (status == STATUS_OK && !r->started)
        status = inbox_source_check_group(r->options.env, r->options.inbox,
                                          diag);
    if (status != STATUS_OK && backoff_helps(status))
        return status;
    if (status == STATUS_OK && r->fetch.connector == NULL)
        status = inbox_reader_connect(r->options.connectors, r->options.inbox,
                                      &r->fetch.connector, diag);
    if (status != STATUS_OK) {
        set_error(r, diag->message);
        return STATUS_OK;
    }
    r->started = r->fetched = true;
    r->stored = 0;
    r->fetch.paused = r->paused;
    connector_thread_start(r->thread, inbox_fetch_run, &r->fetch);
    return STATUS_OK;
}

enum status inbox_reader_step(struct inbox_reader *r, bool *worked,
                              struct diag *diag)
{
    enum status status = STATUS_OK;

    if (r->generation != r->leases.generation[0]) {
        disconnect(r);
        r->generation = r->leases.generation[0];
    }
    if (r->fetched)
        status = finish_fetch(r, worked, diag);
    if (r->fetched || inbox_reader_delay(r) > 0)
        return status;
    return start_fetch(r, diag);
}

int64_t inbox_reader_read_through(const struct inbox_reader *r)
{
    return r->fetch.read_through;
}

bool inbox_reader_is_idle(const struct inbox_reader *r)
{
    return !may_read(r) || r->drained || r->paused || r->error[0] != '\0';
}

enum status inbox_reader_report(const struct inbox_reader *r, struct diag *diag)
{
    if (r->error[0] == '\0' || r->paused)
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY, "inbox '%s' cannot receive: %s",
                    r->options.inbox->name, r->error);
}
