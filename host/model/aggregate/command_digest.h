/*
 * Command digest -- identifies the arguments of a stored command result, so
 * that a strict application can refuse an id that returns with other arguments.
 *
 * The digest is keyed with the command id, so equal arguments of two commands
 * cannot be linked. A reader of the table could still test a guess, so an
 * erasure deletes digests.
 */
#ifndef HOST_MODEL_AGGREGATE_COMMAND_DIGEST_H
#define HOST_MODEL_AGGREGATE_COMMAND_DIGEST_H

#include "base/digest.h"
#include "base/uuid.h"
#include "model/declaration.h"

/** `args` must have passed json_check, and `declared` may be NULL. Arguments
 * that a strict command receives as equal values have the same digest. Stored
 * digests depend on this, so it must not change. */
void command_digest_compute(const struct uuid *id,
                            const struct declaration_field *declared,
                            struct text args, char out[DIGEST_LEN + 1]);

#endif
