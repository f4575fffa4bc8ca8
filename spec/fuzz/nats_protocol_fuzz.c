/*
 * Any input is parsed into frames that lie within it, and a frame is parsed the
 * same way whatever follows it.
 */
#include "driver/net/module/nats_protocol.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require_within(struct text part, struct text whole)
{
    if (part.len > 0 &&
        (part.data < whole.data || text_end(part) > text_end(whole)))
        abort();
}

static void read_headers(struct text block)
{
    struct wire_header header;

    (void)nats_protocol_status(block);
    for (struct text rest = block; nats_protocol_header(&rest, &header);) {
        require_within(header.name, block);
        require_within(header.value, block);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct text rest = {(const char *)data, size};
    struct nats_delivery delivery;
    struct nats_frame frame;

    read_headers(rest);
    while ((frame = nats_protocol_frame(rest)).kind > NATS_MALFORMED) {
        struct nats_frame alone = nats_protocol_frame(frame.raw);

        require_within(frame.raw, rest);
        require_within(frame.body, frame.raw);
        if (alone.kind != frame.kind || !text_equal(alone.body, frame.body))
            abort();
        read_headers(frame.headers);
        (void)nats_protocol_delivery(frame.reply, &delivery);
        (void)nats_protocol_covers(frame.subject, frame.reply);
        rest = (struct text){text_end(frame.raw), rest.len - frame.raw.len};
    }
    return 0;
}
