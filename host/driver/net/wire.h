/*
 * Wire -- a message as a broker or an HTTP request carries it. All of its
 * texts are borrowed, and may hold any bytes when the message was received.
 */
#ifndef HOST_DRIVER_NET_WIRE_H
#define HOST_DRIVER_NET_WIRE_H

#include "base/text.h"

#include <strings.h>

struct wire_header {
    struct text name;
    struct text value;
};

struct wire_message {
    const struct wire_header *headers;
    size_t header_count;
    struct text key; /* Kafka's record key; TEXT_NONE: none */
    struct text body;
    /** Received messages only: the place in the broker, such as "orders/2/41",
     * which is the same in every delivery. TEXT_NONE for RabbitMQ. */
    struct text position;
    /** Set if this is a placeholder for messages that the broker deleted before
     * they were read. The text describes those messages. */
    struct text gap;
    bool tombstone; /* a Kafka record whose value is null */
};

/** The first header with this name in any case, or TEXT_NONE. */
static inline struct text wire_header(const struct wire_message *message,
                                      const char *name)
{
    size_t len = strlen(name);

    for (size_t i = 0; i < message->header_count; i++) {
        const struct wire_header *header = &message->headers[i];

        if (header->name.len == len &&
            strncasecmp(header->name.data, name, len) == 0)
            return header->value;
    }
    return TEXT_NONE;
}

/** The size of the headers, with room for any protocol's framing. */
static inline size_t wire_header_bytes(const struct wire_message *message)
{
    size_t bytes = 0;

    for (size_t i = 0; i < message->header_count; i++)
        bytes += message->headers[i].name.len + message->headers[i].value.len +
                 8;
    return bytes;
}

#endif
