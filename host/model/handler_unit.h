/*
 * Handler unit -- the calls that all kinds of projection share: the key
 * function and the error policy.
 */
#ifndef HOST_MODEL_HANDLER_UNIT_H
#define HOST_MODEL_HANDLER_UNIT_H

#include "engine/core/applier.h"
#include "model/handler.h"

/** Implements applier_ops.keys by calling the key function. */
enum status handler_unit_keys(const struct handler *handler,
                              const struct declaration *declaration,
                              const struct message *message, int attempt,
                              applier_key_fn emit, void *arg,
                              struct failure *failure) MUST_CHECK;

/** Implements applier_ops.on_error by calling the script's on_error. */
enum status handler_unit_on_error(const struct handler *handler,
                                  const struct declaration *declaration,
                                  const struct unit *unit, int failures,
                                  const struct failure *failure,
                                  enum error_policy *policy,
                                  struct failure *refused) MUST_CHECK;

#endif
