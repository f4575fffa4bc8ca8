#include "chance.h"

#include <stdlib.h>

/* POSIX specifies this generator, so a seed means the same on every system. */
static unsigned short timing[3], text[3];

static void seed_stream(unsigned short state[3], uint64_t seed)
{
    /* Spreads neighbouring seeds over the whole state. */
    seed *= UINT64_C(0x9e3779b97f4a7c15);
    for (int i = 0; i < 3; i++)
        state[i] = (unsigned short)(seed >> (16 * (i + 1)));
}

void chance_seed(uint64_t seed)
{
    seed_stream(timing, seed);
}

void chance_seed_text(uint64_t seed)
{
    seed_stream(text, ~seed);
}

int chance_below(int64_t limit)
{
    return (int)(nrand48(timing) * limit >> 31);
}

int chance_text_below(int64_t limit)
{
    return (int)(nrand48(text) * limit >> 31);
}

bool chance_one_in(int odds)
{
    return chance_below(odds) == 0;
}

void chance_fill(void *bytes, size_t size)
{
    for (size_t i = 0; i < size; i++)
        ((unsigned char *)bytes)[i] = (unsigned char)chance_below(256);
}
