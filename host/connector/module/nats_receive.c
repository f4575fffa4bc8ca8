/*
 * JetStream redelivers an unacknowledged message only after a delay, and sends
 * newer ones meanwhile. To keep the order, a reader holds messages back until
 * it has every unacknowledged one. It checks that after connecting, and when
 * the delivery count shows that a message went to another reader.
 */
#include "connector/module/nats_session.h"

#include <ctype.h>
#include <inttypes.h>

#define ACK_WAIT_NS INT64_C(3000000000)
#define FETCH_MS    250

static natsStatus synchronize(struct jetstream *js)
{
    jsConsumerInfo *info = NULL;
    natsStatus code = js_GetConsumerInfo(
        &info, js->context, js->streams->List[0], js->durable.data, NULL, NULL);
    size_t done = 0;

    if (code != NATS_OK)
        return code;
    /* Messages that another reader has acknowledged must not be counted. */
    while (done < js->held_count &&
           js->held[done].sequence <= info->AckFloor.Stream)
        natsMsg_Destroy(js->held[done++].message);
    js->held_count -= done;
    memmove(js->held, js->held + done, js->held_count * sizeof(*js->held));
    js->recovering = (size_t)info->NumAckPending > js->held_count;
    js->delivered = info->Delivered.Consumer;
    js->waiting = info->NumPending;
    jsConsumerInfo_Destroy(info);
    return NATS_OK;
}

enum status jetstream_subscribe(struct jetstream *js, struct diag *diag)
{
    natsStatus code = natsConnection_JetStream(&js->context, js->connection,
                                               NULL);
    jsOptions filter;
    jsSubOptions options;

    jsOptions_Init(&filter);
    filter.Stream.Info.SubjectsFilter = js->endpoint->destination;
    if (code == NATS_OK)
        code = js_StreamNames(&js->streams, js->context, &filter, NULL);
    if (code == NATS_NOT_FOUND || (code == NATS_OK && js->streams->Count != 1))
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "exactly one JetStream stream must store this subject");
    if (code != NATS_OK)
        return jetstream_status(code, diag);
    for (const char *c = js->endpoint->group; *c != '\0'; c++) {
        if (isalnum((unsigned char)*c) || *c == '-')
            buffer_append_char(&js->durable, *c);
        else
            buffer_printf(&js->durable, "_%02x", (unsigned char)*c);
    }
    jsSubOptions_Init(&options);
    options.Stream = js->streams->List[0];
    options.Config.AckPolicy = js_AckExplicit;
    options.Config.AckWait = ACK_WAIT_NS;
    options.Config.MaxAckPending = JETSTREAM_WINDOW;
    code = js_PullSubscribe(&js->subscription, js->context,
                            js->endpoint->destination, js->durable.data, NULL,
                            &options, NULL);
    return jetstream_status(code == NATS_OK ? synchronize(js) : code, diag);
}

/* Takes *message, or leaves a message there for the caller to destroy. */
static void hold(struct jetstream *js, natsMsg **message, uint64_t sequence)
{
    size_t at = js->held_count;

    while (at > 0 && js->held[at - 1].sequence > sequence)
        at--;
    if (at > 0 && js->held[at - 1].sequence == sequence)
        return;
    if (js->held_count == JETSTREAM_WINDOW) {
        js->recovering = true;
        return;
    }
    memmove(js->held + at + 1, js->held + at,
            (js->held_count++ - at) * sizeof(*js->held));
    js->held[at] = (struct jetstream_held){*message, sequence};
    *message = NULL;
}

static natsStatus fetch(struct jetstream *js, size_t count)
{
    natsMsgList list = {NULL, 0};
    natsStatus code = natsSubscription_Fetch(&list, js->subscription,
                                             (int)count, FETCH_MS, NULL);

    for (int i = 0; code == NATS_OK && i < list.Count; i++) {
        jsMsgMetaData *about = NULL;

        code = natsMsg_GetMetaData(&about, list.Msgs[i]);
        if (code != NATS_OK)
            break;
        if (about->Sequence.Consumer != js->delivered + 1)
            js->recovering = true;
        js->delivered = about->Sequence.Consumer;
        js->waiting = about->NumPending;
        hold(js, &list.Msgs[i], about->Sequence.Stream);
        jsMsgMetaData_Destroy(about);
    }
    natsMsgList_Destroy(&list);
    return code == NATS_TIMEOUT ? NATS_OK : code;
}

/* A fetch waits until it is full, so it asks only for messages that exist. */
static natsStatus fetch_batch(struct jetstream *js, size_t max)
{
    natsStatus code = fetch(js, 1);
    size_t more;

    if (code != NATS_OK || js->held_count == 0)
        return code;
    more = TRANSPORT_RECEIPT_BYTES /
           (jetstream_body(js->held[0].message).len + 1);
    if (max > JETSTREAM_WINDOW)
        max = JETSTREAM_WINDOW;
    if (more >= max)
        more = max - 1;
    if (more > js->waiting)
        more = js->waiting;
    return more > 0 ? fetch(js, more) : NATS_OK;
}

static void give(const struct jetstream_held *held,
                 struct transport_receipt *receipt)
{
    const char **names = NULL, *value;
    char position[24];
    int count = 0;

    (void)snprintf(position, sizeof(position), "%" PRIu64, held->sequence);
    transport_add_message(receipt, TEXT_NONE, jetstream_body(held->message),
                          text_of(position));
    transport_add_header(receipt, TEXT_LITERAL("nats-subject"),
                         text_of(natsMsg_GetSubject(held->message)));
    if (natsMsgHeader_Keys(held->message, &names, &count) != NATS_OK)
        return;
    for (int i = 0; i < count; i++)
        if (natsMsgHeader_Get(held->message, names[i], &value) == NATS_OK)
            transport_add_header(receipt, text_of(names[i]), text_of(value));
    free((void *)names);
}

enum status jetstream_receive(void *session, struct transport_receipt *receipt,
                              struct diag *diag)
{
    struct jetstream *js = session;
    natsStatus code = NATS_OK;
    bool late = false;

    while (code == NATS_OK && !late &&
           (js->recovering || js->held_count == 0)) {
        code = js->recovering ? fetch(js, JETSTREAM_WINDOW)
                              : fetch_batch(js, receipt->max);
        late = transport_left_ms(js->endpoint, receipt->deadline) == 0;
        /* When idle, this also detects a consumer that was deleted. */
        if (code == NATS_OK &&
            (js->recovering || (late && js->held_count == 0)))
            code = synchronize(js);
    }
    js->given = 0;
    while (!js->recovering && js->given < js->held_count &&
           transport_has_room(receipt))
        give(&js->held[js->given++], receipt);
    receipt->catching_up = js->recovering || js->waiting > 0;
    return jetstream_status(code, diag);
}

enum status jetstream_acknowledge(void *session, int64_t deadline,
                                  struct diag *diag)
{
    struct jetstream *js = session;
    natsStatus code = NATS_OK;
    jsOptions options;

    jsOptions_Init(&options);
    options.Wait = transport_left_ms(js->endpoint, deadline) + 1L;
    for (size_t i = 0; i < js->given; i++) {
        natsMsg *message = js->held[i].message;

        if (code == NATS_OK)
            code = i + 1 < js->given ? natsMsg_Ack(message, NULL)
                                     : natsMsg_AckSync(message, &options, NULL);
        natsMsg_Destroy(message);
    }
    js->held_count -= js->given;
    memmove(js->held, js->held + js->given, js->held_count * sizeof(*js->held));
    return jetstream_status(code, diag);
}
