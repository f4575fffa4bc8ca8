/*
 * Event record -- converts one input record to an event for the event store or
 * the capture topic. It knows nothing about files.
 */
#ifndef HOST_STORE_INPUT_EVENT_RECORD_H
#define HOST_STORE_INPUT_EVENT_RECORD_H

#include "base/arena.h"
#include "base/buffer.h"
#include "store/topic/events/append.h"

/** The fields of a record: those of `append`, or those of `emit`. */
enum input_kind { INPUT_APPEND, INPUT_EMIT };

/** Converts a record to an event. `json` is one validated value without white
 * space around it. The event points into `arena`; `scratch` is overwritten.
 * INVALID gives the cause, without a file name or a line. */
enum status event_record_read(enum input_kind kind, struct text json,
                              struct arena *arena, struct buffer *scratch,
                              struct append_event *event,
                              struct diag *diag) MUST_CHECK;

/** Like event_record_read, for a CSV row (store/input/csv_records.h). Without a
 * payload column, the columns that are not event fields become the payload. */
enum status event_record_read_row(enum input_kind kind, struct text json,
                                  struct arena *arena, struct buffer *scratch,
                                  struct append_event *event,
                                  struct diag *diag) MUST_CHECK;

/** Returns the event field that column `index` of a CSV header resembles, if
 * the column becomes payload but was probably meant to set that field.
 * Otherwise returns NULL. */
const char *event_record_resembles(enum input_kind kind,
                                   const struct text *header, size_t count,
                                   size_t index);

/** Returns `id` itself if it is a UUID, and otherwise a UUIDv5 of `id` and
 * `source`, which may be TEXT_NONE. Repeated imports rely on this result never
 * changing. */
struct uuid event_record_id(struct text source, struct text id);

#endif
