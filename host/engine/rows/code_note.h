/*
 * Code note -- records that a projection has run with code that differs from
 * its stored fingerprint, so that `status` can still report this after the code
 * is reverted.
 *
 * The note, CONSUMERS.other_code_at, is the sum of the checkpoints when the
 * different code was deployed. Functions that write need a transaction.
 */
#ifndef HOST_ENGINE_ROWS_CODE_NOTE_H
#define HOST_ENGINE_ROWS_CODE_NOTE_H

#include "engine/rows/registry.h"

/** Sets the note if it is not set, and `declared` has other code than the
 * stored fingerprint. CONFLICT if the row has changed. */
enum status code_note_deploy(struct db *db, struct consumer_row *row,
                             const struct fingerprint *declared,
                             struct diag *diag) MUST_CHECK;

/** Whether the note can be removed: `declared` is the original code, and no
 * checkpoint has moved since the note was set. The answer holds only while the
 * checkpoints are locked. */
enum status code_note_is_unused(struct db *db, const struct consumer_row *row,
                                const struct fingerprint *declared,
                                bool *unused, struct diag *diag) MUST_CHECK;

/** Sets a note that only a rebuild removes, if `declared` has other code than
 * the stored fingerprint. For changes that move no checkpoint. */
enum status code_note_keep(struct db *db, struct consumer_row *row,
                           const struct fingerprint *declared,
                           struct diag *diag) MUST_CHECK;

/** Whether the stored fingerprint is unchanged, except that its note was set or
 * has another sum. A removed note is a change, as after a rebuild. */
bool code_note_is_same(const struct consumer_row *before,
                       const struct consumer_row *now);

/** Removes the note. No other code may commit a batch afterwards. */
enum status code_note_clear(struct db *db, struct consumer_row *row,
                            struct diag *diag) MUST_CHECK;

#endif
