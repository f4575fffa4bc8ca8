#include "app/deploy/facts/dropped_types.h"

#include "app/deploy/facts/type_change.h"
#include "base/hash.h"

bool dropped_types_by_rollback(const struct release *release,
                               const struct predecessor *former,
                               const struct declaration *d)
{
    for (size_t i = former->nread; i < former->ntypes; i++)
        if (!type_change_handles(d, former->types[i]))
            return true;
    return release_goes_back(release, former->release);
}

struct aggregate_set dropped_types_aggregates(const struct moves *m,
                                              const struct party *p,
                                              struct text type,
                                              const char *source)
{
    struct aggregate_set rest;

    if (type_change_handles(p->d, type) ||
        !scope_has_source(&p->former.scope, source))
        return (struct aggregate_set){.count = 0};
    rest = moves_unmoved(m, p->d, type, source);
    /* Without a move, the returning handler chooses the aggregates. */
    if (rest.count == 0)
        return rest;
    /* A program before 0.6.0 has stored only a digest of the scope. */
    return aggregate_set_both(rest,
                              predecessor_reads_same(&p->former, p->d)
                                  ? scope_declared(p->d, source)
                                  : scope_aggregates(&p->former.scope, source),
                              m->arena);
}

bool dropped_types_include(const struct moves *m, const struct party *p,
                           struct text type)
{
    for (size_t i = 0; i < p->d->nsources; i++)
        if (!aggregate_set_is_empty(
                dropped_types_aggregates(m, p, type, p->d->sources[i])))
            return true;
    return false;
}

struct aggregate_set dropped_types_narrowed(const struct moves *m,
                                            const struct party *p,
                                            struct text type,
                                            const char *source)
{
    const struct scope *was = &p->former.scope;

    if (!was->known || !scope_has_source(was, source) ||
        !moves_keeps(m, p, type) || !dropped_types_was_read(&p->former, type))
        return (struct aggregate_set){.count = 0};
    return aggregate_set_both(aggregate_set_minus(scope_aggregates(was, source),
                                                  scope_declared(p->d, source),
                                                  m->arena),
                              moves_unmoved(m, p->d, type, source), m->arena);
}

bool dropped_types_was_read(const struct predecessor *former, struct text type)
{
    struct predecessor reader = *former;

    reader.ntypes = reader.nread;
    return predecessor_takes(&reader, type);
}

bool dropped_types_range_was_read(const struct predecessor *former,
                                  const struct missed_range *range,
                                  const char *source, struct arena *arena)
{
    const struct aggregate_set read = aggregate_set_both(
        range->aggregates, scope_aggregates(&former->scope, source), arena);

    return dropped_types_was_read(former, range->type) &&
           !(range->narrowed && aggregate_set_is_empty(read));
}

bool dropped_types_only_warns(const struct predecessor *former,
                              const struct missed_range *range,
                              const char *source, struct arena *arena)
{
    /* A program before 0.6.0 widens a handler without closing its range. */
    return range->phase == MISSED_INEXACT ||
           (range->phase == MISSED_OPEN && range->narrowed &&
            dropped_types_range_was_read(former, range, source, arena));
}

static int64_t key_of(const char *version, const char *logic, const char *reach)
{
    const struct text text = {version, FINGERPRINT_VERSION_KEY};
    const uint64_t hash = *logic != '\0' ? hash_fnv1a64(text_of(logic))
                                         : hash_fnv1a64(text) ^
                                               hash_fnv1a64(text_of(
                                                   reach != NULL ? reach : ""));

    return (int64_t)(hash >> 1) | 1; /* never MISSED_STREAM_KEY */
}

int64_t dropped_types_key(const struct declaration *d)
{
    return d->own_key ? key_of(d->version, d->key_logic, d->key_reach)
                      : MISSED_STREAM_KEY;
}

int64_t dropped_types_former_key(const struct predecessor *p)
{
    return p->own_key ? key_of(p->owner.version, p->key_logic, p->key_reach)
                      : MISSED_STREAM_KEY;
}
