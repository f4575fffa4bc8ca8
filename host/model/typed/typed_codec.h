/*
 * Typed codec -- converts a JSON payload to the rows of its layout and back.
 * Both directions validate, and INVALID names the path of the value.
 */
#ifndef HOST_MODEL_TYPED_TYPED_CODEC_H
#define HOST_MODEL_TYPED_TYPED_CODEC_H

#include "driver/db/value.h"
#include "model/typed/typed_layout.h"

/** The rows of one event in one table. */
struct typed_rows {
    struct db_value *values; /* row by row */
    size_t count;
    size_t next; /* the decoder's cursor */
};

/** One empty typed_rows per table. */
struct typed_rows *typed_rows_new(const struct typed_layout *layout,
                                  struct arena *arena);
/** Adds a row of NULLs. Earlier rows of the table may move. */
struct db_value *typed_rows_add(struct typed_rows *rows,
                                const struct typed_table *table,
                                struct arena *arena);

/** `payload` must have passed json_check. The caller fills TYPED_ID and the
 * leading columns of the event's row. */
enum status typed_encode(const struct typed_layout *layout, struct text payload,
                         bool strict, struct arena *arena,
                         struct typed_rows *rows, struct diag *diag) MUST_CHECK;

/** Converts the rows to canonical JSON, in `arena`: equal values have equal
 * bytes. */
enum status typed_decode(const struct typed_layout *layout,
                         struct typed_rows *rows, struct arena *arena,
                         struct text *payload, struct diag *diag) MUST_CHECK;

#endif
