#include "engine/core/end_readings.h"

#include <string.h>

/* Always safe, because a later reading only makes a deadline wait longer. */
static void drop(struct end_readings *r, size_t i)
{
    r->count--;
    memmove(r->items + i, r->items + i + 1, (r->count - i) * sizeof(*r->items));
}

static int64_t gap_without(const struct end_readings *r, size_t i)
{
    return r->items[i + 1].at - r->items[i - 1].at;
}

void end_readings_add(struct end_readings *r, struct end_reading reading,
                      int64_t mark)
{
    size_t densest = 1;

    /* The clock may have been set back, or the topic restored. */
    while (r->count > 0 && (r->items[r->count - 1].at >= reading.at ||
                            r->items[r->count - 1].end >= reading.end))
        r->count--;
    r->items[r->count++] = reading;
    while (r->count > 1 && r->items[1].end <= mark)
        drop(r, 0);
    if (r->count < END_READINGS_MAX)
        return;
    for (size_t i = 2; i + 1 < r->count; i++)
        if (gap_without(r, i) < gap_without(r, densest))
            densest = i;
    drop(r, densest);
}

const struct end_reading *end_readings_find(const struct end_readings *r,
                                            int64_t at)
{
    for (size_t i = 0; i < r->count; i++)
        if (r->items[i].at >= at)
            return &r->items[i];
    return NULL;
}
