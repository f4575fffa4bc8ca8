#include "erasure/erasure_owners.h"

#include "erasure/erasure_streams.h"

#include <strings.h>

static struct text name_of(struct erasure_work *work, const char *projection,
                           struct text key)
{
    struct buffer name = BUFFER_EMPTY;
    struct text copy;

    buffer_append(&name, projection, strlen(projection) + 1);
    buffer_append_text(&name, key);
    copy = arena_copy(&work->arena, buffer_text(&name));
    buffer_free(&name);
    return copy;
}

void erasure_owners_note(struct erasure_work *work, const char *projection,
                         struct text key, enum erasure_owner owner)
{
    bool added;

    (void)map_put(&work->owners, name_of(work, projection, key), owner, &added);
}

enum status erasure_owners_of(struct erasure_work *work, const char *projection,
                              struct text key, enum erasure_owner *owner,
                              struct diag *diag)
{
    const int64_t noted = projection != NULL
                              ? map_get(&work->owners,
                                        name_of(work, projection, key))
                              : MAP_ABSENT;
    bool own = false;
    enum status status;

    *owner = noted != MAP_ABSENT ? (enum erasure_owner)noted : OWNER_UNKNOWN;
    if (*owner == OWNER_SUBJECT || map_get(&work->links, key) == MAP_ABSENT)
        return STATUS_OK;
    status = erasure_streams_owns(work, key, &own, diag);
    *owner = own ? OWNER_SUBJECT : OWNER_SHARED;
    return status;
}

static bool is_subject(const struct erasure_work *work, struct text value)
{
    return value.data != NULL && event_rewrite_is_subject(work->subject, value);
}

bool erasure_owners_is(const struct erasure_work *work, const char *column,
                       struct text value)
{
    return strcasecmp(column, work->subject->tag.data) == 0 &&
           is_subject(work, value);
}

bool erasure_owners_named(const struct erasure_work *work, struct text json)
{
    struct text raw;

    if (json.data == NULL || !json_find_scalar(json, work->subject->tag, &raw))
        return false;
    if (raw.len >= 2 && raw.data[0] == '"')
        raw = (struct text){raw.data + 1, raw.len - 2};
    return is_subject(work, raw);
}
