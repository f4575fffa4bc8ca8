#include "driver/net/connector.h"

#include "base/memory.h"
#include "base/module.h"
#include "driver/net/connector_thread.h"
#include "driver/net/transport.h"

#define CLOSE_US (3 * CLOCK_SECOND)
/* Covers the calls of a transport that have their own, shorter limits. */
#define GRACE_US (20 * CLOCK_SECOND)

struct connector {
    struct endpoint endpoint;
    const struct transport *transport;
    void *session; /* NULL: not connected */
    bool unacknowledged;
    bool drained;
    int64_t read_through;
    /* `goal_at` is the monotonic time at which a backlog was measured, or 0.
     * That backlog is consumed after `owed` more messages are acknowledged. */
    int64_t goal_at, owed;
    /* number of messages in the last batch, excluding placeholders for deleted
     * ones */
    size_t received;
    bool abandoned; /* a session that never closed still uses the endpoint */
    const char *warning;
    /* The monotonic time by which the running call must return, or 0. */
    _Atomic int64_t due;
    int64_t overdue, overdue_seen_at; /* the owner's last look at `due` */
};

struct closing {
    const struct transport *transport;
    void *session;
};

static enum status choose_transport(struct connector *connector,
                                    struct diag *diag)
{
    const struct endpoint *endpoint = &connector->endpoint;
    const struct transport *transport = &transport_stdout;

    if (endpoint->package != NULL)
        transport = module_load(endpoint->kind, endpoint->package, diag);
    else if (strcmp(endpoint->kind, "http") == 0)
        transport = &transport_http;
    if (transport == NULL)
        return STATUS_CONFIG;
    if (endpoint->group != NULL && transport->receive == NULL)
        return diag_set(diag, STATUS_CONFIG, "the %s connector cannot receive",
                        endpoint->kind);
    connector->transport = transport;
    return transport->check != NULL ? transport->check(endpoint, diag)
                                    : STATUS_OK;
}

enum status connector_open(const struct connector_settings *settings,
                           const struct connector_target *target,
                           struct connector **out, struct diag *diag)
{
    struct connector *connector = mem_alloc(sizeof(*connector));
    enum status status = endpoint_resolve(&connector->endpoint, settings,
                                          target, diag);

    if (status == STATUS_OK)
        status = choose_transport(connector, diag);
    if (status != STATUS_OK)
        connector_close(connector);
    *out = status == STATUS_OK ? connector : NULL;
    return status;
}

static void close_session(void *data)
{
    struct closing *closing = data;

    closing->transport->close(closing->session);
}

/* A library may never return from closing, as librdkafka does after its topic
 * was deleted. Such a session is left to its thread. Returns whether it is
 * closed. */
static bool close_in_time(const struct transport *transport, void *session)
{
    struct closing *closing = mem_alloc(sizeof(*closing));
    struct connector_thread *thread = NULL;

    *closing = (struct closing){transport, session};
    if (connector_thread_open(NULL, NULL, &thread, NULL) == STATUS_OK) {
        connector_thread_start(thread, close_session, closing);
        if (!connector_thread_wait(thread, CLOSE_US))
            return false;
    } else {
        close_session(closing);
    }
    connector_thread_close(thread);
    mem_free(closing);
    return true;
}

static void disconnect(struct connector *connector)
{
    if (connector->session == NULL || connector->transport->close == NULL ||
        close_in_time(connector->transport, connector->session))
        mem_free(connector->session);
    else
        connector->abandoned = true;
    connector->session = NULL;
    connector->unacknowledged = false;
    connector->goal_at = 0;
}

void connector_close(struct connector *connector)
{
    if (connector == NULL)
        return;
    disconnect(connector);
    if (connector->abandoned)
        return;
    arena_free(&connector->endpoint.arena);
    mem_free(connector);
}

void connector_interrupt(struct connector *connector)
{
    connector->endpoint.interrupted = true;
}

static void expect(struct connector *connector, int64_t us)
{
    connector->due = clock_monotonic() + us + GRACE_US;
}

