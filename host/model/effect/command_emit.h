/*
 * Command emit -- emits the typed events that a command has returned, as
 * effects of the running call.
 */
#ifndef HOST_MODEL_EFFECT_COMMAND_EMIT_H
#define HOST_MODEL_EFFECT_COMMAND_EMIT_H

#include "model/effect/effects.h"

/**
 * Call it after the command was written, or buffered if it is not
 * `synchronous`. Listeners may dispatch, so the outcome must not be in the
 * memory of these effects' aggregates. `emitter` is an id that each attempt of
 * the command has.
 *
 * After FAILED (with *failure), the running call must be undone. Any other
 * failure is a database error.
 */
enum status command_emit(struct effects *effects, struct handler_sql *sql,
                         const struct uuid *emitter,
                         const struct aggregate_outcome *outcome,
                         struct failure *failure, struct diag *diag) MUST_CHECK;

#endif
