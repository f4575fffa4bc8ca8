#include "driver/net/transport.h"

#include "base/buffer.h"
#include "base/hash.h"
#include "base/map.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>

#define SLICE_MS  100
#define ERROR_MAX 490

void transport_set_outcome(struct transport_batch *batch,
                           struct transport_send *send,
                           enum connector_outcome outcome, const char *error)
{
    struct text text = text_of(error);
    char *copy;

    if (send->has_outcome)
        return;
    send->has_outcome = true;
    send->result->outcome = outcome;
    batch->outstanding--;
    if (outcome == CONNECTOR_SENT)
        return;
    copy = arena_alloc(batch->arena, ERROR_MAX + sizeof("..."));
    text_clean(text, copy, ERROR_MAX + 1);
    if (text.len > ERROR_MAX)
        strcat(copy, "...");
    send->result->error = copy;
}

int transport_left_ms(const struct endpoint *endpoint, int64_t deadline)
{
    int64_t ms = (deadline - clock_monotonic() + 999) / 1000;

    if (ms <= 0 || endpoint->interrupted)
        return 0;
    return ms > INT_MAX ? INT_MAX : (int)ms;
}

int transport_slice_ms(const struct endpoint *endpoint, int64_t deadline)
{
    int ms = transport_left_ms(endpoint, deadline);

    return ms > SLICE_MS ? SLICE_MS : ms;
}

enum status transport_timeout(struct diag *diag)
{
    return diag_set(diag, STATUS_BUSY, "timed out waiting for an answer");
}

bool transport_has_room(const struct transport_receipt *receipt)
{
    return receipt->count < receipt->max &&
           receipt->bytes < TRANSPORT_RECEIPT_BYTES;
}

static struct text keep(struct transport_receipt *receipt, struct text text)
{
    receipt->bytes += text.len;
    return text.len > 0 ? arena_copy(receipt->arena, text) : TEXT_LITERAL("");
}

void transport_add_message(struct transport_receipt *receipt, struct text key,
                           struct text body)
{
    receipt->messages[receipt->count++] = (struct wire_message){
        .key = arena_copy(receipt->arena, key),
        .body = keep(receipt, body),
    };
}

void transport_add_header(struct transport_receipt *receipt, struct text name,
                          struct text value)
{
    struct wire_message *message = &receipt->messages[receipt->count - 1];
    struct wire_header *headers = arena_grow(
        receipt->arena, (void *)message->headers, message->header_count,
        sizeof(*headers));

    headers[message->header_count].name = keep(receipt, name);
    headers[message->header_count++].value = keep(receipt, value);
    message->headers = headers;
}

void transport_drop_overridden(struct transport_receipt *receipt)
{
    struct wire_message *message = &receipt->messages[receipt->count - 1];
    struct wire_header *headers = (struct wire_header *)message->headers;
    size_t first = message->header_count;
    struct map seen = MAP_EMPTY;

    if (message->header_count < 2)
        return;
    for (size_t i = message->header_count; i-- > 0;) {
        bool added;

        map_put(&seen, headers[i].name, 0, &added);
        if (added)
            headers[--first] = headers[i];
    }
    map_free(&seen);
    message->header_count -= first;
    memmove(headers, headers + first, message->header_count * sizeof(*headers));
}

static void set_position(struct transport_receipt *receipt,
                         const struct connector_cursor *cursor,
                         struct buffer *text)
{
    if (cursor->epoch > 0)
        buffer_printf(text, "@%" PRId64, cursor->epoch);
    receipt->messages[receipt->count - 1].position = arena_copy(
        receipt->arena, buffer_text(text));
    buffer_free(text);
}

void transport_add_position(struct transport_receipt *receipt,
                            const struct connector_cursor *cursor,
                            const char *format, ...)
{
    struct buffer text = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    set_position(receipt, cursor, &text);
}

