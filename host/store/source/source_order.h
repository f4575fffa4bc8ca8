/*
 * Source order -- checks a chunk's rows against the sequence numbers of their
 * streams. It looks the streams up in the tables, so the result does not depend
 * on a reader's filter or on where a chunk begins.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_ORDER_H
#define HOST_STORE_SOURCE_SOURCE_ORDER_H

#include "store/source/source_chunk.h"

/** Whether the source has sequence numbers that its own host does not guard. */
bool source_order_applies(const struct source_table *table);
/** Whether an index lets source_order_check look up a stream. */
bool source_order_is_indexed(const struct source_table *table);

/** Returns the row's place in its stream, for struct source_entry. */
struct source_turn source_order_turn(const struct source_row *row,
                                     enum source_role stream);

/** Gives a flaw to each row that provably follows a later row of its stream,
 * and sets chunk->doubts. Without an index, it can miss a later row that is far
 * before the chunk, and gaps. */
enum status source_order_check(struct source_table *table,
                               const struct source_request *request,
                               struct source_chunk *chunk,
                               struct diag *diag) MUST_CHECK;

#endif
