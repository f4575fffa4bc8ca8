#include "inbox/inbox_reader.h"

#include "base/backoff.h"
#include "base/memory.h"
#include "connector/connector_thread.h"
#include "inbox/inbox_state.h"

#include <stdatomic.h>

#define BUSY_WAIT_US   (CLOCK_SECOND / 20)
#define IDLE_WAIT_US   (CLOCK_SECOND / 2)
#define ACKNOWLEDGE_US (10 * CLOCK_SECOND)
#define RETRY_FIRST_US (CLOCK_SECOND / 10)
#define RETRY_MAX_US   (5 * CLOCK_SECOND)

/* Owned by the thread while it is busy. */
struct fetch {
    struct connector *connector;
    struct arena arena;
    struct wire_message *messages;
    size_t capacity, count;
    bool drained;
    enum status status;
    struct diag diag;
    atomic_bool stop;
};

struct inbox_reader {
    struct inbox_reader_options options;
    struct connector_thread *thread;
    struct fetch fetch;
    bool fetched;  /* a fetch was started, and its result is not stored yet */
    size_t stored; /* messages of that fetch */
    struct arena arena;
    bool shared;
    struct leases leases;
    int64_t generation; /* of the lease that the connector was opened under */
    bool drained;
    struct backoff backoff;
    int64_t retry_at; /* monotonic */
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

/* Returns only with news, so that a quiet source does not wake the host. */
static void run_fetch(void *data)
{
    struct fetch *f = data;

    f->status = f->count == 0 ? STATUS_OK
                              : connector_acknowledge(f->connector,
                                                      ACKNOWLEDGE_US, &f->diag);
    f->count = 0;
    while (f->status == STATUS_OK && f->count == 0 && !atomic_load(&f->stop)) {
        arena_reset(&f->arena);
        f->status = connector_receive(
            f->connector, f->capacity, f->drained ? IDLE_WAIT_US : BUSY_WAIT_US,
            &f->arena, f->messages, &f->count, &f->diag);
        if (!f->drained && connector_drained(f->connector))
            break;
    }
    f->drained = f->status == STATUS_OK && f->count == 0;
    if (f->status != STATUS_OK)
        f->count = 0;
}

static void disconnect(struct inbox_reader *r)
{
    if (r->fetched) {
        atomic_store(&r->fetch.stop, true);
        connector_interrupt(r->fetch.connector);
        connector_thread_wait(r->thread);
        atomic_store(&r->fetch.stop, false);
    }
    connector_close(r->fetch.connector);
    r->fetch.connector = NULL;
    r->fetch.count = 0;
    r->fetched = r->drained = r->fetch.drained = r->reported = false;
    r->error[0] = '\0';
}

enum status inbox_reader_open(const struct inbox_reader_options *options,
                              struct inbox_reader **out, struct diag *diag)
{
    struct inbox_reader *r = mem_alloc(sizeof(*r));
    enum status status = inbox_reader_connect(
        options->connectors, options->inbox, &r->fetch.connector, diag);

    r->options = *options;
    r->fetch.capacity = options->batch;
    r->fetch.messages = mem_alloc(options->batch * sizeof(*r->fetch.messages));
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
    mem_free(r->fetch.messages);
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
        r->reported = inbox_state_report(env, name, error != NULL ? text : NULL,
                                         &ignored) == STATUS_OK;
}

static enum status store(struct inbox_reader *r, struct diag *diag)
{
    struct inbox_batch batch = {
        .inbox = r->options.inbox,
        .messages = r->fetch.messages + r->stored,
        .count = r->fetch.count - r->stored,
        .arena = &r->arena,
    };
    enum status status;

    arena_reset(&r->arena);
    status = inbox_accept(r->options.env, &batch, diag);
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

static enum status settle(struct inbox_reader *r, bool *worked,
                          struct diag *diag)
{
    enum status status = STATUS_OK;

    r->drained = r->fetch.drained;
    if (r->fetch.status != STATUS_OK) {
        r->fetched = false;
        set_error(r, r->fetch.diag.message);
        return STATUS_OK;
    }
    if (r->stored < r->fetch.count) {
        status = store(r, diag);
        *worked |= status == STATUS_OK;
    }
    if (status != STATUS_OK && backoff_helps(status))
        return status;
    set_error(r, status != STATUS_OK ? diag->message : NULL);
    r->fetched = r->stored < r->fetch.count;
    /* The next fetch returns soon, for another attempt to clear the error. */
    r->fetch.drained &= r->reported;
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
        status = settle(r, worked, diag);
    if (r->fetched || inbox_reader_delay(r) > 0)
        return status;
    if (r->fetch.connector == NULL &&
        inbox_reader_connect(r->options.connectors, r->options.inbox,
                             &r->fetch.connector, diag) != STATUS_OK) {
        set_error(r, diag->message);
        return STATUS_OK;
    }
    r->fetched = true;
    r->stored = 0;
    connector_thread_start(r->thread, run_fetch, &r->fetch);
    return STATUS_OK;
}

bool inbox_reader_is_idle(const struct inbox_reader *r)
{
    return !may_read(r) || r->drained || r->error[0] != '\0';
}

enum status inbox_reader_report(const struct inbox_reader *r, struct diag *diag)
{
    if (r->error[0] == '\0')
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY, "inbox '%s' cannot receive: %s",
                    r->options.inbox->name, r->error);
}
