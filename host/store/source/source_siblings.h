/*
 * Source siblings -- finds an event table of a Moontide store that the source's
 * `table` omits. Its rows would look like gaps, and consumers would skip them.
 * A store does not record its tables, so the catalog and the positions decide.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_SIBLINGS_H
#define HOST_STORE_SOURCE_SOURCE_SIBLINGS_H

#include "store/source/source_table.h"

/** Appends the name of one omitted table that has a position up to `upto`.
 * Appends nothing if there is none, or if the source is no Moontide store. */
enum status source_siblings_find(struct source_table *table, int64_t upto,
                                 struct buffer *name,
                                 struct diag *diag) MUST_CHECK;

/** Call it before the mark moves from `after` to `upto`. CONFIG if a table is
 * omitted. It reads the catalog only at the start and for a range with gaps. */
enum status source_siblings_check(struct source_table *table, int64_t after,
                                  int64_t upto, struct diag *diag) MUST_CHECK;

#endif
