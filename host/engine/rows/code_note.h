/*
 * Code note -- records that a projection has run with code that differs from
 * its stored fingerprint, so that `status` can still report this after the code
 * is reverted.
 *
 * The note is "+POSITIONS" in the last part of the stored fingerprint's second
 * half, which no version compares. POSITIONS is the sum of the checkpoints when
 * the different code was deployed. Functions that write need a transaction.
 */
#ifndef HOST_ENGINE_ROWS_CODE_NOTE_H
#define HOST_ENGINE_ROWS_CODE_NOTE_H

#include "engine/rows/registry.h"

bool code_note_is_set(struct text stored);

/** Updates the note for a deployment. Deploying code that differs from the
 * stored fingerprint sets the note. Deploying the original code again removes
 * the note, if no checkpoint has moved since. CONFLICT if the row has
 * changed. */
enum status code_note_deploy(struct db *db, struct consumer_row *row,
                             const struct fingerprint *declared,
                             struct diag *diag) MUST_CHECK;

/** Sets a note that only a rebuild removes, if `declared` has other code than
 * the stored fingerprint. For changes that move no checkpoint. */
enum status code_note_keep(struct db *db, struct consumer_row *row,
                           const struct fingerprint *declared,
                           struct diag *diag) MUST_CHECK;

/** Whether two stored fingerprints differ at most in their notes' POSITIONS. */
bool code_note_is_same(struct text a, struct text b);

/** Removes the note, for a rebuild. */
enum status code_note_clear(struct db *db, struct consumer_row *row,
                            struct diag *diag) MUST_CHECK;

#endif
