#include "model/inbox_declaration.h"

#include <string.h>

const struct inbox_declaration *
inbox_declaration_find(const struct inbox_declarations *inboxes,
                       const char *name)
{
    for (size_t i = 0; i < inboxes->count; i++)
        if (strcmp(inboxes->items[i].name, name) == 0)
            return &inboxes->items[i];
    return NULL;
}