/* A process that was suspended must first let the call return. */
bool connector_is_stuck(struct connector *connector)
{
    const int64_t due = connector->due, now = clock_monotonic();

    if (due == 0 || now < due)
        return false;
    if (connector->overdue != due)
        connector->overdue_seen_at = now;
    connector->overdue = due;
    return now - connector->overdue_seen_at > CLOCK_SECOND;
}

const char *connector_take_warning(struct connector *connector)
{
    const char *warning = connector->warning;

    connector->warning = NULL;
    return warning;
}

static enum status ensure_session(struct connector *connector, int64_t deadline,
                                  struct diag *diag)
{
    int64_t limit = clock_monotonic() + CONNECTOR_CONNECT_US;

    if (connector->endpoint.interrupted)
        return diag_set(diag, STATUS_UNAVAILABLE, "the host is stopping");
    if (connector->session != NULL)
        return STATUS_OK;
    (void)endpoint_renew(&connector->endpoint);
    connector->session = mem_alloc(connector->transport->session_size);
    if (connector->transport->connect(connector->session, &connector->endpoint,
                                      deadline < limit ? deadline : limit,
                                      diag) != STATUS_OK)
        return STATUS_UNAVAILABLE;
    return STATUS_OK;
}

static enum status fail(struct connector *connector, struct diag *diag)
{
    const struct endpoint *endpoint = &connector->endpoint;

    disconnect(connector);
    connector->due = 0;
    if (endpoint->servers != NULL)
        diag_wrap(diag, "%s:%s at %s", endpoint->kind, endpoint->destination,
                  endpoint->servers);
    diag->status = STATUS_UNAVAILABLE;
    return STATUS_UNAVAILABLE;
}

static void add_send(const struct connector *connector,
                     struct transport_batch *batch,
                     const struct cloudevent *event,
                     struct connector_result *result)
{
    /* A signature covers only the body, so the attributes must be in it. */
    enum cloudevent_binding binding = connector->endpoint.secret != NULL
                                          ? CLOUDEVENT_STRUCTURED
                                          : connector->transport->binding;
    struct transport_send *send = &batch->sends[batch->count];
    struct diag diag;

    *result = (struct connector_result){.outcome = CONNECTOR_UNTRIED};
    *send = (struct transport_send){.event = event, .result = result};
    batch->outstanding++;
    if (cloudevent_encode(event, binding, batch->arena, &send->wire, &diag) ==
        STATUS_OK)
        batch->count++;
    else
        transport_set_outcome(batch, send, CONNECTOR_REJECTED, diag.message);
}

void connector_publish(struct connector *connector,
                       const struct cloudevent *events, size_t count,
                       int64_t timeout_us, struct arena *arena,
                       struct connector_result *results)
{
    struct transport_batch batch = {
        .sends = arena_alloc(arena, (count + 1) * sizeof(*batch.sends)),
        .deadline = clock_monotonic() + timeout_us,
        .arena = arena,
    };
    enum connector_outcome rest = CONNECTOR_UNTRIED;
    const char *error = "the batch ended before this message was confirmed";
    struct diag diag;
    enum status status;

    for (size_t i = 0; i < count; i++)
        add_send(connector, &batch, &events[i], &results[i]);
    if (batch.count == 0)
        return;
    expect(connector, timeout_us);
    status = ensure_session(connector, batch.deadline, &diag);
    for (size_t i = 0; i < batch.count; i++)
        batch.sends[i].result->unsent = status != STATUS_OK;
    if (status == STATUS_OK)
        status = connector->transport->publish(connector->session, &batch,
                                               &diag);
    if (status != STATUS_OK)
        fail(connector, &diag);
    connector->due = 0;
    if (batch.warning != NULL)
        connector->warning = batch.warning;
    if (status != STATUS_OK && status != STATUS_LIMIT &&
        !connector->endpoint.interrupted) {
        rest = status == STATUS_BUSY ? CONNECTOR_TIMEOUT : CONNECTOR_OUTAGE;
        error = diag.message;
    }
    for (size_t i = 0; batch.outstanding > 0; i++)
        transport_set_outcome(&batch, &batch.sends[i], rest, error);
    /* A webhook refuses its credentials without ending the session. */
    if (batch.sends->result->outcome == CONNECTOR_OUTAGE &&
        endpoint_renew(&connector->endpoint))
        disconnect(connector);
}

