/*
 * Upsert value -- predicts how a column treats a value of ctx:upsert. Every
 * predicate is conservative: false means that only the database can tell.
 */
#ifndef HOST_MODEL_SQL_UPSERT_VALUE_H
#define HOST_MODEL_SQL_UPSERT_VALUE_H

#include "driver/db/traits.h"

/** Converts the value to the column's type where that loses nothing. New text
 * is allocated in `arena`. The functions below take converted values. */
void upsert_value_convert(const struct traits_column *column,
                          struct db_value *value, struct arena *arena);

/** Whether the value is a date with a time, with or without a zone. */
bool upsert_value_has_time(const struct db_value *value);

/** Appends the key value's identity: bytes that are equal exactly when the
 * database considers the keys equal. */
bool upsert_value_identify(const struct traits_column *column,
                           const struct db_value *value, struct buffer *out);

/** Whether `value` can be dropped in favour of `next` without hiding an error.
 */
bool upsert_value_replaceable(const struct traits_column *column,
                              const struct db_value *value,
                              const struct db_value *next);

/** Computes *sum. Returns true if adding it to the column has the same result
 * as adding `a` and `b`, in either order. */
bool upsert_value_sum(const struct traits_column *column,
                      const struct db_value *a, const struct db_value *b,
                      struct db_value *sum);

/** Whether the column accepts the value. */
bool upsert_value_fits(const struct traits_column *column,
                       const struct db_value *value);

#endif
