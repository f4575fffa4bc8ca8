/*
 * Tag values -- compares the tags that are declared as timestamps, times, UUIDs
 * or decimals by value. The index lists such an event under its exact text, for
 * scripts that declare no such type, and under its canonical text.
 */
#ifndef HOST_MODEL_TAGS_TAG_VALUES_H
#define HOST_MODEL_TAGS_TAG_VALUES_H

#include "base/arena.h"
#include "model/event_types.h"
#include "model/tag.h"

/** Sets the tag's kind and canonical text, in `arena`, if its value is of that
 * kind. */
void tag_values_fill_as(enum canonical_kind kind, struct tag *tag,
                        struct arena *arena);

/** The same with the kinds that the type has for the tag. */
void tag_values_fill_for(const struct event_type *type, struct tag *tag,
                         struct arena *arena);

/** The same with those of all types. */
void tag_values_fill(const struct event_types *types, struct tag *tag,
                     struct arena *arena);

/** Whether `text` is a spelling of the tag's canonical text. */
bool tag_values_equal(const struct tag *tag, struct text text);

#endif