bool connector_shares_source(const struct connector *connector)
{
    return connector->transport->shares_source;
}

enum status connector_receive(struct connector *connector,
                              struct connector_batch *batch, int64_t wait_us,
                              struct diag *diag)
{
    struct transport_receipt receipt = {
        .messages = batch->messages,
        .max = batch->max,
        .arena = batch->arena,
        .has_stored = batch->has_stored,
        .stored = batch->stored,
        .stored_count = batch->stored_count,
    };
    int64_t began = clock_monotonic();

    batch->count = batch->cursor_count = 0;
    batch->has_stored = batch->wants_cursors = connector->drained = false;
    expect(connector, wait_us + 4 * CONNECTOR_CONNECT_US);
    /* A new session starts with the unacknowledged messages. */
    if (connector->unacknowledged)
        disconnect(connector);
    if (ensure_session(connector, INT64_MAX, diag) != STATUS_OK)
        return fail(connector, diag);
    receipt.deadline = clock_monotonic() + wait_us;
    if (connector->transport->receive(connector->session, &receipt, diag) !=
        STATUS_OK)
        return fail(connector, diag);
    connector->due = 0;
    if (receipt.restart) {
        disconnect(connector);
        return STATUS_OK;
    }
    batch->count = receipt.count;
    batch->cursors = receipt.cursors;
    batch->cursor_count = receipt.cursor_count;
    batch->wants_cursors = receipt.wants_cursors;
    connector->received = receipt.count - receipt.gaps;
    connector->unacknowledged = receipt.count > 0;
    connector->drained = receipt.count == 0 && !receipt.catching_up &&
                         !receipt.wants_cursors;
    if (connector->drained && !connector_shares_source(connector)) {
        connector->read_through = began;
        connector->goal_at = 0;
    }
    return STATUS_OK;
}

enum status connector_measure(struct connector *connector, int64_t *lag,
                              struct diag *diag)
{
    struct transport_backlog backlog = {.lag = -1,
                                        .reached = connector->owed <= 0};
    int64_t began = clock_monotonic();

    *lag = -1;
    expect(connector, 2 * CONNECTOR_CONNECT_US);
    if (ensure_session(connector, INT64_MAX, diag) != STATUS_OK ||
        connector->transport->measure(connector->session, &backlog, diag) !=
            STATUS_OK)
        return fail(connector, diag);
    connector->due = 0;
    *lag = backlog.lag;
    if (backlog.lag < 0)
        return STATUS_OK;
    if (backlog.reached && connector->goal_at != 0)
        connector->read_through = connector->goal_at;
    if (backlog.reached || connector->goal_at == 0) {
        connector->goal_at = began;
        connector->owed = backlog.lag + backlog.unseen;
    }
    if (backlog.lag + backlog.unseen == 0)
        connector->read_through = connector->goal_at = began;
    return STATUS_OK;
}

int64_t connector_read_through(const struct connector *connector)
{
    return connector->read_through;
}

bool connector_drained(const struct connector *connector)
{
    return connector->drained;
}

enum status connector_acknowledge(struct connector *connector,
                                  int64_t timeout_us, struct diag *diag)
{
    expect(connector, timeout_us + CONNECTOR_CONNECT_US);
    if (connector->unacknowledged &&
        connector->transport->acknowledge(connector->session,
                                          clock_monotonic() + timeout_us,
                                          diag) != STATUS_OK)
        return fail(connector, diag);
    connector->due = 0;
    if (connector->unacknowledged)
        connector->owed -= (int64_t)connector->received;
    connector->unacknowledged = false;
    return STATUS_OK;
}
