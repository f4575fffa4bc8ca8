#include "app/deploy/facts/own_code.h"

#include "model/manifest_list.h"

enum { OWN_VERSION, VERSION, CODE, PARTS };

const char *own_code_entry(const struct declaration *d, struct arena *arena)
{
    const struct text parts[PARTS] = {
        [OWN_VERSION] = text_of(d->own_version),
        [VERSION] = text_of(d->version),
        [CODE] = text_of(d->fingerprint.part[FINGERPRINT_CODE])};
    struct buffer list = BUFFER_EMPTY;
    const char *entry;

    if (d->own_version[0] == '\0')
        return NULL;
    manifest_list_write(parts, PARTS, &list);
    entry = arena_string(arena, buffer_text(&list));
    buffer_free(&list);
    return entry;
}

static const struct text *
read_same(const char *entry, const struct declaration *d, struct arena *arena)
{
    size_t count;
    const struct text *parts = manifest_list_read(entry, arena, &count);

    return count == PARTS &&
                   text_equal(parts[OWN_VERSION], text_of(d->own_version))
               ? parts
               : NULL;
}

const char *own_code_version(const char *entry, const struct declaration *d,
                             struct arena *arena)
{
    const struct text *parts = read_same(entry, d, arena);

    return parts != NULL ? parts[VERSION].data : NULL;
}

bool own_code_explains(const char *entry, const struct declaration *d,
                       const struct stored_fingerprint *stored,
                       struct arena *arena)
{
    const struct text *parts = read_same(entry, d, arena);
    struct fingerprint former = d->fingerprint;

    if (parts == NULL || parts[CODE].len > FINGERPRINT_PART_MAX ||
        fingerprint_compare(stored, &former).verdict != FINGERPRINT_OLDER_CODE)
        return false;
    memcpy(former.part[FINGERPRINT_CODE], parts[CODE].data,
           parts[CODE].len + 1);
    return fingerprint_compare(stored, &former).verdict == FINGERPRINT_EQUAL;
}
