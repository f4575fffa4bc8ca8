#include "db/search.h"

bool search_matches(const struct search *search, int64_t time,
                    const struct text *fields, size_t count)
{
    if ((search->since != 0 && time < search->since) ||
        (search->until != 0 && time >= search->until))
        return false;
    for (size_t i = 0; search->text != NULL && i < count; i++)
        if (fields[i].data != NULL &&
            memmem(fields[i].data, fields[i].len, search->text,
                   strlen(search->text)) != NULL)
            return true;
    return search->text == NULL;
}

void search_bind(const struct search *search,
                 struct db_value params[SEARCH_PARAMS])
{
    params[0] = db_string(search->text);
    params[1] = search->since != 0 ? db_timestamp(search->since) : db_null();
    params[2] = search->until != 0 ? db_timestamp(search->until) : db_null();
}
