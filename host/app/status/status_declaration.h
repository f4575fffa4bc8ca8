/*
 * Status declaration -- describes how a declaration differs from the one that
 * built the read models, and what to do about it. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_DECLARATION_H
#define HOST_APP_STATUS_STATUS_DECLARATION_H

#include "app/status/status.h"
#include "base/buffer.h"

/**
 * Appends the text that follows "... is halted since ...
 * (DECLARATION_CHANGED)".
 */
void status_declaration_halted(const struct status_consumer *consumer,
                               struct buffer *sentence);

/** Appends the warning for FORECAST_HALT. */
void status_declaration_warn(const struct status_consumer *consumer,
                             struct buffer *sentence);

/** Appends an informational note, if there is one. */
void status_declaration_note(const struct status_consumer *consumer,
                             struct buffer *sentence);

#endif
