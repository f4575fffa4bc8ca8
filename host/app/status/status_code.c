#include "app/status/status_code.h"

#include <string.h>

#define FAMILY "status/"

static const char *const NAMES[] = {
#define NAME_OF_CHANGE(name, word, verdict) "plan/" word,
#define NAME_OF_STATUS(name, word)          FAMILY word,
    CHANGE_MAP(NAME_OF_CHANGE) STATUS_CODE_MAP(NAME_OF_STATUS)
#undef NAME_OF_CHANGE
#undef NAME_OF_STATUS
};

const char *status_code_name(enum status_code code)
{
    return NAMES[code];
}

enum status_code status_code_find(const char *word)
{
    for (size_t i = 0; i < sizeof(NAMES) / sizeof(*NAMES); i++)
        if (strncmp(NAMES[i], FAMILY, strlen(FAMILY)) == 0 &&
            strcmp(NAMES[i] + strlen(FAMILY), word) == 0)
            return (enum status_code)i;
    return CODE_OTHER;
}
