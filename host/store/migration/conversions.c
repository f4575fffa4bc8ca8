#include "store/migration/conversions.h"

static const struct {
    const char *step;
    conversion_fn *convert;
} CONVERSIONS[] = {
    {"100-saga-steps", convert_saga_steps},
    {NULL, NULL},
};

conversion_fn *conversions_find(const char *step)
{
    size_t i = 0;

    while (CONVERSIONS[i].step != NULL &&
           strcmp(CONVERSIONS[i].step, step) != 0)
        i++;
    return CONVERSIONS[i].convert;
}
