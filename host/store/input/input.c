#include "store/input/input.h"

#include "base/memory.h"
#include "store/input/cloud_event.h"
#include "store/input/csv_records.h"
#include "store/input/json_records.h"

#include <assert.h>
#include <inttypes.h>

#define RECORD_EXTRA                                                           \
    INT64_C(65536) /* bytes of a record besides its payload                    \
                    */

struct input {
    struct input_options options;
    struct text_stream stream;
    struct json_records json;
    struct csv_records csv;
    struct input_place place;
    struct buffer mapped; /* the map's events for the current record */
    size_t mapped_at;
    struct arena arena;
    struct buffer scratch;
};

struct input *input_open(const struct input_options *options)
{
    struct input *input = mem_alloc(sizeof(*input));

    assert(options->payload_limit >= 0 &&
           options->payload_limit < INT64_MAX - RECORD_EXTRA);
    input->options = *options;
    input->csv.delimiter = options->delimiter;
    text_stream_open(&input->stream, &options->source,
                     (size_t)(options->payload_limit + RECORD_EXTRA));
    return input;
}

void input_close(struct input *input)
{
    if (input == NULL)
        return;
    text_stream_close(&input->stream);
    json_records_free(&input->json);
    csv_records_free(&input->csv);
    buffer_free(&input->mapped);
    buffer_free(&input->scratch);
    arena_free(&input->arena);
    mem_free(input);
}

static enum status next_record(struct input *input, struct text *json,
                               struct diag *diag)
{
    bool csv = input->options.format == INPUT_CSV;
    struct text_record record;
    enum status status;

    do {
        status = csv ? csv_records_next(&input->csv, &input->stream, &record,
                                        diag)
                     : json_records_next(&input->json, &input->stream, &record,
                                         diag);
        *json = record.json;
        if (status == STATUS_OK && json->data == NULL)
            break;
        input->place = (struct input_place){
            .line = record.line,
            .last_line = status == STATUS_OK ? record.last_line : record.line,
            .record = input->place.record + 1,
            .by_line = !csv && !input->json.had_array &&
                       input->options.map == NULL,
        };
    } while (status == STATUS_OK && input->place.record <= input->options.skip);
    return status;
}

static enum status next_mapped(struct input *input, struct text *json,
                               struct diag *diag)
{
    while (!input_in_record(input)) {
        enum status status = next_record(input, json, diag);

        if (status != STATUS_OK || json->data == NULL)
            return status;
        buffer_clear(&input->mapped);
        input->mapped_at = 0;
        status = input->options.map(input->options.map_arg, *json,
                                    input->place.record, &input->mapped, diag);
        if (status != STATUS_OK)
            return status;
    }
    json->data = input->mapped.data + input->mapped_at;
    json->len = strcspn(json->data, "\n");
    input->mapped_at += json->len + 1;
    return STATUS_OK;
}

static void check_columns(const struct input *input)
{
    const struct csv_row *header = &input->csv.header;

    for (size_t i = 0; i < header->count; i++) {
        const char *field = event_record_resembles(
            input->options.kind, header->cells, header->count, i);

        if (field != NULL)
            log_write(input->options.log, LOG_WARN,
                      &(struct log_about){.every = true},
                      "%s:%" PRId64 ": column '" TEXT_FORMAT "' is stored in "
                      "the payload; to set the event's %s, rename the column "
                      "to %s",
                      input->options.source.name, header->line,
                      TEXT_ARGS(header->cells[i]), field, field);
    }
}

static enum status read_event(struct input *input, struct text json,
                              struct append_event *event, struct diag *diag)
{
    const struct input_options *options = &input->options;
    enum status status;

    if (options->format == INPUT_CSV && options->map == NULL) {
        status = event_record_read_row(options->kind, json, &input->arena,
                                       &input->scratch, event, diag);
        if (status == STATUS_OK && input->place.record == options->skip + 1)
            check_columns(input);
        return status;
    }
    status = event_record_read(options->kind, json, &input->arena,
                               &input->scratch, event, diag);
    /* A CloudEvent is never a valid event record, so test for a CloudEvent only
     * after reading the record has failed. */
    if (status != STATUS_OK && cloud_event_detect(json, &input->scratch))
        status = cloud_event_read(options->kind, json, &input->arena,
                                  &input->scratch, event, diag);
    if (status != STATUS_OK && options->map != NULL)
        diag_wrap(diag, "the map function returned an invalid event");
    return status;
}

enum status input_next(struct input *input, struct append_event *event,
                       bool *more, struct diag *diag)
{
    struct text json = TEXT_NONE;
    enum status status = input->options.map != NULL
                             ? next_mapped(input, &json, diag)
                             : next_record(input, &json, diag);

    *more = status == STATUS_OK && json.data != NULL;
    if (*more)
        status = read_event(input, json, event, diag);
    if (status == STATUS_INVALID)
        input_locate(input, input->place, diag);
    return status;
}

bool input_in_record(const struct input *input)
{
    return input->mapped_at < input->mapped.len;
}

struct input_place input_place(const struct input *input)
{
    return input->place;
}

enum status input_locate(const struct input *input, struct input_place place,
                         struct diag *diag)
{
    if (input->json.had_array) /* a whole array may be on one line */
        diag_wrap(diag, "record %" PRId64, place.record);
    return diag_wrap(diag, "%s:%" PRId64, input->options.source.name,
                     place.line);
}

void input_release(struct input *input)
{
    arena_reset(&input->arena);
}

size_t input_held(const struct input *input)
{
    return input->arena.used;
}
