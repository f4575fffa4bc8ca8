#include "app/deploy/facts/changed.h"

#include <string.h>

#include "app/deploy/facts/manifest.h"
#include "engine/rows/fingerprint.h"
#include "script/vm/source_set.h"

static bool differ(const char *a, const char *b)
{
    return !text_equal(text_of(a), text_of(b));
}

static bool continues(const struct declaration *d, const char *name)
{
    for (size_t i = 0; i < d->nrenamed_from; i++)
        if (text_equal(d->renamed_from[i], text_of(name)))
            return true;
    return strcmp(d->name, name) == 0;
}

/* Any handler can read them. */
static bool have_other_settings(const struct script *a, const struct script *b)
{
    return script_is_strict(a) != script_is_strict(b) ||
           !text_equal(script_settings(a)->app, script_settings(b)->app);
}

/* Another file may declare a route's publisher. */
static bool have_other_destinations(const struct declaration *a,
                                    const struct declaration *b)
{
    char first[DIGEST_LEN + 1] = "", second[DIGEST_LEN + 1] = "";

    if (a->publisher != NULL)
        manifest_destination(a->publisher, first);
    if (b->publisher != NULL)
        manifest_destination(b->publisher, second);
    return differ(first, second);
}

enum changed changed_in(const struct script *previous,
                        const struct script *next,
                        const struct declaration *former)
{
    size_t count;
    const struct declaration *list = script_declarations(next, &count);

    for (const struct declaration *d = list; d < list + count; d++) {
        if (!continues(d, former->name))
            continue;
        if (strncmp(d->version, former->version, FINGERPRINT_VERSION_KEY) !=
                0 ||
            differ(d->key_reach, former->key_reach))
            return CHANGED_KEY;
        return differ(d->name, former->name) ||
                       differ(d->version, former->version) ||
                       differ(d->state_reach, former->state_reach) ||
                       have_other_destinations(d, former) ||
                       have_other_settings(previous, next)
                   ? CHANGED_CODE
                   : CHANGED_NOT;
    }
    return CHANGED_CODE;
}
