#include "feature/outbox/relay.h"

#include "base/backoff.h"
#include "base/memory.h"
#include "engine/rows/deadline.h"
#include "feature/outbox/relay_batch.h"

#define ERROR_PAUSE_US CLOCK_SECOND

/* Scans that find nothing take at most about a tenth of the worker's time. */
#define REST_FACTOR 10

struct relay {
    struct relay_options options;
    struct leases leases;
    bool started; /* a job ran or runs, and its result was not handled yet */
    bool woken;
    bool held;
    bool stalled; /* `status` shows the source's error */
    /* `poll_us` is the polling interval; the other members are monotonic
     * times. */
    int64_t poll_us, poll_at, rest_until, error_until;
    bool pruned; /* since the last relay_prune_soon */
    /* Time of the first of consecutive empty scans; 0: none. */
    int64_t drained_at;
    int64_t scan_us; /* the duration of the previous empty scan */
    int64_t sent;

    /* The job owns the window and the batch while the sender is busy. */
    struct relay_window window;
    struct relay_batch batch;
    struct uuid_source tokens;
    bool *owned;
    bool probing;
    /* A reading of the database's clock, and the monotonic time of that
     * reading. */
    int64_t clock_at, clock_read_at;
    int64_t stored_as_sent;
    struct diag error;
};

struct relay *relay_new(const struct relay_options *options)
{
    struct relay *relay = mem_alloc(sizeof(*relay));

    relay->options = *options;
    relay->poll_us = options->poll_min_us;
    relay->owned = mem_alloc((size_t)options->partitions * sizeof(bool));
    leases_init(&relay->leases, options->partitions);
    relay->batch = (struct relay_batch){
        .source = options->source,
        .window = &relay->window,
        .sender = options->sender,
        .log = options->log,
        .event_source = options->event_source,
        .max_rows = options->batch,
    };
    return relay;
}

void relay_free(struct relay *relay)
{
    if (relay == NULL)
        return;
    relay->options.source.ops->close(relay->options.source.self);
    arena_free(&relay->batch.arena);
    relay_window_free(&relay->window);
    leases_free(&relay->leases);
    mem_free(relay->owned);
    mem_free(relay);
}

struct leases *relay_leases(struct relay *relay)
{
    return &relay->leases;
}

int64_t relay_sent(const struct relay *relay)
{
    return relay->sent;
}

/* --- the phases of a batch ------------------------------------------------ */

static int64_t now_of(const struct relay *relay)
{
    if (relay->options.clock->stands)
        return relay->clock_at;
    return relay->clock_at + clock_monotonic() - relay->clock_read_at;
}

static enum status claim(struct relay *relay, struct diag *diag)
{
    const struct relay_options *options = &relay->options;
    const struct relay_window_filter filter = {
        .owned = relay->owned,
        .partitions = options->partitions,
        .parked_holds = !sender_publisher(options->sender)->continues,
        .probing = relay->probing,
        .now = now_of(relay),
    };
    struct relay_claim claim = {.token = uuid_v7(&relay->tokens, filter.now)};
    enum status status = STATUS_OK;

    if (relay->probing || relay_window_spent(&relay->window))
        status = relay_window_scan(&relay->window, &options->source, &filter,
                                   diag);
    claim.now = now_of(relay);
    claim.expires_at = claim.now + options->claim_us;
    if (status == STATUS_OK)
        status = relay_batch_claim(&relay->batch, &claim, diag);
    /* Later rows must not overtake the rows of this batch. */
    if (status != STATUS_OK)
        relay_window_drop(&relay->window);
    return status;
}

static enum status store_outcomes(struct relay *relay, struct diag *diag)
{
    if (relay->batch.count == 0)
        return STATUS_OK;
    return relay_batch_store_outcomes(&relay->batch, now_of(relay),
                                      &relay->stored_as_sent, diag);
}

static void send_job(void *data)
{
    struct relay *relay = data;

    relay_batch_send(&relay->batch);
}

static void remote_job(void *data)
{
    struct relay *relay = data;
    enum status status = store_outcomes(relay, &relay->error);

    if (status == STATUS_OK)
        status = claim(relay, &relay->error);
    if (status == STATUS_OK && relay->batch.count > 0) {
        relay_batch_send(&relay->batch);
        status = store_outcomes(relay, &relay->error);
    }
    relay->error.status = status;
}

/* --- scheduling ----------------------------------------------------------- */

