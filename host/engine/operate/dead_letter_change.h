/*
 * Dead letter change -- the writes of an operator's transaction: resetting the
 * attempts of dead letters, or replacing them with skips. The messages that
 * wait for a dead letter need no write, because a row is due once nothing
 * blocks it.
 */
#ifndef HOST_ENGINE_OPERATE_DEAD_LETTER_CHANGE_H
#define HOST_ENGINE_OPERATE_DEAD_LETTER_CHANGE_H

#include "engine/operate/operate.h"
#include "engine/rows/dead_letter.h"

/** Sets the rows to FAILED, resets their attempts and makes them due now. */
enum status dead_letters_retry(const struct operate_env *env,
                               const struct letters *letters,
                               struct arena *arena,
                               struct diag *diag) MUST_CHECK;

/**
 * Deletes the rows and records skips for their keys. With `every_key`, it skips
 * the messages for all keys and also deletes their rows for other keys. All
 * dead letters must belong to one consumer and topic. *deleted is the number of
 * deleted rows. REFUSED for a consumer that must apply every message.
 */
enum status dead_letters_skip(const struct operate_env *env,
                              const struct letters *letters, bool every_key,
                              struct arena *arena, int64_t *deleted,
                              struct diag *diag) MUST_CHECK;

#endif
