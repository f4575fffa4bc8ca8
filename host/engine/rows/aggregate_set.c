#include "engine/rows/aggregate_set.h"

struct aggregate_set aggregate_set_of(const struct text *names, size_t count)
{
    return (struct aggregate_set){names, count, count == 0};
}

bool aggregate_set_has(struct aggregate_set set, struct text name)
{
    for (size_t i = 0; name.data != NULL && i < set.count; i++)
        if (text_equal(set.names[i], name))
            return !set.except;
    return set.except;
}

bool aggregate_set_is_empty(struct aggregate_set set)
{
    return set.count == 0 && !set.except;
}

struct aggregate_set aggregate_set_both(struct aggregate_set a,
                                        struct aggregate_set b,
                                        struct arena *arena)
{
    struct text *names = arena_alloc(arena,
                                     (a.count + b.count + 1) * sizeof(*names));
    struct aggregate_set both = {names, 0, a.except && b.except};

    for (size_t i = 0; i < a.count + b.count; i++) {
        const struct text name = i < a.count ? a.names[i]
                                             : b.names[i - a.count];

        if (aggregate_set_has(both, name) !=
            (aggregate_set_has(a, name) && aggregate_set_has(b, name)))
            names[both.count++] = name;
    }
    return both;
}

struct aggregate_set aggregate_set_minus(struct aggregate_set a,
                                         struct aggregate_set b,
                                         struct arena *arena)
{
    b.except = !b.except;
    return aggregate_set_both(a, b, arena);
}
