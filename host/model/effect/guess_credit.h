/*
 * Guess credit -- lets reading ahead grow with its hits. Each aggregate or read
 * model has an account for each event type, because a handler may use one with
 * every event and another with few.
 *
 * Invariant: a row earns four times its bytes when it is used, if it was read
 * ahead or its lookup closely follows another. Rows that are read ahead spend
 * that credit. All reads therefore have at most five times the bytes of the
 * used rows, apart from the initial credit and the last guess.
 *
 * Example: a listener dispatches for every event, to streams of 30 kB. Its
 * reads fetch 1, 6, 25 and then 64 streams. If it dispatches for one event in a
 * hundred, each read fetches one stream.
 */
#ifndef HOST_MODEL_EFFECT_GUESS_CREDIT_H
#define HOST_MODEL_EFFECT_GUESS_CREDIT_H

#include "base/map.h"
#include "model/effect/guess.h"

struct guess_account {
    bool close; /* the latest lookup closely follows another */
    /* private */
    int64_t credit;
    size_t row_bytes;   /* the mean of the latest read; 0: unknown */
    size_t batch, unit; /* of the latest lookup */
};

/** Starts as zero. It outlives its batches. */
struct guess_credit {
    struct map places; /* target and event type -> index in `accounts` */
    struct guess_account *accounts;
    struct arena arena;
    struct buffer key;
    size_t batch;
};

void guess_credit_free(struct guess_credit *credit);
void guess_credit_begin(struct guess_credit *credit);

/** Notes that the running unit looks up a row of an aggregate or a table. The
 * account lives until the next call. */
struct guess_account *guess_credit_lookup(struct guess_credit *credit,
                                          const struct guess_batch *batch,
                                          const char *target);

/** The number of rows that a miss may read, including its own: 1 to `most`. */
size_t guess_credit_rows(const struct guess_account *account, size_t most);
/** Notes the read of a miss. `bytes` and `rows` include its own row. */
void guess_credit_read(struct guess_account *account, size_t own_bytes,
                       size_t bytes, size_t rows);
/** Notes the first use of a row that was read ahead. */
void guess_credit_hit(struct guess_account *account, size_t bytes);

#endif
