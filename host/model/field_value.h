/*
 * Field value -- converts text to the value of a declared field, validated and
 * normalised for storage. States hold such values as strings
 * (script/value/value.c), and `read --where` receives text.
 */
#ifndef HOST_MODEL_FIELD_VALUE_H
#define HOST_MODEL_FIELD_VALUE_H

#include "base/arena.h"
#include "base/canonical.h"
#include "driver/db/value.h"
#include "model/declaration.h"

#define FIELD_VALUE_TEXT_MAX 255 /* characters in a text column */

/**
 * Converts text to the value of a textual field: text, enum, decimal (padded to
 * the declared scale), date, time (without trailing zeros), timestamp, uuid or
 * bytes (base64). Bytes are copied to `arena`. If the text is invalid, returns
 * false and describes the valid values in *wants.
 */
bool field_value_from_text(const struct declaration_field *field,
                           struct text text, struct arena *arena,
                           struct db_value *value, const char **wants);

/** Describes an enum's values, as in "one of open, closed". Uses the arena. */
const char *field_value_words(const struct declaration_field *field,
                              struct arena *arena);

/**
 * Converts text to a value of any field type, including numbers and booleans.
 * INVALID describes the valid values.
 */
enum status field_value_parse(const struct declaration_field *field,
                              struct text text, struct arena *arena,
                              struct db_value *value,
                              struct diag *diag) MUST_CHECK;

/** The same for an argument or a filter. It also takes 1.0 or 1e0 for an
 * integer up to 2^53, beyond which a payload's number would be rounded. */
enum status field_value_parse_given(const struct declaration_field *field,
                                    struct text text, struct arena *arena,
                                    struct db_value *value,
                                    struct diag *diag) MUST_CHECK;

/** Returns the kind of canonical text that the field's values have. */
enum canonical_kind field_value_kind(const struct declaration_field *field);

/** Returns the most characters that a new value of a text field may have, or 0
 * for any number. */
int field_value_max(const struct declaration_field *field, bool strict);

/** Writes the form in which a strict application receives a time, UUID or
 * decimal. Returns false for other types and for invalid text. */
bool field_value_canonical(const struct declaration_field *field,
                           struct text text, char out[CANONICAL_SIZE]);

#endif
