/*
 * Declare schedule -- copies the schedules to C, and calls the Lua function
 * that computes their due times.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_SCHEDULE_H
#define HOST_SCRIPT_DECLARE_DECLARE_SCHEDULE_H

#include "script/declare/declare_build.h"

/** Reads the field `schedules` of the table at stack index `at`. */
void declare_schedules(struct declare_build *b, int at);

/** See script_schedule_next. */
enum status declare_schedule_next(struct script_state *state,
                                  const struct schedule_declaration *schedule,
                                  int64_t after, int64_t *next,
                                  struct diag *diag) MUST_CHECK;

#endif
