/*
 * Erasure owners -- whose row is it? A value such as a city also occurs in the
 * rows of other people, so a match alone does not allow a redaction.
 */
#ifndef HOST_ERASURE_ERASURE_OWNERS_H
#define HOST_ERASURE_ERASURE_OWNERS_H

#include "erasure/erasure_work.h"

enum erasure_owner {
    OWNER_UNKNOWN, /* nothing links the row to the subject */
    OWNER_SHARED,  /* other people's data reaches the row too */
    OWNER_SUBJECT,
};

/** Records what a projection's fold has shown about one of its keys. */
void erasure_owners_note(struct erasure_work *work, const char *projection,
                         struct text key, enum erasure_owner owner);

/** The owner of a key or id. `projection` may be NULL. */
enum status erasure_owners_of(struct erasure_work *work, const char *projection,
                              struct text key, enum erasure_owner *owner,
                              struct diag *diag) MUST_CHECK;

/** Whether a column has the name of the subject's tag, and holds its id. */
bool erasure_owners_is(const struct erasure_work *work, const char *column,
                       struct text value);
/** The same for a member of a JSON object. */
bool erasure_owners_named(const struct erasure_work *work, struct text json);

#endif
