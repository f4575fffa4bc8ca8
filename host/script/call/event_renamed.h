/*
 * Event renamed -- keeps an event readable when it is written under the former
 * name of a type. No upcast step runs for the newest revision, so the event
 * would otherwise be stored and then ignored.
 */
#ifndef HOST_SCRIPT_CALL_EVENT_RENAMED_H
#define HOST_SCRIPT_CALL_EVENT_RENAMED_H

#include "script/declare/declare.h"

/** Whether an event at the newest revision of `type` must be read as the
 * previous revision. This is the case if no declaration handles the type and
 * its last upcast step replaces the event with events of other types. */
bool event_renamed(struct script_state *state, const struct declare_set *set,
                   const struct event_type *type, struct text payload);

/** Warns the writer of an event that looks renamed but will not be upcast. */
void event_renamed_warn(struct script_state *state,
                        const struct declare_set *set,
                        const struct event_type *type, struct text payload);

#endif
