#include "driver/net/module/nats_protocol.h"

#define LINE_MAX_BYTES ((size_t)1 << 20)
#define DIGITS_MAX     18
#define TOKENS_MAX     12

static bool is(struct text text, const char *word)
{
    return text_equal(text, text_of(word));
}

/* Removes the text up to the next separator from `rest`. */
static struct text cut(struct text *rest, char separator)
{
    const char *end = rest->len > 0 ? memchr(rest->data, separator, rest->len)
                                    : NULL;
    struct text part = {rest->data,
                        end != NULL ? (size_t)(end - rest->data) : rest->len};

    if (rest->len > 0) {
        rest->data += part.len + (end != NULL);
        rest->len -= part.len + (end != NULL);
    }
    return part;
}

static bool is_space(char c)
{
    return c == ' ' || c == '\t' || c == '\r';
}

static struct text trim(struct text text)
{
    for (; text.len > 0 && is_space(text.data[0]); text.len--)
        text.data++;
    while (text.len > 0 && is_space(text.data[text.len - 1]))
        text.len--;
    return text;
}

/* Parses a decimal number; returns -1 for any other text. */
static int64_t number(struct text text)
{
    int64_t value = 0;

    if (text.len == 0 || text.len > DIGITS_MAX)
        return -1;
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] < '0' || text.data[i] > '9')
            return -1;
        value = 10 * value + (text.data[i] - '0');
    }
    return value;
}

/* The arguments are: subject, subscription, [reply], [header size], size. */
static enum nats_frame_kind read_message(struct text arguments, bool headers,
                                         struct text rest,
                                         struct nats_frame *frame)
{
    struct text words[5];
    size_t count = 0, least = headers ? 4 : 3;
    int64_t head, size;

    while ((arguments = trim(arguments)).len > 0 && count <= least)
        words[count++] = cut(&arguments, ' ');
    if (count < least || arguments.len > 0)
        return NATS_MALFORMED;
    size = number(words[count - 1]);
    head = headers ? number(words[count - 2]) : 0;
    if (head < 0 || size < head || size > INT32_MAX)
        return NATS_MALFORMED;
    if (rest.len < (size_t)size + 2)
        return NATS_INCOMPLETE;
    frame->subject = words[0];
    frame->reply = count > least ? words[2] : TEXT_NONE;
    frame->headers = (struct text){rest.data, (size_t)head};
    frame->body = (struct text){rest.data + head, (size_t)(size - head)};
    frame->raw.len += (size_t)size + 2;
    return NATS_MESSAGE;
}

struct nats_frame nats_protocol_frame(struct text input)
{
    static const char *const verbs[] = {
        [NATS_INFO] = "INFO", [NATS_PING] = "PING",  [NATS_PONG] = "PONG",
        [NATS_OK] = "+OK",    [NATS_ERROR] = "-ERR",
    };
    struct text rest = input, line = cut(&rest, '\n'), verb;
    struct nats_frame frame = {.kind = NATS_MALFORMED,
                               .raw = {input.data, input.len - rest.len}};

    if (line.len == input.len) {
        if (line.len < LINE_MAX_BYTES)
            frame.kind = NATS_INCOMPLETE;
        return frame;
    }
    verb = trim(cut(&line, ' '));
    frame.body = trim(line);
    if (is(verb, "MSG") || is(verb, "HMSG"))
        frame.kind = read_message(line, verb.data[0] == 'H', rest, &frame);
    for (enum nats_frame_kind kind = NATS_INFO; kind <= NATS_ERROR; kind++)
        if (verbs[kind] != NULL && is(verb, verbs[kind]))
            frame.kind = kind;
    return frame;
}

int nats_protocol_status(struct text headers)
{
    struct text line = trim(cut(&headers, '\n'));
    int64_t code;

    (void)cut(&line, ' ');
    line = trim(line);
    code = number(cut(&line, ' '));
    return code > 0 && code < 1000 ? (int)code : 0;
}

bool nats_protocol_header(struct text *rest, struct wire_header *header)
{
    if (rest->len > 5 && memcmp(rest->data, "NATS/", 5) == 0)
        (void)cut(rest, '\n');
    while (rest->len > 0) {
        struct text line = cut(rest, '\n');

        if (trim(line).len == 0)
            continue;
        /* An indented line continues the value of the header before it. */
        while (rest->len > 0 && (*rest->data == ' ' || *rest->data == '\t'))
            line.len += 1 + cut(rest, '\n').len;
        header->name = trim(cut(&line, ':'));
        header->value = trim(line);
        return true;
    }
    return false;
}

/* $JS.ACK.[DOMAIN.ACCOUNT.]STREAM.CONSUMER.TRIES.SEQUENCE.NUMBER.TIME.WAITING
 */
bool nats_protocol_delivery(struct text reply, struct nats_delivery *out)
{
    struct text tokens[TOKENS_MAX];
    size_t count = 0, at;

    while (reply.len > 0 && count < TOKENS_MAX)
        tokens[count++] = cut(&reply, '.');
    if ((count != 9 && count < 11) || !is(tokens[0], "$JS") ||
        !is(tokens[1], "ACK"))
        return false;
    at = count == 9 ? 5 : 7;
    *out = (struct nats_delivery){number(tokens[at]), number(tokens[at + 1]),
                                  number(tokens[at + 3])};
    return out->sequence > 0 && out->number > 0 && out->waiting >= 0;
}

bool nats_protocol_covers(struct text filter, struct text subject)
{
    while (filter.len > 0 && subject.len > 0) {
        struct text wanted = cut(&filter, '.'), token = cut(&subject, '.');

        if (is(wanted, ">"))
            return true;
        if (is(token, ">") || !(is(wanted, "*") || text_equal(wanted, token)))
            return false;
    }
    return filter.len == 0 && subject.len == 0;
}
