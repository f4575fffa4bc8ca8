#include "driver/net/module/nats_session.h"

#include "base/hash.h"
#include "base/json_member.h"

#include <ctype.h>

#define ACK_WAIT_NS        INT64_C(3000000000)
#define CONSUMER_NOT_FOUND 10014 /* a JetStream error code */

struct request {
    struct buffer subject, body;
    /* monotonic time; 0: the default timeout from now */
    int64_t deadline;
    struct json_value reply; /* valid until the link's next read */
};

/* Sends the request and frees its buffers. REFUSED: the reply is an error. */
static enum status call(struct jetstream *js, struct request *r,
                        struct diag *diag)
{
    int64_t token = nats_link_queue(&js->link, buffer_text(&r->subject),
                                    TEXT_NONE, buffer_text(&r->body), true);
    struct nats_frame frame;
    struct json_value error;
    enum status status = jetstream_await(
        js, token,
        r->deadline != 0 ? r->deadline
                         : clock_monotonic() + CONNECTOR_CONNECT_US,
        &frame, diag);

    buffer_free(&r->subject);
    buffer_free(&r->body);
    if (status != STATUS_OK)
        return status;
    if (json_check(frame.body, NULL, NULL) != STATUS_OK)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "JetStream is not enabled or not ready");
    r->reply = json_first(frame.body);
    error = nats_link_member(r->reply, "error");
    if (error.kind == JSON_NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED, "JetStream reports " TEXT_FORMAT,
                    TEXT_ARGS(error.raw));
}

/* Decodes the next element of an array of strings. `rest` starts as the array.
 */
static bool next_string(struct text *rest, struct buffer *out)
{
    const char *quote = rest->len > 0 ? memchr(rest->data, '"', rest->len)
                                      : NULL;
    const char *end = text_end(*rest);
    struct json_value value;

    if (quote == NULL)
        return false;
    value = json_first((struct text){quote, (size_t)(end - quote)});
    buffer_clear(out);
    json_decode_string(value, out);
    rest->data = text_end(value.raw);
    rest->len = (size_t)(end - rest->data);
    return true;
}

static enum status find_stream(struct jetstream *js, int64_t deadline,
                               struct diag *diag)
{
    struct request r = {.deadline = deadline};
    bool first = true;
    struct text names;
    enum status status;

    buffer_append_string(&r.subject, "$JS.API.STREAM.NAMES");
    buffer_append_char(&r.body, '{');
    json_member_string(&r.body, &first, "subject",
                       js->link.endpoint->destination);
    buffer_append_char(&r.body, '}');
    status = call(js, &r, diag);
    if (status != STATUS_OK)
        return status;
    names = nats_link_member(r.reply, "streams").raw;
    if (!next_string(&names, &js->stream) || next_string(&names, &js->stream))
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "exactly one JetStream stream must store this subject");
    return STATUS_OK;
}

static enum status ask_for_consumer(struct jetstream *js, struct request *r,
                                    struct diag *diag)
{
    buffer_printf(&r->subject, "$JS.API.CONSUMER.INFO.%s.%s", js->stream.data,
                  js->durable.data);
    return call(js, r, diag);
}

static enum status create_consumer(struct jetstream *js, struct request *r,
                                   struct diag *diag)
{
    const char *filter = js->link.endpoint->destination;
    bool first = true;

    if (js->link.before_2_9)
        buffer_printf(&r->subject, "$JS.API.CONSUMER.DURABLE.CREATE.%s.%s",
                      js->stream.data, js->durable.data);
    else
        buffer_printf(&r->subject, "$JS.API.CONSUMER.CREATE.%s.%s.%s",
                      js->stream.data, js->durable.data, filter);
    buffer_append_char(&r->body, '{');
    json_member_string(&r->body, &first, "stream_name", js->stream.data);
    buffer_append_string(&r->body, ",\"config\":{\"deliver_policy\":\"all\","
                                   "\"ack_policy\":\"explicit\"");
    json_member_string(&r->body, &first, "durable_name", js->durable.data);
    json_member_string(&r->body, &first, "filter_subject", filter);
    json_member_int64(&r->body, &first, "ack_wait", ACK_WAIT_NS);
    json_member_int64(&r->body, &first, "max_ack_pending", JETSTREAM_WINDOW);
    buffer_append_string(&r->body, "}}");
    return call(js, r, diag);
}

