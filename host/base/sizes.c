#include "base/sizes.h"

static const struct sizes defaults = {
#define X(name, value) .name = (value),
#include "base/sizes.def"
#undef X
};

const struct sizes *const sizes_table = &defaults;
