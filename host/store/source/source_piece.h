/*
 * Source piece -- reads a long value in several queries. HSQLDB's server
 * closes the connection if one value has more than 65,535 bytes, so its catalog
 * query marks the columns of text and bytes as `unbounded`.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_PIECE_H
#define HOST_STORE_SOURCE_SOURCE_PIECE_H

#include "store/source/source_row.h"
#include "store/source/source_table.h"

/** Appends the expression for a column to table->sql. For an unbounded column,
 * the expression reads only the value's first piece. */
void source_piece_select(struct source_table *table,
                         const struct source_part *part, enum source_role role);

/** Replaces the row's first pieces by the whole values, which are in `arena`.
 * Adds their sizes to *bytes. */
enum status source_piece_complete(struct source_table *table,
                                  const struct source_part *part,
                                  struct source_row *row, struct arena *arena,
                                  size_t *bytes, struct diag *diag) MUST_CHECK;

#endif
