/*
 * Tag spelling -- how `strict` changes the text of a tag that decisions use.
 * Programs that spell one value differently would miss each other's events.
 *
 * A spelling is a JSON string of words, each between spaces:
 *
 *   timestamp, time, uuid  such values have their canonical text
 *   decimal2               decimals have that number of places
 *   text                   some member is not declared with such a type
 *   derived                a query computes the tag from such a value
 *   other                  only other arguments of its decisions change
 *
 * It is stored as a rule of the type TAG_SPELLING_TYPE.
 */
#ifndef HOST_MODEL_TAGS_TAG_SPELLING_H
#define HOST_MODEL_TAGS_TAG_SPELLING_H

#include "model/tags/tag_rules.h"

#define TAG_SPELLING_TYPE "(strict = true)"

/* Both return a borrowed spelling, which is empty if the tag has none. */
struct text tag_spelling_declared(const struct event_types *types,
                                  struct text tag);
struct text tag_spelling_stored(const struct tag_rules *rules, struct text tag);

/** The spelling of all arguments of an aggregate or decision, in `arena`. */
struct text tag_spelling_of_arguments(const struct declaration *d,
                                      struct arena *arena);

/** Positive if the scripts start to convert the tag or other arguments of its
 * decisions, and negative if they stop. A stored spelling then stays until it
 * is pruned, because its events stay. */
int tag_spelling_trend(const struct tag_rules *rules,
                       const struct event_types *types, struct text tag);

/** Whether `spelling` has every word of `other`. */
bool tag_spelling_covers(struct text spelling, struct text other);

/** Whether a program with this spelling would write the value as it is. */
bool tag_spelling_keeps(struct text spelling, struct text value);

/** REFUSED with the cause REFUSAL_TAGS if the tag is compared as text, and
 * other scripts may have stored its value in another spelling. */
enum status tag_spelling_check(const struct tag_rules *rules,
                               const struct event_types *types,
                               const struct tag *tag,
                               struct diag *diag) MUST_CHECK;

#endif