void transport_add_gap(struct transport_receipt *receipt,
                       const struct connector_cursor *cursor, int64_t count,
                       bool exact, const char *format, ...)
{
    struct buffer place = BUFFER_EMPTY, text = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&place, format, args);
    va_end(args);
    buffer_printf(
        &text, "the broker deleted %s%" PRId64 " unread message%s (%s)",
        exact ? "" : "up to ", count, count == 1 ? "" : "s", place.data);
    transport_add_message(receipt, TEXT_NONE, TEXT_NONE);
    receipt->messages[receipt->count - 1].gap = keep(receipt,
                                                     buffer_text(&text));
    receipt->gaps++;
    set_position(receipt, cursor, &place);
    buffer_free(&text);
}

int64_t transport_proof(const struct transport_receipt *receipt, int64_t salt)
{
    const struct wire_message *message = &receipt->messages[receipt->count - 1];
    uint64_t hash = (uint64_t)salt * 31 + hash_fnv1a64(message->key);

    hash = hash * 31 + hash_fnv1a64(message->body);
    for (size_t i = 0; i < message->header_count; i++)
        hash = hash * 31 + hash_fnv1a64(message->headers[i].value);
    return (int64_t)(hash >> 2) + 1;
}

bool transport_has_cursors(struct transport_receipt *receipt)
{
    receipt->wants_cursors = !receipt->has_stored;
    return receipt->has_stored;
}

const struct connector_cursor *
transport_stored_cursor(const struct transport_receipt *receipt,
                        int32_t partition)
{
    for (size_t i = 0; i < receipt->stored_count; i++)
        if (receipt->stored[i].partition == partition)
            return &receipt->stored[i];
    return NULL;
}

void transport_cursor(struct transport_receipt *receipt,
                      const struct connector_cursor *cursor)
{
    size_t i = 0;
    bool recreated;

    while (i < receipt->cursor_count &&
           receipt->cursors[i].partition != cursor->partition)
        i++;
    recreated = i < receipt->cursor_count && receipt->cursors[i].recreated;
    if (i == receipt->cursor_count)
        receipt->cursors = arena_grow(receipt->arena, receipt->cursors,
                                      receipt->cursor_count++, sizeof(*cursor));
    receipt->cursors[i] = *cursor;
    receipt->cursors[i].recreated |= recreated;
}

static bool is_known(const char *name, const char *const *known)
{
    for (; *known != NULL; known++) {
        size_t len = strlen(*known);

        if (strncmp(name, *known, len) == 0 &&
            (name[len] == '\0') != (name[len - 1] == '.'))
            return true;
    }
    return false;
}

enum status transport_check_options(const struct endpoint *endpoint,
                                    const char *const *known, struct diag *diag)
{
    for (size_t i = 0; i < endpoint->option_count; i++) {
        if (is_known(endpoint->options[i].name, known))
            continue;
        diag_set(diag, STATUS_CONFIG,
                 "brokers.%s has the unknown option '%s'; %s takes username, "
                 "password, tls_ca, tls_cert, tls_key",
                 endpoint->broker, endpoint->options[i].name, endpoint->kind);
        for (; *known != NULL; known++)
            diag_append(diag, ", %.*s", (int)strcspn(*known, "."), *known);
        return STATUS_CONFIG;
    }
    return STATUS_OK;
}

const char *transport_option(const struct endpoint *endpoint, const char *name)
{
    for (size_t i = 0; i < endpoint->option_count; i++)
        if (strcmp(endpoint->options[i].name, name) == 0)
            return endpoint->options[i].value;
    return NULL;
}

enum status transport_count_option(const struct endpoint *endpoint,
                                   const char *name, long max, long *value,
                                   struct diag *diag)
{
    const char *text = transport_option(endpoint, name);
    char *end;

    if (text == NULL)
        return STATUS_OK;
    *value = strtol(text, &end, 10);
    if (*end != '\0' || *value < 1 || *value > max)
        return diag_set(
            diag, STATUS_CONFIG,
            "brokers.%s.options.%s must be an integer from 1 to %ld",
            endpoint->broker, name, max);
    return STATUS_OK;
}
