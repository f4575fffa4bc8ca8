#include "model/tags/tag_values.h"

/* No text is a value of two kinds, so the order of the calls does not matter.
 */
void tag_values_fill_as(enum canonical_kind kind, struct tag *tag,
                        struct arena *arena)
{
    char canonical[CANONICAL_SIZE];

    if (tag->kind != CANONICAL_NONE ||
        !canonical_text(kind, tag->value, canonical))
        return;
    tag->kind = kind;
    tag->canonical = arena_copy(arena, text_of(canonical));
}

void tag_values_fill_for(const struct event_type *type, struct tag *tag,
                         struct arena *arena)
{
    for (size_t i = 0; i < type->ntags; i++)
        if (type->tags[i].form == TAG_VALUE &&
            text_equal(type->tags[i].tag, tag->name))
            tag_values_fill_as(type->tags[i].kind, tag, arena);
}

void tag_values_fill(const struct event_types *types, struct tag *tag,
                     struct arena *arena)
{
    for (size_t i = 0; i < types->count; i++)
        tag_values_fill_for(&types->items[i], tag, arena);
}

bool tag_values_equal(const struct tag *tag, struct text text)
{
    char canonical[CANONICAL_SIZE];

    return canonical_text(tag->kind, text, canonical) &&
           text_equal(tag->canonical, text_of(canonical));
}
