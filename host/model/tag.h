/*
 * Tag -- a name and a value that an event carries, and the query with which a
 * decision selects events by their tags.
 */
#ifndef HOST_MODEL_TAG_H
#define HOST_MODEL_TAG_H

#include "base/canonical.h"
#include "base/text.h"

/** Numbers and booleans are text here, so 42 and "42" are the same value. */
struct tag {
    struct text name, value;
    /* Unless `kind` is CANONICAL_NONE, the tag is also compared by this text.
     */
    enum canonical_kind kind;
    struct text canonical;
};

/** Whether the index lists the tag under a second text. */
static inline bool tag_has_two_texts(const struct tag *tag)
{
    return tag->kind != CANONICAL_NONE &&
           !text_equal(tag->value, tag->canonical);
}

/** Matches the events that have all of the tags and, if any types are named,
 * one of the types. It has at least one tag. */
struct tag_item {
    struct tag *tags;
    size_t ntags;
    const struct text *types;
    size_t ntypes;
};

/** Matches the events that match any item. */
struct tag_query {
    const struct tag_item *items;
    size_t count;
    struct text args; /* JSON: the arguments that gave these items */
};

static inline bool tag_is_in(const struct tag *tag, const struct tag *list,
                             size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(list[i].name, tag->name) &&
            (text_equal(list[i].value, tag->value) ||
             (tag->kind != CANONICAL_NONE && tag->kind == list[i].kind &&
              text_equal(list[i].canonical, tag->canonical))))
            return true;
    return false;
}

/** Whether `list` has every tag of the item. */
static inline bool tag_item_is_in(const struct tag_item *item,
                                  const struct tag *list, size_t count)
{
    for (size_t i = 0; i < item->ntags; i++)
        if (!tag_is_in(&item->tags[i], list, count))
            return false;
    return true;
}

#endif
