/*
 * Saga request -- matches replies to the requests of a saga.
 *
 * A request is pending while its deadline exists. The deadline's row has the
 * command id as its id, and the name HANDLER#ID. Both the reply and the timeout
 * delete the row, so only one of them reaches a handler.
 *
 * A command id ends with a digest of the saga's type and id. A late reply is
 * therefore recognized without stored history, and events with any other
 * `command_id` are not affected.
 */
#ifndef HOST_MODEL_SAGA_SAGA_REQUEST_H
#define HOST_MODEL_SAGA_SAGA_REQUEST_H

#include "engine/core/applier.h"
#include "model/handler.h"
#include "model/outgoing.h"

struct saga_batch;

/** Stages `message` as a request of the running call. The caller sets the
 * handler and timeout in `deadline`, and this function fills in the rest.
 * Statuses as for effects_publish. */
enum status saga_request_stage(struct saga_batch *batch,
                               const struct handler_call *call,
                               struct outgoing *message, struct text reply_to,
                               struct handler_deadline *deadline,
                               struct diag *diag) MUST_CHECK;

/** Reads the pending requests that the units reply to. */
enum status saga_request_load(struct saga_batch *batch, struct db *db,
                              const struct unit *units, size_t count,
                              struct diag *diag) MUST_CHECK;

/** Ends the request that the unit replies to, if any, and gives the call its
 * correlation id. Returns false if the unit is a late or repeated reply, which
 * must be ignored. */
bool saga_request_admit(struct saga_batch *batch, size_t slot,
                        const struct unit *unit, struct handler_call *call);

/** The name of a deadline's handler. */
struct text saga_request_handler(const struct deadline *deadline);

#endif
