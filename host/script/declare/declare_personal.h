/*
 * Declare personal -- copies the `personal` option of an event type to C.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_PERSONAL_H
#define HOST_SCRIPT_DECLARE_DECLARE_PERSONAL_H

#include "model/event_personal.h"
#include "script/declare/declare_build.h"

/** Returns NULL if the event type has no such option. */
const struct event_personal *declare_personal(const struct declare_build *b);

#endif
