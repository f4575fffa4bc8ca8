/*
 * Source inspection -- checks what reading a source assumes about its store. It
 * only reads. `new --from`, `plan`, `status` and hosts report its findings.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_INSPECT_H
#define HOST_STORE_SOURCE_SOURCE_INSPECT_H

#include "store/source/source_table.h"

#define SOURCE_FINDING_SIZE 400

enum source_finding {
    SOURCE_FINDING_BLOCKS,   /* writers draw positions in blocks */
    SOURCE_FINDING_NO_INDEX, /* on the position */
    SOURCE_FINDING_ORDER_UNCHECKED,
    SOURCE_FINDING_IGNORED_COLUMN,
    SOURCE_FINDING_ROW_SECURITY,
    SOURCE_FINDING_RESET, /* the sequence is below the highest position */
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

/** CONFIG if row security has begun to hide rows, because the consumers have
 * relied on the whole table. Sets *saw_all once every row is visible. */
enum status source_inspect_visibility(const struct source_table *table,
                                      const struct source_findings *findings,
                                      bool *saw_all,
                                      struct diag *diag) MUST_CHECK;

/** Findings about a single row that prove no fault. The row is applied. */
enum source_doubt { SOURCE_DOUBT_GAP, SOURCE_DOUBT_ORDER, SOURCE_DOUBTS };

struct source_doubts {
    int64_t at[SOURCE_DOUBTS]; /* a row's position, or 0 */
};

/** Takes the position and one of source_doubt_texts. */
#define SOURCE_DOUBT_FORMAT "the stream of the row at position %lld %s"
extern const char *const source_doubt_texts[SOURCE_DOUBTS];

#endif
