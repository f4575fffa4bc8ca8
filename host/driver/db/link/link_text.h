/*
 * Link text -- converts statements and text to and from the forms that the
 * links transport.
 */
#ifndef HOST_DRIVER_DB_LINK_LINK_TEXT_H
#define HOST_DRIVER_DB_LINK_LINK_TEXT_H

#include "base/arena.h"
#include "base/buffer.h"
#include "driver/db/value.h"

struct link_statement {
    struct buffer sql;
    struct db_value *
        params; /* one for each placeholder, in the order of the placeholders */
    size_t nparams;
};

struct link_syntax {
    bool numbered; /* the placeholders are $1, $2 ... instead of ? */
    bool brackets; /* [NAME] is a quoted name, as in SQL Server */
};

/** Gives each ?N outside quotes a parameter and a placeholder of its own.
 * INVALID if parameter N does not exist. Free *statement even after a failure.
 */
enum status link_text_bind(struct text sql, const struct db_value *params,
                           size_t nparams, struct link_syntax syntax,
                           struct link_statement *statement,
                           struct diag *diag) MUST_CHECK;
void link_statement_free(struct link_statement *statement);

/** Appends text that may contain Java's surrogate pairs as UTF-8. */
void link_text_append_java(struct buffer *out, struct text text);

/** Returns valid UTF-8 as UTF-16 with a terminator. */
uint16_t *link_text_widen(struct arena *arena, struct text text);

#endif
