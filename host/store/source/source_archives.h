/*
 * Source archives -- the archives of a Moontide store that is read as a source.
 * Its start is the last archived position. Open streams still have their rows
 * below it, and so do the first and last events of archived streams.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_ARCHIVES_H
#define HOST_STORE_SOURCE_SOURCE_ARCHIVES_H

#include "store/source/source_chunk.h"

#define SOURCE_ARCHIVES_SIZE 400

/** Whether the source is a Moontide event store. */
bool source_archives_are_possible(const struct source_declaration *declared);

/** Lists the files for messages. The list is empty if it cannot be read,
 * because a reader that has passed them needs no further privilege. */
enum status source_archives_list(struct source_table *table,
                                 char files[SOURCE_ARCHIVES_SIZE],
                                 struct diag *diag) MUST_CHECK;

/** Leaves the remaining events of archived streams out of the chunk. */
enum status source_archives_skip(struct source_table *table,
                                 struct source_chunk *chunk,
                                 struct diag *diag) MUST_CHECK;

#endif
