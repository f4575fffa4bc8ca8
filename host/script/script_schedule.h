/*
 * Script schedule -- what only a deployment needs to know about a schedule.
 */
#ifndef HOST_SCRIPT_SCRIPT_SCHEDULE_H
#define HOST_SCRIPT_SCRIPT_SCHEDULE_H

#include "script/script.h"

/** The schedule's renamed_from, or NULL. The script owns the name. */
const char *script_schedule_former(const struct script *script,
                                   const struct schedule_declaration *schedule);

#endif
