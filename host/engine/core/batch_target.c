#include "engine/core/batch_target.h"

#include "base/clock.h"

/* A batch may take at least this many times as long as a batch of one message.
 */
#define FIXED_COSTS 3
#define LONGEST_US  (CLOCK_SECOND / 2)
#define SMOOTHING   8 /* one quick batch does not mean a quick server */

static int64_t next_target(struct batch_target *target, int64_t usual_us,
                           size_t count, int64_t took_us)
{
    int64_t raised;

    if (count == 1)
        target->single_us = took_us < LONGEST_US ? took_us : LONGEST_US;
    else if (took_us < target->single_us)
        target->single_us -= (target->single_us - took_us) / SMOOTHING;
    raised = FIXED_COSTS * target->single_us;
    if (raised > LONGEST_US)
        raised = LONGEST_US;
    return raised > usual_us ? raised : usual_us;
}

size_t batch_target_size(struct batch_target *target, int64_t usual_us,
                         size_t limit, size_t count, int64_t took_us)
{
    int64_t us = next_target(target, usual_us, count, took_us);
    size_t fits = (size_t)((int64_t)count * us / (took_us > 0 ? took_us : 1));

    if (fits < 1)
        fits = 1;
    /* a small, quick batch shows the fixed cost, not the cost per message */
    if (took_us <= us && fits < limit)
        return limit;
    return fits < 2 * limit ? fits : 2 * limit;
}
