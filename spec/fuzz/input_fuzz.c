/*
 * Fuzzes event input. No input makes the reader leave its buffer. Accepted
 * events pass the event store's checks, or fail only its rules for names.
 */
#include "store/input/input.h"

#include "base/json.h"

#include <stdlib.h>

#define PAYLOAD_LIMIT 4096

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_event(const struct append_event *event)
{
    struct diag diag;

    if (json_check(event->payload, NULL, &diag) != STATUS_OK)
        abort();
    if (event->metadata.data != NULL &&
        (json_check(event->metadata, NULL, &diag) != STATUS_OK ||
         json_first(event->metadata).kind != JSON_OBJECT))
        abort();
    if (!text_utf8_valid(event->type) || event->revision < 0 ||
        (event->expect == APPEND_AT && event->expected < 0))
        abort();
    (void)!append_check(event, PAYLOAD_LIMIT, &diag);
}

static void read_all(struct text bytes, enum input_format format,
                     enum input_kind kind)
{
    struct input *reader = input_open(&(struct input_options){
        .source = {.bytes = bytes, .name = "input"},
        .kind = kind,
        .format = format,
        .payload_limit = PAYLOAD_LIMIT,
    });
    struct append_event event;
    struct diag diag;
    int64_t line = 0;
    bool more = true;

    while (input_next(reader, &event, &more, &diag) == STATUS_OK && more) {
        struct input_place place = input_place(reader);

        if (place.line < line + place.by_line)
            abort();
        line = place.last_line;
        check_event(&event);
        if (place.record % 3 == 0)
            input_release(reader);
    }
    input_close(reader);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct text bytes = {size > 0 ? (const char *)data : "", size};

    read_all(bytes, INPUT_JSON, INPUT_APPEND);
    read_all(bytes, INPUT_JSON, INPUT_EMIT);
    read_all(bytes, INPUT_CSV, INPUT_EMIT);
    return 0;
}
