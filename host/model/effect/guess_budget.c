#include "model/effect/guess_budget.h"

#include <stdint.h>

/* A batch may guess this often, and once more for every few hits. */
#define FREE_GUESSES   8
#define HITS_PER_GUESS 4

/* While rows last, a guess covers this multiple of the units served. */
#define GROWTH 3

void guess_budget_begin(struct guess_budget *b)
{
    *b = (struct guess_budget){.limited = b->limited, .units = b->units};
}

void guess_budget_finish(struct guess_budget *b)
{
    if (b->lookups > 0 && b->last > b->first && !b->dropped)
        b->limited = false;
    b->lookups = 0;
}

void guess_budget_drop(struct guess_budget *b)
{
    const size_t served = b->lookups > 1 ? b->last - b->first + 1 : 0;

    if (b->lookups == 0)
        return;
    /* One early statement must not undo a long run. */
    b->units = served > b->units / 2 ? served : b->units / 2;
    b->limited = b->dropped = true;
    b->lookups = 0;
}

void guess_budget_pass(struct guess_budget *b, size_t unit)
{
    if (b->lookups++ == 0 || unit < b->first)
        b->first = unit;
    b->last = unit;
}

void guess_budget_hit(struct guess_budget *b, size_t unit)
{
    guess_budget_pass(b, unit);
    b->hits++;
}

size_t guess_budget_miss(struct guess_budget *b, size_t unit)
{
    size_t units = b->limited ? b->units : SIZE_MAX;

    guess_budget_pass(b, unit);
    if (b->lookups > 1 && units <= GROWTH * (unit - b->first))
        units = GROWTH * (unit - b->first) + 1;
    if (units == 0 || b->guesses >= FREE_GUESSES + b->hits / HITS_PER_GUESS)
        return 0;
    b->guesses++;
    return units;
}
