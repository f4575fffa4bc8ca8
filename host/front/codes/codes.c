#include "front/codes/codes.h"

#include <string.h>

#define FAILURE "failure/"

const struct code *codes_find(const char *name)
{
    for (const struct code *code = codes_all; code->name != NULL; code++)
        if (strcmp(code->name, name) == 0)
            return code;
    return NULL;
}

const struct code *codes_of_failure(struct text reason)
{
    for (const struct code *code = codes_all; code->name != NULL; code++) {
        struct text class;

        if (strncmp(code->name, FAILURE, strlen(FAILURE)) != 0)
            continue;
        class = text_of(code->name + strlen(FAILURE));
        if (reason.len > class.len && reason.data[class.len] == ':' &&
            memcmp(reason.data, class.data, class.len) == 0)
            return code;
    }
    return NULL;
}
