/*
 * Input -- streams events from a file or a memory buffer: NDJSON, JSON arrays,
 * pretty-printed objects, CloudEvents and CSV, plain or gzip, in UTF-8 or
 * UTF-16. It never writes; see store/topic/events/append.h and
 * store/topic/events/capture.h.
 */
#ifndef HOST_STORE_INPUT_INPUT_H
#define HOST_STORE_INPUT_INPUT_H

#include "base/log.h"
#include "store/input/event_record.h"
#include "store/input/text_stream.h"

enum input_format { INPUT_JSON, INPUT_CSV };

/** Appends the events of a record to `events`, as lines of compact, valid JSON
 * that each end with a newline. `number` counts records from 1. */
typedef enum status (*input_map_fn)(void *arg, struct text record,
                                    int64_t number, struct buffer *events,
                                    struct diag *diag);

struct input_options {
    struct text_source source;
    enum input_kind kind;
    enum input_format format;
    char delimiter;        /* CSV delimiter; 0: detect it */
    int64_t payload_limit; /* bytes; a whole record may be 64 KiB larger */
    int64_t skip;          /* records to skip at the start */
    input_map_fn map;      /* NULL: each record is an event */
    void *map_arg;
    const struct log *log; /* for warnings; may be NULL */
};

/** The location of the last record that was read. */
struct input_place {
    int64_t line, last_line;
    int64_t record; /* record number, from 1 */
    bool by_line;   /* the input can be split after any record's last line */
};

struct input; /* store/input/input.c */

struct input *input_open(const struct input_options *options);
void input_close(struct input *input); /* NULL is allowed */

/**
 * Reads the next event; *more is false at the end. The event is valid until
 * input_release. Statuses: INVALID with "name:line: cause", and those of
 * text_stream_status and the map. After an error, only close the input.
 */
enum status input_next(struct input *input, struct append_event *event,
                       bool *more, struct diag *diag) MUST_CHECK;

/** Whether the last record read has events that input_next has not returned
 * yet. */
bool input_in_record(const struct input *input);

struct input_place input_place(const struct input *input);

/** Prefixes the error with the input's name and the place. */
enum status input_locate(const struct input *input, struct input_place place,
                         struct diag *diag);

/** Frees the events that were read. */
void input_release(struct input *input);

/** Bytes used by the events read since the last input_release. */
size_t input_held(const struct input *input);

#endif
