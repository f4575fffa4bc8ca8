/*
 * Erasure owners -- tells whose data a part of some JSON is, by the ids in it.
 * A value belongs to the innermost part that names a person.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_OWNERS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_OWNERS_H

#include "feature/erasure/erasure_work.h"

/** `tagged`: the member has the name of the subject's tag. */
typedef void (*erasure_id_fn)(void *arg, struct text id, bool tagged);

/** Visits the texts that may name the owner of a part of checked JSON. */
void erasure_owners_ids(const struct erasure_subject *subject, struct text name,
                        struct json_value part, erasure_id_fn fn, void *arg);

/** Where the subject's id stands among the parts of one object or array. Its
 * other parts may then have other people's ids there. */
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

/** A scalar or a member's name, and its owner. */
struct erasure_part {
    struct text text; /* with its quotes, unless it is a name */
    bool is_name;
    bool subject; /* only the subject is named there */
    bool other;   /* or else, the part appears to be another person's */
    bool tagged;  /* it is, because that id stands under the tag's name */
    /* The innermost object around it, with its name, and the member's name. */
    struct json_value object;
    struct text object_name, name;
    bool nested; /* that object is inside another */
};

typedef void (*erasure_part_fn)(void *arg, const struct erasure_part *part);

/** Visits the parts of a text; one that is not JSON has a single part. With
 * `own`, a part without an id is the subject's. */
void erasure_owners_walk(const struct erasure_work *work, struct text text,
                         bool own, erasure_part_fn fn, void *arg);

/** Whom a text names. */
struct erasure_named {
    bool as_whole; /* its top has the subject under the tag's name */
    bool subject;  /* it has the subject's id anywhere */
    bool surely;   /* and a number stands under the tag's name */
    bool others;   /* a part appears to be another person's */
};

struct erasure_named erasure_owners_named(const struct erasure_work *work,
                                          struct text text);

/** Returns the text with "***" for each of the subject's parts that holds an
 * erased value. A number becomes null. */
struct text erasure_owners_redact(struct erasure_work *work, struct text text,
                                  bool own);

#endif
