/*
 * Guess budget -- limits the rows that are read ahead in vain. A guess can be
 * wrong, or a handler's statement can drop its rows before they are used.
 *
 * A guess therefore covers about as many units as the rows of recent guesses
 * have served. If each call ends with ctx:execute, that is one unit.
 */
#ifndef HOST_MODEL_EFFECT_GUESS_BUDGET_H
#define HOST_MODEL_EFFECT_GUESS_BUDGET_H

#include <stdbool.h>
#include <stddef.h>

/** Initially zero. It outlives its batches. */
struct guess_budget {
    size_t guesses, hits; /* in this batch */
    bool dropped;         /* this batch has dropped rows before its end */
    bool limited;         /* `units` applies */
    size_t units;
    /* The lookups since rows were last dropped, and their first and last unit.
     */
    size_t lookups, first, last;
};

void guess_budget_begin(struct guess_budget *budget);
/** Call it before the end of the batch drops its rows. */
void guess_budget_finish(struct guess_budget *budget);
void guess_budget_drop(struct guess_budget *budget);

void guess_budget_hit(struct guess_budget *budget, size_t unit);
/** Notes a miss that does not guess. */
void guess_budget_pass(struct guess_budget *budget, size_t unit);
/** Returns the number of units that the guess may cover, which can be zero. */
size_t guess_budget_miss(struct guess_budget *budget, size_t unit);

#endif
