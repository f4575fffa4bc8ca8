/*
 * Source inspection -- checks what reading a source assumes about its store. It
 * only reads. `new --from`, `plan`, `status` and hosts report its findings.
 */
#ifndef HOST_SOURCE_SOURCE_INSPECT_H
#define HOST_SOURCE_SOURCE_INSPECT_H

#include "source/source_table.h"

#define SOURCE_FINDING_SIZE 400

enum source_finding {
    SOURCE_FINDING_BLOCKS,   /* writers draw positions in blocks */
    SOURCE_FINDING_NO_INDEX, /* on the position */
    SOURCE_FINDING_ORDER_UNCHECKED,
    SOURCE_FINDING_IGNORED_COLUMN,
    SOURCE_FINDINGS
};

/** A warning for each finding, or "" if it does not apply. */
struct source_findings {
    char text[SOURCE_FINDINGS][SOURCE_FINDING_SIZE];
};

/** CONFIG if readers would certainly skip rows, under any rule for gaps. */
enum status source_inspect(struct source_table *table,
                           struct source_findings *findings,
                           struct diag *diag) MUST_CHECK;

#endif
