#include "driver/net/module/nats_session.h"

#include "base/module.h"

static enum status jetstream_check(const struct endpoint *e, struct diag *diag)
{
    static const char *const known[] = {"token", "credentials", NULL};
    const char *subject = e->destination;

    if (strpbrk(subject, e->group != NULL ? " \t\r\n\"\\" : " \t\r\n\"\\*>") !=
            NULL ||
        strstr(subject, "..") != NULL || subject[0] == '.' ||
        subject[strlen(subject) - 1] == '.')
        return diag_set(diag, STATUS_CONFIG,
                        "'%s' is not a NATS subject; use words separated by "
                        "dots, with wildcards only in an inbox",
                        subject);
    return transport_check_options(e, known, diag);
}

static enum status jetstream_connect(void *session,
                                     const struct endpoint *endpoint,
                                     int64_t deadline, struct diag *diag)
{
    struct jetstream *js = session;
    enum status status = nats_link_open(&js->link, endpoint, deadline, diag);

    if (status != STATUS_OK || endpoint->group == NULL)
        return status;
    js->recovering = true;
    return jetstream_subscribe(js, clock_monotonic() + CONNECTOR_CONNECT_US,
                               diag);
}

static void jetstream_close(void *session)
{
    struct jetstream *js = session;

    jetstream_release(js);
    nats_link_close(&js->link);
    buffer_free(&js->stream);
    buffer_free(&js->durable);
}

static enum status jetstream_measure(void *session,
                                     struct transport_backlog *backlog,
                                     struct diag *diag)
{
    struct jetstream_consumer consumer;
    enum status status = jetstream_read_consumer(session, &consumer, diag);

    if (status == STATUS_OK)
        backlog->lag = consumer.waiting + consumer.unacknowledged;
    return status;
}

static const struct transport TRANSPORT = {
    .binding = CLOUDEVENT_HEADERS,
    .session_size = sizeof(struct jetstream),
    .check = jetstream_check,
    .connect = jetstream_connect,
    .close = jetstream_close,
    .publish = jetstream_publish,
    .receive = jetstream_receive,
    .acknowledge = jetstream_acknowledge,
    .measure = jetstream_measure,
};
MODULE_EXPORT(TRANSPORT);
