/* Replaces base/sizes.c. The variable TEST_SIZE_NAME lowers the size NAME. */
#include "base/sizes.h"

#include <stdio.h>
#include <stdlib.h>

static struct sizes chosen;

const struct sizes *const sizes_table = &chosen;

static uint32_t read_size(const char *variable, uint32_t most)
{
    const char *text = getenv(variable);
    char *end;
    long value;

    if (text == NULL)
        return most;
    value = strtol(text, &end, 10);
    if (*end != '\0' || value < 1 || value > most) {
        (void)fprintf(stderr, "%s must be from 1 to %u\n", variable, most);
        exit(2);
    }
    return (uint32_t)value;
}

__attribute__((constructor)) static void read_sizes(void)
{
#define X(name, value) chosen.name = read_size("TEST_SIZE_" #name, value);
#include "base/sizes.def"
#undef X
}
