/*
 * Creations -- counts how many calls of a command in a row have begun a stream.
 * Such a command is tried on an empty stream, which saves the read. The count
 * affects only speed, because the append checks the stream.
 */
#ifndef HOST_MODEL_AGGREGATE_CREATIONS_H
#define HOST_MODEL_AGGREGATE_CREATIONS_H

#include "model/aggregate/aggregate.h"

struct dispatch;

/** Returns 0 for a command whose stream is always read. */
int64_t creations_in_a_row(const struct aggregates *aggregates,
                           const struct aggregate_command *command);

/** Counts a call, or starts the count again unless it has `created`. */
void creations_note(struct aggregates *aggregates,
                    const struct aggregate_command *command, bool created);

/** Whether the append is refused unless the stream is empty. */
bool creations_is_one(const struct dispatch *d);

#endif