static enum status check_consumer(const struct jetstream *js,
                                  struct json_value config, struct diag *diag)
{
    struct text filter = nats_link_member(config, "filter_subject").raw;
    struct buffer subject = BUFFER_EMPTY;
    const char *wrong = NULL;

    if (next_string(&filter, &subject) &&
        strcmp(buffer_text(&subject).data, js->link.endpoint->destination) != 0)
        wrong = "filter_subject";
    else if (nats_link_member(config, "deliver_subject").kind != JSON_NULL)
        wrong = "deliver_subject";
    else if (!text_equal(nats_link_member(config, "ack_policy").raw,
                         TEXT_LITERAL("\"explicit\"")))
        wrong = "ack_policy";
    else if (nats_link_integer(config, "max_ack_pending") != JETSTREAM_WINDOW)
        wrong = "max_ack_pending";
    buffer_free(&subject);
    if (wrong == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_UNAVAILABLE,
                    "the consumer %s exists with a different %s; delete it, or "
                    "give the inbox another group",
                    js->durable.data, wrong);
}

enum status jetstream_subscribe(struct jetstream *js, int64_t deadline,
                                struct diag *diag)
{
    struct request r = {.deadline = deadline};
    enum status status = find_stream(js, deadline, diag);

    for (const char *c = js->link.endpoint->group; *c != '\0'; c++) {
        if (isalnum((unsigned char)*c) || *c == '-')
            buffer_append_char(&js->durable, *c);
        else
            buffer_printf(&js->durable, "_%02x", (unsigned char)*c);
    }
    if (status != STATUS_OK)
        return status;
    status = ask_for_consumer(js, &r, diag);
    if (status == STATUS_REFUSED &&
        nats_link_integer(r.reply, "error.err_code") == CONSUMER_NOT_FOUND)
        return create_consumer(js, &r, diag);
    if (status != STATUS_OK)
        return status;
    return check_consumer(js, nats_link_member(r.reply, "config"), diag);
}

enum status jetstream_read_consumer(struct jetstream *js,
                                    struct jetstream_consumer *out,
                                    struct diag *diag)
{
    struct request r = {.deadline = 0};
    enum status status = ask_for_consumer(js, &r, diag);

    if (status != STATUS_OK)
        return status;
    *out = (struct jetstream_consumer){
        .deliveries = nats_link_integer(r.reply, "delivered.consumer_seq"),
        .waiting = nats_link_integer(r.reply, "num_pending"),
        .unacknowledged = nats_link_integer(r.reply, "num_ack_pending"),
        .floor = nats_link_integer(r.reply, "ack_floor.stream_seq"),
        .has_history = nats_link_integer(r.reply, "ack_floor.consumer_seq") > 0,
    };
    return STATUS_OK;
}

static bool is_exclusive(const struct jetstream *js, struct json_value config)
{
    struct text subjects = nats_link_member(config, "subjects").raw;
    struct buffer subject = BUFFER_EMPTY;
    bool exclusive = nats_link_integer(config, "max_msgs_per_subject") <= 0 &&
                     nats_link_member(config, "allow_rollup_hdrs").kind !=
                         JSON_TRUE &&
                     nats_link_member(config, "sources").kind == JSON_NULL;

    while (exclusive && next_string(&subjects, &subject))
        exclusive = nats_protocol_covers(
            text_of(js->link.endpoint->destination), buffer_text(&subject));
    buffer_free(&subject);
    return exclusive;
}

enum status jetstream_read_stream(struct jetstream *js,
                                  struct jetstream_stream *out,
                                  struct diag *diag)
{
    struct request r = {.deadline = 0};
    struct json_value config;
    enum status status;

    buffer_printf(&r.subject, "$JS.API.STREAM.INFO.%s", js->stream.data);
    status = call(js, &r, diag);
    if (status != STATUS_OK)
        return status;
    config = nats_link_member(r.reply, "config");
    *out = (struct jetstream_stream){
        .first = nats_link_integer(r.reply, "state.first_seq"),
        .last = nats_link_integer(r.reply, "state.last_seq"),
        .identity = (int64_t)((hash_fnv1a64(buffer_text(&js->stream)) ^
                               hash_fnv1a64(
                                   nats_link_member(r.reply, "created").raw)) >>
                              1),
        .exclusive = is_exclusive(js, config),
        .by_limits = text_equal(nats_link_member(config, "retention").raw,
                                TEXT_LITERAL("\"limits\"")),
    };
    return STATUS_OK;
}
