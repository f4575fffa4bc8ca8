/*
 * CloudEvent -- translates the JSON format of CloudEvents 1.0 to the fields of
 * store/input/event_record.h.
 */
#ifndef HOST_STORE_INPUT_CLOUD_EVENT_H
#define HOST_STORE_INPUT_CLOUD_EVENT_H

#include "store/input/event_record.h"

/** Whether `json`, which passed json_check, is an object with a
 * `specversion`. */
bool cloud_event_detect(struct text json, struct buffer *scratch);

/** Reads a CloudEvent. Arguments and statuses are as for event_record_read. */
enum status cloud_event_read(enum input_kind kind, struct text json,
                             struct arena *arena, struct buffer *scratch,
                             struct append_event *event,
                             struct diag *diag) MUST_CHECK;

#endif
