/*
 * Tag changes -- finds a stored event that decisions would miss under new
 * scripts: its tagged member was renamed without an upcast step, or `strict`
 * spells its value differently. Only such a change makes it read events.
 */
#ifndef HOST_APP_TAG_CHANGES_H
#define HOST_APP_TAG_CHANGES_H

#include "model/tags/tag_rules.h"

/** REFUSED if storing the declared rules as `how` would lose an event. The
 * index needs a handler. Only reads, in transactions of its own. With
 * index->brief, it reads only one page of each type. */
enum status tag_changes_check(const struct tag_index *index,
                              const struct tag_rules *stored,
                              enum tag_change how,
                              struct diag *diag) MUST_CHECK;

/** The same for an aggregate or decision whose arguments get a spelling:
 * REFUSED if it applies an event without `fields` that has a value in another
 * one. */
enum status tag_changes_check_undeclared(const struct tag_index *index,
                                         const struct declaration *d,
                                         struct text spelling,
                                         struct diag *diag) MUST_CHECK;

#endif
