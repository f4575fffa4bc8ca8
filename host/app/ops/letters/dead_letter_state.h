/*
 * Dead letter state -- selects the rows and streams that a failed message
 * needs. Running the handler on the live database could have effects. The
 * selection therefore uses the names in its script and the values in its
 * message.
 */
#ifndef HOST_APP_OPS_LETTERS_DEAD_LETTER_STATE_H
#define HOST_APP_OPS_LETTERS_DEAD_LETTER_STATE_H

#include "app/ops/letters/spec_text.h"
#include "app/ops/ops.h"
#include "engine/rows/dead_letter.h"

/** Appends the members `message`, `tables` and `events` of a Lua table. The
 * call's arguments `rows` and `table` apply. */
enum status dead_letter_state_write(struct op_call *call,
                                    const struct letter *letter,
                                    struct spec_text *spec,
                                    struct op_notes *notes, struct buffer *out,
                                    struct diag *diag) MUST_CHECK;

#endif
