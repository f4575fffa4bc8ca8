/*
 * Effect note -- the notes (base/telemetry/notes.h) of a handler call. Like any
 * effect, a note is undone with its call or batch. It is logged and counted
 * after the commit.
 */
#ifndef HOST_MODEL_EFFECT_EFFECT_NOTE_H
#define HOST_MODEL_EFFECT_EFFECT_NOTE_H

#include "base/telemetry/notes.h"
#include "driver/db/db_on_commit.h"
#include "model/effect/effects.h"

/** Adds a note to the running call. `subject` must be a declared name, never a
 * key. The format gives the sentence for the log. */
void effect_note(struct effects *effects, enum note_kind kind,
                 struct text subject, const char *format, ...)
    PRINTF_LIKE(4, 5);

/** Adds a line to the trace, if there is one; see struct handler_remark. */
void effect_note_remark(struct effects *effects, struct text payload,
                        bool echoed, const char *format, ...) PRINTF_LIKE(4, 5);

/** Adds the due time of a timer to the trace, if there is one. `kind` precedes
 * the name, as in "deadline". */
void effect_note_due(struct effects *effects, const char *kind,
                     struct text name, int64_t due_at);

/** Like db_on_commit, but the call is also cancelled if the running handler is
 * undone. */
void effect_note_call(struct effects *effects, db_on_commit_fn call, void *arg,
                      struct text data);

/** Passes the batch's notes to the open transaction. */
void effect_note_send(struct effects *effects, struct db *db);

#endif
