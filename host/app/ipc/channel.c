#include "app/ipc/channel.h"

#include "store/topic/high_water_mark.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <sys/socket.h>

/* The limits of one message type. */
struct channel_rule {
    enum channel_type type;
    enum channel_side from;
    int64_t min, max; /* bounds of the message's number */
    size_t text_max;
    bool binary; /* the text need not be UTF-8 */
};

static const struct channel_rule rules[] = {
    {CHANNEL_READY, CHANNEL_WORKER, 0, 0, 4096, false},
    {CHANNEL_FAILED, CHANNEL_WORKER, STATUS_STOPPED, STATUS_CONFLICT,
     DIAG_MESSAGE_SIZE, false},
    {CHANNEL_STOPPED, CHANNEL_WORKER, 0, 0, 0, false},
    {CHANNEL_RELEASE, CHANNEL_WORKER, 0, 0, sizeof(struct channel_report),
     true},
    {CHANNEL_OUTCOME, CHANNEL_WORKER, STATUS_STOPPED, STATUS_OK,
     CHANNEL_TEXT_MAX, false},
    {CHANNEL_LOADED, CHANNEL_WORKER, 0, 0, 0, false},
    {CHANNEL_ERROR, CHANNEL_WORKER, STATUS_STOPPED, STATUS_CONFLICT,
     DIAG_MESSAGE_SIZE, false},
    {CHANNEL_WELL, CHANNEL_WORKER, 0, 0, 0, false},
    {CHANNEL_WROTE, CHANNEL_WORKER, 0, HIGH_WATER_MARK_ALL, 0, false},
    {CHANNEL_STOP, CHANNEL_SUPERVISOR, 0, 0, 0, false},
    {CHANNEL_WAKE, CHANNEL_SUPERVISOR, 0, HIGH_WATER_MARK_ALL, 0, false},
    {CHANNEL_POLL, CHANNEL_SUPERVISOR, 0, 0, 0, false},
    {CHANNEL_HAD, CHANNEL_SUPERVISOR, 0, 0, CHANNEL_BUNDLE_MAX, true},
    {CHANNEL_NOTE, CHANNEL_SUPERVISOR, 0, 1, DIAG_MESSAGE_SIZE, false},
    {CHANNEL_FILES, CHANNEL_SUPERVISOR, -1, INT64_MAX, CHANNEL_BUNDLE_MAX,
     true},
    {CHANNEL_RELOAD, CHANNEL_SUPERVISOR, 0, 1, CHANNEL_BUNDLE_MAX, true},
};

static const struct channel_rule *rule_of(int type)
{
    for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++) {
        if ((int)rules[i].type == type)
            return &rules[i];
    }
    return NULL;
}

/* --- integers ------------------------------------------------------------ */

static void put_integer(struct buffer *out, uint64_t value, int bytes)
{
    for (int i = 0; i < bytes; i++)
        buffer_append_char(out, (char)(value >> 8 * i & 0xff));
}

static uint64_t get_integer(const char *at, int bytes)
{
    uint64_t value = 0;

    for (int i = 0; i < bytes; i++)
        value |= (uint64_t)(unsigned char)at[i] << 8 * i;
    return value;
}

/* --- writing ------------------------------------------------------------- */

void channel_write(struct buffer *out, const struct channel_message *message)
{
    const struct channel_rule *rule = rule_of((int)message->type);
    struct text text = message->text;

    assert(rule != NULL);
    assert(message->number >= rule->min && message->number <= rule->max);
    if (text.len > rule->text_max)
        text.len = text_utf8_prefix(text, rule->text_max);
    put_integer(out, CHANNEL_BODY_MIN + text.len, CHANNEL_HEAD);
    buffer_append_char(out, (char)message->type);
    put_integer(out, (uint64_t)message->number, 8);
    buffer_append_text(out, text);
}

static enum status wait_for_room(int fd, struct diag *diag)
{
    struct pollfd ask = {.fd = fd, .events = POLLOUT};

    if (poll(&ask, 1, -1) < 0 && errno != EINTR)
        return diag_set(diag, STATUS_LOST, "cannot wait for a channel: %s",
                        strerror(errno));
    return STATUS_OK;
}

enum status channel_send(int fd, const struct channel_message *message,
                         struct diag *diag)
{
    struct buffer frame = BUFFER_EMPTY;
    enum status status = STATUS_OK;
    size_t sent = 0;

