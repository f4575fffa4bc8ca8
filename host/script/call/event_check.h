/*
 * Event check -- applies the declared event types to an event before it is
 * appended: sets its revision and validates its payload.
 */
#ifndef HOST_SCRIPT_CALL_EVENT_CHECK_H
#define HOST_SCRIPT_CALL_EVENT_CHECK_H

#include "script/declare/declare.h"
#include "store/topic/events/append.h"

/**
 * If the event has no revision, gives it the newest revision of its type. If
 * the event has the newest revision, checks its payload against the declared
 * fields. An undeclared type is accepted. See also script/call/event_renamed.h.
 * INVALID: "payload.items[3].price: expected ..., got ...". Must not be called
 * while a handler runs.
 */
enum status event_check(struct script_state *state,
                        const struct declare_set *set,
                        struct append_event *event,
                        struct diag *diag) MUST_CHECK;

/** Checks JSON against a record type. Error paths start with the record's
 * name. */
enum status event_check_record(struct script_state *state,
                               const struct declaration_field *record,
                               struct text json, struct diag *diag) MUST_CHECK;

#endif
