/*
 * Saga note -- the notes (model/effect/effect_note.h) of a saga's steps.
 */
#ifndef HOST_MODEL_SAGA_SAGA_NOTE_H
#define HOST_MODEL_SAGA_SAGA_NOTE_H

#include "model/saga/saga_batch.h"

/** The call's message, a reply of the declared `type`, changed nothing. A
 * reply to a saga of another type gets no note (model/saga/saga_stray.h). */
void saga_note_ignored(struct saga_batch *batch,
                       const struct handler_call *call, struct text type,
                       const char *why);

/** The call's message cannot restart the saga, which is still active. */
void saga_note_start(struct saga_batch *batch, const struct handler_call *call,
                     struct text type);

/** The step's command got no reply in time. `resent` is false if the saga is
 * compensated instead. */
void saga_note_timeout(struct saga_batch *batch,
                       const struct handler_call *call, struct text step,
                       bool resent);

/** A cancellation came too late. `by` is an event type or the operator. */
void saga_note_refusal(struct saga_batch *batch,
                       const struct handler_call *call, struct text by,
                       bool completed);

#endif
