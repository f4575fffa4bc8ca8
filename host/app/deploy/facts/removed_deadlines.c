#include "app/deploy/facts/removed_deadlines.h"

#include "model/saga/saga_declared.h"

static void add(struct removed_deadlines *all, const char *json,
                const struct declaration *d, struct arena *arena)
{
    size_t count;
    const struct text *names = manifest_list_read(json, arena, &count);

    for (size_t i = 0; i < count; i++) {
        if (saga_declared_has_deadline(d, names[i]))
            continue;
        all->names = arena_grow(arena, all->names, all->count,
                                sizeof(*all->names));
        all->names[all->count++] = names[i];
    }
}

struct removed_deadlines removed_deadlines_of(const struct manifest *previous,
                                              const struct declaration *d,

                                              struct arena *arena)
{
    struct removed_deadlines all = {.count = 0};

    add(&all, manifest_get(previous, d->name, SAGA_DECLARED_DEADLINES), d,
        arena);
    all.nearlier = all.count;

    add(&all, manifest_get(previous, d->name, MANIFEST_DEADLINES), d, arena);
    return all;
}
