#include "store/migration/old_trace.h"

#include "base/hash.h"

#include <ctype.h>
#include <string.h>

int64_t old_trace_hash(const char *reason)
{
    const char *class_end = strstr(reason, ": ");
    const char *end = class_end != NULL ? strstr(class_end + 2, ": ") : NULL;
    const char *line = end;

    if (class_end == NULL)
        return 0;
    while (line != NULL && isdigit((unsigned char)line[-1]))
        line--;
    if (line == end || line[-1] != ':')
        end = class_end;
    return (int64_t)hash_fnv1a64((struct text){reason, (size_t)(end - reason)});
}
