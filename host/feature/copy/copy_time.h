/*
 * Copy time -- spells the text of a date or a time of day as a server returns
 * it. SQLite keeps whatever a handler wrote, such as 9:30.
 */
#ifndef HOST_FEATURE_COPY_COPY_TIME_H
#define HOST_FEATURE_COPY_COPY_TIME_H

#include "feature/copy/copy_limit.h"

#define COPY_TIME_SIZE 40

/** Writes the text that a column of COPY_DAY or COPY_CLOCK returns, without
 * trailing zeros in a fraction. False if `text` is no such value. */
bool copy_time_spell(const struct copy_limit *limit, struct text text,
                     char out[COPY_TIME_SIZE]);

/** Whether the texts differ only in trailing zeros of a fraction. */
bool copy_time_same(struct text text, const char *spelled);

#endif
