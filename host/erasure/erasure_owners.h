/*
 * Erasure owners -- decides whose data a match is. A value such as a city also
 * occurs in the data of other people, so a match alone allows no redaction.
 *
 * The ids of a row show its owners. A part of its JSON that has a person's id
 * as its name or as a member belongs to that person.
 */
#ifndef HOST_ERASURE_ERASURE_OWNERS_H
#define HOST_ERASURE_ERASURE_OWNERS_H

#include "erasure/erasure_work.h"

/** What is known about one row. */
struct erasure_owners {
    struct erasure_work *work;
    bool own;      /* the subject's data has reached the row */
    bool alone;    /* no other person's data has, unless it is `mixed` */
    bool linked;   /* the subject's data may have reached it */
    bool presumed; /* a value that no namesake explains is the subject's */
    bool mentions; /* its JSON has the subject's id */
    bool mixed;    /* its JSON appears to describe other people too */
    bool *others;  /* by erased value: a namesake has brought it to the row */
};

/** The erased values in one text. Those of namesakes set no flag. */
struct erasure_matches {
    struct text redacted; /* without the subject's values */
    bool own;             /* a value is the subject's */
    bool fixed;   /* it stays, as it names a member or is part of a number */
    bool shared;  /* a value is the subject's or a namesake's */
    bool unknown; /* nothing shows whose a value is */
};

/** Starts with no knowledge. The result lives in the work's arena. */
struct erasure_owners erasure_owners_new(struct erasure_work *work);

/** Adds a key or id of the row. `projection` may be NULL. */
enum status erasure_owners_add_key(struct erasure_owners *owners,
                                   const char *projection, struct text key,
                                   struct diag *diag) MUST_CHECK;
/** Adds a column of the row, if it is JSON. */
void erasure_owners_add_json(struct erasure_owners *owners, struct text text);

/** Judges a column of the row, by its parts if it is JSON. */
struct erasure_matches erasure_owners_match(const struct erasure_owners *owners,
                                            struct text text, bool json);

/** Records that the subject's events reach a key of a projection. Other data of
 * that row has the `shared` values. */
void erasure_owners_note(struct erasure_work *work, const char *projection,
                         struct text key, const struct text *shared,
                         size_t nshared);

/** `tagged`: the member has the name of the subject's tag. */
typedef void (*erasure_id_fn)(void *arg, struct text id, bool tagged);

/** Visits the texts that may name the owner of a part of checked JSON. */
void erasure_owners_ids(const struct erasure_subject *subject, struct text name,
                        struct json_value part, erasure_id_fn fn, void *arg);

/** Whether a column has the name of the subject's tag, and holds its id. */
bool erasure_owners_is(const struct erasure_work *work, const char *column,
                       struct text value);
/** The same for a member of a JSON object. */
bool erasure_owners_named(const struct erasure_work *work, struct text json);

#endif
