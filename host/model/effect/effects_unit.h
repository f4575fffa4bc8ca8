/*
 * Effects unit -- shared by all appliers whose handlers cause effects. It
 * checks the events of one call, and writes a batch's effects after the
 * handlers' statements.
 */
#ifndef HOST_MODEL_EFFECT_EFFECTS_UNIT_H
#define HOST_MODEL_EFFECT_EFFECTS_UNIT_H

#include "model/effect/effects.h"
#include "model/handler.h"

/** Checks the events of the current call against the script's event types. Call
 * it after the handler returns, because the check must not run inside a
 * handler. FAILED with *failure. */
enum status effects_unit_check(struct effects *effects,
                               const struct handler *handler,
                               struct failure *failure) MUST_CHECK;

/** Returns the "script:line" of the queued statement with this tag, or "". */
typedef const char *(*effects_where_fn)(void *arg, int64_t tag);

/** Sends the queue. FAILED with *failure: a handler's statement was refused. */
enum status effects_unit_flush(struct db *db, int64_t time_limit,
                               effects_where_fn where_fn, void *arg,
                               struct failure *failure,
                               struct diag *diag) MUST_CHECK;

/**
 * Writes the batch's effects, if any. It sends the handlers' statements first,
 * because only here can a refused one be traced to its handler. FAILED with
 * *failure.
 * `time_limit` bounds the queued statements, in microseconds.
 */
enum status effects_unit_send(struct effects *effects, struct db *db,
                              int64_t time_limit, effects_where_fn where,
                              void *arg, struct failure *failure,
                              struct diag *diag) MUST_CHECK;

#endif
