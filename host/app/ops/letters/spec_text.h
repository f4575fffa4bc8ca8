/*
 * Spec text -- writes stored data as Lua literals, with secrets masked.
 */
#ifndef HOST_APP_OPS_LETTERS_SPEC_TEXT_H
#define HOST_APP_OPS_LETTERS_SPEC_TEXT_H

#include "app/config/settings.h"
#include "driver/db/value.h"

/** Set `arena` and zero the rest. */
struct spec_text {
    struct arena *arena;
    struct text *secrets;
    size_t nsecrets;
    bool masked; /* a secret was replaced */
};

void spec_text_add_secrets(struct spec_text *spec,
                           const struct settings *settings);

/** Appends `name = value,` between `before` and `after`. Appends nothing if the
 * value is NULL. */
void spec_text_member(struct spec_text *spec, struct buffer *out,
                      const char *before, const char *name,
                      struct db_value value, const char *after);

/** Takes the next string or number off JSON text, which may be invalid.
 * Strings keep their quotes. */
bool spec_text_next_scalar(struct text *rest, struct text *scalar,
                           bool *is_name);

#endif
