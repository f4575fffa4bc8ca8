/*
 * Source holders -- the mark's rule for positions from a sequence. A
 * transaction that draws a position locks the sequence until it ends. So a gap
 * below a committed position is final once the transactions that held the lock
 * after that position was seen have ended.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_HOLDERS_H
#define HOST_STORE_SOURCE_SOURCE_HOLDERS_H

#include "store/source/source_mark.h"

struct source_sequence {
    int64_t id; /* 0: none was found */
    int64_t increment, cache;
    bool cycles;
    bool guessed; /* only its name connects it with the table */
    bool replica; /* the table is written by replication */
    char name[160];
};

/** Finds the sequence that the source's positions come from. */
enum status source_holders_sequence(struct source_table *table,
                                    struct source_sequence *sequence,
                                    struct diag *diag) MUST_CHECK;

/** CONFIG if the sequence hands out positions out of order. */
enum status source_holders_check_blocks(const struct source_sequence *sequence,
                                        struct diag *diag) MUST_CHECK;

/** Like source_holders_sequence. CONFIG if the rule would be unsafe. */
enum status source_holders_check(struct source_table *table,
                                 struct source_sequence *sequence,
                                 struct diag *diag) MUST_CHECK;

/** Raises mark->released towards the end, and describes a transaction that
 * prevents this in mark->state.blocked. */
enum status source_holders_follow(struct source_mark *mark,
                                  struct source_table *table,
                                  struct diag *diag) MUST_CHECK;

#endif
