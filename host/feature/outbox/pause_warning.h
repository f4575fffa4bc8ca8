/*
 * Pause warning -- names the saga steps that can time out while their commands
 * wait for a paused publisher.
 */
#ifndef HOST_FEATURE_OUTBOX_PAUSE_WARNING_H
#define HOST_FEATURE_OUTBOX_PAUSE_WARNING_H

#include "script/script.h"

/** `out` must be empty, and stays empty if no step is affected or `script` is
 * NULL. */
void pause_warning_write(const struct script *script, const char *publisher,
                         struct buffer *out);

#endif