static int64_t later(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static int64_t sooner(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

void relay_wake(struct relay *relay, bool urgent)
{
    relay->woken = true;
    relay->poll_us = relay->options.poll_min_us;
    if (!urgent)
        return;
    relay->rest_until = relay->error_until = 0;
    relay_prune_soon(relay);
}

void relay_expect(struct relay *relay)
{
    relay_wake(relay, false);
    if (!sender_busy(relay->options.sender) && relay->window.skipped == 0)
        relay->rest_until = 0;
}

void relay_hold(struct relay *relay, bool held)
{
    relay->held = held;
}

bool relay_is_sending(const struct relay *relay)
{
    return relay->started && !relay->probing;
}

void relay_prune_soon(struct relay *relay)
{
    relay->pruned = false;
}

static bool prunes(const struct relay *relay)
{
    return relay->options.source.ops->prune != NULL &&
           leases_hold(&relay->leases, 0) && !relay->pruned;
}

static int64_t poll_delay(const struct relay *relay)
{
    int64_t at = relay->rest_until;

    if (relay->held)
        return INT64_MAX;
    if (!relay->woken && !relay->leases.changed)
        at = later(at, relay->poll_at);
    return later(sender_delay(relay->options.sender), at - clock_monotonic());
}

int64_t relay_delay(const struct relay *relay)
{
    if (sender_busy(relay->options.sender))
        return INT64_MAX;
    return later(relay->started || prunes(relay) ? 0 : poll_delay(relay),
                 relay->error_until - clock_monotonic());
}

static void schedule(struct relay *relay)
{
    const struct relay_window *window = &relay->window;
    int64_t now = clock_monotonic();
    int64_t wait = relay->poll_us;

    if (window->count > 0) {
        relay->poll_us = relay->options.poll_min_us;
        relay->poll_at = relay->drained_at = 0;
        return;
    }
    if (relay->drained_at == 0)
        relay->drained_at = now;
    if (window->retry_at != 0)
        wait = sooner(wait, window->retry_at - now_of(relay));
    relay->poll_at = now + wait;
    relay->poll_us = sooner(2 * relay->poll_us, relay->options.poll_max_us);
    /* Use the shorter of the last two scan durations, so that one slow scan
     * does not cause a long pause. */
    relay->rest_until = now +
                        REST_FACTOR * sooner(window->scan_us, relay->scan_us);
    relay->scan_us = window->scan_us;
}

static void record_stall(struct relay *relay, const char *error)
{
    struct diag ignored;

    if ((error != NULL || relay->stalled) &&
        sender_record_stall(relay->options.sender, error, &ignored) ==
            STATUS_OK)
        relay->stalled = error != NULL;
}

static void back_off(struct relay *relay)
{
    diag_wrap(&relay->error, "cannot relay '%s'", relay->options.name);
    log_write(relay->options.log, LOG_ERROR,
              &(struct log_about){.alike = relay->options.name}, "%s",
              relay->error.message);
    relay->error_until = clock_monotonic() + ERROR_PAUSE_US;
    record_stall(relay, relay->error.message);
}

static enum status finish(struct relay *relay, struct diag *diag)
{
    bool remote = relay->options.source.ops->remote;
    enum status status = remote ? STATUS_OK : store_outcomes(relay, diag);

    if (status == STATUS_OK)
        status = sender_record(relay->options.sender, diag);
    if (status != STATUS_OK)
        return status;
    relay->started = false;
    relay->sent = relay->stored_as_sent;
    if (remote && relay->error.status != STATUS_OK) {
        back_off(relay);
        return STATUS_OK;
    }
    record_stall(relay, NULL);
    schedule(relay);
    return STATUS_OK;
}

static enum status start(struct relay *relay, bool *worked, struct diag *diag)
{
    bool remote = relay->options.source.ops->remote;
    enum status status;

    if (relay->leases.changed) {
        relay->leases.changed = false;
        for (int p = 0; p < relay->leases.partitions; p++)
            relay->owned[p] = leases_hold(&relay->leases, p);
        relay_window_drop(&relay->window);
    }
    relay->probing = sender_report(relay->options.sender, NULL) != STATUS_OK;
    status = remote ? STATUS_OK : claim(relay, diag);
    if (status != STATUS_OK)
        return status;
    relay->woken = false;
    relay->error.status = STATUS_OK;
    *worked |= relay->window.count > 0;
    relay->started = remote || relay->batch.count > 0;
    if (relay->started) {
        sender_start(relay->options.sender, remote ? remote_job : send_job,
                     relay);
        return STATUS_OK;
    }
    record_stall(relay, NULL);
    schedule(relay);
    return STATUS_OK;
}

static enum status prune(struct relay *relay, bool *worked, struct diag *diag)
{
    const struct relay_source *source = &relay->options.source;
    bool more = false;
    enum status status = source->ops->prune(source->self, now_of(relay), &more,
                                            diag);

    more = more && status == STATUS_OK;
    relay->pruned = !more;
    *worked |= more;
    return status;
}

enum status relay_step(struct relay *relay, bool *worked, struct diag *diag)
{
    enum status status;

    if (relay_delay(relay) > 0)
        return STATUS_OK;
    status = deadline_clock(relay->options.db, relay->options.clock,
                            &relay->clock_at, diag);
    relay->clock_read_at = clock_monotonic();
    if (status == STATUS_OK && relay->started)
        status = finish(relay, diag);
    if (status == STATUS_OK && prunes(relay))
        status = prune(relay, worked, diag);
    if (status == STATUS_OK && relay_delay(relay) == 0 &&
        poll_delay(relay) == 0)
        status = start(relay, worked, diag);
    if (status == STATUS_OK || backoff_helps(status))
        return status;
    relay->error = *diag;
    back_off(relay);
    return STATUS_OK;
}

bool relay_is_idle(const struct relay *relay)
{
    if (sender_busy(relay->options.sender))
        return false;
    if (relay->error.status != STATUS_OK)
        return true;
    if (relay->started)
        return false;
    if (sender_delay(relay->options.sender) > 0)
        return true;
    return !relay->woken && relay->drained_at != 0 &&
           (!relay->window.elsewhere ||
            relay->window.scanned_at - relay->drained_at >
                relay->options.claim_us + CLOCK_SECOND);
}

enum status relay_report(const struct relay *relay, struct diag *diag)
{
    if (relay->error.status != STATUS_OK) {
        *diag = relay->error;
        return diag->status;
    }
    if (relay->window.retry_at == 0 && !relay->window.elsewhere)
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY,
                    "messages of '%s' wait for %s; see `moontide outbox`",
                    relay->options.name,
                    relay->window.retry_at != 0 ? "another attempt"
                                                : "another host");
}
