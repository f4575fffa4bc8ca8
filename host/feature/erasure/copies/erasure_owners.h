/*
 * Erasure owners -- decides whose data a match is. A value such as a city also
 * occurs in the data of other people, so a match alone allows no redaction.
 *
 * A match belongs to the innermost part of the JSON that names a person, or
 * else to the row. It is redacted only if the subject is the sole candidate
 * there, and ignored if a namesake is. Every other match is unclear.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_OWNERS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_OWNERS_H

#include "feature/erasure/erasure_work.h"

/** What is known about one row. */
struct erasure_owners {
    struct erasure_work *work;
    bool own;      /* the subject's data has reached the row */
    bool alone;    /* no other person's data has, unless it is `mixed` */
    bool linked;   /* the subject's data may have reached it */
    bool presumed; /* a value that no namesake explains is the subject's */
    bool mentions; /* its JSON has the subject's id */
    bool mixed;    /* its JSON appears to describe other people too */
    bool foreign;  /* its JSON as a whole names another person */
    bool *others;  /* by erased value: a namesake has brought it to the row */
    bool *rivals;  /* by erased value: another event may have brought it */
};

/** The erased values in one text. Those of namesakes set no flag. */
struct erasure_matches {
    struct text redacted; /* without the subject's values */
    bool own;             /* a value is the subject's */
    bool fixed;   /* it stays, as it names a member or is part of a number */
    bool unclear; /* a value may or may not be the subject's */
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

/** Where the subject's id stands among the parts of one object or array. Its
 * other parts then have other people's ids there, even if no event knows them.
 */
struct erasure_peers {
    const struct erasure_subject *subject;
    struct arena *arena;
    bool keyed;          /* the id is the name of a part */
    enum json_kind kind; /* of that part */
    struct text member;  /* the member of an item that has the id */
};

struct erasure_peers erasure_owners_peers(const struct erasure_subject *subject,
                                          struct json_value whole,
                                          struct arena *arena);
/** Whether a part has an id in that place. */
bool erasure_owners_is_peer(const struct erasure_peers *peers,
                            struct json_value part);

/** Whether a column has the name of the subject's tag, and holds its id. */
bool erasure_owners_is(const struct erasure_work *work, const char *column,
                       struct text value);
/** The same for a member of a JSON object. */
bool erasure_owners_named(const struct erasure_work *work, struct text json);

#endif