    channel_write(&frame, message);
    while (status == STATUS_OK && sent < frame.len) {
        ssize_t n = send(fd, frame.data + sent, frame.len - sent,
                         MSG_NOSIGNAL | MSG_DONTWAIT);

        if (n >= 0)
            sent += (size_t)n;
        else if (errno == EAGAIN || errno == EWOULDBLOCK)
            status = wait_for_room(fd, diag);
        else if (errno != EINTR)
            status = diag_set(diag, STATUS_LOST,
                              "the other side of a channel has closed: %s",
                              strerror(errno));
    }
    buffer_free(&frame);
    return status;
}

/* A Unix socket takes such a short frame whole or not at all. */
void channel_hint(int fd, enum channel_type type, int64_t number)
{
    struct buffer frame = BUFFER_EMPTY;

    channel_write(&frame, &(struct channel_message){type, number, TEXT_NONE});
    (void)send(fd, frame.data, frame.len, MSG_NOSIGNAL | MSG_DONTWAIT);
    buffer_free(&frame);
}

/* --- reading ------------------------------------------------------------- */

void channel_reader_add(struct channel_reader *reader, const void *bytes,
                        size_t len)
{
    struct buffer *kept = &reader->bytes;

    if (reader->start > 0) {
        memmove(kept->data, kept->data + reader->start,
                kept->len - reader->start);
        kept->len -= reader->start;
        reader->start = 0;
    }
    buffer_append(kept, bytes, len);
}

static enum status read_body(const char *body, size_t len,
                             enum channel_side from,
                             struct channel_message *message, struct diag *diag)
{
    int type = (unsigned char)body[0];
    int64_t number = (int64_t)get_integer(body + 1, 8);
    struct text text = {body + CHANNEL_BODY_MIN, len - CHANNEL_BODY_MIN};
    const struct channel_rule *rule = rule_of(type);

    if (rule == NULL || rule->from != from)
        return diag_set(diag, STATUS_INVALID, "a message of unexpected type %d",
                        type);
    if (number < rule->min || number > rule->max)
        return diag_set(diag, STATUS_INVALID,
                        "a message of type %d with the number %lld, which is "
                        "outside %lld to %lld",
                        type, (long long)number, (long long)rule->min,
                        (long long)rule->max);
    if (text.len > rule->text_max)
        return diag_set(
            diag, STATUS_INVALID,
            "a message of type %d with %zu bytes of text, where %zu "
            "are allowed",
            type, text.len, rule->text_max);
    if (!rule->binary && !text_utf8_valid(text))
        return diag_set(diag, STATUS_INVALID,
                        "a message of type %d whose text is not UTF-8", type);
    *message = (struct channel_message){rule->type, number, text};
    return STATUS_OK;
}

enum status channel_reader_next(struct channel_reader *reader,
                                enum channel_side from,
                                struct channel_message *message, bool *found,
                                struct diag *diag)
{
    const size_t text_max = from == CHANNEL_WORKER ? CHANNEL_TEXT_MAX
                                                   : CHANNEL_BUNDLE_MAX;
    size_t left = reader->bytes.len - reader->start;
    const char *at;
    size_t len;

    *found = false;
    if (left < CHANNEL_HEAD)
        return STATUS_OK;
    at = reader->bytes.data + reader->start;
    len = (size_t)get_integer(at, CHANNEL_HEAD);
    if (len < CHANNEL_BODY_MIN || len > CHANNEL_BODY_MIN + text_max)
        return diag_set(diag, STATUS_INVALID, "a message of %zu bytes", len);
    if (left - CHANNEL_HEAD < len)
        return STATUS_OK;
    reader->start += CHANNEL_HEAD + len;
    *found = true;
    return read_body(at + CHANNEL_HEAD, len, from, message, diag);
}

void channel_reader_free(struct channel_reader *reader)
{
    buffer_free(&reader->bytes);
    reader->start = 0;
}

/* --- texts --------------------------------------------------------------- */

void channel_add_field(struct buffer *text, struct text field)
{
    buffer_append_text(text, field);
    buffer_append_char(text, '\0');
}

struct text channel_field(struct text *rest)
{
    const struct text field = {
        rest->data, rest->len > 0 ? strnlen(rest->data, rest->len) : 0};
    const size_t taken = field.len < rest->len ? field.len + 1 : field.len;

    if (taken > 0)
        *rest = (struct text){rest->data + taken, rest->len - taken};
    return field;
}

#define TERMINATE(array) ((array)[sizeof(array) - 1] = '\0')

void channel_report_read(struct text text, struct channel_report *report)
{
    assert(text.len <= sizeof(*report));
    *report = (struct channel_report){.number = 0};
    memcpy(report, text.data, text.len);
    TERMINATE(report->id);
    TERMINATE(report->offer);
    TERMINATE(report->digest);
    TERMINATE(report->files);
    TERMINATE(report->standby);
    TERMINATE(report->refusal);
    TERMINATE(report->code);
}
